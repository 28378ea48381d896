package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What install.sh does not do without a word: go back, take another cluster's node, show a password, write where somebody else has put a link. */
@StartsPrograms
class InstallCautionTest extends Unpacked {
	/** The files that these tests are about. The others would only take time. */
	@BeforeEach
	void shorten() throws IOException {
		node.keepOnly(List.of("/etc/hosts", "/etc/cluster/cluster.conf", "/etc/drbd.d/global_common.conf", "/etc/sysconfig/network-scripts/ifcfg-eth0", "/etc/sysconfig/iptables",
				"/shared/definitions/vm1.xml"));
	}

	private static void refused(Tool.Result result, String why) {
		assertEquals(1, result.exit(), result.output());
		assertTrue(result.output().contains(why), () -> why + " is not said in: " + result.output());
	}

	private void conf(String text) throws IOException {
		Installation.put(node.root.resolve(Installation.CLUSTER_CONF), text, "rw-------");
	}

	@ParameterizedTest
	@ValueSource(strings = {"dash", "busybox ash"})
	void anOlderBundleIsNotInstalledUnlessTold(String shell) throws IOException {
		conf("<?xml version=\"1.0\"?>\n<!-- <cluster name='old' config_version='1'> -->\n<cluster\n  config_version='99'\n  name='an-clusterA'>\n</cluster>\n");
		Map<String, String> before = node.tree();
		refused(node.install(shell), "this bundle is older than what is installed: its config_version is 8, and " + node.root + "/etc/cluster/cluster.conf has 99");
		assertTrue(node.install(shell, "--dry-run").assertOk().output().contains("install.sh would refuse this now:\n  this bundle is older"));
		assertTrue(node.verify(shell).output().startsWith("a newer version is installed"));
		assertEquals(before, node.tree());
		node.install(shell, "--older").assertOk();
		assertTrue(node.read(Installation.CLUSTER_CONF).contains("config_version=\"8\""));
	}

	@ParameterizedTest
	@ValueSource(strings = {" 20", "20 ", "+20", "", "99999999999999999999"})
	void aVersionThatIsNoPlainNumberMayBeNewer(String version) throws IOException {
		conf("<cluster name=\"an-clusterA\" config_version=\"" + version + "\"/>\n");
		refused(node.install("dash"), "cluster.conf is missing or is not a plain number, so this bundle may be older than what is installed");
		refused(node.verify("busybox ash"), "does not clearly say which cluster and config_version it has");
		conf("<cluster name=\"an-clusterA\"/>\n");
		refused(node.install("dash"), "cluster.conf is missing or is not a plain number");
		node.install("dash", "--older").assertOk();
	}

	@Test
	void theClusterIsReadFromTheWholeTagOrNotAtAll() throws IOException {
		conf("<cluster alias=\"a>b\" name=\"other\" config_version=\"20\"/>\n");
		refused(node.install("dash"), "belongs to the cluster other");
		for (String unclear : List.of("<cluster name=\"&#111;ther\"/>", "<!DOCTYPE cluster []><cluster name=\"an-clusterA\"/>", "<cluster name=\"an-clusterA\" config_ver")) {
			conf(unclear);
			refused(node.install("busybox ash", "--older"), "does not clearly say which cluster it belongs to");
		}
		node.install("dash", "--replace-cluster").assertOk();
	}

	@Test
	void aNodeOfAnotherClusterIsLeftUnlessTold() throws IOException {
		conf("<cluster config_version=\"3\" name=\"other\"/>\n");
		Map<String, String> before = node.tree();
		refused(node.install("dash", "--older", "--yes"), "cluster.conf belongs to the cluster other, but this bundle is for an-clusterA");
		assertEquals(before, node.tree());
		node.install("dash", "--replace-cluster").assertOk();
		node.rollback("dash").assertOk();
		assertEquals(before, node.tree());
	}

	@Test
	void aDryRunShowsNoPassword() throws IOException {
		Installation.put(node.root.resolve(Installation.CLUSTER_CONF), """
				<cluster name="an-clusterA" config_version="7">
				<fencedevice passwd="hunter1" snmp_priv_passwd="hunter2" login="root"/>
				<fencedevice passwd='hunter3' community="hunter4" identity_file="/root/hunter5"/>
				<fencedevice passwd=
				  "hunter6" key_file = 'hunter7'/>
				<script file="/x --password hunter8 http://me:hunter9@host/"/> <!-- the password: hunter10 -->
				<!-- fence_ipmilan -l root -p hunter16 -o on; fence_apc -phunter17; ipmitool -H x \\
				  -P "hunter 18" power; pass=hunter19 -->
				<totem token="10000"/>
				</cluster>
				""", "rw-r--r--");
		Installation.put(node.root.resolve("etc/drbd.d/global_common.conf"), "common { net { shared-secret /* a */ hunter11; cram-hmac-alg sha1; } }\n", "rw-r--r--");
		Installation.put(node.root.resolve("etc/sysconfig/network-scripts/ifcfg-eth0"), "KEY=s:hunter12\nKEY1=hunter13\nKEY_PASSPHRASE='hunter 14'\nWPA_PSK=hunter15\nKEY2=\\\nhunter20\nMTU=1500\n# password # \n\nKEY3=\"hunter21 hunter22\n",
				"rw-r--r--");
		for (String shell : List.of("dash", "busybox ash")) {
			String output = node.install(shell, "--dry-run").assertOk().output();
			assertFalse(output.contains("hunter"), () -> output.lines().filter(l -> l.contains("hunter")).toList().toString());
			for (String shown : List.of("-<fencedevice passwd=\"***\" snmp_priv_passwd=\"***\" login=\"root\"/>", "-<totem token=\"10000\"/>", "shared-secret /* a */ ***; cram-hmac-alg sha1;", "-KEY=***\n", "-MTU=1500\n",
					"passwd=\"@SECRET(ipmi)@\"")) {
				assertTrue(output.contains(shown), () -> shown + ": " + output);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = {"dash", "busybox ash"})
	void aDryRunShowsNoLineThatOthersCannotRead(String shell) throws IOException {
		conf("<cluster name=\"an-clusterA\" config_version=\"7\">\nhunter1\n-- hunter2\n</cluster>\n");
		Installation.put(node.root.resolve("etc/sysconfig/iptables"), "*filter\n:INPUT ACCEPT [0:0]\n# hunter3\nCOMMIT\n", "rw-------");
		String output = node.install(shell, "--dry-run").assertOk().output();
		assertFalse(output.contains("hunter"), output);
		assertTrue(output.contains("of the current file hidden, because it is not world-readable)\n+"), output);
		assertTrue(output.contains("<cman expected_votes"), output);
	}

	@Test
	void aNewerBundleKeepsThePasswords() throws IOException {
		Path secrets = Installation.put(directory.resolve("secrets"), "", "rw-------");
		String names = Files.readAllLines(node.bundle.resolve("MANIFEST")).stream().filter(l -> l.startsWith("secret\t")).map(l -> l.substring(7) + "=hunter&" + l.substring(7) + "\n").collect(Collectors.joining());
		Files.writeString(secrets, names);
		node.install("dash", "--secrets", secrets.toString()).assertOk();
		String installed = node.read(Installation.CLUSTER_CONF);
		assertTrue(installed.contains("\"hunter&amp;"), installed);
		// As an older bundle has written it: another version, and a line more.
		conf(installed.replace("config_version=\"8\"", "config_version=\"7\"").replaceFirst("\n", "\n<!-- older -->\n"));
		node.install("busybox ash").assertOk();
		assertEquals(installed, node.read(Installation.CLUSTER_CONF));
		// Where the value cannot be told from the rest, nothing is lost.
		conf(installed.replace("passwd=", "other=\"1\" passwd="));
		Map<String, String> before = node.tree();
		refused(node.install("dash"), "etc/cluster/cluster.conf has passwords, and the new one would have placeholders instead");
		assertEquals(before, node.tree());
	}

	@ParameterizedTest
	@ValueSource(strings = {"dash", "busybox ash"})
	void aLinkInTheWayKeepsOnlyItsOwnFilesFromBeingRestored(String shell) throws IOException {
		Map<String, String> before = node.tree();
		node.install(shell).assertOk();
		Path definitions = node.root.resolve("shared/definitions");
		Path moved = directory.resolve("moved");
		Files.move(definitions, moved);
		Files.createSymbolicLink(definitions, moved);
		refused(node.rollback(shell), "shared/definitions is a symbolic link");
		assertEquals("127.0.0.1 localhost\n", node.read("etc/hosts"));
		assertFalse(Files.exists(node.root.resolve(Installation.CLUSTER_CONF)));
		assertTrue(Files.exists(moved.resolve("vm1.xml")));
		// What is restored is done with.
		Installation.put(node.root.resolve("etc/hosts"), "edited\n", "rw-r--r--");
		refused(node.rollback(shell), "these files could not be restored");
		assertEquals("edited\n", node.read("etc/hosts"));
		Files.delete(definitions);
		Files.move(moved, definitions);
		Installation.put(node.root.resolve("etc/hosts"), "127.0.0.1 localhost\n", "rw-r-----");
		node.rollback(shell).assertOk();
		assertEquals(before.keySet(), node.tree().keySet());
		Installation.assertClean(node.root);
	}

	/** A directory of the target that somebody else can write: the program of that name lets him act at the worst moment. */
	private void meddle(String program, String when, String what) throws IOException {
		Path bin = Files.createDirectories(directory.resolve("bin"));
		Installation.put(bin.resolve(program), "#!/bin/sh\n/bin/" + program + " \"$@\"; status=$?\ncase $* in " + when + ") cd '" + node.root + "/shared/definitions' && " + what + " ;; esac\nexit $status\n",
				"rwxr-xr-x");
		node.environment = Map.of("PATH", bin + ":" + System.getenv("PATH"));
	}

	@ParameterizedTest
	@ValueSource(strings = {"dash", "bash"})
	void noLinkOfSomebodyElseIsFollowed(String shell) throws IOException {
		Path precious = Installation.put(directory.resolve("precious/vm1.xml"), "precious\n", "rw-------");
		Path definitions = Files.createDirectories(node.root.resolve("shared/definitions"));
		// Made before the run, it stands for itself.
		Files.createSymbolicLink(definitions.resolve(".vm1.xml.clusterwright-new"), precious);
		// The room is exchanged as soon as it is there.
		meddle("mkdir", "*-m\\ 0700\\ ./.clusterwright-*", "for room in .clusterwright-??????; do [ -d \"$room\" ] && mv \"$room\" x && ln -s ../../../precious \"$room\"; done");
		refused(node.install(shell), "shared/definitions/vm1.xml cannot be written: somebody else is writing there");
		Installation.delete(node.root.resolve("shared"));
		// So is the directory itself, after it was looked at.
		Files.createDirectories(definitions);
		Installation.put(definitions.resolve("vm1.xml"), "old\n", "rw-r--r--");
		Files.delete(directory.resolve("bin/mkdir"));
		meddle("cp", "*vm1.xml*", "cd .. && mv definitions x && ln -s ../../precious definitions");
		refused(node.install(shell), "shared/definitions/vm1.xml cannot be written: " + node.root + "/shared/definitions has become a symbolic link");
		assertEquals("precious\n", Files.readString(precious));
		assertEquals(1, directory.resolve("precious").toFile().list().length);
	}

	@ParameterizedTest
	@ValueSource(strings = {"dash", "busybox ash"})
	void aBackupTakesNoFileByWayOfALink(String shell) throws IOException {
		Installation.put(directory.resolve("private/vm1.xml"), "precious\n", "rw-r--r--");
		Installation.put(node.root.resolve("shared/definitions/vm1.xml"), "old\n", "rw-r--r--");
		// Before the files are read, so that nothing seems to have changed since.
		Path program = Installation.put(directory.resolve("bin/sha256sum"), "#!/bin/sh\ncase $* in *definitions/vm1.xml*) (cd '" + node.root
				+ "/shared' && [ ! -h definitions ] && mv definitions x && ln -s ../../private definitions) ;; esac\nexec /usr/bin/sha256sum \"$@\"\n", "rwxr-xr-x");
		node.environment = Map.of("PATH", program.getParent() + ":" + System.getenv("PATH"));
		refused(node.install(shell), "shared/definitions has become a symbolic link");
		Tool.Result found = Tool.run(node.root, "grep", "-rl", "precious", ".");
		assertEquals("", found.output());
	}

	@ParameterizedTest
	@ValueSource(strings = {"packages/zz.rpm", "steps/zz.sh", "files/etc/zz"})
	void anAddedFileIsFoundBeforeAnythingOfTheBundleIsUsed(String added) throws IOException {
		Tool.run(node.bundle, "sh", "verify.sh", "--bundle").assertOk();
		Installation.put(node.bundle.resolve(added), "x\n", "rw-r--r--");
		refused(Tool.run(node.bundle, "sh", "verify.sh", "--bundle"), added + " is not part of the bundle");
	}

	@Test
	void backupsThatOthersCanWriteAreNotTrusted() throws IOException {
		node.install("dash").assertOk();
		Tool.run(node.root, "chmod", "0777", Installation.STATE + "/an-clusterA").assertOk();
		Map<String, String> before = node.tree();
		refused(node.rollback("dash"), "others can write there, so the backups in it cannot be trusted");
		refused(node.install("dash"), "cannot be trusted");
		assertEquals(before, node.tree());
	}

	@ParameterizedTest
	@ValueSource(strings = {"dash", "busybox ash"})
	void changesThatNeedAnOutageAreNamed(String shell) throws IOException {
		conf("<cluster name='an-clusterA' config_version='1'>\n<!-- <cman port='1'/> -->\n<totem\n token='20000' secauth='off' rrp_mode='none'/>\n<quorumd votes='1'/></cluster>\n");
		String said = node.install(shell, "--dry-run").assertOk().output();
		assertTrue(said.contains("stopped on all nodes at once:\n  totem token: 20000 -> not set\n  cman two_node: not set -> 1\nThis adds 2 nodes at once"), said);
	}
}
