package org.clusterwright.core.imports;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Most of a large CIB is the history of its operations, which an import does not need. */
final class LargeCib {
	/** The largest configuration section; about 5,000 resources as pcs writes them. */
	static final int MAX_BYTES = 8 << 20;
	/** A CIB of up to this size is read with its status. */
	static final int WHOLE_BYTES = 1 << 20;
	static final String STATUS_SKIPPED = "the status section was not read, because the CIB is larger than "
			+ (WHOLE_BYTES >> 20) + " MiB; the configuration is complete";
	private static final Pattern ROOT = Pattern.compile("<cib\\s");
	private static final Pattern STATUS = Pattern.compile("</configuration>\\s*+<status>");
	private static final String END = "<status/>\n</cib>\n";

	private LargeCib() {
	}

	static boolean isCib(byte[] content) {
		return ROOT.matcher(new String(content, 0, Math.min(content.length, 4096), StandardCharsets.ISO_8859_1)).find();
	}

	/** The CIB with an empty status; the same array if it has none. The end of the status may be missing. */
	static byte[] withoutStatus(byte[] content) {
		String text = new String(content, StandardCharsets.ISO_8859_1);
		Matcher status = STATUS.matcher(text);
		return status.find() ? (text.substring(0, status.end() - "<status>".length()) + END)
				.getBytes(StandardCharsets.ISO_8859_1) : content;
	}
}
