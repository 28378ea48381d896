package org.clusterwright.formats.xml;

/** Text as the value of a double-quoted XML attribute. */
public final class XmlText {
	private XmlText() {
	}

	/** White space other than the blank as a reference, or reading would turn it into blanks; what XML cannot say is left out (a rule reports it). */
	public static String escape(String text) {
		StringBuilder escaped = new StringBuilder();
		text.codePoints().forEach(c -> {
			switch (c) {
				case '&' -> escaped.append("&amp;");
				case '<' -> escaped.append("&lt;");
				case '>' -> escaped.append("&gt;");
				case '"' -> escaped.append("&quot;");
				case '\n', '\r', '\t' -> escaped.append("&#").append(c).append(';');
				default -> {
					if (isXml(c)) {
						escaped.appendCodePoint(c);
					}
				}
			}
		});
		return escaped.toString();
	}

	private static boolean isXml(int c) {
		return c >= 0x20 && c <= 0xD7FF || c >= 0xE000 && c <= 0xFFFD || c >= 0x10000;
	}
}
