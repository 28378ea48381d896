package org.clusterwright.dsl.ide.lsp;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.text.WordList;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;

/** The desktop's quick fixes as code actions. */
record Fixes(Editor editor) {
	/** Each costs a parse, and editors ask whenever the selection changes. */
	private static final int MOST_FIXES = 40;

	/** Identifies a fix for all problems of a kind, which is worked out only when the user chooses it. */
	record FixAll(String uri, Integer version, int offset, String rule) {
		static FixAll of(CodeAction action) {
			if (action.getData() instanceof JsonObject data) {
				return new Gson().fromJson(data, FixAll.class);
			}
			throw ErrorResponse.of(ResponseErrorCode.InvalidParams, "the code action has lost its data");
		}
	}

	List<CodeAction> between(Revision revision, int start, int end) {
		ParsedDesign design = revision.design();
		QuickFixes fixer = new QuickFixes(revision.language());
		List<CodeAction> single = new ArrayList<>();
		List<CodeAction> all = new ArrayList<>();
		Set<String> rules = new HashSet<>();
		for (QuickFix fix : fixes(design, start, end)) {
			if (!revision.isReplaced() && fixer.edit(design.text(), fix) instanceof EditResult.Edited edited) {
				// The desktop asks before such an edit. Here the title must say it.
				String warning = edited.affected().isEmpty() ? "" : " (" + danger(edited.affected()) + ")";
				CodeAction action = action(revision, fix.title() + warning, fix);
				action.setEdit(editor.edit(revision, edited.replacements()));
				single.add(action);
				if (editor.resolvesEdits() && rules.add(fix.rule())) {
					forAll(revision, fix).ifPresent(all::add);
				}
			}
		}
		single.addAll(all);
		return single;
	}

	/** Those at the cursor first, then those of the other problems in a selection. */
	private static List<QuickFix> fixes(ParsedDesign design, int start, int end) {
		Set<List<Object>> seen = new HashSet<>();
		List<Integer> offsets = Stream.concat(Stream.of(start), design.findings().stream().map(Finding::place)
				.filter(place -> start < place.offset() && place.offset() < end).map(place -> place.offset()))
				.distinct().limit(MOST_FIXES).toList();
		return offsets.stream().flatMap(offset -> QuickFixes.at(design, offset).stream())
				.filter(fix -> seen.add(List.of(fix.finding(), fix.title()))).limit(MOST_FIXES).toList();
	}

	private static Optional<CodeAction> forAll(Revision revision, QuickFix fix) {
		long count = QuickFixes.count(revision.design(), fix);
		if (count < 2) {
			return Optional.empty();
		}
		String title = "Fix all " + count + " " + fix.finding().code().id() + " problems, as in: " + fix.title();
		CodeAction action = action(revision, title, fix);
		action.setData(new FixAll(revision.uri(), revision.version(), fix.finding().place().offset(), fix.rule()));
		return Optional.of(action);
	}

	CodeAction resolve(Revision revision, CodeAction action, FixAll wanted) {
		if (!Objects.equals(wanted.version(), revision.version())) {
			throw ErrorResponse.outdated();
		}
		ParsedDesign design = revision.design();
		QuickFix fix = QuickFixes.at(design, wanted.offset()).stream().filter(f -> f.rule().equals(wanted.rule()))
				.findFirst().orElseThrow(ErrorResponse::outdated);
		EditResult result = new QuickFixes(revision.language()).editAll(design.text(), fix, revision::isReplaced)
				.orElseThrow(ErrorResponse::outdated);
		EditResult.Edited edited = switch (result) {
			case EditResult.Edited made -> made;
			case EditResult.Rejected rejected -> throw ErrorResponse.because(rejected.reason());
		};
		if (!edited.affected().isEmpty()) {
			throw ErrorResponse.because("This " + danger(edited.affected()) + ". Fix the problems one at a time.");
		}
		action.setEdit(editor.edit(revision, edited.replacements()));
		return action;
	}

	private static CodeAction action(Revision revision, String title, QuickFix fix) {
		CodeAction action = new CodeAction(title);
		action.setKind(CodeActionKind.QuickFix);
		action.setDiagnostics(List.of(Problems.diagnostic(revision.text(), fix.finding())));
		return action;
	}

	/** What an edit does to storage that it does not name, as a predicate. */
	static String danger(List<AffectedSpace> affected) {
		return "also moves or shrinks " + WordList.of(affected.stream().map(AffectedSpace::name).toList())
				+ "; data that is already there would be lost";
	}
}
