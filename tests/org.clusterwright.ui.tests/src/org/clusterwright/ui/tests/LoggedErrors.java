package org.clusterwright.ui.tests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IStatus;
import org.eclipse.core.runtime.Platform;

/** Collects the errors and exceptions in the platform's log, and the exceptions that end a thread. */
final class LoggedErrors {
	/** In a log file, an entry whose severity is {@link IStatus#ERROR}, or one with a stack trace. */
	private static final Pattern ERROR_ENTRY = Pattern.compile("\\A!ENTRY \\S+ 4 |^!STACK ", Pattern.MULTILINE);
	private static final List<String> ERRORS = new ArrayList<>();
	private static boolean listening;

	private LoggedErrors() {
	}

	/** Starts collecting, with what was logged while the workbench started. Further calls do nothing. */
	static void listen() {
		if (listening) {
			return;
		}
		listening = true;
		inFile(Platform.getLogFileLocation().toPath()).forEach(LoggedErrors::add);
		Platform.addLogListener((status, _) -> {
			if (isError(status)) {
				add(describe(status));
			}
		});
		Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> report(thrown));
	}

	static boolean isListening() {
		return listening;
	}

	/** Fails the running test from a place where throwing would not. */
	static void report(Throwable thrown) {
		ILog.of(LoggedErrors.class).error("in thread " + Thread.currentThread().getName(), thrown);
	}

	static synchronized boolean hasErrors() {
		return !ERRORS.isEmpty();
	}

	/** Removes and returns what has been collected. A test that provokes an error takes it, and asserts what it is. */
	static synchronized List<String> take() {
		List<String> taken = List.copyOf(ERRORS);
		ERRORS.clear();
		return taken;
	}

	/** The errors and exceptions in a log file of the platform, which exists only once something is logged. */
	static List<String> inFile(Path log) {
		try {
			String text = Files.exists(log) ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8) : "";
			return Arrays.stream(text.split("(?m)^(?=!ENTRY )")).filter(e -> ERROR_ENTRY.matcher(e).find()).toList();
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	private static synchronized void add(String error) {
		ERRORS.add(error);
	}

	private static boolean isError(IStatus status) {
		return status.matches(IStatus.ERROR) || status.getException() != null
				|| Arrays.stream(status.getChildren()).anyMatch(LoggedErrors::isError);
	}

	private static String describe(IStatus status) {
		StringBuilder text = new StringBuilder(status.getPlugin() + ": " + status.getMessage());
		for (Throwable cause = status.getException(); cause != null; cause = cause.getCause()) {
			text.append('\n').append(cause);
			for (StackTraceElement frame : cause.getStackTrace()) {
				if (frame.getClassName().startsWith("org.junit.platform.")) {
					break;
				}
				text.append("\n\tat ").append(frame);
			}
		}
		for (IStatus child : status.getChildren()) {
			text.append('\n').append(describe(child));
		}
		return text.toString();
	}
}
