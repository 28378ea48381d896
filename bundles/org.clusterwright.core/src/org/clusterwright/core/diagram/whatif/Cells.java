package org.clusterwright.core.diagram.whatif;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Replica;
import org.clusterwright.model.failure.Step;
import org.clusterwright.model.failure.Verdict;

/** A prediction in a word or two for each topic. A dash means that nothing happens there. */
public record Cells(Verdict verdict, String quorum, String fencing, String replication, String services, String time) {
	public static final List<String> TITLES = List.of("Outcome", "Quorum", "Fencing", "DRBD", "Services", "Time");
	private static final String NOTHING = "-";
	private static final String OPEN = "?";

	public static Cells of(Prediction prediction) {
		if (prediction.verdict() == Verdict.UNKNOWN && prediction.lostAt().isEmpty()) {
			return new Cells(Verdict.UNKNOWN, OPEN, OPEN, OPEN, OPEN, OPEN);
		}
		if (prediction.isFencingUnknown()) {
			return new Cells(Verdict.UNKNOWN, quorum(prediction), OPEN, OPEN, OPEN, OPEN);
		}
		return new Cells(prediction.verdict(), quorum(prediction), fencing(prediction), replication(prediction), services(prediction), time(prediction));
	}

	/** In the order of {@link #TITLES}. */
	public List<String> texts() {
		return List.of(verdict.label(), quorum, fencing, replication, services, time);
	}

	private static String quorum(Prediction prediction) {
		if (prediction.quorate().isEmpty()) {
			return "lost";
		}
		long quorate = prediction.rack().partitions().stream().filter(p -> prediction.quorate().contains(p.getFirst())).count();
		return quorate > 1 ? "split" : "kept";
	}

	private static String fencing(Prediction prediction) {
		if (!prediction.race().isEmpty()) {
			return "race";
		}
		Optional<Fence> worst = prediction.fences().stream().max(Comparator.comparing(Fence::result));
		if (worst.isEmpty()) {
			boolean weakened = prediction.lostAt().isEmpty() && prediction.timeline().stream().anyMatch(s -> s.topic() == Step.Topic.FENCING);
			return !prediction.unfenceable().isEmpty() ? "impossible" : weakened ? "weakened" : NOTHING;
		}
		return switch (worst.get().result()) {
			case FENCED -> "by " + worst.get().method().orElseThrow();
			case FAILED -> "fails";
			case WRONG_NODE -> "wrong node";
			case NOT_OFF -> "not off";
		};
	}

	private static String replication(Prediction prediction) {
		return prediction.replicas().stream().map(Replica::state).filter(s -> s != Replica.State.CONNECTED).max(Comparator.naturalOrder()).map(Cells::words).orElse(NOTHING);
	}

	private static String services(Prediction prediction) {
		Fate.Kind worst = prediction.services().stream().map(Fate::kind).max(Comparator.naturalOrder()).orElse(Fate.Kind.UNAFFECTED);
		long broken = prediction.services().stream().filter(f -> f.kind().compareTo(Fate.Kind.MOVED) > 0).count();
		long count = prediction.services().stream().filter(f -> f.kind() == worst).count();
		return worst == Fate.Kind.UNAFFECTED ? NOTHING : broken > count && worst != Fate.Kind.TWICE ? broken + " out" : count + " " + words(worst);
	}

	/** What does not heal by itself has no time. */
	private static String time(Prediction prediction) {
		long seconds = (prediction.millis() + 500) / 1000;
		return prediction.verdict().isWorseThan(Verdict.RACE) || seconds == 0 ? NOTHING : seconds + (prediction.mayTakeLonger() ? "+ s" : " s");
	}

	static String words(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
	}
}
