package org.clusterwright.model.text;

/** Writes characters as XML or HTML references. The constants differ only in which characters they replace. */
public enum XmlEscape {
	/** A double-quoted attribute value. Tabs and line breaks are replaced, or a parser would read them as spaces. */
	ATTRIBUTE("&<>\"\t\n\r"),
	/** Element content, or a double-quoted attribute value without tabs and line breaks. */
	TEXT("&<>\""),
	/** As {@link #TEXT}, for files whose attributes may be in single quotes. */
	TEXT_AND_APOSTROPHE("&<>\"'"),
	/** Only what would break a double-quoted attribute value, for XML that the user types. */
	MINIMAL("&<\"");

	/** One bit for each; all of them are below 64. */
	private final long replaced;

	XmlEscape(String replaced) {
		long bits = 0;
		for (char c : replaced.toCharArray()) {
			bits |= 1L << c;
		}
		this.replaced = bits;
	}

	/** Characters that XML cannot hold at all are passed through; the caller decides what becomes of them. */
	public String escape(String text) {
		if (AsciiWords.isWord(text, "_.:/-")) {
			return text;
		}
		StringBuilder escaped = new StringBuilder(text.length());
		int copied = 0;
		for (int i = 0; i < text.length(); i++) {
			char c = text.charAt(i);
			if (c <= '>' && (replaced >>> c & 1) != 0) {
				escaped.append(text.substring(copied, i)).append(reference(c));
				copied = i + 1;
			}
		}
		return escaped.append(text.substring(copied)).toString();
	}

	private static String reference(char c) {
		return switch (c) {
			case '&' -> "&amp;";
			case '<' -> "&lt;";
			case '>' -> "&gt;";
			case '"' -> "&quot;";
			case '\'' -> "&apos;";
			default -> "&#" + (int) c + ";";
		};
	}
}
