package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterwright.remote.ui.runbook.RunbookView;
import org.clusterwright.remote.ui.terminal.TerminalsView;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.ui.IViewPart;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runbook commands on two hosts, where drbdadm is a stand-in that only records its calls. */
class RunbookViewTest {
	@TempDir
	Path directory;

	@AfterEach
	void close() throws Exception {
		IViewPart terminals = Workbench.page().showView(TerminalsView.ID);
		Terminals.closeAll();
		Workbench.page().hideView(terminals);
		Workbench.page().hideView(Workbench.page().findView(RunbookView.ID));
		Workbench.forgetDesign();
	}

	@Test
	void commandsReachOnlyTheirNodesAndDestructiveOnesAreConfirmed() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			server.add("an-node01");
			server.add("an-node02");
			Files.writeString(directory.resolve("home/.bash_profile"), "PS1='$ '\ndrbdadm() { echo \"$1\" >> ~/$NODE; echo \"did $1\"; }\n"
					+ "sh() { case $1 in steps/30-*) drbdadm create-md ;; *) command sh \"$@\" ;; esac; }\n");
			Workbench.open(Workbench.tutorial("runbook"));
			Workbench.page().showView(RunbookView.ID);
			choose("runbook.chapter", "DRBD");
			assertEquals(List.of("an-node01..."), select("First start", "drbdadm -- --clear-bitmap"));
			assertEquals(List.of("Both Nodes", "an-node01", "an-node02"), select("Check the configuration", "drbdadm dump"));
			press(0);
			assertTrue(Workbench.until(() -> text().getText().contains("sent to an-node01, an-node02")));
			for (int shell = 0; shell < 2; shell++) {
				Terminals.focus(shell);
				Terminals.shows("did dump\n$");
			}

			Clicks.run(Terminals.COMMAND + "together");
			assertEquals(List.of("an-node01...", "an-node02..."), select("Create the metadata", "sh steps/30-drbd-create-md.sh"));
			Clicks.dialogs(Clicks.button("Cancel"));
			press(0);
			Clicks.dialogs(Clicks.button("Run on an-node02"));
			press(1);
			Terminals.focus(1);
			Terminals.shows("did create-md\n$");

			assertAStopIsOnlyTyped();
			choose("runbook.chapter", "DRBD");
			select("Create the metadata", "sh steps/30-drbd-create-md.sh");

			Terminals.focus(0);
			Keys.type("half");
			Terminals.shows("$ half");
			// The broadcast adds to the line that nobody has entered.
			Terminals.focus(1);
			Terminals.shows("$ /etc/init.d/cman stophalf");
			List<String> dialogs = Clicks.dialogs(Clicks.button("Run on an-node01"), Clicks.button("OK"));
			press(0);
			assertEquals(List.of("Run This Command?", "Command Not Sent"), dialogs);
			assertEquals("dump\n", Files.readString(directory.resolve("home/an-node01")));
			assertEquals("dump\ncreate-md\n", Files.readString(directory.resolve("home/an-node02")));
		}
	}

	/** The nodes of this test are this machine, which has no such init script. */
	private static void assertAStopIsOnlyTyped() {
		choose("runbook.chapter", "Planned work");
		List<String> buttons = select("Take a node out", "/etc/init.d/cman stop");
		assertTrue(buttons.contains("an-node02..."), buttons::toString);
		Clicks.dialogs(Clicks.button("Type on an-node02"));
		press(buttons.indexOf("an-node02..."));
		Terminals.focus(1);
		Terminals.shows("$ /etc/init.d/cman stop");
	}

	private static void choose(String id, String item) {
		Combo combo = Workbench.find(Combo.class, id);
		assertTrue(Workbench.until(() -> combo.indexOf(item) >= 0), item);
		combo.select(combo.indexOf(item));
		combo.notifyListeners(SWT.Selection, new Event());
	}

	/** Selects a command and returns the buttons on offer. */
	private static List<String> select(String section, String command) {
		choose("runbook.section", section);
		text().setSelection(text().getText().indexOf("\n" + command) + 1);
		return buttons().stream().map(Button::getText).toList();
	}

	private static StyledText text() {
		return Workbench.find(StyledText.class, "runbook.text");
	}

	private static List<Button> buttons() {
		return Workbench.all(Button.class, Workbench.find(Composite.class, "runbook.send"));
	}

	private static void press(int button) {
		buttons().get(button).notifyListeners(SWT.Selection, new Event());
	}
}
