package org.clusterwright.model.values;

/** A parameter that is on or off, in the words that the design and the native files have for it. */
public final class YesNo {
	private YesNo() {
	}

	/** @throws IllegalArgumentException with a message for the user */
	public static Boolean parse(String text) {
		return switch (text) {
			case "yes", "on", "true", "1" -> Boolean.TRUE;
			case "no", "off", "false", "0" -> Boolean.FALSE;
			default -> throw new IllegalArgumentException("'" + text + "' must be yes or no");
		};
	}
}
