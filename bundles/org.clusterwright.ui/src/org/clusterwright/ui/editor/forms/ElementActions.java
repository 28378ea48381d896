package org.clusterwright.ui.editor.forms;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.Reordering;
import org.clusterwright.core.editing.edits.ServiceList;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Statement;
import org.clusterwright.ui.Messages;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;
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
import org.eclipse.swt.widgets.Control;

/**
 * The menus of an {@link ElementTree} with their keys: add (Insert), remove (Delete), up and down (Alt with the arrows,
 * or by dragging).
 */
public final class ElementActions {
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
	private final ActionMenus menus;
	private Runnable onInsert;
	private Predicate<EObject> own = element -> true;
	private boolean removable;
	private boolean movable;

	public ElementActions(ElementTree tree) {
		this.tree = tree;
		menus = new ActionMenus(tree);
		onInsert = () -> menus.add(changeable().map(element -> CompoundRows.isVolume(element) ? "add-volume" : additionOf(element.eClass())).orElse(""));
		tree.control().addListener(SWT.KeyDown, e -> {
			boolean alt = (e.stateMask & SWT.MODIFIER_MASK) == SWT.ALT;
			if (tree.hasSeveralSelected()) {
				if (e.keyCode == SWT.F2 || e.keyCode == SWT.CR) {
					tree.control().getDisplay().asyncExec(this::editRows);
				}
			} else if (e.keyCode == SWT.INSERT && isWritable()) {
				// A dialog that is opened while a key is being handled gets no keys.
				tree.control().getDisplay().asyncExec(onInsert);
			} else if (e.keyCode == SWT.DEL && removable && (e.stateMask & SWT.MODIFIER_MASK) == 0) {
				remove();
			} else if (movable && alt && (e.keyCode == SWT.ARROW_UP || e.keyCode == SWT.ARROW_DOWN)) {
				e.doit = false;
				step(e.keyCode == SWT.ARROW_UP ? -1 : 1);
			}
		});
	}

	private Optional<EObject> changeable() {
		return tree.selectedElement().filter(element -> !ElementColumn.isStandIn(element)).filter(own);
	}

	/** Other rows only hold what this page is about, and are neither removed nor moved here. */
	public ElementActions only(Predicate<EObject> changeable) {
		own = changeable;
		return this;
	}

	/** The ID of the addition that Insert runs on a row of this kind. */
	public static String additionOf(EClass kind) {
		return FormEdit.idOf(kind);
	}

	/** An item of the Add menu. */
	public ElementActions addition(String id, String title, Predicate<Optional<EObject>> enabled, Runnable run) {
		menus.addition(new ActionMenus.Action(id, title, () -> enabled.test(tree.selectedElement()), run));
		return this;
	}

	/** Does what the Add menu's item for a kind does. */
	public void insert(EClass kind) {
		insert(additionOf(kind));
	}

	void insert(String id) {
		menus.add(id);
	}

	private boolean isWritable() {
		return tree.page().isWritable();
	}

	/** Adds an element beside or in the selected one; {@code add} returns it, and it is selected. */
	public ElementActions add(String id, String title, BiFunction<Cluster, Optional<EObject>, EObject> add) {
		return add(id, title, e -> true, add);
	}

	/** As {@link #add(String, String, BiFunction)}, where the selected element allows it. */
	public ElementActions add(String id, String title, Predicate<Optional<EObject>> enabled, BiFunction<Cluster, Optional<EObject>, EObject> add) {
		return addition(id, title, enabled, () -> insert(NLS.bind(OutlineMessages.addTitle, title), add));
	}

	/** An item of the Edit menu, for a single row. */
	public ElementActions button(String id, String title, Predicate<Optional<EObject>> enabled, Runnable run) {
		menus.edit(new ActionMenus.Action(id, title, () -> !tree.hasSeveralSelected() && enabled.test(changeable()),
				run));
		return this;
	}

	/** Removes the selected element, after asking where others refer to it. */
	public ElementActions removable() {
		removable = true;
		if (tree.columns().size() > 1) {
			menus.edit(new ActionMenus.Action("edit-rows", Messages.rows_button, () -> changeable().isPresent()
					&& !RowsDialog.sharedColumns(tree).isEmpty(), this::editRows));
		} else {
			button("rename", OutlineMessages.rename, e -> e.filter(Named.class::isInstance).isPresent(),
					tree::editFirst);
		}
		return button("remove", OutlineMessages.remove, Optional::isPresent, this::remove);
	}

	/** Menu items, keys and dragging that change the author's order. */
	public ElementActions movable() {
		movable = true;
		button("up", OutlineMessages.up, e -> e.filter(o -> canStep(o, -1)).isPresent(), () -> step(-1));
		button("down", OutlineMessages.down, e -> e.filter(o -> canStep(o, 1)).isPresent(), () -> step(1));
		Transfer[] transfers = { LocalSelectionTransfer.getTransfer() };
		tree.viewer().addDragSupport(DND.DROP_MOVE, transfers, new Drag());
		tree.viewer().addDropSupport(DND.DROP_MOVE, transfers, new Drop());
		return this;
	}

	/** Puts the selected element elsewhere; it stays selected. */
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
			GuidedDialog.run(tree.page().edits(), title, title, (cluster, decisions) -> {
				EObject element = path.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone));
				move.accept(element, decisions);
				moved.set(ElementPath.of(element));
			}, result -> follow(result, moved));
		}));
	}

	private void editRows() {
		if (!tree.control().isDisposed() && isWritable() && !tree.selectedElements().isEmpty() && !RowsDialog.sharedColumns(tree).isEmpty()) {
			new RowsDialog(tree).open();
		}
	}

	private boolean canStep(EObject element, int step) {
		return ServiceList.lists(element) ? ServiceList.neighbor(tree.page().state().orElseThrow().effective(),
				(ServiceResource) element, step).isPresent() : Reordering.neighbour(element, step).isPresent();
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
		changeable().filter(e -> isWritable()).ifPresent(element -> tree.page().edits().remove(element, tree.control()::setFocus));
	}

	private void step(int step) {
		changeable().filter(e -> isWritable() && canStep(e, step)).ifPresent(element -> {
			ElementPath path = ElementPath.of(element);
			AtomicReference<ElementPath> moved = new AtomicReference<>();
			tree.page().edit(FormMessages.step_move, path, e -> {
				if (ServiceList.lists(e)) {
					ServiceList.step((ServiceResource) e, step);
				} else {
					Reordering.step(e, step);
				}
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
			return isWritable() && from.isPresent() && to.isPresent() && from.get() != to.get() && from.get()
					.eClass() == to.get().eClass()
					&& hardwareOf(from.get()) == hardwareOf(to.get());
		}

		/** A slip of the mouse must not give one node's NIC or outlet, or one disk's partition, to another. */
		private static EObject hardwareOf(EObject element) {
			EObject owner = element.eContainer();
			return owner == null || owner instanceof Node || owner instanceof Guest || element instanceof Partition
					? owner : hardwareOf(owner);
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
				if (ServiceList.lists(element)) {
					ServiceList.beside((ServiceResource) element, (ServiceResource) other, before);
				} else {
					if (element.eContainer() != other.eContainer() && element instanceof Statement s
							&& other.eContainer() instanceof Block parent) {
						Reordering.into(s, parent);
					}
					Reordering.beside(element, other, before);
				}
				moved.set(ElementPath.of(element));
			}, result -> follow(result, moved));
			return true;
		}
	}
}
