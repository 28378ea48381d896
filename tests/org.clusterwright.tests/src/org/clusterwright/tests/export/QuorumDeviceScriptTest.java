package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.bundle.export.SiteFolder;
import org.clusterwright.tests.Shellcheck;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script for the quorum device's host, and the nodes' login there. "releng/bed machines" has the real daemon. */
@StartsPrograms
class QuorumDeviceScriptTest {
	private static final String HOST = "n40";
	private static final String SCRIPT = "sh ~/out/c-site/quorum-device.sh";
	private static final String KEYS = HOST + "/root/.ssh/authorized_keys";
	/** It runs the command on the machine at that address, if that admits the key. */
	private static final String SSH = """
			for word; do
				case $last in -i) public=$(ssh-keygen -y -f "$word" | cut -d ' ' -f 2) ;; esac
				case $word in root@*) top=$HOME/n$((${word##*.} % 100)) ;; esac
				last=$word
			done
			grep -qsF "$public" "$top/root/.ssh/authorized_keys" || { echo Permission denied >&2; exit 255; }
			sh -c "$(echo "$word" | sed "s#/\\(var\\|root\\)/#$top&#g")"
			""";
	/** It gets a certificate if its SSH configuration leads to the host. */
	private static final String APPLY = """
			for config; do :; done
			grep -A 1 '^Host arbiter' "$config" >> ~/log || exit 1
			[ ! -e ~/fails ] || exit 1
			mkdir -p /etc/corosync/qdevice/net/nssdb
			echo signed > /etc/corosync/qdevice/net/nssdb/qdevice-net-node.p12
			""";

	@TempDir
	Path root;
	private SiteNodes site;

	private void export(String settings) throws IOException {
		Tool.require("ssh-keygen");
		site = new SiteNodes(root, 2, "host arbiter 192.0.2.40\nqdevice { host arbiter " + settings + " }");
		site.addMachine(HOST);
		Exports.write(site.request(1).with(Optional.of(new SiteFolder(Optional.empty()))));
		site.shell("echo coroqnetd:x:99:99::/: >> n40/etc/passwd; mkdir -p n40/etc/corosync/qnetd/nssdb; "
				+ "touch n40/etc/corosync/qnetd/nssdb/cert9.db");
		site.standIn("ssh", SSH);
		site.standIn("clusterwright", APPLY);
		site.standIn("corosync-qnetd-tool", "printf 'QNetd address:\\t\\t*:5403\\n'");
		site.standIn("sleep", "");
	}

	private String pair() {
		String key = site.next("n1", "--pair", "new\n").output().replaceFirst("(?s).*secret: (\\S+).*", "$1\n");
		site.next("n2", "--pair", key).assertOk();
		return key;
	}

	private static void assertSays(int exit, String words, Tool.Result result) {
		assertEquals(exit, result.exit(), result.output());
		assertTrue(result.output().replaceAll("\\s+", " ").contains(words), result.output());
	}

	@Test
	void theNodesLogInOnlyUntilTheyHaveTheirCertificate() throws IOException {
		export("");
		Shellcheck.assertClean(root.resolve("out/c-site/quorum-device.sh"));
		String key = pair();
		assertSays(1, "on arbiter: sh c-site/quorum-device.sh", site.next("n1", "apply", ""));
		site.shell("mkdir n40/root/.ssh; echo 'ssh-ed25519 AAAA admin' > " + KEYS + "; touch fails");
		assertSays(0, "corosync-qnetd runs", site.run(HOST, SCRIPT, "yes\n" + key));

		assertEquals(1, site.next("n1", "apply", "").exit());
		assertTrue(site.shell("cat " + KEYS).contains("from=\"192.0.2.0/24\",expiry-time=\"20"));
		site.shell("rm fails; : > log");
		site.next("n1", "apply", "").assertOk();
		assertEquals(List.of("Host arbiter", "  HostName 192.0.2.40"), site.log());
		assertEquals("ssh-ed25519 AAAA admin\n", site.shell("cat " + KEYS));
	}

	@Test
	void theHostKeepsNothingWithWhichItCouldLogInToANode() throws IOException {
		export("");
		site.run(HOST, SCRIPT, "yes\n" + pair()).assertOk();
		String own = site.shell("cat n40/var/lib/clusterwright-next/c/login/* " + KEYS);
		assertFalse(own.contains(site.shell("cat n1/var/lib/clusterwright-next/c/login/key").strip()));
		assertFalse(own.contains(site.shell("cut -d ' ' -f 3 n1/root/.ssh/authorized_keys").strip()));
		site.run(HOST, SCRIPT + " --unpair", "").assertOk();
		assertEquals("", site.shell("cat " + KEYS));
	}

	@Test
	void aNodeOrADaemonOnAnotherPortIsRefused() throws IOException {
		export("port 5404");
		site.assertOnlySays(1, "n2", SCRIPT, "this machine is the node n2");
		assertSays(1, "does not answer on port 5404", site.run(HOST, SCRIPT, "yes\n" + pair()));
		site.shell("[ ! -e " + KEYS + " ]");
	}

	@Test
	void aHostWithoutThePackageInstallsOnlyThatAndKeepsNoBundle() throws IOException {
		export("tls off");
		site.shell("sed -i /coroqnetd/d n40/etc/passwd");
		site.standIn("dpkg-query", "[ ! -e ~/installed ] || printf installed");
		site.standIn("apt-get", "case $* in *-qy*' install corosync-qnetd') touch ~/installed ;; esac");
		// With a policy of the administrator's, the script writes none of its own.
		site.run(HOST, "mount -t tmpfs sbin /usr/sbin && touch /usr/sbin/policy-rc.d && " + SCRIPT, "yes\n").assertOk();
		site.shell("[ -e installed ] && rmdir n40/var/tmp");
	}

	@Test
	void withoutTlsNobodyMayLogIn() throws IOException {
		export("tls off");
		assertSays(0, "corosync-qnetd runs", site.run(HOST, SCRIPT, "yes\n"));
		site.shell("[ ! -e " + KEYS + " ] && [ ! -e out/n1/next/arbiter ]");
	}
}
