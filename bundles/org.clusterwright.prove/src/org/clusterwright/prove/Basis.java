package org.clusterwright.prove;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTargets;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.practice.PracticePlan;

/**
 * What a test on a practice cluster is worth.
 *
 * @param why it is worth less than on the real cluster, as a sentence; empty for a real test
 */
public record Basis(Kind kind, String why) {
	public enum Kind {
		/** What the test is about is decided by the real corosync, Pacemaker and fence agents. */
		REAL("real"),
		/** It runs, but a simulation plays the very part that it is about. It can fail, but not pass. */
		SIMULATED("simulated"),
		NOT_PROVABLE("not provable here");

		private final String label;

		Kind(String label) {
			this.label = label;
		}

		public String label() {
			return label;
		}
	}

	private static final Basis REAL = new Basis(Kind.REAL, "");

	private static Basis notProvable(String why) {
		return new Basis(Kind.NOT_PROVABLE, why);
	}

	public static Basis of(Exercise exercise, Subject subject) {
		if (subject.practice().isEmpty()) {
			return notProvable("The design cannot run here.");
		}
		PracticePlan plan = subject.practice().get();
		Basis basis = of(exercise, plan);
		if (basis.kind == Kind.REAL && fencesByHypervisor(exercise, plan.cluster())) {
			basis = new Basis(Kind.SIMULATED, "A stand-in plays the hypervisor, so this does not test its account or the names of its machines.");
			return basis.decidedBy(new DecidingStandIns(subject, plan).deciding(exercise));
		}
		boolean open = basis.kind == Kind.REAL || basis.kind == Kind.SIMULATED && exercise instanceof Exercise.Move;
		return open ? basis.decidedBy(new DecidingStandIns(subject, plan).deciding(exercise)) : basis;
	}

	/** The basis once the test has run: services may have moved in an outage, although that was not predicted. */
	Basis after(Exercise exercise, Subject subject, Account account) {
		if (kind != Kind.REAL || !(exercise instanceof Exercise.Outage)) {
			return this;
		}
		List<String> moved = account.services().stream().filter(s -> !s.before().equals(s.after()))
				.map(Account.Whereabouts::name).toList();
		return subject.practice().map(plan -> decidedBy(new DecidingStandIns(subject, plan).named(moved))).orElse(this);
	}

	private Basis decidedBy(List<String> standIns) {
		if (standIns.isEmpty()) {
			return this;
		}
		return new Basis(Kind.SIMULATED, (why + " Stand-ins start and stop in place of "
				+ RunbookCluster.listed(standIns) + ", so this does not show that the real agents can.").strip());
	}

	private static Basis of(Exercise exercise, PracticePlan plan) {
		EffectiveCluster cluster = plan.cluster();
		if (cluster.quorum().disk().isPresent() && !plan.hasQuorumHost() && !(exercise instanceof Exercise.Move || exercise instanceof Exercise.ColdStart)) {
			return notProvable("The quorum device cannot run here.");
		}
		return switch (exercise) {
			case Exercise.ByHand hand -> notProvable("It needs " + hand.needs() + ".");
			case Exercise.Death death when cluster.nodes().size() == 1 -> notProvable("There is no other node to do the fencing.");
			case Exercise.Death death -> death.method().map(m -> obstacle(m, plan)).orElseGet(() -> obstacle(death.victim(), plan)).map(Basis::notProvable).orElse(REAL);
			case Exercise.Split split -> cluster.nodes().stream().filter(n -> n == split.node() || cluster.nodes().size() == 2).flatMap(n -> obstacle(n, plan).stream()).findFirst()
					.map(Basis::notProvable).orElse(REAL);
			case Exercise.Outage outage when outage.parts().stream().anyMatch(p -> carriesBond(p, cluster)) ->
				new Basis(Kind.SIMULATED, "The bonds are simulated. This checks the cabling in the design, but not the bonding driver or the switches, which take no time to boot here.");
			case Exercise.Outage outage when outage.parts().stream().anyMatch(p -> carriesReplication(p, plan)) -> new Basis(Kind.SIMULATED, PracticePlan.NO_REPLICATION);
			case Exercise.Move move when move.live() -> new Basis(Kind.SIMULATED, "Pacemaker runs the migration, but the guest is a stand-in with no memory to copy.");
			default -> REAL;
		};
	}

	private static boolean fencesByHypervisor(Exercise exercise, EffectiveCluster cluster) {
		Stream<EffectiveFenceMethod> methods = switch (exercise) {
			case Exercise.Death death -> death.method().or(() -> cluster.fencing().methods(death.victim()).stream().findFirst()).stream();
			case Exercise.Split split -> cluster.fencing().methods(split.node()).stream().limit(1);
			default -> Stream.empty();
		};
		return methods.flatMap(method -> method.calls().stream()).anyMatch(Hypervisors::isAsked);
	}

	private static boolean carriesBond(Part part, EffectiveCluster cluster) {
		return cluster.nodes().stream().flatMap(n -> cluster.hardware().nics(n).stream()).filter(n -> n.bond().isPresent()).map(n -> n.design())
				.anyMatch(nic -> nic == part.design() || nic.getSwitch() == part.design());
	}

	private static boolean carriesReplication(Part part, PracticePlan plan) {
		EffectiveCluster cluster = plan.cluster();
		return new ReplicationNetworks(cluster).all().stream().anyMatch(network -> network.design() == part.design()
				|| cluster.nodes().stream().flatMap(n -> Wiring.of(cluster).links(n, network).stream()).map(Nic::getSwitch).anyMatch(s -> s == part.design()));
	}

	/** Why none of a node's fence methods can work here. A node that has none is a fault of the design, not an obstacle. */
	private static Optional<String> obstacle(EffectiveNode node, PracticePlan plan) {
		List<Optional<String>> obstacles = plan.cluster().fencing().methods(node).stream().map(m -> obstacle(m, plan)).toList();
		if (obstacles.isEmpty()) {
			return plan.unsimulated().stream().findFirst().filter(s -> plan.cluster().stack().hasConfiguredFencing(plan.cluster(), node));
		}
		return obstacles.stream().allMatch(Optional::isPresent) ? obstacles.getFirst() : Optional.empty();
	}

	private static Optional<String> obstacle(EffectiveFenceMethod method, PracticePlan plan) {
		return method.calls().stream().flatMap(call -> plan.unsimulated(call).or(() -> unwired(call, plan.cluster())).stream()).findFirst();
	}

	private static Optional<String> unwired(EffectiveFenceCall call, EffectiveCluster cluster) {
		boolean wired = Wiring.of(cluster).supplies(call.victim()).stream().anyMatch(s -> s.getPdu() != null && s.getOutlet() != null);
		return call.metadata().filter(agent -> FenceTargets.isOfPdus(agent) && !wired)
				.map(agent -> "The design does not say which outlets feed " + call.victim().name().value() + "; add a 'psu' statement for each power supply.");
	}
}
