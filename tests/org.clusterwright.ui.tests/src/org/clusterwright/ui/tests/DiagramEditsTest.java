package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Shell;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The diagrams grow the template "service" into the tutorial's cluster. The test bed "grown" boots the result, which
 * {@code -Dgolden.update=true} writes anew.
 */
class DiagramEditsTest {
	private static final Path GROWN = Path.of(Workbench.ROOT, "testdata/grown/tutorial.cluster");
	private static final int MOST_DIALOGS = 20;

	private DesignEditor editor;
	private int dialogs;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private void open(String text, String diagram) throws Exception {
		editor = Workbench.open(Workbench.design("growth", text));
		editor.setActivePage(PicturePage.ID);
		Workbench.await(() -> Pictures.look().map(canvas -> canvas.getData("org.clusterwright.scene")).isPresent(),
				"no diagram");
		Pictures.choose(diagram);
		Pictures.check("sizes", false);
	}

	@Test
	void theServiceTemplateGrowsIntoTheTutorialsCluster() throws Exception {
		open(NewDesignReview.of(new NewDesign(Map.of("template", "service", "stack", "debian12", "pdus", "0",
				"net.cluster.on", "nic")), DesignServices.language(), () -> false).text(), "NETWORK");
		step("eth2", "Add/Bond");
		step(null, "Add/Network", "Used for=Storage replication", "Subnet=10.10.0.0/24");
		step(null, "Add/PDU", "Address=10.20.0.201", "Outlet of node1=1", "Outlet of node2=2");
		Pictures.choose("STORAGE");
		step("node1", "Add/Disk", "Size=500GB");
		step("free", "Add Volume Group", "Used for=GFS2", "Size=20GiB");
		step("free", "Add Volume Group", "Used for=Guests that normally run on node1", "Size=200GiB");
		step("free", "Add Volume Group", "Used for=Guests that normally run on node2");
		for (String group : List.of("vg_node1", "vg_node1", "vg_node2", "vg_node2")) {
			step(group + " Clustered", "Add/Guest");
		}
		assertTrue(dialogs <= MOST_DIALOGS, dialogs + " dialogs");
		// Each guest gets a random UUID and MAC address.
		Pattern identity = Pattern.compile("(?m)^ +uuid \\S+\n|(?<=bridge vbr0) mac 52:54:00:\\S+");
		assertEquals(8, identity.matcher(editor.document().get()).results().count());
		String grown = identity.matcher(editor.document().get()).replaceAll("");
		if (Boolean.getBoolean("golden.update")) {
			Files.writeString(GROWN, grown);
		}
		assertEquals(Files.readString(GROWN), grown);
		assertEquals(List.of(), PracticePlan.of(DesignServices.language().validate(Files.readString(GROWN)))
				.unsimulated());
	}

	@Test
	void keysRenameAndRemoveABox() throws Exception {
		String grown = Files.readString(GROWN);
		open(grown, "STORAGE");
		select("vm4");
		Clicks.dialogs(Clicks.fill("values.Name", "mail"), Clicks.button("Rename"));
		change(() -> Pictures.key(SWT.F2));
		assertTrue(editor.document().get().contains("vm mail in "), editor.document()::get);
		Workbench.await(() -> String.valueOf(Pictures.canvas().getData("org.clusterwright.spoken")).startsWith("mail"),
				"the renamed guest is not selected");
		Clicks.dialogs(Clicks.button("Remove All"));
		change(() -> Pictures.key(SWT.DEL));
		assertFalse(editor.document().get().matches("(?s).*(mail|vm4).*"), editor.document()::get);
		Clicks.undo();
		Clicks.undo();
		assertEquals(grown, editor.document().get());
	}

	@Test
	void freeSpaceOffersWhatCanBeMadeThereAndCannotBeRemoved() throws Exception {
		String text = Files.readString(Path.of(Workbench.ROOT, "examples/nfs.cluster"))
				.replace("partition 1 rest", "partition 1 20GiB");
		open(text, "STORAGE");
		select("free");
		assertEquals(Stream.of("Partition", "DRBD Resource", "Volume Group", "Volume", "Guest")
				.map(thing -> "Add " + thing + "\u2026").toList(),
				MenuItems.labels(Pictures.canvas().getMenu()).subList(0, 5));
		Pictures.key(SWT.DEL);
		Idle.await();
		assertEquals(text, editor.document().get());
	}

	/**
	 * Chooses from the menu of a box, answers the dialog, and sees that one Undo takes all of it back.
	 *
	 * @param box     how its label begins; null for the diagram's background
	 * @param answers as label=text, where the text of a choice need only begin so
	 */
	@SuppressWarnings("unchecked")
	private void step(String box, String item, String... answers) throws Exception {
		String before = editor.document().get();
		select(box);
		List<Predicate<List<Shell>>> steps = new ArrayList<>();
		Stream.of(answers).map(answer -> answer.split("=")).forEach(answer -> steps.add(enter(answer[0], answer[1])));
		steps.add(Clicks.button("Add"));
		Clicks.dialogs(steps.toArray(Predicate[]::new));
		change(() -> MenuItems.chooseStarting(Pictures.canvas().getMenu(), item.split("/")));
		dialogs++;
		String after = editor.document().get();
		assertEquals(List.of(), DesignServices.language().validate(after).findings().stream().filter(Finding::isError)
				.map(Finding::message).toList(), item);
		editor.undo();
		assertEquals(before, editor.document().get(), item);
		editor.redo();
	}

	private void change(Runnable gesture) {
		String before = editor.document().get();
		gesture.run();
		Workbench.await(() -> !editor.document().get().equals(before), "the design has not changed");
		Idle.await();
	}

	private static Predicate<List<Shell>> enter(String label, String text) {
		return shells -> {
			if (!(Workbench.look(Control.class, "values." + label).orElse(null) instanceof Combo list)) {
				return Clicks.fill("values." + label, text).test(shells);
			}
			List<String> items = List.of(list.getItems());
			list.select(items.indexOf(items.stream().filter(one -> one.startsWith(text)).findFirst().orElseThrow()));
			return true;
		};
	}

	private void select(String label) {
		Idle.await();
		Pictures.key(SWT.ESC);
		if (label != null) {
			Supplier<Optional<Box>> found = () -> Optional
					.ofNullable((Scene) Pictures.canvas().getData("org.clusterwright.scene"))
					.flatMap(scene -> scene.stops().stream()
							.filter(box -> box.text().startsWith(label) && box.kind() != Shape.Kind.VOLUME
									&& box.mark() != Shape.Mark.ELSEWHERE).findFirst());
			Workbench.await(() -> Pictures.look().isPresent() && found.get().isPresent(), "no box " + label);
			Pictures.key('f');
			Point at = Pictures.pixel(found.get().orElseThrow().centerX(), found.get().orElseThrow().centerY());
			Pictures.mouse(SWT.MouseDown, at, 1);
			Pictures.mouse(SWT.MouseUp, at, 1);
		}
	}
}
