package org.clusterwright.ui.tests;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;
import org.junit.jupiter.api.Test;

/**
 * Writes down what the window shows of a practice cluster, for releng/bed troubles to judge. Each change is a line
 * of PART=TEXT, separated by tabs. Its name keeps it out of the test runs.
 */
class WindowRecorder {
	private static final int PAUSE_MILLIS = 250;

	@Test
	void writeEachChange() throws Exception {
		Path folder = Path.of(System.getenv("TROUBLES"));
		Workbench.window().getShell().setMaximized(true);
		Workbench.shownBeside((DesignEditor) DesignFiles.open(folder.resolve("shop.cluster"), Workbench.page()));
		Clicks.run("org.clusterwright.remote.ui.practice.start");
		Workbench.await(() -> Workbench.look(Tree.class, "resources.tree").isPresent(), "Status is not shown");
		String last = "";
		while (!Workbench.holdsWithin(PAUSE_MILLIS, () -> Files.exists(folder.resolve("end")))) {
			String shown = String.join("\t", parts()).replace('\n', ' ');
			if (!shown.equals(last)) {
				Files.writeString(folder.resolve("window.txt"), System.currentTimeMillis() + "\t" + shown + "\n",
						StandardOpenOption.APPEND);
				last = shown;
			}
		}
		LiveClusters.all().forEach(LiveCluster::disconnect);
	}

	private static List<String> parts() {
		List<String> parts = new ArrayList<>();
		parts.add("headline=" + Workbench.find(StyledText.class, "status.headline").getText());
		for (Control row : Workbench.find(Composite.class, "status.judgements").getChildren()) {
			parts.add("row=" + String.join(" | ",
					Workbench.all(StyledText.class, row).stream().map(StyledText::getText).toList()));
			Workbench.all(Button.class, row).forEach(button -> parts.add("button=" + button.getToolTipText()));
		}
		for (TreeItem row : Workbench.find(Tree.class, "resources.tree").getItems()) {
			for (int i = 1; i < row.getParent().getColumnCount(); i++) {
				parts.add("grid=" + row.getText() + "/" + row.getParent().getColumn(i).getText() + " "
						+ row.getText(i));
			}
		}
		for (Label label : Workbench.all(Label.class, Workbench.window().getShell())) {
			if (label.isVisible() && "status.summary".equals(label.getData("org.clusterwright.id"))) {
				parts.add("line=" + label.getText());
			}
		}
		Object signs = Pictures.look().map(canvas -> canvas.getData("org.clusterwright.signs")).orElse(Map.of());
		((Map<?, ?>) signs).entrySet().stream().flatMap(entry -> ((List<?>) entry.getValue()).stream()
				.map(sign -> "diagram=" + ((Shape.Box) entry.getKey()).text() + " " + ((Sign) sign).word())).sorted()
				.forEach(parts::add);
		return parts;
	}
}
