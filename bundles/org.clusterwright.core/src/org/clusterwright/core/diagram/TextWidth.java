package org.clusterwright.core.diagram;

/**
 * How wide a label is, in a scene's units. A layout is made without a display, so these are the widths of DejaVu Sans
 * at 11 units, rounded up. Other usual desktop fonts are narrower.
 */
final class TextWidth {
	private static final double SIZE = 11;
	private static final double BOLD = 1.17;
	private static final int FIRST_IDEOGRAPH = 0x2E80;

	private TextWidth() {
	}

	/** Of the longest line. */
	static int of(Labeled labeled) {
		ShapeStyle.Type type = ShapeStyle.type(labeled.at(0, 0, 0, 0));
		double longest = 0;
		for (String line : labeled.label()) {
			int hundredths = 0;
			for (int at = 0; at < line.length(); at = line.offsetByCodePoints(at, 1)) {
				hundredths += hundredths(line.codePointAt(at));
			}
			longest = Math.max(longest, hundredths / 100.0);
		}
		return (int) Math.ceil(longest * type.size() / SIZE * (type.isBold() ? BOLD : 1));
	}

	private static int hundredths(int letter) {
		return switch (letter) {
			case ' ', '.', ',', ':', ';', '\'', '/', 'i', 'j', 'l', 'I', 'J' -> 375;
			case 'f', 'r', 't', '-', '(', ')' -> 460;
			case 'm', 'w', 'M', 'W', '%', '@' -> 1100;
			default -> letter >= FIRST_IDEOGRAPH ? 1100 : Character.isUpperCase(letter) ? 870 : 700;
		};
	}
}
