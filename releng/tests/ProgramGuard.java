import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Ends every process that this JVM starts, and throws an error in the thread that started it. The JDK logs each start
 * (see {@link ProcessBuilder#start()}), so this also sees the processes of the product and its libraries.
 */
final class ProgramGuard extends Handler {
	static final String ADVICE = "starts an outside program; mark the test or its class with @StartsPrograms";
	/** A logger forgets its settings when nobody refers to it. */
	private static final Logger STARTS = Logger.getLogger("java.lang.ProcessBuilder");

	private final AtomicBoolean started = new AtomicBoolean();

	/** Installs a guard, and makes sure that it works on this JDK. */
	static ProgramGuard install() throws IOException {
		ProgramGuard guard = new ProgramGuard();
		STARTS.setLevel(Level.FINE);
		STARTS.setUseParentHandlers(false);
		STARTS.addHandler(guard);
		try {
			new ProcessBuilder("true").start();
		} catch (AssertionError expected) {
			guard.takeStart();
			return guard;
		}
		throw new IllegalStateException("this JDK does not log the start of a process");
	}

	/** Returns whether a process was started since the last call, even if the error was caught. */
	boolean takeStart() {
		return started.getAndSet(false);
	}

	@Override
	public void publish(LogRecord entry) {
		started.set(true);
		ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
		throw new AssertionError(ADVICE + " (" + entry.getMessage() + ")");
	}

	@Override
	public void flush() {
		// Nothing is buffered.
	}

	@Override
	public void close() {
		// Nothing is open.
	}
}
