package org.clusterwright.tests.practice;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.clusterwright.practice.PracticePlan;
import org.clusterwright.prove.Basis;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.Subject;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** Which applications a practice cluster runs for real. {@code releng/bed services} runs them. */
class ApplicationsTest {
	private static final String PGSQL = "ocf:heartbeat:pgsql";
	private static final String POSTGRESQL = Designs.read("examples/postgresql.cluster");
	private static final String REDIS = Designs.read("examples/custom.cluster").replace("debian13", "debian12");
	private static final String UNIT = """
			raw /etc/systemd/system/app.service at file '''
			[Service]
			ExecStart=/bin/sleep infinity
			'''
			""";

	private static PracticePlan plan(String design) throws IOException {
		return PracticePlan.of(Designs.LANGUAGE.parse(design));
	}

	private static String changed(String design, String from, String to) {
		assertTrue(design.contains(from), from);
		return design.replace(from, to);
	}

	private static String withService(String service) {
		return REDIS.substring(0, REDIS.indexOf("    service cache")) + service + "\n}";
	}

	private static void assertReal(String design, String agent) throws IOException {
		PracticePlan plan = plan(design);
		assertEquals(List.of(agent), plan.realApplications());
		assertFalse(plan.standIns().contains(agent));
		assertHas(plan.aboutApplications().getFirst(), "Real applications: " + agent, "Each node has its own data");
	}

	private static void assertStandIn(String design, String agent, String reason) throws IOException {
		PracticePlan plan = plan(design);
		assertEquals(List.of(), plan.realApplications());
		assertTrue(plan.standIns().contains(agent), plan.standIns().toString());
		assertHas(String.join("\n", plan.aboutApplications()), agent + " is a stand-in: " + reason);
	}

	private static Basis move(Subject subject) {
		return Basis.of(subject.tests().stream().filter(test -> test.number().equals("M1")).findFirst().orElseThrow()
				.exercise(), subject);
	}

	@Test
	void theServersOfDebian12AreReal() throws IOException {
		assertReal(POSTGRESQL, PGSQL);
		assertReal(Designs.read("examples/apache.cluster"), "systemd:apache2");
		assertReal(changed(Designs.read("examples/mariadb.cluster"), "stack el9", "stack debian12"), "systemd:mariadb");
		assertReal(REDIS, "systemd:redis-server");
	}

	@Test
	void nginxGaleraAndTheAgentOfRedisAreReal() throws IOException {
		assertReal(Designs.read("examples/nginx-tls.cluster"), "ocf:heartbeat:nginx");
		assertReal(Designs.read("examples/redis.cluster"), "ocf:heartbeat:redis");
		String galera = Designs.read("examples/galera.cluster");
		assertEquals(List.of("ocf:heartbeat:galera", "systemd:haproxy"), plan(galera).realApplications());
		assertHas(plan(galera).aboutApplications().getFirst(), "except by Galera's own replication");
		assertEquals(List.of("ocf:heartbeat:galera"),
				PracticePlan.unattended(Designs.LANGUAGE.parse(galera)).standIns());
	}

	@Test
	void redisWithThePackagesSettingsIsAStandIn() throws IOException {
		assertStandIn(changed(Designs.read("examples/redis.cluster"), "redis/redis.conf", "redis/other.conf"),
				"ocf:heartbeat:redis", "the design does not have its configuration file");
	}

	@Test
	void onlyAServersAccountOwnsAFile() throws IOException {
		for (String account : List.of("redis", "vendor")) {
			PracticePlan plan = plan(changed(Designs.read("examples/redis.cluster"), "root:redis", "root:" + account));
			boolean isKept = account.equals("redis");
			assertEquals(isKept ? 0640 : 0600,
					plan.files().trees().getFirst().file("/etc/redis/redis.conf").orElseThrow().installedMode());
			assertEquals(isKept, plan.preparation("node1").contains("--user-group " + account));
		}
	}

	@Test
	void theServersOfOtherSystemsAreStandIns() throws IOException {
		assertStandIn(Designs.read("examples/mariadb.cluster"), "systemd:mariadb", "the design is for ");
		assertStandIn(Designs.read("examples/custom.cluster"), "systemd:redis-server", "the design is for Debian 13");
	}

	@Test
	void aUnitIsRealOnlyIfTheDesignHasIt() throws IOException {
		String service = "service app { start systemd app }\n";
		assertReal(withService(service + UNIT), "systemd:app");
		assertStandIn(withService(service), "systemd:app", "it is none of the servers that can run here");
		assertStandIn(withService("service app { packages gunicorn  start systemd app }\n" + UNIT), "systemd:app",
				"the nodes do not have the package gunicorn");
		assertReal(withService("service app { packages python3  start systemd app }\n" + UNIT), "systemd:app");
	}

	@Test
	void aDatabaseThatTheServiceDoesNotMountIsAStandIn() throws IOException {
		assertStandIn(changed(POSTGRESQL, "mountpoint /var/lib/postgresql", "mountpoint /srv/db"), PGSQL,
				"its database is on none of the design's file systems");
	}

	@Test
	void streamingReplicationIsRealIfTheBundleConfiguresIt() throws IOException {
		String withClients = Designs.read("testdata/workloads/replicated-postgresql.cluster");
		assertStandIn(withClients.replaceAll("(?m)^ +clients .*\n", ""), PGSQL, "its service lists no clients");
		assertReal(withClients, PGSQL);
		assertHas(plan(withClients).aboutApplications().getFirst(), "except by PostgreSQL's own replication");
		PracticePlan proved = Subject.of(Designs.LANGUAGE.parse(withClients), Designs.LANGUAGE).practice()
				.orElseThrow();
		assertTrue(proved.standIns().contains(PGSQL));
	}

	@Test
	void aRealServerOnStandInStorageStillMovesInSimulation() throws IOException {
		Subject subject = Subject.of(Designs.LANGUAGE.parse(POSTGRESQL), Designs.LANGUAGE);
		Basis basis = move(subject);
		assertEquals(Basis.Kind.SIMULATED, basis.kind());
		assertHas(basis.why(), "ocf:heartbeat:Filesystem", "ocf:linbit:drbd");
		assertFalse(basis.why().contains(PGSQL), basis.why());
		List<String> limits = Proof.of(subject, Instant.EPOCH, Duration.ZERO, List.of()).limits();
		assertHas(String.join("\n", limits), "Real applications: " + PGSQL);
	}

	@Test
	void aRealServerWithoutStorageMovesForReal() throws IOException {
		String design = withService(
				"service web in prefer_node1 { start ip 192.168.10.50/24 { start systemd apache2 } }");
		assertEquals(Basis.Kind.REAL, move(Subject.of(Designs.LANGUAGE.parse(design), Designs.LANGUAGE)).kind());
	}
}
