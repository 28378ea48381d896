package org.clusterwright.core.editing.edits;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bridge;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Offers to remove the bridge, the bond and the NICs that only a removed guest, network or bond has used. */
final class IdleLinks {
	private final Cluster design;
	private final Decisions decisions;
	private final Set<EObject> wasUsed;

	/** Call it before the removal. */
	IdleLinks(EObject removed, Decisions decisions) {
		design = (Cluster) EcoreUtil.getRootContainer(removed);
		this.decisions = decisions;
		wasUsed = used();
		EcoreUtil2.getAllContentsOfType(design, Nic.class).stream().filter(nic -> nic.getBond() == removed)
				.forEach(wasUsed::add);
	}

	static boolean follow(EObject removed) {
		return removed instanceof Network || removed instanceof Bond || removed instanceof Guest;
	}

	private Set<EObject> used() {
		EffectiveCluster cluster = Stacks.effective(design);
		Set<EObject> used = new HashSet<>();
		for (EffectiveNode node : cluster.nodes()) {
			for (EffectiveNic nic : cluster.hardware().nics(node)) {
				if (!nic.networks().isEmpty()) {
					used.add(nic.design());
					nic.bond().ifPresent(bond -> used.add(bond.design()));
				}
			}
		}
		EcoreUtil2.getAllContentsOfType(design, GuestNic.class).forEach(nic -> used.add(nic.getBridge()));
		return used;
	}

	void remove() {
		wasUsed.removeAll(used());
		List<EObject> idle = EcoreUtil2.eAllContentsAsList(design).stream().filter(wasUsed::contains).toList();
		// Without its bridge, a network that still runs has to be brought up anew.
		boolean isSuggested = idle.stream().noneMatch(Bridge.class::isInstance);
		if (!idle.isEmpty() && decisions.agrees("links", "Nothing else uses "
				+ WordList.of(idle.stream().map(ElementNames::own).distinct().toList()) + ".", "Remove that too",
				"Keep that for later", isSuggested)) {
			for (EObject link : idle.reversed()) {
				decisions.removes(ElementNames.of(link));
				Removal.removeAlone(link, decisions);
			}
		}
	}
}
