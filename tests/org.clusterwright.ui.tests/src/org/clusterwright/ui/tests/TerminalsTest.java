package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.rcp.OperatePerspective;
import org.clusterwright.remote.ui.terminal.TerminalsView;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.ProjectScope;
import org.eclipse.swt.SWT;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.DND;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.dnd.Transfer;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.ScrollBar;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.ToolBar;
import org.eclipse.swt.widgets.ToolItem;
import org.eclipse.ui.IPerspectiveDescriptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Terminals on the nodes of the open design, with real keys and a real sshd. */
class TerminalsTest {
	@TempDir
	Path directory;
	private NodeServer server;
	private TerminalsView view;

	@BeforeEach
	void open(TestInfo test) throws Exception {
		server = NodeServer.start(directory);
		// A project for each: how its cluster is reached stays as it was at first.
		Workbench.open(Workbench.tutorial(test.getTestMethod().orElseThrow().getName()));
		view = (TerminalsView) Workbench.page().showView(TerminalsView.ID);
		Workbench.window().getShell().forceActive();
	}

	@AfterEach
	void close() throws Exception {
		Terminals.closeAll();
		Workbench.page().hideView(view);
		Workbench.forgetDesign();
		server.close();
	}

	@Test
	void keysBelongToTheShellAndAShellThatEndedBeginsAgain() {
		Terminals.follow("an-node01");
		assertTrue(Workbench.until(() -> Terminals.shown().size() == 1));
		Terminals.focus(0);
		Terminals.shows("$");
		// Ctrl+W would close the editor, Ctrl+A select all.
		Keys.type("wrong");
		Keys.press(SWT.CTRL, 'w');
		Keys.type("o $((6*7))");
		Keys.press(SWT.CTRL, 'a');
		Keys.type("ech");
		Keys.press(SWT.CR);
		Terminals.shows("\n42");
		assertEquals(1, Workbench.page().getEditorReferences().length);
		Keys.type("exit 3");
		Keys.press(SWT.CR);
		assertTrue(Workbench.until(() -> Workbench.find(Link.class, "terminal.state").getText().contains("status 3")));
		Keys.press(SWT.CR);
		assertTrue(Workbench.until(() -> !Workbench.find(Link.class, "terminal.state").isVisible()));
		Keys.type("echo $((7*9))");
		Keys.press(SWT.CR);
		Terminals.shows("\n63");
	}

	@Test
	void nothingEndsARunningProgramWithoutAQuestion() throws Exception {
		Terminals.follow("an-node01");
		assertTrue(Workbench.until(() -> Terminals.shown().size() == 1));
		Terminals.focus(0);
		Terminals.shows("$");
		Keys.type("x=42; echo set");
		Keys.press(SWT.CR);
		Terminals.shows("\nset");
		List<String> asked = Clicks.dialogs(Clicks.button("Cancel"));
		Clicks.run(Terminals.COMMAND + "close");
		assertEquals(List.of("End Running Programs?"), asked);
		asked = Clicks.dialogs(Clicks.button("Cancel"));
		assertFalse(Workbench.window().getWorkbench().close());
		assertEquals(List.of("End Running Programs?"), asked);
		// Closing the view ends nothing, so it needs no question.
		Workbench.page().hideView(view);
		view = (TerminalsView) Workbench.page().showView(TerminalsView.ID);
		assertTrue(Workbench.until(() -> Terminals.shown().size() == 1));
		Terminals.focus(0);
		Keys.type("echo still $x");
		Keys.press(SWT.CR);
		Terminals.shows("\nstill 42");
		Clicks.dialogs(Clicks.button("End Programs"));
		Clicks.run(Terminals.COMMAND + "close");
		assertTrue(Workbench.until(() -> Terminals.shown().isEmpty()));
		// The closed terminal must not have taken the view's menu with it.
		Terminals.follow("an-node01");
		assertTrue(Workbench.until(() -> Terminals.shown().size() == 1));
		Terminals.shows("$");
	}

	@Test
	void shiftScrollsAndPastes() throws Exception {
		Terminals.follow("an-node01");
		assertTrue(Workbench.until(() -> Terminals.shown().size() == 1));
		Terminals.focus(0);
		Terminals.shows("$");
		Keys.type("seq 500");
		Keys.press(SWT.CR);
		Terminals.shows("\n500\n$");
		ScrollBar bar = Terminals.shown().get(0).getVerticalBar();
		// The scroll bar follows the text with the next frame.
		assertTrue(Workbench.until(() -> bar.getMaximum() > 501));
		Idle.await();
		int last = bar.getSelection();
		Keys.press(SWT.SHIFT, SWT.PAGE_UP);
		assertEquals(last - bar.getThumb() + 1, bar.getSelection());
		Keys.press(SWT.SHIFT, SWT.HOME);
		assertEquals(0, bar.getSelection());
		Keys.press(SWT.SHIFT, SWT.PAGE_DOWN);
		assertEquals(bar.getThumb() - 1, bar.getSelection());
		Keys.press(SWT.SHIFT, SWT.END);
		assertEquals(last, bar.getSelection());
		Clipboard clipboard = new Clipboard(Display.getCurrent());
		clipboard.setContents(new Object[] { "echo $((6*7))" }, new Transfer[] { TextTransfer.getInstance() }, DND.SELECTION_CLIPBOARD);
		Keys.press(SWT.SHIFT, SWT.INSERT);
		clipboard.dispose();
		Keys.press(SWT.CR);
		Terminals.shows("\n42");
	}

	@Test
	void aLayoutGetsTheWholeWindowWithAWayBack() throws Exception {
		IPerspectiveDescriptor before = Workbench.page().getPerspective();
		Workbench.page().hideView(view);
		Workbench.window().getWorkbench().showPerspective(OperatePerspective.ID, Workbench.window());
		try {
			view = (TerminalsView) Workbench.page().showView(TerminalsView.ID);
			openALayoutAndGoBack();
		} finally {
			Workbench.page().hideView(view);
			Workbench.page().closePerspective(Workbench.page().getPerspective(), false, false);
			Workbench.page().setPerspective(before);
			view = (TerminalsView) Workbench.page().showView(TerminalsView.ID);
		}
	}

	private static void openALayoutAndGoBack() throws Exception {
		Terminals.follow("Commands left, syslog right");
		Workbench.await(() -> Terminals.shown().size() == 4 && Terminals.shown().getFirst().getSize().x
				> 0.4 * Workbench.window().getShell().getSize().x, "a terminal has less than half of the window");
		tool("Show Other Views").notifyListeners(SWT.Selection, new Event());
		assertFalse(Workbench.page().isPageZoomed());
		tool("Whole Window").notifyListeners(SWT.Selection, new Event());
		assertTrue(Workbench.page().isPageZoomed());
		Terminals.closeAll();
		assertFalse(Workbench.page().isPageZoomed(), "the empty view keeps the window");
	}

	private static ToolItem tool(String label) {
		Supplier<Optional<ToolItem>> tool = () -> Workbench.all(ToolBar.class, Workbench.window().getShell()).stream()
				.filter(ToolBar::isVisible).flatMap(bar -> Stream.of(bar.getItems()))
				.filter(item -> item.getText().equals(label)).findFirst();
		Workbench.await(() -> tool.get().isPresent(), "no button " + label);
		return tool.get().get();
	}

	@Test
	void theTutorialsWindowsTypeTogetherAndComeBackAfterALoss() throws Exception {
		Terminals.follow("Commands left, syslog right");
		assertTrue(Workbench.until(() -> Terminals.shown().size() == 4));
		for (int shell : new int[] { 2, 0 }) {
			Terminals.focus(shell);
			Terminals.shows("$");
		}
		Clicks.run(Terminals.COMMAND + "together");
		Keys.type("echo $((6*7))");
		Keys.press(SWT.CR);
		Terminals.shows("\n42");
		Terminals.focus(2);
		Terminals.shows("\n42");
		Clicks.run(Terminals.COMMAND + "togetherHere");
		Keys.type("echo $((7*9))");
		Keys.press(SWT.CR);
		Terminals.shows("\n63");
		Terminals.focus(0);
		assertTrue(!Terminals.copied().contains("63"), "was typed to after it was alone");
		server.cut();
		Terminals.shows("connection lost");
		assertTrue(Terminals.shows(t -> t.strip().endsWith("$")));
		Keys.type("echo $((8*9))");
		Keys.press(SWT.CR);
		Terminals.shows("\n72");
	}

	@Test
	void aLayoutThatCameWithTheProjectRunsNothingBeforeItIsAccepted() throws Exception {
		IFile design = ActiveDesign.in(Workbench.page()).flatMap(OpenDesign::file).orElseThrow();
		new ProjectScope(design.getProject()).getNode("org.clusterwright.remote.ui/terminals").put("Theirs", """
				[{"tab":"Theirs","columns":[{"node":"an-node01"},{"node":"an-node02","title":"look","command":"echo $((6*7)); exec cat"}]}]""");
		Workbench.page().hideView(view);
		view = (TerminalsView) Workbench.page().showView(TerminalsView.ID);
		List<String> asked = Clicks.dialogs(Clicks.button("Cancel"));
		Terminals.follow("Theirs");
		assertEquals(1, asked.size());
		assertTrue(Workbench.look(Link.class, "terminals.open.Theirs").isPresent(), "it was opened");
		Clicks.dialogs(Clicks.button("Run"));
		Terminals.follow("Theirs");
		assertTrue(Workbench.until(() -> Terminals.shown().size() == 2));
		Terminals.focus(1);
		Terminals.shows("42");
	}

	@Test
	void aPasswordGoesOnlyToTerminalsThatAskForOne() throws Exception {
		Terminals.follow("A shell on each node");
		assertTrue(Workbench.until(() -> Terminals.shown().size() == 2));
		Terminals.focus(1);
		Terminals.shows("$");
		Terminals.focus(0);
		Terminals.shows("$");
		Keys.type("read -s -p 'Password: ' x; echo got $x");
		Keys.press(SWT.CR);
		Terminals.shows("\nPassword:");
		Clicks.run(Terminals.COMMAND + "together");
		Clicks.dialogs(Clicks.type("sesame"), Clicks.button("OK"));
		Clicks.run(Terminals.COMMAND + "password");
		Terminals.shows("got sesame");
		Terminals.focus(1);
		assertTrue(!Terminals.copied().contains("sesame"), "was sent to a shell");
	}

	@Test
	void filesOfANodeAreShown() throws Exception {
		Files.writeString(directory.resolve("home/there.conf"), "there\n");
		Terminals.follow("an-node01");
		assertTrue(Workbench.until(() -> Terminals.shown().size() == 1));
		Terminals.focus(0);
		Clicks.run(Terminals.COMMAND + "files");
		Table table = Workbench.find(Table.class, "files.table");
		try {
			assertTrue(Workbench.until(() -> table.getItemCount() > 0), "the home is empty");
			Text location = Workbench.find(Text.class, "files.location");
			location.setText(directory.resolve("home").toString());
			Event enter = new Event();
			enter.detail = SWT.TRAVERSE_RETURN;
			location.notifyListeners(SWT.Traverse, enter);
			assertTrue(Workbench.until(() -> Arrays.stream(table.getItems()).anyMatch(i -> i.getText().equals("there.conf"))));
		} finally {
			table.getShell().close();
		}
	}
}
