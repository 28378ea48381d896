package org.clusterwright.model.stack.pacemaker;

import static org.clusterwright.model.stack.pacemaker.DraftTies.has;
import static org.clusterwright.model.stack.pacemaker.DraftTies.value;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.pacemaker.CibDraft.Need;

/**
 * Has a server wait for the cluster file systems in which its configuration names files. Nobody has asked for that, so
 * it is done only where it takes no node away from the service. Elsewhere, the check of storage warns.
 */
final class MountTies {

	private record Wish(String service, Need mount, Origin origin) {
	}

	private final CibDraft cib;
	private final List<Wish> wishes = new ArrayList<>();

	MountTies(CibDraft cib) {
		this.cib = cib;
	}

	void add(String service, Need mount, Origin origin) {
		wishes.add(new Wish(service, mount, origin));
	}

	/** After all other constraints of services. */
	void write(Optional<StatedCib> stated) {
		if (wishes.isEmpty()) {
			return;
		}
		DraftTies ties = new DraftTies(cib, stated);
		List<ConfigElement> constraints = new ArrayList<>(cib.constraints.children());
		constraints.addAll(ties.written());
		for (Wish wish : wishes) {
			Set<String> service = ties.primaries(wish.service());
			service.add(wish.service());
			Set<String> storage = withPrimaries(wish.mount().id(), constraints);
			Set<String> nodes = new HashSet<>();
			cib.cluster.nodes().forEach(node -> nodes.add(node.uname().value()));
			nodes.removeAll(bannedNodes(service, constraints));
			boolean isTied = ties.primaries(wish.service(), any -> false).contains(wish.mount().id());
			if (!isTied && !storage.contains(wish.service())
					&& Collections.disjoint(nodes, bannedNodes(storage, constraints))
					&& storage.stream().allMatch(id -> runsWhereAllowed(id, ties, constraints))) {
				cib.require(wish.service(), List.of(wish.mount()), wish.origin());
			}
		}
	}

	private static Set<String> withPrimaries(String id, List<ConfigElement> constraints) {
		Set<String> found = new HashSet<>(Set.of(id));
		for (int known = 0; known < found.size();) {
			known = found.size();
			for (ConfigElement constraint : constraints) {
				if (found.contains(value(constraint, "rsc")) || found.contains(value(constraint, "then"))) {
					constraint.value("with-rsc").or(() -> constraint.value("first")).ifPresent(found::add);
				}
			}
		}
		return found;
	}

	private static Set<String> bannedNodes(Set<String> resources, List<ConfigElement> constraints) {
		Set<String> banned = new HashSet<>();
		for (ConfigElement constraint : constraints) {
			if (resources.contains(value(constraint, "rsc")) && isBan(constraint)) {
				banned.add(value(constraint, "node"));
			}
		}
		return banned;
	}

	private static boolean isBan(ConfigElement constraint) {
		return constraint.value("node").isPresent() && has(constraint, "score", "-INFINITY");
	}

	/** False if anything but a plain ban may keep it from a node. */
	private boolean runsWhereAllowed(String id, DraftTies ties, List<ConfigElement> constraints) {
		Optional<ConfigElement> clone = ties.top(id).filter(top -> top.tag().matches("clone|master"));
		if (clone.isEmpty() || clone.get().all().anyMatch(pair -> has(pair, "name", "target-role")
				&& value(pair, "value").equalsIgnoreCase("Stopped"))) {
			return false;
		}
		int allowed = cib.cluster.nodes().size() - bannedNodes(withPrimaries(id, constraints), constraints).size();
		for (String limit : List.of("clone-max", "promoted-max", "master-max")) {
			Effective<String> most = CibView.meta(clone.get()).get(limit);
			if (most != null && Scores.parse(most.value()) < allowed) {
				return false;
			}
		}
		for (ConfigElement constraint : constraints) {
			boolean isPlain = isBan(constraint)
					|| constraint.tag().equals("rsc_colocation") && !value(constraint, "score").startsWith("-");
			if (has(constraint, "rsc", id) && !isPlain || DraftTies.hasInASet(constraint, id)
					|| constraint.value("rsc-pattern").isPresent()) {
				return false;
			}
		}
		return true;
	}
}
