package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.logs.LogsView;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IViewSite;
import org.eclipse.ui.IWorkbenchCommandConstants;
import org.eclipse.ui.XMLMemento;
import org.eclipse.ui.handlers.IHandlerService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsViewTest {
	private static final String ONE = """
			Sep 15 16:18:06 an-node02 corosync[12347]:   [TOTEM ] A processor failed, forming new configuration.
			Sep 15 16:18:08 an-node02 fenced[12403]: fencing node an-node01.alteeve.com
			Sep 15 16:18:31 an-node02 fenced[12403]: fence an-node01.alteeve.com success
			""";
	private static final String OTHER = """
			Sep 15 16:18:00 an-node01 sshd[12]: Accepted publickey for root
			Sep 15 16:18:07 an-node01 kernel: \u001b[31mred\u0007
			""";
	@TempDir
	Path directory;
	private LogsView view;

	@BeforeEach
	void show() throws Exception {
		view = (LogsView) Workbench.page().showView(LogsView.ID);
		// It remembers what the test before has opened.
		view.closeAll();
	}

	@AfterEach
	void close() {
		Workbench.page().hideView(view);
	}

	private void open() throws Exception {
		view.open(List.of(Files.writeString(directory.resolve("one"), ONE), Files.writeString(directory.resolve("other"), OTHER)));
		expect("5 lines");
	}

	private static void expect(String found) {
		assertTrue(Workbench.until(() -> Workbench.find(Label.class, "logs.found").getText().equals(found)), () -> Workbench.find(Label.class, "logs.found").getText());
	}

	private static void key(int code) {
		Event event = new Event();
		event.keyCode = code;
		Workbench.find(Canvas.class, "logs.lines").notifyListeners(SWT.KeyDown, event);
	}

	private static String copied(String command) throws Exception {
		Workbench.window().getService(IHandlerService.class).executeCommand(command, null);
		Clipboard clipboard = new Clipboard(Workbench.window().getShell().getDisplay());
		try {
			return (String) clipboard.getContents(TextTransfer.getInstance());
		} finally {
			clipboard.dispose();
		}
	}

	@Test
	void withoutLogsItSaysWhatToDo() {
		assertTrue(Workbench.find(Link.class, "logs.followNodes").isVisible());
		assertTrue(Workbench.find(Link.class, "logs.openFiles").isVisible());
	}

	@Test
	void filesAndNotesAreThereAgainAtTheNextStart() throws Exception {
		open();
		key(SWT.HOME);
		key('b');
		XMLMemento memento = XMLMemento.createWriteRoot("view");
		view.saveState(memento);
		LogsView next = new LogsView();
		Shell shell = new Shell(Workbench.window().getShell().getDisplay());
		try {
			next.init((IViewSite) view.getSite(), memento);
			next.createPartControl(shell);
			assertTrue(Workbench.until(() -> Workbench.all(Label.class, shell).stream().anyMatch(l -> l.getText().equals("5 lines"))), "the files are not read again");
			XMLMemento again = XMLMemento.createWriteRoot("view");
			next.saveState(again);
			assertEquals("Accepted publickey for root", again.getChild("bookmark").getTextData());
			assertEquals(2, again.getChildren("file").length);
		} finally {
			next.dispose();
			shell.dispose();
		}
	}

	@Test
	void linesOfAllFilesAreMergedAndCopied() throws Exception {
		open();
		key(SWT.HOME);
		view.setFocus();
		Workbench.window().getService(IHandlerService.class).executeCommand(IWorkbenchCommandConstants.EDIT_SELECT_ALL, null);
		String[] lines = copied(IWorkbenchCommandConstants.EDIT_COPY).split("\n");
		assertEquals(5, lines.length);
		assertTrue(lines[0].startsWith("Sep 15 16:18:00 an-node01 sshd[12]: "), lines[0]);
		assertEquals("Sep 15 16:18:07 an-node01 kernel: red<07>", lines[2]);
	}

	@Test
	void aTextFiltersAndWhatHappenedIsToldWithoutAClick() throws Exception {
		open();
		assertTrue(Workbench.until(() -> Workbench.find(StyledText.class, "logs.story").getText().contains("\nan-node01 lost Sep 15 16:18:06 → fencing took 23 s, 25 s after the loss")),
				() -> Workbench.find(StyledText.class, "logs.story").getText());
		String[] answer = verdict("was fenced.").getText().split("\n");
		assertTrue(answer[0].startsWith("The logs end"), answer[0]);
		assertEquals("Still wrong", answer[1]);
		assertTrue(answer[2].startsWith("Sep 15 16:18:06  an-node01 stopped answering and was fenced."), answer[2]);
		Workbench.find(Text.class, "logs.filter").setText("fence");
		expect("2 lines");
		key(SWT.HOME);
		assertTrue(Workbench.until(() -> Workbench.find(StyledText.class, "logs.meaning").getText().contains("shared storage")), "the event is not explained");
		Workbench.find(Text.class, "logs.filter").setText("");
		expect("5 lines");
	}

	/** Waits until the verdict's page is in front and has these words. */
	private static StyledText verdict(String words) {
		StyledText story = Workbench.find(StyledText.class, "logs.story");
		assertTrue(Workbench.until(() -> story.isVisible() && story.getText().contains(words)), story::getText);
		return story;
	}

	@Test
	void theVerdictFillsTheViewAndAQuoteLeadsToItsLineDespiteAFilter() throws Exception {
		open();
		Workbench.find(Text.class, "logs.filter").setText("publickey");
		expect("1 line");
		key('v');
		String quote = ONE.lines().toList().getLast();
		StyledText story = verdict(quote);
		assertEquals(story.getParent().getClientArea(), story.getBounds());
		view.setFocus();
		Keys.pressIn(story, SWT.NONE, SWT.ARROW_DOWN);
		story.setCaretOffset(story.getText().indexOf(quote));
		Keys.press(SWT.CR);
		expect("5 lines");
		assertEquals(quote, copied(IWorkbenchCommandConstants.EDIT_COPY).strip());
		Keys.pressIn(Workbench.find(Canvas.class, "logs.lines"), SWT.NONE, 'v');
		assertTrue(story.isFocusControl());
	}

	@Test
	void lateLinesThatNoRuleKnowsAreJudged() throws Exception {
		open();
		verdict("was fenced.");
		String late = "Sep 15 16:18:03 an-node01 kernel: widget0: fatal error in the firmware\n";
		view.open(List.of(Files.writeString(directory.resolve("late"), late)));
		verdict(late);
	}

	@Test
	void aHealthyClusterDoesNotLeadWithWarnings() {
		view.open(List.of(Path.of("../../testdata/incidents/healthy-restart")));
		key('v');
		String[] answer = verdict("No incident was recognized").getText().split("\n");
		assertTrue(answer[0].startsWith("The logs end"), answer[0]);
		assertEquals("No incident was recognized in the lines read:", answer[1]);
	}

	@Test
	void theOpenDesignNamesItsSettings() throws Exception {
		view.open(List.of(Path.of("../../testdata/incidents/stall")));
		verdict("Cause: ");
		try {
			Workbench.open(Workbench.design("settings", Files.readString(Path.of("../../examples/nfs.cluster"))));
			verdict("Setting: ");
		} finally {
			Workbench.forgetDesign();
		}
	}

	@Test
	void adviceNamesAButtonAndOtherErrorsAreFolded() throws Exception {
		view.open(List.of(Files.writeString(directory.resolve("failed"), """
				Jan  2 03:10:00 a corosync[9]:   [MAIN  ] Could not set priority -2147483648: Permission denied (13)
				Jan  2 03:18:21 a pacemaker-controld[147]:  notice: Result of start operation for db on a: error
				""")));
		StyledText story = verdict("Other errors and warnings");
		assertTrue(story.getText().contains("of db\" in the Status view"), story::getText);
		assertTrue(story.getText().endsWith("of cluster programs"), story::getText);
		view.setFocus();
		Keys.pressIn(story, SWT.NONE, SWT.ARROW_DOWN);
		story.setCaretOffset(story.getText().indexOf("Other errors"));
		Keys.press(SWT.CR);
		verdict("1 x on a");
	}

	@Test
	void onlyLinesThatWereReadAreCalledQuiet() throws Exception {
		view.open(List.of(Files.writeString(directory.resolve("other"), OTHER)));
		StyledText story = Workbench.find(StyledText.class, "logs.story");
		assertTrue(Workbench.until(() -> story.getText().matches("The logs end.*\nNo cluster events in the lines read:\nan-node01  Sep 15 16:18:00 – Sep 15 16:18:07")), story::getText);
	}

	@Test
	void nodesWithoutALogAreNotCalledQuiet() throws Exception {
		Process journal = new ProcessBuilder("sh", "-c", "journalctl -q -n 1 2> /dev/null").start();
		boolean quiet = journal.getInputStream().readAllBytes().length == 0;
		Assumptions.assumeTrue(quiet && Stream.of("messages", "syslog").noneMatch(n -> Files.exists(Path.of("/var/log", n))), "this machine, which plays the nodes, has a log");
		try (NodeServer server = NodeServer.start(directory)) {
			Workbench.open(Workbench.tutorial("silent"));
			view.followNodes();
			StyledText story = Workbench.find(StyledText.class, "logs.story");
			assertTrue(Workbench.until(() -> story.getText().contains("No log found on an-node01. Looked for /var/log/messages") && story.getText().contains("No log found on an-node02.")), story::getText);
			assertTrue(story.getText().endsWith("\nNo log lines read yet."), story::getText);
			view.open(List.of(Files.writeString(directory.resolve("old.log"), OTHER)));
			assertTrue(Workbench.until(() -> Workbench.find(Label.class, "logs.cluster").getText().endsWith(" (live) + old.log")), Workbench.find(Label.class, "logs.cluster")::getText);
		} finally {
			view.closeAll();
			LiveClusters.all().forEach(LiveCluster::disconnect);
			Workbench.closeEditors();
			Workbench.forgetDesign();
		}
	}

	@Test
	void theLinesOfTwoClustersAreNeverMixed(@TempDir Path home) throws Exception {
		try (NodeServer server = NodeServer.start(home)) {
			LiveCluster first = LiveClusters.of(open("firstcluster")).orElseThrow();
			view.follow(first.nodes());
			LiveCluster second = LiveClusters.of(open("secondcluster")).orElseThrow();
			view.follow(second.nodes());
			first.disconnect();
			assertTrue(Workbench.find(Link.class, "logs.message").getText().startsWith("These logs are from an-clusterA.cluster (SITE)."));
			assertTrue(second.nodes().stream().noneMatch(LiveNode::isWanted));
		} finally {
			Workbench.forgetDesign();
		}
	}

	private static OpenDesign open(String project) throws Exception {
		Workbench.open(Workbench.tutorial(project));
		Workbench.settle();
		return ActiveDesign.meant(Workbench.page()).orElseThrow();
	}

	@Test
	void anEventLeadsToTheDesign() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.tutorial("logged"));
		try {
			open();
			verdict("fencing took");
			StyledText story = Workbench.find(StyledText.class, "logs.meaning");
			key(SWT.HOME);
			key('e');
			assertTrue(Workbench.until(() -> story.getText().contains("In the design: line")), story::getText);
			story.setCaretOffset(story.getText().indexOf("In the design"));
			Event enter = new Event();
			enter.keyCode = SWT.CR;
			story.notifyListeners(SWT.KeyDown, enter);
			assertTrue(Workbench.until(() -> editor.source().viewer().getTextWidget().getSelectionText().startsWith("node an-node01")), editor.source().viewer().getTextWidget()::getSelectionText);
		} finally {
			Workbench.closeEditors();
		}
	}
}
