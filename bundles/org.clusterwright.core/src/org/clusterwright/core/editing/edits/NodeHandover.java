package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Offers other nodes for the DRBD copies and the services of a node that leaves. */
record NodeHandover(Cluster cluster, Node leaving, Decisions decisions) {
	void run() {
		EffectiveCluster effective = Stacks.effective(cluster);
		Map<List<Node>, List<ReplicatedResource>> byCandidates = new LinkedHashMap<>();
		for (ReplicatedResource resource : effective.replication().resources()) {
			if (hosts(resource).contains(leaving) && hosts(resource).size() > 2) {
				replace(resource, Optional.empty());
			} else if (hosts(resource).contains(leaving)) {
				byCandidates.computeIfAbsent(candidates(effective, resource), _ -> new ArrayList<>()).add(resource);
			}
		}
		Set<Node> successors = new LinkedHashSet<>();
		byCandidates.forEach((candidates, resources) -> ask(candidates, resources).ifPresent(successor -> {
			successors.add(successor);
			new SpareDisks(cluster, decisions).handOver(leaving, successor,
					resources.stream().flatMap(resource -> disks(resource, leaving)).toList());
			resources.forEach(resource -> replace(resource, Optional.of(successor)));
		}));
		if (successors.size() == 1) {
			succeed(successors.iterator().next());
		}
		members().forEach(this::askForLastMember);
	}

	private static List<Node> hosts(ReplicatedResource resource) {
		return resource.hosts().stream().map(host -> host.node().design()).toList();
	}

	/** The nodes on which no other resource has the disks that the copy needs. */
	private List<Node> candidates(EffectiveCluster effective, ReplicatedResource resource) {
		List<String> needed = disks(resource, leaving).toList();
		return Statements.all(cluster, Node.class).stream().filter(node -> !hosts(resource).contains(node)
				&& effective.replication().resources().stream().flatMap(other -> disks(other, node))
						.noneMatch(needed::contains)).toList();
	}

	private static Stream<String> disks(ReplicatedResource resource, Node node) {
		return resource.volumes().stream().flatMap(volume -> volume.disks().stream())
				.filter(disk -> disk.host().node().design() == node).flatMap(disk -> disk.disk().stream())
				.map(Effective::value);
	}

	private Optional<Node> ask(List<Node> candidates, List<ReplicatedResource> resources) {
		String names = WordList.of(resources.stream().map(resource -> resource.name().value()).toList());
		return decisions.pick("drbd " + names, leaving.getName() + " has one of the two copies of the DRBD "
				+ (resources.size() == 1 ? "resource " : "resources ") + names + ".", candidates,
				node -> "Let " + node.getName() + " take its place", "Remove " + names + " too", false);
	}

	private void replace(ReplicatedResource resource, Optional<Node> successor) {
		DrbdResource design = resource.design();
		int place = design.getHosts().indexOf(leaving);
		if (place >= 0) {
			successor.ifPresentOrElse(node -> design.getHosts().set(place, node),
					() -> design.getHosts().remove(place));
		} else if (successor.isEmpty()) {
			design.getHosts().addAll(hosts(resource).stream().filter(node -> node != leaving).toList());
		}
		for (DrbdPeer peer : Statements.all(design, DrbdPeer.class)) {
			if (peer.getNode() == leaving) {
				Parameters.unset(peer, "address");
				successor.ifPresentOrElse(peer::setNode, () -> EcoreUtil.remove(peer));
			}
		}
		decisions.changes(ElementNames.of(design) + successor.map(this::instead).orElse(" has one copy less"));
	}

	private String instead(Node successor) {
		return ": " + successor.getName() + " instead of " + leaving.getName();
	}

	private List<DomainMember> members() {
		return EcoreUtil2.getAllContentsOfType(cluster, DomainMember.class).stream()
				.filter(member -> member.getNode() == leaving).toList();
	}

	/** Services and guests follow their data. */
	private void succeed(Node successor) {
		for (DomainMember member : members()) {
			if (Statements.all((Block) member.eContainer(), DomainMember.class).stream()
					.noneMatch(other -> other.getNode() == successor)) {
				member.setNode(successor);
				decisions.changes(ElementNames.of(member.eContainer()) + instead(successor));
			}
		}
		for (IncomingReferences.Use use : IncomingReferences.to(Set.of(leaving))) {
			if (use.feature() == Literals.VOLUME_GROUP__PREFERS || use.feature() == Literals.GUEST__PREFERS) {
				use.from().eSet(use.feature(), successor);
				decisions.changes(ElementNames.of(use.from()) + instead(successor));
			}
		}
	}

	private void askForLastMember(DomainMember member) {
		FailoverDomain domain = (FailoverDomain) member.eContainer();
		List<IncomingReferences.Use> uses = IncomingReferences.to(Set.of(domain));
		if (domain.getStatements().size() == 1 && domain.isRestricted() && !uses.isEmpty()) {
			decisions.pick("domain " + domain.getName(), "The failover domain " + domain.getName()
					+ " has no other node. " + Handover.usedBy(uses.stream().map(IncomingReferences.Use::from)),
					Statements.all(cluster, Node.class).stream().filter(node -> node != leaving).toList(),
					node -> "Move it to " + node.getName(), "Remove what uses it", true).ifPresent(member::setNode);
		}
	}
}
