package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.ActiveDesign;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.handlers.IHandlerService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connect to a Cluster: from one address to the running cluster, and on to a design that reaches the same nodes. */
class ConnectDialogTest {
	@TempDir
	Path directory;

	@AfterEach
	void leave() throws Exception {
		Workbench.look(Text.class, "connect.address").ifPresent(address -> address.getShell().close());
		Workbench.forgetDesign();
	}

	private static void connect(String address) {
		Workbench.find(Text.class, "connect.address").setText(address);
		press(Workbench.find(Button.class, "connect.connect"));
	}

	private static void press(Button button) {
		button.notifyListeners(SWT.Selection, new Event());
	}

	private static void awaitMessage(String part) {
		Label message = Workbench.find(Label.class, "connect.message");
		Workbench.await(() -> message.getText().contains(part), message::getText);
	}

	@Test
	void oneAddressShowsTheClusterWhichCanBeKept() throws Exception {
		try (NodeServer server = NodeServer.start(directory);
				ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			ReplayedNodes nodes = new ReplayedNodes(server, directory);
			nodes.add("an-node01.alteeve.com", "an-node01");
			nodes.add("an-node02.alteeve.com", "an-node02");
			nodes.serveEtc(Path.of("../../testdata/clusterconf/tutorial/expected/all/etc").toRealPath());
			Workbench.window().getService(IHandlerService.class)
					.executeCommand("org.clusterwright.remote.ui.connectToCluster", null);

			connect("127.0.0.1:" + silent.getLocalPort());
			awaitMessage("Logging in to");
			press(Workbench.find(Button.class, "connect.connect"));
			awaitMessage("Canceled");
			assertFalse(Workbench.find(Button.class, "connect.keep").isEnabled());

			connect("an-node01.alteeve.com");
			awaitMessage("2 of 2 nodes in the cluster");
			Shell shell = Workbench.find(Text.class, "connect.address").getShell();
			Tree resources = Workbench.all(Tree.class, shell).getFirst();
			Workbench.await(() -> resources.getItemCount() > 1, "no resources are listed");
			Workbench.await(() -> Workbench.all(StyledText.class, shell).stream()
					.anyMatch(text -> text.getText().contains("come back? Yes.")), "no answer about failover");
			Idle.awaitPaint(shell);
			Workbench.picture("connect");

			Path file = directory.resolve("kept.cluster");
			keep(file);
			assertTrue(shell.isDisposed() && Files.readString(file).contains("an-node02"));
			LiveCluster kept = ActiveDesign.meant(Workbench.page()).flatMap(LiveClusters::of).orElseThrow();
			// The design's short names are not in the SSH configuration.
			assertEquals(List.of(true, true), Stream.of("an-node01", "an-node02")
					.map(node -> kept.login().choices().get(node).port().isPresent()).toList());
		}
	}

	private static void keep(Path file) {
		press(Workbench.find(Button.class, "connect.keep"));
		Workbench.await(() -> Workbench.look(Text.class, "import.target").isPresent(), "the wizard does not open");
		Text target = Workbench.find(Text.class, "import.target");
		WizardDialog wizard = (WizardDialog) target.getShell().getData();
		wizard.showPage(wizard.getCurrentPage().getWizard().getPage("save"));
		target.setText(file.toString());
		Workbench.all(Button.class, target.getShell()).stream()
				.filter(button -> button.getText().replace("&", "").equals("Finish")).findFirst()
				.ifPresent(ConnectDialogTest::press);
	}
}
