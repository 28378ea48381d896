package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.ReloadRevert;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a plan and drift make of a running server's changed file. */
@StartsPrograms
class ServerFileTest {
	private static final String TEXT = edited(
			Designs.read("examples/service.cluster").replace("service app", "service web"), "    silence {", """
					service orders { start ip 192.168.10.51/24 { start systemd shop } }
					raw /etc/nginx/conf.d/site.conf at file '''
					# The site.
					server {
					    listen 80;
					    root /opt/www;
					    autoindex on;
					}
					'''
					raw /opt/www/index.html at file '''Hello'''
					raw /etc/nginx.local at file '''guess = 1'''
					raw /etc/systemd/system/nginx.service.d/limits.conf at file '''
					[Service]
					LimitNOFILE=4096
					'''
					raw /etc/systemd/system/shop.service at file '''
					[Service]
					ExecStart=/usr/bin/python3 /opt/shop.py
					'''
					raw /opt/shop.py at file '''print(1)'''
					silence {""");

	@TempDir
	Path directory;

	private ChangePlan plan(String passage, String replacement) throws IOException {
		return new SimulatedCluster(TEXT, directory).plan(edited(TEXT, passage, replacement)).plan();
	}

	private static List<String> reloads(ChangePlan plan) {
		return plan.steps().stream().map(Step::title).filter(title -> title.startsWith("Reload ")).toList();
	}

	private static List<String> records(ChangePlan plan) {
		return plan.steps().stream().flatMap(step -> step.actions().stream())
				.filter(ShellActions.Quiet.class::isInstance)
				.flatMap(action -> ((ShellActions.Quiet) action).commands().lines())
				.filter(line -> line.startsWith("note_file ")).toList();
	}

	@Test
	void aKnownServerIsReloadedLast() throws IOException {
		ChangePlan plan = plan("autoindex on", "autoindex off");
		assertEquals(List.of("note_file nginx nginx nginx reload /etc/nginx/conf.d/site.conf"), records(plan));
		assertEquals("Reload nginx in web", plan.steps().getLast().title());
		assertEquals(Risk.SERVICES, plan.steps().getLast().risk());
		assertEquals(List.of(), plan.consequences().redefined());
	}

	@Test
	void whatAReloadMayMissWaitsForARestart() throws IOException {
		for (ChangePlan plan : List.of(plan("listen 80", "listen 192.168.10.50:80"), plan("guess = 1", "guess = 2"),
				plan("LimitNOFILE=4096", "LimitNOFILE=8192"))) {
			assertEquals(List.of(), reloads(plan));
			assertEquals(1, records(plan).size());
			assertTrue(plan.summary().contains("leaves a restart pending for web"), plan.summary());
		}
	}

	@Test
	void apacheIsNotReloadedWithACertificateThatItsTestWouldNotLoad() throws IOException {
		String text = edited(TEXT.replace("systemd nginx", "systemd httpd"), "raw /opt/shop.py", """
				raw /etc/httpd/conf.d/tls.conf at file '''
				SSLCertificateFile /etc/httpd/a.crt
				Timeout 30
				'''
				raw /etc/httpd/a.crt at file '''first'''
				raw /opt/shop.py""");
		SimulatedCluster cluster = new SimulatedCluster(text, directory);
		assertEquals(1, reloads(cluster.plan(edited(text, "Timeout 30", "Timeout 40")).plan()).size());
		assertEquals(List.of(), reloads(cluster.plan(edited(text, "first", "second")).plan()));
		assertEquals(List.of(), reloads(cluster.plan(edited(text, "File /etc/httpd/a", "File /etc/httpd/b")).plan()));
	}

	@Test
	void onlyFilesAndReloadsAreRolledBackUnasked() throws IOException {
		assertTrue(ReloadRevert.isHarmless(plan("autoindex on", "autoindex off")));
		assertFalse(ReloadRevert.isHarmless(plan("listen 80", "listen 81")));
		assertFalse(ReloadRevert.isHarmless(plan("192.168.10.51/24", "192.168.10.52/24")));
	}

	@Test
	void aFileThatWasTakenOverIsNotRolledBackInSilence() throws IOException {
		String path = "/etc/haproxy/haproxy.cfg";
		String without = edited(TEXT, "systemd shop", "systemd haproxy");
		String with = edited(without, "raw /opt/shop.py", "raw " + path + " at file '''global'''\nraw /opt/shop.py");
		Proposal back = new SimulatedCluster(with, directory).plan(without);
		assertHas(back.plan().warnings().toString(), "haproxy in orders is left without " + path);

		SimulatedCluster cluster = new SimulatedCluster(without, directory);
		assertHas(ReloadRevert.advice(cluster.plan(with), back), "To undo this apply");
		cluster.answer("node1", "file " + path, "defaults\n");
		assertHas(ReloadRevert.advice(cluster.plan(with), back), "A rollback would remove " + path);
	}

	@Test
	void aCloneIsReloadedNodeByNode() throws IOException {
		String text = edited(TEXT, "service orders", "service mail per node { start systemd postfix }\n"
				+ "raw /etc/postfix/main.cf at file '''biff = yes'''\nservice orders");
		assertEquals(List.of("Reload postfix in mail-clone on node1", "Reload postfix in mail-clone on node2"),
				reloads(new SimulatedCluster(text, directory).plan(edited(text, "biff = yes", "biff = no")).plan()));
	}

	@Test
	void theProgramOfAUnitWaitsForARestart() throws IOException {
		ChangePlan plan = plan("print(1)", "print(2)");
		assertEquals(List.of("note_file shop shop '' restart /opt/shop.py"), records(plan));
		assertEquals(List.of(), reloads(plan));
	}

	@Test
	void aPageOrACommentNeedsNothing() throws IOException {
		for (ChangePlan plan : List.of(plan("Hello", "Welcome"), plan("# The site.", "# Our site."))) {
			assertEquals(List.of(), records(plan));
			assertEquals(List.of(), reloads(plan));
		}
	}

	@Test
	void anInterruptedApplyStillReloadsButNotInMaintenanceMode() throws IOException {
		SimulatedCluster cluster = new SimulatedCluster(TEXT, directory);
		cluster.answer("node1", "restarts", "nginx reload /etc/nginx/conf.d/site.conf\n");
		assertEquals(List.of("Reload nginx in web"), reloads(cluster.plan(TEXT).plan()));
		cluster.edit(cib -> cib.section("crm_config").setPair("cluster_property_set", "maintenance-mode", "true"));
		assertEquals(List.of(), reloads(cluster.plan(TEXT).plan()));
	}

	@Test
	void aPendingRestartIsNotAsDesigned() throws IOException {
		SimulatedCluster cluster = new SimulatedCluster(TEXT, directory);
		cluster.answer("node1", "restarts", "nginx restart /etc/nginx/conf.d/site.conf\ngone restart /etc/gone\n");
		Proposal proposal = cluster.plan(TEXT);
		assertEquals(List.of(), proposal.plan().steps());
		assertEquals(1, proposal.pendingRestarts().size());
		assertEquals(List.of("web still runs with the old /etc/nginx/conf.d/site.conf on node1. When web may be "
				+ "interrupted, run \"clusterwright operate FILE restart web\"."), proposal.plan().warnings());
		assertEquals(List.of(), reloads(cluster.plan(edited(TEXT, "autoindex on", "autoindex off")).plan()));

		Drift drift = Drift.of(cluster.survey(TEXT), Optional.empty());
		assertEquals(Drift.State.FOUND, drift.state());
		Drift.Item item = drift.items().stream().filter(Drift.Item::isPendingRestart).findFirst().orElseThrow();
		assertEquals(List.of("restart", "web"), item.cure());
		assertFalse(item.isAdoptable());
	}
}
