package org.clusterwright.apply.cib;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.why.Explainer;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.readers.ExplainedCib;

/** Lets a refusal end with what "why" says. */
public final class WhyNot {
	private final Optional<Explainer> explainer;
	private final List<String> leaving;

	/** @param leaving the nodes that the work itself closes */
	public WhyNot(CibElement cib, String... leaving) {
		explainer = ExplainedCib.read(cib.xml(), ZoneOffset.UTC, uname -> uname);
		this.leaving = List.of(leaving);
	}

	/** What keeps a resource out of service, the most telling first; empty if that cannot be told. */
	public List<Explanation.Chain> chains(String id) {
		return explainer.flatMap(known -> known.why(id, Optional.empty()))
				.filter(why -> !why.isInService() && why.doubt().isEmpty()).stream()
				.flatMap(why -> why.chains().stream()).filter(chain -> !leaving.contains(chain.cause().node()))
				.toList();
	}

	/** The same in sentences, after a blank. */
	public String sentences(String id) {
		return sentences(chains(id));
	}

	public static String sentences(List<Explanation.Chain> chains) {
		return chains.isEmpty() ? " See " + command("status") + "." : " " + Explanation.sentences(chains);
	}
}
