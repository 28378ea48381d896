package org.clusterwright.tests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;

import org.clusterwright.formats.TargetChecks;

/** A machine that a step script takes for its node: programs that only write down how they were called, or do what a test tells them. */
public final class StagedNode {
	private final Path directory;
	private final Map<String, String> environment = new HashMap<>();

	/** {@code host} is what uname says; root runs it. */
	public StagedNode(Path directory, String host) {
		this.directory = directory;
		environment.put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
		environment.put("CALLS", directory.resolve("calls").toString());
		environment.put("STATE", directory.toString());
		program("uname", "echo " + host);
		program("id", "echo 0");
	}

	/** Programs that succeed and are written down. */
	public StagedNode silent(String... names) {
		for (String name : names) {
			program(name, "note " + name + " \"$@\"");
		}
		return this;
	}

	/** {@code body} may call {@code note WORD...} to write a line to the calls, and keep files in $STATE. */
	public StagedNode program(String name, String body) {
		try {
			Path file = Files.createDirectories(directory.resolve("bin")).resolve(name);
			Files.writeString(file, "#!/bin/sh\nnote() { printf '%s' \"$1\" >> \"$CALLS\"; shift; for a; do printf ' [%s]' \"$a\" >> \"$CALLS\"; done; echo >> \"$CALLS\"; }\n" + body + "\n");
			Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
			return this;
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	public StagedNode with(String variable, String value) {
		environment.put(variable, value);
		return this;
	}

	/**
	 * Runs the script as steps/step.sh of a bundle; the calls are those of this run. Devices count as there, and as
	 * readable unless $UNREADABLE names them: none is on this machine.
	 */
	public Tool.Result run(String script, String answer) {
		try {
			Path steps = Files.createDirectories(directory.resolve("tree/.clusterwright/steps"));
			Files.writeString(steps.resolve("step.sh"), script.replaceAll("\\[ -b (\"\\$[a-z0-9]+\"|\\S+) \\]", "[ -n $1 ]")
					.replace(TargetChecks.READABLE, "is_readable() { [ \"$1\" != \"${UNREADABLE:-}\" ]; }\n"));
			Files.deleteIfExists(directory.resolve("calls"));
			return Tool.run(directory, environment, answer, "dash", steps.resolve("step.sh").toString());
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	/** One line for each call: the program, and each argument in brackets. */
	public String calls() {
		try {
			Path calls = directory.resolve("calls");
			return Files.exists(calls) ? Files.readString(calls) : "";
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}
}
