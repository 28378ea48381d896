package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.failure.Part;

/** Services and guests move on request and when their node dies, and everything comes back after an outage. */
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
		moved().ifPresent(s -> titles.add(new Title("M1", (isLive(s) ? "migrate " : "move ") + RunbookCluster.code(s.name()) + " to " + RunbookCluster.code(target(s)), moveAim(s),
				new Exercise.Move(s, target(s), isLive(s)))));
		for (EffectiveNode node : owners) {
			titles.add(new Title("S" + (owners.indexOf(node) + 1), "hang " + RunbookCluster.code(node) + " while it has services", "its services start elsewhere",
					new Exercise.Death(List.of(site.part(Part.Kind.NODE, node)), node, Optional.empty())));
		}
		titles.add(new Title("P1", "cut all power", "everything comes back by following the runbook", new Exercise.ColdStart()));
		return titles;
	}

	/** A guest if there is one, since live migration has the most that can go wrong. */
	private Optional<EffectiveService> moved() {
		List<EffectiveService> movable = owners.stream().flatMap(n -> Placement.movable(site, n).stream()).filter(s -> !Placement.followsStore(site, s)).toList();
		return movable.stream().filter(EffectiveService::isVm).findFirst().or(() -> movable.stream().findFirst());
	}

	private EffectiveNode target(EffectiveService service) {
		return Placement.nodes(site, service).get(1);
	}

	private boolean isLive(EffectiveService service) {
		return site.manual().migratesLive(site, service);
	}

	private String moveAim(EffectiveService service) {
		return isLive(service) ? "the guest moves without stopping" : "it stops on one node and starts on the other";
	}

	@Override
	public void write() {
		moved().ifPresent(this::move);
		if (!owners.isEmpty()) {
			out.chapter("Failover");
			out.warn("As in a power outage, anything not yet written to disk is lost. Do this before there is data that matters.");
			owners.forEach(this::failover);
		}
		outage();
	}

	private void move(EffectiveService service) {
		out.chapter("A planned move");
		out.section("M1: " + service.name().value() + " moves to " + target(service).name().value());
		out.text(isLive(service) ? "Log in to the guest and stay logged in. The session must survive, and the guest's uptime must not reset." : "Keep a client using the service, and time the interruption.");
		Optional<SwitchoverSteps> switchover = SwitchoverSteps.of(site, service);
		if (switchover.isPresent()) {
			switchover.get().write(out);
		} else {
			out.run(site.onAny(), site.manual().move(site, service, target(service)) + "\n" + site.commands().status());
			out.run("To move it back, on any node:", site.manual().move(site, service, Placement.nodes(site, service).getFirst()));
		}
		TestChapter.result(out, "M1: " + moveAim(service));
	}

	private void failover(EffectiveNode node) {
		String number = "S" + (owners.indexOf(node) + 1);
		List<EffectiveService> services = Placement.movable(site, node);
		EffectiveNode watcher = Placement.nodes(site, services.get(0)).get(1);
		out.section(number + ": " + node.name().value() + " dies with its services");
		out.table(List.of("Service", "Moves to"), services.stream().map(s -> List.of(RichText.value(site.manual().id(site, s)), RunbookCluster.code(Placement.nodes(site, s).get(1)))).toList());
		services.forEach(s -> new FileShares(site, s).beforeFailover(out));
		out.run(RunbookCluster.on(node), "echo c > /proc/sysrq-trigger");
		out.expect("The log on " + RunbookCluster.code(watcher) + " after " + RichText.value(site.manual().fenceLog(site).success(node)) + ", for each service:",
				site.manual().takeover(services.get(0), node, watcher));
		out.run(RunbookCluster.on(watcher), site.commands().status());
		out.text("Check each service from a client. Then bring " + RunbookCluster.code(node) + " back and move the services back, as in the runbook."
				+ (services.stream().anyMatch(s -> SwitchoverSteps.of(site, s).isPresent()) ? " A former primary must first be a current replica again." : ""));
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
		out.check(List.of("pass", "fail"), "P1: everything is running again");
		out.fields("Minutes", "Corrections to the runbook", "Date", "Who");
	}
}
