package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Answers.assertAccepted;
import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.Refusals.refusedPlan;
import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares plans with what a real rgmanager did. */
class RgmanagerReloadTest {
	private static final String RELOADS = "testdata/rhcs3/reloads/";
	private static final String TUTORIAL = "storage_n01=an-node01 storage_n02=an-node02 vm1=an-node01 vm2=an-node01 "
			+ "vm3=an-node02 vm4=an-node01";
	private static final Map<String, String> SCRIPTS = Map.of("db", "appa", "extra", "appa", "web", "appb",
			"storage_n01", "drbd", "storage_n02", "drbd");

	private static String text(String name, int version) {
		return Designs.read(RELOADS + name + "-" + version + ".cluster");
	}

	private static Map<String, String> owners(String places) {
		return Stream.of(places.split(" ")).map(pair -> pair.split("="))
				.collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
	}

	/** Services without a place are disabled. */
	private static Answers cluster(String name, int version, String places) {
		Design old = design(text(name, version));
		String groups = old.cluster().services().all().stream().map(service -> {
			Optional<String> host = Optional.ofNullable(owners(places).get(service.name().value())).flatMap(old::node)
					.map(node -> node.hostName().value());
			return "<group name=\"%s:%s\" state_str=\"%s\" flags_str=\"\" owner=\"%s\"/>".formatted(
					service.isVm() ? "vm" : "service", service.name().value(),
					host.isPresent() ? "started" : "disabled", host.orElse("none"));
		}).collect(Collectors.joining());
		String usual = "testdata/status/1-usual/an-node01/";
		return new Answers(old, OfflineState.of(old, old), new Shells(_ -> fail("planning runs nothing")))
				.with(".*", "skipped", "macs").with(".*", "redhat-release", Designs.read("testdata/systems/rhcs3"))
				.with(".*", "cman", "Config Version: " + version)
				.with(".*", "fence-domain", Designs.read(usual + "fence_tool"))
				.with(".*", "clustat", Designs.read(usual + "clustat").replaceFirst("(?s)<group .*/>", groups));
	}

	private static ChangePlan plan(String name, int version, String places) throws IOException {
		return cluster(name, version, places).plan(design(text(name, version + 1)));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			priorities-swapped             | demo     | 2  | db=n2 web=n2          | false | false
			service-added                  | demo     | 3  | db=n2 web=n2          | true  | false
			start-fails                    | demo     | 4  | db=n2 web=n2 extra=n2 | false | false
			domain-restricted              | demo     | 6  | db=n1 web=n2 extra=n2 | false | false
			service-attribute-autostart-no | demo     | 7  | db=n1 web=n2 extra=n2 | false | false
			disabled-service-changed       | demo     | 8  | db=n1 web=n2          | true  | true
			rgmanager-disabled             | demo     | 9  | db=n2 web=n2 extra=n2 | true  | true
			guests-changed                 | tutorial | 8  |                       | false | false
			storage-renamed                | tutorial | 10 |                       | true  | false
			""")
	void thePlanNamesExactlyWhatStopped(String recording, String name, int version, String given, boolean isOutage,
			boolean isRefused) throws IOException {
		String places = given == null ? TUTORIAL : given;
		Set<String> stopped = new TreeSet<>();
		owners(places).forEach((service, node) -> {
			if (Designs.read(RELOADS + recording + "/messages-" + node + ".log").lines().anyMatch(line -> line
					.matches(".*(Stopping service \\w+:" + service + "|/" + SCRIPTS.get(service) + " stop)\\s*"))) {
				stopped.add(service);
			}
		});
		ChangePlan plan = isRefused ? refusedPlan(() -> plan(name, version, places)) : plan(name, version, places);
		assertEquals(StepKind.RESOURCES, plan.steps().getLast().kind());
		assertEquals(stopped, new TreeSet<>(plan.services()));
		assertEquals(isOutage, plan.isOutage());
	}

	/** The recording's mount was a stand-in that logged nothing. */
	@Test
	void aMountOptionStopsTheStorageUnderTheGuests() throws IOException {
		ChangePlan plan = plan("tutorial", 9, TUTORIAL);
		assertEquals(List.of("storage_n01", "storage_n02"), plan.services());
		assertWarns(plan, "storage_n01 is stopped under vm1 and vm2.");
		assertWarns(plan, "storage_n02 is stopped under vm3.");
		assertTrue(plan.isOutage());
		assertFalse(plan("tutorial", 9, "storage_n01=an-node01 storage_n02=an-node02").isOutage());
	}

	@Test
	void whatAReloadLeavesBehindIsSaid() throws IOException {
		assertWarns(plan("tutorial", 8, TUTORIAL), "vm4 keeps running");
		assertWarns(plan("demo", 6, "db=n1"), "clusvcadm -r service:db -m n2.example.com");
		assertWarns(cluster("demo", 7, "db=n1").plan(), "outside its restricted domain");
	}

	@Test
	void anOperatorsHoldIsNotOverridden() throws IOException {
		assertRefused(() -> plan("demo", 8, "db=n1"), "extra is disabled, and rgmanager would start it");
		assertAccepted(plan("demo", 7, "db=n1"));
		assertRefused(() -> cluster("demo", 4, "web=n1").edit(".*", "clustat",
				xml -> xml.replace("flags_str=\"", "flags_str=\"frozen")).plan(design(text("demo", 5))),
				"web is frozen");
		assertRefused(() -> plan("demo", 9, "db=n2"), "Disabling rgmanager");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			recovery restart | recovery relocate                       | ''
			recovery restart | autostart no                            | ''
			db in first      | db in second                            | ''
			script appa      | script appa { start script appc }       | ''
			join-delay 30s   | join-delay 30s post-fail-delay 8s       | ''
			monitor-link yes | monitor-link no                         | db
			db in first      | db                                      | db web
			recovery restart | max-restarts 2 restart-expire-time 600s | db web
			""")
	void aProcedureFollowsTheSameRules(String from, String to, String interrupted) throws IOException {
		String before = text("demo", 3);
		ChangePlan plan = Answers.offline(design(before), design(edited(before, from, to)));
		assertAccepted(plan);
		assertEquals(interrupted, String.join(" ", plan.services()));
	}

	private static void assertWarns(ChangePlan plan, String words) {
		assertAccepted(plan);
		assertTrue(String.join("\n", plan.warnings()).contains(words), plan.warnings()::toString);
	}
}
