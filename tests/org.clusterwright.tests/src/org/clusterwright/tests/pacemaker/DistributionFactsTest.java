package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.clusterwright.model.catalog.FenceAgents;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.OcfAgents;
import org.clusterwright.model.stack.pacemaker.PackagedAgents;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agents, packages, paths and CIB elements that each distribution has. */
class DistributionFactsTest {
	private static String design(String stack, String body) {
		return "cluster c { stack " + stack + "\nnetwork lan 10.0.0.0/24 on nic eno1 { addresses \"10.0.0.{id}\" }\n"
				+ "node a { nic eno1 }\nnode b { nic eno1 }\n" + body + "\n}";
	}

	private static List<String> packages(String design) {
		return Designs.effective(design).packages().stream().map(RequiredPackage::name).toList();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			no-equivalent      | el9      | debian13 | fence-device d agent fence_raritan_px3
			no-equivalent      | el9      | debian12 | fence-device d agent fence_lindypdu
			agent-not-packaged | el9      | debian12 | service s { start agent a { type ocf:heartbeat:anything } }
			agent-not-packaged | debian13 | debian12 | service s { start agent a { type ocf:pacemaker:o2cb } }
			agent-not-packaged | el9      | debian13 | configure cib { primitive p { agent stonith:fence_pve } }
			foreign-path       | el9      | debian12 | service s { start pgsql p { pgctl /usr/lib/postgresql/15/x } }
			foreign-path       | debian13 | el9      | service s { start pgsql p { pgctl /usr/bin/pg_ctl } }
			foreign-path       | debian12 | el9      | service s { start apache w { config-file /etc/httpd/conf/a } }
			no-equivalent      | el10     | el9      | fence-device d agent fence_evacuate
			server-not-packaged | el10    | el9      | service s { start systemd dhcpd }
			no-lock-manager    | el10     | el9      | volume-group v on /dev/mapper/a { volume x 1GiB }
			no-lock-manager    | el10     | el9      | service s { start clusterfs c { device /dev/a  mountpoint /a } }
			no-lock-manager    | el10     | el9      | configure cib { primitive p { agent ocf:pacemaker:controld } }
			postgresql-version | ubuntu2404 | debian12 | service s { start systemd "postgresql@15-main" }
			postgresql-version | ubuntu2404 | debian12 | raw /etc/postgresql/15/main/pg_hba.conf at file "local"
			foreign-path       | el9      | debian12 | raw /etc/postgresql/15/main/pg_hba.conf at file "local"
			""")
	void onlyOneStackHasTheProblem(String code, String with, String without, String body) {
		List<String> codes = Designs.codes(design(with, body));
		assertTrue(codes.contains(code) && !codes.contains("syntax"), codes.toString());
		assertFalse(Designs.codes(design(without, body)).contains(code));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			master m { primitive p { agent ocf:pacemaker:Stateful } }
			bundle b { rkt { image i } }
			bundle b { podman { image i  masters 1 } }
			primitive p { agent upstart:x }
			location l { rsc s  rule r1 { score 1 }  rule r2 { score 2 } }
			location l { rsc s  node a  score 1  lifetime { rule r { score 1 } } }
			location l { rsc s  rule r { date_expression e { operation date_spec  date_spec d { moon 4 } } } }
			""")
	void pacemaker3RefusesWhatItDropped(String entry) {
		String body = "service s { start Dummy d }\nconfigure cib { " + entry + " }";
		onlyOneStackHasTheProblem("config-dropped", "debian13", "debian12", body);
		onlyOneStackHasTheProblem("config-dropped", "el10", "el9", body);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			el9      | fence-agents-compute         | fence-device d agent fence_evacuate
			debian13 | fence-agents-lindy-pdu       | fence-device d agent fence_lindypdu
			debian13 | fence-agents-apc             | configure cib { primitive p { agent stonith:fence_apc } }
			el9      | resource-agents-cloud        | service s { start agent a { type ocf:heartbeat:awsvip } }
			el9      | podman                       | service s { start podman c { image i } }
			el9      | s-nail                       | service s { start MailTo m }
			debian12 | bsd-mailx                    | service s { start MailTo m }
			el9      | openldap-clients             | service s { start openldap l }
			debian13 | ldap-utils                   | service s { start openldap l }
			el10     | valkey                       | service s { start systemd redis }
			el10     | kernel-modules-extra         | service s { start portblock p }
			el10     | kdump-utils                  | fence-device d agent fence_kdump
			ubuntu2404 | resource-agents-base       | service s { start ip 10.0.0.9 }
			ubuntu2404 | resource-agents-extra      | service s { start fs f { device /dev/a  mountpoint /a } }
			ubuntu2404 | fence-agents-base          | fence-device d agent fence_ipmilan
			ubuntu2404 | fence-agents-extra         | fence-device d agent fence_apc
			debian12 | curl                         | service s { start apache w }
			el9      | NetworkManager-config-server | service s { start Dummy d }
			""")
	void packageIsInstalled(String stack, String name, String body) {
		List<String> packages = packages(design(stack, body));
		assertTrue(packages.contains(name), packages.toString());
	}

	@ParameterizedTest
	@CsvSource({ "el9, stp yes  delay 0s, ERROR", "el9, stp yes  delay 1s, ERROR", "el9, stp yes  delay 2s, ''",
			"el9, stp yes, ''", "el9, delay 0s, ''", "debian13, stp yes  delay 1s, WARNING" })
	void spanningTreeNeedsADelayOfTwoSeconds(String stack, String bridge, String severity) {
		String design = design(stack, "").replace("eno1 { addresses", "eno1 bridge br0 { bridge { " + bridge
				+ " } addresses");
		assertEquals(severity, Designs.LANGUAGE.validate(design).findings().stream()
				.filter(f -> f.message().contains("at least 2s")).map(f -> f.severity().name()).findAny().orElse(""));
	}

	@Test
	void tcpForTheLockManagerWithTwoLinksGetsItsWarning() {
		String design = Designs.read("examples/gfs2.cluster").replace("bond2 replication", "bond2 replication ring1")
				.replace("stack el9", "stack el9  dlm { protocol tcp }");
		assertTrue(Designs.LANGUAGE.validate(design).findings().stream()
				.anyMatch(f -> !f.isError() && f.message().contains("most kernels need sctp")));
	}

	@Test
	void valkeyKeepsItsDataElsewhereThanRedis() {
		onlyOneStackHasTheProblem("foreign-path", "el10", "el9",
				"service s { start fs f { device /dev/a  mountpoint /var/lib/redis  start systemd redis } }");
	}

	@Test
	void anAgentWithoutAPackageAddsNone() {
		assertEquals(packages(design("el9", "")), packages(design("el9", "fence-device d agent fence_lindypdu")));
	}

	@Test
	void theLdapServerOfEl9ComesFromEpel() {
		assertEquals(List.of("openldap-servers"), Designs.effective(design("el9", "service s { start openldap l }"))
				.packages().stream().filter(p -> p.source().equals("EPEL")).map(RequiredPackage::name).toList());
	}

	@Test
	void everyStackHasTheAgentsOfTheResourceTypes() {
		for (Distribution distribution : Distribution.values()) {
			assertEquals(List.of(), OcfAgents.parameters().keySet().stream()
					.filter(agent -> PackagedAgents.isMissing(distribution, agent)).toList(), distribution.title());
		}
	}

	@Test
	void debianHasEveryFenceAgentOfTheCatalog() {
		List<String> agents = DataLines.of(FenceAgents.class, "fence-agents.txt").stream()
				.filter(line -> line.startsWith("agent ")).map(line -> "stonith:" + line.split(" ")[1]).toList();
		assertFalse(agents.isEmpty());
		for (Distribution debian : List.of(Distribution.DEBIAN12, Distribution.DEBIAN13)) {
			assertEquals(List.of(), agents.stream().filter(a -> PackagedAgents.isMissing(debian, a)).toList());
		}
	}
}
