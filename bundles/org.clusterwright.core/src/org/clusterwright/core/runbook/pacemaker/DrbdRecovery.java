package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.Headings.link;
import static org.clusterwright.core.runbook.RunbookCluster.code;
import static org.clusterwright.core.runbook.RunbookCluster.lines;
import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.ReplicaUse;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.ReplicatedResource;

/** Frozen I/O, blocked promotion and split brain under Pacemaker. The commands work with DRBD 8.4 and 9. */
record DrbdRecovery(RunbookCluster site, DocumentBuilder out, Resources resources) {
	static final String UNPROMOTED = "DRBD is not promoted";
	static final String CONSTRAINTS = "pcs constraint location config --full | grep drbd-fence";
	/** With more resources than this, the first stands for all. */
	private static final int WRITTEN_OUT = 4;

	void write() {
		frozen();
		unpromoted();
		split();
	}

	private void frozen() {
		out.section(Headings.FROZEN);
		out.text("DRBD has lost a peer and suspends writes until it is sure that the peer cannot write too.");
		out.run("On the node that hangs:", "drbdadm status\njournalctl -n 500 | grep -E 'drbd|fence-peer'");
		out.items(Stream.of("**If the peer is up,** repair the replication network. I/O resumes as soon as the resources reconnect.",
				site.hasDrbdQuorum() ? "**If the status says** `quorum:no`, bring back a peer. DRBD needs a majority of its nodes." : "",
				"**If the peer is dead,** make sure that it is off, as in " + link(Headings.FENCING) + ". Then let DRBD continue without it:")
				.filter(item -> !item.isEmpty()).toList());
		out.warn("If the peer is still running, this causes a split brain.");
		out.run("On the node that hangs:", "drbdadm resume-io all");
	}

	private void unpromoted() {
		ReplicatedResource example = site.replicated().getFirst();
		String name = quote(example.name().value());
		out.section(UNPROMOTED);
		out.text("Pacemaker does not promote a node whose data may be stale: one whose disk is not `UpToDate`, or that a `drbd-fence-by-handler` constraint excludes.");
		out.run("On that node:", "drbdadm status\n" + CONSTRAINTS);
		out.text("The safe fix is to bring the peer back. DRBD then resyncs and removes the constraint by itself.");
		out.warn("Continue only if the peer is off and cannot be recovered. Whatever was written only there is lost. Never force an `Inconsistent` disk.");
		out.text("Remove any such constraint with `pcs constraint delete ID`. Then declare the local data current, for each resource affected. For " + code(example.name()) + ":");
		out.run("On that node:", "pcs property set maintenance-mode=true\ndrbdadm primary --force " + name + "\ndrbdadm secondary " + name
				+ "\npcs property set maintenance-mode=false\npcs resource cleanup");
	}

	private void split() {
		out.section(Headings.SPLIT);
		out.note(Maintenance.job("split-brain RESOURCE"));
		out.text("Both sides of a resource were written to while they were disconnected, and the log says `Split-Brain detected`. "
				+ "You must choose whose changes to discard. Decide per resource, and keep the side that was really in use.");
		new ReplicaUse(site).table(out);
		out.warn("If in doubt, back up the losing side first; its changes cannot be recovered. Do not move anything between the nodes until DRBD is back in sync.");
		boolean many = site.replicated().size() > WRITTEN_OUT;
		site.replicated().stream().limit(many ? 1 : WRITTEN_OUT).forEach(this::heal);
		if (many) {
			out.text("Recover the other resources the same way.");
		}
	}

	private void heal(ReplicatedResource resource) {
		ReplicaUse use = new ReplicaUse(site);
		String name = quote(resource.name().value());
		List<EffectiveVolume> shared = use.groups(resource).stream().flatMap(g -> g.volumes().stream()).filter(v -> v.gfs2().isPresent()).toList();
		String users = Stream.concat(resources.services().stream().filter(s -> site.cluster().storageStart().replicasOf(s).contains(resource)).map(resources::id),
				shared.stream().flatMap(v -> resources.mount(v).stream())).collect(Collectors.joining(" "));
		out.text("**" + RichText.plain(resource.name().value()) + "**");
		if (!users.isEmpty()) {
			// Otherwise the ban below would live-migrate a guest onto the other, different copy of its disk.
			out.run("Stop everything that uses it. On any node:", "pcs resource disable " + users + " --wait");
		}
		String ban = resources.clone(resource).map(c -> "pcs resource ban " + c + " \"$(crm_node -n)\" --promoted --wait\n").orElse("");
		out.run("On the node that loses its changes:", ban + "drbdadm disconnect " + name + "\ndrbdadm secondary " + name + "\ndrbdadm connect --discard-my-data " + name);
		out.run("On the node whose data is kept:", "drbdadm adjust " + name + "\nwatch drbdadm status " + name);
		List<String> back = new ArrayList<>();
		resources.clone(resource).ifPresent(c -> back.add("pcs resource clear " + c + " --wait"));
		shared.forEach(v -> back.add("fsck.gfs2 -y " + quote(v.device().value())));
		if (!users.isEmpty()) {
			back.add("pcs resource enable " + users);
		}
		out.run("When all disks are `UpToDate`, on the same node:", lines(back));
	}
}
