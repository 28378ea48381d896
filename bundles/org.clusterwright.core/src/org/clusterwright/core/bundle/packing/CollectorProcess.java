package org.clusterwright.core.bundle.packing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import org.clusterwright.remote.local.LocalMachine;

/** Runs the script of a {@link Collector} on this machine. */
public final class CollectorProcess {
	private CollectorProcess() {
	}

	/** Returns whether it has succeeded. */
	public static boolean run(String script, List<String> operands, Map<String, String> environment,
			Consumer<String> progress) throws IOException {
		Path shell = LocalMachine.current().program("sh", System.getenv()).orElseThrow(() -> new IOException(
				"collecting needs Linux. Save the output of --script, and run it there with: sh SCRIPT DIR"));
		Path file = Files.createTempFile("collect", ".sh");
		file.toFile().deleteOnExit();
		Files.writeString(file, script);
		List<String> command = new ArrayList<>(List.of(shell.toString(), file.toString()));
		command.addAll(operands);
		ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
		builder.environment().putAll(environment);
		Process process = builder.start();
		// A download that outlived this program would hold the folder's lock.
		Thread stop = new Thread(() -> {
			process.descendants().forEach(ProcessHandle::destroy);
			process.destroy();
		});
		Runtime.getRuntime().addShutdownHook(stop);
		process.getOutputStream().close();
		try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
			for (String line = lines.readLine(); line != null; line = lines.readLine()) {
				progress.accept(line);
			}
			return process.waitFor() == 0;
		} catch (InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		}
	}
}
