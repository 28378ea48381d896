package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.bundle.packing.CollectorProcess;
import org.clusterwright.model.text.VisibleText;

/** One run of the script that collects. Other threads can watch it and cancel it. */
public final class CollectRun {
	/** The script is made to print this first, with the ID of its process. */
	private static final String PID = "collecting-as-process ";
	private static final int KEPT_LINES = 80;

	private final Deque<String> lines = new ArrayDeque<>();
	private volatile ProcessHandle shell;
	private volatile boolean isCanceled;

	/**
	 * Returns whether the collection is complete. After a cancel, it returns when the script's programs have ended.
	 *
	 * @param sources a file with repositories, in place of this machine's
	 */
	public boolean run(String script, Path folder, Optional<Path> sources) throws IOException {
		List<String> operands = new ArrayList<>(List.of(folder.toAbsolutePath().toString()));
		sources.ifPresent(file -> operands.add(file.toAbsolutePath().toString()));
		return !isCanceled && CollectorProcess.run("echo \"" + PID + "$$\"\n" + script, operands, Map.of(), this::take);
	}

	private void take(String line) {
		if (shell == null && line.startsWith(PID)) {
			shell = ProcessHandle.of(Long.parseLong(line.substring(PID.length()))).orElse(null);
			if (isCanceled) {
				cancel();
			}
			return;
		}
		synchronized (lines) {
			lines.addLast(VisibleText.of(line.replace('\t', ' ')));
			if (lines.size() > KEPT_LINES) {
				lines.removeFirst();
			}
		}
	}

	/** The last lines that the script has printed. */
	public String output() {
		synchronized (lines) {
			return String.join("\n", lines);
		}
	}

	/** What was downloaded stays for the next run. This looks through all processes, so it is not for the UI thread. */
	public void cancel() {
		isCanceled = true;
		ProcessHandle running = shell;
		if (running != null) {
			// A shell that has no trap yet ends at once, and its programs could then no longer be found.
			List<ProcessHandle> programs = running.descendants().toList();
			running.destroy();
			// A shell with a trap waits for its program, which may have started in the meantime.
			running.descendants().forEach(ProcessHandle::destroy);
			programs.forEach(ProcessHandle::destroy);
		}
	}
}
