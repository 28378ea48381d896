package org.clusterwright.dsl.ide.lsp;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.dsl.ide.Replacement;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.MarkupKind;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.SnippetTextEdit;
import org.eclipse.lsp4j.TextDocumentClientCapabilities;
import org.eclipse.lsp4j.TextDocumentEdit;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.WorkspaceEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.services.LanguageClient;

/** The program at the other end: what it can do, and what it is told. */
final class Editor {
	private volatile LanguageClient client;
	private volatile Optional<ClientCapabilities> capabilities = Optional.empty();

	void connect(LanguageClient proxy) {
		client = proxy;
	}

	/** @param announced null if it announced none */
	void setCapabilities(ClientCapabilities announced) {
		capabilities = Optional.ofNullable(announced);
	}

	void publish(PublishDiagnosticsParams problems) {
		client.publishDiagnostics(problems);
	}

	void tell(String message) {
		client.showMessage(new MessageParams(MessageType.Info, message));
	}

	/** With the version where the editor takes one, so that it refuses the edit if the text has changed since. */
	WorkspaceEdit edit(Revision revision, List<Replacement> replacements) {
		List<TextEdit> edits = revision.text().edits(replacements);
		if (!capabilities.map(c -> c.getWorkspace()).map(w -> w.getWorkspaceEdit()).map(e -> e.getDocumentChanges())
				.orElse(false)) {
			return new WorkspaceEdit(Map.of(revision.uri(), edits));
		}
		return new WorkspaceEdit(List.of(Either.forLeft(
				new TextDocumentEdit(new VersionedTextDocumentIdentifier(revision.uri(), revision.version()),
						edits.stream().map(Either::<TextEdit, SnippetTextEdit>forLeft).toList()))));
	}

	boolean expandsSnippets() {
		return documents().map(d -> d.getCompletion()).map(c -> c.getCompletionItem()).map(i -> i.getSnippetSupport())
				.orElse(false);
	}

	boolean showsMarkdown() {
		return documents().map(d -> d.getHover()).map(h -> h.getContentFormat()).orElse(List.of())
				.contains(MarkupKind.MARKDOWN);
	}

	boolean preparesRenames() {
		return documents().map(d -> d.getRename()).map(r -> r.getPrepareSupport()).orElse(false);
	}

	boolean resolvesEdits() {
		return documents().map(d -> d.getCodeAction()).map(a -> a.getResolveSupport()).map(r -> r.getProperties())
				.orElse(List.of()).contains("edit");
	}

	boolean takesCodeActions() {
		return documents().map(d -> d.getCodeAction()).map(a -> a.getCodeActionLiteralSupport()).isPresent();
	}

	boolean showsSymbolTrees() {
		return documents().map(d -> d.getDocumentSymbol()).map(s -> s.getHierarchicalDocumentSymbolSupport())
				.orElse(false);
	}

	private Optional<TextDocumentClientCapabilities> documents() {
		return capabilities.map(ClientCapabilities::getTextDocument);
	}
}
