import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.eclipse.jface.text.Document;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.jsonrpc.services.JsonNotification;
import org.eclipse.lsp4j.services.LanguageServer;

/** For releng/bench/lsp: {@code EditBench LAUNCHER DESIGN}. Edits add an error and remove it again, in turn. */
public final class EditBench {
	private static final String URI = "untitled:bench";
	private static final int WARM_UP = 6;
	private static final int PATIENCE_SECONDS = 60;

	private final BlockingQueue<List<String>> fromServer = new LinkedBlockingQueue<>();
	private final BlockingQueue<List<String>> fromDesktop = new LinkedBlockingQueue<>();
	private final ExecutorService ui = Executors.newSingleThreadExecutor();
	private final Document document = new Document("");
	private LanguageServer server;
	private ClusterSession session;
	private int version;

	private record Timed(double millis, List<String> codes) {
	}

	@JsonNotification("textDocument/publishDiagnostics")
	public void publish(PublishDiagnosticsParams params) {
		fromServer.add(params.getDiagnostics().stream().map(problem -> problem.getCode().getLeft()).toList());
	}

	public static void main(String[] args) throws Exception {
		Process process = new ProcessBuilder(args[0], "lsp").redirectError(ProcessBuilder.Redirect.INHERIT).start();
		int exit = 2;
		try {
			EditBench bench = new EditBench();
			bench.connect(process);
			double worst = Math.max(bench.compare("tutorial", Files.readString(Path.of(args[1])), 30),
					bench.compare("16 nodes, 400 guests", Bench.large(2, 0), 10));
			System.out.printf("%-66s %8.2f%n", "worst ratio (at most 1)", worst);
			exit = worst > 1 ? 1 : 0;
		} catch (Exception | LinkageError e) {
			System.err.println(e);
		} finally {
			process.getOutputStream().close();
			process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
			System.exit(exit);
		}
	}

	private void connect(Process process) throws Exception {
		Launcher<LanguageServer> launcher = Launcher.createLauncher(this, LanguageServer.class,
				process.getInputStream(), process.getOutputStream());
		launcher.startListening();
		server = launcher.getRemoteProxy();
		InitializeParams handshake = new InitializeParams();
		handshake.setCapabilities(new ClientCapabilities());
		server.initialize(handshake).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
		time(fromServer, () -> {
			server.getTextDocumentService()
					.didOpen(new DidOpenTextDocumentParams(new TextDocumentItem(URI, "clusterwright", 0, "")));
			return null;
		});
		ClusterLanguage language = new ClusterLanguage();
		ExecutorService pool = Executors.newCachedThreadPool();
		time(fromDesktop, () -> ui.submit(() -> {
			session = new ClusterSession(document, () -> language, new Planner(), (_, _, _) -> List.of(),
					(pause, work) -> CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS, pool)
					.execute(work),
					ui, System.err::println);
			session.addListener(snapshot -> fromDesktop
					.add(snapshot.findings().stream().map(finding -> finding.code().id()).toList()));
		}));
	}

	/** Returns the worse of the two ratios. */
	private double compare(String name, String design, int edits) throws Exception {
		List<Timed> inServer = new ArrayList<>();
		List<Timed> inDesktop = new ArrayList<>();
		for (int i = 0; i < WARM_UP + edits; i++) {
			int end = design.lastIndexOf('}');
			String text = design.substring(0, end) + (i % 2 == 0 ? "vm missing" : "// ") + i + "\n}\n";
			inServer.add(time(fromServer, () -> {
				server.getTextDocumentService().didChange(new DidChangeTextDocumentParams(
						new VersionedTextDocumentIdentifier(URI, ++version),
						List.of(new TextDocumentContentChangeEvent(text))));
				return null;
			}));
			inDesktop.add(time(fromDesktop, () -> ui.submit(() -> document.set(text))));
			List<String> codes = inServer.getLast().codes();
			if (!codes.equals(inDesktop.getLast().codes()) || codes.contains("unresolved-reference") != (i % 2 == 0)) {
				throw new IllegalStateException("the server says " + codes + ", the desktop " + inDesktop.getLast());
			}
		}
		return Math.max(print(name + ", an error appears", median(inServer, 0), median(inDesktop, 0)),
				print(name + ", it goes away", median(inServer, 1), median(inDesktop, 1)));
	}

	private static Timed time(BlockingQueue<List<String>> answers, Callable<?> edit) throws Exception {
		// Lets the other side's compiler and drafts finish.
		Thread.sleep(50);
		long start = System.nanoTime();
		edit.call();
		List<String> codes = answers.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
		if (codes == null) {
			throw new IllegalStateException("no problems arrived");
		}
		return new Timed((System.nanoTime() - start) / 1e6, codes);
	}

	/** Of every second edit after the warm-up. */
	private static double median(List<Timed> all, int first) {
		List<Double> times = new ArrayList<>();
		for (int i = WARM_UP + first; i < all.size(); i += 2) {
			times.add(all.get(i).millis());
		}
		times.sort(null);
		return times.get(times.size() / 2);
	}

	private static double print(String what, double server, double desktop) {
		System.out.printf("%-66s %8.2f%n", "%s: server %.0f ms, desktop %.0f ms".formatted(what, server, desktop),
				server / desktop);
		return server / desktop;
	}
}
