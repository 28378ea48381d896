package org.clusterwright.core.editing.migrate;

import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.migrate.MigrationNote.Kind;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** From cman and rgmanager to corosync 3 and Pacemaker. */
final class LeavingRhcs3 implements Departure {
	@Override
	public void translate(Cluster design, Notes notes) {
		Quorum quorum = Stacks.effective(design).quorum();
		Statements.section(design, "cman").ifPresent(cman -> {
			move(cman, "port", "totem", notes);
			move(cman, "keyfile", "totem", notes);
			// Otherwise the number is 1 or includes the quorum disk, and would be wrong for votequorum.
			if (!quorum.twoNode().value() && quorum.disk().isEmpty()) {
				move(cman, "expected-votes", "votequorum", notes);
			}
			if (cman.getStatements().isEmpty() && !Regions.hasComment(cman)) {
				design.getStatements().remove(cman);
			}
		});
	}

	private static void move(Section from, String key, String to, Notes notes) {
		Cluster design = (Cluster) from.eContainer();
		Settings.find(from, key).filter(s -> Statements.section(design, to).flatMap(t -> Settings.find(t, key)).isEmpty()).ifPresent(setting -> {
			notes.add(Kind.EDIT, setting, key, "Moves to the " + to + " section.");
			Parameters.set(Parameters.section(design, to), key, List.copyOf(EcoreUtil.copyAll(setting.getValues())));
			Parameters.unset(from, key);
		});
	}

	@Override
	public void explain(EffectiveCluster before, EffectiveCluster after, Notes notes) {
		notes.add(Kind.GAIN, before.design(), "security updates", "Regular updates for EL6 ended in November 2020.");
		notes.add(Kind.CHANGE, before.design(), "commands",
				"'pcs status' replaces clustat, 'pcs resource' replaces clusvcadm, and 'pcs stonith confirm' replaces fence_ack_manual. Update your monitoring and scripts.");
		membership(before, after, notes);
		fencing(before, notes);
		storage(before, after, notes);
		before.services().domains().stream().filter(d -> d.design() instanceof FailoverDomain && d.members().size() > 1).forEach(d -> notes.add(Kind.CHANGE, d.design(),
				"failover-domain " + d.name().value(), "Becomes location constraints" + (d.noFailback().value() ? ", with resource-stickiness for no-failback." : ".")));
		before.services().all().forEach(s -> service(s, before, after, notes));
	}

	private static void membership(EffectiveCluster before, EffectiveCluster after, Notes notes) {
		if (after.quorum().twoNode().value()) {
			notes.add(Kind.DECISION, before.quorum().twoNode().origin().element(), "cold start with one node",
					"After a full outage, cman fenced the missing node and carried on. Now a lone node waits until someone runs 'pcs quorum unblock'. "
							+ "If it must start unattended, add a quorum device: 'qdevice { host ... }'.");
		}
		EObject network = before.networks().clusterNetwork().<EObject>map(EffectiveNetwork::design).orElse(before.design());
		before.quorum().multicast().ifPresent(m -> notes.add(Kind.GAIN, network, "no multicast",
				"Cluster traffic is unicast, so " + m.value() + " and the switches' IGMP settings no longer matter."));
	}

	private static void fencing(EffectiveCluster before, Notes notes) {
		for (FenceDevice device : Statements.all(before.design(), FenceDevice.class)) {
			notes.add(Kind.GAIN, device, "fence-device " + device.getName(), "Pacemaker monitors it, so a dead device or a wrong password shows up before you need it.");
		}
		for (EffectiveNode node : before.nodes()) {
			List<EffectiveFenceMethod> methods = before.fencing().methods(node);
			if (methods.size() > 1) {
				notes.add(Kind.CHANGE, methods.getFirst().design(), "fence methods of " + node.name().value(), "They become fencing levels, tried in the same order.");
			}
		}
	}

	private static void storage(EffectiveCluster before, EffectiveCluster after, Notes notes) {
		before.replication().design().filter(d -> before.replication().usesFencePeerScript()).ifPresent(d -> notes.add(Kind.CHANGE, d, "DRBD fencing",
				"obliterate-peer.sh fenced a lost peer at once. DRBD's own handler replaces it, and adds a constraint that keeps the peer from being promoted."));
		for (EffectiveVolumeGroup group : before.volumes().groups()) {
			String topic = "volume-group " + group.name().value();
			if (group.clustered().value() && after.volumes().groups().stream().anyMatch(g -> g.name().value().equals(group.name().value()) && !g.clustered().value())) {
				notes.add(Kind.CHANGE, group.design(), topic, "A system ID replaces clvmd, because only one service uses the group. To use lvmlockd instead, set 'clustered yes'.");
			} else if (group.clustered().value()) {
				notes.add(Kind.CHANGE, group.design(), topic, "lvmlockd replaces clvmd. The group is created with 'vgcreate --shared'.");
			} else if (before.lvmConfiguration().failsOver(group)) {
				notes.add(Kind.GAIN, group.design(), topic, "A system ID replaces tags and volume_list, so the initramfs no longer has to match lvm.conf.");
			}
		}
		before.volumes().shared().filter(v -> !after.guests().all().isEmpty() && !after.replication().resources().isEmpty()).ifPresent(v -> notes.add(Kind.DECISION, v.design(),
				"GFS2", "It still works. But if it only holds the guests' definitions, one DRBD resource per guest is simpler: no dlm, lvmlockd or GFS2."));
	}

	private static void service(EffectiveService service, EffectiveCluster before, EffectiveCluster after, Notes notes) {
		String topic = service.id().replace(':', ' ');
		if (service.isVm()) {
			notes.add(Kind.GAIN, service.design(), topic, "Becomes a VirtualDomain resource, which waits for its storage before it starts.");
		} else if (after.services().all().stream().filter(s -> s.id().equals(service.id())).allMatch(s -> CibTree.resourceId(after, s).isEmpty())) {
			notes.add(Kind.CHANGE, service.design(), topic, "No longer needed: Pacemaker starts the storage on every node by itself. "
					+ "If you delete it, also remove 'autostart no' from whatever waited for it.");
		} else {
			notes.add(Kind.CHANGE, service.design(), topic, "Becomes a resource group. A failure restarts the failed resource and those after it; a failed stop fences the node.");
			String programs = before.servicePrograms().of(service).stream().map(u -> u.program().script()).distinct().collect(Collectors.joining(", "));
			if (!programs.isEmpty()) {
				notes.add(Kind.DECISION, service.design(), topic, "The new system has much newer versions of " + programs
						+ ". Port their configuration, check the paths in the design, and move any database with a dump and restore.");
			}
		}
	}

	@Override
	public String disable(EffectiveService service) {
		return "clusvcadm -d " + ShellWords.quote(service.id());
	}
}
