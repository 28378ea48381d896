package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.guard.CopyCondition;
import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.NoBlankCopy;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.RunTogether;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.text.WordList;

/** Has DRBD attach backing disks, but never one with the metadata of another. */
public final class AttachCopy {
	/** The calls of drbdadm_adjust.c that leave the disk and the role alone, in DRBD 8.4 and 9. */
	private static final String PEER_CALLS = "/^(disconnect|connect|new-peer|new-path|del-path|.*-options)$/";

	private AttachCopy() {
	}

	/** Starts resources on all their nodes. If no copy has data, the step script declares them equal. */
	public static void forFirstTime(StepBuilder step, List<ReplicatedResource> resources, List<EffectiveNode> nodes) {
		List<CopyDisk> disks = resources.stream().flatMap(resource -> CopyDisk.of(resource).stream()).toList();
		List<String> names = resources.stream().map(resource -> resource.name().value()).toList();
		step.aboutReplicas(names).requires(new CopyCondition("Pacemaker does not manage " + WordList.of(names), disks,
				(disk, storage) -> Optional.of("Pacemaker now manages " + disk.resourceName() + ". Plan again.")
						.filter(_ -> storage.apply(disk.node()).managesDrbd(disk.resourceName()))));
		requireOwnMetadata(step, disks, false);
		Map<String, String> commands = new LinkedHashMap<>();
		for (EffectiveNode node : nodes) {
			List<String> here = resources.stream().filter(resource -> resource.isOn(node))
					.map(resource -> resource.name().value()).toList();
			if (!here.isEmpty()) {
				commands.put(node.name().value(), ShellLines.script(Procedure.DRBD_FIRST_START, here));
			}
		}
		step.add(new RunTogether(Risk.DATA, commands, Effect.NONE));
	}

	/** Attaches a node's new disks, and starts the resource there if it is down. */
	public static void toBeFilled(StepBuilder step, ReplicatedResource resource, EffectiveNode node) {
		String name = resource.name().value();
		requireOwnMetadata(step, CopyDisk.on(resource, node), true);
		step.aboutReplicas(List.of(name)).run(Risk.DATA, List.of(node.name().value()), "modprobe drbd",
				"drbdadm adjust " + quote(name));
	}

	/** Has Pacemaker try these primitives again, which it may have given up while the node had no metadata. */
	public static void byPacemaker(StepBuilder step, ReplicatedResource resource, EffectiveNode node,
			List<String> primitives) {
		requireOwnMetadata(step, CopyDisk.on(resource, node), true);
		primitives.forEach(id -> step.run(Risk.SERVICES, List.of(node.name().value()),
				"crm_resource --cleanup --resource " + quote(id) + " --node " + quote(node.uname().value())));
	}

	/** For an act after which Pacemaker starts DRBD on a node. */
	static void guardStart(PredictedCluster forecast, StepBuilder step, String name) {
		Draft draft = forecast.draft();
		if (draft.state().node(name).filter(node -> !(node.answer(NodeStorage.BACKING) instanceof Fact.Absent))
				.isPresent()) {
			step.requires(new NoBlankCopy(name));
			// An apply may discard the metadata in an earlier step.
			if (forecast.live().isAsFound()) {
				draft.check(new NoBlankCopy(name));
			}
		}
	}

	/** The same for the nodes where an edit of the CIB starts it. */
	static void guardStarts(Impact impact, StepBuilder step) {
		Draft draft = impact.forecast().draft();
		Set<String> drbd = DrbdCopies.agents(impact.outcome().after()).keySet();
		List<String> unames = impact.outcome().changes().stream().filter(change -> drbd.contains(change.resource()))
				.flatMap(change -> change.to().stream()).toList();
		draft.state().nodes().stream().filter(node -> unames.contains(draft.uname(node)))
				.forEach(node -> guardStart(impact.forecast(), step, node.name()));
	}

	/** Commands that give a running resource its new options. They fail rather than attach or connect it. */
	public static List<String> adjustOnlyOptions(String resource) {
		List<String> commands = new ArrayList<>(adjustOnly(resource, "/-options$/", "interrupt or start"));
		commands.add(commands.getFirst());
		commands.add(ShellLines.require("[ -z \"$calls\" ]", resource + " still differs from its files"));
		return commands;
	}

	/** Commands that give a running resource its new peers and options. They fail rather than attach it. */
	public static List<String> adjustOnlyPeers(String resource) {
		return adjustOnly(resource, PEER_CALLS, "interrupt");
	}

	/** The dry run's arguments are never printed: they may hold a shared secret. */
	private static List<String> adjustOnly(String resource, String allowed, String harm) {
		return List.of("calls=$(drbdadm -d adjust " + quote(resource) + ")",
				ShellLines.require("! echo \"$calls\" | awk 'NF && $2 !~ " + allowed + " { print $2 }' | grep .",
						resource + " needs these calls, which would " + harm + " it; it was not adjusted"),
				"drbdadm adjust " + quote(resource));
	}

	/** Internal metadata goes with its disk. */
	private static void requireOwnMetadata(StepBuilder step, List<CopyDisk> disks, boolean mayBeNew) {
		if (disks.stream().anyMatch(CopyDisk::isExternal)) {
			step.requires(new CopyCondition("no new disk has the DRBD metadata of an old one", disks,
					(disk, nodes) -> Optional.of(disk + " is not the disk that the metadata of " + disk.resourceName()
							+ " describes. Apply again to fill it.").filter(
									_ -> disk.hasVoidMetadata(nodes, mayBeNew))));
		}
	}
}
