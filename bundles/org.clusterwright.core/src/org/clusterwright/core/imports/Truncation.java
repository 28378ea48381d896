package org.clusterwright.core.imports;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.findings.Place;

/** Sees that a file was cut off. A file of independent lines that ends after any of them cannot show that. */
final class Truncation {
	private static final Pattern ROOT = Pattern.compile(
			"<(cib|configuration|crm_config|cluster|domain|zone|policy)(?=[\\s>])([^<>]*+>)?");
	private static final Pattern XML_COMMENT = Pattern.compile("(?s)<!--.*?(?:-->|\\z)");
	private static final Pattern STRING_OR_COMMENT = Pattern.compile("\"[^\"\\n]*+\"|'[^'\\n]*+'|#.*+");
	private static final Pattern BLOCK = Pattern.compile("(?m)^\\h*+(?:totem|nodelist|quorum|logging|resource|global"
			+ "|common|devices|activation|table|physical_volumes)\\b[^\\n{]{0,100}+\\s*+\\{");
	private static final Pattern TABLE = Pattern.compile("(?m)^\\*(?:filter|nat|mangle|raw)\\s");
	/** An open quote or bracket, a name without its value, half an address, or a line that is to be continued. */
	private static final Pattern HALF_LINE = Pattern.compile("\\w++=\"[^\"]*+|\\[[\\w-]*+|.*\\\\"
			+ "|(?:address|netmask|gateway|iface(?: \\S++)?)|(?i:address|netmask|gateway|ipaddr|dns)\\d*+[= ]"
			+ "(?:\\S*,)?\\d{1,3}(?:\\.\\d{0,3}){1,2}\\.?|(?i:hwaddr"
			+ "|mac-address)=(?:\\p{XDigit}{2}:){0,5}\\p{XDigit}?");
	private static final Pattern ASSIGNMENTS = Pattern.compile("(?m)^(?:\\[connection\\]|DEVICE=|BOOTPROTO=)");

	private Truncation() {
	}

	static Optional<ImportNote> of(FoundFile file) {
		String text = file.text().stripTrailing();
		Matcher root = ROOT.matcher(text.contains("<") ? XML_COMMENT.matcher(text).replaceAll("") : "");
		Optional<String> sign = root.find() && !BLOCK.matcher(text).find() ? inXml(root, text)
				: inBlocks(text).or(() -> inLines(file.text(), text));
		return sign.map(why -> new ImportNote(file.name(), Place.in(file.text(), text.length(), 0),
				ImportNote.Kind.TRUNCATED, "the file is truncated: " + why + "; copy all of it and import it again"));
	}

	/** What a parser says about the cut is the same cause again. */
	static void dropConsequences(List<ImportNote> notes) {
		for (ImportNote cut : notes.stream().filter(note -> note.kind() == ImportNote.Kind.TRUNCATED).toList()) {
			notes.removeIf(note -> note.kind() == ImportNote.Kind.LEFT_OUT && note.file().equals(cut.file())
					&& (note.place().line() >= cut.place().line() || note.text().contains("not closed")));
		}
	}

	private static Optional<String> inXml(Matcher root, String text) {
		if (root.group(2) != null && root.group(2).endsWith("/>") || text.contains("</" + root.group(1) + ">")
				|| text.matches("(?s).*</" + root.group(1) + "\\s++>")) {
			return Optional.empty();
		}
		return Optional.of(text.contains("</configuration>") ? "it ends after the configuration, which is complete"
				: "it ends before </" + root.group(1) + ">");
	}

	/** If the last line closes a block at the margin, a brace was forgotten further up; the parser says where. */
	private static Optional<String> inBlocks(String text) {
		// The braces of a script do not have to pair up.
		if (text.startsWith("#!") || !BLOCK.matcher(text).find() || text.endsWith("\n}")
				&& text.lines().anyMatch(l -> l.matches("\\h++\\S.*"))) {
			return Optional.empty();
		}
		int open = STRING_OR_COMMENT.matcher(text).replaceAll("").chars().map(c -> c == '{' ? 1 : c == '}' ? -1 : 0)
				.sum();
		return Optional.of("it ends inside a block, before the closing }").filter(_ -> open > 0);
	}

	private static Optional<String> inLines(String whole, String text) {
		List<String> lines = text.lines().map(String::strip).filter(l -> !l.isEmpty() && !l.startsWith("#")).toList();
		if (lines.isEmpty()) {
			return Optional.empty();
		}
		String last = lines.getLast();
		if (TABLE.matcher(text).find() && !last.equals("COMMIT")) {
			return Optional.of("it ends before COMMIT");
		}
		boolean halfName = !whole.endsWith("\n") && last.matches("[\\w-]++") && ASSIGNMENTS.matcher(text).find();
		return Optional.of("it ends in the middle of a line")
				.filter(_ -> halfName || HALF_LINE.matcher(last).matches());
	}
}
