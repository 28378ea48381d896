package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeColumn;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.forms.widgets.Section;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A form shows what matters, fits beside the generated files, and offers the quick fixes. */
class FormEssentialsTest {
	private static final String ID = "org.clusterwright.id";

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private static String example(String name) throws IOException {
		return Files.readString(Path.of(Workbench.ROOT, "examples", name + ".cluster"));
	}

	private static void assertShown(boolean isShown, String... ids) {
		for (String id : ids) {
			Control control = Workbench.look(Control.class, id).orElseThrow(() -> new AssertionError(id));
			Workbench.await(() -> control.isVisible() == isShown, id + (isShown ? " is hidden" : " is shown"));
		}
	}

	/** Closes the menu that {@code open} brings up, and chooses one of its items. */
	private static void choose(Runnable open, String title) {
		List<Menu> menus = new ArrayList<>();
		Listener shown = event -> {
			if (event.widget instanceof Menu menu) {
				menus.add(menu);
			}
		};
		Display.getCurrent().addFilter(SWT.Show, shown);
		try {
			open.run();
			Workbench.await(() -> !menus.isEmpty(), "no menu");
		} finally {
			Display.getCurrent().removeFilter(SWT.Show, shown);
		}
		List<MenuItem> items = List.of(menus.getFirst().getItems());
		Optional<MenuItem> item = items.stream().filter(one -> one.getText().startsWith(title)).findFirst();
		item.ifPresent(one -> one.notifyListeners(SWT.Selection, new Event()));
		menus.getFirst().setVisible(false);
		assertTrue(item.isPresent(), items::toString);
	}

	@Test
	void theFieldsThatMatterAreShownThoughUnset() throws Exception {
		DesignEditor editor = FormWalk.open(example("nfs").replace("eth3 mac 00:00:5E:00:53:07 in bond1", "eth3"));
		FormWalk.show(editor, "network");
		Clicks.select("network.outline", "Nodes", "node1", "eth3");
		assertShown(true, "network.nic-mac-address", "network.nic-bond", "network.nic-switch");
		assertShown(false, "network.nic-card");
		Clicks.select("network.outline", "Networks", "lan");
		assertShown(true, "network.cluster", "network.replication", "network.bridge", "network.nic");
		Clicks.select("network.outline", "Bonds", "bond0");
		assertShown(true, "network.bond-mode", "network.bond-members");
		assertEquals("eth0, eth1", Workbench.find(Tree.class, "network.bond-members").getItem(1).getText(1));
		assertShown(false, "network.bond-parameters", "network.bond-parameters.filter");
		Clicks.showUnsetFields(Workbench.find(Composite.class, "network.form"));
		assertShown(true, "network.bond-parameters", "network.bond-parameters.filter");
		FormWalk.show(editor, "drbd");
		assertShown(true, "drbd.disk", "drbd.network", "drbd.resource-dual-primary");
	}

	@Test
	void aSwitchTakesSeveralCablesInOneStep() throws Exception {
		String text = example("nfs").replace("    drbd {", "    switch left\n    drbd {");
		DesignEditor editor = FormWalk.open(text);
		FormWalk.show(editor, "network");
		Clicks.select("network.outline", "Equipment", "left");
		Tree cables = Workbench.find(Tree.class, "network.cables");
		cables.setSelection(Stream.of(cables.getItems()).filter(row -> row.getText().matches(".* eth0|node1 BMC"))
				.toArray(TreeItem[]::new));
		Clicks.press("network.plug-in");
		Text plugged = Workbench.find(Text.class, "network.switch-plugged");
		Workbench.await(() -> plugged.getText().equals("node1 eth0, BMC; node2 eth0"), plugged::getText);
		editor.undo();
		assertEquals(text, editor.document().get());
	}

	@Test
	void aVolumeThatDoesNotFitSaysHowMuchWould() throws Exception {
		DesignEditor editor = FormWalk.open("""
				cluster c {
				    stack debian12
				    node a id 1
				    node b id 2
				    disk sdc size 480GB label gpt { partition 1 600GiB }
				    drbd { resource wal on sdc1 }
				    service s { start drbd wal { start fs wal_fs { mountpoint /wal  fstype xfs } } }
				}
				""");
		FormWalk.show(editor, "services");
		Clicks.select("services.outline", "Services", "s", "volume wal at /wal");
		Link line = Workbench.find(Link.class, "services.outline.error");
		Workbench.await(() -> line.getText().contains("152.9 GiB too large: sdc has only 447 GiB"), line::getText);
	}

	@Test
	void theKeyOffersTheFixesOfAFieldAsOneStepOfUndo() throws Exception {
		String wrong = example("nfs").replace("on bond0 ring1", "on bnod0 ring1");
		DesignEditor editor = FormWalk.open(wrong);
		FormWalk.show(editor, "network");
		Clicks.select("network.outline", "Networks", "cluster");
		FormPagesTest.press(SWT.CTRL, '1', '1');
		Workbench.await(() -> Workbench.look(Text.class, "notice.text").map(Text::getText)
				.equals(Optional.of("There is nothing to fix in network cluster.")), "it says nothing");

		Clicks.select("network.outline", "Networks", "lan");
		Workbench.find(Combo.class, "network.bond").setFocus();
		choose(() -> FormPagesTest.press(SWT.CTRL, '1', '1'), "Change to 'bond0'");

		String right = example("nfs");
		Workbench.await(() -> editor.document().get().equals(right), editor.document()::get);
		editor.undo();
		assertEquals(wrong, editor.document().get());
	}

	@Test
	void anUnusedDiskIsANextStepWithALinkToItsFixes() throws Exception {
		DesignEditor editor = FormWalk.open(example("nfs").replace("    drbd {", "    disk sdc size 1TB\n    drbd {"));
		FormWalk.show(editor, "storage");
		Clicks.select("storage.outline", "Disks", "sdc");
		Link line = Workbench.find(Link.class, "storage.outline.error");
		Workbench.await(() -> line.isVisible() && line.getText().startsWith("Next, put "), line::getText);
		Event click = new Event();
		click.text = "fix";

		choose(() -> line.notifyListeners(SWT.Selection, click), "Remove the disk");

		Workbench.await(() -> !editor.document().get().contains("sdc") && !line.isVisible(), editor.document()::get);
	}

	@Test
	void theKeyOffersAPduAnywhereOnThePageOfFencing() throws Exception {
		DesignEditor editor = FormWalk.open("""
				cluster web {
				    stack debian13
				    network lan 192.168.10.0/24 on nic eno1 cluster
				    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc }
				    node a { nic eno1  bmc 192.168.10.101  method bmc { call bmc delay 5s } }
				    node b { nic eno1  bmc 192.168.10.102  method bmc { call bmc } }
				}
				""");
		FormWalk.show(editor, "fencing");
		Clicks.select("fencing.outline", "Fence methods", "b");
		List<String> done = Clicks.dialogs(_ -> Workbench.look(Text.class, "values.Outlet of b").isPresent(),
				Clicks.button("Cancel"));

		choose(() -> FormPagesTest.press(SWT.CTRL, '1', '1'), "Add PDU\u2026");

		Workbench.await(() -> done.size() == 2, done::toString);
	}

	@Test
	void noTableIsCutOffInHalfOfASmallWindow() throws Exception {
		String text = example("an-clusterA");
		Set<String> cut = new TreeSet<>();
		FormWalk.with(1280, 720, 1, () -> {
			DesignEditor editor = assertDoesNotThrow(() -> FormWalk.open(text));
			Workbench.shownBeside(editor);
			for (String page : FormWalk.PAGES.subList(1, FormWalk.PAGES.size())) {
				Composite form = FormWalk.show(editor, page);
				Workbench.all(Section.class, form).forEach(section -> section.setExpanded(true));
				FormWalk.eachSelection(form, _ -> {
					Idle.await();
					Workbench.all(Tree.class, form).stream().filter(FormWalk::isShown)
							.forEach(table -> excess(table, form).ifPresent(cut::add));
				});
			}
		});
		assertEquals(Set.of(), cut);
	}

	private static Optional<String> excess(Tree table, Composite form) {
		int needed = Stream.of(table.getColumns()).mapToInt(TreeColumn::getWidth).sum();
		int room = Math.min(table.getSize().x, form.toDisplay(form.getSize()).x - table.toDisplay(0, 0).x);
		return needed <= room ? Optional.empty() : Optional.of(table.getData(ID) + " needs " + needed + " of " + room);
	}
}
