package org.clusterwright.apply.run;

import java.time.Duration;
import java.util.function.Consumer;

/** Passes a log on, and breaks a silence by repeating its last line, which says what is under way. */
public final class Heartbeat {
	private static final int LONGEST = 100;

	private final Consumer<String> out;
	private final Duration silence;
	private String last = "";
	private long lastLine;
	private long lastSign;
	private Thread thread;

	public Heartbeat(Consumer<String> out, Duration silence) {
		this.out = out;
		this.silence = silence;
	}

	public synchronized void log(String line) {
		note(line);
		out.accept(line);
	}

	private void note(String line) {
		last = line.length() > LONGEST ? line.substring(0, LONGEST) + " ..." : line;
		lastLine = System.nanoTime();
		lastSign = lastLine;
	}

	/** @param work is named until a line is logged */
	public synchronized void start(String work) {
		note(work);
		thread = Thread.ofPlatform().daemon().name("heartbeat").start(this::beat);
		notifyAll();
	}

	public synchronized void stop() {
		thread = null;
		notifyAll();
	}

	private synchronized void beat() {
		try {
			while (thread == Thread.currentThread()) {
				if (System.nanoTime() - lastSign >= silence.toNanos()) {
					lastSign = System.nanoTime();
					long seconds = Duration.ofNanos(lastSign - lastLine).toSeconds();
					out.accept(last.startsWith("Still ") ? last : "Still busy, " + seconds + " s after: " + last);
				}
				wait(Math.max(1, silence.minusNanos(System.nanoTime() - lastSign).toMillis()));
			}
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
		}
	}
}
