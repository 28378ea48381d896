package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.cli.Main;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.handlers.IHandlerService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every command of the command line has a counterpart in the desktop, or a reason why it needs none. */
class CounterpartsTest {
	private static final List<Row> ROWS = List.of(
			command("new", "org.clusterwright.ui.createDesign"),
			command("import", "org.clusterwright.ui.import"),
			command("format", "org.clusterwright.ui.formatDesign"),
			command("migrate", "org.clusterwright.ui.migrate"),
			view("validate", "org.eclipse.ui.views.ProblemView"),
			view("what-if", "org.clusterwright.ui.whatIf"),
			command("practice", "org.clusterwright.remote.ui.practice.start"),
			command("prove", "org.clusterwright.ui.prove"),
			command("generate", "org.clusterwright.ui.generate"),
			view("show", "org.clusterwright.ui.generated"),
			view("diagram", "org.clusterwright.ui.diagram"),
			command("runbook", "org.clusterwright.ui.saveRunbook"),
			command("monitoring", "org.clusterwright.ui.saveAlertRules"),
			command("plan", "org.clusterwright.remote.ui.planChanges"),
			command("apply", "org.clusterwright.remote.ui.planChanges"),
			command("drift", "org.clusterwright.remote.ui.showDrift"),
			view("history", "org.clusterwright.remote.ui.changes"),
			view("rollback", "org.clusterwright.remote.ui.changes"),
			command("backup", "org.clusterwright.remote.ui.backup"),
			command("restore", "org.clusterwright.remote.ui.restore"),
			command("export", "org.clusterwright.ui.exportBundles"),
			command("collect", "org.clusterwright.ui.exportBundles"),
			command("status", "org.clusterwright.remote.ui.openStatus"),
			command("why", "org.clusterwright.remote.ui.showResources"),
			command("logs", "org.clusterwright.remote.ui.openLog"),
			command("operate", "org.clusterwright.remote.ui.showResources"),
			command("ssh", "org.clusterwright.remote.ui.openTerminal"),
			command("console", "org.clusterwright.remote.ui.showResources"),
			command("support", "org.clusterwright.remote.ui.support"),
			none("lsp", "It gives other editors what the desktop's own editor has."),
			none("unseal", "It is for a bundle's next.sh, on a node that has no gpg."),
			none("completion", "It is for a shell."),
			command("help", "org.clusterwright.ui.openHelp"),
			command("explain", "org.clusterwright.ui.focusHelp"),
			none("man", "It is the help in the format of a terminal."),
			command("version", "org.eclipse.ui.help.aboutAction"));

	private enum Sort {
		COMMAND,
		VIEW,
		NONE
	}

	/** @param counterpart the ID of a command or a view, or the reason */
	private record Row(String name, Sort sort, String counterpart) {
	}

	@TempDir
	Path temp;

	private static Row command(String name, String id) {
		return new Row(name, Sort.COMMAND, id);
	}

	private static Row view(String name, String id) {
		return new Row(name, Sort.VIEW, id);
	}

	private static Row none(String name, String reason) {
		return new Row(name, Sort.NONE, reason);
	}

	@AfterEach
	void close() {
		ExportPages.closeAll();
	}

	@Test
	void everyCommandHasOneRow() {
		ByteArrayOutputStream said = new ByteArrayOutputStream();
		Main.run(new String[] {"no-such-command"}, InputStream.nullInputStream(), said, said);
		String text = said.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
		Matcher names = Pattern.compile("the commands are ([a-z0-9, -]+)").matcher(text);
		assertTrue(names.find(), text);
		assertEquals(Stream.of(names.group(1).strip().split(", ")).sorted().toList(),
				ROWS.stream().map(Row::name).sorted().toList());
	}

	@Test
	void everyCounterpartExists() {
		IWorkbench workbench = PlatformUI.getWorkbench();
		List<Row> missing = ROWS.stream().filter(row -> !switch (row.sort()) {
			case COMMAND -> workbench.getService(ICommandService.class).getCommand(row.counterpart()).isDefined();
			case VIEW -> workbench.getViewRegistry().find(row.counterpart()) != null;
			case NONE -> row.counterpart().endsWith(".");
		}).toList();
		assertEquals(List.of(), missing);
	}

	@Test
	void alertRulesAreSaved() throws Exception {
		Workbench.open(Workbench.design("rules", ExportPages.DESIGN));
		answer("monitoring.url", "https://wiki.example.com/c.html");
		answer("saveAs.file", temp.resolve("rules.yml").toString());
		DialogWait.when("the confirmation", () -> Stream.of(Display.getCurrent().getShells())
				.filter(shell -> shell.getData() instanceof MessageDialog).findFirst(), Shell::close);
		execute("org.clusterwright.ui.saveAlertRules");
		assertTrue(Files.readString(temp.resolve("rules.yml")).matches("(?s).*alert:.*wiki.example.com/c.html#.*"));
	}

	@Test
	void theResultsOfAProofAreSavedAndCompared() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.design("proofs", ExportPages.DESIGN));
		execute("org.clusterwright.ui.prove");
		String results = temp.resolve("results.json").toString();
		answer("saveAs.file", results);
		press("prove.save");
		assertTrue(comparedWith(results).startsWith("No result has changed"));
		Workbench.find(Button.class, "prove.save").getShell().close();

		editor.document().set(ExportPages.DESIGN.replace("delay 5s", "delay 40s"));
		execute("org.clusterwright.ui.prove");
		String changes = comparedWith(results);
		assertTrue(changes.contains("failover grows"), changes);
	}

	private static String comparedWith(String file) {
		StringBuilder changes = new StringBuilder();
		DialogWait.when("the comparison", () -> Workbench.look(Text.class, "prove.compare.file"), field -> {
			field.setText(file);
			press("prove.compare.now");
			changes.append(Workbench.find(Text.class, "prove.compare.changes").getText());
			field.getShell().close();
		});
		press("prove.compare");
		return changes.toString();
	}

	private static void answer(String id, String text) {
		DialogWait.when(id, () -> Workbench.look(Text.class, id), field -> {
			field.setText(text);
			field.getShell().getDefaultButton().notifyListeners(SWT.Selection, new Event());
		});
	}

	private static void press(String id) {
		Workbench.find(Button.class, id).notifyListeners(SWT.Selection, new Event());
	}

	private static void execute(String id) throws Exception {
		PlatformUI.getWorkbench().getService(IHandlerService.class).executeCommand(id, null);
	}
}
