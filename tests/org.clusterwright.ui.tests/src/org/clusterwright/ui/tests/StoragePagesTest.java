package org.clusterwright.ui.tests;

import static org.clusterwright.ui.tests.Clicks.enter;
import static org.clusterwright.ui.tests.Clicks.select;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.jface.fieldassist.ControlDecoration;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.forms.widgets.ScrolledForm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pages Fencing, Storage, DRBD and LVM & GFS2: what is done there stands in the text, to the letter. */
class StoragePagesTest {

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private static DesignEditor open(String page) throws Exception {
		DesignEditor editor = Workbench.open(Workbench.tutorial("pages"));
		show(editor, page);
		return editor;
	}

	private static void show(DesignEditor editor, String page) {
		assertNotNull(editor.setActivePage("org.clusterwright.ui.page." + page), page);
		Idle.awaitJobs();
	}

	private static String text(DesignEditor editor) {
		return editor.source().document().get();
	}

	private static void await(BooleanSupplier condition, DesignEditor editor) {
		assertTrue(Workbench.until(condition), () -> text(editor));
	}

	/** Waits until the text is the given one with a replacement, then until it is the given one again by undo. */
	private static void changed(DesignEditor editor, String before, String old, String now) throws Exception {
		assertTrue(before.contains(old), old);
		await(() -> text(editor).equals(before.replace(old, now)), editor);
		Workbench.settle();
		Clicks.undo();
		await(() -> text(editor).equals(before), editor);
		Idle.awaitJobs();
	}

	private static void press(String id) {
		Button button = Workbench.find(Button.class, id);
		assertTrue(Workbench.until(button::isEnabled), id);
		if ((button.getStyle() & SWT.CHECK) != 0) {
			button.setSelection(!button.getSelection());
		}
		button.notifyListeners(SWT.Selection, new Event());
	}

	/** Adds something with the values that its dialog suggests. */
	private static void add(String id) {
		add(id, "Add");
	}

	private static void add(String id, String button) {
		Idle.awaitJobs();
		List<String> done = Clicks.dialogs(Clicks.button(button));
		Clicks.press(id);
		Workbench.await(() -> !done.isEmpty(), "nothing was asked");
		Idle.awaitJobs();
	}

	private static void key(Control control, int code, int mask) {
		Event event = new Event();
		event.keyCode = code;
		event.stateMask = mask;
		control.notifyListeners(SWT.KeyDown, event);
	}

	/** Types a value into a table of parameters. */
	private static void option(String id, String name, String value) {
		Table table = Workbench.find(Table.class, id);
		TableItem item = Arrays.stream(table.getItems()).filter(i -> i.getText().equals(name)).findFirst().orElseThrow(() -> new AssertionError(Arrays.toString(table.getItems())));
		table.setFocus();
		table.setSelection(item);
		Event selection = new Event();
		selection.item = item;
		table.notifyListeners(SWT.Selection, selection);
		key(table, SWT.F2, SWT.NONE);
		Control cell = Arrays.stream(table.getChildren()).filter(Control::isVisible).findFirst().orElseThrow(() -> new AssertionError("no cell editor"));
		((Text) cell).setText(value);
		cell.notifyListeners(SWT.DefaultSelection, new Event());
	}

	@Test
	void fencingShowsWhatIsRunAndChangesTheText() throws Exception {
		DesignEditor editor = open("fencing");
		String before = text(editor);
		select("fencing.outline", "Fence methods", "an-node01", "ipmi");
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "fencing.runs").getText().startsWith("fence_ipmilan <<'END'\naction=reboot\n")));
		String runs = Workbench.find(Text.class, "fencing.runs").getText();
		assertTrue(runs.contains("ipaddr=an-node01.ipmi\nlogin=root\npasswd=@SECRET(ipmi)@\n"), runs);
		String tests = Workbench.find(Text.class, "fencing.tests").getText();
		assertTrue(tests.contains("echo c > /proc/sysrq-trigger\n"), tests);
		assertTrue(tests.contains("fence_apc -a pdu2.alteeve.com -l apc -p \"@SECRET(pdu)@\" -n 1 -o off\n"), tests);
		select("fencing.outline", "Fence devices", "ipmi");
		enter("fencing.pattern", "bmc_{short}");
		changed(editor, before, "named \"ipmi_{short}\"", "named \"bmc_{short}\"");
		enter("fencing.value-login", "admin");
		changed(editor, before, "login root", "login admin");
		select("fencing.outline", "Fence methods", "an-node01", "pdu", "pdu2");
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "fencing.runs").getText().startsWith("fence_apc")));
		enter("fencing.call-port", "8");
		changed(editor, before, before, before.replace("call pdu2 port 1 action", "call pdu2 port 8 action")
				.replace("on pdu2 outlet 1", "on pdu2 outlet 8"));
	}

	@Test
	void fenceMethodsAreReorderedByKey() throws Exception {
		DesignEditor editor = open("fencing");
		String before = text(editor);
		select("fencing.outline", "Fence methods", "an-node01", "pdu");
		assertTrue(Workbench.until(() -> Clicks.pressable("fencing.outline.up").isPresent()));
		key(Workbench.find(Tree.class, "fencing.outline"), SWT.ARROW_UP, SWT.ALT);
		String ipmi = "        method ipmi { call ipmi action reboot }\n";
		String pdu = "        method pdu { call pdu2 port 1 action reboot }\n";
		changed(editor, before, ipmi + pdu, pdu + ipmi);
	}

	@Test
	void aFenceDeviceIsAddedFromTheAgentsList() throws Exception {
		DesignEditor editor = open("fencing");
		Clicks.dialogs(Clicks.type("fence_apc_snmp"), Clicks.button("OK"), Clicks.fill("values.Outlet of an-node01",
				"5"), Clicks.button("Add"));
		Clicks.press("fencing.outline.add-fencedevice");
		await(() -> text(editor).contains("call pdu1 port 5") && text(editor).contains("psu2 on pdu1 outlet 5"), editor);
		await(() -> text(editor).contains("fence-device pdu1 agent fence_apc_snmp at pdu1\n"), editor);
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "fencing.resource-name").getText().equals("pdu1")));
	}

	@Test
	void renamingMeansWhatIsSelectedOnThePage() throws Exception {
		DesignEditor editor = open("storage");
		String before = text(editor);
		editor.source().selectAndReveal(before.indexOf("bond0"), 0);
		show(editor, "storage");
		Clicks.select("storage.outline", "Disks", "sda");
		Clicks.dialogs(Clicks.type("vda"), Clicks.button("Rename"));
		Clicks.run("org.clusterwright.ui.rename");
		changed(editor, before, "sda", "vda");
	}

	@Test
	void aButtonThatIsHalfOutOfSightIsPressedByOneClick() throws Exception {
		// The generated files arrive later, and move the button as they take their room.
		DesignEditor editor = open("overview");
		FormWalk.show(editor, "overview");
		Workbench.shownBeside(editor);
		String before = text(editor);
		Idle.await();
		Button button = Workbench.find(Button.class, "overview.raise");
		ScrolledForm form = Workbench.find(ScrolledForm.class, "overview.form");
		int y = button.getDisplay().map(button, form.getContent(), 0, 0).y;
		form.setOrigin(0, y + button.getSize().y / 2);
		Idle.await();
		Point at = button.toDisplay(button.getSize().x / 2, button.getSize().y - 4);
		for (int type : new int[] { SWT.MouseMove, SWT.MouseDown, SWT.MouseUp }) {
			Event event = new Event();
			event.type = type;
			event.x = at.x;
			event.y = at.y;
			event.button = type == SWT.MouseMove ? 0 : 1;
			boolean[] arrived = { false };
			Listener seen = e -> arrived[0] = true;
			button.getDisplay().addFilter(type, seen);
			try {
				assertTrue(button.getDisplay().post(event));
				// A posted move only warps the pointer, which need not cause an event.
				Workbench.await(() -> type == SWT.MouseMove ? button.getDisplay().getCursorLocation().equals(at)
						: arrived[0], "the mouse event " + type + " did not arrive");
			} finally {
				button.getDisplay().removeFilter(type, seen);
			}
			// Whatever would scroll the button away from under the pointer has its turn.
			Idle.await();
		}
		assertTrue(Workbench.until(() -> !text(editor).equals(before)), "the click was lost");
	}

	@Test
	void partitionsAreResizedAndFindingsStandAtTheField() throws Exception {
		DesignEditor editor = open("storage");
		String before = text(editor);
		assertTrue(Workbench.until(() -> Workbench.find(Tree.class, "storage.partitions").getItemCount() == 7));
		Canvas bar = Workbench.find(Canvas.class, "storage.bar");
		bar.setFocus();
		key(bar, SWT.HOME, SWT.NONE);
		key(bar, SWT.ARROW_RIGHT, SWT.NONE);
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "storage.amount").getText().equals("40GiB")));
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "storage.sums").getText().contains("first free sector: 526335 + 1 = 526336")),
				() -> Workbench.find(Text.class, "storage.sums").getText());
		List<String> asked = Clicks.dialogs(Clicks.button("Cancel"));
		enter("storage.amount", "60GiB");
		Workbench.await(() -> !asked.isEmpty(), "nothing was asked");
		Idle.awaitJobs();
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "storage.amount").getText().equals("40GiB")), "the refused size stays");
		assertEquals(List.of("Change Other Storage?"), asked);
		assertEquals(before, text(editor));
		Clicks.dialogs(Clicks.button("Change Storage"));
		enter("storage.amount", "60GiB");
		changed(editor, before, "partition 2 primary 40GiB", "partition 2 primary 60GiB");
		Clicks.dialogs(Clicks.button("Change Storage"));
		enter("storage.amount", "900GiB");
		await(() -> text(editor).contains("partition 2 primary 900GiB"), editor);
		ControlDecoration decoration = (ControlDecoration) Workbench.find(Text.class, "storage.amount").getData("org.clusterwright.decoration");
		assertTrue(Workbench.until(() -> decoration.getDescriptionText() != null), "no finding at the amount");
		Clicks.undo();
		await(() -> text(editor).equals(before), editor);
		Idle.awaitJobs();
		key(bar, SWT.HOME, SWT.NONE);
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "storage.start").getText().equals("2048")));
		enter("storage.start", "");
		changed(editor, before, "256MiB at 2048 boot", "256MiB boot");
		String room = before.replace("partition 7 logical rest", "partition 7 logical 100GiB");
		editor.source().document().set(room);
		add("storage.outline.add-partition");
		changed(editor, room, "partition 7 logical 100GiB align 64KiB\n", "partition 7 logical 100GiB align 64KiB\n        partition 8 logical rest\n");
	}

	@Test
	void drbdTellsWhereAValueComesFrom() throws Exception {
		DesignEditor editor = open("drbd");
		String before = text(editor);
		assertTrue(Workbench.until(() -> Workbench.find(Tree.class, "drbd.resources").getItemCount() == 3));
		assertEquals("20MiB/s", Workbench.find(Text.class, "drbd.resource-rate").getMessage());
		Table options = Workbench.find(Table.class, "drbd.options");
		assertTrue(Workbench.until(() -> Arrays.stream(options.getItems()).anyMatch(i -> i.getText(0).equals("startup  wfc-timeout") && i.getText(2).equals("all resources"))),
				() -> Arrays.toString(options.getItems()));
		enter("drbd.resource-rate", "30MiB/s");
		changed(editor, before, "GFS2 partition.\" on sda5\n", "GFS2 partition.\" on sda5 {\n            rate 30MiB/s\n        }\n");
		option("drbd.options", "startup  wfc-timeout", "60s");
		changed(editor, before, "GFS2 partition.\" on sda5\n", "GFS2 partition.\" on sda5 {\n            startup {\n                wfc-timeout 60s\n            }\n        }\n");
		select("drbd.outline", "Common settings");
		press("drbd.dual-primary");
		changed(editor, before, "        dual-primary\n", "");
		select("drbd.outline", "Resources", "r0");
		enter("drbd.resource-name", "shared");
		await(() -> text(editor).contains("resource shared \"") && text(editor).contains("volume-group shared-vg0 on shared {"), editor);
	}

	@Test
	void volumesAreATree() throws Exception {
		DesignEditor editor = open("volumes");
		String before = text(editor);
		assertTrue(Workbench.until(() -> Workbench.find(Tree.class, "volumes.groups").getItemCount() == 3));
		select("volumes.outline", "Volume groups", "shared-vg0", "lv_shared");
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "volumes.volume-name").getText().equals("lv_shared")));
		assertEquals("an-clusterA:shared", Workbench.find(Text.class, "volumes.lock-table").getMessage());
		assertEquals("/dev/shared-vg0/lv_shared", Workbench.find(Text.class, "volumes.device").getText());
		enter("volumes.amount", "50% of group");
		changed(editor, before, "lv_shared 10GiB", "lv_shared 50% of group");
		enter("volumes.gfs2", "files");
		await(() -> text(editor).equals(before.replace("gfs2 shared", "gfs2 files").replace("clusterfs shared", "clusterfs files")), editor);
		add("volumes.outline.add-logicalvolume");
		await(() -> text(editor).contains("mount /shared\n        volume lv_shared2 rest\n"), editor);
		select("volumes.outline", "lvm.conf");
		option("volumes.lvm", "locking-type", "2");
		await(() -> text(editor).contains("lvm {\n        locking-type 2\n    }"), editor);
		assertTrue(Workbench.until(() -> Arrays.stream(Workbench.find(Table.class, "volumes.lvm").getItems()).anyMatch(i -> i.getText(2).equals("set here"))));
	}

	@Test
	void aVolumeShrinksAnotherOnlyWhenThatIsMeant() throws Exception {
		DesignEditor editor = open("volumes");
		String before = text(editor);
		assertTrue(Workbench.until(() -> Workbench.find(Tree.class, "volumes.groups").getItemCount() == 3));
		select("volumes.outline", "Volume groups", "an1-vg0", "vm0001_1");
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "volumes.volume-name").getText().equals("vm0001_1")));
		List<String> asked = Clicks.dialogs(Clicks.button("Cancel"));
		enter("volumes.amount", "180GiB");
		Workbench.await(() -> !asked.isEmpty(), "nothing was asked");
		Idle.awaitJobs();
		assertTrue(Workbench.until(() -> Workbench.find(Text.class, "volumes.amount").getText().equals("50% of group")), "the refused size stays");
		assertEquals(List.of("Change Other Storage?"), asked);
		assertEquals(before, text(editor));
		Clicks.dialogs(Clicks.button("Change Storage"));
		enter("volumes.amount", "180GiB");
		changed(editor, before, "vm0001_1 50% of group", "vm0001_1 180GiB");
	}

	@Test
	void pagesAreGreyWhileTheTextHasErrors() throws Exception {
		DesignEditor editor = open("storage");
		for (String page : new String[] { "fencing", "storage", "drbd", "volumes" }) {
			show(editor, page);
			Workbench.settle();
		}
		editor.source().document().replace(0, 0, "{");
		assertTrue(Workbench.until(() -> !Workbench.find(Button.class, "volumes.outline.add-menu").isEnabled()));
		assertFalse(Workbench.find(Text.class, "volumes.group-name").isEnabled());
		assertEquals("shared-vg0", Workbench.find(Text.class, "volumes.group-name").getText());
		show(editor, "fencing");
		assertTrue(Workbench.until(() -> !Workbench.find(Text.class, "fencing.resource-name").isEnabled()
				&& !Workbench.find(Button.class, "fencing.outline.add-menu").isEnabled()));
		show(editor, "storage");
		assertTrue(Workbench.until(() -> !Workbench.find(Text.class, "storage.size").isEnabled()));
		show(editor, "drbd");
		assertTrue(Workbench.until(() -> !Workbench.find(Text.class, "drbd.rate").isEnabled()));
	}

	@Test
	void aDesignWithoutAnythingOffersToAddTheFirst() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.design("empty-pages", "cluster c version 1 {\n    node a id 1\n    node b id 2\n}\n"));
		show(editor, "storage");
		Idle.awaitJobs();
		Clicks.dialogs(Clicks.fill("values.Size", "500GB"), Clicks.button("Add"));
		Clicks.press("storage.outline.add-disk");
		await(() -> text(editor).contains("    disk sdb size 500GB label gpt\n"), editor);
		add("storage.outline.add-partition");
		await(() -> text(editor).contains("partition 1 rest"), editor);
		show(editor, "drbd");
		// It has no network to replicate over.
		add("drbd.outline.add-drbdresource", "Add Anyway");
		await(() -> text(editor).contains("resource r0 on sdb1"), editor);
		show(editor, "volumes");
		add("volumes.outline.add-volumegroup");
		await(() -> text(editor).contains("volume-group vg_a on r0"), editor);
		add("volumes.outline.add-logicalvolume");
		await(() -> text(editor).contains("volume lv1 rest"), editor);
	}
}
