package org.clusterwright.tests.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.cli.Main;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command "monitoring", with promtool as the judge of its rules. */
class AlertRulesTest {
	private static final String PAIR = Designs.read("testdata/monitoring/pair.cluster");
	private static final String JOB = "cluster-pair";

	@TempDir
	Path directory;
	private final StringBuilder cases = new StringBuilder();

	private record Run(int exit, String out, String err) {
	}

	private static Run run(String design, String command, String... options) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int exit = Main.run(Stream.concat(Stream.of(command, "-"), Stream.of(options)).toArray(String[]::new),
				new ByteArrayInputStream(design.getBytes(StandardCharsets.UTF_8)), out, err);
		return new Run(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
	}

	private static String monitoring(String design, String... options) {
		Run run = run(design, "monitoring", options);
		assertEquals(0, run.exit(), run.err());
		return run.out();
	}

	private void promtool(String... arguments) {
		Path program = Tool.file(Designs.root().resolve(".build/oracles/usr/bin/promtool"));
		Tool.run(directory, Stream.concat(Stream.of(program.toString()), Stream.of(arguments)).toArray(String[]::new))
				.assertOk();
	}

	private static Scrapes healthy() {
		return new Scrapes(JOB, false);
	}

	/** Exactly these alerts, without their prefix, fire after some minutes. */
	private void expect(String name, String series, int minutes, String... alerts) {
		cases.append("  - name: " + name + "\n    interval: 1m\n    input_series:"
				+ (series.isEmpty() ? " []\n" : "\n" + series) + "    promql_expr_test:\n"
				+ "      - expr: group by (alertname) (ALERTS{alertstate=\"firing\",job=\"" + JOB + "\"})\n"
				+ "        eval_time: " + minutes + "m\n        exp_samples: [" + Stream.of(alerts)
						.map(alert -> "{labels: '{alertname=\"Cluster" + alert + "\"}', value: 1}")
						.collect(Collectors.joining(", ")) + "]\n");
	}

	private void expect(String name, Scrapes scrapes, String... alerts) {
		expect(name, scrapes.yaml(), 6, alerts);
	}

	private void judge(String... rules) throws IOException {
		for (int i = 0; i < rules.length; i++) {
			Files.writeString(directory.resolve("rules" + i + ".yml"), rules[i]);
		}
		Files.writeString(directory.resolve("test.yml"), "rule_files: ['rules*.yml']\ntests:\n" + cases);
		promtool("test", "rules", "test.yml");
	}

	@Test
	@StartsPrograms
	void eachFaultFiresItsAlertsAndNoOthers() throws IOException {
		expect("healthy", healthy().yaml(), 32);
		expect("no link script", healthy().without("_rings"));
		expectNodeFaults();
		expectSilence();
		expectPlannedWork();
		expect("member stopped", healthy().without("resources.*'pages-fs'"), "ServiceDown");
		expect("member failed", healthy().set("fail_count.*node='a'", "1x40").all("ha_cluster_pacemaker_resources",
				"node=a resource=pages-fs status=failed", 1), "ServiceDown", "ResourceFailed");
		expect("fence device", healthy().without("resource='sbd'"), "FenceDeviceDown");
		expect("fencing off", healthy().set("stonith_enabled", "0x40"), "FencingDisabled");
		expect("not promoted", healthy().without("'promoted'").runs("drbd-data", "a", "unpromoted"), "NotPromoted");
		expect("two primaries", healthy().without("'unpromoted'").runs("drbd-data", "b", "master"), "PromotedTooOften");
		expect("stale copy", healthy().without("attributes.*node='b'").all("ha_cluster_pacemaker_node_attributes",
				"node=b name=master-drbd-data value=1000", 1), "DrbdCopyMissing");
		expect("link", healthy().set("rings.*'a'.*number='1'", "0x40"), "LinkDown");
		expect("SBD disk", healthy().without("sbd_devices.*'b'"), "SbdDiskLost");
		expect("quorum device", healthy().set("member_votes", "0x40"), "QuorumDeviceLost");
		expect("quorum", healthy().set("quorate", "0x40"), "QuorumLost");
		judge(monitoring(PAIR));
	}

	private void expectNodeFaults() {
		expect("crash", healthy().withoutB(), "NodeDown", "ExporterDown", "InstanceMissing", "DrbdCopyMissing");
		expect("not fenced", healthy().without("instance='a'").set("node='a'.*'online'", "0x40")
				.set("node='a'.*'unclean'", "1x40"), "NodeDown", "NodeUnclean", "ExporterDown", "ServiceDown",
				"NotPromoted", "InstanceMissing", "DrbdCopyMissing", "FenceDeviceDown");
		expect("the view without quorum does not count", healthy().set("quorate.*'b'", "0x40")
				.set("instance='b',node='a'.*'online'", "0x40"));
		expect("removed", healthy().without("_nodes.*node='b'"), "NodeDown", "DrbdCopyMissing");
	}

	private void expectSilence() {
		expect("never scraped", "", 6, "StateUnknown", "ExporterDown");
		expect("one exporter", healthy().without("instance='b'"), "ExporterDown");
		expect("collector fails", healthy().set("'b',collector='corosync'", "0x40").without("_corosync_.*'b'"),
				"CollectorFailing");
		expect("collector missing", healthy().without("pacemaker"), "CollectorFailing", "StateUnknown");
		expect("link script on one node", healthy().without("rings.*'b'"), "LinksUnknown");
	}

	private void expectPlannedWork() {
		String standby = healthy().withoutB().set("node='b'.*'standby'", "1x40").yaml();
		expect("taken out", standby, 6);
		expect("left out", standby, 32, "NodeInStandby");
		String leftovers = healthy().set("node='b'.*'maintenance'", "1x40")
				.all("ha_cluster_pacemaker_resources", "node=a resource=pages-fs managed=false status=failed", 0)
				.all("ha_cluster_pacemaker_location_constraints", "constraint=cli-ban-web-on-b resource=web", -1)
				.all("ha_cluster_pacemaker_nodes", "node=c type=member status=online", 1).yaml();
		expect("at work", leftovers, 6);
		expect("forgotten", leftovers, 32, "NodeInMaintenance", "ResourcesUnmanaged", "ConstraintLeftOver",
				"NodeNotInDesign");
	}

	@Test
	@StartsPrograms
	void drbd9IsReadDirectlyAndClustersStayApart() throws IOException {
		Scrapes other = new Scrapes("other", true);
		expect("healthy", new Scrapes(JOB, true).yaml() + new Scrapes("other", true).withoutB().yaml(), 6);
		expect("beside a healthy one", new Scrapes(JOB, true).without("resources.*'pages-fs'").yaml() + other.yaml(), 6,
				"ServiceDown");
		expect("disk", new Scrapes(JOB, true).without("drbd_resources.*'b'"), "DrbdCopyMissing");
		expect("split brain", new Scrapes(JOB, true).without("drbd_connections").all("ha_cluster_drbd_connections",
				"resource=data peer_disk_state=dunknown", 1), "DrbdDisconnected");
		expect("no module", healthy(), "CollectorFailing", "DrbdCopyMissing");
		String design = PAIR.replace("version 8.4", "version 9");
		judge(monitoring(design), monitoring(design, "--job", "other"));
	}

	@Test
	@StartsPrograms
	void promtoolAcceptsEveryKindOfDesignAndEachLinkLeadsToItsSection() throws IOException {
		Map<String, String> designs = Map.of("pair", PAIR, "gfs2", Designs.read("examples/gfs2.cluster"), "three",
				Designs.read("examples/drbd-quorum.cluster"), "one", "cluster one { stack el9  node a id 1 }");
		for (Map.Entry<String, String> design : designs.entrySet()) {
			String job = "it's {{ \"" + design.getKey() + "\\";
			String rules = monitoring(design.getValue(), "--job", job, "--runbook-url", "https://example.com/r.html");
			String runbook = run(design.getValue(), "runbook", "--format", "html").out();
			List<String> headings = Pattern.compile("runbook: '(.*)'\n *runbook_url: 'https://example.com/r.html#(.*)'")
					.matcher(rules).results().map(link -> " id=\"" + link.group(2) + "\">[0-9.]+ " + link.group(1))
					.toList();
			assertEquals(rules.split("- alert: ").length - 1, headings.size());
			headings.forEach(heading -> assertTrue(Pattern.compile(heading).matcher(runbook).find(), heading));
			assertEquals(design.getKey().equals("one"), rules.contains("Look first"), design.getKey());
			Files.writeString(directory.resolve(design.getKey() + ".rules"), rules);
		}
		Files.writeString(directory.resolve("prometheus.yml"),
				monitoring(PAIR, "--scrape-config") + "rule_files: ['*.rules']\n");
		promtool("check", "config", "--lint-fatal", "prometheus.yml");
		promtool("check", "rules", "--lint-fatal", "pair.rules", "gfs2.rules", "three.rules", "one.rules");
	}

	@Test
	@StartsPrograms
	void theLinkScriptBlamesALinkButNotForADeadNode() throws IOException {
		Path tool = Files.writeString(directory.resolve("corosync-cfgtool"), """
				#!/bin/sh
				link() {
					printf 'LINK ID %s udp\\n\\taddr\\t= %s\\n\\tstatus:\\n' "$1" "$2"
					printf '\\t\\tnodeid: %10d:\\t%s\\n' 1 localhost 2 "$3" 3 disconnected
				}
				echo 'Local node ID 1, transport knet'
				link 0 10.20.0.1 connected
				link 1 192.168.10.11 disconnected
				""");
		assertTrue(tool.toFile().setExecutable(true));
		assertEquals("RING ID 0\n\tid = 10.20.0.1\n\tstatus = active with no faults\n"
				+ "RING ID 1\n\tid = 192.168.10.11\n\tstatus = FAULTY\n", Tool.run(directory,
						Map.of("PATH", directory + ":/usr/bin:/bin"), monitoring(PAIR, "--link-script"), "sh")
						.output());
	}

	@Test
	void theFinishedCibCounts() {
		Run run = run(PAIR.replace("    service web {", """
				configure cib {
				    primitive extra { agent ocf:pacemaker:Dummy }
				    primitive spare { agent ocf:pacemaker:Dummy  meta { target-role Stopped } }
				}
				service web {"""), "monitoring");
		assertTrue(run.out().contains("pair: extra is not running"), run.err());
		assertFalse(run.out().contains("spare is not running"));
		assertTrue(run.err().contains("Only failures are watched of spare"), run.err());
	}

	@Test
	void theScrapeConfigurationNamesTheNodes() {
		Run usual = run(PAIR, "monitoring", "--scrape-config");
		assertTrue(usual.out().contains("['192.168.10.12:9664']\n        labels:\n          instance: 'b'"));
		assertEquals("", usual.err());
		Run closed = run(PAIR.replace("9660-9670", "80"), "monitoring", "--scrape-config", "--network", "back");
		assertTrue(closed.out().contains("10.20.0.2:9664") && closed.err().contains("allow-tcp 9664"), closed.err());
	}

	@Test
	void whatCannotWorkIsRefusedWithTheReason() {
		Map.of("only Pacemaker, not rgmanager", run("cluster old { node a id 1 }", "monitoring"),
				"use lan, back", run(PAIR, "monitoring", "--scrape-config", "--network", "wan"),
				"without #", run(PAIR, "monitoring", "--runbook-url", "https://example.com/r#top"),
				"is not a URL", run(PAIR, "monitoring", "--runbook-url", "a b")).forEach((reason, run) -> {
					assertEquals(List.of(2, ""), List.of(run.exit(), run.out()));
					assertTrue(run.err().contains(reason), run.err());
				});
		assertEquals(1, run("cluster broken { stack el9  node }", "monitoring").exit());
	}
}
