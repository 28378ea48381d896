package org.clusterwright.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterwright.model.findings.Severity;

/**
 * Something about the running cluster that somebody should know.
 *
 * @param thing what of the design it is about, for pictures
 * @param name  of that thing, as the design has it
 * @param node  where; absent when it is so everywhere
 * @param says  in a few words
 * @param means what it means for the cluster
 * @param look  what to look at or do, as a whole sentence
 * @param actions those that {@code look} names
 */
public record Judgement(Concern concern, Thing thing, String name, Optional<String> node, String says, String means, String look,
		List<AdvisedAction> actions) {
	/** The worst first, then as {@link Concern} has them. */
	static final Comparator<Judgement> ORDER = Comparator.comparing(Judgement::severity).thenComparing(Judgement::concern).thenComparing(Judgement::says);

	/** What a judgement can be about. */
	public enum Thing {
		CLUSTER, NODE, REPLICA, BOND, LINK, SWITCH, SERVICE, MOUNT
	}

	/** With these actions after its advice. */
	Judgement advising(List<AdvisedAction> advised) {
		return new Judgement(concern, thing, name, node, says, means, AdvisedAction.appended(look, advised), advised);
	}

	/** One about the whole cluster. {@code words} are pairs of a name in the concern's texts and its value. */
	public static Judgement ofCluster(Concern concern, String cluster, String... words) {
		Judgements one = new Judgements((any, named) -> List.of());
		one.add(concern, Thing.CLUSTER, cluster, Optional.empty(), words);
		return one.ordered().getFirst();
	}

	public Severity severity() {
		return concern.severity();
	}
}
