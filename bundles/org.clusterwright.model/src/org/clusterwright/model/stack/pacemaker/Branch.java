package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import org.clusterwright.model.effective.EffectiveResource;

/**
 * Resources that start one after the other, as a group, and the branches that start on top of them. Servers that share a parent do not need each other, so
 * each is a branch, and can fail without stopping the next.
 */
record Branch(List<EffectiveResource> chain, List<Branch> branches) {
	/** What a later sibling may rely on without saying so. */
	private static final Set<String> FOUNDATIONS = Set.of("lvm", "fs", "netfs", "nfsserver", "nfsclient", "exportfs", "nfsnotify", "ip", "IPsrcaddr", "portblock",
			"iSCSITarget", "iSCSILogicalUnit");

	/** @param members in start order */
	static Branch of(List<EffectiveResource> members) {
		for (EffectiveResource parent : members) {
			List<EffectiveResource> heads = members.stream().filter(among(parent.children())).toList();
			List<List<EffectiveResource>> servers = heads.reversed().stream().takeWhile(h -> !FOUNDATIONS.contains(h.type()))
					.map(h -> members.stream().filter(among(h.tree().toList())).toList()).toList().reversed();
			// Whatever starts later waits for all of them, which only one group can promise.
			if (servers.size() > 1 && servers.getLast().getLast() == members.getLast()) {
				int trunk = members.size() - servers.stream().mapToInt(List::size).sum();
				return new Branch(members.subList(0, trunk), servers.stream().map(Branch::of).toList());
			}
		}
		return new Branch(members, List.of());
	}

	private static Predicate<EffectiveResource> among(List<EffectiveResource> resources) {
		return r -> resources.stream().anyMatch(other -> other == r);
	}
}
