package org.clusterwright.core.runbook;

import static org.clusterwright.core.runbook.Headings.link;
import static org.clusterwright.core.runbook.RunbookCluster.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveVolume;

/** Adding a node or a LUN to a cluster that is in service. */
public record Growth(RunbookCluster site, DocumentBuilder out) {
	static final String ADD_NODE = "Add a node";

	/**
	 * @param outage  why the whole cluster must be restarted for one more node; empty if it need not be
	 * @param prepare what else the stack needs on the new node
	 * @param join    how a running cluster takes in the node
	 */
	public void write(Optional<String> outage, List<String> prepare, List<String> join) {
		if (site.nodes().isEmpty()) {
			return;
		}
		node(outage, prepare, join);
		if (!SharedDisks.devices(site).isEmpty()) {
			lun();
		}
	}

	private void node(Optional<String> outage, List<String> prepare, List<String> join) {
		out.section(ADD_NODE);
		out.text("Keep a node out of the design until it is in the rack: the cluster counts the votes of an absent node and tries to fence it at startup.");
		outage.ifPresentOrElse(why -> out.warn("Plan an outage: " + why + "."),
				() -> out.text("This cluster can grow while it runs. Add one node at a time, so that the running nodes keep quorum until it has joined."));
		List<String> steps = new ArrayList<>();
		steps.add("Add the node and its fence methods to the design, and to the failover domains of the services that it may run."
				+ (site.hasDrbd() ? " Keep each DRBD resource on its current nodes with `between`." : "") + " Resolve any new problems, raise the version, and export.");
		steps.add("On the new machine alone, work through these chapters of the new runbook: " + link(HardwareSetup.TITLE) + ", " + link(Software.TITLE) + ", " + link(BundleChapter.TITLE) + ", "
				+ link(NetworkChapter.TITLE) + " and " + link(Headings.NODE_SETUP) + ". Do not start the cluster there yet, and do not create anything on shared storage.");
		site.cluster().keyFiles().forEach(k -> steps.add("Do not create a new " + RunbookCluster.code(k.path()) + "; copy it from another node with `scp -p`."));
		steps.addAll(prepare);
		site.cluster().volumes().all().stream().filter(v -> v.mount().isPresent() && v.gfs2().filter(g -> g.lockProtocol().value().equals("lock_dlm")).isPresent())
				.forEach(v -> steps.add(journals(v)));
		steps.addAll(outage.isEmpty() ? join
				: List.of(link(Headings.STOP) + ", but leave the machines on. Install the new bundle on every node, then start the cluster on all of them together, as in " + link(Headings.COLD_START) + "."));
		if (site.hasStep(Procedure.MOUNT_POINTS)) {
			steps.add("Once the new node sees the shared volumes, run " + script(Procedure.MOUNT_POINTS) + " there.");
		}
		steps.add("Run its fence tests from the new test plan right away. Until they pass, a failure of that node may hang the cluster.");
		out.items(steps);
	}

	private static String journals(EffectiveVolume volume) {
		return RunbookCluster.code(volume.mount().orElseThrow().point()) + " needs one journal for each node. Count them with "
				+ RichText.value("gfs2_edit -p jindex " + ShellWords.quote(volume.device().value()) + " | grep journal") + ". If there is none to spare, run "
				+ RichText.value("gfs2_jadd -j 1 " + Storage.point(volume)) + " on one node that has it mounted.";
	}

	private void lun() {
		boolean multipath = SharedDisks.isMultipath(site);
		out.section("Add a LUN");
		out.text("Present the LUN to " + site.all() + ", rescan, and note its WWID.");
		out.run(site.onAll(), "for host in /sys/class/scsi_host/*; do echo '- - -' > \"$host/scan\"; done\n" + (multipath ? "multipath -ll" : "cat /proc/partitions"));
		List<String> steps = new ArrayList<>();
		steps.add("Add the disk" + (multipath ? " with its `wwid`" : "") + " and a new volume group to the design, but no service yet. Raise the version, export, and run `sh install.sh --live --keep-going` on "
				+ site.all() + "." + (multipath ? " Then run " + RichText.value(site.system().service("multipathd", "reload")) + " there." : ""));
		if (site.nodes().size() > 1) {
			steps.add("If it left `lvm.conf` unchanged, do this on one node at a time: " + link(Headings.OUT) + ", run `sh install.sh` again, and " + link(Headings.BACK) + ".");
		}
		steps.add("On " + RunbookCluster.code(site.first()) + ", run " + command(Procedure.LVM_CREATE, "the volumes") + " and then " + command(Procedure.FILE_SYSTEMS, "the file systems")
				+ ". Pass the new group's name, so that they leave the groups in use alone.");
		if (site.hasStep(Procedure.LVM_ACTIVATE)) {
			steps.add("On each other node whose bundle has it, run " + RichText.value("sh steps/" + Procedure.LVM_ACTIVATE + " GROUP") + ".");
		}
		steps.add("Add the new volumes to their services, and apply the design as in " + link(Headings.CHANGE) + "."
				+ (site.hasStep(Procedure.MOUNT_POINTS) ? " Run " + script(Procedure.MOUNT_POINTS) + " on each node." : ""));
		out.items(steps);
	}

	/** The present bundle may not have the step yet. */
	private String command(String step, String creates) {
		return site.hasStep(step) ? RichText.value("sh steps/" + step + " GROUP") : "the commands in the new runbook that create " + creates;
	}
}
