import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * One of the JVMs that run the headless tests. Each takes the next test class that no other has taken, by creating a
 * file of the class's name in the results folder. The file gets one line for each test: {@code passed},
 * {@code skipped REASON} or {@code failed MESSAGE}. Its last line is {@code took WALL PROCESSOR}, in
 * milliseconds.
 */
public final class TestQueue implements TestExecutionListener {
	private static final boolean QUICK = Boolean.getBoolean("clusterwright.quick");
	private static final int MILLIS_PER_TICK = 10;

	private final ProgramGuard guard;
	private final String className;
	private final PrintStream results;

	private TestQueue(ProgramGuard guard, String className, PrintStream results) {
		this.guard = guard;
		this.className = className;
		this.results = results;
	}

	/** Takes the folder of the tests' sources, the results folder, and the number of this JVM. */
	public static void main(String[] args) throws IOException {
		ProgramGuard guard = QUICK ? ProgramGuard.install() : new ProgramGuard();
		Launcher launcher = LauncherFactory.create();
		List<String> classes = testClasses(Path.of(args[0]));
		// JVMs that begin at opposite ends run different code, so less of it is compiled twice.
		for (String className : Integer.parseInt(args[2]) % 2 == 1 ? classes : classes.reversed()) {
			Path file = Path.of(args[1], className);
			if (claim(file)) {
				try (PrintStream results = new PrintStream(file.toFile())) {
					new TestQueue(guard, className, results).run(launcher);
				}
			}
		}
		// A thread that a test left behind must not keep the JVM alive.
		System.exit(0);
	}

	/** First those that start programs in all their tests, then those that do in some, then the others. */
	private static List<String> testClasses(Path sources) throws IOException {
		List<String> always = new ArrayList<>();
		List<String> sometimes = new ArrayList<>();
		List<String> never = new ArrayList<>();
		try (Stream<Path> files = Files.walk(sources)) {
			for (Path file : files.filter(any -> any.toString().endsWith("Test.java")).sorted().toList()) {
				String source = Files.readString(file);
				String name = sources.relativize(file).toString().replaceFirst("\\.java$", "").replace('/', '.');
				if (source.contains("\n@StartsPrograms")) {
					always.add(name);
				} else if (source.contains("@StartsPrograms")) {
					sometimes.add(name);
				} else {
					never.add(name);
				}
			}
		}
		return Stream.of(always, sometimes, never).flatMap(List::stream).toList();
	}

	private static boolean claim(Path file) throws IOException {
		try {
			Files.createFile(file);
			return true;
		} catch (FileAlreadyExistsException e) {
			return false;
		}
	}

	private void run(Launcher launcher) throws IOException {
		LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
				.selectors(DiscoverySelectors.selectClass(className));
		if (QUICK) {
			request.filters(TagFilter.excludeTags("starts-programs"));
		}
		long start = System.nanoTime();
		long used = processorMillis();
		launcher.execute(request.build(), this);
		results.println("took " + (System.nanoTime() - start) / 1_000_000 + " " + (processorMillis() - used));
	}

	/** That of this JVM and of the programs that it has waited for: utime, stime, cutime and cstime in proc(5). */
	private static long processorMillis() throws IOException {
		String stat = Files.readString(Path.of("/proc/self/stat"));
		return Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ")).skip(11).limit(4)
				.mapToLong(Long::parseLong).sum() * MILLIS_PER_TICK;
	}

	@Override
	public void executionSkipped(TestIdentifier test, String reason) {
		skipped(reason);
	}

	@Override
	public void executionFinished(TestIdentifier test, TestExecutionResult result) {
		boolean startedProgram = guard.takeStart();
		if (result.getStatus() == TestExecutionResult.Status.FAILED) {
			failed(test, startedProgram ? ProgramGuard.ADVICE : result.getThrowable().map(String::valueOf).orElse(""));
			result.getThrowable().ifPresent(TestQueue::describe);
		} else if (startedProgram) {
			failed(test, ProgramGuard.ADVICE);
		} else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
			skipped(result.getThrowable().map(Throwable::getMessage).orElse("no reason given"));
		} else if (test.isTest()) {
			results.println("passed");
		}
	}

	private void skipped(String reason) {
		results.println("skipped " + reason.replaceFirst("^Assumption failed: ", "").replace('\n', ' '));
	}

	private void failed(TestIdentifier test, String message) {
		results.println("failed " + (test.getLegacyReportingName() + ": " + message).replaceAll("\\R", " "));
		System.out.println("FAILED " + className + " " + test.getLegacyReportingName());
	}

	/** Prints the messages, and the frames in our own code. */
	private static void describe(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			System.out.println("  " + cause);
			Stream.of(cause.getStackTrace()).filter(frame -> frame.getClassName().startsWith("org.clusterwright."))
					.limit(10).forEach(frame -> System.out.println("    at " + frame));
		}
	}
}
