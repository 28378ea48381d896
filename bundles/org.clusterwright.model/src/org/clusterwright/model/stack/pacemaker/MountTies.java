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
 * it is mandatory only where it cannot keep the service from running. Elsewhere, the check of storage warns.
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
			nodes.removeAll(ties.bannedNodes(service));
			if (storage.contains(wish.service())
					|| ties.primaries(wish.service(), _ -> false).contains(wish.mount().id())) {
				continue;
			}
			// A promotion or a leader would hold the service on a node that has lost the mount.
			boolean isFreeToMove = ties.primaries(wish.service()).stream()
					.allMatch(id -> runsWhereAllowed(id, ties, constraints));
			if (isFreeToMove && Collections.disjoint(nodes, ties.bannedNodes(storage))
					&& storage.stream().allMatch(id -> runsWhereAllowed(id, ties, constraints))) {
				cib.require(wish.service(), List.of(wish.mount()), wish.origin());
				// With a server's preferences added to it, Pacemaker 2.1.5 can restart the mount.
				if (!StatedVersions.of(cib.cluster).pacemakerIsBefore("2.1")) {
					cib.constraints.children().getLast().set("influence", "false");
				}
			} else if (ties.written().stream().noneMatch(
					order -> has(order, "first", wish.mount().id()) && has(order, "then", wish.service()))) {
				cib.order(wish.mount(), wish.service(), wish.origin()).set("kind", "Optional");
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

	/** False if anything but a plain ban may keep it from a node. */
	private boolean runsWhereAllowed(String id, DraftTies ties, List<ConfigElement> constraints) {
		Optional<ConfigElement> clone = ties.top(id).filter(top -> top.tag().matches("clone|master"));
		if (clone.isEmpty() || clone.get().all().anyMatch(pair -> has(pair, "name", "target-role")
				&& value(pair, "value").equalsIgnoreCase("Stopped"))) {
			return false;
		}
		int allowed = cib.cluster.nodes().size() - ties.bannedNodes(withPrimaries(id, constraints)).size();
		for (String limit : List.of("clone-max", "promoted-max", "master-max")) {
			Effective<String> most = CibView.meta(clone.get()).get(limit);
			if (most != null && Scores.parse(most.value()) < allowed) {
				return false;
			}
		}
		for (ConfigElement constraint : constraints) {
			boolean isPlain = DraftTies.isBan(constraint)
					|| constraint.tag().equals("rsc_colocation") && !value(constraint, "score").startsWith("-");
			if (has(constraint, "rsc", id) && !isPlain || DraftTies.hasInASet(constraint, id)
					|| constraint.value("rsc-pattern").isPresent()) {
				return false;
			}
		}
		return true;
	}
}
