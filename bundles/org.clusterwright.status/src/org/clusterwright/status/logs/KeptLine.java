package org.clusterwright.status.logs;

import java.util.Arrays;

/** A line that stays when its reader goes on. */
record KeptLine(long order, long time, boolean hasStamp, String host, String program, Severity severity, byte[] bytes, int start, int end, int message, int missingHost) implements LogLine {

	static KeptLine of(LogReader line) {
		int start = line.start();
		int missing = line.missingHost();
		return new KeptLine(line.order(), line.time(), line.hasStamp(), line.host(), line.program(), line.severity(), Arrays.copyOfRange(line.bytes(), start, line.end()), 0, line.end() - start,
				line.message() - start, missing < 0 ? missing : missing - start);
	}

	/** A line that was read before, and of which all but its parts is known. */
	static KeptLine of(byte[] text, long time, String host, String program, Severity severity) {
		LogReader line = LogReader.of(text, time, host);
		return new KeptLine(time, time, line.hasStamp(), host, program, severity, text, line.start(), line.end(), line.message(), line.missingHost());
	}
}
