package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.edits.CibSlot;
import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.NodeEdits;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.AddressUses;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What follows from the kinds of parameters, from where servers listen, and from the paths that they need. */
class ParameterKindsTest {
	private static final String GALERA = "promotable c { meta promoted-max=2 primitive g galera { "
			+ "params wsrep_cluster_address=\"gcomm://n1.example.com,n2.example.com\" } }";
	private static final String STREAMING = "service db per node { clients 192.0.2.0/24 start pgsql pg { rep-mode sync "
			+ "master-ip %s %s } } service primary { start ip %s }";

	static String design(String stack, String statements) {
		return """
				cluster c version 1 {
				    stack %s
				    domain example.com
				    network lan 192.0.2.0/24, 2001:db8::/64 on nic eno1 cluster { addresses "192.0.2.1{id}" }
				    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc  lanplus yes }
				    node n1 id 1 { nic eno1  bmc 192.0.2.101  method bmc { call bmc delay 5s } }
				    node n2 id 2 { nic eno1  bmc 192.0.2.102  method bmc { call bmc } }
				    %s
				}
				""".formatted(stack, statements);
	}

	static Stream<String> mistakes() {
		return Stream.of(Designs.read("testdata/results/values.txt").split("\n\n")).skip(1);
	}

	@ParameterizedTest
	@MethodSource("mistakes")
	void aMistakeIsNamedUntilItIsFixed(String text) {
		String[] parts = text.split("\n", 2);
		String[] head = parts[0].split(": ", 2);
		for (String choice : List.of("$1", "$2")) {
			List<Finding> all = Designs.LANGUAGE
					.validate(design("debian12", parts[1].replaceAll("<<(.*?)\\|(.*?)>>", choice))).findings();
			assertEquals(List.of(), all.stream().filter(Finding::isMistake).map(Finding::message).toList());
			List<String> said = all.stream().filter(one -> one.code().id().equals(head[0])).map(Finding::message)
					.toList();
			assertEquals(choice.equals("$1") ? 1 : 0, said.size(), all::toString);
			said.forEach(message -> assertTrue(message.contains(head[1]), message));
		}
	}

	@Test
	void everyKindNamesAParameterOfItsAgent() {
		List<String> unknown = new ArrayList<>();
		AgentNeeds.table(Set.of("node-list", "node-map", "aliases", "holds", "local", "listens", "bracketed", "reads",
				"runs", "versioned", "options", "creation")).forEach((key, facts) -> AgentCatalog
						.of("ocf:heartbeat:" + key.split(" ")[0]).ifPresent(agent -> facts.stream()
								.filter(fact -> !agent.parameters().contains(fact.split(":")[0]))
								.forEach(fact -> unknown.add(key + "=" + fact))));
		assertEquals(List.of(), unknown);
	}

	private static String edited(String text, BiConsumer<Cluster, Decisions> edit) {
		return GuidedEdit.of(Designs.LANGUAGE, text, Map.of(), edit).text();
	}

	@Test
	void anAddedResourceHasOnlyItsPlainMonitor() {
		String text = edited(design("debian12", ""),
				(cluster, _) -> CibResourceEdits.add(cluster, "", "web", "nginx", Map.of()));
		assertEquals(1, CibTree.graph(Designs.effective(text)).resource("web").orElseThrow().element().all()
				.filter(one -> one.value("name").equals(Optional.of("monitor"))).count(), text);
	}

	@Test
	void noDefaultOperationHasAnAttributeThatPacemakerRejects() {
		StringBuilder all = new StringBuilder();
		SuggestedOperations.agents().stream().filter(agent -> agent.startsWith("ocf:"))
				.forEach(agent -> all.append("primitive p" + all.length() + " " + agent + " { op defaults }\n"));
		assertEquals(Set.of("id", "name", "interval", "timeout", "role", "start-delay"),
				CibTree.view(Designs.effective(design("debian12", all.toString()))).root().all()
						.filter(one -> one.tag().equals("op")).flatMap(one -> one.attributes().keySet().stream())
						.collect(Collectors.toSet()));
	}

	private static Node first(Cluster cluster) {
		return Statements.all(cluster, Node.class).getFirst();
	}

	@Test
	void nodeListsFollowANewARenamedAndARemovedNode() {
		Map.of(GALERA, "gcomm://%s.example.com,%s.example.com",
				STREAMING.formatted("192.0.2.50", "node-list \"n1 n2\"", "192.0.2.50"), "\"%s %s")
				.forEach((statements, list) -> {
					String text = edited(design("debian12", statements),
							(cluster, decisions) -> NodeEdits.add(cluster, Optional.empty(), decisions));
					text = edited(text, (cluster, _) -> Renames.rename(first(cluster), "oak"));
					assertTrue(text.contains(list.formatted("oak", "n2")), text);
					text = edited(text, (cluster, decisions) -> Removal.remove(first(cluster), decisions));
					assertTrue(text.contains(list.formatted("n2", "n3") + "\""), text);
				});
	}

	@Test
	void aNewNodeListensOnItsOwnAddress() {
		String text = design("debian12", GALERA).replace("node n2 id 2 {",
				"node n2 id 2 { raw /etc/mysql/conf.d/a.cnf at file \"bind-address=192.0.2.12\"");
		String more = edited(text, (cluster, decisions) -> NodeEdits.add(cluster, Optional.empty(), decisions));
		assertTrue(more.contains("=192.0.2.12") && more.contains("=192.0.2.13"), more);
	}

	@ParameterizedTest
	@CsvSource({"192.0.2.50, 192.0.2.50:80, 2001:db8::51, [2001:db8::51]:80",
			"2001:db8::50, [2001:DB8:0::50]:80, 2001:db8::51, [2001:db8::51]:80",
			"2001:db8::50, [2001:db8::50]:80, 192.0.2.51, 192.0.2.51:80"})
	void theUsesOfAPrimitivesAddressFollowIt(String old, String use, String now, String expected) {
		String text = edited(design("debian12", "primitive a IPaddr2 { params ip=" + old + " } "
				+ "raw /etc/nginx/nginx.conf at file \"listen " + use + ";\""),
				(cluster, _) -> AddressUses.followingParameters(cluster, "a",
						() -> CibResourceEdits.change(CibResourceEdits.find(cluster, "a").orElseThrow(), (graph,
								element) -> new CibSlot.Pair("instance_attributes", "ip").set(graph, element, now))));
		assertTrue(text.contains("listen " + expected + ";"), text);
	}

	@ParameterizedTest
	@CsvSource({"2001:db8:0::50, 2001:db8::50, 2", "192.0.2.50, 192.0.2.50, 0"})
	void standbysAreAdmittedOverIpv6OnlyIfTheyStreamThatWay(String named, String address, int openings) {
		assertEquals(openings, Designs.effective(design("el9", STREAMING.formatted(named, "", address))).firewall()
				.ipv6Openings().size());
	}

	@ParameterizedTest
	@CsvSource({"'', true", "bindir=/usr/bin, true", "bindir=/usr/pgsql-17/bin, false"})
	void pafGetsTheSystemsWaldump(String parameter, boolean gets) {
		assertEquals(gets, Designs.effective(design("el9", "promotable c { primitive p ocf:heartbeat:pgsqlms { params "
				+ "pgport=5432 " + parameter + " } }")).packages().stream()
				.anyMatch(one -> one.name().equals("postgresql-contrib")));
	}

	private static String runbook(String text) {
		Design design = Design.of(Designs.LANGUAGE.validate(text)).orElseThrow();
		return Manuals.runbook(design.cluster(), design.generated(), Optional.empty()).toString();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			pgsql p { pgctl /usr/pgsql-17/bin/pg_ctl }  | -- /usr/pgsql-17/bin/initdb .* /var/lib/pgsql/data
			systemd postgresql-17                       | -- /usr/pgsql-17/bin/initdb .* /var/lib/pgsql/17/data
			pgsql p                                     | -- initdb .* /var/lib/pgsql/data
			mysql m { binary /opt/m/bin/mysqld_safe }   | mysql_install_db --basedir=/opt/m --user
			""")
	void aDatabaseIsInitializedByItsOwnPrograms(String server, String command) {
		assertTrue(Pattern.compile(command).matcher(runbook(design("el9",
				"service s { start fs f { device /dev/sdx mountpoint /var/lib/pgsql start " + server + " } }")))
				.find());
	}

	@Test
	void aUnitsDatabaseIsMadeWhereItsFileSays() {
		assertTrue(runbook(design("debian12", "service s { start fs f { device /dev/sdx mountpoint /srv/a "
				+ "start systemd mariadb } } raw /etc/mysql/conf.d/a.cnf at file \"datadir=/srv/a/db\""))
				.contains("mysql_install_db --user=mysql --skip-test-db --datadir=/srv/a/db"));
	}

	@Test
	void theRunbookAndThePackingListHaveTheUsersFiles() {
		String text = runbook(design("debian12", "service s { start nginx n } raw /etc/nginx/conf.d/a.conf at file "
				+ "\"ssl_certificate /etc/tls/a.cert; include /etc/nginx/mime.types; access_log /var/log/a/b;\""));
		assertTrue(text.contains("ls -dlL /etc/tls/a.cert") && text.contains("your file"));
		assertFalse(text.contains("ls -dlL /etc/nginx") || text.contains("ls -dlL /var"));
	}
}
