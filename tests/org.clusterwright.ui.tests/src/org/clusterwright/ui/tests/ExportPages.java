package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.DesignServices;
import org.eclipse.jface.wizard.IWizardPage;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.handlers.IHandlerService;

/** Works the Export Bundles wizard as a user does. */
final class ExportPages {
	static final String FIRST = "No, this is a first installation";
	static final String CHANGE = "Yes, export the change from what it runs, and the way back";
	static final String DESIGN = """
			cluster c version 1 {
			stack debian12
			domain example.com
			network lan 192.0.2.0/24 on nic eno1 cluster
			fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc  lanplus yes }
			node n1 id 1 { nic eno1  bmc 192.0.2.101  method bmc { call bmc delay 5s } }
			node n2 id 2 { nic eno1  bmc 192.0.2.102  method bmc { call bmc } }
			service web { start ip 192.0.2.50/24 }
			}
			""";

	private ExportPages() {
	}

	static void start() throws Exception {
		PlatformUI.getWorkbench().getService(IHandlerService.class)
				.executeCommand("org.clusterwright.ui.exportBundles", null);
		Workbench.await(() -> Workbench.look(Text.class, "export.directory").isPresent(), "no wizard");
	}

	static WizardDialog dialog() {
		return (WizardDialog) field("export.directory").getShell().getData();
	}

	static Text field(String id) {
		return Workbench.find(Text.class, id);
	}

	static Button button(String text) {
		return Workbench.all(Button.class, dialog().getShell()).stream()
				.filter(button -> button.getText().replace("&", "").equals(text)).findFirst().orElseThrow();
	}

	static void press(String text) {
		Button button = button(text);
		Workbench.await(button::isEnabled, text + " stays disabled");
		if ((button.getStyle() & SWT.RADIO) != 0) {
			for (Control sibling : button.getParent().getChildren()) {
				if (sibling instanceof Button other && (other.getStyle() & SWT.RADIO) != 0) {
					other.setSelection(other == button);
				}
			}
		}
		button.notifyListeners(SWT.Selection, new Event());
	}

	static void next() {
		press("Next >");
	}

	/** Goes on to the packing list, and waits until it has been read. */
	static void toPackingList() {
		while (dialog().getCurrentPage().getNextPage() != null) {
			IWizardPage page = dialog().getCurrentPage();
			next();
			assertNotSame(page, dialog().getCurrentPage(), page.getErrorMessage());
		}
		Workbench.await(() -> button("Finish").isEnabled() || anyway().isVisible(), "the packing list is never read");
	}

	static Button anyway() {
		return Workbench.look(Button.class, "export.anyway").orElseThrow();
	}

	/** Goes on until Finish can be pressed, without collecting. */
	static void toFinish() {
		toPackingList();
		anyway().setSelection(true);
		anyway().notifyListeners(SWT.Selection, new Event());
	}

	/** Each item's name and state. */
	static List<String> rows() {
		return Stream.of(Workbench.find(Table.class, "export.packing").getItems())
				.map(row -> row.getText(1) + ": " + row.getText(3)).toList();
	}

	static String advice() {
		return Workbench.find(StyledText.class, "export.packing.advice").getText();
	}

	static void awaitMessage(String words) {
		Workbench.await(() -> String.valueOf(dialog().getCurrentPage().getMessage()).contains(words),
				() -> dialog().getCurrentPage().getErrorMessage() + "\n" + advice());
	}

	/** Finishes, and returns what the last page says. */
	static String finish() {
		toFinish();
		press("Finish");
		Workbench.await(() -> Workbench.look(StyledText.class, "exported.lacks").isPresent(), "nothing was exported");
		StyledText notes = Workbench.find(StyledText.class, "exported.lacks");
		String said = notes.getText() + "\n" + Workbench.find(Label.class, "exported.next").getText();
		notes.getShell().close();
		return said;
	}

	static void closeAll() {
		for (Shell shell : Display.getCurrent().getShells()) {
			if (!shell.isDisposed() && shell.getParent() != null) {
				shell.close();
			}
		}
		Workbench.closeEditors();
	}

	/** Makes a signed repository with the packages of {@link #DESIGN} and memcached, and returns its sources file. */
	static Path mirror(Path folder) throws Exception {
		assumeTrue("true".equals(System.getenv("CI")) || Files.exists(Path.of("/usr/bin/apt-ftparchive")),
				"apt-ftparchive is not installed");
		List<String> command = new ArrayList<>(List.of("sh", Workbench.ROOT + "/testdata/offline/mirror.sh", "deb"));
		Stacks.effective(DesignServices.language().validate(DESIGN).root().orElseThrow()).packages()
				.forEach(required -> command.add(required.name()));
		ProcessBuilder builder = new ProcessBuilder(command).directory(Files.createDirectories(folder).toFile());
		assertEquals(0, builder.inheritIO().start().waitFor());
		return folder.resolve("sources");
	}
}
