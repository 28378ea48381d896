package org.clusterwright.core.runbook.pacemaker;

import java.util.List;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.DrbdChapter;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Software;
import org.clusterwright.core.runbook.Storage;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.pacemaker.Locking;

/** DRBD, LVM and file systems, created by hand while Pacemaker runs only fencing and the lock manager. */
record StorageBuild(RunbookCluster site, DocumentBuilder out) {
	void write() {
		if (site.hasStep(Procedure.LVM_BACKING)) {
			out.chapter("Backing volumes for DRBD");
			out.text("Each node has its own copy of these logical volumes.");
			script(Procedure.LVM_BACKING);
		}
		if (site.hasDrbd()) {
			DrbdChapter.begin(site, out);
			firstStart();
		}
		volumes();
	}

	private void volumes() {
		Storage storage = new Storage(site, out);
		if (!site.cluster().volumes().groups().isEmpty()) {
			storage.lvm();
		}
		if (Locking.locksVolumes(site.cluster())) {
			out.section("Check the lock manager");
			out.text("A shared volume group can only be created while `dlm` and `lvmlockd` are running. Pacemaker started them along with fencing.");
			out.run(site.onAny(), "pcs status resources");
			out.check(site.boxes(), "the locking clone is `Started`");
		}
		if (site.hasStep(Procedure.LVM_CREATE)) {
			storage.plan();
			script(Procedure.LVM_CREATE);
			script(Procedure.LVM_ACTIVATE);
			storage.check();
		}
		if (storage.hasFileSystems()) {
			storage.fileSystems();
		}
	}

	/** The scripts also look after LVM's devices file, so their commands are shown but not offered as an alternative. */
	private void script(String step) {
		site.runEach(out, n -> site.step(n, step).stream().map(s -> "sh steps/" + step).toList());
		site.expectEach(out, "Its main commands", n -> RunbookCluster.lines(site.commands(n, step, "vgcreate ", "lvcreate ")));
	}

	private void firstStart() {
		List<EffectiveNode> nodes = Software.drbdNodes(site);
		out.section("First start");
		out.text("The script brings the resources up, waits for the peers, and skips the initial sync because the disks are empty. Start it everywhere at about the same time.");
		out.warn("This is only for brand-new resources. Skipping the sync corrupts existing data.");
		out.run(site.on(nodes), "sh steps/" + Procedure.DRBD_FIRST_START + "\ndrbdadm status");
		out.text("If a resource stays at `Connecting`, check the replication network and the firewall.");
		out.check(RunbookCluster.boxes(nodes), "every resource shows `disk:UpToDate` and `peer-disk:UpToDate`");
	}
}
