package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.text.WordList;

/** Tells what a reload does to the services, and keeps each of them running or disabled as it was. */
final class RgmanagerSteps {
	private final Draft draft;
	private final StepBuilder step;
	private final RgmanagerConfiguration after;
	/** Empty for a change procedure, which takes every service to run. */
	private final Optional<RgmanagerState> live;
	/** The guests that a change procedure shuts down, because their storage stops. */
	private final Set<String> shutDown = new TreeSet<>();
	private final Set<String> running = new TreeSet<>();
	private final Map<String, RgmanagerWatch.Start> starts = new TreeMap<>();
	private final Map<String, List<String>> marks = new TreeMap<>();

	RgmanagerSteps(Draft draft, StepBuilder step, RgmanagerConfiguration after) {
		this.draft = draft;
		this.step = step;
		this.after = after;
		live = RgmanagerState.of(draft.state());
	}

	void judge(RgmanagerConfiguration before) {
		Map<String, List<String>> places = new HashMap<>();
		before.services().forEach(service -> places.put(service.id(),
				live.map(state -> owners(state, service.id())).orElseGet(() -> before.allowedNodes(service))));
		RgmanagerReload reload = new RgmanagerReload(before, after, places);
		if (after.isDisabled()) {
			if (!before.isDisabled()) {
				step.outage().interrupts(reload.running().stream().map(RgmanagerResource::name).toList());
			}
			return;
		}
		Map<RgmanagerResource, List<RgmanagerReload.Stop>> hits = reload.hits();
		List<RgmanagerResource> dependents = reload.dependents();
		hits.forEach((service, stops) -> describe(reload, service, stops));
		dependents.forEach(service -> step.interrupts(List.of(service.name()))
				.note(service.name() + " stops with " + service.dependency() + ", which it depends on."));
		for (RgmanagerResource old : before.services()) {
			Optional<RgmanagerResource> next = after.service(old.id());
			boolean isTouched = hits.containsKey(old) || dependents.contains(old) || reload.removes(old);
			if (isTouched && live.filter(state -> state.frozen().contains(old.id())).isPresent()) {
				draft.refuse(RefusalCode.HELD,
						old.name() + " is frozen, and this change would not leave it alone. Unfreeze it first: "
						+ "clusvcadm -U " + quote(old.id()));
			}
			if (next.isEmpty()) {
				step.deletes(old.name());
			}
			if (next.isPresent()) {
				keepDisabled(reload, next.get());
				keepRunning(reload, old, next.get(), isTouched);
			} else if (old.isBareGuest() && !reload.placesOf(old).isEmpty()) {
				draft.warn(old.name() + " keeps running, unknown to the cluster: rgmanager does not stop a removed "
						+ "guest. To shut it down, disable it first: clusvcadm -d " + quote(old.id()));
			}
		}
		after.services().stream().filter(next -> before.service(next.id()).isEmpty() && next.startsByItself())
				.forEach(next -> step.starts(next.name()));
		after.services().stream().filter(next -> before.service(next.id()).isEmpty() && !next.startsByItself())
				.forEach(next -> step.note(next.name() + " is new, and stays disabled because autostart is off."));
	}

	/** What an interrupted apply has left disabled counts as running where it did. */
	private List<String> owners(RgmanagerState state, String id) {
		return !state.owners(id).isEmpty() ? state.owners(id) : draft.design().nodeNames().stream()
				.filter(node -> draft.node(node).hasMark(Marks.running(id))).map(this::hostName).toList();
	}

	private String hostName(String node) {
		return draft.design().node(node).orElseThrow().hostName().value();
	}

	private List<String> designNames(List<String> hosts) {
		return draft.design().nodeNames().stream().filter(node -> hosts.contains(hostName(node))).toList();
	}

	private void describe(RgmanagerReload reload, RgmanagerResource service, List<RgmanagerReload.Stop> stops) {
		step.interrupts(List.of(service.name()));
		if (after.service(service.id()).isEmpty()) {
			step.causes(List.of(new ResourceChange(ResourceChange.Kind.STOP, service.id(), service.name(), false,
					designNames(reload.placesOf(service)), List.of())));
		} else if (!reload.removes(service)) {
			step.note("In " + service.name() + ", rgmanager stops "
					+ WordList.of(stops.stream().map(stop -> stop.resource().target()).distinct().toList()) + ".");
		}
		List<String> others = RgmanagerReload.foreign(service, stops).stream().map(stop -> stop.service().name())
				.distinct().toList();
		if (!others.isEmpty()) {
			step.outage().note(service.name() + " loses what it shares with " + WordList.of(others) + ". If a status "
					+ "check notices, it is recovered, and what depends on it stops meanwhile.");
		}
		List<String> guests = reload.running().stream().filter(guest -> guest.type().equals("vm")
				&& !Collections.disjoint(reload.placesOf(guest), reload.placesOf(service))
				&& stops.stream().anyMatch(stop -> stop.resource().isStorageOf(guest)))
				.map(RgmanagerResource::name).toList();
		if (!guests.isEmpty()) {
			if (live.isPresent()) {
				step.outage().note("Before this step, disable " + WordList.of(guests) + " with clusvcadm -d vm:NAME. "
						+ "Afterward, enable each with clusvcadm -e vm:NAME.");
			} else {
				step.outage().interrupts(guests);
				shutDown.addAll(guests);
			}
			draft.warn("The storage of " + service.name() + " is stopped under " + WordList.of(guests)
					+ ". Disable the guests first: storage that is in use fails to stop, or is taken from them.");
		}
	}

	/** Disabling it again afterward would be too late: it would have run. */
	private void keepDisabled(RgmanagerReload reload, RgmanagerResource next) {
		if (!reload.enables(next)) {
			return;
		}
		if (live.isEmpty()) {
			step.note("rgmanager starts " + next.name() + " even if it is disabled now.");
		} else if (live.get().isDisabled(next.id()) && reload.placesOf(next).isEmpty()) {
			draft.refuse(RefusalCode.HELD,
					next.name() + " is disabled, and rgmanager would start it with this change. Enable it first, "
					+ "or give it \"autostart no\" in the same change.");
		}
	}

	private void keepRunning(RgmanagerReload reload, RgmanagerResource old, RgmanagerResource next, boolean isTouched) {
		List<String> places = reload.placesOf(old);
		boolean isReplaced = reload.removes(old);
		if (places.isEmpty()) {
			// rgmanager does not try a stopped service again just because its resources were corrected.
			if (!old.equals(next) && live.filter(state -> state.isStopped(old.id())).isPresent()) {
				step.note(old.name() + " is stopped. It is started with its new configuration.");
				starts.put(old.id(), new RgmanagerWatch.Start(old.id(), Optional.empty(), false));
			}
			return;
		}
		running.add(old.id());
		boolean mayStay = after.allowedNodes(next).containsAll(places);
		if (!mayStay && live.isEmpty()) {
			draft.warn("If " + old.name() + " runs outside its new domain, rgmanager leaves it there. "
					+ CmanHealth.howToMove(after, next));
		} else if (!mayStay && isReplaced && old.isBareGuest()) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					old.name() + " runs outside its new domain, where it could not be enabled again. "
					+ CmanHealth.howToMove(after, next));
		}
		if (live.isPresent() ? isTouched : isReplaced && !next.startsByItself() || isShutDown(old)) {
			starts.put(old.id(), new RgmanagerWatch.Start(old.id(),
					Optional.of(places.getFirst()).filter(_ -> mayStay && places.size() == 1), isReplaced));
		}
		if (isReplaced && !isShutDown(old)) {
			marks.put(Marks.running(old.id()), designNames(places));
			step.note("rgmanager removes " + old.name() + " and adds it anew."
					+ (old.isBareGuest() ? " The guest keeps running." : "")
					+ (next.startsByItself() ? "" : " That leaves it disabled, so this step enables it again."));
		}
	}

	private boolean isShutDown(RgmanagerResource service) {
		return service.type().equals("vm") && shutDown.contains(service.name());
	}

	/** Notes on the nodes what ran, for an apply that has to finish this one. */
	void addMarks() {
		if (!shutDown.isEmpty()) {
			step.note("Note where " + WordList.of(shutDown) + " run. They are shut down before the reload, and "
					+ "enabled again after it.");
			step.run(Risk.SERVICES, draft.design().nodeNames().subList(0, 1),
					shutDown.stream().map(name -> "clusvcadm -d " + quote("vm:" + name)).toArray(String[]::new));
		}
		marks.forEach((mark, nodes) -> step.add(Marks.set(nodes, mark)));
	}

	/** Waits for rgmanager, and ends the step. The files are in effect even if a service is lost. */
	void addWatch(List<FileChange> files) {
		List<String> nodes = draft.design().nodeNames();
		List<RgmanagerWatch.Start> ordered = starts.values().stream().sorted(Comparator
				.comparing(start -> after.dependencies(after.service(start.id()).orElseThrow()).size())).toList();
		step.add(new RgmanagerWatch(nodes.getFirst(), after.pollInterval(), ordered)).add(Marks.clearRunning(nodes))
				.activated(files).add(new RgmanagerWatch.NoneLost(nodes.getFirst(), List.copyOf(running)));
	}
}
