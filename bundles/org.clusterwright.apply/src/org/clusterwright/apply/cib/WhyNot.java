package org.clusterwright.apply.cib;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

import org.clusterwright.core.readers.ExplainedCib;
import org.clusterwright.model.why.Explainer;
import org.clusterwright.model.why.Explanation;

/** Lets a refusal end with what "why" says. */
public final class WhyNot {
	private WhyNot() {
	}

	/**
	 * Gives sentences for the ID of a resource, after a blank.
	 *
	 * @param leaving the nodes that the work itself closes
	 */
	public static UnaryOperator<String> in(CibElement cib, String... leaving) {
		Optional<Explainer> explainer = ExplainedCib.read(cib.xml(), ZoneOffset.UTC, uname -> uname);
		return id -> explainer.flatMap(known -> known.why(id, Optional.empty()))
				.filter(why -> !why.isInService() && why.doubt().isEmpty()).map(why -> why.chains().stream()
				.filter(chain -> !List.of(leaving).contains(chain.cause().node())).toList())
				.filter(chains -> !chains.isEmpty()).map(chains -> " " + Explanation.sentences(chains))
				.orElse(" See " + command("status") + ".");
	}
}
