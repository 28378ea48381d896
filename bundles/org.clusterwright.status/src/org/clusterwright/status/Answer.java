package org.clusterwright.status;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.status.readers.NodeMask;

/** What a probe said: the program's exit code, and its output with what it wrote to standard error. */
public record Answer(int code, String text) {
	/** From here on, an exit code is that of timeout, the shell or a signal, and not the program's verdict. */
	private static final int BROKEN_OFF = 124;
	private static final int DENIED = 126;
	private static final int NOT_INSTALLED = 127;
	private static final Pattern XML_ERROR = Pattern.compile("<error>([^<]+)</error>");

	static final Answer TOO_LONG = new Answer(BROKEN_OFF, "its answer is too long");

	public Answer {
		text = new NodeMask().hideInExitReasons(Objects.requireNonNull(text));
	}

	/** From the lines that {@code probe.sh} sent, the first of which is the exit code. */
	static Answer of(List<String> lines) {
		String code = lines.isEmpty() ? "" : lines.get(0);
		return new Answer(code.matches("[0-9]{1,3}") ? Integer.parseInt(code) : 1, String.join("\n", lines.subList(Math.min(1, lines.size()), lines.size())));
	}

	boolean isInstalled() {
		return code != NOT_INSTALLED;
	}

	/** The program failed for a user who is not root. */
	boolean isDenied() {
		return code == DENIED;
	}

	boolean isBrokenOff() {
		return code >= BROKEN_OFF && isInstalled();
	}

	/** The first line that says something. Pacemaker's tools report errors inside their XML, the conclusion last. */
	String complaint() {
		List<String> errors = XML_ERROR.matcher(text).results().map(error -> error.group(1)).toList();
		if (!errors.isEmpty()) {
			return new NodeMask().hide(XmlParser.value(errors.getLast()).strip());
		}
		return text.lines().map(String::strip).filter(l -> !l.isEmpty()).findFirst().map(new NodeMask()::hide).orElse("exit code " + code);
	}
}
