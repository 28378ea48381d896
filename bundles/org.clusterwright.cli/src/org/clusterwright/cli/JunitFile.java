package org.clusterwright.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.files.OutputFile;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.ProofJunit;

/**
 * The file of {@code prove --junit}. It is written however the run ends, so that a pipeline never shows the results of
 * an earlier run. The first outcome counts. Without the option, it does nothing.
 */
final class JunitFile {
	static final String OPTION = "--junit";

	private final Optional<Path> file;
	private final Streams streams;
	private final Instant begun = Instant.now();
	private String suite;
	private List<PlannedTest> tests = List.of();
	private boolean written;
	private boolean provisional;

	/** Checks the name now, since a mistake should not show only after minutes. */
	JunitFile(Arguments arguments, Streams streams) throws UsageException, IOException {
		this.streams = streams;
		suite = arguments.operands().stream().findFirst().filter(name -> !name.isBlank()).orElse("design");
		if (arguments.value(OPTION).filter(name -> name.isEmpty() || name.equals("-")).isPresent()) {
			throw new UsageException(OPTION + " needs a file; standard output has the results");
		}
		file = arguments.value(OPTION).map(Path::of);
		if (file.isPresent()) {
			check(file.get(), arguments);
		}
	}

	private static void check(Path file, Arguments arguments) throws UsageException, IOException {
		if (arguments.has("--list")) {
			throw new UsageException("--list runs no tests, so there is nothing to write for " + OPTION);
		}
		for (String other : Stream.of(arguments.operands(), arguments.values("--compare"),
				arguments.values(Arguments.OUTPUT)).flatMap(List::stream).toList()) {
			if (isSame(file, Path.of(other))) {
				throw new UsageException("that would overwrite " + other + "; choose another file for " + OPTION);
			}
		}
		if (file.toString().endsWith(".cluster")) {
			throw new UsageException(file + " is named like a design; choose another file for " + OPTION);
		}
		Path directory = file.toAbsolutePath().getParent();
		if (Files.isDirectory(file) || !(Files.exists(file) ? Files.isWritable(file)
				: Files.isDirectory(directory) && Files.isWritable(directory))) {
			throw new UsageException(
					"the results cannot be written to " + file + "; choose another file for " + OPTION);
		}
	}

	private static boolean isSame(Path one, Path other) throws IOException {
		return Files.exists(one) && Files.exists(other) ? Files.isSameFile(one, other)
				: one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
	}

	/** Names the tests that {@link #stopped} lists as skipped. */
	void expect(String cluster, List<PlannedTest> chosen) {
		suite = cluster;
		tests = chosen;
		// A run that is killed cannot write anything later.
		if (file.filter(Files::isRegularFile).isPresent()) {
			stopped("the run did not finish");
			written = false;
			provisional = true;
		}
	}

	void proven(Proof proof) {
		write(ProofJunit.of(proof));
	}

	void refused(FindingReport errors) {
		write(ProofJunit.refused(suite, begun, errors.lines()));
	}

	void stopped(String why) {
		write(ProofJunit.stopped(suite, begun, tests, why));
	}

	/** A failure is only reported, or it would cost the report or hide why the run ended. */
	private void write(String xml) {
		if (file.isEmpty() || written) {
			return;
		}
		written = true;
		try {
			if (provisional) {
				// Without extended attributes, it would be kept as if a user had written it.
				Files.write(file.get(), new byte[0]);
			}
			OutputFile.write(file.get(), xml.getBytes(StandardCharsets.UTF_8)).ifPresent(
					kept -> streams.warn(file.get() + " had been edited; the edited version was saved as " + kept));
		} catch (IOException e) {
			streams.complain(IoMessages.of(e));
		}
	}
}
