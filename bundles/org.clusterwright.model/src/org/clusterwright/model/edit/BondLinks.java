package org.clusterwright.model.edit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;

/** Keeps an edit from giving two NICs of a bond the same link number. Those that were in the bond keep theirs. */
final class BondLinks {
	private record Link(Bond bond, long number) {
	}

	private final Map<Nic, Link> before;

	BondLinks(EffectiveCluster cluster) {
		before = links(cluster);
	}

	private static Map<Nic, Link> links(EffectiveCluster cluster) {
		Map<Nic, Link> links = new HashMap<>();
		for (EffectiveNode node : cluster.nodes()) {
			for (EffectiveNic nic : cluster.hardware().nics(node)) {
				nic.link().ifPresent(link -> links.put(nic.design(), new Link(nic.design().getBond(), link.value())));
			}
		}
		return links;
	}

	/** Gives each NIC that has just joined a bond a free number, if another has the one that it would get. */
	void numberNewMembers(EffectiveCluster cluster) {
		Map<Nic, Link> now = links(cluster);
		for (EffectiveNode node : cluster.nodes()) {
			List<Nic> nics = Statements.all(node.design(), Nic.class);
			for (Nic nic : nics) {
				Link own = now.get(nic);
				if (own == null || before.containsKey(nic) && before.get(nic).bond() == own.bond()) {
					continue;
				}
				List<Link> others = nics.stream().filter(other -> other != nic).map(now::get).toList();
				Link free = own;
				for (long number = 1; others.contains(free); number++) {
					free = new Link(own.bond(), number);
				}
				if (free != own) {
					nic.setLink(free.number());
					now.put(nic, free);
				}
			}
		}
	}
}
