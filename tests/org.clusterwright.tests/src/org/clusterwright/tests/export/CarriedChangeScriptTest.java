package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.tests.Shellcheck;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How next.sh finds and starts the program. "releng/bed site" runs it with the real one. */
@StartsPrograms
class CarriedChangeScriptTest {
	private static final String APPLY = "apply /root/n1/an-clusterA.cluster --since /root/n1/back/c.cluster";

	@TempDir
	Path root;
	private SiteNodes site;

	@BeforeEach
	void makeNodes() throws IOException {
		site = new SiteNodes(root, 2);
	}

	private static void assertSays(int exit, String words, Tool.Result result) {
		assertEquals(exit, result.exit(), result.output());
		assertTrue(result.output().replaceAll("\\s+", " ").contains(words), result.output());
	}

	@Test
	void oneCommandFromTheMediumRunsApplyAndTheNextNeedsNoMedium() throws IOException {
		site.exportChange("");
		Shellcheck.assertClean(root.resolve("out/c-site/next.sh"));
		site.shell("chmod -R a-x,a+X out");
		site.start("n1", "", "").assertOk();
		site.shell("mv out unplugged; echo 4 > exit");
		assertSays(3, "The command is: sh /root/n1/next.sh --back", site.run("n1", "sh /root/n1/next.sh --back", ""));
		assertEquals(4, site.run("n1", "sh /root/n1/next.sh operate reboot n1", "").exit());
		assertEquals(List.of(APPLY, APPLY.replace("--since", "--back --since"),
				"operate /root/n1/an-clusterA.cluster reboot n1"), site.log());
	}

	@Test
	void aRefusalIsNoSuccessAndAListChangesNothing() throws IOException {
		site.exportChange("");
		site.assertOnlySays(0, "n1", "sh " + site.bundle("n1") + "/next.sh --list", "The change");
		site.shell("echo 1 > exit");
		assertSays(1, "--pair", site.start("n1", "", ""));
	}

	@Test
	void aChangeOfOnlyAPasswordIsNotTakenForTheBuild() throws IOException {
		site.exportChange("");
		site.shell("mv out change");
		Exports.write(site.request(2));
		String id = "sed -n 's/^id=\\([^ ]*\\).*/\\1/p' ";
		assertNotEquals(site.shell(id + "out/n1/next/build"), site.shell(id + "change/n1/next/build"));
	}

	@Test
	void aDamagedOrForeignProgramIsNotRun() throws IOException {
		site.exportChange("");
		site.shell("cp -r out whole; echo >> out/c-site/program.tgz");
		assertSays(1, "is damaged", site.start("n1", "", ""));
		assertSays(1, "program.tgz is damaged", site.next("n1", "", ""));
		site.shell("cp whole/c-site/* out/c-site; sed -i '2s/.$/x/' out/c-site/BUNDLES");
		assertSays(1, "this needs the program", site.next("n1", "", ""));
		assertEquals(List.of(), site.log());
	}

	@Test
	void aSiteThatHasTheProgramNeedsNoCopy() throws IOException {
		site.exportChange("");
		site.shell("rm out/c-site/program.tgz");
		site.standIn("clusterwright", "echo installed >> ~/log");
		site.start("n1", "", "").assertOk();
		assertEquals(List.of("installed"), site.log());
	}

	@Test
	void sealedSecretsReachTheProgramAndStayNowhere() throws IOException {
		Tool.require("gpg");
		site.exportChange("sealed");
		assertSays(1, "stays sealed", site.start("n1", "", "wrong\n"));
		site.start("n1", "--back", "open sesame\n").assertOk();
		assertEquals("bmc=s3cret", site.log().getLast());
		site.shell("! grep -rl s3cret n1 out; [ ! -e \"$(grep -o '/dev/shm/[^/]*' log | head -n 1)\" ]");
	}

	@Test
	void pairedNodesDeriveOneKeyAndTrustOnlyAHostThatKnowsIt() throws IOException {
		Tool.require("ssh-keygen");
		site.exportChange("");
		site.shell("mkdir n2/root/.ssh; printf 'ssh-rsa AAAA mine' > n2/root/.ssh/authorized_keys");
		String key = site.next("n1", "--pair", "new\n").assertOk().output()
				.replaceFirst("(?s).*secret: (\\S+).*", "$1");
		assertSays(0, "That is not the key", site.next("n2", "--pair", "0000\n" + key.toLowerCase() + "\n"));
		String line = site.shell("cat n1/root/.ssh/authorized_keys");
		assertTrue(line.matches("from=\"192.0.2.0/24\" ecdsa-sha2-nistp256 \\S+ clusterwright-next@c\n"), line);
		assertEquals("ssh-rsa AAAA mine\n" + line, site.shell("cat n2/root/.ssh/authorized_keys"));

		// It answers as the node that ~/answers names, and leaves that name as its host key.
		site.standIn("ssh", """
				for word; do case $word in UserKnownHostsFile=*) cat ~/answers > "${word#*=}" ;; esac; done
				sh -c "$(echo "$word" | sed "s|/var/|$HOME/$(cat ~/answers)/var/|g")"
				""");
		site.shell("echo n2 > answers");
		assertSays(0, "no login to n1: it has another key", site.next("n1", "status", ""));
		assertEquals("n2", site.log().getLast());

		// A change may bring another subnet.
		site.shell("sed -i s/192.0.2.0/10.0.0.0/ n1/root/.ssh/authorized_keys");
		site.next("n1", "", "").assertOk();
		assertEquals(line, site.shell("cat n1/root/.ssh/authorized_keys"));

		site.next("n2", "--unpair", "").assertOk();
		assertEquals("ssh-rsa AAAA mine\n", site.shell("cat n2/root/.ssh/authorized_keys"));
		site.next("n2", "--pair", "new\n").assertOk();
		assertNotEquals("ssh-rsa AAAA mine\n" + line, site.shell("cat n2/root/.ssh/authorized_keys"));
		assertSays(0, "no login to n2", site.next("n1", "status", ""));
	}

	@Test
	void onlyANodeWithoutServicesCanJoin() throws IOException {
		Tool.require("ssh-keygen");
		site.exportChange("");
		String key = site.next("n1", "--pair", "new\n").output().replaceFirst("(?s).*secret: (\\S+).*", "$1\n");
		site.shell("mkdir -p n1/var/lib/pacemaker/cib; "
				+ "echo '<primitive id=\"a\"/>' > n1/var/lib/pacemaker/cib/cib.xml");
		site.assertOnlySays(1, "n1", "sh " + site.bundle("n1") + "/next.sh --join", "so the node is not new");
		assertSays(0, "on a node of the running cluster", site.next("n2", "--join", key));
		site.shell("test -f n2/var/lib/clusterwright-apply/marks/new");
	}
}
