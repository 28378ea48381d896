package org.clusterwright.status;

import java.util.Arrays;
import java.util.Optional;

import org.clusterwright.status.ClusterStatus.Health;
import org.clusterwright.status.ClusterStatus.Placed;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.PlannedCluster.Service;
import org.clusterwright.status.ServiceState.Phase;
import org.clusterwright.status.logs.LogSecrets;

/** Judges what runs where. */
final class ServiceJudge {
	/** rgmanager finds a guest that runs, on whichever node. */
	static final String TAKE_BACK = "Enable it, which takes it back without a restart.";

	private final ClusterStatus status;
	private final Judgements found;
	private final boolean rgmanager;
	/** Whether the manager that answers is the one that the design is for. */
	private final boolean asDesigned;

	ServiceJudge(ClusterStatus status, Judgements found) {
		this.status = status;
		this.found = found;
		this.rgmanager = status.services().stream().flatMap(s -> s.state().stream()).anyMatch(s -> s.name().contains(":"));
		this.asDesigned = status.design().manager().equals(rgmanager ? "rgmanager" : "Pacemaker");
	}

	void judge() {
		boolean known = !status.managers().isEmpty();
		Optional<PacemakerState> pacemaker = status.pacemaker();
		pacemaker.ifPresent(this::options);
		for (Placed placed : status.services()) {
			Optional<Service> planned = placed.planned();
			Optional<ResourceTrouble> trouble = pacemaker.flatMap(p -> p.trouble(placed.name()).or(() -> placed.state().flatMap(s -> p.trouble(s.name()))));
			trouble.ifPresent(t -> t.blocked().stream().filter(n -> t.running()).forEach(n -> resource(Concern.BARRED, placed, t, Optional.of(status.design().called(n)))));
			boolean stopped = trouble.filter(t -> !t.running()).isPresent() && !placed.isRunning() && placed.lost().isEmpty();
			if (stopped) {
				resource(trouble.get().fence() ? Concern.FENCE_STOPPED : Concern.RESOURCE_STOPPED, placed, trouble.get(), trouble.get().blocked().stream().findFirst().map(status.design()::called));
			} else if (placed.state().filter(s -> s.phase() == Phase.FAILED).isPresent()) {
				add(pacemaker.isPresent() ? Concern.RESOURCE_FAILED : Concern.FAILED, placed, placed.nodes().stream().findFirst());
			} else if (planned.isPresent() && placed.isRunning()) {
				running(placed, planned.get());
			} else if (planned.isPresent() && placed.lost().isPresent()) {
				add(Concern.LOST, placed, placed.lost());
			} else if (planned.isPresent() && known) {
				idle(placed, planned.get());
			}
		}
	}

	/** What holds for the whole cluster. */
	private void options(PacemakerState pacemaker) {
		if (!asDesigned && status.managers().stream().noneMatch(n -> n.facts().membership().filter(m -> m.version().isPresent()).isPresent())) {
			found.add(Concern.OTHER_STACK, Thing.CLUSTER, status.design().name(), Optional.empty(), "stack", status.design().stack());
		}
		if (!pacemaker.fencing()) {
			found.add(Concern.FENCING_OFF, Thing.CLUSTER, status.design().name(), Optional.empty());
		}
		if (pacemaker.maintenance()) {
			found.add(Concern.MAINTENANCE, Thing.CLUSTER, status.design().name(), Optional.empty());
		}
	}

	private void resource(Concern concern, Placed placed, ResourceTrouble trouble, Optional<String> node) {
		String why = trouble.why().strip().replaceAll("[.\\s]+$", "");
		add(concern, placed, node, "failure", why.isEmpty() ? "" : " Last failure: " + new LogSecrets().hide(why) + ".",
				"cause", status.why(placed.name(), Optional.empty()).filter(answer -> !answer.isInService())
						.flatMap(answer -> answer.chains().stream().findFirst())
						.map(chain -> " Cause: " + chain.text() + ".").orElse(""));
	}

	private void add(Concern concern, Placed placed, Optional<String> node, String... words) {
		String[] all = Arrays.copyOf(words, words.length + 2);
		all[words.length] = "service";
		all[words.length + 1] = placed.name();
		found.add(concern, Thing.SERVICE, placed.name(), node, all);
	}

	private void running(Placed placed, Service planned) {
		boolean moving = placed.state().filter(s -> s.phase() == Phase.MOVING).isPresent();
		if (placed.nodes().size() > 1 && !moving && planned.guest()) {
			add(Concern.TWICE, placed, Optional.empty(), "nodes", Judgements.listed(placed.nodes()));
			return;
		}
		String node = placed.nodes().get(0);
		if (placed.nodes().stream().anyMatch(n -> !planned.nodes().contains(n)) && !planned.nodes().isEmpty()) {
			add(Concern.WRONG_NODE, placed, Optional.of(node), "planned", Judgements.listed(planned.nodes()));
			return;
		}
		if (placed.state().filter(s -> s.phase() == Phase.STOPPED).isPresent()) {
			add(Concern.BY_HAND, placed, Optional.of(node), "word", placed.state().get().word(), "advice",
					rgmanager ? TAKE_BACK : "Shut it down from inside the guest, then start it through the cluster.");
		}
		planned.preferred().filter(p -> !p.equals(node) && !moving && status.node(p).filter(n -> status.health(n) == Health.MEMBER).isPresent())
				.ifPresent(p -> add(Concern.AWAY, placed, Optional.of(node), "planned", p));
	}

	private void idle(Placed placed, Service planned) {
		if (placed.state().isEmpty()) {
			// Another manager has the same guests, but resources of its own in place of the services.
			if (planned.guest() || rgmanager || asDesigned && !planned.resources().isEmpty()) {
				add(Concern.SERVICE_MISSING, placed, Optional.empty());
			}
		} else if (placed.state().get().phase() == Phase.STOPPED) {
			add(planned.autostart() ? Concern.STOPPED : Concern.GUEST_OFF, placed, Optional.empty());
		}
	}
}
