package org.clusterwright.ui.editor.forms;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.core.editing.session.TypedValues.Spot;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.dsl.ide.ElementPath;
import org.eclipse.jface.text.IDocumentExtension4;
import org.eclipse.jface.viewers.CellEditor;
import org.eclipse.jface.viewers.TextCellEditor;
import org.eclipse.swt.events.ModifyEvent;
import org.eclipse.swt.widgets.Composite;

/** What is typed into the cells of one table and is not in the text. Escape takes it back and undo brings it again; undo takes back what was refused, and redo brings that again. */
final class CellTyping {
	/** What was taken back last, good until the text changes: from then on undo and redo mean the text. */
	private record TakenBack(long stamp, Runnable again) {
	}

	private final DesignFormPage page;
	private final String table;
	private final Consumer<ElementPath> shown;
	private TakenBack escaped;
	private TakenBack undone;

	/** @param shown is told of which element the cells show something else */
	CellTyping(DesignFormPage page, String table, Consumer<ElementPath> shown) {
		this.page = page;
		this.table = table;
		this.shown = shown;
	}

	private TypedValues values() {
		return page.editor().forms().typed();
	}

	private Spot spot(String cell, ElementPath element) {
		return new Spot(table + "/" + cell, element);
	}

	Optional<Typed> at(String cell, ElementPath element) {
		return values().at(spot(cell, element));
	}

	void refuse(String cell, ElementPath element, String text, String reason) {
		values().put(spot(cell, element), new Typed(cell, text, Optional.of(reason)));
		shown.accept(element);
	}

	void release(String cell, ElementPath element) {
		values().remove(spot(cell, element));
		shown.accept(element);
	}

	private Map<Spot, Typed> all(Predicate<ElementPath> of) {
		Map<Spot, Typed> found = new LinkedHashMap<>();
		values().present().forEach((spot, typed) -> {
			if (spot.field().startsWith(table + "/") && of.test(spot.element())) {
				found.put(spot, typed);
			}
		});
		return found;
	}

	boolean isEmpty() {
		return all(e -> true).isEmpty();
	}

	/** What is neither applied nor refused, since its cell was left without a word: cell and element, and the text. */
	void eachOpen(BiConsumer<Spot, String> apply) {
		all(e -> true).forEach((spot, typed) -> {
			if (typed.reason().isEmpty()) {
				apply.accept(new Spot(spot.field().substring(table.length() + 1), spot.element()), typed.text());
			}
		});
	}

	/** An editor of a cell's text. What it holds counts as typed from the first key. {@code open} opens the cell again. */
	CellEditor editor(Composite parent, String cell, ElementPath element, Runnable open) {
		Spot spot = spot(cell, element);
		Optional<Typed> before = values().at(spot).filter(t -> t.reason().isPresent());
		return new TextCellEditor(parent) {
			@Override
			protected void editOccured(ModifyEvent e) {
				super.editOccured(e);
				values().put(spot, new Typed(cell, text.getText(), Optional.empty()));
			}

			@Override
			protected void fireCancelEditor() {
				values().at(spot).filter(t -> t.reason().isEmpty()).ifPresent(typed -> {
					before.ifPresentOrElse(b -> values().put(spot, b), () -> values().remove(spot));
					escaped = new TakenBack(stamp(), () -> {
						values().put(spot, typed);
						open.run();
					});
				});
				super.fireCancelEditor();
			}
		};
	}

	/** Escape on a row: what was refused there goes. A row is an element, or one cell of it. */
	void takeBack(ElementPath element, Optional<String> cell) {
		escaped = taken(element, cell).orElse(escaped);
	}

	private Map<Spot, Typed> row(ElementPath element, Optional<String> cell) {
		Map<Spot, Typed> found = all(e -> e.equals(element));
		cell.ifPresent(c -> found.keySet().removeIf(s -> !s.equals(spot(c, element))));
		return found;
	}

	private Optional<TakenBack> taken(ElementPath element, Optional<String> cell) {
		Map<Spot, Typed> refused = row(element, cell);
		if (refused.isEmpty()) {
			return Optional.empty();
		}
		refused.keySet().forEach(values()::remove);
		shown.accept(element);
		return Optional.of(new TakenBack(stamp(), () -> {
			refused.forEach(values()::put);
			shown.accept(element);
		}));
	}

	boolean canUndo(ElementPath element, Optional<String> cell) {
		return isGood(escaped) || !row(element, cell).isEmpty();
	}

	boolean undo(ElementPath element, Optional<String> cell) {
		if (isGood(escaped)) {
			Runnable again = escaped.again();
			escaped = null;
			again.run();
			return true;
		}
		Optional<TakenBack> taken = taken(element, cell);
		undone = taken.orElse(undone);
		return taken.isPresent();
	}

	boolean canRedo() {
		return isGood(undone);
	}

	boolean redo() {
		if (!isGood(undone)) {
			return false;
		}
		Runnable again = undone.again();
		undone = null;
		again.run();
		return true;
	}

	private boolean isGood(TakenBack taken) {
		return taken != null && taken.stamp() == stamp();
	}

	private long stamp() {
		return ((IDocumentExtension4) page.editor().document()).getModificationStamp();
	}
}
