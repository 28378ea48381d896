package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Storage;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveVolume;

/** LVM and file systems with clvmd, tags and init scripts. */
record El6Storage(RunbookCluster site, DocumentBuilder out, Storage storage) {
	void write() {
		if (!site.cluster().volumes().groups().isEmpty()) {
			storage.lvm();
		}
		if (storage.groups().stream().anyMatch(site.cluster().lvmConfiguration()::failsOver)) {
			failover();
		}
		if (!storage.groups().isEmpty()) {
			start();
			storage.plan();
			storage.createByHand();
			storage.check();
		}
		if (storage.hasFileSystems()) {
			storage.fileSystems();
			owner();
		}
	}

	private void failover() {
		out.section("Rebuild the initramfs");
		out.text("`rgmanager` moves " + RunbookCluster.listed(storage.groups().stream().filter(site.cluster().lvmConfiguration()::failsOver).map(g -> RunbookCluster.code(g.name())).toList())
				+ " from node to node and tags it with the name of its owner. `activation/volume_list` keeps every other node from activating it. At boot, LVM reads the copy of `lvm.conf` in the initramfs. "
				+ "`rgmanager` refuses to start the service while the initramfs is older than `lvm.conf`, so rebuild it whenever you change that file:");
		out.run(site.onAll(), "lvm dumpconfig activation/volume_list\ndracut -f");
		site.expectEach(out, "`volume_list`", n -> site.cluster().lvmConfiguration().parameters(n).stream().filter(p -> p.path().equals("activation/volume_list"))
				.map(p -> p.values().value().stream().map(v -> "\"" + v + "\"").collect(Collectors.joining(", ", "volume_list=[", "]\n"))).collect(Collectors.joining()));
		out.warn("Every volume group that the node needs at boot must be in this list, or the node does not boot.");
	}

	private void start() {
		List<String> order = new ArrayList<>();
		if (storage.clustered()) {
			order.add("cman");
		}
		if (site.hasDrbd()) {
			order.add("drbd");
		}
		if (storage.clustered()) {
			order.add("clvmd");
		}
		if (order.isEmpty()) {
			return;
		}
		out.section("Start the prerequisites");
		out.text((site.nodes().size() == 1 ? "In this order" : "Run each line on " + site.all() + " before the next") + (storage.clustered() ? ". `cman` may still be running." : "."));
		out.run(site.onAll(), RunbookCluster.lines(order.stream().map(s -> "/etc/init.d/" + s + " start" + (s.equals("drbd") ? "\ncat /proc/drbd" : "")).toList()));
		if (site.hasDrbd()) {
			boolean dual = site.cluster().replication().resources().stream().allMatch(r -> site.cluster().replication().isDualPrimary(r));
			out.text(dual ? "Every resource must be `cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate`."
					: "Every resource must be `cs:Connected` and `ds:UpToDate/UpToDate`. A single-primary resource stays `Secondary/Secondary` until a node promotes it.");
		}
	}

	private void owner() {
		for (EffectiveVolume v : storage.volumes()) {
			if (v.mount().isEmpty()) {
				continue;
			}
			EffectiveMount mount = v.mount().get();
			out.section("Who mounts " + mount.point().value() + " from now on");
			switch (mount.owner().value()) {
				case SERVICE -> out.text((site.cluster().volumes().startedByService(v) ? "An `rgmanager` service mounts it after starting the underlying storage."
						: "You do, by hand as above. No service of this design mounts it.") + " So it must have **no** line in `/etc/fstab`, or the init scripts would try too early.");
				case BOOT -> {
					out.text("The init scripts do, using the line that the script above added to `/etc/fstab`:");
					out.run(site.on(mount.nodes()), "grep " + Storage.point(v) + " /etc/fstab" + (v.gfs2().isPresent() ? "\n/etc/init.d/gfs2 status" : ""));
				}
			}
		}
	}
}
