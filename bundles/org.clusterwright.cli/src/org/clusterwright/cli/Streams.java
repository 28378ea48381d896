package org.clusterwright.cli;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import org.clusterwright.model.text.VisibleText;

/** What a run of the command line talks to, and what it has said about itself. {@code progress} says that standard error is a terminal with a person before it. */
record Streams(InputStream in, Output out, Output err, Map<String, String> environment, boolean progress, List<String> errors, List<String> warnings) {
	Streams {
		Objects.requireNonNull(in);
		Objects.requireNonNull(out);
		Objects.requireNonNull(err);
	}

	Streams(InputStream in, Output out, Output err, Map<String, String> environment, boolean progress) {
		this(in, out, err, environment, progress, new ArrayList<>(), new ArrayList<>());
	}

	/** What kept the program from doing all that was asked: a line about the program itself, not about the design. */
	void complain(String message) {
		errors.add(message);
		note(message);
	}

	/** What is worth knowing and neither an error nor a warning. */
	void note(String message) {
		// Messages quote file names and what hosts say, which must not control the terminal.
		err.line("clusterwright: " + message.lines().map(VisibleText::of).collect(Collectors.joining("\n")));
	}

	void warn(String message) {
		warnings.add(message);
		note("warning: " + message);
	}
}
