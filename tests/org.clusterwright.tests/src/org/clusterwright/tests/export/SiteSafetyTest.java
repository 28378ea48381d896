package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.apply.Cli;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the steps of a bundle must not do unasked. */
@StartsPrograms
class SiteSafetyTest {
	private static final String AGENT = "/usr/lib/ocf/resource.d/heartbeat/iSCSITarget";

	@TempDir
	Path folder;

	@Test
	void onEachNodeAPersonConfirmsTheDiskThatTheScriptHasChosen() throws IOException {
		String design = Designs.read("examples/nfs.cluster");
		Files.writeString(folder.resolve("a.cluster"), design);
		Files.writeString(folder.resolve("b.cluster"), design.replaceFirst("}\\s*$",
				"disk sdz size 20GiB label gpt { stable-name more  partition 1 rest } }"));
		Cli.run("export", folder + "/b.cluster", "--since", folder + "/a.cluster", "--format", "dir", "-o",
				folder + "/out").assertExit(0);
		for (String file : List.of("node1/next/change", "node2/next/change", "node1/change.md")) {
			String text = Files.readString(folder.resolve("out/" + file));
			assertTrue(text.contains("sh steps/20-partition-sdz.sh"), text);
			assertFalse(text.contains("| sh steps/20-"), text);
			assertFalse(text.contains("20-partition-sdz.sh /dev/"), text);
		}
	}

	/** The stand-in answers as targetcli does. */
	@Test
	void thePackagedAgentDoesNotLogTheChapPassword() throws IOException {
		Assumptions.assumeTrue(Files.exists(Path.of(AGENT)), "needs resource-agents");
		BuildStep step = BuildSteps.of(Designs.effective(Designs.read("examples/iscsi.cluster"))).find("iscsi-agent")
				.orElseThrow();
		Files.copy(Path.of(AGENT), folder.resolve("agent"));
		String test = step.test().replace(AGENT, "agent");
		String correct = step.commands().getFirst().replace(AGENT, "agent");
		assertEquals(1, Tool.run(folder, "sh", "-c", test).exit());
		assertTrue(logOfSettingThePassword().contains("hush"));

		Tool.run(folder, "sh", "-c", correct + " && " + correct + " && bash -n agent && (" + test + ")").assertOk();
		assertEquals("", logOfSettingThePassword());
		assertEquals("password=hush\npassword=hush\n", Files.readString(folder.resolve("set")));
	}

	private String logOfSettingThePassword() {
		return Tool.run(folder, Map.of("OCF_ROOT", "/usr/lib/ocf", "OCF_RESKEY_incoming_password", "hush"), "", "bash",
				"-c", """
						. /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs
						ocf_log() { echo "$*"; }
						targetcli() { echo "$4" >> set; echo "Parameter password is now '${4#*=}'."; }
						: > set
						eval "$(grep 'set auth password=' agent)"
						""").assertOk().output();
	}
}
