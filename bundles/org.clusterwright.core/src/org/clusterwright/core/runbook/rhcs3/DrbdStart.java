package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.DrbdChapter;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Software;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicatedResource;

/** The first start of DRBD 8.3, with what /proc/drbd shows after each step. */
record DrbdStart(RunbookCluster site, DocumentBuilder out) {
	private static final String COUNTERS = "    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:b oos:";

	void write() {
		if (site.hasDrbd()) {
			DrbdChapter.begin(site, out);
			firstStart();
			stop();
		}
	}

	private List<ReplicatedResource> on(EffectiveNode node) {
		return site.replicated().stream().filter(r -> r.isOn(node)).toList();
	}

	private void firstStart() {
		out.section("First start");
		out.text(RunbookCluster.script(Procedure.DRBD_FIRST_START) + " goes through these steps and waits for each state; start it on " + site.all() + " at about the same time. By hand:");
		out.run("Watch the state in a second terminal:", "watch cat /proc/drbd");
		site.runEach(out, n -> on(n).isEmpty() ? List.of() : List.of("modprobe drbd", "drbdadm attach " + DrbdChapter.names(on(n))));
		site.expectEach(out, "**Predicted**", n -> state(n, "cs:StandAlone ro:Secondary/Unknown ds:Inconsistent/DUnknown   r----s", false, Step.ATTACHED));
		out.text("This is normal for a new resource: it is not connected yet, has no valid data, and is entirely out of sync (`oos`, in KiB). Now connect them:");
		site.runEach(out, n -> on(n).isEmpty() ? List.of() : List.of("drbdadm connect " + DrbdChapter.names(on(n))));
		site.expectEach(out, "**Predicted**, when both have connected", n -> state(n, "cs:Connected ro:Secondary/Secondary ds:Inconsistent/Inconsistent", true, Step.CONNECTED));
		out.text("If it stays at `WFConnection`, the nodes cannot reach each other on the replication network, or the firewall is in the way.");
		out.text("Both sides are empty, so there is nothing to copy. Skip the initial sync:");
		out.warn("Do this only for a brand-new resource, and on one node only. It marks both disks as identical without comparing them, which corrupts existing data.");
		Map<EffectiveNode, List<ReplicatedResource>> by = new LinkedHashMap<>();
		site.replicated().stream().filter(r -> !r.hosts().isEmpty()).forEach(r -> by.computeIfAbsent(r.hosts().get(0).node(), k -> new ArrayList<>()).add(r));
		by.forEach((node, some) -> out.run("On " + RunbookCluster.code(node) + " only:", "drbdadm -- --clear-bitmap new-current-uuid " + DrbdChapter.names(some)));
		site.expectEach(out, "**Predicted**", n -> state(n, "cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate", true, Step.DECLARED));
		out.check(RunbookCluster.boxes(Software.drbdNodes(site)), "every resource is `Connected` and `UpToDate/UpToDate`, with `oos:0`");
	}

	private enum Step {
		ATTACHED, CONNECTED, DECLARED
	}

	private String state(EffectiveNode node, String state, boolean protocol, Step step) {
		StringBuilder text = new StringBuilder();
		for (ReplicatedResource r : on(node)) {
			text.append(String.format(java.util.Locale.ROOT, "%2d: ", r.volume().minor().value())).append(state).append(protocol ? " "
					+ site.cluster().replication().protocol(r).value() + " r-----" : "").append('\n');
			Optional<Long> usable = switch (step) {
				case ATTACHED -> r.volume().on(node).flatMap(ReplicaDisk::usableBytes);
				case CONNECTED -> r.volume().usableBytes();
				case DECLARED -> Optional.of(0L);
			};
			text.append(COUNTERS).append(usable.map(b -> String.valueOf(b / 1024)).orElse("\u2026")).append('\n');
		}
		return text.isEmpty() ? "" : "version: 8.3.11 (api:88/proto:86-96)\n\u2026\n" + text;
	}

	private void stop() {
		out.section("Stop it again");
		boolean init = Software.drbdNodes(site).stream().anyMatch(n -> StartOrder.startedByInit(site, n, "drbd"));
		out.text(init ? "The next chapter starts everything in the right order." : StartOrder.startedByService(site, "drbd") ? "From now on `rgmanager` starts and stops DRBD."
				: "DRBD needs the cluster, so it never starts at boot by itself.");
		out.run(site.on(Software.drbdNodes(site)), "sh steps/" + Procedure.DRBD_STOP);
	}
}
