package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.BundleChapter;
import org.clusterwright.core.runbook.ClusterCommands;
import org.clusterwright.core.runbook.Disks;
import org.clusterwright.core.runbook.FenceLog;
import org.clusterwright.core.runbook.GuestsChapter;
import org.clusterwright.core.runbook.HandOver;
import org.clusterwright.core.runbook.HardwareSetup;
import org.clusterwright.core.runbook.Manual;
import org.clusterwright.core.runbook.NetworkChapter;
import org.clusterwright.core.runbook.OperatingSystem;
import org.clusterwright.core.runbook.Overview;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.Replacement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Storage;
import org.clusterwright.core.runbook.TestChapter;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/** The runbook for cman and rgmanager. The build follows the "Red Hat Cluster Service 2 Tutorial" of the Alteeve Wiki. */
public final class Rhcs3Manual implements Manual {
	@Override
	public OperatingSystem system() {
		return new El6();
	}

	@Override
	public ClusterCommands commands() {
		return new ClusterCommands("cman_tool nodes", "cman_tool status | grep Nodes", "/etc/init.d/cman start", "/etc/init.d/cman stop", "clustat",
				"/etc/init.d/drbd start", "cat /proc/drbd", "clusvcadm -d vm:NAME");
	}

	@Override
	public void runbook(RunbookCluster site, DocumentBuilder out) {
		Emergency.index(site, out);
		Emergency.write(site, out);
		PlannedWork.write(site, out);
		Replacement.write(site, out, List.of());
		Overview.write(site, out, identity(site.cluster()), dependencies(site));
		HardwareSetup.write(site, out);
		El6Software.write(site, out);
		BundleChapter.write(site, out);
		NetworkChapter.write(site, out);
		NodeSetup.write(site, out);
		FirstStart.write(site, out);
		HandOver.firstRound(site, out);
		Disks.write(site, out, true);
		new DrbdStart(site, out).write();
		new El6Storage(site, out, new Storage(site, out)).write();
		GuestsChapter.write(site, out);
		RgmanagerChapter.write(site, out);
		HandOver.secondRound(out);
		NodeSetup.enforceSelinux(site, out);
		HandOver.signOff(site, out);
		Reference.write(site, out);
	}

	@Override
	public TestChapter quorumTests(RunbookCluster site, DocumentBuilder out) {
		return new QuorumDiskTests(site, out);
	}

	@Override
	public TestChapter replicationTests(RunbookCluster site, DocumentBuilder out) {
		return new StorageTests(site, out);
	}

	@Override
	public FenceLog fenceLog(RunbookCluster site) {
		return new FencedLog(site);
	}

	@Override
	public String id(RunbookCluster site, EffectiveService service) {
		return service.id();
	}

	@Override
	public boolean migratesLive(RunbookCluster site, EffectiveService service) {
		return service.isVm();
	}

	@Override
	public String move(RunbookCluster site, EffectiveService service, EffectiveNode to) {
		return Clusvcadm.move(service, to);
	}

	@Override
	public String takeover(EffectiveService service, EffectiveNode from, EffectiveNode to) {
		return "rgmanager[\u2026]: Taking over service " + service.id() + " from down member " + from.hostName().value()
				+ "\nrgmanager[\u2026]: Service " + service.id() + " started";
	}

	private static List<List<String>> identity(EffectiveCluster cluster) {
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("Cluster id", cluster.quorum().clusterId().value() + (cluster.quorum().clusterId().isSet() ? "" : " (predicted)")));
		cluster.quorum().multicast().ifPresent(m -> rows.add(List.of("Multicast address", m.value() + (m.isSet() ? "" : " (predicted)") + ", port "
				+ cluster.quorum().port().value())));
		rows.add(List.of("Based on", "the \"Red Hat Cluster Service 2 Tutorial\" of the Alteeve Wiki"));
		return rows;
	}

	private static List<String> dependencies(RunbookCluster site) {
		List<String> parts = new ArrayList<>();
		parts.add("`cman` comes first. It provides membership, quorum, fencing and locks.");
		if (site.hasDrbd()) {
			parts.add("DRBD needs `cman` to fence a lost peer.");
		}
		if (site.cluster().lvmConfiguration().clustered()) {
			parts.add("`clvmd` needs `cman` for its locks" + (site.hasDrbd() ? ", and DRBD's devices." : "."));
		}
		site.cluster().volumes().all().stream().filter(v -> v.gfs2().isPresent() && v.nodes().size() > 1).findFirst().ifPresent(v -> parts.add("GFS2 on " + RunbookCluster.code(v.device()) + " needs "
				+ (site.cluster().lvmConfiguration().clustered() ? "`clvmd`." : "`cman`.")));
		if (!site.cluster().services().isEmpty()) {
			parts.add("`rgmanager` comes last and starts " + (Placement.guests(site).isEmpty() ? "the services." : "the services and the guests."));
		}
		return parts;
	}
}
