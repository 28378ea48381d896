package org.clusterwright.dsl.ide.lsp;

import java.util.List;
import java.util.Optional;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Renaming;
import org.clusterwright.dsl.ide.Symbol;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.text.WordList;
import org.eclipse.lsp4j.PrepareRenameResult;
import org.eclipse.lsp4j.WorkspaceEdit;

/** Renames as the desktop does. What its dialog would say becomes an error or a message. */
record Renames(Editor editor) {
	private static final int MOST_LINES = 10;

	/** Empty where there is no name. */
	Optional<PrepareRenameResult> prepare(Revision revision, int offset) {
		return symbol(revision, offset).map(symbol -> {
			Place word = symbol.places().stream().filter(place -> Problems.touches(place, offset, offset)).findFirst()
					.or(() -> ElementsInText.word(revision.design(), offset)).orElse(symbol.definition());
			return new PrepareRenameResult(revision.text().range(word), symbol.name());
		});
	}

	WorkspaceEdit rename(Revision revision, int offset, String name) {
		Symbol symbol = symbol(revision, offset).orElseThrow(
				() -> ErrorResponse.because("There is nothing to rename here. Put the cursor on a name."));
		Renaming renaming = new Renaming(revision.language(), revision.design(), symbol);
		Optional<Renaming.Problem> problem = renaming.problem(name);
		if (problem.isPresent()) {
			return switch (problem.get()) {
				case SAME -> editor.edit(revision, List.of());
				case DUPLICATE -> throw ErrorResponse.because(name + " already exists. Choose another name.");
				case EMPTY, INVALID -> throw ErrorResponse.because(
						"A name starts with a letter or digit and has up to 64 letters, digits and _ . + : @ -");
			};
		}
		EditResult.Edited edited = switch (renaming.edit(revision.text().source(), name)) {
			case EditResult.Edited made -> made;
			case EditResult.Rejected rejected -> throw ErrorResponse.because("Cannot rename: " + rejected.reason());
		};
		if (!edited.affected().isEmpty()) {
			throw ErrorResponse.because("Cannot rename: it " + Fixes.danger(edited.affected()) + ".");
		}
		tellMentions(revision, renaming);
		return editor.edit(revision, edited.replacements());
	}

	private void tellMentions(Revision revision, Renaming renaming) {
		List<Integer> lines = renaming.mentions().stream().map(mention -> mention.place().offset())
				.map(at -> revision.text().position(at).getLine() + 1).distinct().toList();
		if (!lines.isEmpty()) {
			String listed = lines.size() <= MOST_LINES ? WordList.of(lines)
					: lines.getFirst() + " and " + (lines.size() - 1) + " more";
			editor.tell("Check the mentions of " + renaming.symbol().name() + " that were not renamed: "
					+ (lines.size() == 1 ? "line " : "lines ") + listed + ".");
		}
	}

	private static Optional<Symbol> symbol(Revision revision, int offset) {
		ParsedDesign design = revision.design();
		design.syntaxError().ifPresent(error -> {
			// The parser may have skipped references.
			throw ErrorResponse.because("Cannot rename" + Problems.syntaxFirst(error));
		});
		return Symbol.at(design, offset);
	}
}
