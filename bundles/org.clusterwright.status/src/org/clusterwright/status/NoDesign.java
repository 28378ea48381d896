package org.clusterwright.status;

import java.util.List;
import java.util.Set;

/** What status says of a cluster that was read from its nodes: it is held against its own configuration. */
final class NoDesign {
	/** These compare two things that are the same here. */
	private static final Set<Concern> ONLY_WITH_DESIGN = Set.of(Concern.OTHER_STACK, Concern.OLD_VERSION,
			Concern.NEW_VERSION);

	private NoDesign() {
	}

	static List<Judgement> judgements(List<Judgement> all) {
		return all.stream().filter(one -> !ONLY_WITH_DESIGN.contains(one.concern()))
				.map(one -> new Judgement(one.concern(), one.thing(), one.name(), one.node(), worded(one.says()),
						worded(one.means()), worded(one.look()), one.actions()))
				.toList();
	}

	static FailoverOutlook outlook(FailoverOutlook outlook) {
		return new FailoverOutlook(outlook.reasons().stream().map(reason -> new FailoverOutlook.Reason(
				reason.obstacle(), reason.nodes(), worded(reason.says()), worded(reason.look()), reason.actions(),
				reason.words()))
				.toList(),
				outlook.notes().stream().map(NoDesign::worded).toList(), outlook.nodes(), outlook.gaps(),
				outlook.exception());
	}

	private static String worded(String text) {
		return text.replace(" to the design, and apply that", "").replace("than designed", "than configured")
				.replace("the configuration from this design", "the configuration that is on its disks")
				.replaceAll("\\b([Tt]he) design\\b(?![\\w-])", "$1 configuration");
	}
}
