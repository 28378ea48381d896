package org.clusterwright.model.stack.rhcs3;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;

/** Which files take {@code raw} text, by where the text stands in the design. In a block whose text all goes to one file, DRBD's or a guest's, the path says nothing. */
final class RawPaths {
	private static final List<String> NETWORK = List.of("/etc/hosts", "/etc/modprobe.d/bonding.conf", "/etc/sysconfig/iptables", "/etc/sysconfig/network",
			"/etc/sysconfig/nfs", "/etc/sysctl.conf", "/etc/udev/rules.d/70-persistent-net.rules");
	/** Files that a design can have whole. */
	static final Pattern WHOLE = Pattern.compile("/etc/(?:hosts|lvm/lvm\\.conf|drbd\\.conf|drbd\\.d/[^/]+|modprobe\\.d/bonding\\.conf|sysconfig/network|udev/rules\\.d/70-persistent-net\\.rules"
			+ "|sysconfig/network-scripts/(?:ifcfg|route|route6|rule|rule6)-[^/]+)");
	private static final String SCRIPTS = "/etc/sysconfig/network-scripts/";

	private RawPaths() {
	}

	/** The paths that a text in a block can have, in order; none where any will do. */
	static Set<String> in(EffectiveCluster cluster, EObject block) {
		Set<String> paths = new TreeSet<>();
		switch (block) {
			case Cluster c -> {
				paths.addAll(ClusterConfRaws.PATHS);
				network(cluster, cluster.nodes(), paths);
				paths.addAll(cluster.replication().files());
			}
			case Node node -> {
				paths.addAll(ClusterConfRaws.PATHS);
				network(cluster, cluster.nodes().stream().filter(n -> n.design() == node).toList(), paths);
			}
			case Nic nic -> network(cluster, cluster.nodes().stream().filter(n -> n.design() == nic.eContainer()).toList(), paths);
			case Network network -> network(cluster, cluster.nodes(), paths);
			case Section section when section.eContainer() instanceof Network -> network(cluster, cluster.nodes(), paths);
			case Section section when section.eContainer() instanceof Cluster && !"lvm".equals(section.getName()) -> paths.addAll(ClusterConfRaws.PATHS);
			case Service service -> paths.addAll(ClusterConfRaws.PATHS);
			case VmService vm -> paths.addAll(ClusterConfRaws.PATHS);
			case ResourceDefinition definition -> paths.addAll(ClusterConfRaws.PATHS);
			case null, default -> {
				// a file of its own
			}
		}
		return paths;
	}

	private static void network(EffectiveCluster cluster, List<EffectiveNode> nodes, Collection<String> paths) {
		paths.addAll(NETWORK);
		for (EffectiveNode node : nodes) {
			for (EffectiveInterface device : cluster.interfaces().of(node)) {
				paths.add(SCRIPTS + "ifcfg-" + device.fileSuffix());
				device.network().ifPresent(n -> paths.add(SCRIPTS + "route-" + n.device().value()));
				device.network().filter(n -> n.subnet(IpVersion.V6).isPresent()).ifPresent(n -> paths.add(SCRIPTS + "route6-" + n.device().value()));
			}
		}
	}
}
