package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/** Services and guests move when their node dies, and everything comes back after an outage. */
final class ServiceTests implements TestChapter {
	private final RunbookCluster site;
	private final DocumentBuilder out;
	private final List<EffectiveNode> owners;

	ServiceTests(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
		this.owners = site.nodes().stream().filter(n -> !Placement.movable(site, n).isEmpty()).toList();
	}

	@Override
	public List<Title> titles() {
		List<Title> titles = new ArrayList<>();
		for (EffectiveNode node : owners) {
			titles.add(new Title("S" + (owners.indexOf(node) + 1), "hang " + RunbookCluster.code(node) + " while it has services", "its services start elsewhere", Optional.of(node)));
		}
		titles.add(new Title("P1", "cut all power", "everything comes back by following the runbook"));
		return titles;
	}

	@Override
	public void write() {
		if (!owners.isEmpty()) {
			out.chapter("Failover");
			out.warn("As in a power cut, anything not yet written to disk is lost. Do this before there is data that matters.");
			owners.forEach(this::failover);
		}
		outage();
	}

	private void failover(EffectiveNode node) {
		String number = "S" + (owners.indexOf(node) + 1);
		List<EffectiveService> services = Placement.movable(site, node);
		EffectiveNode watcher = Placement.nodes(site, services.get(0)).get(1);
		out.section(number + ": " + node.name().value() + " dies with its services");
		out.table(List.of("Service", "Moves to"), services.stream().map(s -> List.of(RichText.value(site.manual().id(s)), RunbookCluster.code(Placement.nodes(site, s).get(1)))).toList());
		out.run(RunbookCluster.on(node), "echo c > /proc/sysrq-trigger");
		out.expect("The log on " + RunbookCluster.code(watcher) + " after " + RichText.value(site.manual().fenceLog(site).success(node)) + ", for each service:",
				site.manual().takeover(services.get(0), node, watcher));
		out.run(RunbookCluster.on(watcher), site.commands().status());
		out.text("Check each service from a client. Then bring " + RunbookCluster.code(node) + " back and move the services back, as in the runbook.");
		out.check(List.of("pass", "fail"), number + ": every service runs elsewhere and works");
		out.fields("Downtime in seconds", "Date", "Who");
	}

	private void outage() {
		out.chapter("An outage");
		out.section("P1: all power is lost");
		out.text("Cut the power to " + site.all() + " and the switches at the same moment, wait a minute, and switch it on again. Then follow the runbook, \u201c" + Headings.COLD_START + "\u201d, and nothing else: this tests the runbook too.");
		List<String> must = new ArrayList<>(List.of("The machines start by themselves (BIOS setting)." + (site.startsAtBoot() ? "" : " The cluster does not.")));
		if (site.hasDrbd()) {
			must.add("Every DRBD resource connects without a split brain.");
		}
		if (!site.cluster().services().all().isEmpty()) {
			must.add(RichText.value(site.commands().status()) + " shows every service running on its preferred node.");
		}
		out.items(must);
		out.check(List.of("pass", "fail"), "P1: everything runs again");
		out.fields("Minutes", "Corrections to the runbook", "Date", "Who");
	}
}
