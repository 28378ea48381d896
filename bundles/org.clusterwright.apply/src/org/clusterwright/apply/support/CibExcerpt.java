package org.clusterwright.apply.support;

/** Shortens the text of a CIB. */
final class CibExcerpt {
	private static final String END = "</status>";

	private CibExcerpt() {
	}

	/** The status is most of a CIB, and has digests of the parameters, passwords included. Other text stays. */
	static String withoutStatus(String text) {
		int start = text.contains("<cib") ? text.indexOf("<status>") : -1;
		if (start < 0) {
			return text;
		}
		int end = text.lastIndexOf(END);
		return text.substring(0, start) + "<!-- The status section is left out. -->"
				+ (end < start ? "" : text.substring(end + END.length()));
	}
}
