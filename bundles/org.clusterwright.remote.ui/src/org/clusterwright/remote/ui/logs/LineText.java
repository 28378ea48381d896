package org.clusterwright.remote.ui.logs;

import java.io.IOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.LogSecrets;

/** Lines as text to take elsewhere: without passwords, and without anything that could be a command to the terminal that it is pasted into. */
final class LineText {
	private LineText() {
	}

	/** @param bare without times, hosts and programs */
	static void write(LogLines lines, int from, int to, boolean bare, Writer out, BooleanSupplier cancelled) throws IOException {
		Map<String, LogSecrets> secrets = new HashMap<>();
		for (int i = from; i <= to && !cancelled.getAsBoolean(); i++) {
			LogLine line = lines.line(i);
			String text = bare ? ListedLines.message(line) : whole(line);
			// A key takes several lines of its log.
			out.write(secrets.computeIfAbsent(line.host(), h -> new LogSecrets()).hide(text));
			out.write('\n');
		}
	}

	private static String whole(LogLine line) {
		int missing = line.missingHost();
		return missing < 0 ? VisibleText.of(line.bytes(), line.start(), line.end())
				: VisibleText.of(line.bytes(), line.start(), missing) + VisibleText.of(line.host()) + ' ' + VisibleText.of(line.bytes(), missing, line.end());
	}
}
