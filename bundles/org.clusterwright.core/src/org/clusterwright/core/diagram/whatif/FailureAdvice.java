package org.clusterwright.core.diagram.whatif;

import java.util.List;

import org.clusterwright.core.diagram.whatif.Improvement.Step;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** What usually helps against a failure that is not survived, and the element of the design where that is done. */
record FailureAdvice(String text, EObject element, Step step) {
	private FailureAdvice(String text, EObject element) {
		this(text, element, Step.SHOW_FORM);
	}

	/**
	 * False for hardware that the design only assumes, for a whole network that only clients use, and for the link of
	 * guests where the stack cannot monitor it.
	 */
	static boolean canHelp(EffectiveCluster cluster, Matrix.Row row) {
		Part part = row.cases().getFirst().getFirst();
		if (part.design() == cluster.design()) {
			return false;
		}
		if (part.kind() == Part.Kind.NODE_NETWORK && row.cells().verdict() == Verdict.OUTAGE && !canPing(cluster)) {
			List<EffectiveService> unreachable = unreachable(cluster, part);
			return unreachable.isEmpty() || !unreachable.stream().allMatch(EffectiveService::isVm);
		}
		return part.kind() != Part.Kind.NETWORK || row.cells().verdict() != Verdict.OUTAGE
				|| Predictions.of(cluster).failure(List.of(part)).lostAt().isPresent();
	}

	static FailureAdvice of(EffectiveCluster cluster, Matrix.Row row) {
		Part part = row.cases().getFirst().getFirst();
		EffectiveNode node = part.node().orElse(cluster.nodes().getFirst());
		EObject fencing = cluster.fencing().allMethods(node).stream().findFirst()
				.<EObject>map(EffectiveFenceMethod::design).filter(e -> EcoreUtil.isAncestor(cluster.design(), e))
				.orElse(node.design());
		if (part.design() == cluster.design()) {
			return part.kind() == Part.Kind.PDU
					? new FailureAdvice("Add the PDUs and the nodes' power supplies.", node.design(), Step.ADD_PDU)
					: new FailureAdvice("Add the switches, and say where each NIC is plugged in.", node.design(),
							Step.ADD_SWITCH);
		}
		// Power is cabled in the node's form. What the design only implies has no form of its own.
		boolean hasForm = part.kind() != Part.Kind.PDU && EcoreUtil.isAncestor(cluster.design(), part.design());
		EObject element = hasForm ? part.design() : node.design();
		Cells cells = row.cells();
		if (cells.verdict() == Verdict.UNKNOWN) {
			return CablingAdvice.forGap(cluster, row).orElseGet(() -> new FailureAdvice(row.summary(), element));
		}
		if (cells.verdict() == Verdict.RACE) {
			return new FailureAdvice("Delay the fencing of one node.", fencing);
		}
		Prediction prediction = Predictions.of(cluster).failure(List.of(part));
		if (part.node().isPresent() && prediction.fences().stream().anyMatch(f -> f.result() != Fence.Result.FENCED)) {
			return lacksPdu(cluster, node)
					? new FailureAdvice("Add a switched PDU as another way to fence.", node.design(), Step.ADD_PDU)
					: new FailureAdvice("Add a fence device that this failure leaves working, such as SBD.", fencing,
							Step.ADD_FENCE_DEVICE);
		}
		return byPart(cluster, part, prediction, element);
	}

	/** Whether the node has power cords, and the design does not say yet where they are plugged in. */
	private static boolean lacksPdu(EffectiveCluster cluster, EffectiveNode node) {
		return !cluster.hypervisors().isVirtual(node) && !cluster.hypervisors().isInCloud(node)
				&& cluster.hardware().pdus(node).isEmpty();
	}

	private static FailureAdvice byPart(EffectiveCluster cluster, Part part, Prediction prediction, EObject element) {
		return switch (part.kind()) {
			case PDU, SUPPLY -> CablingAdvice.secondPdu(cluster, element);
			case SWITCH, STACK, UPLINK -> CablingAdvice.secondSwitch(cluster);
			case HYPERVISOR -> new FailureAdvice("Keep nodes and their fence devices on separate hypervisors.",
					element);
			case NETWORK -> prediction.lostAt().isPresent() ? secondLink(cluster, element)
					: new FailureAdvice("No failover helps; keep its switches redundant.", element);
			case NODE_NETWORK -> unreachable(cluster, part).stream().findFirst()
					.map(service -> linkMonitor(cluster, service, element))
					.orElseGet(() -> new FailureAdvice(prediction.summary(), element));
			case NIC, CABLE, CARD -> new FailureAdvice("Bond two NICs on separate cards.", element,
					element instanceof Nic nic && nic.getBond() == null ? Step.ADD_BOND : Step.SHOW_FORM);
			case ISCSI_TARGET -> new FailureAdvice("The array has to be redundant itself.", element);
			case PORTAL -> new FailureAdvice("Add a portal on another network, and use multipath.", element);
			case DISK, RAID_MEMBER -> new FailureAdvice("Keep a second copy, with RAID or DRBD.", element);
			case NODE, POWER, HEARTBEAT, BMC, QUORUM_DEVICE, REMOTE_NODE -> prediction.quorate().isEmpty()
					? new FailureAdvice("Add a node or a quorum device.", element, Step.ADD_NODE)
					: new FailureAdvice("Check its fencing, and where its services may run.", element);
		};
	}

	/** Nothing helps in the form of the network that fails, nor in that of a VLAN on the same cables. */
	private static FailureAdvice secondLink(EffectiveCluster cluster, EObject failing) {
		List<EffectiveNetwork> networks = cluster.networks().all();
		List<String> failingLinks = networks.stream().filter(network -> network.design() == failing)
				.map(network -> network.link().value()).filter(link -> !link.isEmpty()).toList();
		for (EffectiveNetwork network : networks) {
			if (network.design() != failing && !failingLinks.contains(network.link().value())
					&& EcoreUtil.isAncestor(cluster.design(), network.design())) {
				return new FailureAdvice("Give corosync a second link on the network " + network.name().value() + ".",
						network.design(), Step.SHOW_SECOND_LINK);
			}
		}
		return new FailureAdvice("Give corosync a second link on another network.", failing, Step.ADD_NETWORK);
	}

	private static FailureAdvice linkMonitor(EffectiveCluster cluster, EffectiveService service, EObject network) {
		String text = "Monitor the link, so that services move away.";
		if (!EcoreUtil.isAncestor(cluster.design(), service.design())) {
			return new FailureAdvice(text, network);
		}
		if (service.isStated()) {
			return new FailureAdvice("Monitor the link with a cloned ping resource and a location rule.",
					service.design(), Step.ADD_RESOURCE);
		}
		return new FailureAdvice(text, service.design(), canPing(cluster) ? Step.SHOW_PING : Step.SHOW_FORM);
	}

	static boolean canPing(EffectiveCluster cluster) {
		return cluster.catalog().spec("service", "ping").isPresent();
	}

	/** The services that go on running out of their clients' reach. */
	static List<EffectiveService> unreachable(EffectiveCluster cluster, Part part) {
		return Predictions.of(cluster).failure(List.of(part)).services().stream()
				.filter(fate -> fate.kind() == Fate.Kind.UNREACHABLE).map(Fate::service).toList();
	}
}
