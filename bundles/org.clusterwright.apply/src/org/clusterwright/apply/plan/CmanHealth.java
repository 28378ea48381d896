package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;
import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.DrbdState;

/** What {@link HealthCheck} is for Pacemaker: asks cman, fenced, rgmanager and DRBD. */
public final class CmanHealth {
	private final Draft draft;
	private final RgmanagerConfiguration design;

	/** The daemons run, and the services are where the prediction took them to be. */
	private record AsPlanned(boolean needsRgmanager, Optional<RgmanagerState> planned) implements Precondition {
		@Override
		public RefusalCode code() {
			return RefusalCode.CHANGED;
		}

		@Override
		public String text() {
			return "the cluster's daemons run on every node, and no service has started, stopped or moved meanwhile";
		}

		@Override
		public Optional<String> violation(ClusterState state) {
			return state.nodes().stream().flatMap(node -> fault(node, needsRgmanager).stream()).findFirst()
					.or(() -> RgmanagerState.of(state).equals(planned) ? Optional.empty()
							: Optional.of("The services are no longer as they were for the plan. Plan again."));
		}
	}

	CmanHealth(Draft draft, RgmanagerConfiguration design) {
		this.draft = draft;
		this.design = design;
	}

	/** For work that applies nothing of the design. */
	public static Precondition asFound(Draft draft) {
		return new AsPlanned(!draft.cluster().services().all().isEmpty(), RgmanagerState.of(draft.state()));
	}

	Precondition asPlanned() {
		return new AsPlanned(design.runsServices(), RgmanagerState.of(draft.state()));
	}

	void run() {
		for (String name : draft.design().nodeNames()) {
			fault(draft.node(name), design.runsServices()).ifPresent(why -> draft.refuse(RefusalCode.NOT_RUNNING, why));
			checkReplication(draft.node(name));
		}
		RgmanagerState.of(draft.state()).ifPresent(state -> {
			if (state.changing().isEmpty()) {
				design.services().forEach(service -> check(service, state));
			} else {
				draft.expectSettling();
				draft.refuse(RefusalCode.NOT_SETTLED, "rgmanager is busy with " + WordList.of(state.changing()) + "."
						+ NodesAreOnline.SEE_STATUS);
			}
		});
	}

	private static Optional<String> fault(SurveyedNode node, boolean needsRgmanager) {
		String name = node.name();
		Optional<String> unknown = Stream.of("cman", "cman-nodes", "fence-domain", "clustat")
				.flatMap(heading -> node.answer(heading).whyUnknown().stream()).findFirst();
		if (unknown.isPresent()) {
			return unknown.map(reason -> "The state of " + name + " is not known: " + reason + ".");
		} else if (CmanSteps.runningVersion(node).isEmpty()) {
			return Optional.of("cman is not running on " + name + ". Find out why, and start it there.");
		} else if (node.section("cman").contains("Activity blocked")) {
			return Optional.of(name + " has no quorum. See " + command("status") + ".");
		} else if (node.lines("cman-nodes").stream().anyMatch(line -> line.matches("\\s*\\d+\\s+[Xd]\\s.*"))) {
			return Optional.of("Not every node is a member, as " + name + " sees it. See " + command("status") + ".");
		} else if (!node.section("fence-domain").contains("member count")) {
			return Optional.of("fenced does not answer on " + name + ", or is outside the fence domain. See "
					+ "\"fence_tool ls\" there.");
		} else if (node.lines("fence-domain").stream().noneMatch(line -> line.matches("wait state\\s+none\\s*"))) {
			return Optional.of("fenced on " + name + " waits for fencing or quorum. See " + command("status") + ".");
		} else if (needsRgmanager && RgmanagerState.of(node).isEmpty()) {
			return Optional.of("rgmanager does not answer on " + name + ". Find out why, and start it there.");
		}
		return Optional.empty();
	}

	private void check(RgmanagerResource service, RgmanagerState state) {
		String id = service.id();
		boolean hasSteps = draft.stepCount() > 0;
		String sentence = service.name() + " is " + state.word(id) + ".";
		if (state.frozen().contains(id)) {
			draft.warn(service.name() + " is frozen, so rgmanager would not notice a failure.");
		} else if (state.runs(id)) {
			if (!design.allowedNodes(service).containsAll(state.owners(id))) {
				draft.warn(service.name() + " runs on " + WordList.of(state.owners(id)) + ", outside its restricted "
						+ "domain, and a reload does not move it. " + howToMove(design, service));
			}
		} else if (state.isDisabled(id)) {
			draft.note(sentence);
		} else if (state.isStopped(id)
				&& design.dependencies(service).stream().anyMatch(needed -> state.isDisabled(needed.id()))) {
			draft.warn(sentence + " What it depends on is disabled.");
		} else if (!hasSteps) {
			draft.refuse(RefusalCode.NOT_IN_SERVICE,
					sentence + " Find out why with " + command("logs") + ". Then disable it, and enable it again.");
		} else if (state.services().containsKey(id)) {
			// The steps may be the cure. If they are not, the plan after them is refused.
			draft.warn(sentence);
		}
	}

	static String howToMove(RgmanagerConfiguration design, RgmanagerResource service) {
		List<String> guests = design.services().stream()
				.filter(guest -> guest.type().equals("vm") && service.tree().anyMatch(part -> part.isStorageOf(guest)))
				.map(RgmanagerResource::name).toList();
		return (guests.isEmpty() ? "" : "A move stops its storage, so first disable " + WordList.of(guests) + ". ")
				+ "Move it: clusvcadm " + (service.isBareGuest() ? "-M " : "-r ") + quote(service.id())
				+ design.allowedNodes(service).stream().findFirst().map(node -> " -m " + quote(node)).orElse("");
	}

	private void checkReplication(SurveyedNode node) {
		String drbd = node.section("drbd");
		Optional<DrbdState> state = drbd.isBlank() ? Optional.of(DrbdState.NONE) : DrbdState.read(drbd);
		if (state.isEmpty()) {
			draft.refuse(RefusalCode.UNSEEN,
					"The state of DRBD on " + node.name() + " cannot be read. See /proc/drbd there.");
		} else if (state.get().resources().stream().flatMap(resource -> resource.volumes().stream())
				.anyMatch(own -> own.peers().stream().anyMatch(peer -> !own.isUpToDate() || !peer.isUpToDate()))) {
			draft.refuse(RefusalCode.NOT_IN_SYNC, "DRBD is not in sync on " + node.name()
					+ ". Wait for the resync, or see " + command("status") + ".");
		}
	}
}
