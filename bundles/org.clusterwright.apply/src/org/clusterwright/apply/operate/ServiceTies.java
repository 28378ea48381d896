package org.clusterwright.apply.operate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.ServiceNeeds;

/** Tells what an action on one service does to others, where the cluster has no simulator and only the design knows. */
record ServiceTies(ActionDraft draft) {
	private ServiceNeeds needs(Resource service) {
		return draft.planned.services().stream().filter(planned -> planned.name().equals(service.name())).findFirst()
				.map(PlannedCluster.Service::needs).orElse(ServiceNeeds.NONE);
	}

	private Stream<Resource> all() {
		return draft.before().resources().stream();
	}

	/** Those that stop with it, directly or not, or that wait for it to start. */
	private List<Resource> dependents(Resource service, boolean running) {
		List<Resource> found = new ArrayList<>(List.of(service));
		for (int i = 0; i < found.size(); i++) {
			Optional<String> name = Optional.of(found.get(i).name());
			found.addAll(all().filter(other -> needs(other).dependency().equals(name) && !found.contains(other))
					.filter(other -> !other.is(Mark.UNMANAGED) && !other.is(Mark.DISABLED))
					.filter(other -> running ? !other.nodes().isEmpty() && needs(other).isHard()
					: other.state() == State.STOPPED).toList());
		}
		return found.subList(1, found.size());
	}

	/** @param comesBack whether the service starts again at once */
	void stops(Resource service, boolean comesBack) {
		for (Resource other : dependents(service, true)) {
			if (!comesBack) {
				draft.step().outage();
			}
			draft.effects.add(other.name() + (comesBack ? " may restart" : " stops too") + ", because it depends on "
					+ needs(other).dependency().orElseThrow() + ".");
			expect(other, comesBack ? State.RUNNING : State.STOPPED);
		}
		List<String> above = all().filter(other -> other.nodes().stream().filter(service.nodes()::contains)
				.anyMatch(node -> needs(other).storageOn(node).contains(service.name()))).map(Resource::name).toList();
		if (!above.isEmpty()) {
			draft.step().outage();
			draft.warnings.add("This stops the storage under " + WordList.of(above) + ". Move or disable those first: "
					+ "storage that is in use fails to stop, or is taken from them.");
		}
	}

	void starts(Resource service) throws Refusal {
		Optional<Resource> missing = all()
				.filter(other -> other.nodes().isEmpty() && needs(service).dependency()
				.equals(Optional.of(other.name()))).findFirst();
		if (missing.isPresent()) {
			throw new Refusal(RefusalCode.NOT_IN_SERVICE,
					service.name() + " depends on " + missing.get().name() + ", which is " + missing.get()
					.stateText() + ". Enable that first.");
		}
		for (Resource other : dependents(service, false)) {
			draft.effects.add(other.name() + " starts too, because it waits for " + needs(other).dependency()
					.orElseThrow() + ".");
			expect(other, State.RUNNING);
		}
	}

	private void expect(Resource other, State state) {
		draft.hasFollowers = true;
		draft.goal(other.name() + (state == State.RUNNING ? " is running" : " is stopped"), other.id(),
				now -> now.state() == state);
	}

	/** Why a service would not find its storage on a node. */
	Optional<String> missingStorage(Resource service, String node) {
		return all().filter(other -> needs(service).storageOn(node).contains(other.name())
				&& other.state() != State.RUNNING)
				.findFirst().map(other -> service.name() + " needs the storage that " + other.name() + " starts on "
						+ node + ", which is " + other.stateText() + ". Enable that first.");
	}
}
