package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.model.findings.Place;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.practice.PracticeHost;
import org.clusterwright.rcp.ClusterPerspective;
import org.clusterwright.remote.ui.changes.ChangesView;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.remote.ui.status.StatusView;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.imports.ImportHandler;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.clusterwright.ui.wizards.ExamplesWizard;
import org.clusterwright.ui.wizards.NewDesignWizard;
import org.eclipse.core.resources.IFile;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.ImageData;
import org.eclipse.swt.graphics.ImageLoader;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.PlatformUI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Takes the manual's pictures for releng/screenshots. Its name keeps it out of the test runs. */
class Screenshots {
	private static final Path ROOT = Path.of(Workbench.ROOT);
	private static final String OPERATE = "org.clusterwright.remote.ui.";
	/** The first practice cluster builds its image. */
	private static final int CLUSTER_MILLIS = 600_000;
	/** For what has no event: views that poll the nodes, and GTK's transitions. */
	private static final int SETTLE_MILLIS = 4000;

	@TempDir
	Path folder;

	@BeforeEach
	void fillTheScreen(TestInfo test) throws Exception {
		String wanted = System.getenv().getOrDefault("SCREENSHOTS", "");
		Assumptions.assumeTrue(wanted.isEmpty() || wanted.contains(test.getTestMethod().orElseThrow().getName()));
		Workbench.window().getShell().setMaximized(true);
		PlatformUI.getWorkbench().showPerspective(ClusterPerspective.ID, Workbench.window());
	}

	@AfterEach
	void closeAll() throws Exception {
		Workbench.forgetDesign();
	}

	private static void take(String name, Composite control) {
		Workbench.holdsWithin(SETTLE_MILLIS, () -> false);
		Display display = control.getDisplay();
		Point corner = control.toDisplay(0, 0);
		Rectangle area = control == Workbench.window().getShell() ? display.getBounds()
				: new Rectangle(corner.x, corner.y, control.getClientArea().width, control.getClientArea().height);
		Image image = new Image(display, area.width, area.height);
		GC gc = new GC(display);
		gc.copyArea(image, area.x, area.y);
		gc.dispose();
		ImageLoader loader = new ImageLoader();
		loader.data = new ImageData[] {image.getImageData()};
		loader.save(ROOT.resolve("docs/images/" + name + ".png").toString(), SWT.IMAGE_PNG);
		image.dispose();
	}

	private static void take(String name) {
		take(name, Workbench.window().getShell());
	}

	private static DesignEditor open(ExampleDesign example) throws Exception {
		ExamplesWizard.open(example, Workbench.page());
		DesignEditor editor = (DesignEditor) Workbench.page().getActiveEditor();
		Workbench.shownBeside(editor);
		return editor;
	}

	@Test
	void editor() throws Exception {
		DesignEditor editor = open(new ExampleDesign("nfs"));
		editor.reveal(Place.in(editor.document().get(), editor.document().get().indexOf("resource files"), 0));
		Keys.pressIn(editor.source().viewer().getTextWidget(), 0, SWT.ARROW_RIGHT);
		take("desktop");
		FormWalk.show(editor, "services").notifyListeners(SWT.KeyDown, new Event());
		Clicks.select(Clicks.item("services.outline", "Services").getItem(0).getItem(0));
		take("forms");
		open(ExampleDesign.TUTORIAL).setActivePage(PicturePage.ID);
		takeSelected("storage", "an2-vg0 Clustered LVM");
		PlatformUI.getWorkbench().showPerspective("org.clusterwright.rcp.whatIf", Workbench.window());
		Workbench.await(() -> Workbench.find(Tree.class, "whatIf.matrix").getItemCount() > 0, "no failures");
		Idle.await();
		Clicks.select("whatIf.matrix", "any node loses power");
		Idle.await();
		take("what-if");
	}

	private static void takeSelected(String name, String label) {
		Box box = Pictures.box(label);
		Point at = Pictures.pixel(box.centerX(), box.centerY());
		Pictures.mouse(SWT.MouseDown, at, 1);
		Pictures.mouse(SWT.MouseUp, at, 1);
		take(name);
	}

	@Test
	void wizards() throws Exception {
		WizardDialog dialog = new NewDesignWizard().createDialog(Workbench.window().getShell());
		dialog.setBlockOnOpen(false);
		dialog.open();
		takePage("wizard", "networks", dialog);
		Clicks.run(ImportHandler.COMMAND);
		Text source = Workbench.find(Text.class, "import.location");
		source.setText(ROOT.resolve("testdata/ordinary/apache-drbd/nodes").toString());
		Clicks.press("import.add");
		takePage("import", "review", (WizardDialog) source.getShell().getData());
	}

	private static void takePage(String name, String page, WizardDialog dialog) {
		Idle.await();
		Workbench.await(dialog.getCurrentPage()::canFlipToNextPage, "Next stays disabled");
		dialog.showPage(dialog.getCurrentPage().getWizard().getPage(page));
		Idle.await();
		// An imported design begins with the path of its source.
		Workbench.all(StyledText.class, dialog.getCurrentPage().getControl()).stream()
				.filter(text -> text.getText().contains("imported-from")).forEach(text -> text.setTopIndex(2));
		take(name, dialog.getShell());
		dialog.close();
	}

	@Test
	void connect() throws Exception {
		try (NodeServer server = NodeServer.start(folder)) {
			ReplayedNodes nodes = new ReplayedNodes(server, folder);
			nodes.add("an-node01.alteeve.com", "an-node01");
			nodes.add("an-node02.alteeve.com", "an-node02");
			nodes.serveEtc(ROOT.resolve("testdata/clusterconf/tutorial/expected/all/etc"));
			Clicks.run(OPERATE + "connectToCluster");
			Text address = Workbench.find(Text.class, "connect.address");
			address.setText("an-node01.alteeve.com");
			Clicks.press("connect.connect");
			awaitText(address.getShell(), "come back? Yes.");
			take("connect", address.getShell());
			address.getShell().close();
		}
	}

	@Test
	void practice() throws Exception {
		Shell window = Workbench.window().getShell();
		if (PracticeHost.needsImage()) {
			NativeEditingTest.whenShown("practice.build", button -> NativeEditingTest.press((Button) button));
		}
		DesignEditor editor = open(new ExampleDesign("guests"));
		IFile file = editor.file().orElseThrow();
		Practice practice = Practice.of(file);
		try {
			Clicks.run(OPERATE + "practice.start");
			awaitText(window, "come back? Yes.");
			PracticeCluster cluster = practice.running().orElseThrow().cluster();
			Workbench.inBackground(() -> cluster.awaitSettled(Duration.ofMillis(CLUSTER_MILLIS)));
			move();
			change(editor.document());
			Workbench.page().showView(StatusView.ID);
			cluster.holdBoot(true);
			cluster.fail(cluster.parts().all().getFirst());
			Workbench.inBackground(() -> cluster.awaitRecovery(Duration.ofMillis(CLUSTER_MILLIS)));
			awaitText(window, "come back? No.");
			take("practice");
			Clicks.run(OPERATE + "openLog");
			CTabFolder tabs = Workbench.find(CTabFolder.class, "logs.tabs");
			tabs.setSelection(0);
			tabs.notifyListeners(SWT.Selection, new Event());
			awaitText(tabs, "was fenced");
			take("operate");
		} finally {
			practice.stop();
			Workbench.until(CLUSTER_MILLIS, () -> practice.phase() instanceof Practice.Phase.Off);
		}
	}

	private static void move() throws Exception {
		Clicks.run(OPERATE + "showResources");
		Workbench.await(() -> Workbench.find(Tree.class, "resources.tree").getItemCount() > 1, "no resources");
		Clicks.select("resources.tree", "vm1");
		Clicks.press("resources.move");
		Workbench.await(() -> Workbench.look(Button.class, "action.run").filter(Button::isEnabled).isPresent(),
				"no prediction");
		take("actions");
		Workbench.find(Button.class, "action.run").getShell().close();
	}

	private static void change(IDocument design) throws Exception {
		String before = design.get();
		design.set(before.replace("vm vm1 in prefer_node1", "vm vm1 in prefer_node2"));
		Clicks.run(OPERATE + "planChanges");
		assertTrue(Workbench.until(CLUSTER_MILLIS, Workbench.find(Button.class, "changes.apply")::isEnabled));
		Table steps = Workbench.find(Table.class, "changes.steps");
		steps.setSelection(steps.getItemCount() - 1);
		steps.notifyListeners(SWT.Selection, new Event());
		take("changes");
		design.set(before);
		Workbench.page().hideView(Workbench.page().findView(ChangesView.ID));
	}

	private static void awaitText(Composite parent, String part) {
		assertTrue(Workbench.until(CLUSTER_MILLIS, () -> Workbench.all(StyledText.class, parent).stream()
				.anyMatch(text -> text.getText().contains(part))), part);
	}
}
