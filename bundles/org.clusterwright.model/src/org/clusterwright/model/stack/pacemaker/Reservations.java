package org.clusterwright.model.stack.pacemaker;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReservationSetup;
import org.clusterwright.model.effective.ReservationSetup.Registration;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.fencing.StonithDevice;

/** Reads from the finished CIB which keys fence_scsi and fence_mpath register, and on which disks. */
final class Reservations {
	private static final Pattern KEY = Pattern.compile("(?:0[xX])?0*([1-9a-fA-F]\\p{XDigit}{0,15})");

	private final EffectiveCluster cluster;

	private Reservations(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	static ReservationSetup of(EffectiveCluster cluster) {
		ResourceGraph graph = CibTree.graph(cluster);
		List<Registration> found = new ArrayList<>();
		for (StonithDevice device : graph.fencing().devices()) {
			if (AgentNeeds.fencesThrough(device.agent(), "keys") && !device.isDisabled()) {
				graph.resource(device.id())
						.ifPresent(resource -> found.addAll(new Reservations(cluster).registrations(device, resource)));
			}
		}
		// What a design only describes has a watchdog only if it says so.
		boolean hasWatchdog = cluster.daemons().section(ReservationSetup.SECTION)
				.flatMap(section -> Settings.flag(section, ReservationSetup.WATCHDOG)).map(Effective::value)
				.orElseGet(() -> cluster.manages(ManagedPart.STORAGE));
		return new ReservationSetup(List.copyOf(found), hasWatchdog && !found.isEmpty());
	}

	private List<Registration> registrations(StonithDevice device, CibResource resource) {
		List<String> disks = resource.parameter("devices").map(list -> List.of(list.strip().split("[,\\s]+")))
				.orElseGet(this::sharedVolumes);
		AgentNeeds needs = resource.needs();
		return cluster.nodes().stream().filter(node -> device.isFor(node.uname().value()))
				.map(node -> new Registration(node, device.id(), needs, disks, key(device, resource, node))).toList();
	}

	/** What fence_scsi finds by itself. */
	private List<String> sharedVolumes() {
		return cluster.volumes().groups().stream().filter(group -> group.clustered().value())
				.flatMap(group -> group.physicalVolumes().stream()).map(volume -> volume.device().value()).toList();
	}

	private Optional<Effective<String>> key(StonithDevice device, CibResource resource, EffectiveNode node) {
		Optional<String> key = resource.parameter("key");
		if (key.isEmpty()) {
			key = resource.needs().has("key", "plug")
					? resource.parameter("plug").or(() -> device.plug(node.uname().value()))
					: generated(resource, node);
		}
		return key.map(KEY::matcher).filter(Matcher::matches).map(digits -> Effective.derived(
				digits.group(1).toLowerCase(Locale.ROOT), resource.element().origin().element(),
				"the key that the fence device registers for the node"));
	}

	/** As generate_key in fence_scsi does. What it calls a node's ID is its position in corosync's list. */
	private Optional<String> generated(CibResource resource, EffectiveNode node) {
		if (!cluster.manages(ManagedPart.COROSYNC)) {
			return Optional.empty();
		}
		ConfigElement corosync = CorosyncTree.of(cluster);
		Optional<String> first = corosync.child("totem").flatMap(totem -> totem.value("cluster_name"))
				.map(Reservations::digest);
		String name = node.uname().value();
		if (resource.parameter("key_value").filter("hash"::equals).isPresent()) {
			return first.map(digits -> digits + digest(name));
		}
		int position = corosync.child("nodelist").stream().flatMap(list -> list.children("node").stream())
				.map(entry -> entry.value("name").or(() -> entry.value("ring0_addr")).orElse("")).toList()
				.indexOf(name);
		return first.filter(_ -> position >= 0).map(digits -> digits + String.format(Locale.ROOT, "%04d", position));
	}

	private static String digest(String text) {
		try {
			byte[] sum = MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8));
			return HexFormat.of().formatHex(sum, 0, 2);
		} catch (NoSuchAlgorithmException e) {
			throw new IllegalStateException(e);
		}
	}
}
