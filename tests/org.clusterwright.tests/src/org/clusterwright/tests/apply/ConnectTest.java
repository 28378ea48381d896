package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands with {@code ssh://} in place of a design, on two hosts with real SSH and sudo. */
@StartsPrograms
class ConnectTest {
	/** It has no fencing, which is an error in a design. */
	private static final String SET_UP = """
			cat > /etc/cluster/cluster.conf << END
			<cluster name="an-clusterA" config_version="1"><cman two_node="1" expected_votes="1"/><clusternodes>
			<clusternode name="one.example.com" nodeid="1"/><clusternode name="two.example.com" nodeid="2"/>
			</clusternodes><rm><service name="web"><ip address="192.168.10.50"/></service></rm></cluster>
			END
			sed -i 's/an-node01.alteeve/one.example/; s/an-node02.alteeve/two.example/' /etc/cluster/cman_tool-*
			sed -i 's/^Cluster Name: .*/Cluster Name: an-clusterA/' /etc/cluster/cman_tool-status
			[ "$(hostname)" = two.example.com ] ||
			sed -i /usr/local/bin/clustat \\
				-e '/<nodes>/a print "<node name=\\\\"two.example.com\\\\" state=\\\\"1\\\\" rgmanager=\\\\"1\\\\"/>"'
			chmod 600 /etc/cluster/cman_tool-* /etc/cluster/cluster.conf
			echo "$(LC_ALL=C date '+%b %e %T') $(hostname) fenced[1]: for root only" > /var/lib/messages
			mount -t tmpfs -o mode=700 tmpfs /var/log
			cp /var/lib/messages /var/log
			""";

	@TempDir
	Path directory;
	private CmanHosts hosts;

	@BeforeEach
	void build() throws IOException, InterruptedException {
		hosts = new CmanHosts(directory, "one", "two");
		Files.writeString(hosts.version(), "1");
		Stream.of("one", "two").forEach(node -> hosts.run(node, SET_UP));
	}

	@AfterEach
	void stop() {
		if (hosts != null) {
			hosts.close();
		}
	}

	private Cli run(String... words) {
		return Cli.run(Stream.concat(Stream.of(words), Stream.of("-F", hosts.config().toString()))
				.toArray(String[]::new));
	}

	private String passwordFile(String name, String password) throws IOException {
		Path file = Files.createFile(directory.resolve(name),
				PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
		return Files.writeString(file, password + "\n").toString();
	}

	@Test
	void oneAddressIsEnoughAlsoThroughSudoWithAPassword() throws IOException {
		String address = "ssh://administrator@one";
		String right = "--password-file=" + passwordFile("right", CmanHosts.SUDO_PASSWORD);
		Cli status = run("status", address, right).assertSays("2 of 2 nodes in the cluster");
		assertFalse(status.out().matches("(?is).*(design|drift|could not be read).*"), status.out());
		run("logs", address, right).assertExit(0).assertSays("one.example.com fenced")
				.assertSays("two.example.com fenced");
		run("validate", address, right).assertExit(1).assertSays(address + ":");
		String design = directory.resolve("site.cluster").toString();
		run("import", address, "-o", design, right).assertExit(0);
		assertTrue(Files.readString(Path.of(design)).contains("administrator@two"));
		run("what-if", address, "--list", right).assertSays("two");
		run("operate", address, "disable", "web", "--yes", right).assertExit(0).assertSays("web is disabled.");

		Path page = directory.resolve("case.html");
		run("support", address, "-o", page.toString(), right).assertExit(0);
		String html = Files.readString(page);
		assertTrue(html.contains("2 of 2 nodes in the cluster") && html.contains("cluster.conf (one, two)"), html);
		assertFalse(html.contains("Drift") || html.contains("pass word"), html);

		run("status", address, "--password-file", passwordFile("wrong", "guess")).assertExit(2)
				.assertSays("sudo on one refuses administrator")
				.assertSays("administrator may not read the cluster's configuration on one");
	}

	@Test
	void aMemberThatCannotBeReadDoesNotPreventLooking() {
		hosts.run("two", "echo '192.0.2.7 only-on-two' >> /etc/hosts");
		run("import", "ssh://one").assertExit(0).assertSays("only-on-two");
		run("plan", "ssh://one").assertExit(2).assertSays("clusterwright import ssh://one -o");

		hosts.run("two", "sed -i s/an-clusterA/other/ /etc/cluster/cluster.conf");
		Cli other = run("import", "ssh://one").assertExit(0).assertSays("belongs to the cluster other, not to");
		assertFalse(other.out().contains("only-on-two"), other.out());

		hosts.run("two", "rm /etc/cluster/cluster.conf");
		Cli none = run("status", "ssh://two").assertExit(2).assertSays("two has no cluster");
		assertEquals(1, none.err().lines().count(), none.err());

		// The others still count it as a member, so the failover answer is unknown.
		hosts.run("two", "rm /etc/cluster/id_ed25519.pub");
		run("status", "ssh://one").assertExit(2).assertSays("Unknown.").assertSays("two is not connected");
		run("operate", "ssh://one").assertExit(0).assertSays("web");
	}
}
