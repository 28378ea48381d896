package org.clusterwright.dsl.ide.lsp;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;

/** Keeps the editor's texts, publishes their problems, and runs requests. It never reads a file. */
final class OpenDesigns {
	/** Lets a burst of changes end, and a completion that follows a keystroke go first. */
	private static final long PAUSE_MILLIS = 25;
	private static final long PATIENCE_SECONDS = 10;

	private final Supplier<ClusterLanguage> language;
	private final Editor editor;
	private final Function<Throwable, String> faults;
	private final Map<String, Revision> open = new ConcurrentHashMap<>();
	private final Map<String, Future<?>> checks = new ConcurrentHashMap<>();
	private final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(1,
			Thread.ofPlatform().daemon().name("language-server").factory());

	/** @param faults records a bug, and returns a line about it for the user */
	OpenDesigns(Supplier<ClusterLanguage> language, Editor editor, Function<Throwable, String> faults) {
		this.language = language;
		this.editor = editor;
		this.faults = faults;
		worker.setRemoveOnCancelPolicy(true);
	}

	/** Creates the language while the editor is still busy with the handshake. */
	void prepare() {
		worker.execute(language::get);
	}

	void open(String uri, Integer version, String text) {
		replace(new Revision(uri, version, new EditorText(text), language), 0);
	}

	void change(String uri, Integer version, List<TextDocumentContentChangeEvent> changes) {
		EditorText text = current(uri).text();
		for (TextDocumentContentChangeEvent change : changes) {
			text = text.changed(change);
		}
		replace(new Revision(uri, version, text, language), PAUSE_MILLIS);
	}

	void close(String uri) {
		open.remove(uri);
		cancel(checks.remove(uri));
		// Only the worker publishes. That keeps the order, and reading goes on while the editor does not listen.
		worker.execute(() -> editor.publish(new PublishDiagnosticsParams(uri, List.of())));
	}

	private void replace(Revision revision, long pause) {
		Revision before = open.put(revision.uri(), revision);
		if (before != null) {
			before.markReplaced();
		}
		cancel(checks.put(revision.uri(), worker.schedule(() -> check(revision), pause, TimeUnit.MILLISECONDS)));
	}

	private static void cancel(Future<?> check) {
		if (check != null) {
			check.cancel(false);
		}
	}

	private boolean isStale(Revision revision) {
		return open.get(revision.uri()) != revision;
	}

	private void check(Revision revision) {
		try {
			publish(revision, revision.design(() -> isStale(revision)).findings().stream()
					.map(finding -> Problems.diagnostic(revision.text(), finding)).toList());
		} catch (CancellationException e) {
			// The newer text has a check of its own.
		} catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
			// A design that could not be checked must not look fine.
			publish(revision, List.of(new Diagnostic(revision.text().range(0, 0),
					"The design could not be checked: " + faults.apply(e), DiagnosticSeverity.Error, Problems.SOURCE)));
		}
	}

	private void publish(Revision revision, List<Diagnostic> problems) {
		if (!isStale(revision)) {
			editor.publish(new PublishDiagnosticsParams(revision.uri(), problems, revision.version()));
		}
	}

	/** Answers for the text as it is now. If that changes first, the editor is told so: the places would be wrong. */
	<T> CompletableFuture<T> ask(TextDocumentIdentifier document, Function<Revision, T> question) {
		return askWhileTyping(document, revision -> {
			T answer = revision.isReplaced() ? null : question.apply(revision);
			if (revision.isReplaced()) {
				throw new CancellationException();
			}
			return answer;
		});
	}

	/** As {@link #ask}, but also answers if the text has changed since. Editors filter completions themselves. */
	<T> CompletableFuture<T> askWhileTyping(TextDocumentIdentifier document, Function<Revision, T> question) {
		Revision revision = current(ErrorResponse.required(document, "textDocument").getUri());
		CompletableFuture<T> answer = new CompletableFuture<>();
		worker.execute(() -> {
			try {
				// LSP4J cancels the future when the editor withdraws its request.
				if (!answer.isDone()) {
					answer.complete(question.apply(revision));
				}
			} catch (CancellationException e) {
				answer.completeExceptionally(ErrorResponse.outdated());
			} catch (ResponseErrorException e) {
				answer.completeExceptionally(e);
			} catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
				answer.completeExceptionally(ErrorResponse.of(ResponseErrorCode.InternalError, faults.apply(e)));
			}
		});
		return answer;
	}

	private Revision current(String uri) {
		Revision revision = open.get(ErrorResponse.required(uri, "uri"));
		if (revision == null) {
			throw ErrorResponse.of(ResponseErrorCode.InvalidParams, uri
					+ " is not open; send textDocument/didOpen first");
		}
		return revision;
	}

	/** Completes after all work that is waiting now. */
	CompletableFuture<Object> idle() {
		CompletableFuture<Object> idle = new CompletableFuture<>();
		worker.schedule(() -> idle.complete(null), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
		return idle;
	}

	/** Finishes the work that is waiting, so that a script which pipes in all its messages gets all answers. */
	void finish() {
		worker.shutdown();
		try {
			worker.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS);
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
		}
		open.clear();
		worker.shutdownNow();
	}
}
