package org.clusterwright.formats.lvm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeReader;
import org.clusterwright.formats.NativeToken;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.model.findings.Place;

/** Reads LVM's syntax: sections, assignments, lists, strings and comments. Like LVM it stops at the first error; the rest is kept as one piece. */
public final class LvmParser implements NativeReader<LvmTree> {
	private static final int MAX_DEPTH = 20;
	private static final int MOST_TOKENS = 300_000;
	private static final String SIGNS = "{}[]=,";
	private static final Pattern TOKEN = Pattern.compile("((?:\\s++|#[^\\n]*+)*+)(\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|[^\\s#{}\\[\\]=,\"']++|.?)", Pattern.DOTALL);

	private static final class Reading {
		private final String text;
		private final Matcher tokens;
		private final List<ReadError> errors = new ArrayList<>();
		private NativeToken next;
		private int count;

		Reading(String text) {
			this.text = text;
			this.tokens = TOKEN.matcher(text);
			take();
		}

		ReadResult<LvmTree> read() {
			List<LvmTree> file = body(0);
			if (!next.text().isEmpty()) {
				fail("this brace closes no section");
			}
			file.add(new LvmTree.Stray(List.of(new NativeToken(next.offset(), next.gap(), text.substring(next.offset())))));
			return new ReadResult<>(file, errors);
		}

		private List<LvmTree> body(int depth) {
			List<LvmTree> body = new ArrayList<>();
			while (errors.isEmpty() && !is("}") && !is("")) {
				body.add(statement(depth));
			}
			return body;
		}

		private LvmTree statement(int depth) {
			if (!isWord()) {
				return fail("a name is expected here");
			}
			NativeToken name = take();
			if (is("=")) {
				return assignment(name, take());
			}
			if (!is("{") || depth == MAX_DEPTH) {
				return fail(is("{") ? "sections are nested too deeply" : "= or { is expected here", name);
			}
			NativeToken open = take();
			List<LvmTree> body = body(depth + 1);
			if (!is("}")) {
				fail("a section is not closed");
			}
			return new LvmTree.Group(name, open, body, errors.isEmpty() ? Optional.of(take()) : Optional.empty());
		}

		private LvmTree assignment(NativeToken name, NativeToken sign) {
			if (!is("[")) {
				return isWord() ? new LvmTree.Assignment(name, sign, List.of(take())) : fail("a value is expected here", name, sign);
			}
			List<NativeToken> list = new ArrayList<>(List.of(take()));
			while (errors.isEmpty() && (isWord() || is(","))) {
				list.add(take());
			}
			if (!is("]")) {
				return fail("a list is not closed", Stream.concat(Stream.of(name, sign), list.stream()).toArray(NativeToken[]::new));
			}
			list.add(take());
			return new LvmTree.Assignment(name, sign, list);
		}

		private boolean is(String sign) {
			return next.text().equals(sign);
		}

		/** A quote that is never closed is a token by itself. */
		private boolean isWord() {
			return !SIGNS.contains(next.text()) && !is("\"") && !is("'");
		}

		private NativeToken take() {
			NativeToken taken = next;
			next = tokens.find() ? new NativeToken(tokens.start(2), tokens.group(1), tokens.group(2)) : new NativeToken(text.length(), "", "");
			if (++count == MOST_TOKENS) {
				fail("the file is too long");
			}
			return taken;
		}

		private LvmTree fail(String message, NativeToken... taken) {
			if (errors.isEmpty()) {
				errors.add(new ReadError(Place.in(text, next.offset(), next.text().length()), message));
			}
			return new LvmTree.Stray(List.of(taken));
		}
	}

	@Override
	public ReadResult<LvmTree> read(String text) {
		return new Reading(text).read();
	}

	@Override
	public String print(List<LvmTree> tree) {
		return tree.stream().flatMap(LvmTree::tokens).map(NativeToken::source).collect(Collectors.joining());
	}
}
