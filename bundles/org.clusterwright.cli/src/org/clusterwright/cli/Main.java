package org.clusterwright.cli;

import java.io.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.remote.local.LocalConsole;
import org.clusterwright.remote.local.LocalMachine;

/** The command line: one verb, the same code as the desktop, on a flat class path and without OSGi. */
public final class Main {
	private final List<Verb> verbs;

	private Main() {
		verbs = new ArrayList<>(List.of(new New(), new Validate(), new Generate(), new Collect(), new Export(),
				new Import(), new Format(), new Show(), new Diagram(), new WhatIfVerb(), new RunbookVerb(),
				new Unseal(), new MonitoringVerb(), new Migrate(), new Logs(), new Status(), new Why(), new Ssh(), new Console(),
				new Practice(), new Prove(), new PlanCommand(), new ApplyCommand(), new DriftCommand(),
				new HistoryCommand(), new RollbackCommand(), new BackupCommand(), new RestoreCommand(),
				new OperateCommand(), new SupportCommand(), new Lsp(), new Explain()));
		verbs.addAll(List.of(new Completion(verbs), new ManPage(verbs), new Version(), new Help(verbs)));
	}

	/** {@code -Dclusterwright.progress=true} says that standard error is a terminal; the launcher script knows. */
	public static void main(String[] args) {
		// A PNG needs no display, and a stale DISPLAY would stop it.
		System.setProperty("java.awt.headless", "true");
		UserHome.follow(System.getenv("HOME"));
		LocalConsole console = LocalMachine.current().console();
		// Not System.out: a PrintStream hides that its writes fail.
		Output out = new Output(console.output(FileDescriptor.out));
		Output err = new Output(console.output(FileDescriptor.err));
		// What a library prints must not end up in JSON or in the language server's protocol.
		System.setOut(System.err);
		Thread.ofPlatform().daemon().name("prepare").start(Main::prepare);
		if (Boolean.getBoolean("clusterwright.smallHeap")) {
			SmallHeap.watch();
		}
		int exit = run(args, new Streams(console.input(), out, err, System.getenv(), console.showsErrors()));
		// System.exit first searches the class path for a logger, which takes a twentieth of a run.
		if (exit != Verb.OK || isAnotherThreadAwaited()) {
			System.exit(exit);
		}
	}

	private static void prepare() {
		ClusterLanguage.prepare();
		// The first digest of any kind reads the JDK's security settings.
		Sha256.digest();
	}

	/** Whether the JVM would go on after this thread has ended. */
	private static boolean isAnotherThreadAwaited() {
		return Thread.getAllStackTraces().keySet().stream()
				.anyMatch(thread -> !thread.isDaemon() && thread != Thread.currentThread());
	}

	/** Runs one command line in this process, without secrets from the environment and without progress. */
	public static int run(String[] args, InputStream in, OutputStream out, OutputStream err) {
		return run(args, in, out, err, Map.of());
	}

	public static int run(String[] args, InputStream in, OutputStream out, OutputStream err, Map<String, String> environment) {
		return run(args, new Streams(in, new Output(out), new Output(err), environment, false));
	}

	private static int run(String[] args, Streams streams) {
		Main main = new Main();
		int exit;
		boolean told = false;
		try {
			exit = main.run(List.of(args), streams);
			told = true;
		} catch (UsageException e) {
			boolean known = args.length > 0 && main.verbs.stream().anyMatch(v -> v.name().equals(args[0]));
			streams.complain(e.getMessage() + PastedCommands.seeHelp(known ? args[0] : "", streams.environment()));
			exit = Verb.FAILED;
		} catch (InvalidPathException e) {
			streams.complain("invalid path: " + e.getInput());
			exit = Verb.FAILED;
		} catch (IOException e) {
			streams.complain(IoMessages.of(e));
			exit = Verb.FAILED;
		} catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
			// The boundary to the user: whatever a bug throws becomes one line, and the detail a file.
			streams.complain(FaultLog.report(e, args, streams.environment()));
			exit = Verb.FAILED;
		}
		if (!told && options(List.of(args)).contains("--json")) {
			new FindingReport().printJson(streams, List.of());
		}
		streams.out().flush();
		Optional<IOException> lost = streams.out().failure();
		if (lost.isPresent()) {
			streams.complain("standard output: " + IoMessages.of(lost.get()));
			exit = Verb.FAILED;
		}
		streams.err().flush();
		return exit;
	}

	private int run(List<String> words, Streams streams) throws UsageException, IOException {
		if (words.isEmpty()) {
			throw new UsageException("specify a command: " + names());
		}
		String name = switch (words.get(0)) {
			case "--help", "-h" -> "help";
			case "--version" -> "version";
			default -> words.get(0);
		};
		List<String> rest = words.subList(1, words.size());
		Verb verb = verbs.stream().filter(v -> v.name().equals(name)).findFirst().orElseThrow(() -> new UsageException("unknown command " + name + "; the commands are " + names()));
		if (options(rest).contains("--help") || options(rest).contains("-h")) {
			return run(List.of("help", name), streams);
		}
		Arguments arguments = verb.parse(rest);
		try (Invocation call = new Invocation(name, arguments, streams)) {
			return verb.run(call);
		} catch (IOException e) {
			OtherReader.after(name, arguments).ifPresent(streams::note);
			throw e;
		}
	}

	/** The words before {@code --}, after which everything is a name. */
	private static List<String> options(List<String> words) {
		return words.stream().takeWhile(w -> !w.equals("--")).toList();
	}

	private String names() {
		return String.join(", ", verbs.stream().map(Verb::name).toList());
	}
}
