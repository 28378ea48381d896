package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.clusterwright.tests.remote.Sshd;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command "console" through a real sshd. The stand-in for virsh prints what virsh 9.0.0 has printed. */
@StartsPrograms
class ConsoleTest {
	private static final String SERIAL = "<console type='pty' tty='/dev/pts/0'/>";
	private static final String GRAPHICS = "<graphics type='%s' port='%d' autoport='yes' listen='0.0.0.0'/>";

	@TempDir
	static Path directory;
	private static Sshd one;
	private static Sshd two;

	@BeforeAll
	static void startNodes() throws Exception {
		Path definition = Files.writeString(directory.resolve("web.xml"), "<domain>\n  <name>web 01</name>\n</domain>");
		one = node("n1", definition, "yes");
		two = node("n2", definition, "no");
		Files.writeString(directory.resolve("d.cluster"), """
				cluster c {
				    stack debian12
				    node n1 id 1
				    node n2 id 2
				    guest web
				    primitive res_web VirtualDomain { params config="%s" }
				}
				""".formatted(definition));
		Files.writeString(directory.resolve("config"), """
				Host n1
				Port %d
				Host n2
				Port %d
				Host *
				HostName 127.0.0.1
				User %s
				IdentityAgent none
				StrictHostKeyChecking accept-new
				IdentityFile %4$s/.ssh/id_ed25519
				UserKnownHostsFile %4$s/known
				""".formatted(one.port, two.port, System.getProperty("user.name"), one.home()) + Sshd.PATIENT);
	}

	private static Sshd node(String name, Path definition, String forwarding) throws Exception {
		script(name + "/crm_resource", "[ \"$2 $4\" = 'by_hand config' ] && echo " + definition);
		script(name + "/sudo", "shift; exec \"$@\"");
		return Sshd.start(directory, "AllowTcpForwarding " + forwarding, "ForceCommand PATH="
				+ directory.resolve(name) + ":$PATH; eval \"$SSH_ORIGINAL_COMMAND\"");
	}

	@AfterAll
	static void stopNodes() {
		Stream.of(one, two).flatMap(Stream::ofNullable).forEach(Sshd::close);
	}

	@BeforeEach
	void stopGuestsAndRemoveViewers() throws IOException {
		script("n1/virsh", "");
		script("n2/virsh", "");
		Files.deleteIfExists(directory.resolve("remote-viewer"));
		Files.deleteIfExists(directory.resolve("vncviewer"));
	}

	private static void script(String name, String text) throws IOException {
		Files.createDirectories(directory.resolve(name).getParent());
		assertTrue(Files.writeString(directory.resolve(name), "#!/bin/bash\n" + text).toFile().setExecutable(true));
	}

	private static void guest(String node, String state, String devices) throws IOException {
		script(node + "/virsh", """
				case "$4 $6" in
				'list ') echo 'web 01' ;;
				'domstate web 01') echo %s ;;
				'dumpxml web 01') echo "<domain type='qemu' id='1'><devices>%s</devices></domain>" ;;
				esac
				""".formatted(state, devices));
	}

	private static void assertConsole(int exit, String text, String words) {
		CommandLine run = CommandLine.with(Map.of("PATH", directory.toString()), "", Stream.concat(
				Stream.of("console", "-F", directory + "/config", directory + "/d.cluster"),
				Stream.of(words.split(" "))).toArray(String[]::new));
		assertTrue((run.out() + run.err()).contains(text), run.toString());
		assertEquals(exit, run.exit(), run.toString());
	}

	@Test
	void theDesignOrTheRunningCibLeadsToTheNameInLibvirt() throws IOException {
		guest("n1", "paused", SERIAL);
		guest("n2", "running", SERIAL);
		assertConsole(0, "on n2: virsh --connect 'qemu:///system' console --domain 'web 01'", "res_web --dry-run");
		assertConsole(0, "\"domain\": \"web 01\"", "by_hand --dry-run --json");
	}

	@Test
	void aStoppedUnknownOrDoubledGuestIsRefused() throws IOException {
		assertConsole(1, "\"web is not running on any node. Start it", "web --dry-run --json");
		guest("n1", "running", SERIAL);
		assertConsole(1, "check the name. libvirt runs web 01.", "wbe --dry-run");
		guest("n2", "running", SERIAL);
		assertConsole(1, "is active on n1 and n2", "web --dry-run");
	}

	@Test
	void aNodeThatCannotBeAskedMattersOnlyIfNoOtherRunsTheGuest() throws IOException {
		script("n1/virsh", "echo 'error: failed to connect to the hypervisor' >&2; exit 1");
		assertConsole(2, "sudo there:\nn1: error: failed to connect", "web --dry-run");
		guest("n2", "paused", SERIAL);
		assertConsole(0, "web is paused on n2", "web --dry-run");
	}

	@Test
	void devicesThatCannotBeOpenedAreRefused() throws IOException {
		guest("n1", "running", "<console type='file'/><graphics type='spice'><listen type='none'/></graphics>");
		assertConsole(1, "has no serial console", "web --dry-run");
		assertConsole(1, "has no VNC or SPICE screen", "web --screen");
	}

	@Test
	void aMissingViewerAFailedOneAndARefusedTunnelAreNamed() throws IOException {
		script("vncviewer", "echo \"no display for $1\"; exit 1");
		guest("n1", "running", GRAPHICS.formatted("spice", two.port));
		assertConsole(1, "Install the package virt-viewer", "web --screen");
		guest("n1", "running", GRAPHICS.formatted("vnc", two.port));
		assertConsole(2, "vncviewer failed with exit code 1: no display for 127.0.0.1::", "web --screen");
		guest("n2", "running", GRAPHICS.formatted("vnc", two.port));
		script("n1/virsh", "");
		assertConsole(2, "Check AllowTcpForwarding", "web --screen");
	}

	@Test
	void theTunnelIsOnOneLoopbackAddressAndEndsWithTheViewer() throws IOException {
		// The other sshd stands in for the screen: it also speaks first.
		guest("n1", "running", GRAPHICS.formatted("spice", two.port));
		script("remote-viewer", """
				port=${2#spice://127.0.0.1:}
				printf %s "$port" > "$0.port"
				[ "$(head -c 4 < /dev/tcp/127.0.0.1/$port)" = SSH- ] && ! (: < /dev/tcp/127.0.0.2/$port)
				""");
		assertConsole(0, "spice at 127.0.0.1 port " + two.port, "web --screen");
		int port = Integer.parseInt(Files.readString(directory.resolve("remote-viewer.port")));
		// Linux keeps a closed socket listening until the thread that waits in accept() has run again.
		Wait.until("the tunnel's port is free", () -> isFree(port));
	}

	@Test
	void theTunnelAdmitsNoOtherAccount() throws IOException {
		Tool.require("setpriv");
		assumeTrue(Tool.run(directory, "setpriv", "--reuid=65534", "true").exit() == 0, "this needs root");
		guest("n1", "running", GRAPHICS.formatted("vnc", two.port));
		script("remote-viewer", """
				look="head -c 4 < /dev/tcp/127.0.0.1/${2#vnc://127.0.0.1:}"
				[ "$(setpriv --reuid=65534 bash -c "$look && echo closed")" = closed ] || exit
				[ "$(bash -c "$look")" = SSH- ]
				""");
		assertConsole(0, "vnc at 127.0.0.1 port " + two.port, "web --screen");
	}

	/** It binds rather than connects, because a connection could itself end a tunnel that was left open. */
	private static boolean isFree(int port) throws IOException {
		try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
			return socket.isBound();
		} catch (BindException e) {
			return false;
		}
	}

	@Test
	void wrongUseIsRefused() {
		assertConsole(2, "and a guest", "--screen");
		assertConsole(2, "--json needs --dry-run", "web --json");
		if (System.console() == null) {
			assertConsole(2, "needs a terminal", "web");
		}
	}
}
