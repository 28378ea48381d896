package org.clusterwright.dsl.ide.lsp;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.JumpTarget;
import org.clusterwright.dsl.ide.Symbol;
import org.clusterwright.model.findings.Place;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.Command;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionList;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.DocumentFormattingParams;
import org.eclipse.lsp4j.DocumentHighlight;
import org.eclipse.lsp4j.DocumentHighlightParams;
import org.eclipse.lsp4j.DocumentRangeFormattingParams;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.DocumentSymbolParams;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.LocationLink;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.PrepareRenameDefaultBehavior;
import org.eclipse.lsp4j.PrepareRenameParams;
import org.eclipse.lsp4j.PrepareRenameResult;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.ReferenceParams;
import org.eclipse.lsp4j.RenameParams;
import org.eclipse.lsp4j.SemanticTokens;
import org.eclipse.lsp4j.SemanticTokensParams;
import org.eclipse.lsp4j.SymbolInformation;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.WorkspaceEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.jsonrpc.messages.Either3;
import org.eclipse.lsp4j.services.TextDocumentService;

/** Hands each message about a document to the service that answers it. */
final class DocumentRequests implements TextDocumentService {
	private final OpenDesigns designs;
	private final Editor editor;
	private final Completions completions;

	DocumentRequests(OpenDesigns designs, Editor editor) {
		this.designs = designs;
		this.editor = editor;
		completions = new Completions(editor);
	}

	@Override
	public void didOpen(DidOpenTextDocumentParams params) {
		TextDocumentItem document = ErrorResponse.required(params.getTextDocument(), "textDocument");
		designs.open(ErrorResponse.required(document.getUri(), "uri"), document.getVersion(),
				ErrorResponse.required(document.getText(), "text"));
	}

	@Override
	public void didChange(DidChangeTextDocumentParams params) {
		VersionedTextDocumentIdentifier document = ErrorResponse.required(params.getTextDocument(), "textDocument");
		designs.change(document.getUri(), document.getVersion(), params.getContentChanges());
	}

	@Override
	public void didClose(DidCloseTextDocumentParams params) {
		designs.close(ErrorResponse.required(params.getTextDocument(), "textDocument").getUri());
	}

	@Override
	public void didSave(DidSaveTextDocumentParams params) {
		// Only the editor's text counts, and saving does not change it.
	}

	@Override
	public CompletableFuture<Either<List<CompletionItem>, CompletionList>> completion(CompletionParams params) {
		return designs.askWhileTyping(params.getTextDocument(), revision -> Either
				.forRight(new CompletionList(completions.at(revision, offset(revision, params.getPosition())))));
	}

	@Override
	public CompletableFuture<Hover> hover(HoverParams params) {
		return at(params,
				(revision, offset) -> new HoverText(editor.showsMarkdown()).at(revision, offset).orElse(null));
	}

	@Override
	public CompletableFuture<Either<List<? extends Location>, List<? extends LocationLink>>> definition(
			DefinitionParams params) {
		return at(params, (revision, offset) -> {
			List<Place> targets = Symbol.at(revision.design(), offset).map(Symbol::definition)
					.or(() -> JumpTarget.from(revision.design(), offset)).stream().toList();
			return Either.forLeft(locations(revision, targets));
		});
	}

	@Override
	public CompletableFuture<List<? extends Location>> references(ReferenceParams params) {
		boolean all = params.getContext() == null || params.getContext().isIncludeDeclaration();
		return at(params, (revision, offset) -> locations(revision, places(revision, offset, all)));
	}

	@Override
	public CompletableFuture<List<? extends DocumentHighlight>> documentHighlight(DocumentHighlightParams params) {
		return at(params, (revision, offset) -> places(revision, offset, true).stream()
				.map(place -> new DocumentHighlight(revision.text().range(place))).toList());
	}

	private static List<Place> places(Revision revision, int offset, boolean withDefinition) {
		return Symbol.at(revision.design(), offset).map(withDefinition ? Symbol::places : Symbol::references)
				.orElse(List.of());
	}

	private static List<Location> locations(Revision revision, List<Place> places) {
		return places.stream().map(place -> new Location(revision.uri(), revision.text().range(place))).toList();
	}

	@Override
	public CompletableFuture<Either3<Range, PrepareRenameResult, PrepareRenameDefaultBehavior>> prepareRename(
			PrepareRenameParams params) {
		return at(params, (revision, offset) -> new Renames(editor).prepare(revision, offset)
				.map(Either3::<Range, PrepareRenameResult, PrepareRenameDefaultBehavior>forSecond).orElse(null));
	}

	@Override
	public CompletableFuture<WorkspaceEdit> rename(RenameParams params) {
		String name = ErrorResponse.required(params.getNewName(), "newName");
		return at(params, (revision, offset) -> new Renames(editor).rename(revision, offset, name));
	}

	@Override
	public CompletableFuture<List<? extends TextEdit>> formatting(DocumentFormattingParams params) {
		return designs.ask(params.getTextDocument(), revision -> format(revision, 0, 0));
	}

	@Override
	public CompletableFuture<List<? extends TextEdit>> rangeFormatting(DocumentRangeFormattingParams params) {
		Range range = ErrorResponse.required(params.getRange(), "range");
		return designs.ask(params.getTextDocument(), revision -> {
			int start = offset(revision, range.getStart());
			// An empty range means its line, but the length 0 would mean everything.
			int length = Math.max(1, offset(revision, range.getEnd()) - start);
			return start == revision.text().source().length() ? List.of() : format(revision, start, length);
		});
	}

	/** A syntax error is no failure of the request, or an editor that formats on saving might not save. */
	private List<TextEdit> format(Revision revision, int offset, int length) {
		return switch (new ClusterEditor(revision.language()).formatted(revision.text().source(), offset, length)) {
			case EditResult.Edited edited -> revision.text().edits(edited.replacements());
			case EditResult.Rejected rejected -> {
				editor.tell(revision.design().syntaxError().map(error -> "Cannot format" + Problems.syntaxFirst(error))
						.orElse(rejected.reason()));
				yield List.of();
			}
		};
	}

	@Override
	public CompletableFuture<List<Either<Command, CodeAction>>> codeAction(CodeActionParams params) {
		List<String> only = params.getContext() == null ? null : params.getContext().getOnly();
		if (only != null && !only.contains(CodeActionKind.QuickFix) && !only.contains(CodeActionKind.Empty)) {
			return CompletableFuture.completedFuture(List.of());
		}
		Range range = ErrorResponse.required(params.getRange(), "range");
		return designs.ask(params.getTextDocument(), revision -> new Fixes(editor)
				.between(revision, offset(revision, range.getStart()), offset(revision, range.getEnd())).stream()
				.map(Either::<Command, CodeAction>forRight).toList());
	}

	@Override
	public CompletableFuture<CodeAction> resolveCodeAction(CodeAction action) {
		if (action.getEdit() != null) {
			return CompletableFuture.completedFuture(action);
		}
		Fixes.FixAll wanted = Fixes.FixAll.of(action);
		return designs.ask(new TextDocumentIdentifier(ErrorResponse.required(wanted.uri(), "data.uri")),
				revision -> new Fixes(editor).resolve(revision, action, wanted));
	}

	@Override
	public CompletableFuture<List<Either<SymbolInformation, DocumentSymbol>>> documentSymbol(
			DocumentSymbolParams params) {
		return designs.ask(params.getTextDocument(), revision -> Symbols.of(revision, editor.showsSymbolTrees()));
	}

	@Override
	public CompletableFuture<SemanticTokens> semanticTokensFull(SemanticTokensParams params) {
		return designs.ask(params.getTextDocument(), Colors::of);
	}

	private <T> CompletableFuture<T> at(TextDocumentPositionParams params, BiFunction<Revision, Integer, T> question) {
		return designs.ask(params.getTextDocument(),
				revision -> question.apply(revision, offset(revision, params.getPosition())));
	}

	private static int offset(Revision revision, Position position) {
		return revision.text().offset(ErrorResponse.required(position, "position"));
	}
}
