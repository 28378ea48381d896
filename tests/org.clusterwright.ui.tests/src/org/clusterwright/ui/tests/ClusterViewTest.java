package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.clusterwright.remote.ui.cluster.ClusterView;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.status.live.LiveCluster;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The running nodes of the tutorial's design, all played by a real sshd. */
class ClusterViewTest {
	private static final String COMMAND = "org.clusterwright.remote.ui.";

	@TempDir
	Path directory;

	@AfterEach
	void leave() throws Exception {
		LiveClusters.all().forEach(LiveCluster::disconnect);
		Workbench.page().hideView(Workbench.page().findView(ClusterView.ID));
		Workbench.forgetDesign();
	}

	private static Table nodes() {
		return Workbench.find(Table.class, "cluster.nodes");
	}

	/** A column of the table. */
	private static List<String> column(String title) {
		int column = IntStream.range(0, nodes().getColumnCount()).filter(i -> nodes().getColumn(i).getText().equals(title)).findFirst().orElseThrow();
		return Arrays.stream(nodes().getItems()).map(i -> i.getText(column)).toList();
	}

	private static String detail() {
		return Workbench.find(Text.class, "cluster.detail").getText();
	}

	private static void awaitDetail(String text) {
		assertTrue(Workbench.until(() -> detail().contains(text)), ClusterViewTest::detail);
	}

	private static void awaitStates(String both) {
		awaitStates(both, both);
	}

	/** Takes regular expressions. */
	private static void awaitStates(String first, String second) {
		assertTrue(Workbench.until(() -> String.join("\n", column("State")).matches(first + "\n" + second)), () -> column("State") + " " + detail());
	}

	private static void open(String project) throws Exception {
		Workbench.open(Workbench.tutorial(project));
		Workbench.page().showView(ClusterView.ID);
		awaitStates("Not connected");
	}

	@Test
	void nodesAreConnectedAndComeBack() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			open("connected");
			assertEquals(List.of("an-node01", "an-node02"), column("Node"));
			Clicks.run(COMMAND + "connectAll");
			awaitStates("Connected");
			assertTrue(column("Latency").stream().allMatch(l -> l.endsWith(" ms") || l.endsWith(" s")), column("Latency").toString());
			Workbench.closeEditors();
			server.cut();
			assertTrue(Workbench.until(() -> column("State").stream().anyMatch(s -> s.startsWith("Not connected, retrying"))), column("State").toString());
			awaitStates("Connected");
			Clicks.run(COMMAND + "disconnectAll");
			awaitStates("Not connected");
		}
	}

	@Test
	void aChangedKeyIsReplacedOnlyOnPurpose() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			Path known = directory.resolve("home/.ssh/known_hosts");
			String right = Files.readString(known);
			String wrong = right.split(" ")[0] + " " + Files.readString(directory.resolve("home/.ssh/id_ed25519.pub"));
			Files.writeString(known, wrong);
			open("changed");
			Clicks.run(COMMAND + "connectAll");
			awaitStates("Host key changed");
			List<String> done = Clicks.dialogs(shells -> !shells.isEmpty() && !Workbench.find(Text.class, "changed.known").getText().split("\n")[0].equals(Workbench.find(Text.class, "changed.now").getText())
					&& shells.stream().flatMap(s -> Workbench.all(Button.class, s).stream()).filter(b -> b.getText().startsWith("&Replace")).noneMatch(Button::isEnabled), shells -> {
						Button compared = Workbench.find(Button.class, "changed.compared");
						compared.setSelection(true);
						compared.notifyListeners(SWT.Selection, new Event());
						return true;
					}, Clicks.button("Replace Known Key and Connect"));
			Clicks.press("cluster.step");
			assertEquals(3, done.size());
			assertTrue(Workbench.until(() -> column("State").get(0).equals("Connected")), column("State").toString());
			assertFalse(Files.readString(known).contains(wrong.strip()));
		}
	}

	@Test
	void aWrongPasswordIsAskedForAgain() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			server.addWithPassword("an-node01", "sesame");
			open("password");
			List<String> asked = Clicks.dialogs(Clicks.type("wrong"), Clicks.button("OK"), Clicks.type("sesame"), Clicks.button("OK"));
			Clicks.run(COMMAND + "connectAll");
			awaitStates("Connected");
			assertEquals(Collections.nCopies(4, "SITE: Log In to an-node01"), asked);
		}
	}

	@Test
	void theAgentLogsInThroughAJumpHost() throws Exception {
		Path socket = directory.resolve("agent");
		Process agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString()).start();
		try (NodeServer server = NodeServer.start(directory)) {
			assertTrue(Workbench.until(() -> Files.exists(socket)));
			NodeServer.run("env", "SSH_AUTH_SOCK=" + socket, "ssh-add", server.key().toString());
			Files.delete(server.key());
			server.add("gateway");
			server.configure("*", "IdentityAgent " + socket);
			server.configure("an-node02", "ProxyJump gateway");
			open("agent");
			Clicks.run(COMMAND + "connectAll");
			awaitStates("Connected");
			server.stop("gateway");
			awaitStates("Connected", "Not connected, retrying.*");
		} finally {
			agent.destroy();
		}
	}

	@Test
	void legacyAlgorithmsNeedPermissionAndShowAWarning() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			server.add("an-node01", "KexAlgorithms diffie-hellman-group14-sha1", "Ciphers aes128-cbc", "MACs hmac-sha1");
			open("legacy");
			Clicks.run(COMMAND + "connectAll");
			awaitDetail("Host Settings");
			Clicks.dialogs(shells -> Workbench.look(Button.class, "host.el6").map(allow -> {
				allow.setSelection(true);
				allow.notifyListeners(SWT.Selection, new Event());
				return true;
			}).orElse(false), Clicks.button("OK"));
			Clicks.press("cluster.step");
			awaitStates("Connected");
			awaitDetail("offers nothing better than diffie-hellman-group14-sha1");
		}
	}

	@Test
	void aSilentHostHoldsUpNoOtherAndCanBeCancelled() throws Exception {
		try (NodeServer server = NodeServer.start(directory); ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
			server.configure("an-node01", "Port " + silent.getLocalPort(), "ConnectTimeout 300");
			open("mutehost");
			Clicks.run(COMMAND + "connectAll");
			awaitStates("Connecting", "Connected");
			Clicks.press("cluster.step");
			awaitStates("Not connected", "Connected");
		}
	}

	@Test
	void aNewKeyIsAskedAbout() throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			Path known = directory.resolve("home/.ssh/known_hosts");
			String right = Files.readString(known);
			Files.delete(known);
			open("asked");
			List<String> done = Clicks.dialogs(Clicks.button("Do Not Connect"), Clicks.button("Do Not Connect"));
			Clicks.run(COMMAND + "connectAll");
			awaitStates("Host key not accepted");
			assertEquals(List.of("Unknown Host Key", "Unknown Host Key"), done);
			assertFalse(Files.exists(known));
			Clicks.dialogs(Clicks.button("Trust This Key"));
			Clicks.press("cluster.step");
			assertTrue(Workbench.until(() -> column("State").get(0).equals("Connected")), column("State").toString());
			assertEquals(Arrays.asList(right.split(" ")).subList(0, 3), Arrays.asList(Files.readString(known).strip().split(" ")));
		}
	}
}
