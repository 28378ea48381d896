package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.clusterwright.core.editing.start.Template;
import org.clusterwright.core.help.Guide;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Preferences;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.help.GuideView;
import org.clusterwright.ui.preview.GeneratedPane;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.clusterwright.ui.wizards.ExamplesWizard;
import org.clusterwright.ui.wizards.NewDesignWizard;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.Command;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ParameterizedCommand;
import org.eclipse.core.resources.IProject;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.wizard.IWizard;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.INewWizard;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.handlers.IHandlerActivation;
import org.eclipse.ui.handlers.IHandlerService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a user begins: the wizards, the welcome page, the cheat sheets. */
class StartTest {
	@TempDir
	Path folder;
	private WizardDialog dialog;

	@AfterEach
	void close() throws CoreException {
		if (dialog != null) {
			// Answers that differ from what was proposed are not dropped without a question.
			List<String> done = Clicks.dialogs(s -> dialog.getShell() == null || Clicks.button("Discard").test(s));
			dialog.close();
			Workbench.await(() -> !done.isEmpty(), "the wizard stays open");
		}
		PlatformUI.getWorkbench().getIntroManager().closeIntro(PlatformUI.getWorkbench().getIntroManager().getIntro());
		Workbench.closeEditors();
		for (String name : new String[] {"hv-one", "an-clusterA", "an-clusterA-2", "three-nodes", "start", "guests"}) {
			project(name).delete(true, true, new NullProgressMonitor());
		}
	}

	private static IProject project(String name) {
		return ResourcesPlugin.getWorkspace().getRoot().getProject(name);
	}

	private <W extends IWizard & INewWizard> W open(W wizard) {
		wizard.init(PlatformUI.getWorkbench(), StructuredSelection.EMPTY);
		dialog = wizard instanceof NewDesignWizard design ? design.createDialog(Workbench.window().getShell())
				: new WizardDialog(Workbench.window().getShell(), wizard);
		dialog.setBlockOnOpen(false);
		dialog.open();
		return wizard;
	}

	private static void type(String id, String text) {
		Workbench.find(Text.class, id).setText(text);
	}

	private static void choose(String id, boolean on) {
		Button button = Workbench.find(Button.class, id);
		button.setSelection(on);
		button.notifyListeners(SWT.Selection, new Event());
	}

	private static String shown(String id) {
		return Workbench.find(Text.class, id).getText();
	}

	private static List<String> errors(String text) {
		ParsedDesign design = DesignServices.language().validate(text);
		return design.findings().stream().filter(Finding::isError).map(Finding::message).toList();
	}

	@Test
	void theWizardMakesADesignWithoutErrors() throws Exception {
		NewDesignWizard wizard = open(new NewDesignWizard());
		type("newDesign.name", "hv-one");
		type("newDesign.node.1.name", "hv1");
		assertEquals("hv2", shown("newDesign.node.2.name"));
		dialog.showPage(wizard.getPage("networks"));
		type("newDesign.net.cluster.subnet", "172.20.0.0/16");
		dialog.showPage(wizard.getPage("nics"));
		Workbench.find(Text.class, "newDesign.nic.lan1.1.mac").insert(IntStream.rangeClosed(1, 12).mapToObj("00-00-5e-00-53-%02d\n"::formatted).collect(Collectors.joining()));
		assertTrue(Workbench.until(() -> shown("newDesign.nic.storage2.2.mac").equals("00:00:5E:00:53:12")));
		dialog.showPage(wizard.getPage("fencing"));
		assertEquals("172.20.0.111", shown("newDesign.node.1.bmc"));
		dialog.showPage(wizard.getPage("review"));
		assertTrue(shown("newDesign.file").endsWith("hv-one.cluster"));
		Path file = folder.resolve("hv-one/hv-one.cluster");
		type("newDesign.file", file.toString());
		assertTrue(Workbench.until(wizard::canFinish), () -> Workbench.find(StyledText.class, "newDesign.preview").getText());
		assertTrue(Workbench.find(StyledText.class, "newDesign.preview").getText().contains("node hv1 id 1 {"));
		assertTrue(Workbench.find(StyledText.class, "newDesign.preview").getStyleRanges().length > 50);
		List<String> asked = Clicks.dialogs(Clicks.button("Keep Editing"));
		assertFalse(dialog.close(), "the answers are gone without a question");
		assertEquals(List.of("Discard Your Entries?"), asked);
		assertTrue(wizard.performFinish());
		assertEquals(List.of(), errors(Files.readString(file)));
		assertTrue(Workbench.until(() -> EditedDesign.of(Workbench.page().getActiveEditor()).isPresent()));
	}

	@Test
	void theWizardKeepsUpWithTheTyping() throws Exception {
		open(new NewDesignWizard());
		Text name = Workbench.find(Text.class, "newDesign.name");
		name.setText("");
		Workbench.settle();
		// The work of this thread, which is the same on a machine that is busy otherwise.
		ThreadMXBean threads = ManagementFactory.getThreadMXBean();
		long[] millis = new long[60];
		for (int i = 0; i < millis.length; i++) {
			long begin = threads.getCurrentThreadCpuTime();
			name.append("n");
			Workbench.settle();
			millis[i] = (threads.getCurrentThreadCpuTime() - begin) / 1_000_000;
		}
		Arrays.sort(millis);
		assertTrue(millis[millis.length / 2] <= 50, () -> Arrays.toString(millis));
	}

	@Test
	void wrongAnswersAreSaidAtTheirFieldAndKeepFromFinishing() throws Exception {
		NewDesignWizard wizard = open(new NewDesignWizard());
		dialog.showPage(wizard.getPage("networks"));
		type("newDesign.net.cluster.subnet", "10.20.0.1/16");
		assertTrue(Workbench.until(() -> String.valueOf(wizard.getPage("networks").getMessage()).contains("10.20.0.0/16")), wizard.getPage("networks")::getMessage);
		dialog.showPage(wizard.getPage("review"));
		assertFalse(wizard.canFinish());
		Table problems = Workbench.find(Table.class, "newDesign.findings");
		Event enter = new Event();
		enter.item = problems.getItem(0);
		problems.notifyListeners(SWT.DefaultSelection, enter);
		assertEquals("networks", dialog.getCurrentPage().getName());
		type("newDesign.net.cluster.subnet", "10.20.0.0/16");
		dialog.showPage(wizard.getPage("review"));
		assertTrue(Workbench.until(wizard::canFinish), "still wrong");
	}

	@Test
	void haproxyGoesFromFencingStraightToItsQuestions() {
		NewDesignWizard wizard = open(new NewDesignWizard());
		Combo template = Workbench.find(Combo.class, "newDesign.template");
		template.select(template.indexOf(Template.HAPROXY.label()));
		template.notifyListeners(SWT.Selection, new Event());
		dialog.showPage(wizard.getPage("fencing").getNextPage());
		assertEquals("80", shown("newDesign.proxy-ports"));
	}

	@Test
	void fullPagesDoNotScrollOnASmallScreen() {
		NewDesignWizard wizard = open(new NewDesignWizard());
		dialog.getShell().setSize(1240, 770);
		Workbench.await(() -> dialog.getShell().getSize().y == 770, "the wizard keeps its size");
		pick("template", Template.CUSTOM.label());
		dialog.showPage(wizard.getPage("workload"));
		Control preview = Workbench.find(Control.class, "newDesign.diagram.workload");
		assertEquals("", overflow());
		assertTrue(preview.getBounds().x >= 0 && preview.getSize().x > 0, "there is room for the diagram");
		choose("newDesign.more.workload", true);
		assertEquals("", overflow());
		pick("also", "PostgreSQL");
		assertEquals("", overflow());
	}

	/** Chooses the first entry that starts with the words. */
	private static void pick(String id, String words) {
		Combo combo = Workbench.find(Combo.class, "newDesign." + id);
		combo.select(combo.indexOf(Arrays.stream(combo.getItems()).filter(i -> i.startsWith(words)).findFirst().orElseThrow()));
		combo.notifyListeners(SWT.Selection, new Event());
	}

	/** Empty if all questions of the current page are in sight. */
	private String overflow() {
		ScrolledComposite form = Workbench.all(ScrolledComposite.class, dialog.getCurrentPage().getControl()).getFirst();
		boolean fits = form.getMinWidth() <= form.getSize().x && form.getMinHeight() <= form.getSize().y;
		return fits ? "" : dialog.getCurrentPage().getName() + " needs " + form.getMinWidth() + "x" + form.getMinHeight() + " of " + form.getSize();
	}

	@Test
	void macsMayWaitAndTheNumberOfNodesChangesTheTable() throws Exception {
		NewDesignWizard wizard = open(new NewDesignWizard());
		Combo count = Workbench.find(Combo.class, "newDesign.nodes");
		count.select(count.indexOf("3"));
		count.notifyListeners(SWT.Selection, new Event());
		assertEquals("node3", shown("newDesign.node.3.name"));
		dialog.showPage(wizard.getPage("nics"));
		assertEquals("", shown("newDesign.nic.lan2.3.mac"));
		dialog.showPage(wizard.getPage("review"));
		assertTrue(Workbench.until(wizard::canFinish), "empty MAC addresses keep from finishing");
		type("newDesign.file", Files.createFile(folder.resolve("taken.cluster")).toString());
		assertFalse(wizard.canFinish());
	}

	@Test
	void theExamplesWizardSavesACopy() throws Exception {
		ExamplesWizard wizard = open(new ExamplesWizard());
		Table list = Workbench.find(Table.class, "examples.list");
		list.select(ExampleDesign.all().indexOf(new ExampleDesign("three-nodes")));
		list.notifyListeners(SWT.Selection, new Event());
		assertTrue(shown("examples.file").endsWith("three-nodes.cluster"));
		Path file = folder.resolve("three-nodes/three-nodes.cluster");
		type("examples.file", file.toString());
		assertTrue(wizard.performFinish());
		assertEquals(new ExampleDesign("three-nodes").text(), Files.readString(file));
		assertEquals("three-nodes.cluster", Workbench.page().getActiveEditor().getTitle());
	}

	@Test
	void theWizardFinishesFromItsFirstPageAndEnterStillMeansNext() {
		NewDesignWizard wizard = open(new NewDesignWizard());
		assertTrue(Workbench.until(wizard::canFinish));
		assertTrue(dialog.getShell().getDefaultButton().getText().contains("Next"));
		assertTrue(Workbench.find(Link.class, "newDesign.steps.cluster").getText().matches("1. Cluster.*7. Review.*"));
		assertEquals(null, dialog.getCurrentPage().getMessage());
		type("newDesign.name", "hv-one");
		assertFalse(wizard.canFinish(), "it would save the design of the earlier answers");
		assertTrue(Workbench.until(wizard::canFinish));
		assertTrue(shown("newDesign.file").endsWith("hv-one.cluster"));
		type("newDesign.file", folder.resolve("hv-one/hv-one.cluster").toString());
		assertTrue(wizard.performFinish());
		assertEquals(FormPagesTest.OVERVIEW,
				((DesignEditor) Workbench.page().getActiveEditor()).getActivePageInstance().getId());
	}

	@Test
	void eachNodeHasAColumnForItsAddress() throws Exception {
		NewDesignWizard wizard = open(new NewDesignWizard());
		dialog.showPage(wizard.getPage("networks"));
		type("newDesign.net.lan.first", "192.168.10.37");
		assertEquals("192.168.10.38", shown("newDesign.net.lan.2.first"));
		type("newDesign.net.lan.2.first", "192.168.10.99");
		type("newDesign.net.lan.first", "192.168.10.41");
		assertEquals("192.168.10.99", shown("newDesign.net.lan.2.first"));
		dialog.showPage(wizard.getPage("review"));
		assertTrue(dialog.getCurrentPage().getMessage().contains("has not been tested on virtual machines with el9"));
		Path file = folder.resolve("columns/columns.cluster");
		type("newDesign.file", file.toString());
		assertTrue(Workbench.until(wizard::canFinish));
		assertTrue(wizard.performFinish());
		assertTrue(Files.readString(file).matches("(?s).*node node1 .*192.168.10.41.*node node2 .*192.168.10.99.*"));
	}

	@Test
	void rareQuestionsAreFoldedUntilTheyHaveAnAnswer() {
		NewDesignWizard wizard = open(new NewDesignWizard());
		dialog.showPage(wizard.getPage("networks"));
		assertTrue(Workbench.look(Text.class, "newDesign.net.lan.mtu").isEmpty());
		choose("newDesign.more.networks", true);
		type("newDesign.net.storage.mtu", "9000");
		choose("newDesign.more.networks", false);
		assertEquals("9000", shown("newDesign.net.storage.mtu"));
		assertEquals("", shown("newDesign.net.lan.mtu"));
		assertTrue(Workbench.look(Text.class, "newDesign.net.lan.vlan").isEmpty());
	}

	private static List<Object> waysIn() {
		return Workbench.all(Canvas.class, Workbench.find(Composite.class, "welcome")).stream()
				.map(tile -> tile.getData("org.clusterwright.id")).filter(Objects::nonNull).toList();
	}

	@Test
	void theWelcomePageOffersWhatIfWherePracticeCannotRun() {
		var intros = PlatformUI.getWorkbench().getIntroManager();
		Optional.ofNullable(intros.getIntro()).ifPresent(intros::closeIntro);
		String processor = System.setProperty("os.arch", "aarch64");
		try {
			intros.showIntro(Workbench.window(), false);
			assertEquals("welcome.whatIf", waysIn().get(2));
		} finally {
			System.setProperty("os.arch", processor);
			Workbench.find(Control.class, "welcome.close").notifyListeners(SWT.Selection, new Event());
		}
	}

	@Test
	void aClickOnTheWelcomePagePracticesAnExample() {
		PlatformUI.getWorkbench().getIntroManager().showIntro(Workbench.window(), false);
		assertEquals(List.of("welcome.connect", "welcome.newDesign", "welcome.practice"),
				waysIn().subList(0, 3));
		List<String> practiced = new ArrayList<>();
		Command practice = Workbench.window().getService(ICommandService.class)
				.getCommand("org.clusterwright.remote.ui.practice.start");
		IHandlerService handlers = Workbench.window().getService(IHandlerService.class);
		IHandlerActivation standIn = handlers.activateHandler(practice.getId(), new AbstractHandler() {
			@Override
			public Object execute(ExecutionEvent event) {
				return practiced.add(ActiveDesign.meant(Workbench.page()).orElseThrow().name());
			}
		});
		Preferences.node().put(Preferences.DESIGN_FOLDER, folder.toString());
		try {
			Workbench.find(Control.class, "welcome.practice").notifyListeners(SWT.Selection, new Event());
		} finally {
			handlers.deactivateHandler(standIn);
			Preferences.node().remove(Preferences.DESIGN_FOLDER);
		}
		assertTrue(Files.exists(folder.resolve("guests-example/guests.cluster")));
		assertEquals(List.of("guests.cluster"), practiced);
		assertEquals("guests.cluster", Workbench.page().getActiveEditor().getTitle());
		assertEquals(null, PlatformUI.getWorkbench().getIntroManager().getIntro());
	}

	@Test
	void theWelcomePageMakesWayForAnEditor() throws Exception {
		PlatformUI.getWorkbench().getIntroManager().showIntro(Workbench.window(), false);
		Workbench.settle();
		Workbench.open(Workbench.design("start", ExampleDesign.TUTORIAL.text()));
		assertTrue(Workbench.until(() -> PlatformUI.getWorkbench().getIntroManager().getIntro() == null), "the welcome page stays");
	}

	@Test
	void aGuideOpensWithTheDesignsValuesAndItsStepsLeadSomewhere() throws Exception {
		Workbench.open(Workbench.design("start", ExampleDesign.TUTORIAL.text().replace("an-clusterA", "night-shift")));
		ICommandService commands = Workbench.window().getService(ICommandService.class);
		for (String id : Guide.IDS) {
			ParameterizedCommand open = ParameterizedCommand.generateCommand(commands.getCommand("org.clusterwright.ui.openGuide"), Map.of("guide", id));
			Workbench.window().getService(IHandlerService.class).executeCommand(open, null);
			GuideView view = (GuideView) Workbench.page().findView(GuideView.ID);
			assertTrue(Workbench.until(() -> view.guide().filter(g -> g.id().equals(id) && g.intro().contains("night-shift")).isPresent()), id);
			for (Guide.Step step : view.guide().orElseThrow().steps()) {
				assertFalse(step.actions().isEmpty(), step.title());
				step.actions().stream().map(Guide.Action::target).filter(t -> !t.startsWith("command:") && !t.startsWith("file:")).forEach(t -> assertTrue(HelpViewTest.leads(t), t));
			}
		}
		GuideView view = (GuideView) Workbench.page().findView(GuideView.ID);
		Workbench.find(Link.class, "guide.0.0").notifyListeners(SWT.Selection, new Event());
		assertTrue(Workbench.until(() -> Workbench.find(StyledText.class, "help.text").getText().contains("Version 1: the cluster has a name")));
		choose("guide.done.0", true);
		assertEquals("1 of 9 steps done", Workbench.find(Label.class, "guide.progress").getText());
		choose("guide.done.0", false);
		GeneratedPane pane = Workbench.shownBeside((DesignEditor) Workbench.page().getActiveEditor());
		pane.select(new FileRef("an-node01", "/etc/hosts"));
		Workbench.find(Link.class, "guide.7.0").notifyListeners(SWT.Selection, new Event());
		assertEquals("/etc/cluster/cluster.conf", pane.chosen().orElseThrow().path());
		Workbench.page().hideView(view);
	}
}
