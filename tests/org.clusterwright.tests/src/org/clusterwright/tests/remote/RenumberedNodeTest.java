package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.guard.LoginsRemain;
import org.clusterwright.apply.nodes.NoAnswer;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.nodes.SshShell;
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

	/** The server's key becomes known by the first of the host's names. */
	private static void learnKey(SshHost host) throws IOException {
		try (SshConnection connection = new SshConnection(host, SshQuestions.NOBODY)) {
			connection.connect();
		}
	}

	private static Shells shells(SshHost host) throws IOException {
		Shells shells = new Shells(_ -> new SshShell(host, SshQuestions.NOBODY, Optional::empty));
		shells.add(DesignNode.of(Designs.effective("cluster c { node n1 }")).getFirst());
		return shells;
	}

	private static SshHost atOldAddress(Sshd sshd, String newKeys) throws IOException {
		sshd.host("n1", "StrictHostKeyChecking " + newKeys);
		return SshHost.of("n1", new SshHost.Known(Optional.empty(), "root"),
				SshConfig.of(sshd.home().resolve(".ssh/config"), sshd.home()).with(Map.of("HostName", OLD)));
	}

	@Test
	void everyShellFollowsTheNode() throws Exception {
		try (Sshd sshd = Sshd.start(directory)) {
			learnKey(atOldAddress(sshd, "accept-new").movedTo(NEW));
			try (Shells shells = shells(atOldAddress(sshd, "yes"))) {
				assertThrows(NoAnswer.class, () -> shells.query("n1", "true"));
				shells.alsoTry("n1", NEW);
				assertEquals(NEW + "\n", shells.query("n1", LoginsRemain.SHOW_SERVER).output());
				try (NodeShell another = shells.openAnother("n1")) {
					assertEquals(0, another.run("true", Shells.QUERY, _ -> { }).exit());
				}
			}
		}
	}

	@Test
	void anotherMachineThatIsKnownAtTheNewAddressIsNotTakenForTheNode() throws Exception {
		try (Sshd sshd = Sshd.start(directory)) {
			learnKey(sshd.host("other", "StrictHostKeyChecking accept-new"));
			try (Shells shells = shells(atOldAddress(sshd, "yes"))) {
				shells.alsoTry("n1", NEW);
				IOException failure = assertThrows(IOException.class, () -> shells.query("n1", "true"));
				assertFalse(failure instanceof NoAnswer, failure::getMessage);
			}
		}
	}
}
