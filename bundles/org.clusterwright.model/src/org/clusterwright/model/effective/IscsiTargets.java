package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.values.Duration;
import org.eclipse.emf.ecore.EObject;

/** The iSCSI targets of a design, and how each node logs in to them. */
public final class IscsiTargets {
	/** The name of their block in the catalog. */
	public static final String BLOCK = "iscsitarget";
	public static final String IQN = "target";
	public static final String PORTALS = "portals";
	public static final String USER = "username";
	public static final String PASSWORD = "password";
	/** Before {@link #USER} and {@link #PASSWORD}, for those with which the target proves who it is. */
	public static final String MUTUAL = "mutual-";
	/** Before them in a node, for a login of its own. */
	public static final String OF_NODE = "iscsi-";
	public static final String PING = "ping";
	public static final String TIMEOUT = "timeout";
	public static final String INITIATOR = "initiator";
	public static final long USUAL_PING = 5;
	public static final long USUAL_TIMEOUT = 60;

	private final EffectiveCluster cluster;
	private final List<EffectiveTarget> all = new ArrayList<>();
	private final Map<EObject, EffectiveTarget> byDisk = new IdentityHashMap<>();

	IscsiTargets(EffectiveCluster cluster) {
		this.cluster = cluster;
		if (!isSupported(cluster.catalog())) {
			return;
		}
		for (IscsiTarget design : Statements.all(cluster.design(), IscsiTarget.class)) {
			List<Effective<Portal>> portals = Settings.list(design, PORTALS).stream()
					.flatMap(text -> Portal.read(text.value()).map(portal -> text.map(_ -> portal)).stream()).toList();
			List<PlannedDisk> disks = cluster.partitions().common().disks().stream()
					.filter(disk -> disk.design() instanceof Disk own && own.getTarget() == design).toList();
			EffectiveTarget target = new EffectiveTarget(design, Settings.text(design, IQN), portals,
					seconds(design, PING, USUAL_PING), seconds(design, TIMEOUT, USUAL_TIMEOUT), disks);
			all.add(target);
			disks.forEach(disk -> byDisk.put(disk.design(), target));
		}
	}

	public static boolean isSupported(Catalog catalog) {
		return catalog.spec(BLOCK, IQN).isPresent();
	}

	private static Effective<Long> seconds(IscsiTarget design, String key, long usual) {
		return Settings.parsed(design, key, text -> Duration.parse(text).millis() / 1000)
				.orElseGet(() -> Effective.byDefault(usual, design, "iscsid.conf"));
	}

	/** In the author's order. */
	public List<EffectiveTarget> all() {
		return Collections.unmodifiableList(all);
	}

	public Optional<EffectiveTarget> of(PlannedDisk disk) {
		return Optional.ofNullable(byDisk.get(disk.design()));
	}

	/** The target of a disk or partition. */
	public Optional<EffectiveTarget> under(String device) {
		return all.isEmpty() ? Optional.empty() : cluster.partitions().common().diskOf(device).flatMap(this::of);
	}

	/** The name under which the targets know a node. */
	public Effective<String> initiator(EffectiveNode node) {
		return Settings.text(node.design(), INITIATOR).orElseGet(() -> {
			String domain = cluster.domain().map(Effective::value).filter(name -> name.contains("."))
					.orElse(cluster.name().value() + ".internal");
			String name = "iqn.2000-01." + String.join(".", List.of(domain.split("\\.")).reversed()) + ":"
					+ node.uname().value().split("\\.")[0];
			return Effective.derived(name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.:-]", "-"), node.design(),
					"the domain and the node's name");
		});
	}

	/** @param key {@link #USER} or {@link #PASSWORD} */
	public Optional<Effective<String>> login(EffectiveTarget target, EffectiveNode node, String key) {
		return Settings.text(node.design(), OF_NODE + key).or(() -> Settings.text(target.design(), key));
	}
}
