package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/**
 * A design that was imported from part of a cluster lacks things that the cluster may well have. One finding for each
 * missing file replaces all those that would call the cluster broken.
 */
final class UnimportedFindings {
	private static final Set<Code> OF_RESOURCES = Set.of(Code.NOT_FENCED, Code.POST_JOIN_DELAY,
			Code.POST_JOIN_DELAY_SHORT, Code.GFS2_UNMOUNTED, Code.STORAGE_BY_HAND, Code.LVM_NOT_STARTED,
			Code.NODE_WITHOUT_STORAGE, Code.STORAGE_UNTIED, Code.DRBD_UNFOLLOWED, Code.COLOCATION_MISSING,
			Code.ORDER_MISSING, Code.CONFIG_INVALID);
	private static final Set<Code> OF_MEMBERSHIP = Set.of(Code.NO_NODES, Code.WAITS_FOR_ALL, Code.NO_CLUSTER_NETWORK);
	private static final Set<Code> OF_DRBD = Set.of(Code.FAILOVER_FENCING, Code.DUAL_PRIMARY_FENCING,
			Code.DUAL_PRIMARY_HANDLER, Code.DRBD_UNFENCED, Code.DRBD_NO_PROTOCOL);
	/** The first argument of these is the node. */
	private static final Set<Code> OF_NICS = Set.of(Code.NETWORK_NIC_MISSING, Code.BOND_WITHOUT_NICS);

	private final Cluster design;
	private final List<Finding> findings;

	private UnimportedFindings(Cluster design, List<Finding> findings) {
		this.design = design;
		this.findings = new ArrayList<>(findings);
	}

	static List<Finding> replace(ParsedDesign parsed, List<Finding> findings) {
		List<Value> values = parsed.root().flatMap(root -> Settings.find(root, Unimported.KEY))
				.<List<Value>>map(setting -> setting.getValues()).orElse(List.of());
		if (values.isEmpty() || !parsed.isWhole()) {
			return findings;
		}
		UnimportedFindings result = new UnimportedFindings(parsed.root().get(), findings);
		for (Unimported part : Unimported.values()) {
			values.stream().filter(value -> Settings.text(value).equals(part.word())).limit(1).forEach(value -> {
				INode node = NodeModelUtils.getNode(value);
				result.replace(part, Place.in(parsed.text(), node.getOffset(), node.getLength()));
			});
		}
		// Without the files that name the cluster, the import has made up a name.
		result.findings.removeIf(f -> f.code() == Code.GFS2_FOREIGN_CLUSTER
				&& result.design.getName().equals("imported"));
		result.findings.sort(Comparator.comparingInt(finding -> finding.place().offset()));
		return result.findings;
	}

	private void replace(Unimported part, Place place) {
		Optional<Finding> finding = switch (part) {
			case CIB, CLUSTER_CONF -> resources(part, place);
			case COROSYNC_CONF, TOTEM -> Optional.of(membership(part, place));
			// The problems that rest on it say so themselves.
			case SBD, NODE_ATTRIBUTES, OPERATIONS, OTHER_COMMANDS -> Optional.empty();
			case LINES -> Optional.of(new Finding(Code.NOT_CHECKED, Severity.INFO, place,
					List.of("some lines of the sources", "they were cut off, or import did not understand them")));
			case NICS -> nics(place);
			case DRBD_COMMON -> drbdCommon(place);
		};
		finding.ifPresent(findings::add);
	}

	/** Once the design fences a node, the file was merged in or its content written by hand. */
	private Optional<Finding> resources(Unimported part, Place place) {
		EffectiveCluster cluster = Stacks.effective(design);
		if (cluster.nodes().stream().anyMatch(node -> !cluster.fencing().methods(node).isEmpty()
				|| cluster.stack().hasConfiguredFencing(cluster, node))) {
			return Optional.empty();
		}
		findings.removeIf(finding -> OF_RESOURCES.contains(finding.code()));
		return Optional.of(new Finding(Code.RESOURCES_NOT_IMPORTED, Severity.ERROR, place, List.of(part.advice())));
	}

	private Finding membership(Unimported part, Place place) {
		boolean noNodes = findings.stream().anyMatch(finding -> finding.code() == Code.NO_NODES);
		findings.removeIf(finding -> OF_MEMBERSHIP.contains(finding.code()));
		return new Finding(Code.COROSYNC_NOT_IMPORTED, noNodes ? Severity.ERROR : Severity.INFO, place,
				List.of((noNodes ? "The nodes are unknown. " : "") + part.advice()));
	}

	/** Once the design manages storage, its own common options are what the nodes get. */
	private Optional<Finding> drbdCommon(Place place) {
		EffectiveCluster cluster = Stacks.effective(design);
		Optional<INode> leftOut = cluster.replication().leftOut("fencing")
				.map(word -> NodeModelUtils.getNode(word.origin().element()));
		if (cluster.manages(ManagedPart.STORAGE) || leftOut.isEmpty()) {
			return Optional.empty();
		}
		findings.removeIf(finding -> OF_DRBD.contains(finding.code())
				&& finding.place().line() == leftOut.get().getStartLine());
		return Optional.of(new Finding(Code.NOT_CHECKED, Severity.INFO, place,
				List.of("whether a split can damage DRBD's data", Unimported.DRBD_COMMON.advice())));
	}

	private Optional<Finding> nics(Place place) {
		List<String> bare = Statements.all(design, Node.class).stream()
				.filter(node -> Statements.first(node, Nic.class).isEmpty()).map(Node::getName).toList();
		boolean needed = findings.removeIf(f -> OF_NICS.contains(f.code()) && bare.contains(f.args().getFirst()));
		return !needed ? Optional.empty() : Optional.of(
				new Finding(Code.NICS_NOT_IMPORTED, Severity.ERROR, place,
				List.of(WordList.of(bare), bare.getFirst())));
	}
}
