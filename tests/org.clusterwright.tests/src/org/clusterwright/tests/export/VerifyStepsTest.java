package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** verify.sh on a Debian node, before and after the steps. The node is a busybox in a chroot, with fake programs. */
@StartsPrograms
class VerifyStepsTest {
	private static final String DONE = "case $3 in networking | nftables | chrony | pcsd) echo enabled ;; "
			+ "drbd) echo not-found ;; *) echo disabled ;; esac";

	@TempDir
	Path directory;
	private Path root;

	@BeforeEach
	void install() throws IOException {
		Tool.require("busybox");
		Assumptions.assumeTrue(Tool.run(directory, "id", "-u").output().strip().equals("0"), "only root may chroot");
		Path exported = Files.createDirectory(directory.resolve("exported"));
		Installation.export(Designs.read("examples/nfs.cluster").replace("stack el9", "stack debian12"), exported);
		Installation node = Installation.of(exported, "node1", directory);
		root = node.root;
		Installation.put(root.resolve("etc/os-release"), "ID=debian\nVERSION_ID=12\n", "rw-r--r--");
		node.install("dash").assertOk();
		Installation.copy(node.bundle, root.resolve("node1"));
		Tool.run(root, "sh", "-ec", """
				mkdir -p bin dev tmp
				cp "$(command -v busybox)" bin/
				for file in $(ldd bin/busybox | grep -o '/[^ ]*'); do cp --parents "$file" .; done
				for name in sh awk sed cat sha256sum stat sort id head tr; do ln bin/busybox bin/$name; done
				""").assertOk();
		Assumptions.assumeTrue(Tool.run(root, "mknod", "dev/null", "c", "1", "3").exit() == 0, "no device may be made");
		program("uname", "echo node1.example.com");
		program("systemctl", DONE);
		program("nft", "cat /etc/nftables.conf");
	}

	private void program(String name, String body) throws IOException {
		Installation.put(root.resolve("bin").resolve(name), "#!/bin/sh\n" + body + "\n", "rwxr-xr-x");
	}

	private String verify(int exit, String options, String... parts) {
		Tool.Result result = Tool.run(directory, Map.of("PATH", "/bin:/usr/bin:/usr/sbin:/sbin"), "", "chroot",
				root.toString(), "/bin/sh", "-c", "sh /node1/verify.sh " + options);
		assertEquals(exit, result.exit(), result.output());
		for (String part : parts) {
			assertTrue(result.output().contains(part), () -> part + " is missing in: " + result.output());
		}
		return result.output();
	}

	@Test
	void skippedStepsAreNotYetDoneAtFirstAndProblemsLater() throws IOException {
		verify(0, "--complete", "No problems found");
		program("uname", "echo node1");
		program("systemctl", "case $3 in nftables) echo disabled ;; *) echo enabled ;; esac");
		program("nft", ":");
		String early = verify(0, "", "not yet: uname -n prints node1 instead of node1.example.com",
				"not yet: nftables does not start at boot; run: sh /node1/steps/10-services.sh",
				"not yet: corosync starts at boot", "not yet: the firewall has not loaded", "verify.sh --complete");
		assertFalse(early.contains("No problems"), early);
		assertFalse(verify(1, "--complete", "uname -n prints", "corosync starts at boot", "has not loaded")
				.contains("not yet"));
	}

	@Test
	void theRunbookChecksAfterTheRebootAndReloadsSystemdBeforeAChange() throws IOException {
		String runbook = Files.readString(root.resolve("node1/runbook.md"));
		assertTrue(runbook.matches("(?s).*&& reboot\n.*sh verify.sh --complete\n.*start --all --wait &&.*"));
		assertTrue(runbook.matches("(?s).*install.sh --live && systemctl daemon-reload\n.*load-cib.sh --replace &&.*"));
	}

	@Test
	void otherRulesOrNoAnswerDoNotPass() throws IOException {
		program("nft", "sed 's/dport 5405/dport 5400-5410/; s/ 2049,//' /etc/nftables.conf");
		verify(1, "--complete", "it lacks the ports 2049)");
		program("nft", "sed 's/saddr 10.20.0.12 /saddr 10.20.0.120 /' /etc/nftables.conf");
		verify(1, "--complete", "it lacks the rules for 10.20.0.12)");
		Files.delete(root.resolve("bin/nft"));
		Files.delete(root.resolve("bin/systemctl"));
		verify(0, "", "note: the firewall cannot be checked");
		verify(1, "--complete", "the firewall cannot be checked", "the services at boot cannot be checked");
		verify(2, "--complete --root /tmp");
	}
}
