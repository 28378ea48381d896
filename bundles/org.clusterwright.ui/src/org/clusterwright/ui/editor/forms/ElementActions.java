package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.clusterwright.core.edits.Decisions;
import org.clusterwright.core.edits.ElementNames;
import org.clusterwright.core.edits.Removal;
import org.clusterwright.core.edits.Reordering;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Statement;
import org.clusterwright.ui.Messages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.jface.util.LocalSelectionTransfer;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.viewers.ViewerDropAdapter;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.dnd.DND;
import org.eclipse.swt.dnd.DragSourceAdapter;
import org.eclipse.swt.dnd.DragSourceEvent;
import org.eclipse.swt.dnd.Transfer;
import org.eclipse.swt.dnd.TransferData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** The buttons above an {@link ElementTree} with their keys: add (Insert), remove (Delete), up and down (Alt with the arrows, or by dragging). */
public final class ElementActions {
	/** A button, and when it can be pressed. */
	private record Action(Button button, Predicate<Optional<EObject>> enabled) {
	}

	/** Adds an element beside or in the selected one, and returns it. */
	public interface Addition {
		EObject to(Cluster cluster, Optional<EObject> selected, Decisions decisions);
	}

	private record Added(ElementPath path, String where) {
		Added(EObject element) {
			this(ElementPath.of(element), ElementNames.withPlace(element));
		}
	}

	private final ElementTree tree;
	private final Composite buttons;
	private final List<Action> actions = new ArrayList<>();
	private final List<Runnable> onInsert = new ArrayList<>();
	private Button editRows;
	private boolean removable;
	private boolean movable;

	public ElementActions(ElementTree tree) {
		this.tree = tree;
		buttons = tree.section().toolkit().createComposite(tree.area());
		// Above the tree they leave it the whole width, and stay under the pointer when it grows.
		buttons.moveAbove(null);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(buttons);
		RowLayoutFactory.fillDefaults().spacing(4).applyTo(buttons);
		tree.addRefreshListener(this::update);
		tree.viewer().addPostSelectionChangedListener(e -> update());
		tree.control().addListener(SWT.KeyDown, e -> {
			boolean alt = (e.stateMask & SWT.MODIFIER_MASK) == SWT.ALT;
			if (tree.hasSeveralSelected()) {
				if (e.keyCode == SWT.F2 || e.keyCode == SWT.CR) {
					tree.control().getDisplay().asyncExec(this::editRows);
				}
			} else if (e.keyCode == SWT.INSERT && !onInsert.isEmpty() && isWritable()) {
				// A dialog that is opened while a key is being handled gets no keys.
				tree.control().getDisplay().asyncExec(onInsert.get(0));
			} else if (e.keyCode == SWT.DEL && removable && (e.stateMask & SWT.MODIFIER_MASK) == 0) {
				remove();
			} else if (movable && alt && (e.keyCode == SWT.ARROW_UP || e.keyCode == SWT.ARROW_DOWN)) {
				e.doit = false;
				step(e.keyCode == SWT.ARROW_UP ? -1 : 1);
			}
		});
	}

	private Optional<EObject> changeable() {
		return tree.selectedElement().filter(element -> !ElementColumn.isStandIn(element));
	}

	private boolean isWritable() {
		return tree.page().isWritable();
	}

	/** Adds an element beside or in the selected one; {@code add} returns it, and it is selected. The first of several is also the Insert key's. */
	public ElementActions add(String id, String title, BiFunction<Cluster, Optional<EObject>, EObject> add) {
		return add(id, title, e -> true, add);
	}

	/** Adds an element in another that is selected elsewhere on the page. */
	public ElementActions addIn(String id, String title, Supplier<Optional<ElementPath>> owner, BiFunction<EObject, Optional<EObject>, EObject> add) {
		Runnable run = () -> owner.get()
				.ifPresent(path -> insert(title, (cluster, beside) -> add.apply(path.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone)), beside)));
		onInsert.add(run);
		return button(id, title, e -> owner.get().isPresent(), run);
	}

	/** As {@link #add(String, String, BiFunction)}, where the selected element allows it. */
	public ElementActions add(String id, String title, Predicate<Optional<EObject>> enabled, BiFunction<Cluster, Optional<EObject>, EObject> add) {
		Runnable run = () -> insert(title, add);
		onInsert.add(run);
		button(id, title, enabled, run);
		return this;
	}

	/** Adds an element after a question; {@code ask} returns how to add it, or nothing if the user cancels. */
	public ElementActions addAsking(String id, String title, Predicate<Optional<EObject>> enabled, Supplier<Optional<BiFunction<Cluster, Optional<EObject>, EObject>>> ask) {
		return button(id, title, enabled, () -> ask.get().ifPresent(add -> insert(title.replace("\u2026", ""), add)));
	}

	/** A button of the page's own. */
	public ElementActions button(String id, String title, Predicate<Optional<EObject>> enabled, Runnable run) {
		Button button = tree.section().toolkit().createButton(buttons, title, SWT.PUSH);
		button.setData("org.clusterwright.id", tree.id() + "." + id);
		button.addListener(SWT.Selection, e -> {
			tree.selectionChanged();
			if (button.getEnabled()) {
				run.run();
			}
		});
		actions.add(new Action(button, enabled));
		return this;
	}

	/** A button that removes the selected element, after asking where others refer to it. */
	public ElementActions removable() {
		removable = true;
		if (!RowsDialog.sharedColumns(tree).isEmpty()) {
			button("edit-rows", Messages.rows_button, e -> e.isPresent() && !RowsDialog.sharedColumns(tree).isEmpty(), this::editRows);
			editRows = actions.getLast().button();
		}
		return button("remove", FormMessages.forms_remove, Optional::isPresent, this::remove);
	}

	/** Buttons and dragging that change the author's order. */
	public ElementActions movable() {
		movable = true;
		button("up", FormMessages.forms_up, e -> e.flatMap(o -> Reordering.neighbour(o, -1)).isPresent(), () -> step(-1));
		button("down", FormMessages.forms_down, e -> e.flatMap(o -> Reordering.neighbour(o, 1)).isPresent(), () -> step(1));
		Transfer[] transfers = { LocalSelectionTransfer.getTransfer() };
		tree.viewer().addDragSupport(DND.DROP_MOVE, transfers, new Drag());
		tree.viewer().addDropSupport(DND.DROP_MOVE, transfers, new Drop());
		return this;
	}

	/** What the Insert key does, where a button asks before it adds. */
	public ElementActions onInsert(Runnable run) {
		onInsert.add(run);
		return this;
	}

	/** A button that puts the selected element elsewhere; it stays selected. */
	public ElementActions move(String id, String title, Predicate<Optional<EObject>> enabled, Consumer<EObject> move) {
		return button(id, title, enabled, () -> tree.selected().ifPresent(path -> {
			AtomicReference<ElementPath> moved = new AtomicReference<>();
			tree.page().edit(path, e -> {
				move.accept(e);
				moved.set(ElementPath.of(e));
			}, result -> follow(result, moved));
		}));
	}

	/** As {@link #move}, for a move that may have consequences for other elements. */
	public ElementActions moveGuided(String id, String title, Predicate<Optional<EObject>> enabled,
			BiConsumer<EObject, Decisions> move) {
		return button(id, title, enabled, () -> tree.selected().ifPresent(path -> {
			AtomicReference<ElementPath> moved = new AtomicReference<>();
			GuidedDialog.run(tree.page(), title, title, (cluster, decisions) -> {
				EObject element = path.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone));
				move.accept(element, decisions);
				moved.set(ElementPath.of(element));
			}, result -> follow(result, moved));
		}));
	}

	/** Does what the Insert key does. */
	public void insert() {
		if (isWritable()) {
			onInsert.getFirst().run();
		}
	}

	private void editRows() {
		if (!tree.control().isDisposed() && isWritable() && !tree.selectedElements().isEmpty() && !RowsDialog.sharedColumns(tree).isEmpty()) {
			new RowsDialog(tree).open();
		}
	}

	private void update() {
		Optional<EObject> selected = changeable();
		// Every other button acts on a single row.
		actions.stream().filter(a -> !a.button().isDisposed())
				.forEach(a -> a.button().setEnabled(isWritable() && (a.button() == editRows || !tree.hasSeveralSelected()) && a.enabled().test(selected)));
	}

	/** Adds an element that may have consequences for others; {@code question} heads the dialog that asks about them. */
	public ElementActions addGuided(String id, String title, String question, Addition add) {
		Runnable run = () -> {
			Optional<ElementPath> beside = tree.selected();
			AtomicReference<Added> made = new AtomicReference<>();
			GuidedDialog.run(tree.page(), question, title, (cluster, decisions) -> made.set(new Added(add.to(cluster, beside.flatMap(p -> p.find(cluster)), decisions))),
					result -> name(result, made.get()));
		};
		onInsert.add(run);
		return button(id, title, e -> true, run);
	}

	/** Adds an element now, beside or in the selected one. */
	public void insert(String title, BiFunction<Cluster, Optional<EObject>, EObject> add) {
		Optional<ElementPath> beside = tree.selected();
		AtomicReference<Added> made = new AtomicReference<>();
		tree.page().edit(title, cluster -> made.set(new Added(add.apply(cluster, beside.flatMap(p -> p.find(cluster))))), result -> name(result, made.get()));
	}

	private void name(EditResult result, Added made) {
		if (tree.page().told(result) && made != null && result instanceof EditResult.Edited edited && !edited.replacements().isEmpty()) {
			tree.page().notice(NLS.bind(FormMessages.forms_added, made.where()));
			tree.control().setFocus();
			// What is typed next is its name.
			tree.selectToName(made.path());
		}
	}

	private void remove() {
		changeable().filter(e -> isWritable()).ifPresent(element -> {
			ElementPath path = ElementPath.of(element);
			GuidedDialog.run(tree.page(), NLS.bind(FormMessages.forms_removeAsk, ElementNames.of(element)), FormMessages.forms_removeTitle,
					(cluster, decisions) -> Removal.remove(path.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone)), decisions), result -> {
						if (tree.page().told(result)) {
							tree.control().setFocus();
						}
						if (result instanceof EditResult.Edited edited && !edited.replacements().isEmpty()) {
							tree.page().notice(NLS.bind(FormMessages.forms_removed, ElementNames.of(element)));
						}
					});
		});
	}

	private void step(int step) {
		changeable().filter(e -> isWritable() && Reordering.neighbour(e, step).isPresent()).ifPresent(element -> {
			ElementPath path = ElementPath.of(element);
			AtomicReference<ElementPath> moved = new AtomicReference<>();
			tree.page().edit(FormMessages.step_move, path, e -> {
				Reordering.step(e, step);
				moved.set(ElementPath.of(e));
			}, result -> follow(result, moved));
		});
	}

	private void follow(EditResult result, AtomicReference<ElementPath> moved) {
		if (tree.page().told(result) && moved.get() != null) {
			tree.select(moved.get());
			Control focus = tree.control().getDisplay().getFocusControl();
			if (focus == null || !focus.isEnabled()) {
				tree.control().setFocus();
			}
		}
	}

	private final class Drag extends DragSourceAdapter {
		@Override
		public void dragStart(DragSourceEvent event) {
			event.doit = isWritable() && changeable().isPresent() && !tree.hasSeveralSelected();
			LocalSelectionTransfer.getTransfer().setSelection(tree.selected().map(StructuredSelection::new).orElse(StructuredSelection.EMPTY));
		}

		@Override
		public void dragSetData(DragSourceEvent event) {
			event.data = LocalSelectionTransfer.getTransfer().getSelection();
		}

		@Override
		public void dragFinished(DragSourceEvent event) {
			LocalSelectionTransfer.getTransfer().setSelection(null);
		}
	}

	/** Takes rows of the same tree: between others of the same parent, or, in trees, onto a block that may hold them. */
	private final class Drop extends ViewerDropAdapter {
		Drop() {
			super(tree.viewer());
			setFeedbackEnabled(true);
		}

		private Optional<ElementPath> dragged() {
			return LocalSelectionTransfer.getTransfer().getSelection() instanceof StructuredSelection s && s.getFirstElement() instanceof ElementPath path
					&& tree.element(path).isPresent() ? Optional.of(path) : Optional.empty();
		}

		@Override
		public boolean validateDrop(Object target, int operation, TransferData type) {
			Optional<EObject> from = dragged().flatMap(tree::element);
			Optional<EObject> to = target instanceof ElementRow row ? tree.element(row.path()) : Optional.empty();
			return isWritable() && from.isPresent() && to.isPresent() && from.get() != to.get() && from.get().eClass() == to.get().eClass();
		}

		@Override
		public boolean performDrop(Object data) {
			if (!(getCurrentTarget() instanceof ElementRow row) || dragged().isEmpty()) {
				return false;
			}
			ElementPath from = dragged().get();
			ElementPath to = row.path();
			boolean before = getCurrentLocation() == LOCATION_BEFORE;
			AtomicReference<ElementPath> moved = new AtomicReference<>();
			tree.page().edit(FormMessages.step_move, (Cluster cluster) -> {
				EObject element = from.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone));
				EObject other = to.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone));
				if (element.eContainer() != other.eContainer() && element instanceof Statement s && other.eContainer() instanceof Block parent) {
					Reordering.into(s, parent);
				}
				Reordering.beside(element, other, before);
				moved.set(ElementPath.of(element));
			}, result -> follow(result, moved));
			return true;
		}
	}
}
