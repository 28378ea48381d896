package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.DrbdChapter;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.ReplicaUse;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Storage;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Volumes;

/** DRBD that waits for its peer to be fenced, and DRBD whose sides have gone apart. Commands of DRBD 8.3. */
final class DrbdTrouble {
	static final String REFUSED = "DRBD refuses to become primary";
	/** More are described by the first. */
	private static final int WRITTEN_OUT = 4;

	private final RunbookCluster site;
	private final DocumentBuilder out;
	private final ReplicaUse use;
	private final List<ReplicatedResource> resources;

	private DrbdTrouble(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
		this.use = new ReplicaUse(site);
		this.resources = site.replicated();
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		if (site.hasDrbd()) {
			DrbdTrouble trouble = new DrbdTrouble(site, out);
			if (site.hasHandler()) {
				trouble.frozen();
			}
			if (refuses(site)) {
				trouble.refused();
			}
			trouble.split();
		}
	}

	private void frozen() {
		out.section(Headings.FROZEN);
		out.text("DRBD has lost its peer and could not get it fenced, so it has suspended all writes. `/proc/drbd` shows `s-----` in place of `r-----`, and programs hang. " + Emergency.handler()
				+ " logs the reason:");
		out.run("On the node that hangs:", "cat /proc/drbd\ngrep obliterate-peer /var/log/messages | tail -n 20");
		out.items(List.of("**If the peer is up,** repair the replication network. I/O resumes as soon as the resources reconnect.",
				"**If the peer is dead,** make sure that it is off, as in [[" + Headings.FENCING + "]]. Then let DRBD continue without it:"));
		site.runOne(out, "On the node that hangs", n -> on(n).isEmpty() ? List.of() : List.of("drbdadm resume-io " + DrbdChapter.names(on(n))));
		out.warn("If the peer is still running, this causes a split brain.");
	}

	/** Whether a service must make a node primary, which DRBD does only when the peer is fenced. */
	static boolean refuses(RunbookCluster site) {
		return site.hasHandler() && !promoted(site).isEmpty();
	}

	private static List<ReplicatedResource> promoted(RunbookCluster site) {
		return site.cluster().replication().resources().stream().filter(r -> !r.volumes().isEmpty() && !site.cluster().replication().isDualPrimary(r)).toList();
	}

	/** resume-io helps a primary only. Before it makes a secondary one, DRBD calls the handler, whatever fence_ack_manual has told the cluster. */
	private void refused() {
		List<ReplicatedResource> waiting = promoted(site);
		out.section(REFUSED);
		out.text("A service does not start on the surviving node, and the log says `Refusing to be Primary while peer is not outdated`. DRBD must fence the peer before it takes over, but the fence device does not "
				+ "answer. `fence_ack_manual` does not help here: it tells the cluster, not DRBD.");
		out.text("Make sure that the peer is off, as in [[" + Headings.FENCING + "]]. Then force this node to become primary, and start the service:");
		List<String> lines = new ArrayList<>(List.of("drbdadm -- --overwrite-data-of-peer primary " + DrbdChapter.names(waiting)));
		waiting.stream().flatMap(r -> use.users(r).stream()).distinct().forEach(s -> lines.add("clusvcadm -e " + ShellWords.quote(s.id())));
		out.run("On the surviving node:", RunbookCluster.lines(lines));
		out.warn("If the peer is still running, this causes a split brain. If this node was down when the peer failed, its data is stale: bring the peer back instead.");
	}

	private List<ReplicatedResource> on(EffectiveNode node) {
		return resources.stream().filter(r -> r.isOn(node)).toList();
	}

	private void split() {
		out.section(Headings.SPLIT);
		out.text("Both sides of a resource were written to while they were disconnected. The log says `Split-Brain detected`, and `/proc/drbd` shows `StandAlone`. You must choose whose changes to discard. "
				+ "Decide per resource, and keep the side that was really in use.");
		use.table(out);
		out.text("If in doubt, back up the losing side first; its changes cannot be recovered." + (Placement.guests(site).isEmpty() ? ""
				: " Guests that run on the losing side must be stopped first, with `clusvcadm -d`."));
		resources.stream().limit(resources.size() > WRITTEN_OUT ? 1 : WRITTEN_OUT).forEach(this::heal);
		if (resources.size() > WRITTEN_OUT) {
			out.text("Recover the other resources the same way, using the names and groups from the table.");
		}
	}

	/** The losing side lets go of the device, follows the other, and takes it up again. */
	private void heal(ReplicatedResource resource) {
		List<EffectiveNode> hosts = resource.hosts().stream().map(ReplicaHost::node).toList();
		Optional<EffectiveNode> keep = use.preferred(resource);
		Optional<EffectiveNode> lose = keep.flatMap(k -> hosts.stream().filter(n -> n != k).findFirst());
		String name = ShellWords.quote(resource.name().value());
		String loser = lose.map(n -> "On " + RunbookCluster.code(n) + ", which loses its changes:").orElse("On the node that loses its changes:");
		String keeper = keep.map(RunbookCluster::on).orElse("On the node whose data is kept:");
		List<EffectiveVolume> shared = use.groups(resource).stream().flatMap(g -> g.volumes().stream()).filter(v -> v.gfs2().isPresent() && v.mount().isPresent()).toList();
		List<EffectiveService> owners = owners(shared);
		out.text("**" + RichText.plain(resource.name().value()) + keep.map(k -> ", keeping the data of " + RunbookCluster.plain(k)).orElse("") + "**"
				+ (shared.isEmpty() ? "" : ". Both sides had the file system mounted, so unmount it on both first."));
		if (!shared.isEmpty()) {
			List<String> lines = new ArrayList<>(owners.stream().map(s -> "clusvcadm -Z " + ShellWords.quote(s.id())).toList());
			out.run("On any node, so that `rgmanager` does not interfere:", RunbookCluster.lines(lines));
			out.run(site.on(hosts), RunbookCluster.lines(shared.stream().map(v -> "umount " + ShellWords.quote(v.mount().orElseThrow().point().value())).toList()));
		}
		boolean dual = site.cluster().replication().isDualPrimary(resource);
		List<String> services = dual ? List.of() : use.users(resource).stream().map(s -> ShellWords.quote(s.id())).toList();
		if (!services.isEmpty()) {
			out.run("If `clustat` shows its service on the node that loses its changes, stop the service first:", RunbookCluster.lines(services.stream().map(s -> "clusvcadm -d " + s).toList()));
		}
		List<String> release = new ArrayList<>(use.groups(resource).stream().map(g -> "vgchange -a ln " + ShellWords.quote(g.name().value())).toList());
		release.add("drbdadm secondary " + name);
		// While it looks for its peer, DRBD refuses to connect a second time.
		release.add("drbdadm disconnect " + name);
		release.add("drbdadm -- --discard-my-data connect " + name);
		out.run(loser, RunbookCluster.lines(release));
		out.run(keeper, "drbdadm connect " + name + "    # not needed if it is in WFConnection\nwatch cat /proc/drbd");
		if (dual) {
			List<String> back = new ArrayList<>(List.of("drbdadm primary " + name));
			use.groups(resource).forEach(g -> back.add("vgchange -a ly " + ShellWords.quote(g.name().value())));
			out.run("When it says `UpToDate/UpToDate`, on the node that lost its changes:", RunbookCluster.lines(back));
		}
		if (!services.isEmpty()) {
			out.run("When it says `UpToDate/UpToDate`, start the service again if you stopped it:", RunbookCluster.lines(services.stream().map(s -> "clusvcadm -e " + s).toList()));
		}
		if (!shared.isEmpty()) {
			out.run("On one node, while it is unmounted everywhere:", RunbookCluster.lines(shared.stream().map(v -> "fsck.gfs2 -y " + ShellWords.quote(v.device().value())).toList()));
			out.run(site.on(hosts), RunbookCluster.lines(shared.stream().map(Storage::mountCommand).toList()));
			out.run(site.onAny(), RunbookCluster.lines(owners.stream().map(s -> "clusvcadm -U " + ShellWords.quote(s.id())).toList()));
		}
	}

	/** The services that mount one of these file systems. */
	private List<EffectiveService> owners(List<EffectiveVolume> volumes) {
		List<String> names = volumes.stream().map(Volumes::fileSystemName).toList();
		return site.cluster().services().all().stream().filter(s -> s.all().stream().anyMatch(r -> names.contains(r.name().value()))).toList();
	}
}
