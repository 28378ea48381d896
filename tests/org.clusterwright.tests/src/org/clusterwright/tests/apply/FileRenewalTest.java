package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.FileRenewal;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileComparison;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.bundle.ReadFiles;
import org.clusterwright.core.bundle.export.CollectedFolder;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apply on a node that has the user's own files from a bundle. */
@StartsPrograms
class FileRenewalTest {
	private static final String TEXT = """
			cluster c version 2 {
			stack debian12
			network lan 192.0.2.0/24 on nic eno1 cluster
			fence-device bmc per node agent fence_ipmilan { username admin  password x1  lanplus yes }
			node n1 id 1 { nic eno1  bmc 192.0.2.101  method bmc { call bmc } }
			service web { start ip 192.0.2.50/24 { start systemd nginx } }
			raw /etc/nginx/conf.d/site.conf at file '''
			server { listen 443 ssl; ssl_certificate /etc/site/a.crt; ssl_certificate_key /etc/site/a.key; }
			'''
			}
			""";
	private static final Design DESIGN = SimulatedCluster.design(TEXT);
	private static final Design EARLIER = SimulatedCluster.design(TEXT.replace("version 2", "version 1"));

	@TempDir
	Path root;
	private PrivateSite site;

	@BeforeEach
	void installFirstVersion() throws IOException {
		site = new PrivateSite(root, DESIGN, "n1");
		site.shells().add(DesignNode.of(DESIGN.cluster()).getFirst());
		site.node("n1").write("/etc/os-release", "ID=debian\nVERSION_ID=12\n");
		site.node("n1").standIn("dpkg-query", "printf installed");
		for (String program : List.of("nft", "ifquery", "corosync", "systemctl", "sync")) {
			site.node("n1").standIn(program, "");
		}
		Files.writeString(root.resolve("a.cluster"), TEXT);
		site.run("n1", "sh " + export("first") + "/install.sh --yes");
	}

	private Path export(String word) {
		Tool.run(root, "sh", "-ec", "mkdir -p kit/supplied/etc/site; cd kit/supplied/etc/site; "
				+ "echo %1$s > a.crt; echo secret-%1$s > a.key; chmod 600 a.key; chmod 644 a.crt".formatted(word))
				.assertOk();
		Cli.run("export", root + "/a.cluster", "--format", "dir", "-o", root + "/" + word, "--packages", root + "/kit")
				.assertExit(0);
		// As from a FAT stick.
		Tool.run(root, "chmod", "-R", "755", word).assertOk();
		return root.resolve(word + "/n1");
	}

	private CollectedItems carried(Path bundle) throws IOException {
		return CollectedFolder.readBundle(bundle, Optional.empty(), DESIGN.cluster().stack(),
				PackingList.of(DESIGN.cluster(), DESIGN.plan()));
	}

	private ChangePlan plan(Path bundle, boolean isRollback) throws IOException {
		CollectedItems collected = carried(bundle);
		Sections sections = new Sections();
		Map<String, Fact<String>> all = new HashMap<>(sections.facts("n1", site.query("n1",
				sections.function() + FileRenewal.question(DESIGN, "n1", collected) + Sections.END).output())
				.orElseThrow());
		OfflineState.of(DESIGN, DESIGN).nodes().getFirst().sections()
				.forEach((heading, text) -> all.put(heading, new Fact.Known<>(text)));
		ClusterState state = new ClusterState(List.of(SurveyedNode.of("n1", all)), Map.of());
		var inputs = new Draft.Inputs(DESIGN, Optional.of(DESIGN), state, SecretSource.NONE, true, isRollback)
				.with(Optional.of(collected), Optional.of(new Draft.Renewal(EARLIER, DESIGN)));
		return ChangePlanner.plan(inputs.asEstimate(), Optional.empty()).plan();
	}

	private void perform(ChangePlan plan) throws IOException {
		plan.steps().getFirst().actions().getFirst().perform(site);
		plan.steps().getFirst().actions().getLast().perform(site);
	}

	private String files() throws IOException {
		return site.query("n1", "cd /etc/site; stat -c %a a.*; cat a.*; find /var/lib/clusterwright-apply -type f")
				.output().replace('\n', ' ').strip();
	}

	@Test
	void aChangeRenewsThemReloadsTheServerAndGoesBack() throws IOException {
		Path bundle = export("second");
		for (int round = 0; round < 2; round++) {
			ChangePlan change = plan(bundle, false);
			assertEquals(List.of("Renew your own files", "Reload nginx in web"),
					change.steps().stream().map(Step::title).toList());
			assertFalse(change.steps().getFirst().diff().contains("secret-"));
			perform(change);
			assertEquals("644 600 second secret-second", files());
			assertEquals(List.of(), plan(bundle, false).steps());

			perform(plan(bundle, true));
			assertEquals("644 600 first secret-first", files());
			assertEquals(List.of(), plan(bundle, true).steps());
		}
	}

	@Test
	void goingBackFromACorrectedExportRestoresTheFilesFromBeforeTheFaultyOne() throws IOException {
		perform(plan(export("faulty"), false));
		Path corrected = export("corrected");
		perform(plan(corrected, false));
		perform(plan(corrected, true));
		assertEquals("644 600 first secret-first", files());
	}

	@Test
	void anOldBundleIsRefusedAndLeavesNothingPending() throws IOException {
		site.run("n1", "sh " + export("second") + "/install.sh --yes");
		ChangePlan stale = plan(root.resolve("first/n1"), false);
		String failure = assertThrows(CommandFailure.class, () -> perform(stale)).getMessage();
		assertTrue(failure.contains("newer versions of these files"), failure);
		assertEquals("644 600 second secret-second", files());
	}

	@Test
	void aBundleHasTheModesOfItsExportAndNoSealedNoteIsTakenForAFile() throws IOException {
		assertEquals(List.of(0644, 0600), carried(root.resolve("first/n1")).entries(new ReadFiles()).stream()
				.map(entry -> entry.mode()).toList());
		Tool.run(root, "sh", "-ec", "umask 077; echo open > phrase").assertOk();
		Cli.run("export", root + "/a.cluster", "--format", "dir", "-o", root + "/sealed", "--packages", root + "/kit",
				"--with-secrets", "--passphrase-file", root + "/phrase").assertExit(0);
		assertThrows(IOException.class, () -> carried(root.resolve("sealed/n1")));

		String file = root + "/sealed/n1/files.gpg";
		assertTrue(Cli.run("unseal", file, "--passphrase-file", root + "/phrase").assertExit(0).out()
				.contains("supplied/etc/site/a.key\t"));
		Tool.run(root, "sh", "-ec", "umask 077; echo wrong > other; head -c -1 " + file + " > cut").assertOk();
		assertEquals("", Cli.run("unseal", file, "--passphrase-file", root + "/other").assertExit(2).out());
		assertEquals("", Cli.run("unseal", root + "/cut", "--passphrase-file", root + "/phrase").assertExit(2).out());
	}

	@Test
	void theyAreNoLeftoversOfTheDesignWhileItNeedsThem() throws IOException {
		String installed = site.query("n1", "awk -F '\\t' '$1 == \"file\" { print $4, $6 }' "
				+ "/var/lib/clusterwright/c/*/journal").output();
		SurveyedNode node = new SurveyedNode("n1", Map.of("installed", installed, "file /etc/site/a.crt", "first\n"));
		assertEquals(List.of(), removed(DESIGN, node));
		assertEquals(List.of(), removed(SimulatedCluster.design(TEXT.replace("a.crt", "b.crt")), node));

		SurveyedNode other = new SurveyedNode("n1", Map.of("installed", installed.replace("a.crt", "chain"),
				"file /etc/site/chain", "first\n"));
		assertEquals(List.of(), removed(SimulatedCluster.design(TEXT.replace("a.crt", "chain")), other));
		assertEquals(List.of("/etc/site/chain"), removed(DESIGN, other));
	}

	private static List<String> removed(Design design, SurveyedNode node) {
		return new FileComparison(design, Optional.empty()).of(node).stream().filter(FileChange::isRemoved)
				.map(FileChange::path).toList();
	}

	@Test
	void aRemovedNetworkFileStaysAChangeUntilItIsInEffect() {
		String path = "/etc/systemd/network/10-old.link";
		for (String copy : List.of("before active", "before absent")) {
			assertEquals(List.of(path), removed(DESIGN, new SurveyedNode("n1", Map.of(copy + path, "[Link]\n"))));
		}
	}
}
