package org.clusterwright.apply.support;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;

/** Writes a document from plain texts: none is read as markup, and each is masked. */
final class MaskedPage {
	private final DocumentBuilder out = new DocumentBuilder();
	private final SupportMask mask;
	private final Optional<FreeTexts> free;

	/** @param free empty if comments and descriptions are shown */
	MaskedPage(SupportMask mask, Optional<FreeTexts> free) {
		this.mask = mask;
		this.free = free;
	}

	void chapter(String title) {
		out.chapter(masked(title));
	}

	void section(String title) {
		out.section(masked(title));
	}

	void text(String text) {
		if (!text.isBlank()) {
			out.text(plain(text));
		}
	}

	void labeled(String label, String text) {
		if (!text.isBlank()) {
			out.text("**" + plain(label) + "** " + plain(text));
		}
	}

	void warn(String text) {
		out.warn(plain(text));
	}

	void items(List<String> items) {
		out.items(plain(items));
	}

	/** A few log lines, wrapped so that they can be read without scrolling. */
	void quote(List<String> lines) {
		out.items(lines.stream().map(this::masked).map(RichText::value).toList());
	}

	void table(List<String> head, List<List<String>> rows) {
		out.table(plain(head), rows.stream().map(this::plain).toList());
	}

	/** Each line is masked by itself, since each may have been cut off. */
	void log(String caption, List<String> lines) {
		out.file(plain(caption), lines.stream().map(this::masked).collect(Collectors.joining("\n")));
	}

	void file(String caption, String text) {
		out.file(plain(caption), mask.file(free.map(texts -> texts.inFile(text)).orElse(text)));
	}

	/** A file with the numbers of its lines. */
	void numbered(String text) {
		List<String> lines = mask.file(text).lines().toList();
		out.file("", IntStream.range(0, lines.size()).mapToObj(i -> "%4d  %s".formatted(i + 1, lines.get(i)))
				.collect(Collectors.joining("\n")));
	}

	Document build(String title, String edition) {
		return out.build(masked(title), masked(edition));
	}

	private String masked(String text) {
		return mask.text(free.map(texts -> texts.inText(text)).orElse(text));
	}

	private List<String> plain(List<String> texts) {
		return texts.stream().map(this::plain).toList();
	}

	private String plain(String text) {
		return RichText.plain(masked(text));
	}
}
