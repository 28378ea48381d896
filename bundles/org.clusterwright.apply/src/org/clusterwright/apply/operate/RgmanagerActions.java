package org.clusterwright.apply.operate;

import static org.clusterwright.formats.ShellWords.quote;
import static org.clusterwright.model.text.AdvisedCommand.command;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Node;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;

/** Plans what clusvcadm can do. The options and what they mean are from clusvcadm.c of rgmanager 3. */
final class RgmanagerActions {
	private final ActionDraft draft;
	private final EffectiveCluster cluster;
	private final ServiceTies ties;

	RgmanagerActions(ActionDraft draft) {
		this.draft = draft;
		cluster = draft.design.cluster();
		ties = new ServiceTies(draft);
	}

	void plan() throws IOException {
		Request.Kind kind = draft.request.kind();
		switch (kind) {
		case MOVE -> move(changeable());
		case ENABLE -> enable(changeable());
		case DISABLE -> disable(changeable());
		case CLEANUP -> repair();
		case MAINTENANCE_ON, MAINTENANCE_OFF -> freeze(kind == Request.Kind.MAINTENANCE_ON);
		case STANDBY, UNSTANDBY -> throw new Refusal(RefusalCode.UNSUPPORTED,
				"rgmanager has no standby. Move the node's services, and then "
				+ "stop rgmanager there, as the runbook says.");
		case RESTART -> throw new Refusal(RefusalCode.UNSUPPORTED,
				"On rhcs3, disable the service and enable it, or follow \"A service is "
					+ "down\" in the runbook.");
			case BAN -> throw new Refusal(RefusalCode.UNSUPPORTED,
					"rgmanager has no bans. Take the node out of the service's failover domain, "
					+ "as in \"Change the configuration\" in the runbook.");
			case CLEAR -> throw new Refusal(RefusalCode.UNSUPPORTED,
					"rgmanager has no constraints to clear; a move leaves nothing behind.");
		case CHECK_FENCING -> throw new Refusal(RefusalCode.UNSUPPORTED,
				"clusvcadm cannot ask fence devices. Use the runbook's commands for "
				+ "fencing.");
		default -> throw new IllegalArgumentException(kind.name());
		}
		if (draft.hasStep()) {
			draft.warnings.add("rgmanager has no simulator, so effects on other services are taken from the design.");
		}
	}

	private Resource changeable() throws IOException {
		draft.needQuorum();
		Resource service = draft.subjects().getFirst();
		if (service.state() == State.UNKNOWN && !service.nodes().isEmpty()) {
			throw new Refusal(RefusalCode.NODE_NOT_GONE, service.name() + " was on " + service.nodes()
					.getFirst() + ", which is lost. Nothing can be "
					+ "done with it until that node is fenced. See " + command("status") + ".");
		}
		if (service.is(Mark.UNMANAGED)) {
			throw new Refusal(RefusalCode.HELD, service.name() + " is frozen. Take it out of maintenance mode first.");
		}
		return service;
	}

	private Optional<EffectiveService> designed(Resource service) {
		return cluster.services().all().stream().filter(s -> s.id().equals(service.id())).findFirst();
	}

	private void run(String options, Resource service, String more, String effect) throws Refusal {
		draft.step().run(Risk.SERVICES, List.of(draft.speaker()), "clusvcadm " + options + " " + quote(service.id())
				+ more);
		draft.effects.add(service.name() + " " + effect + ".");
	}

	/** Given a name that it does not know, clusvcadm takes the most similar one. So it only gets names of clustat's. */
	private void move(Resource service) throws IOException {
		if (service.state() != State.RUNNING) {
			throw new Refusal(RefusalCode.NOT_IN_SERVICE,
					service.name() + " is " + service.stateText() + ", so it cannot be moved.");
		}
		List<Node> allowed = draft.list().nodes().stream().filter(node -> node.isOnline() && designed(service)
				.filter(s -> s.nodes().stream().noneMatch(n -> n.name().value().equals(node.name()))).isEmpty())
				.toList();
		Node target = !draft.request.node().isEmpty() ? draft.node(draft.request.node())
				: allowed.stream().filter(node -> !service.nodes().contains(node.name()))
						.min(Comparator.comparing(node -> ties.missingStorage(service, node.name()).isPresent()))
						.orElseThrow(() -> new Refusal(RefusalCode.NO_TAKEOVER,
								service.name() + " has no other node to run on."));
		if (service.nodes().contains(target.name())) {
			draft.effects.add(service.name() + " is on " + target.name() + " already.");
			return;
		}
		if (!allowed.contains(target)) {
			throw new Refusal(RefusalCode.NO_TAKEOVER,
					target.name() + " is " + (target.isOnline() ? "not among the nodes that "
					+ service.name() + " may run on" : target.state()) + ".");
		}
		ties.missingStorage(service, target.name()).ifPresent(why -> draft.refusals.put(why, RefusalCode.NO_TAKEOVER));
		boolean isLive = designed(service).filter(s -> s.isVm() && cluster.storageStart().replicasOf(s).stream()
				.allMatch(cluster.replication()::isDualPrimary)).isPresent();
		String from = String.join(", ", service.nodes());
		draft.request = new Request(Request.Kind.MOVE, service.name(), target.name());
		run(isLive ? "-M" : "-r", service, " -m " + quote(target.uname()), (isLive ? "migrates from " + from + " to "
				: "stops on " + from + " and starts on ") + target.name());
		draft.goal(service.name() + " is on " + target.name(), service.id(),
				now -> now.state() == State.RUNNING && now.nodes().equals(List.of(target.name())));
		if (!isLive) {
			ties.stops(service, true);
		}
	}

	private void enable(Resource service) throws IOException {
		refuseIfFailed(service);
		if (service.state() != State.STOPPED) {
			draft.effects.add(service.name() + " is enabled already.");
			return;
		}
		// Without -F or -m, it starts on the node where the command runs.
		Optional<Node> home = designed(service).filter(s -> s.domain().isEmpty()).flatMap(EffectiveService::preferred)
				.map(node -> node.name().value()).flatMap(draft.list()::node).filter(Node::isOnline);
		run(home.isPresent() ? "-e" : "-F -e", service, home.map(node -> " -m " + quote(node.uname())).orElse(""),
				"starts " + home.map(node -> "on " + node.name()).orElse("where its failover domain says"));
		ties.starts(service);
		designed(service).flatMap(EffectiveService::preferred).map(node -> node.name().value())
				.flatMap(draft.list()::node).filter(Node::isOnline)
				.flatMap(node -> ties.missingStorage(service, node.name())).ifPresent(draft.warnings::add);
		draft.goal(service.name() + " is running", service.id(), now -> now.state() == State.RUNNING);
	}

	private void disable(Resource service) throws IOException {
		if (service.is(Mark.DISABLED)) {
			draft.effects.add(service.name() + " is disabled already.");
			return;
		}
		run("-d", service, "", "stops until it is enabled, or until the cluster loses and regains quorum");
		ties.stops(service, false);
		draft.goal(service.name() + " is disabled", service.id(), now -> now.is(Mark.DISABLED));
	}

	private static void refuseIfFailed(Resource service) throws Refusal {
		if (service.state() == State.FAILED) {
			throw new Refusal(RefusalCode.STILL_ACTIVE,
					service.name() + " has failed, and parts of it may still be active. Make sure on its "
					+ "last node that they have stopped. Then disable it, and enable it.");
		}
	}

	private void repair() throws IOException {
		draft.needQuorum();
		for (Resource service : services()) {
			refuseIfFailed(service);
			if (service.state() == State.PARTLY_RUNNING) {
				run("-c", service, "", "starts its failed non-critical resources again");
				draft.goal(service.name() + " is running", service.id(), now -> now.state() == State.RUNNING);
			}
		}
		if (!draft.hasStep()) {
			draft.effects.add("There are no failures to clean up.");
		}
	}

	private void freeze(boolean isOn) throws IOException {
		draft.needQuorum();
		for (Resource service : services()) {
			if (service.is(Mark.UNMANAGED) != isOn) {
				// clusvcadm would fail halfway through the services.
				refuseIfFailed(service);
				if (service.state() == State.CHANGING || service.state() == State.UNKNOWN) {
					throw new Refusal(RefusalCode.NOT_SETTLED,
							service.name() + " is " + service.stateText() + ". Wait until it has settled.");
				}
				run(isOn ? "-Z" : "-U", service, "", isOn ? "is frozen: it is neither checked nor moved"
						: "is checked and recovered again");
				draft.goal(service.name() + (isOn ? " is frozen" : " is not frozen"), service.id(),
						now -> now.is(Mark.UNMANAGED) == isOn);
			}
		}
		if (!draft.hasStep()) {
			draft.effects.add(isOn ? "It is frozen already." : "Nothing is frozen.");
		}
	}

	/** The service that is named, those on the node that is named, or all. */
	private List<Resource> services() throws Refusal {
		draft.resolveNode();
		if (!draft.request.subject().isEmpty()) {
			return draft.subjects();
		}
		String node = draft.request.node().isEmpty() ? "" : draft.node(draft.request.node()).name();
		return draft.list().resources().stream().filter(r -> node.isEmpty() || r.nodes().contains(node)).toList();
	}
}
