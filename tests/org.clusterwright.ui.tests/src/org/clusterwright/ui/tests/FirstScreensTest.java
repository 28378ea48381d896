package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.ui.Preferences;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.clusterwright.ui.wizards.NewDesignWizard;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.PlatformUI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Welcome, the wizard and Overview show diagrams, and lead on from them. */
class FirstScreensTest {
	@TempDir
	Path folder;

	@BeforeEach
	void saveIntoTheFolder() {
		Preferences.node().put(Preferences.DESIGN_FOLDER, folder.toString());
	}

	@AfterEach
	void close() throws Exception {
		Preferences.node().remove(Preferences.DESIGN_FOLDER);
		Preferences.node().remove("wizard.lastStack");
		Workbench.closeEditors();
		for (String name : List.of("guests-example", "cluster1")) {
			ResourcesPlugin.getWorkspace().getRoot().getProject(name).delete(true, true, null);
		}
	}

	private static Scene scene(String id) {
		Control control = Workbench.find(Control.class, id);
		Workbench.await(() -> control.getData("org.clusterwright.scene") != null, "no diagram in " + id);
		return (Scene) control.getData("org.clusterwright.scene");
	}

	private static void key(Control control, int code) {
		Event event = new Event();
		event.keyCode = code;
		control.notifyListeners(SWT.KeyDown, event);
	}

	@Test
	void everyFileOfTheFolderIsAnExampleWithAName() {
		List<ExampleDesign> all = ExampleDesign.all();
		assertEquals(Set.of(new File(Workbench.ROOT, "examples").list()),
				all.stream().map(ExampleDesign::fileName).collect(Collectors.toSet()));
		assertEquals("Red Hat Cluster Service 2 Tutorial", all.getFirst().title());
		assertEquals("File server (NFS, Samba)", new ExampleDesign("nfs").title());
		assertEquals(all.size(), all.stream().map(ExampleDesign::title).distinct().count());
		for (ExampleDesign example : all) {
			assertTrue(example.title().length() <= 50 && !example.description().isEmpty(), example.title());
		}
	}

	@Test
	void aCardIsDrawnOnceInSightAndOpensByKeys() throws Exception {
		Workbench.settle();
		PlatformUI.getWorkbench().getIntroManager().showIntro(Workbench.window(), false);
		Workbench.settle();
		assertTrue(StorageDiagram.drew(scene("welcome.example.an-clusterA")));
		Idle.await();
		Control redis = Workbench.find(Control.class, "welcome.example.redis");
		assertNull(redis.getData("org.clusterwright.scene"));
		assertTrue(redis.setFocus());
		assertFalse(StorageDiagram.drew(scene("welcome.example.redis")));
		Control tutorial = Workbench.find(Control.class, "welcome.example.an-clusterA");
		tutorial.setFocus();
		key(tutorial, SWT.ARROW_RIGHT);
		key(tutorial.getDisplay().getFocusControl(), SWT.CR);
		Workbench.await(() -> Workbench.page().getActiveEditor() instanceof DesignEditor, "nothing opens");
		assertEquals(new ExampleDesign("guests").text(),
				Files.readString(folder.resolve("guests-example/guests.cluster")));
		assertTrue(StorageDiagram.drew(scene("overview.picture")));
	}

	@Test
	void theWizardDrawsTheDesignAndRemembersItsStack() {
		NewDesignWizard wizard = new NewDesignWizard();
		WizardDialog dialog = show(wizard);
		Combo stack = Workbench.find(Combo.class, "newDesign.stack");
		assertTrue(String.join("|", stack.getItems()).matches("Debian 12.*Debian 13.* 9 .* 10 .*Ubuntu.* 6 .*"));
		stack.select(1);
		stack.notifyListeners(SWT.Selection, new Event());
		Workbench.await(wizard::canFinish, "no review");
		assertTrue(StorageDiagram.drew(scene("newDesign.diagram.cluster")));
		dialog.showPage(wizard.getPage("networks"));
		assertFalse(StorageDiagram.drew(scene("newDesign.diagram.networks")));
		dialog.showPage(wizard.getPage("review"));
		String summary = Workbench.find(StyledText.class, "newDesign.summary").getText();
		assertTrue(summary.matches("(?s)Services\nvm1: guest.*Nodes with Debian 13.*fence_ipmilan.*GiB"), summary);
		assertTrue(wizard.performFinish());
		dialog.getShell().dispose();
		dialog = show(new NewDesignWizard());
		assertTrue(Workbench.find(Combo.class, "newDesign.stack").getText().startsWith("Debian 13"));
		dialog.close();
	}

	private static WizardDialog show(NewDesignWizard wizard) {
		WizardDialog dialog = wizard.createDialog(Workbench.window().getShell());
		dialog.setBlockOnOpen(false);
		dialog.open();
		return dialog;
	}

	@Test
	void onlyAClusterWithoutDisksOpensOnItsNetwork() throws Exception {
		DesignEditor tutorial = FormWalk.open(Workbench.tutorialText());
		tutorial.setActivePage(PicturePage.ID);
		Workbench.await(() -> Pictures.look().isPresent(), "no diagram");
		Pictures.choose("STORAGE");
		Workbench.closeEditors();
		FormWalk.show(FormWalk.open(new ExampleDesign("service").text()), "overview");
		assertFalse(StorageDiagram.drew(scene("overview.picture")));
		Event click = new Event();
		click.button = 1;
		Workbench.find(Control.class, "overview.picture").notifyListeners(SWT.MouseUp, click);
		Pictures.box("eth0");
		assertTrue(Pictures.tool("NETWORK").getSelection());
		Workbench.closeEditors();
		FormWalk.open(Workbench.tutorialText()).setActivePage(PicturePage.ID);
		Pictures.box("DRBD r0");
	}

	@Test
	void theTutorialBeginsWithItsDiagramAndHasARowForEachChange() throws Exception {
		Composite form = FormWalk.show(FormWalk.open(Workbench.tutorialText()), "overview");
		assertEquals(List.of("Fix\u2026", "Add\u2026", "Fix\u2026"), Workbench.all(Button.class,
				Workbench.find(Button.class, "overview.add").getParent()).stream().map(Button::getText).toList());
		Control picture = Workbench.find(Control.class, "overview.picture");
		assertTrue(picture.getSize().y > 100 && form.getDisplay().map(picture, form, 0, 0).y < 30);
	}

	@Test
	void adviceToAddSomethingRunsTheAdd() throws Exception {
		FormWalk.show(FormWalk.open(Workbench.tutorialText().replaceAll("method pdu .*", "")), "overview");
		List<String> dialogs = Clicks.dialogs(Clicks.button("Cancel"));
		Clicks.press("overview.add");
		Workbench.await(() -> !dialogs.isEmpty(), "no dialog");
		assertEquals(List.of("Add Fence Device"), dialogs);
	}

	@Test
	void aClusterThatOnlyHasBmcsIsLedToAddPdu() throws Exception {
		FormWalk.show(FormWalk.open("""
				cluster web {
				    stack debian13
				    network lan 192.168.10.0/24 on nic eno1 cluster
				    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc }
				    node node1 { nic eno1  bmc 192.168.10.101  method bmc { call bmc delay 5s } }
				    node node2 { nic eno1  bmc 192.168.10.102  method bmc { call bmc } }
				    service site { start ip 192.168.10.50/24 { start systemd nginx } }
				}
				"""), "overview");
		List<String> dialogs = Clicks.dialogs(Clicks.button("Cancel"));
		Clicks.press("overview.add");
		Workbench.await(() -> !dialogs.isEmpty(), "no dialog");
		assertEquals(List.of("Add PDU"), dialogs);
	}

	@Test
	void aGuestLeadsToItsFormAndThePictureToTheSameDiagram() throws Exception {
		DesignEditor editor = FormWalk.open(Workbench.tutorialText());
		editor.setActivePage(PicturePage.ID);
		Workbench.await(() -> Pictures.look().isPresent(), "no diagram");
		Pictures.choose("NETWORK");
		// A real click also tells the button that it releases.
		Pictures.tool("STORAGE").notifyListeners(SWT.Selection, new Event());
		FormWalk.show(editor, "overview");
		Event click = new Event();
		click.button = 1;
		Workbench.find(Control.class, "overview.picture").notifyListeners(SWT.MouseUp, click);
		Pictures.box("DRBD r0");
		assertTrue(Pictures.tool("STORAGE").getSelection());
		FormWalk.show(editor, "overview");
		Workbench.find(Control.class, "overview.service.vm3").notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> Workbench.look(Text.class, "services.guest-name")
				.filter(name -> name.isVisible() && name.getText().equals("vm3")).isPresent(), "no form of vm3");
	}

	@Test
	void showLeadsToTheFieldThatHelpsEvenIfItIsUnset() throws Exception {
		follow(new ExampleDesign("guests").text().replaceFirst("gateway [0-9.]+", ""), "services.vm-ping");
		Workbench.closeEditors();
		follow(new ExampleDesign("three-nodes").text(), "network.ring1");
	}

	@Test
	void showLeadsToWhatHasNoSwitch() throws Exception {
		String cabled = new ExampleDesign("nfs").text().replaceFirst("network ", "switch a switch b network ")
				.replaceAll("(nic eth[02] .* in \\w+|bmc [0-9.]+)", "$1 via a")
				.replaceAll("(nic eth[13] .* in \\w+)", "$1 via b");
		follow(cabled.replaceFirst("pdu pdu1 address [0-9.]+", "$0 via b"), "network.pdu-switch");
		assertEquals("pdu2", Workbench.find(Text.class, "network.pdu-name").getText());
		Workbench.await(() -> Workbench.look(Text.class, "notice.text")
				.filter(notice -> notice.getText().contains("pdu2 is plugged into")).isPresent(), "no advice");
		Workbench.closeEditors();
		follow(cabled, "network.cables");
		Tree cables = Workbench.find(Tree.class, "network.cables");
		Workbench.await(() -> cables.getSelectionCount() == 1 && cables.getSelection()[0].getText().equals("pdu1"),
				"pdu1 is not selected");
	}

	@Test
	void showLeadsToThePowerCordOrTheCableOfANode() throws Exception {
		String design = new ExampleDesign("nfs").text();
		follow(design.replace("psu2 on pdu2 outlet ", "psu2 on pdu1 outlet 1")
				.replace("call pdu2 plug ", "call pdu1 plug 1"), "network.psu-pdu");
		String cabled = design.replaceFirst("network ", "switch a switch b network ")
				.replaceAll("(nic eth[02] .* in \\w+|bmc [0-9.]+)", "$1 via a")
				.replaceAll("(nic eth[13] .* in \\w+|pdu \\w+ address [0-9.]+)", "$1 via b");
		Workbench.closeEditors();
		follow(cabled.replaceFirst("(bmc [0-9.]+) via a", "$1"), "network.bmc-switch");
		Workbench.closeEditors();
		follow(cabled.replaceFirst("(in bond0) via a", "$1"), "network.nic-switch");
	}

	private static void follow(String design, String field) throws Exception {
		FormWalk.show(FormWalk.open(design), "overview");
		Clicks.press("overview.show");
		Workbench.await(() -> Workbench.look(Control.class, field).filter(Control::isFocusControl).isPresent(),
				field + " has no focus");
	}
}
