package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.clusterwright.apply.act.AttachCopy;
import org.clusterwright.apply.guard.AwaitSync;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.text.WordList;

/**
 * The commands that give a DRBD resource other hosts. A copy that stays is primary throughout, and DRBD never makes a
 * primary the target of a resync. No command runs on the host that is gone.
 */
record DrbdMoveWork(StorageSite site, DrbdMove move) {
	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private String name() {
		return quote(move.name());
	}

	private String events() {
		return "drbdsetup events2 --now " + name();
	}

	/** Pacemaker has stopped the resource on the host that is gone, and the others still have their old files. */
	void addRelease(Draft draft) {
		for (String gone : move.gone()) {
			List<ReplicaHost> knowing = move.staying().stream()
					.filter(host -> site.on(host.node()).drbd().hosts(move.name()).containsKey(gone)).toList();
			if (knowing.isEmpty()) {
				continue;
			}
			boolean hasPeerIds = site.cluster().replication().dialect().hasMesh();
			String peer = " conn-name:" + (hasPeerIds ? gone : "peer") + " ";
			String old = DrbdMove.shortName(gone);
			StepBuilder step = draft.step(StepKind.DRBD_COPIES, "Give up the copy of " + move.name() + " on " + old)
					.aboutReplicas(List.of(move.name())).because(move.resource().design())
					.note("The disk of " + old + " is left as it is.")
					.irreversible("giving up the copy of " + move.name() + " on " + old);
			step.await(DrbdMove.names(knowing), "now=$(" + events() + ") && ! echo \"$now\" | grep -F "
					+ quote(peer + "connection:Connected") + " && echo \"$now\" | grep -F ' role:Primary'",
					move.name() + " is primary, and " + old + " is disconnected", PATIENCE);
			step.require(DrbdMove.names(knowing.stream().filter(host -> !host.isDiskless()).toList()), isUpToDate(),
					"Its copy of " + move.name() + " is not up to date, so that of " + old + " is still needed.");
			if (!move.coming().isEmpty()) {
				step.add(Marks.set(DrbdMove.names(move.coming()), CopyMarks.move(move.resource())));
			}
			// DRBD 9 keeps a bitmap for each peer, and the new one needs that of the old.
			for (ReplicaHost host : hasPeerIds ? knowing : List.<ReplicaHost>of()) {
				String connection = quote(move.name() + ":" + gone);
				step.run(Risk.DATA, DrbdMove.names(List.of(host)), "now=$(" + events() + ")\n"
						+ "! echo \"$now\" | grep -Fq " + quote(peer) + " || drbdadm del-peer " + connection
						+ (host.isDiskless() ? "" : "\ndrbdadm forget-peer " + connection));
			}
		}
	}

	private String isUpToDate() {
		return "disks=$(" + events() + " | grep '^exists device ') && ! echo \"$disks\" | grep -v ' disk:UpToDate'";
	}

	/** All hosts have the new files, and the new one has its metadata. Pacemaker does not run the resource there. */
	void planSync() {
		Origin origin = move.resource().name().origin();
		String coming = WordList.of(DrbdMove.names(move.coming()));
		move.coming().forEach(host -> site.changes().addAct("Start the DRBD resource " + move.name() + " on " + coming,
				Kind.PLAIN, origin, step -> AttachCopy.toBeFilled(step, move.resource(), host.node())));
		for (ReplicaHost host : move.staying()) {
			site.changes().add("Give " + move.name() + " its new peers on " + StorageSite.name(host.node()), Kind.PLAIN,
					origin, List.of(host.node()), _ -> connect(host));
		}
		if (move.coming().isEmpty()) {
			return;
		}
		List<String> nodes = DrbdMove.names(move.resource().hosts());
		site.changes()
				.add("Check that " + coming + " is connected to " + move.name(), origin, new ShellActions.Await(nodes,
				"peers=$(" + events() + " | grep '^exists connection ') && ! echo \"$peers\" "
						+ "| grep -v ' connection:Connected'", move.name() + " is connected", PATIENCE));
		site.changes().add("Copy the data of " + move.name() + " to " + coming, origin,
				AwaitSync.of(nodes, move.resource()));
		site.note("Until " + coming + " has all the data of " + move.name() + ", what uses it cannot fail over there"
				+ (move.staying().size() == 1 ? ", and only " + StorageSite.names(DrbdMove.nodes(move.staying()))
						+ " has a current copy. Make a backup first." : "."));
		site.note("A service that prefers " + coming + " and fails back moves there after the last step.");
	}

	private List<String> connect(ReplicaHost host) {
		List<String> commands = new ArrayList<>();
		commands.add(ShellLines.require(events() + " | grep -Fq ' role:Primary'", move.name() + " has no primary"));
		if (!host.isDiskless()) {
			commands.add(ShellLines.require(isUpToDate(), "this copy of " + move.name() + " is not up to date"));
		}
		commands.addAll(AttachCopy.adjustOnlyPeers(move.name()));
		return commands;
	}
}
