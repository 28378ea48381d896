package org.clusterwright.apply.walk;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.state.FirewallRules;
import org.clusterwright.apply.state.OpenPort;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.StepTransition;

/**
 * Checks the state after each step of a plan, and after a reboot of any one node at that point. What fails before the
 * first step, or would fail in a new cluster, is not the fault of their order. That also covers what the files do not
 * tell, such as a name that only DNS has.
 */
public final class PlanWalk {
	private static final Set<FileKind> OF_CONNECTIONS = EnumSet.of(FileKind.NETWORK, FileKind.FIREWALL, FileKind.HOSTS,
			FileKind.COROSYNC);

	private final Map<String, WalkedNode> nodes = new LinkedHashMap<>();
	/** Those with a file that has not been read since it was written. */
	private final Map<String, Set<FileKind>> unread = new HashMap<>();
	private ResourceNeeds needs;

	/** A state in which resources run, with the firewall of each member. */
	private record Firewalls(Map<String, FirewallRules> rules, boolean hasLastCib) {
	}

	private PlanWalk(Draft draft, CibElement live) {
		for (String name : draft.nodes()) {
			nodes.put(name, new WalkedNode(draft, name));
		}
		needs = new ResourceNeeds(live);
	}

	/**
	 * Returns the first thing that would not work between two steps, as a clause such as "node1 could not reach the
	 * quorum device".
	 *
	 * @param live the CIB before the first step
	 */
	public static Optional<String> firstFault(Draft draft, CibElement live) {
		if (draft.isBuild() || draft.allFiles().stream()
				.noneMatch(file -> OF_CONNECTIONS.contains(file.kind()) && !file.isCosmetic())) {
			return Optional.empty();
		}
		return new PlanWalk(draft, live).follow(draft.transitions()).stream().findFirst();
	}

	private Set<String> follow(List<List<StepTransition>> steps) {
		// An interrupted change may have stopped the resources, which must not hide what they have always lacked.
		Set<String> inherent = new HashSet<>(faults(true));
		Map<String, FirewallRules> first = firewalls();
		long loadsLeft = steps.stream().flatMap(List::stream).filter(StepTransition.Loaded.class::isInstance).count();
		boolean loads = loadsLeft > 0;
		Set<String> between = new LinkedHashSet<>();
		List<Firewalls> serving = new ArrayList<>();
		for (List<StepTransition> step : steps.stream().filter(one -> !one.isEmpty()).toList()) {
			step.forEach(this::apply);
			loadsLeft -= step.stream().filter(StepTransition.Loaded.class::isInstance).count();
			between.addAll(faults(!needs.stopsAll()));
			if (!needs.stopsAll()) {
				serving.add(new Firewalls(firewalls(), loads && loadsLeft == 0));
			}
		}
		Map<String, FirewallRules> last = firewalls();
		if (!between.isEmpty()) {
			// Once every node has read all its files, the cluster is as a first build would leave it.
			apply(new StepTransition.Rebooted(List.copyOf(nodes.keySet())));
			inherent.addAll(faults(true));
		}
		for (Firewalls state : serving) {
			// Without another CIB, the resources need only what both designs open.
			between.addAll(closedPorts(state.rules(), state.hasLastCib() ? last : first));
		}
		if (!loads) {
			inherent.addAll(closedPorts(last, first));
		}
		between.removeAll(inherent);
		return between;
	}

	private void apply(StepTransition transition) {
		switch (transition) {
			case StepTransition.Written(String node, String path, Optional<String> text) -> {
				each(List.of(node)).forEach(one -> one.write(path, text));
				if (OF_CONNECTIONS.contains(FileKind.of(path))) {
					// corosync has looked its names up already.
					unread.computeIfAbsent(node, _ -> EnumSet.noneOf(FileKind.class))
							.add(FileKind.of(path) == FileKind.HOSTS ? FileKind.COROSYNC : FileKind.of(path));
				}
			}
			case StepTransition.InEffect(String node, FileKind kind) -> {
				each(List.of(node)).forEach(one -> one.read(kind));
				unread.getOrDefault(node, new HashSet<>()).remove(kind);
			}
			case StepTransition.Rebooted(List<String> names) -> {
				each(names).forEach(WalkedNode::boot);
				unread.keySet().removeAll(names);
			}
			case StepTransition.Left(List<String> names) -> each(names).forEach(one -> one.setMember(false));
			case StepTransition.Joined(List<String> names) -> each(names).forEach(one -> one.setMember(true));
			case StepTransition.Loaded(CibElement cib) -> needs = new ResourceNeeds(cib);
		}
	}

	/** A node that leaves the design is not followed, since it leaves first. */
	private List<WalkedNode> each(Collection<String> names) {
		return names.stream().filter(nodes::containsKey).map(nodes::get).toList();
	}

	private List<WalkedNode> members() {
		return nodes.values().stream().filter(WalkedNode::isMember).toList();
	}

	private Set<String> faults(boolean runsResources) {
		List<WalkedNode> members = members();
		StateCheck check = new StateCheck(members, needs);
		for (WalkedNode node : members) {
			check.check(node, false, runsResources);
		}
		for (WalkedNode node : members) {
			if (!unread.getOrDefault(node.name(), Set.of()).isEmpty()) {
				check.check(node.rebooted(), true, runsResources);
			}
		}
		return check.faults();
	}

	private Map<String, FirewallRules> firewalls() {
		Map<String, FirewallRules> rules = new LinkedHashMap<>();
		members().forEach(node -> node.firewall().ifPresent(own -> rules.put(node.name(), own)));
		return rules;
	}

	private static Set<String> closedPorts(Map<String, FirewallRules> running, Map<String, FirewallRules> needed) {
		Set<String> faults = new LinkedHashSet<>();
		running.forEach((node, rules) -> {
			FirewallRules wanted = needed.getOrDefault(node, rules);
			for (OpenPort port : wanted == rules ? Set.<OpenPort>of() : wanted.ports()) {
				if (!rules.admits(port)) {
					faults.add("the firewall of " + node + " would close the port " + port.ports() + " to "
							+ (port.source().isEmpty() ? "everybody" : port.source()));
				}
			}
		});
		return faults;
	}
}
