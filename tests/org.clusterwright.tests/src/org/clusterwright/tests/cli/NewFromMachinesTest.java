package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.remote.Sshd;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code new --from} against sshd, ip, sysfs and blkid. */
class NewFromMachinesTest {
	@TempDir
	Path folder;

	private Sshd machine(int number) throws IOException, InterruptedException {
		return Sshd.start(folder, "ForceCommand sh " + Designs.root().resolve("testdata/machines/new-machine.sh") + " "
				+ number + " ID=debian VERSION_ID=12",
				"Banner " + Files.writeString(folder.resolve("banner"), "Authorized users only\n"));
	}

	@Test
	@StartsPrograms
	void theMachinesAnswerTheQuestions() throws IOException, InterruptedException {
		Assumptions.assumeTrue(System.getProperty("user.name").equals("root")
				&& Tool.run(folder, "unshare", "--net", "--mount", "true").exit() == 0, "needs namespaces");
		try (Sshd one = machine(1); Sshd two = machine(2)) {
			String config = Files.writeString(folder.resolve("config"), """
					Host a again
					 Port %d
					Host b
					 Port %d
					Host *
					 HostName 127.0.0.1
					 IdentityAgent none
					 IdentityFile %s/.ssh/id_ed25519
					 UserKnownHostsFile %s/known_hosts
					 StrictHostKeyChecking accept-new
					 %s""".formatted(one.port, two.port, one.home(), folder, Sshd.PATIENT)).toString();
			CommandLine made = CommandLine.run("new", "nfs", "-F", config, "--from", "ssh://a", "--from", "ssh://b");
			assertEquals(0, made.exit(), made.err());
			for (String part : List.of("stack debian12", "domain example.org", "node new2 id 2",
					"network lan 198.51.100.0/24 on bond0", "gateway 198.51.100.254", "dns 198.51.100.53",
					"address lan 198.51.100.40", "nic eno1 mac 00:00:5E:00:53:11 in bond0",
					"nic eno4 mac 00:00:5E:00:53:24 in bond1", "disk sdb size 937692504KiB", "stable-name data")) {
				assertTrue(made.out().contains(part), part + " in " + made.out());
			}
			assertTrue(made.err().contains("eno2 on lan; eno3 and eno4 on cluster"), made.err());
			assertFalse((made.out() + made.err()).contains("10.88."), made.err());

			CommandLine twice = CommandLine.run("new", "nfs", "-F", config, "--from", "ssh://a", "--from",
					"ssh://again");
			assertTrue(twice.exit() != 0 && twice.out().isEmpty()
					&& twice.err().contains("a and again are the same machine"), twice.err());

			String said = CommandLine.run("new", "nfs", "-F", config, "--from", "ssh://a", "--from", "ssh://a").err();
			assertEquals(1, said.lines().filter(line -> line.endsWith("Authorized users only")).count(), said);
		}
	}
}
