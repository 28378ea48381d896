package org.clusterwright.dsl.validation;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.DrbdOption;
import org.clusterwright.model.effective.DrbdRaw;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** The network that DRBD replicates over: apart from the users' traffic, and faster than a resync. */
public class ReplicationLinkChecks extends DslChecks {
	private static final long USUAL_SPEED = 1000;
	private static final Pattern NATIVE_RATE = Pattern.compile("([0-9]{1,12})([KkMmGg]?)");

	@Check
	public void replicationIsApartFromTheUsers(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		effective.networks().withRole(NetworkRole.REPLICATION).filter(n -> isForUsers(effective, n) && new ReplicationNetworks(effective).roles(n).contains(NetworkRole.REPLICATION))
				.ifPresent(n -> effective.networks().all().stream().filter(o -> o != n && o.subnet().isPresent() && !isForUsers(effective, o))
						.min(Comparator.comparing(effective.networks()::isRing))
						.ifPresent(better -> report(Code.REPLICATION_ON_USERS_NETWORK, n.design(), Literals.NETWORK__ROLES, n.name().value(), Arg.of("other", better.name().value()))));
	}

	@Check
	public void rawConnectionsHaveTheAddresses(DrbdResource resource) {
		effective(resource).replication().resource(resource).map(DrbdRaw::hiddenAddresses).orElse(List.of())
				.forEach(own -> reportValue(Code.RAW_HIDES, Severity.WARNING, own, resource, own.value()));
	}

	/** An address that is written must be the node's own. Nodes without any address on a network are not described. */
	@Check
	public void peersHaveTheirAddresses(DrbdResource resource) {
		EffectiveCluster cluster = effective(resource);
		for (ReplicaHost host : cluster.replication().resource(resource).map(ReplicatedResource::hosts).orElse(List.of())) {
			List<Address> own = cluster.networks().all().stream().flatMap(n -> cluster.networks().addresses(host.node(), n).stream()).map(Effective::value).toList();
			host.address().filter(a -> a.isSet() && !own.isEmpty() && !own.contains(a.value())).ifPresent(a -> {
				String why = cluster.addressOwners().of(a.value()).map(o -> "that is " + o).orElse("the node has no such address");
				String right = cluster.networks().replicationNetwork().flatMap(n -> cluster.networks().address(host.node(), n)).map(r -> "; its own is " + r.value()).orElse("");
				// A node may have an address that the design does not know, but not one of somebody else.
				reportValue(Code.DRBD_PEER_ADDRESS, cluster.addressOwners().of(a.value()).isPresent() ? Severity.ERROR : Severity.WARNING, a, resource, host.node().name().value(), resource.getName(), a.value(), why + right);
			});
		}
	}

	/** Whether the network leads out of the cluster, and nothing else of the cluster is on it, which is told by itself. */
	static boolean isForUsers(EffectiveCluster cluster, EffectiveNetwork network) {
		Networks networks = cluster.networks();
		return !networks.isRing(network) && networks.gateway(network).isPresent() && networks.defaultRoute(network).filter(Effective::value).isPresent();
	}

	@Check
	public void resyncFitsTheLink(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<List<EObject>> reported = new HashSet<>();
		for (ReplicatedResource resource : effective.replication().resources()) {
			Optional<EffectiveNetwork> network = new ReplicationNetworks(effective).of(resource).stream().findFirst();
			Optional<DrbdOption> rate = resource.options().rate().or(() -> effective.replication().common().rate());
			if (network.isEmpty() || rate.isEmpty() || !reported.add(List.of(rate.get().origin().element(), network.get().design()))) {
				continue;
			}
			OptionalLong known = resource.hosts().stream().mapToLong(h -> speed(effective, h.node(), network.get())).filter(s -> s > 0).min();
			long megabits = known.orElse(USUAL_SPEED);
			if (bytes(rate.get().text().value()) > megabits * 1_000_000 / 8) {
				EObject element = rate.get().origin().element();
				String written = element instanceof Setting s ? Settings.text(s.getValues().get(0)) : rate.get().text().value();
				report(Code.RESYNC_ABOVE_LINK, element, element instanceof Setting ? Literals.SETTING__VALUES : null, written, network.get().name().value(), megabits, Arg.of("megabytes", megabits / 8), known.isPresent() ? "" : ". If the link is faster, set the speed of its NICs");
			}
		}
	}

	/** Of one link in Mbit/s, since one TCP connection uses one; 0 where the design does not say. */
	private static long speed(EffectiveCluster cluster, EffectiveNode node, EffectiveNetwork network) {
		List<Long> speeds = cluster.hardware().nics(node).stream().filter(n -> n.networks().contains(network))
				.map(n -> Settings.parsed(n.design(), "speed", Counts::parse).map(Effective::value).orElse(0L)).toList();
		return speeds.stream().mapToLong(Long::longValue).min().orElse(0);
	}

	/** Of a rate as drbd.conf says it, in KiB/s where it has no unit. */
	private static long bytes(String rate) {
		Matcher number = NATIVE_RATE.matcher(rate);
		return !number.matches() ? 0 : Long.parseLong(number.group(1)) << switch (number.group(2)) {
			case "M", "m" -> 20;
			case "G", "g" -> 30;
			default -> 10;
		};
	}
}
