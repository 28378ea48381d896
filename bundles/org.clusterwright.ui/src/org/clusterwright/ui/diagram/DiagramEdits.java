package org.clusterwright.ui.diagram;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.editing.forms.BoxEdits;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.editor.forms.EditSite;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.NoticeBar;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.swt.widgets.ToolItem;

/** The forms' Add, Edit, Rename and Remove for the boxes of a diagram: in its menu, in its toolbar, and by key. */
final class DiagramEdits {
	private final FormHost editor;
	private final DiagramPanel panel;
	private final DiagramCanvas canvas;
	private final EditSite site;
	private final EditSite.Runner runner;
	/** What was just added or renamed, until the diagram has a box for it. */
	private ElementPath awaited;
	private Scene outdated;

	DiagramEdits(FormHost editor, DiagramPanel panel, EditSite.Runner runner) {
		this.runner = runner;
		this.editor = editor;
		this.panel = panel;
		canvas = panel.canvas();
		site = new EditSite(editor, panel, new NoticeBar(panel, editor), true);
		canvas.addListener(SWT.KeyDown, e -> {
			if ((e.stateMask & SWT.MODIFIER_MASK) == 0) {
				// A dialog that is opened while a key is being handled gets no keys.
				canvas.getDisplay().asyncExec(() -> key(e.keyCode));
			}
		});
		canvas.addListener(SWT.Selection, _ -> canvas.getDisplay().asyncExec(this::selectAwaited));
	}

	/** The toolbar's button, which opens the Add menu. */
	IContributionItem addButton() {
		Action add = new Action(Messages.diagram_add, Icons.named("add")) {
			@Override
			public void runWithEvent(Event event) {
				ToolItem item = (ToolItem) event.widget;
				Rectangle bounds = item.getBounds();
				openAddMenu(item.getParent().toDisplay(bounds.x, bounds.y + bounds.height));
			}
		};
		add.setId("org.clusterwright.ui.diagram.add");
		// It has no tooltip, which would stay open and cover the first items of its menu.
		ActionContributionItem item = new ActionContributionItem(add);
		item.setMode(ActionContributionItem.MODE_FORCE_TEXT);
		return item;
	}

	private void key(int code) {
		if (canvas.isDisposed()) {
			return;
		}
		if (code == SWT.INSERT && panel.kind() != DiagramPanel.Kind.CONSTRAINTS) {
			Event place = new Event();
			place.detail = SWT.MENU_KEYBOARD;
			canvas.notifyListeners(SWT.MenuDetect, place);
			openAddMenu(new Point(place.x, place.y));
		} else if (code == SWT.F2) {
			thing().filter(this::canRename).ifPresent(thing -> run(FormEdits.RENAME, Optional.of(thing)));
		} else if (code == SWT.DEL) {
			thing().ifPresent(this::remove);
		}
	}

	/** Absent while the text cannot be read, and while the diagram shows an earlier text, whose paths may mislead. */
	private Optional<FormState> state() {
		return editor.forms().state().filter(FormState::isWritable)
				.filter(state -> editor.session().filter(session -> session.isUpToDate(state.snapshot())).isPresent());
	}

	private Optional<Box> box() {
		return canvas.selected().stream().findFirst().filter(box -> !box.isTag());
	}

	private boolean isFreeSpace() {
		return box().filter(box -> box.kind() == Shape.Kind.FREE).isPresent();
	}

	/** The element of the selected box. */
	private Optional<EObject> element() {
		return state().flatMap(state -> box().flatMap(Box::element).map(StandIn::source)
				.filter(element -> EcoreUtil.isAncestor(state.cluster(), element))).map(CompoundRows::rowOf)
				.filter(element -> FormArea.of(element) != FormArea.OVERVIEW);
	}

	/** The same if the box is that element, and not only space in it. */
	private Optional<EObject> thing() {
		return element().filter(element -> !isFreeSpace() && BoxEdits.isThing(element));
	}

	private boolean canRename(EObject thing) {
		return FormEdits.RENAME.applies().test(state().orElseThrow().cluster(), Optional.of(thing));
	}

	/** These are the same whatever is selected, so that each stays in its place in the menu. */
	private List<FormEdit> usualAdditions() {
		return state().map(state -> switch (panel.kind()) {
			case STORAGE -> BoxEdits.ofStorage(state.cluster());
			case NETWORK -> BoxEdits.ofNetwork(state.cluster());
			case CONSTRAINTS -> BoxEdits.ofServices(state.cluster());
		}).orElse(List.of());
	}

	private List<FormEdit> ownAdditions() {
		// In the storage diagram, a node is only the frame around its disks.
		return element().filter(element -> panel.kind() != DiagramPanel.Kind.STORAGE || !(element instanceof Node))
				.map(element -> isFreeSpace() ? BoxEdits.on(state().orElseThrow().effective(), element)
						: BoxEdits.of(state().orElseThrow().effective(), element))
				.orElse(List.of());
	}

	/** Puts the items for the selection at the top of the diagram's menu. */
	void fill(Menu menu) {
		Optional<EObject> row = element();
		thing().ifPresent(thing -> {
			String title = CompoundRows.title(thing).replace("&", "&&");
			item(menu, 0, NLS.bind(Messages.diagram_removeBox, title), () -> remove(thing));
			if (canRename(thing)) {
				item(menu, 0, Messages.diagram_renameBox, () -> run(FormEdits.RENAME, row));
			}
			item(menu, 0, Messages.diagram_editBox, () -> box().ifPresent(canvas::open));
		});
		if (isFreeSpace()) {
			for (FormEdit edit : ownAdditions().reversed()) {
				item(menu, 0, NLS.bind(OutlineMessages.addTitle, edit.label()), () -> run(edit, row));
			}
		} else if (state().isPresent()) {
			fillAdditions(PictureMenu.submenu(menu, Messages.diagram_addMenu, 0));
		}
	}

	private void fillAdditions(Menu menu) {
		Optional<EObject> row = element();
		List<FormEdit> usual = usualAdditions();
		Cluster design = state().orElseThrow().cluster();
		for (FormEdit edit : usual) {
			item(menu, menu.getItemCount(), edit.label(),
					() -> run(edit, row.filter(one -> edit.applies().test(design, Optional.of(one)))));
		}
		List<FormEdit> own = ownAdditions().stream()
				.filter(edit -> usual.stream().noneMatch(other -> other.id().equals(edit.id()))).toList();
		if (!own.isEmpty()) {
			new MenuItem(menu, SWT.SEPARATOR);
		}
		own.forEach(edit -> item(menu, menu.getItemCount(), edit.label(), () -> run(edit, row)));
	}

	private void openAddMenu(Point at) {
		if (state().isEmpty()) {
			editor.forms().obstacle().ifPresent(_ -> site.notice(Messages.diagram_unreadable));
			return;
		}
		Menu menu = new Menu(canvas);
		fillAdditions(menu);
		menu.addListener(SWT.Hide, e -> e.display.asyncExec(menu::dispose));
		menu.setLocation(at);
		menu.setVisible(true);
	}

	private static void item(Menu menu, int index, String text, Runnable run) {
		MenuItem item = new MenuItem(menu, SWT.PUSH, index);
		item.setText(text);
		item.addListener(SWT.Selection, _ -> run.run());
	}

	private void run(FormEdit edit, Optional<EObject> row) {
		runner.run(site, edit, row.map(ElementPath::of), made -> {
			awaited = made;
			outdated = canvas.scene().orElse(null);
			canvas.select(List.of(), false);
			panel.setFocus();
		});
	}

	private void remove(EObject thing) {
		site.remove(thing, panel::setFocus);
	}

	private void selectAwaited() {
		Scene scene = canvas.isDisposed() || awaited == null ? null : canvas.scene().orElse(null);
		if (scene == null || scene == outdated) {
			return;
		}
		Optional<EObject> made = state().flatMap(state -> state.find(awaited));
		awaited = null;
		outdated = null;
		made.ifPresent(element -> scene.stops().stream().filter(box -> box.kind() != Shape.Kind.FREE)
				.filter(box -> box.element().map(CompoundRows::rowOf).equals(made)).findFirst()
				.ifPresentOrElse(box -> canvas.select(List.of(box), true),
						() -> site.notice(NLS.bind(Messages.diagram_notDrawn, CompoundRows.title(element)))));
	}
}
