package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.clusterwright.core.diagram.whatif.FailureSummary;
import org.clusterwright.core.diagram.whatif.Improvement;
import org.clusterwright.core.diagram.whatif.Improvement.Step;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.VmService;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.junit.jupiter.api.Test;

class ImprovementTest {
	private static final String SMALL = """
			cluster web {
			    stack debian13
			    network lan 192.168.10.0/24 on nic eno1 cluster
			    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc  lanplus yes }
			    node node1 { nic eno1  bmc 192.168.10.101  method bmc { call bmc delay 5s } }
			    node node2 { nic eno1  bmc 192.168.10.102  method bmc { call bmc } }
			    service site { start ip 192.168.10.50/24 { start systemd nginx } }
			}
			""";

	private static List<Improvement> of(String text) {
		return Improvement.of(FailureSummary.of(Designs.LANGUAGE, Designs.LANGUAGE.validate(text), () -> false));
	}

	private static String fixed(String text, Improvement improvement) {
		return Replacement.apply(text, improvement.worst().fix().orElseThrow().edit().replacements());
	}

	private static EObject place(String text, Step step) {
		Improvement found = of(text).stream().filter(one -> one.worst().step() == step && one.worst().fix().isEmpty())
				.findFirst().orElseThrow();
		return Designs.LANGUAGE.parse(text).root().flatMap(found.worst().element()::find).orElseThrow();
	}

	@Test
	void theTutorialHasOneRowForEachChange() {
		String text = Designs.read("examples/an-clusterA.cluster");
		List<Improvement> all = of(text);
		assertEquals(List.of("Add a second corosync link on sn.", "Feed each node from two PDUs.",
				"Let an-node01 win a fence race: delay its fencing by 15s."),
				all.stream().map(Improvement::title).toList());
		assertEquals(List.of(1, 1, 5), all.stream().map(Improvement::cases).toList());
		assertEquals(Step.ADD_PDU, all.get(1).worst().step());
		assertEquals(text.replace("rrp none", "rrp passive").replace("bond1 replication", "bond1 replication ring1"),
				fixed(text, all.getFirst()));
	}

	@Test
	void whatIsMissingIsAdded() {
		List<Improvement> all = of(SMALL);
		assertEquals(List.of(Step.ADD_PDU, Step.ADD_NETWORK),
				all.stream().map(one -> one.worst().step()).toList());
		assertEquals(2, all.getFirst().cases());
		assertEquals(List.of(Step.ADD_PDU, Step.ADD_RESOURCE, Step.ADD_BOND),
				of(Designs.read("examples/redis.cluster")).stream().map(one -> one.worst().step()).toList());
	}

	@Test
	void aVirtualMachineIsNotAdvisedAPdu() {
		List<Step> steps = of(SMALL.replace("node1 {", "node1 { hypervisor host1").replace("node2 {",
				"node2 { hypervisor host2")).stream().map(one -> one.worst().step()).toList();
		assertTrue(steps.contains(Step.ADD_FENCE_DEVICE) && !steps.contains(Step.ADD_PDU), steps::toString);
	}

	@Test
	void everyFailureThatIsNotSurvivedIsNamedOnce() {
		for (String text : List.of(SMALL, Designs.read("examples/an-clusterA.cluster"))) {
			FailureSummary summary = FailureSummary.of(Designs.LANGUAGE, Designs.LANGUAGE.validate(text), () -> false);
			List<Improvement> all = Improvement.withUnavoidable(summary);
			assertEquals(summary.notSurvived() + summary.uncertain(), all.stream().mapToInt(Improvement::cases).sum());
			assertEquals(1, all.stream().filter(one -> one.worst().step() == Step.ADD_PDU).count());
		}
	}

	@Test
	void aMissingCableLeadsToItsEndAndQuotesNoSource() {
		String cabled = Designs.read("examples/nfs.cluster").replaceFirst("network ", "switch a switch b network ")
				.replaceAll("(nic eth[02] .* in \\w+|bmc [0-9.]+)", "$1 via a")
				.replaceAll("(nic eth[13] .* in \\w+)", "$1 via b");
		assertEquals("pdu1", ((Named) place(cabled, Step.SHOW_CABLES)).getName());
		String one = cabled.replaceFirst("pdu pdu1 address [0-9.]+", "$0 via b");
		assertEquals("pdu2", ((Named) place(one, Step.SHOW_SWITCH)).getName());
		assertEquals(List.of("Choose the switch that pdu2 is plugged into."),
				of(one).stream().map(Improvement::title).toList());
		assertEquals(Step.ADD_SWITCH,
				of(cabled.replace(" via b", "").replace(" switch b", "")).getFirst().worst().step());
	}

	@Test
	void aMisplacedPowerCordLeadsToItsSupply() {
		String text = Designs.read("examples/service.cluster")
				.replace("psu2 on pdu2 outlet ", "psu2 on pdu1 outlet 1")
				.replace("call pdu2 plug ", "call pdu1 plug 1");
		assertEquals("psu2", ((Named) place(text, Step.SHOW_POWER_CORD)).getName());
	}

	@Test
	void anOutageNamesItsServices() {
		assertEquals("If pdu1 fails, the service proxy stays down.",
				of(Designs.read("examples/galera.cluster")).getFirst().worst().brief());
	}

	@Test
	void aSecondLinkIsShownOnANetworkThatCanTakeIt() {
		EObject place = place(Designs.read("examples/three-nodes.cluster"), Step.SHOW_SECOND_LINK);
		assertEquals("ifn", ((Named) place).getName());
	}

	@Test
	void guestsPingTheGatewayOrElseLeadToTheirField() {
		String text = Designs.read("examples/guests.cluster");
		Improvement ping = of(text).getFirst();
		assertTrue(ping.title().contains("ping the gateway"), ping::title);
		assertEquals(List.of(), of(fixed(text, ping)));
		assertInstanceOf(VmService.class, place(text.replaceFirst("gateway [0-9.]+", ""), Step.SHOW_PING));
	}
}
