package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.ServiceData;
import org.clusterwright.model.effective.EffectiveDomain;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/** Handing storage and services to rgmanager. */
final class RgmanagerChapter {
	private RgmanagerChapter() {
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		if (site.cluster().services().isEmpty()) {
			return;
		}
		out.chapter("Hand over to rgmanager");
		if (!site.cluster().services().domains().isEmpty()) {
			domains(site, out);
		}
		services(site, out);
		ServiceData.write(site, out);
		start(site, out);
	}

	private static void domains(RunbookCluster site, DocumentBuilder out) {
		out.section("Failover domains");
		List<List<String>> rows = new ArrayList<>();
		for (EffectiveDomain d : site.cluster().services().domains()) {
			List<String> kind = new ArrayList<>();
			kind.add(d.restricted().value() ? "only these nodes" : "prefers these nodes");
			if (d.ordered().value()) {
				kind.add("in this order");
			}
			if (d.noFailback().value()) {
				kind.add("no failback");
			}
			rows.add(List.of(RunbookCluster.code(d.name()), d.members().stream().map(m -> RunbookCluster.code(m.node()) + m.priority().map(p -> " (" + p.value() + ")").orElse(""))
					.collect(Collectors.joining(", ")), String.join(", ", kind)));
		}
		out.table(List.of("Domain", "Members", "Meaning"), rows);
	}

	private static void services(RunbookCluster site, DocumentBuilder out) {
		List<List<String>> rows = new ArrayList<>();
		for (EffectiveService s : site.cluster().services().all()) {
			rows.add(List.of(Clusvcadm.shown(s), s.domain().map(RunbookCluster::code).orElse("any node"), s.isVm() ? "the guest"
					: s.inStartOrder().stream().map(r -> RichText.plain(r.type()) + " " + RunbookCluster.code(r.name())).collect(Collectors.joining(", "))));
		}
		if (!rows.isEmpty()) {
			out.section("Services");
			out.table(List.of("Service", "Domain", "Starts, in this order"), rows);
		}
	}

	private static void start(RunbookCluster site, DocumentBuilder out) {
		List<EffectiveService> services = site.cluster().services().all().stream().filter(s -> !s.isVm()).toList();
		if (site.nodes().stream().anyMatch(n -> !StartOrder.stop(site, n, true).isEmpty())) {
			out.section("Stop what was started by hand");
			out.text("From now on, cluster services manage the storage. Stop it, so that they can start it themselves:");
			site.runEach(out, n -> StartOrder.stop(site, n, true));
		}
		List<String> left = StartOrder.scripts(site, site.first(), false);
		if (!left.isEmpty() && left.stream().noneMatch(s -> StartOrder.startedByInit(site, site.first(), s))) {
			out.note("No service of this design starts " + RunbookCluster.listed(left.stream().map(RichText::value).toList()) + ". Start " + (left.size() == 1 ? "it" : "them")
					+ " by hand between `cman` and `rgmanager`, whenever a node starts.");
		}
		List<EffectiveService> late = Clusvcadm.late(site);
		out.section("Start rgmanager");
		out.run(site.onAll(), "/etc/init.d/rgmanager start\nwatch clustat");
		if (!late.isEmpty()) {
			out.text((services.isEmpty() ? "Start" : "When the other services are `started`, start") + " the " + (late.stream().allMatch(EffectiveService::isVm) ? "guests" : "rest")
					+ ". `-F` starts each on its failover domain's preferred node; without it, they would all start on the node where you run the command.");
			out.run(site.onAny(), RunbookCluster.lines(late.stream().map(s -> Clusvcadm.enable(site, s)).toList()));
		}
		out.expect("After a minute or two `clustat` shows:", clustat(site));
		out.check(site.boxes(), "every node is `Online, rgmanager`" + (site.cluster().services().all().isEmpty() ? "" : ", everything is `started` where it belongs"));
		move(site, out);
	}

	private static void move(RunbookCluster site, DocumentBuilder out) {
		Placement.guests(site).stream().filter(s -> Placement.nodes(site, s).size() > 1).findFirst().ifPresent(s -> {
			List<EffectiveNode> nodes = Placement.nodes(site, s);
			out.section("Move a running guest");
			out.text("Migrate a guest and move it back while you ping it. It must not lose more than a packet or two.");
			out.run(site.onAny(), Clusvcadm.move(s, nodes.get(1)) + "\nclustat\n" + Clusvcadm.move(s, nodes.get(0)));
			out.text("If it fails with \u201cHost key verification failed\u201d or asks for a password, go back to [[" + Headings.SSH + "]].");
			Placement.guests(site).stream().filter(g -> Placement.nodes(site, g).size() > 1).forEach(g -> out.check(List.of(RichText.plain(g.name().value())), "moved and moved back"));
		});
	}

	/** clustat(8), as it is with each service on its first node. */
	private static String clustat(RunbookCluster site) {
		StringBuilder text = new StringBuilder("Cluster Status for " + site.name()
				+ " @ \u2026\nMember Status: Quorate\n\n Member Name                             ID   Status\n ------ ----                             ---- ------\n");
		for (EffectiveNode n : site.nodes()) {
			text.append(String.format(Locale.ROOT, " %-39s %4d Online, %srgmanager\n", n.hostName().value(), n.id().value(), n == site.first() ? "Local, " : ""));
		}
		site.cluster().quorum().disk().ifPresent(d -> text.append(String.format(Locale.ROOT, " %-39s %4d Online, Quorum Disk\n", "/dev/\u2026", 0)));
		if (!site.cluster().services().all().isEmpty()) {
			text.append("\n Service Name                  Owner (Last)                  State\n ------- ----                  ----- ------                  -----\n");
		}
		for (EffectiveService s : site.cluster().services().all()) {
			String first = Placement.nodes(site, s).stream().findFirst().map(n -> n.hostName().value()).orElse("\u2026");
			text.append(String.format(Locale.ROOT, " %-29s %-29s %s\n", s.id(), first, "started"));
		}
		return text.toString();
	}
}
