package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.status.live.LiveCluster;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Tree;

/** The causes and menus of Operate, which has to show the tutorial's cluster already. */
final class OperateChecks {
	private static final int MOST_ITEMS = 10;

	private OperateChecks() {
	}

	/** What can be read of them without unfolding any. */
	static String causes() {
		return Workbench.look(Composite.class, "status.judgements").stream()
				.flatMap(list -> Workbench.all(StyledText.class, list).stream()).filter(StyledText::isVisible)
				.map(StyledText::getText).collect(Collectors.joining("\n"));
	}

	static void awaitCause(String passage) {
		Workbench.await(() -> causes().contains(passage), OperateChecks::causes);
	}

	static void assertTheButtonOpensTheMoveBack(LiveCluster cluster) throws Exception {
		ScriptedNodes nodes = new ScriptedNodes();
		nodes.have(Workbench.tutorialText());
		Changes.of(cluster).use(nodes);
		Composite list = Workbench.find(Composite.class, "status.judgements");
		AtomicReference<Button> cure = new AtomicReference<>();
		Workbench.await(() -> {
			Workbench.all(Button.class, list).stream()
					.filter(button -> button.isVisible() && button.getToolTipText().equals("Move vm3 to an-node02"))
					.forEach(cure::set);
			return cure.get() != null && !cure.get().isDisposed();
		}, OperateChecks::causes);
		Workbench.all(StyledText.class, list).forEach(text -> assertFalse(text.getText().contains("FILE")));
		cure.get().notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> Workbench.look(Button.class, "action.run").isPresent(), "no dialog");
		Button run = Workbench.find(Button.class, "action.run");
		assertEquals("Move", run.getText());
		assertEquals("an-node02", Workbench.find(Combo.class, "action.node").getText());
		run.getShell().close();
	}

	static void assertEachThingHasOneMenu() {
		awaitSame(() -> ofBox(Pictures.box("vm3")), "Move...", "vm3");
		awaitSame(() -> ofBox(Pictures.box("an-node02")), "Fence...", "an-node02");
		Table nodes = Workbench.find(Table.class, "cluster.nodes");
		nodes.setSelection(1);
		awaitSame(() -> MenuItems.labels(nodes.getMenu()), "Fence...", "an-node02");
		assertDiagramMenusAreShort();
		assertMoreListsTheOtherActions();
	}

	private static void assertMoreListsTheOtherActions() {
		Tree tree = Workbench.find(Tree.class, "resources.tree");
		Clicks.select(tree.getItem(0));
		assertTrue(MenuItems.labels(tree.getMenu()).contains("More Actions"), "the row has no other actions");
		List<Menu> menus = new ArrayList<>();
		Listener shown = event -> {
			if (event.widget instanceof Menu menu) {
				menus.add(menu);
			}
		};
		Display.getCurrent().addFilter(SWT.Show, shown);
		try {
			Clicks.press("resources.more");
			Workbench.await(() -> !menus.isEmpty(), "More opens no menu");
		} finally {
			Display.getCurrent().removeFilter(SWT.Show, shown);
		}
		List<String> labels = MenuItems.labels(menus.getFirst());
		menus.getFirst().setVisible(false);
		assertTrue(labels.getFirst().endsWith("...") && !labels.contains("More Actions"), labels::toString);
	}

	/** A diagram adds its own items at the end. */
	private static void awaitSame(Supplier<List<String>> menu, String first, String... path) {
		Clicks.select("resources.tree", path);
		Menu ofTree = Workbench.find(Tree.class, "resources.tree").getMenu();
		Workbench.await(() -> MenuItems.labels(ofTree).indexOf(first) == 0
				&& Collections.indexOfSubList(menu.get(), MenuItems.labels(ofTree)) == 0,
				() -> menu.get() + " beside " + MenuItems.labels(ofTree));
		assertTrue(menu.get().size() <= MOST_ITEMS, menu.get()::toString);
	}

	/** For one box of each kind. */
	static void assertDiagramMenusAreShort() {
		Scene scene = (Scene) Pictures.canvas().getData("org.clusterwright.scene");
		for (List<Box> alike : scene.stops().stream().collect(Collectors.groupingBy(Box::kind)).values()) {
			List<String> labels = ofBox(alike.getFirst());
			assertTrue(labels.contains("View") && labels.size() <= MOST_ITEMS, labels::toString);
		}
	}

	private static List<String> ofBox(Box box) {
		Point at = Pictures.pixel(box.centerX(), box.centerY());
		Event click = new Event();
		click.button = 3;
		click.x = at.x;
		click.y = at.y;
		Pictures.canvas().notifyListeners(SWT.MouseDown, click);
		return MenuItems.labels(Pictures.canvas().getMenu());
	}
}
