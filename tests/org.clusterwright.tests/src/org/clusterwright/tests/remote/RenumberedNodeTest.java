package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.guard.LoginsRemain;
import org.clusterwright.apply.nodes.NoAnswer;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.remote.HostKey;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has left its old address is found at its new one, if it shows the key that it had. */
@StartsPrograms
class RenumberedNodeTest {
	private static final String OLD = "127.0.0.3";
	private static final String NEW = "127.0.0.1";

	@TempDir
	Path directory;

	@BeforeEach
	void requireRoot() {
		Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "scripts run as root");
	}

	private static HostKey key(SshHost host) throws IOException {
		try (SshConnection connection = new SshConnection(host, SshQuestions.NOBODY)) {
			connection.connect();
			return connection.hostKey().orElseThrow();
		}
	}

	private static SshHost atOldAddress(Sshd sshd, String newKeys) throws IOException {
		sshd.host("n1", "StrictHostKeyChecking " + newKeys);
		return SshHost.of("n1", new SshHost.Known(Optional.empty(), "root"),
				SshConfig.of(sshd.home().resolve(".ssh/config"), sshd.home()).with(Map.of("HostName", OLD)));
	}

	private static SshShell shell(SshHost host) {
		return new SshShell(host, SshQuestions.NOBODY, Optional::empty);
	}

	@Test
	void everyShellFollowsTheNodeAndItsKeyIsNoted() throws Exception {
		try (Sshd sshd = Sshd.start(directory)) {
			// The first shell is at the server's real address. Later ones find nothing at theirs.
			List<SshHost> hosts = new ArrayList<>(List.of(sshd.host("n1", "StrictHostKeyChecking accept-new",
					"UserKnownHostsFile /dev/null"), atOldAddress(sshd, "yes")));
			try (Shells shells = new Shells(_ -> shell(hosts.removeFirst()))) {
				shells.add(DesignNode.of(Designs.effective("cluster c { node n1 }")).getFirst());
				String path = shells.query("n1", LoginsRemain.SHOW).output();
				assertEquals(List.of(NEW), LoginsRemain.values(path, "server"));
				assertEquals(List.of(String.valueOf(sshd.port)), LoginsRemain.values(path, "port"));
				assertFalse(shells.follow("n1", NEW, 22, NEW), "a tunnel has another port");
				assertFalse(shells.follow("n1", OLD, sshd.port, NEW), "a router has another address");
				assertTrue(shells.follow("n1", NEW, sshd.port, NEW));
				try (NodeShell another = shells.openAnother("n1")) {
					assertEquals(0, another.run("true", Shells.QUERY, _ -> { }).exit());
				}
			}
			assertEquals("ssh-ed25519", key(sshd.host("n1", "StrictHostKeyChecking yes")).type());
		}
	}

	@Test
	void anotherMachineAtTheNewAddressIsRefusedWhateverTheConfigurationTrusts() throws Exception {
		try (Sshd node = Sshd.start(directory); Sshd other = Sshd.start(directory)) {
			HostKey own = key(node.host("n1", "StrictHostKeyChecking no"));
			key(other.host("n1", "StrictHostKeyChecking no"));
			try (SshShell shell = shell(atOldAddress(other, "no"))) {
				assertThrows(NoAnswer.class, () -> shell.run("true", Shells.QUERY, _ -> { }));
				shell.alsoTry(NEW, own);
				String failure = assertThrows(IOException.class, () -> shell.run("true", Shells.QUERY, _ -> { }))
						.getMessage();
				assertTrue(failure.startsWith("another machine answers"), failure);
			}
		}
	}

	@Test
	void itsPasswordIsNotAskedAgain() throws Exception {
		try (Sshd sshd = Sshd.start(directory)) {
			SshHost old = atOldAddress(sshd, "yes");
			assertEquals("root@" + OLD + ":" + sshd.port, old.movedTo(NEW, new HostKey("")).account());
		}
	}
}
