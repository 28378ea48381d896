package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.FenceLog;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Timings;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;

/** Fencing by cman and fenced 3.0.12. */
record FencedLog(RunbookCluster site) implements FenceLog {
	@Override
	public Timings timings() {
		return Timings.of(site.cluster().failover(), site.millis("fencing", "post-fail-delay").orElse(0L));
	}

	@Override
	public void explain(DocumentBuilder out) {
		Timings t = timings();
		out.section("How long it takes");
		out.table(List.of("What", "Time", "From"), List.of(
				List.of("the token times out, and the victim is declared lost", Timings.seconds(t.token()), "`totem token`"),
				List.of("the others agree on the new membership", Timings.seconds(t.consensus()), t.consensusWritten() ? "`totem consensus`" : site.nodes().size() <= 2
						? "cman, with two nodes" : "cman: token + 2 s"),
				List.of("`fenced` waits before it acts", Timings.seconds(t.postFailDelay()), "`post_fail_delay`"),
				List.of("**the first agent is called, after at most**", "**" + Timings.seconds(t.untilFencing()) + "**", t.token() + " + " + t.consensus() + " + "
						+ t.postFailDelay() + " ms")));
		out.text("The agents add their own time. Expect about 15 seconds for a reset by IPMI, and about 25 when IPMI fails first and a PDU takes over. The limits "
				+ "below are the agents' own timeouts. When a method fails, `fenced` tries the next, and after the last one it starts over.");
	}

	@Override
	public List<String> lines(EffectiveNode victim, List<EffectiveFenceMethod> failed, EffectiveFenceMethod working) {
		List<EffectiveNode> left = site.nodes().stream().filter(n -> n != victim).toList();
		List<String> lines = new ArrayList<>();
		lines.add("corosync[\u2026]:   [TOTEM ] A processor failed, forming new configuration.");
		lines.add("corosync[\u2026]:   [QUORUM] Members[" + left.size() + "]: " + String.join(" ", left.stream().map(n -> String.valueOf(n.id().value())).toList()));
		lines.add("corosync[\u2026]:   [TOTEM ] A processor joined or left the membership and a new membership was formed.");
		lines.add("corosync[\u2026]:   [MAIN  ] Completed service synchronization, ready to provide service.");
		lines.add("kernel: dlm: closing connection to node " + victim.id().value());
		lines.add("fenced[\u2026]: fencing node " + victim.hostName().value());
		for (EffectiveFenceMethod method : failed) {
			method.calls().stream().findFirst().ifPresent(c -> lines.add("fenced[\u2026]: fence " + victim.hostName().value() + " dev " + failed.indexOf(method)
					+ ".0 agent " + c.device().map(d -> d.agent().value()).orElse("\u2026") + " result: error from agent"));
		}
		lines.add("fenced[\u2026]: fence " + victim.hostName().value() + " success");
		return lines;
	}

	@Override
	public String failure() {
		return "error from agent";
	}

	@Override
	public String success(EffectiveNode victim) {
		return "fence " + victim.hostName().value() + " success";
	}
}
