package org.clusterwright.core.runbook.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.FenceLog;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Timings;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** Fencing by corosync 3.1 and Pacemaker 2.1. */
record FencerLog(RunbookCluster site) implements FenceLog {
	@Override
	public Timings timings() {
		// With more than two nodes the survivors are a majority, which does not wait.
		long headStart = site.nodes().size() > 2 ? 0 : site.millis("pacemaker", "priority-fencing-delay").orElse(0L);
		Timings timings = Timings.of(site.cluster().failover(), headStart);
		return site.cluster().quorum().disk().isPresent() ? timings.withVoteAfter(site.cluster().failover().quorumDevice().millis()) : timings;
	}

	@Override
	public void explain(DocumentBuilder out) {
		Timings t = timings();
		out.section("How long it takes");
		List<List<String>> rows = new ArrayList<>(List.of(
				List.of("the token times out, and the victim is declared lost", Timings.seconds(t.token()), "`token`, plus `token_coefficient` for each node beyond two"),
				List.of("the others agree on the new membership", Timings.seconds(t.consensus()), t.consensusWritten() ? "`consensus`" : "1.2 x token")));
		if (t.quorumDevice() > 0) {
			rows.add(List.of("they wait for the quorum device's vote", Timings.seconds(t.quorumDevice()), "the rest of 1.2 x its `timeout`"));
		}
		if (t.postFailDelay() > 0) {
			rows.add(List.of("head start, if the victim runs the resources with the highest priority", Timings.seconds(t.postFailDelay()), "`priority-fencing-delay`"));
		}
		rows.add(List.of("**until fencing starts**", "**" + Timings.seconds(t.untilFencing()) + "**", "the sum"));
		out.table(List.of("What", "Time", "From"), rows);
		out.text("Allow a few more seconds if a new controller (DC) has to be elected. "
				+ "Each method is a fencing level. Pacemaker retries a failed device before it moves on to the next level, which can take up to `stonith-timeout`.");
	}

	@Override
	public List<String> lines(EffectiveNode victim, List<EffectiveFenceMethod> failed, EffectiveFenceMethod method) {
		String host = victim.uname().value();
		List<String> log = new ArrayList<>(List.of("corosync[\u2026]:   [TOTEM ] A processor failed, forming new configuration\u2026",
				"pacemaker-controld[\u2026]:  notice: Node " + host + " state is now lost"));
		failed.forEach(m -> log.add(operation(host, m) + " " + failure()));
		log.add(operation(host, method) + " returned 0");
		log.add("pacemaker-controld[\u2026]:  notice: " + success(victim) + " \u2026: OK");
		return log;
	}

	@Override
	public List<String> variations(EffectiveNode victim, List<EffectiveFenceMethod> failed) {
		List<String> sentences = new ArrayList<>();
		if (!failed.isEmpty()) {
			sentences.add("A method that fails slowly may log `Peer's '\u2026' action targeting \u2026 timed out` "
					+ "in place of `" + failure() + "`. Either line passes.");
		}
		// The fencer logs the error for every delay that is not a list of nodes, and then applies the delay.
		if (CibTree.graph(site.cluster()).fencing().of(victim.uname().value()).stream().flatMap(List::stream)
				.flatMap(device -> Stream.ofNullable(device.parameters().get("pcmk_delay_base")))
				.anyMatch(delay -> !delay.contains(":"))) {
			sentences.add("The error `pcmk_delay_base: empty value in mapping` is harmless; the delay still applies.");
		}
		return sentences;
	}

	private static String operation(String host, EffectiveFenceMethod method) {
		return "pacemaker-fenced[\u2026]: \u2026 targeting " + host + " using " + method.calls().getFirst().device().map(d -> d.name().value()).orElse("\u2026");
	}

	@Override
	public String failure() {
		return "returned 1";
	}

	@Override
	public String success(EffectiveNode victim) {
		return "Peer " + victim.uname().value() + " was terminated";
	}
}
