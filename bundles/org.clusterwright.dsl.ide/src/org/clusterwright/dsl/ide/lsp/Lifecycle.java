package org.clusterwright.dsl.ide.lsp;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionOptions;
import org.eclipse.lsp4j.CompletionOptions;
import org.eclipse.lsp4j.DidChangeConfigurationParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.DidChangeWorkspaceFoldersParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializeResult;
import org.eclipse.lsp4j.RenameOptions;
import org.eclipse.lsp4j.SemanticTokensWithRegistrationOptions;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ServerInfo;
import org.eclipse.lsp4j.SetTraceParams;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.TextDocumentSyncOptions;
import org.eclipse.lsp4j.services.LanguageServer;
import org.eclipse.lsp4j.services.TextDocumentService;
import org.eclipse.lsp4j.services.WorkspaceService;

/** The handshake and the end of a connection. Used only by the thread that reads messages. */
final class Lifecycle implements LanguageServer {
	enum State {
		NEW, RUNNING, SHUT_DOWN
	}

	private final OpenDesigns designs;
	private final Editor editor;
	private final DocumentRequests documents;
	private final String version;
	private State state = State.NEW;
	private boolean exited;

	Lifecycle(OpenDesigns designs, Editor editor, String version) {
		this.designs = designs;
		this.editor = editor;
		this.version = version;
		documents = new DocumentRequests(designs, editor);
	}

	State state() {
		return state;
	}

	boolean hasExited() {
		return exited;
	}

	@Override
	public CompletableFuture<InitializeResult> initialize(InitializeParams params) {
		editor.setCapabilities(params.getCapabilities());
		state = State.RUNNING;
		designs.prepare();
		ServerInfo server = new ServerInfo(Problems.SOURCE, version);
		return CompletableFuture.completedFuture(new InitializeResult(capabilities(), server));
	}

	private ServerCapabilities capabilities() {
		ServerCapabilities offered = new ServerCapabilities();
		TextDocumentSyncOptions sync = new TextDocumentSyncOptions();
		sync.setOpenClose(true);
		// Designs are small and are parsed whole anyway, and whole texts cannot get out of step.
		sync.setChange(TextDocumentSyncKind.Full);
		offered.setTextDocumentSync(sync);
		offered.setCompletionProvider(new CompletionOptions());
		offered.setHoverProvider(true);
		offered.setDefinitionProvider(true);
		offered.setReferencesProvider(true);
		offered.setDocumentHighlightProvider(true);
		if (editor.preparesRenames()) {
			offered.setRenameProvider(new RenameOptions(true));
		} else {
			offered.setRenameProvider(true);
		}
		offered.setDocumentFormattingProvider(true);
		offered.setDocumentRangeFormattingProvider(true);
		CodeActionOptions fixes = new CodeActionOptions(List.of(CodeActionKind.QuickFix));
		fixes.setResolveProvider(true);
		if (editor.takesCodeActions()) {
			offered.setCodeActionProvider(fixes);
		} else {
			offered.setCodeActionProvider(true);
		}
		offered.setDocumentSymbolProvider(true);
		offered.setSemanticTokensProvider(new SemanticTokensWithRegistrationOptions(Colors.legend(), true));
		return offered;
	}

	@Override
	public CompletableFuture<Object> shutdown() {
		state = State.SHUT_DOWN;
		return designs.idle();
	}

	@Override
	public void exit() {
		exited = true;
	}

	@Override
	public void setTrace(SetTraceParams params) {
		// The server writes no trace. LSP4J's default would throw.
	}

	@Override
	public TextDocumentService getTextDocumentService() {
		return documents;
	}

	@Override
	public WorkspaceService getWorkspaceService() {
		return new NoWorkspace();
	}

	/** Editors send these unasked. */
	private static final class NoWorkspace implements WorkspaceService {
		@Override
		public void didChangeConfiguration(DidChangeConfigurationParams params) {
			// There are no settings.
		}

		@Override
		public void didChangeWatchedFiles(DidChangeWatchedFilesParams params) {
			// A design depends on no other file.
		}

		@Override
		public void didChangeWorkspaceFolders(DidChangeWorkspaceFoldersParams params) {
			// Nor on its folder.
		}
	}
}
