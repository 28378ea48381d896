package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.Growth;
import org.clusterwright.core.runbook.DrbdChapter;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.SharedDisks;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.Settings;

/** What is done on purpose: one node out and back, updates, changes, and the whole cluster off. */
final class PlannedWork {
	private final RunbookCluster site;
	private final DocumentBuilder out;

	private PlannedWork(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		new PlannedWork(site, out).write();
	}

	private void write() {
		out.chapter(Headings.PLANNED);
		if (site.nodes().size() > 1) {
			takeOut();
			bringBack();
			update();
		}
		change();
		grow();
		stop();
	}

	private void takeOut() {
		long away = site.cluster().quorum().totalVotes() - site.cluster().quorum().quorum();
		out.section(Headings.OUT);
		out.text("The others carry on. Take out one node at a time" + (away < 1 ? "" : ", and only while the cluster is healthy:"));
		out.run("", (site.cluster().services().all().isEmpty() ? "cman_tool nodes" : "clustat") + (site.hasDrbd() ? "\ncat /proc/drbd" : ""));
		if (site.hasDrbd()) {
			out.text("Every resource must be `UpToDate/UpToDate`. Otherwise this node may have the only good copy: wait.");
		}
		for (EffectiveNode node : site.nodes()) {
			List<EffectiveService> services = Placement.movable(site, node);
			out.run("To move everything off " + RunbookCluster.code(node) + ", on any node:", RunbookCluster.lines(services.stream().map(s -> Clusvcadm.move(s, Placement.nodes(site, s).get(1))).toList()));
		}
		site.runOne(out, "Then stop the node itself", n -> stop(n));
		out.text("`cman_tool nodes` on another node now shows `X` for it, and it will not be fenced. You can reboot it, switch it off and unplug it.");
		out.warn("Never just reboot a node or pull its cables: a node that disappears without leaving the cluster gets fenced.");
	}

	private List<String> stop(EffectiveNode node) {
		List<String> lines = new ArrayList<>();
		if (!site.cluster().services().isEmpty()) {
			lines.add("/etc/init.d/rgmanager stop");
		}
		lines.addAll(StartOrder.stop(site, node, false));
		lines.add("/etc/init.d/cman stop");
		return lines;
	}

	private void bringBack() {
		out.section(Headings.BACK);
		site.runOne(out, "On the node", n -> {
			List<String> lines = new ArrayList<>(List.of("/etc/init.d/cman start", "cman_tool nodes"));
			lines.addAll(StartOrder.start(site, n));
			if (!site.cluster().services().isEmpty()) {
				lines.add("/etc/init.d/rgmanager start");
			}
			return lines;
		});
		if (site.hasDrbd()) {
			out.text("DRBD now resyncs. Do not move anything to the node until every resource is `UpToDate/UpToDate` again:");
			out.run("", "watch cat /proc/drbd");
		}
		for (EffectiveNode node : site.nodes()) {
			out.run("To move services back to " + RunbookCluster.code(node) + ", on any node:", RunbookCluster.lines(Placement.movable(site, node).stream().map(s -> Clusvcadm.move(s, node)).toList()));
		}
	}

	private void update() {
		out.section("Install updates");
		out.text("Update one node at a time, so that the services stay available. Start with [[" + Headings.OUT + "]].");
		DrbdChapter.updateAndReboot(site, out, "yum update");
		out.items(List.of("An update may re-enable services at boot. " + RunbookCluster.script(Procedure.BOOT_SERVICES) + " resets them.",
				"[[" + Headings.BACK + "]], and check that the cluster is healthy before you start on the next."));
		if (!Placement.guests(site).isEmpty()) {
			out.note("A running guest can migrate from an older release to a newer one, but not always back. Update " + site.all() + " within a few days.");
		}
	}

	private void change() {
		out.section(Headings.CHANGE);
		out.text("Change the design, not the files on a node: a manual edit is overwritten by the next bundle or, worse, leaves the nodes inconsistent. Raise the version (it is "
				+ site.cluster().version().value() + " now), export, and unpack the new bundle on " + site.all() + ". In its directory:");
		out.run(site.onAll(), "sh install.sh --live --dry-run | less\nsh install.sh --live");
		out.run(site.nodes().size() == 1 ? "Then:" : "Then once, on any node:", "cman_tool version -r\ncman_tool version");
		out.text("`--live` replaces `cluster.conf` while the cluster runs, but not the files for storage that is in use. Add `--keep-going` to install the rest"
				+ (site.nodes().size() == 1 ? ". " : ", and take the nodes out one by one for those. ")
				+ "Changes to totem, the transport, `two_node`, or the quorum disk's device, timing or heuristics take effect only after the whole cluster has been restarted; the dry run lists them.");
		out.text("After any change to fencing, power or network, repeat that part of the test plan.");
	}

	/** qdiskd reloads its votes, but little else. */
	private void grow() {
		List<String> prepare = SharedDisks.devices(site).isEmpty() ? List.of() : List.of("Check that it sees every LUN" + (site.cluster().quorum().disk().isPresent() ? ", and that `mkqdisk -L` lists the quorum disk." : "."));
		new Growth(site, out).write(outageToGrow(), prepare, List.of("Install and load the new bundle on the running nodes, as in [[" + Headings.CHANGE + "]].",
				"On the new node, continue as in [[" + Headings.BACK + "]]."));
	}

	private Optional<String> outageToGrow() {
		Quorum quorum = site.cluster().quorum();
		if (site.nodes().size() == 1 || quorum.twoNode().value()) {
			return Optional.of("`two_node` changes, which `cman` reads only when it starts");
		}
		if (site.cluster().daemons().value("cman", "transport").filter(t -> t.value().equals("udpu")).isPresent()) {
			return Optional.of("with the `udpu` transport, `cman` reads the list of nodes only when it starts");
		}
		if (quorum.disk().flatMap(d -> Settings.flag(d, "master-wins")).filter(Effective::value).isPresent()) {
			return Optional.of("`master-wins` is only for two nodes, and `qdiskd` reads it only when it starts");
		}
		return Optional.empty();
	}

	private void stop() {
		List<EffectiveService> movable = site.cluster().services().all().stream().filter(s -> Placement.nodes(site, s).size() > 1).toList();
		out.section(Headings.STOP);
		if (!movable.isEmpty()) {
			out.text("Disable the services first, or they will fail over from node to node as you shut down.");
			out.run(site.onAny(), RunbookCluster.lines(movable.stream().map(s -> "clusvcadm -d " + ShellWords.quote(s.id())).toList()));
		}
		if (site.nodes().size() > 1) {
			out.text((movable.isEmpty() ? "Type" : "Then type") + " each line on " + site.all() + " before the next.");
		}
		site.runEach(out, n -> {
			List<String> lines = new ArrayList<>(stop(n));
			lines.add("poweroff");
			return lines;
		});
		out.text("To start it again: [[" + Headings.COLD_START + "]].");
	}
}
