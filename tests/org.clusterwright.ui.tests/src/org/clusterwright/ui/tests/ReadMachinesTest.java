package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.clusterwright.ui.wizards.NewDesignWizard;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.PlatformUI;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The wizard reads new machines. */
class ReadMachinesTest {
	private static final Path SCRIPT = Path.of(Workbench.ROOT,
			"testdata/machines/new-machine.sh");

	@TempDir
	Path folder;

	/** Returns when the dialog has closed. */
	private static void read(String addresses, Runnable then) {
		DialogWait.when("the dialog", () -> Workbench.look(Text.class, "newDesign.addresses"), field -> {
			field.setText(addresses);
			field.getShell().getDefaultButton().notifyListeners(SWT.Selection, new Event());
			then.run();
		});
		Workbench.find(Button.class, "newDesign.read").notifyListeners(SWT.Selection, new Event());
	}

	private static void cancelAt(String message) {
		DialogWait.when(message, () -> Workbench.look(Text.class, "newDesign.reading")
				.filter(text -> text.getText().contains(message)), text -> {
					Workbench.picture("read-machines-" + message.charAt(0));
					text.getShell().close();
				});
	}

	private static String shown(String id) {
		return Workbench.find(Text.class, "newDesign." + id).getText();
	}

	@Test
	void theMachinesFillWhatWasNotTyped() throws IOException, InterruptedException {
		Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
		NewDesignWizard wizard = new NewDesignWizard();
		wizard.init(PlatformUI.getWorkbench(), StructuredSelection.EMPTY);
		WizardDialog dialog = new WizardDialog(Workbench.window().getShell(), wizard);
		dialog.setBlockOnOpen(false);
		try (NodeServer server = NodeServer.start(folder);
				ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			for (int number = 1; number <= 2; number++) {
				server.add("m" + number, "ForceCommand sh " + SCRIPT + " "
						+ number + " ID=debian VERSION_ID=12");
			}
			server.configure("*", "ConnectTimeout " + Workbench.PATIENCE_MILLIS / 1000);
			dialog.open();
			Workbench.find(Text.class, "newDesign.node.1.name").setText("mine");

			read("m1 silent:" + silent.getLocalPort(), () -> cancelAt("1 of 2"));
			try (Socket hung = silent.accept()) {
				hung.setSoTimeout(Workbench.PATIENCE_MILLIS);
				// It ends because cancelling has closed the connection.
				hung.getInputStream().readAllBytes();
			}
			read("m1 m1", () -> cancelAt("same machine"));
			assertEquals("example.com", shown("domain"));

			read("m1, ssh://m2", () -> { });
			assertEquals(List.of("example.org", "mine", "new2"),
					List.of(shown("domain"), shown("node.1.name"), shown("node.2.name")));
			dialog.showPage(wizard.getPage("nics"));
			assertEquals("00:00:5E:00:53:24", shown("nic.cluster2.2.mac"));
		} finally {
			List<String> done = Clicks.dialogs(shell -> dialog.getShell() == null
					|| Clicks.button("Discard").test(shell));
			dialog.close();
			Workbench.await(() -> !done.isEmpty(), "the wizard stays open");
		}
	}
}
