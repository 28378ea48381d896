package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.FoundDesign;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileComparison;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A danger stops the change that brings it, and no other work on a cluster that has it. */
@StartsPrograms
class KnownDangerTest {
	private static final String SAFE = RecordedCluster.TEXT;
	/** NFS keeps its lock state on the node's own disk. */
	private static final String DANGEROUS = SAFE.replace("/srv/nfs/state", "/var/lib/nfs-state");
	private static final String UNRELATED = DANGEROUS.replace("rw,sync", "ro,sync");
	private static final String NFTABLES = "/etc/nftables.conf";
	private static final String REFUSAL = "an error that the cluster is not known to have";

	@TempDir
	Path directory;

	@Test
	void applyRefusesToBringIt() {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		assertTrue(assertThrows(Refusal.class, () -> plan(cluster, DANGEROUS)).getMessage().contains(REFUSAL));
	}

	@Test
	void applyRefusesToBringItWhileANodeIsLeftOut() {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.loseFirstNode();
		cluster.changes.leaveOut(List.of("node1"));
		assertTrue(assertThrows(Refusal.class, () -> plan(cluster, DANGEROUS)).getMessage().contains(REFUSAL));
	}

	@Test
	void applyRefusesToBuildIt() {
		RecordedCluster cluster = new RecordedCluster("blank", directory);
		assertTrue(assertThrows(Refusal.class, () -> plan(cluster, DANGEROUS)).getMessage().contains(REFUSAL));
	}

	@Test
	void applyChangesAClusterThatHasIt() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		for (String heading : List.of("design", "cib")) {
			cluster.editAll(heading, "/srv/nfs/state", "/var/lib/nfs-state");
		}
		cluster.settle();
		assertFalse(plan(cluster, UNRELATED).plan().steps().isEmpty());
		assertFalse(cluster.changes.drift(design(DANGEROUS)).items().stream()
				.anyMatch(item -> item.id().startsWith("cib:")));
	}

	@Test
	void soItDoesOneThatBundlesOfAnEarlierReleaseBuiltAndThatHasNoDesign() throws IOException {
		RecordedCluster cluster = withEarlierFirewall();
		cluster.editAll("cib", "/srv/nfs/state", "/var/lib/nfs-state");
		for (String node : RecordedCluster.NODES) {
			cluster.answer(node, "design", "");
			cluster.answer(node, "entry", "");
		}
		cluster.settle();
		assertFalse(plan(cluster, UNRELATED).plan().steps().isEmpty());
		String open = UNRELATED.replace("clients 192.168.10.0/24", "");
		assertTrue(assertThrows(Refusal.class, () -> plan(cluster, open)).getMessage().contains(REFUSAL));
	}

	@Test
	void driftDoesNotBlameTheClusterForTheFirewallOfAnEarlierRelease() throws IOException {
		List<Item> items = withEarlierFirewall().changes.drift(RecordedCluster.DESIGN).items();
		assertEquals(Set.of(Cause.DESIGN), items.stream().filter(item -> item.id().startsWith("file:" + NFTABLES))
				.map(Item::cause).collect(Collectors.toSet()));
	}

	private RecordedCluster withEarlierFirewall() {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		for (String heading : List.of("file " + NFTABLES, "firewall", "firewall-file")) {
			cluster.editAll(heading, "saddr 10.20.0.1[12] ", "saddr 10.20.0.0/24 ");
		}
		for (String node : RecordedCluster.NODES) {
			byte[] file = cluster.sections(node).get("file " + NFTABLES).getBytes(StandardCharsets.UTF_8);
			cluster.answer(node, "installed", Sha256.of(file) + " " + NFTABLES + "\n");
		}
		return cluster;
	}

	@Test
	void aRollbackMayGoBackToIt() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		Draft.Inputs inputs = cluster.changes.survey(design(DANGEROUS), SecretSource.NONE, true);
		assertEquals(inputs, FoundDesign.addedTo(inputs, Designs.LANGUAGE));
	}

	@Test
	void withoutSshTheEarlierDesignDecides() throws IOException {
		String safe = write("safe", SAFE);
		String dangerous = write("dangerous", DANGEROUS);
		String unrelated = write("unrelated", UNRELATED);
		String site = directory.resolve("site").toString();
		Cli.run("generate", dangerous, "-o", site).assertExit(1);
		assertTrue(Cli.run("export", dangerous, "-o", site).assertExit(1).err().contains("--since"));
		assertTrue(Cli.run("runbook", dangerous).assertExit(1).out().contains("When something is wrong"));
		Cli.run("export", dangerous, "--since", dangerous, "-o", site + "-again").assertExit(0);
		assertTrue(Cli.run("export", unrelated, "--since", safe, "-o", site).assertExit(1).err().contains(REFUSAL));
		assertTrue(Cli.run("runbook", unrelated, "--since", safe).assertExit(1).err().contains(REFUSAL));
		assertFalse(Files.exists(Path.of(site)));
		Cli.run("runbook", unrelated, "--since", dangerous).assertExit(0);
		Cli.run("collect", unrelated, "--since", dangerous, "--list").assertExit(0);
		Cli.run("export", unrelated, "--since", dangerous, "-o", site).assertExit(0);
		assertTrue(Cli.run("show", dangerous, "/etc/pacemaker/cib.xml").assertExit(1).out().contains("nfs-state"));
	}

	@Test
	void aSecretThatOthersCanReadIsNotRenewed() throws IOException {
		String open = SAFE.replace("    silence {", "raw /etc/shop/a at file mode 0644 \"password = old\" silence {");
		String old = write("old", open);
		Cli.run("runbook", write("other", open.replace("rw,sync", "ro,sync")), "--since", old).assertExit(0);
		String renewed = open.replace("= old", "= new");
		assertTrue(Cli.run("runbook", write("new", renewed), "--since", old).assertExit(1).err()
				.contains("before you change the file"));
		Cli.run("runbook", write("closed", renewed.replace("0644", "0600")), "--since", old).assertExit(0);
	}

	@Test
	void goingBackDoesNotOpenAFileWithAKey() throws IOException {
		String open = SAFE.replace("    silence {", "raw /etc/shop/a at file \"ann:$2y$05$Zqabcdefghijk\" silence {");
		Design closed = SimulatedCluster.design(open.replace("at file", "at file mode 0600"));
		SurveyedNode node = new SurveyedNode("node1", Map.of("file /etc/shop/a", closed.text("node1", "/etc/shop/a"),
				"modes", "600 1772445600 /etc/shop/a\n"));
		assertEquals(List.of(), new FileComparison(design(open), Optional.of(closed)).of(node).stream()
				.filter(file -> file.path().equals("/etc/shop/a")).map(FileChange::diff).toList());
	}

	private String write(String name, String text) throws IOException {
		return Files.writeString(directory.resolve(name + ".cluster"), text).toString();
	}

	private static Design design(String text) {
		Design design = Design.of(Designs.LANGUAGE.validate(text)).orElseThrow();
		assertTrue(design.parsed().hasErrors());
		return design;
	}

	private static Proposal plan(RecordedCluster cluster, String text) throws IOException {
		Draft.Inputs inputs = FoundDesign.addedTo(cluster.changes.survey(design(text), SecretSource.NONE, false),
				Designs.LANGUAGE);
		return accepted(new Proposal("test", inputs, ChangePlanner.plan(inputs, Optional.of(cluster.shells())), 0));
	}
}
