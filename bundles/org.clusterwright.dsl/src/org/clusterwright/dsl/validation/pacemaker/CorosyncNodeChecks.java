package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.RingChecks;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.HostNames;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.stack.pacemaker.StatedVersions;
import org.eclipse.xtext.validation.Check;

/** Whether each node finds itself in the finished corosync.conf. From totemconfig.c and totemip.c, 2.4.5 and 3.1.7. */
@ForStack(family = StackFamily.PACEMAKER)
public class CorosyncNodeChecks extends RingChecks {
	@Check
	public void nodesFindThemselves(Cluster design) {
		EffectiveCluster cluster = effective(design);
		ConfigElement root = CorosyncTree.of(cluster);
		List<ConfigElement> listed = root.child("nodelist").map(list -> list.children("node")).orElse(List.of());
		List<Effective<String>> bound = values(root.all(), "bindnetaddr");
		// Corosync 2 falls back on bindnetaddr, and with multicast and expected_votes it needs no list.
		boolean bindsBySubnet = StatedVersions.of(cluster).corosyncIsBefore("3") && !bound.isEmpty()
				&& (listed.isEmpty() || !values(root.all(), "expected_votes").isEmpty()
						&& values(root.all(), "transport").stream().allMatch(kind -> kind.value().equals("udp")));
		for (EffectiveNode node : nodesToCheck(cluster)) {
			Optional<ConfigElement> own = listed.stream().filter(entry -> entry.origin().element() == node.design())
					.findFirst().or(() -> listed.stream().filter(entry -> isNamedLike(entry, node)).findFirst());
			if (bindsBySubnet) {
				List<Effective<String>> addresses = values(CorosyncTree.of(cluster, node).all(), "bindnetaddr");
				addresses.stream().filter(_ -> listed.isEmpty()).forEach(address -> follow(cluster,
						new Ring(node, "bindnetaddr", address, address == addresses.getFirst(), true)));
			} else if (own.isEmpty()) {
				findByAddress(cluster, node, values(listed.stream(), "ring0_addr"));
			} else {
				own.get().attributes().forEach((key, name) -> {
					if (key.startsWith("ring") && key.endsWith("_addr")) {
						follow(cluster, new Ring(node, key, name, key.equals("ring0_addr"), false));
					}
				});
			}
		}
	}

	private static boolean isNamedLike(ConfigElement entry, EffectiveNode node) {
		return Stream.of("name", "ring0_addr").flatMap(key -> entry.value(key).stream())
				.anyMatch(name -> name.equals(node.systemName().value()) || AddressOwners.address(name).isEmpty()
						&& name.split("\\.", 2)[0].equals(HostNames.shortUname(node)));
	}

	private static List<Effective<String>> values(Stream<ConfigElement> sections, String key) {
		return sections.map(section -> section.attributes().get(key)).filter(Objects::nonNull).toList();
	}
}
