package org.clusterwright.core.diagram;

import java.util.Locale;

/** What {@code %.Nf} prints. The formatter would load the locale data, and is slow for a picture's many numbers. */
final class Decimals {

	private Decimals() {
	}

	/** With one to three decimal places. As the formatter does, it rounds the shortest decimal form half up. */
	static String of(double value, int places) {
		double size = Math.abs(value);
		if (!(size >= 1e-3 && size < 1e7)) {
			return String.format(Locale.ROOT, "%." + places + "f", value);
		}
		String digits = size + "0000";
		int point = digits.indexOf('.');
		long scaled = Long.parseLong(digits.substring(0, point) + digits.substring(point + 1, point + 1 + places));
		String rounded = String.valueOf(digits.charAt(point + 1 + places) >= '5' ? scaled + 1 : scaled);
		String padded = "0".repeat(Math.max(0, places + 1 - rounded.length())) + rounded;
		int whole = padded.length() - places;
		return (value < 0 ? "-" : "") + padded.substring(0, whole) + "." + padded.substring(whole);
	}
}
