package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.clusterwright.apply.offline.Baseline;
import org.clusterwright.ui.design.Baselines;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.core.resources.IFile;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How the forms show what an edit means for a running cluster. */
class OutlookTest {
	@AfterEach
	void close() throws Exception {
		Workbench.forgetDesign();
	}

	@Test
	void aNewDesignRunsNowhereUntilItIsAppliedOrOpenedAgain() throws Exception {
		String text = Files.readString(Path.of(Workbench.ROOT, "examples/apache.cluster"));
		DesignEditor editor = Workbench.open(Workbench.design("created", text));
		IFile file = editor.file().orElseThrow();
		assertEquals(List.of(Baseline.opened(text)), Baselines.of(editor, text).get());

		Baselines.created(file, text);
		assertEquals(List.of(), Baselines.of(editor, text).get());
		assertEquals(List.of(Baseline.opened(text + "\n")), Baselines.of(editor, text + "\n").get());

		Baselines.applying(file);
		assertEquals(List.of(Baseline.opened(text)), Baselines.of(editor, text).get());
		Baselines.applied(file, text);
		assertEquals(List.of(new Baseline("the last apply", text)), Baselines.of(editor, text).get());
	}

	@Test
	void itIsAListAndShowsWhenItGoesOnOutOfSight() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.design("outlook",
				Files.readString(Path.of(Workbench.ROOT, "examples/apache.cluster"))));
		editor.setActivePage("org.clusterwright.ui.page.network");
		List<String> texts = new ArrayList<>();
		List<Integer> modes = new ArrayList<>();
		List<String> done = Clicks.dialogs(_ -> Workbench.look(Composite.class, "guided.outlook")
				.filter(outlook -> outlook.getChildren().length > 0).map(outlook -> {
					Workbench.all(Label.class, outlook).forEach(label -> texts.add(label.getText()));
					return modes.add(((ScrolledComposite) outlook.getParent().getParent()).getScrollbarsMode());
				}).isPresent(), Clicks.button("Cancel"));
		Clicks.press("network.outline.add-node");
		Workbench.await(() -> done.size() == 2, done::toString);
		assertTrue(texts.stream().anyMatch(text -> text.matches(
				"This change to ha-apache interrupts no service, reboots \\S+ and formats new storage\\.")),
				texts::toString);
		assertEquals(List.of(SWT.NONE), modes);

		editor.setActivePage("org.clusterwright.ui.page.storage");
		Clicks.enter("storage.size", "2TB");
		Workbench.await(() -> Workbench.look(Text.class, "notice.text").isPresent(), "the new size is not explained");
		assertEquals(SWT.NONE, Workbench.find(Text.class, "notice.text").getScrollbarsMode());
	}
}
