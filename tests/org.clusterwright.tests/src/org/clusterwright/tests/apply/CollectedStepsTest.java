package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.CollectedSteps;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.bundle.export.CollectedFolder;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.remote.Sshd;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apply with a collected folder, on nodes with the real dnf. */
@StartsPrograms
class CollectedStepsTest {
	private static final String COPIES = "/var/lib/clusterwright-apply/collected";

	@TempDir
	Path root;

	private ChangePlan plan(PrivateSite site, Design earlier, Design design) throws IOException {
		CollectedItems collected = CollectedFolder.read(root.resolve("kit"), design.cluster().stack(),
				PackingList.of(design.cluster(), design.plan()));
		List<SurveyedNode> nodes = new ArrayList<>();
		for (SurveyedNode assumed : OfflineState.of(earlier, design).nodes()) {
			String name = assumed.name();
			Sections sections = new Sections();
			String script = sections.function() + CollectedSteps.question(design, name, collected) + Sections.END;
			Map<String, Fact<String>> all = new HashMap<>(
					sections.facts(name, site.query(name, script).output()).orElseThrow());
			assumed.sections().forEach((heading, text) -> all.put(heading, new Fact.Known<>(text)));
			nodes.add(SurveyedNode.of(name, all));
		}
		return ChangePlanner.plan(new Draft.Inputs(design, Optional.of(earlier), new ClusterState(nodes, Map.of()),
				SecretSource.NONE, true, false).with(Optional.of(collected), Optional.empty()),
				Optional.empty()).plan();
	}

	@Test
	void anIncompleteFolderStopsTheFirstStepAndAWholeOneIsInstalled() throws IOException {
		OfflineSite office = new OfflineSite(root, "el9").withMirror();
		Design design = SimulatedCluster.design(OfflineSite.changed("el9",
				"service s { packages memcached  start systemd till }"));
		office.shell("install -D /dev/null kit/supplied/etc/systemd/system/till.service; cp mirror/memcached* kit");
		PrivateSite site = new PrivateSite(root, design, "n1", "n2");
		for (DesignNode node : DesignNode.of(design.cluster())) {
			site.shells().add(node);
			office.shell("cp -r etc/dnf " + node.name() + "/etc");
			site.run(node.name(), "rpm --initdb");
		}
		ChangePlan partial = plan(site, office.node.design(), design);
		String failure = assertThrows(CommandFailure.class,
				() -> site.perform(partial, partial.steps().getFirst().title())).getMessage();
		assertTrue(failure.contains("nothing provides libevent"), failure);

		office.shell("cp mirror/libevent* kit; truncate -s 9 n1" + COPIES + "/packages/memcached*");
		ChangePlan plan = plan(site, office.node.design(), design);
		for (String title : List.of("Copy the collected", "Install packages", "in place", "Delete the nodes' copies")) {
			site.perform(plan, title);
		}
		site.run("n1", "rpm -q libevent; [ -x /etc/systemd/system/till.service ]; [ ! -e " + COPIES + " ]");
		assertEquals(List.of(), plan(site, design, design).steps());
	}

	@Test
	void aFileForANewFileSystemIsCopiedWhileThatIsMounted() throws IOException {
		String text = RecordedCluster.TEXT.replace("start ip 192.168.10.50/24 {", "start systemd nginx\n"
				+ "start ip 192.168.10.50/24 {").replace("    silence {", "raw /etc/nginx/conf.d/a.conf at file '''\n"
				+ "server { listen 443 ssl; ssl_certificate /srv/nfs/a.pem; ssl_certificate_key /srv/nfs/a.pem; }\n"
				+ "'''\nsilence {");
		Design design = SimulatedCluster.design(text);
		Files.writeString(Files.createDirectories(root.resolve("kit/supplied/srv/nfs")).resolve("a.pem"), "key");
		Design other = SimulatedCluster.design(LivePlanTest.DESIGN.replace("debian12", "debian13")
				.replace("node one", "node x").replace("node two", "node y"));
		PrivateSite site = new PrivateSite(root, design, "node1", "node2", "x", "y");
		List<Step> steps = Refusals.accepted(plan(site, other, design)).steps();
		List<String> titles = steps.stream().map(Step::title).toList();
		int filling = titles.indexOf("Put the first data of files on /srv/nfs");
		assertTrue(steps.get(filling).actions().toString().matches("(?s).*mount .*supply.sh --from.*umount.*"));
		assertTrue(titles.subList(0, filling).contains("Copy the files for the new storage to the nodes"));
		assertTrue(titles.indexOf("Delete the nodes' copies of the files for the new storage") > filling);
	}

	@Test
	void aFileArrivesOverSshByteForByte() throws IOException, InterruptedException {
		Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
		byte[] bytes = new byte[3 << 20];
		new Random(1).nextBytes(bytes);
		Path file = Files.write(root.resolve("file"), bytes);
		Path target = root.resolve("new/it's $HOME");
		try (Sshd server = Sshd.start(root)) {
			server.host("node", "StrictHostKeyChecking accept-new");
			SshHost host = SshHost.of("node", new SshHost.Known(Optional.empty(), "root"),
					SshConfig.of(server.home().resolve(".ssh/config"), server.home()));
			try (SshShell shell = new SshShell(host, SshQuestions.NOBODY, Optional::empty)) {
				shell.put(file, target.toString());
				assertEquals(-1, Files.mismatch(file, target));
				Path empty = Files.createFile(root.resolve("empty"));
				assertThrows(IOException.class, () -> shell.put(empty, file + "/below"));
			}
		}
	}
}
