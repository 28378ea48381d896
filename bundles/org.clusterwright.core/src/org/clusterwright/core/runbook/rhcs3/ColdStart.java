package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.DrbdChapter;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.SharedDisks;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Statements;

/** Everything was off: the order in which it comes back, and what to do when not all of it does. */
final class ColdStart {
	private final RunbookCluster site;
	private final DocumentBuilder out;

	private ColdStart(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		ColdStart start = new ColdStart(site, out);
		start.all();
		if (site.nodes().size() > 1) {
			start.partly();
		}
	}

	private void all() {
		boolean several = site.nodes().size() > 1;
		out.section(Headings.COLD_START);
		out.text("Use the same procedure after a planned shutdown. Follow the steps in order" + (several ? ", finishing each on " + site.all() + " before the next" : "") + ".");
		List<String> before = new ArrayList<>();
		boolean san = site.cluster().quorum().disk().isPresent() || !SharedDisks.devices(site).isEmpty();
		if (!Statements.all(site.cluster().design(), Switch.class).isEmpty() || several || san) {
			before.add("Power on the switches" + (san ? " and the storage" : "") + ". Wait until they are up: a switch can take several minutes to start forwarding.");
		}
		boolean boot = site.cluster().bootServices().startsAtBoot("cman");
		before.add((before.isEmpty() ? "Power on " : "Then power on ") + site.all() + (several ? ", at the same time" : "") + ". " + (boot ? "The cluster starts at boot." : "The cluster does not start at boot, so you have time to check things first."));
		before.add("The clocks may be wrong after a long outage. Compare them with `date`" + (several ? "." : ", and correct them before you continue."));
		out.items(before);
		if (several) {
			out.warn((boot ? "`cman` must start on " : "Start `cman` on ") + site.all() + " within " + StartOrder.postJoinSeconds(site) + " seconds. A node that joins later gets fenced.");
		}
		out.run(site.onAll(), (boot ? "" : "/etc/init.d/cman start\n") + "cman_tool nodes");
		if (several) {
			out.text("Continue when `cman_tool nodes` shows `M` for every node.");
		}
		if (boot && site.nodes().stream().anyMatch(n -> !StartOrder.start(site, n).isEmpty())) {
			out.text("The storage starts at boot too. If something is missing, start it in this order:");
		}
		site.runEach(out, n -> StartOrder.start(site, n));
		if (site.cluster().services().all().isEmpty()) {
			return;
		}
		out.run(site.onAll(), "/etc/init.d/rgmanager start\nclustat");
		List<EffectiveService> late = Clusvcadm.late(site);
		List<EffectiveService> early = site.cluster().services().all().stream().filter(s -> !late.contains(s)).toList();
		if (!late.isEmpty()) {
			boolean guests = late.stream().allMatch(EffectiveService::isVm);
			out.text((early.isEmpty() ? "" : "Wait until " + (early.size() > 4 ? "all other services are" : RunbookCluster.listed(early.stream().map(Clusvcadm::shown).toList()) + (early.size() == 1 ? " is" : " are"))
					+ " `started`" + (StartOrder.startedByService(site, "drbd") ? "; DRBD waits for its peer, so this may take minutes" : "") + ". ") + "Then start the " + (guests ? "guests" : "rest")
					+ ", each on its preferred node.");
			out.run(site.onAny(), RunbookCluster.lines(late.stream().map(s -> Clusvcadm.enable(site, s)).toList()) + "clustat\n");
		}
	}

	private void partly() {
		boolean two = site.nodes().size() == 2;
		boolean drbd = site.hasDrbd();
		Quorum quorum = site.cluster().quorum();
		out.section(Headings.partly(site));
		if (drbd) {
			out.warn((two ? "Was this the last node to go down?" : "Were these the last nodes to go down?")
					+ " A node that ran longer has newer data. Do whatever it takes to bring that node up first, or its latest writes are lost.");
		}
		if (site.cluster().bootServices().startsAtBoot("drbd")) {
			out.text("If the boot hangs while DRBD waits for its peer, type `yes` on the console.");
		}
		out.text("Make sure that " + (two ? "the missing node is off, and leave it off until this one is working. Then, on the node that came back:" : "the missing nodes are off, and leave them off until the others are working. Then, on the nodes that came back:"));
		out.run("", "/etc/init.d/cman start\nfence_tool ls");
		long alone = site.first().votes().value() + quorum.diskVotes().map(v -> v.value()).orElse(0L);
		if (alone < quorum.quorum()) {
			out.text("Together they need " + quorum.quorum() + " votes. With fewer, the start fails at `Waiting for quorum`, "
					+ "and may stop cman again. In that case, join without waiting, lower the expected votes, "
					+ "and finish the start:");
			out.run("", "/etc/init.d/cman start join\ncman_tool expected -e 1\n/etc/init.d/cman start");
		}
		out.text("After a minute or two " + (two ? "it fences the missing node" : "they fence the missing ones") + " as a precaution. That fails if a BMC has no power: see [[" + Headings.FENCING + "]].");
		if (drbd) {
			force();
		}
		boolean waits = drbd && site.cluster().replication().resources().stream().anyMatch(r -> !site.cluster().replication().endlessWaits(r).isEmpty());
		boolean services = !site.cluster().services().all().isEmpty();
		site.runOne(out, "Then start the rest", n -> {
			List<String> rest = new ArrayList<>(StartOrder.start(site, n));
			rest.removeIf(l -> drbd && two && l.equals("/etc/init.d/drbd start"));
			if (services) {
				rest.add("/etc/init.d/rgmanager start");
			}
			return rest;
		});
		if (waits && StartOrder.startedByService(site, "drbd")) {
			out.run("The storage service starts DRBD, which now waits for its peer forever, because the design sets no timeout. Once `/proc/drbd` lists the resources, cancel the wait:", "pkill -f wait-connect");
		}
		if (!Clusvcadm.late(site).isEmpty()) {
			out.text((StartOrder.startedByService(site, "drbd") && !waits ? "The storage service takes a few minutes, because DRBD waits for its peer again. " : "") + "Then start the guests as in [[" + Headings.COLD_START + "]].");
		}
		out.text("Once a missing node is repaired, see [[" + Headings.BACK + "]]." + (drbd ? " DRBD resyncs it automatically." : ""));
	}

	/** A resource that starts without its peer is Consistent at best, and our handler fences nobody for such data. */
	private void force() {
		List<ReplicatedResource> resources = site.replicated();
		boolean everywhere = resources.stream().allMatch(r -> site.nodes().stream().allMatch(r::isOn));
		String names = DrbdChapter.names(everywhere ? resources : resources.subList(0, 1));
		out.text("DRBD cannot tell whether its data is up to date. Without its peer it shows `Consistent/DUnknown` and refuses to become primary. If you are sure, force it"
				+ (everywhere ? ":" : ", for each resource whose other node is missing. For " + RunbookCluster.code(resources.get(0).name()) + ":"));
		out.run("", "modprobe drbd\ndrbdadm up " + names + "\ndrbdadm -- --overwrite-data-of-peer primary " + names + "\ncat /proc/drbd");
	}
}
