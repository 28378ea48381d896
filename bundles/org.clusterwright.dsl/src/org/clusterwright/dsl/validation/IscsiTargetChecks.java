package org.clusterwright.dsl.validation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AddressOwners.Owner;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Partitions;
import org.clusterwright.model.effective.Portal;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** The targets that the nodes log in to, and the disks on them. */
public class IscsiTargetChecks extends DslChecks {
	/** The keys of a node record that come from the parameters, or that the login decides. */
	private static final Pattern OWN_KEYS = Pattern.compile("node\\.(name|startup|tpgt|session\\.auth\\.(authmethod"
			+ "|(username|password)(_in)?)|session\\.timeo\\.replacement_timeout"
			+ "|conn\\[0]\\.(address|port|startup|timeo\\.noop_out_.*))");

	@Check
	public void targetIsUsable(IscsiTarget design) {
		if (design.getName() == null) {
			return;
		}
		EffectiveCluster cluster = effective(design);
		if (!IscsiTargets.isSupported(cluster.catalog())) {
			report(Code.ISCSI_INVALID, design, Literals.NAMED__NAME, "The login to iSCSI targets is not generated for "
					+ cluster.stack().name() + "; remove this, and set it up on the nodes");
			return;
		}
		EffectiveTarget target = cluster.iscsi().all().stream().filter(one -> one.design() == design).findFirst()
				.orElseThrow();
		require(design, target.iqn().isPresent(), "its name: add 'target iqn.…'");
		require(design, Settings.find(design, IscsiTargets.PORTALS).isPresent(), "its addresses: add 'portals'");
		target.iqn().flatMap(iqn -> cluster.iscsi().all().stream().takeWhile(other -> other != target)
				.filter(other -> other.iqn().filter(same -> same.value().equalsIgnoreCase(iqn.value())).isPresent())
				.findFirst()).ifPresent(other -> invalid(target.iqn().get(), "'" + other.name()
						+ "' is the same target; list all of its portals there"));
		portals(cluster, design);
		logins(cluster, target);
		for (Parameter option : Parameter.options(design)) {
			if (OWN_KEYS.matcher(option.key()).matches()) {
				invalid(option.value(), option.key() + " follows from the target's parameters; set it there");
			} else if (!option.key().matches("(node|iface)\\.[\\w.\\[\\]]+")) {
				invalid(option.value(), "An option of a target is a key of iscsid.conf, such as node.session.cmds_max");
			}
		}
	}

	private void require(IscsiTarget design, boolean isThere, String what) {
		if (!isThere) {
			report(Code.ISCSI_INCOMPLETE, design, Literals.NAMED__NAME, design.getName(), what);
		}
	}

	private void invalid(Effective<?> value, String why) {
		reportOrigin(Code.ISCSI_INVALID, value.origin(), why);
	}

	private void portals(EffectiveCluster cluster, IscsiTarget design) {
		Set<Portal> seen = new HashSet<>();
		for (Effective<String> text : Settings.list(design, IscsiTargets.PORTALS)) {
			Optional<Portal> portal = Portal.read(text.value());
			if (portal.isEmpty()) {
				invalid(text, "'" + text.value() + "' is not a portal; write an IP address, or ADDRESS:PORT");
			} else if (!seen.add(portal.get())) {
				invalid(text, "The portal " + portal.get() + " is listed twice");
			} else if (cluster.services().floatingAddresses().containsValue(portal.get().address())
					|| cluster.addressOwners().of(portal.get().address().toString()).flatMap(Owner::node).isPresent()) {
				invalid(text, portal.get().address() + " belongs to this cluster, which starts only after the login; "
						+ "name a target outside it");
			}
		}
	}

	private void logins(EffectiveCluster cluster, EffectiveTarget target) {
		IscsiTarget design = target.design();
		Set<List<Boolean>> halves = new HashSet<>();
		for (EffectiveNode node : cluster.nodes()) {
			halves.add(Stream.of(IscsiTargets.USER, IscsiTargets.PASSWORD)
					.map(key -> cluster.iscsi().login(target, node, key).isPresent()).toList());
		}
		require(design, !halves.contains(List.of(true, false)), "a password for its user: add 'password secret chap'");
		require(design, !halves.contains(List.of(false, true)), "a user for its password: add 'username'");
		boolean hasUser = Settings.find(design, IscsiTargets.MUTUAL + IscsiTargets.USER).isPresent();
		boolean hasPassword = Settings.find(design, IscsiTargets.MUTUAL + IscsiTargets.PASSWORD).isPresent();
		require(design, hasUser == hasPassword && !(hasUser && halves.contains(List.of(false, false))),
				"'username', 'password', 'mutual-username' and 'mutual-password' for mutual CHAP");
	}

	@Check
	public void diskIsFound(Disk disk) {
		if (disk.getTarget() == null || disk.getTarget().eIsProxy() || disk.getName() == null) {
			return;
		}
		boolean isMultipath = DeviceNames.mapName(disk.getName()).isPresent();
		String why = "";
		if (disk.eContainer() instanceof Node || Settings.flag(disk, "shared").filter(on -> !on.value()).isPresent()) {
			why = "All nodes see a disk on an iSCSI target; define it outside the nodes, without 'shared no'";
		} else if (!isMultipath && Settings.list(disk.getTarget(), IscsiTargets.PORTALS).size() > 1) {
			why = "With several portals, only multipath makes one disk of a LUN; name it mapper/NAME, and set its wwid";
		} else if (!isMultipath && !Partitions.devicePath(disk.getName()).startsWith("/dev/disk/by-")) {
			why = "A LUN may get another name at each login; use its name in disk/by-id, or mapper/NAME with a wwid";
		} else if (Statements.all(disk, Partition.class).stream()
				.anyMatch(partition -> partition.getMountPoint() != null || partition.isSwap())) {
			why = "A node boots before it logs in; mount what is on this disk in a service";
		}
		if (!why.isEmpty()) {
			report(Code.ISCSI_INVALID, disk, Literals.NAMED__NAME, why);
		}
	}

	@Check
	public void nodesCanBeToldApart(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Map<String, EffectiveNode> named = new HashMap<>();
		for (EffectiveNode node : cluster.iscsi().all().isEmpty() ? List.<EffectiveNode>of() : cluster.nodes()) {
			Effective<String> name = cluster.iscsi().initiator(node);
			EffectiveNode other = named.putIfAbsent(name.value().toLowerCase(Locale.ROOT), node);
			if (other != null) {
				invalid(name, other.name().value() + " has the same initiator name, so each login would end the "
						+ "other's session; give " + node.name().value() + " an 'initiator' of its own");
			}
		}
	}

	@Check
	public void nameIsWrittenOnce(Raw raw) {
		if ("/etc/iscsi/initiatorname.iscsi".equals(raw.getPath()) && !effective(raw).iscsi().all().isEmpty()) {
			report(Code.ISCSI_INVALID, raw, Literals.RAW__PATH, "This file is generated; set 'initiator' in each node");
		}
	}
}
