package org.clusterwright.core.diagram.whatif;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;

/**
 * A prediction for the desktop, as plain values: it is made in the background and read on the UI thread.
 *
 * @param parts the names of the failed parts that the design has
 * @param title what fails, as a clause
 * @param stack the design's own; its practice cluster may run another
 */
public record Forecast(List<String> parts, String title, String stack, Verdict verdict, String summary, List<Line> timeline, List<String> unknowns, Consequences consequences,
		List<String> assumptions) {
	/** A step; {@code place} is in the design's text. */
	public record Line(long atMillis, String text, String source, Optional<Place> place) {
	}

	/** Names that the design does not have, or no longer, are left out; absent if nothing is left to predict. */
	public static Optional<Forecast> of(ParsedDesign design, Collection<String> names, boolean coldStart) {
		return design.root().map(Stacks::effective).filter(c -> !c.nodes().isEmpty()).flatMap(cluster -> {
			List<Part> all = Matrix.singleParts(cluster);
			List<Part> parts = names.stream().flatMap(name -> all.stream().filter(p -> p.name().equals(name))).toList();
			if (parts.isEmpty() && !coldStart) {
				return Optional.empty();
			}
			Prediction prediction = coldStart ? Predictions.of(cluster).coldStart(parts) : Predictions.of(cluster).failure(parts);
			String title = Phrases.listed(Stream.concat(Stream.of("the cluster starts after a full stop").filter(s -> coldStart), parts.stream().map(Part::failure)));
			List<Line> lines = prediction.timeline().stream()
					.map(s -> new Line(s.atMillis(), s.text(), s.source(), s.element().flatMap(e -> ElementsInText.place(e, design.text())))).toList();
			return Optional.of(new Forecast(parts.stream().map(Part::name).toList(), title, cluster.stack().name().toString(), prediction.verdict(), prediction.summary(), lines,
					prediction.unknowns().stream().filter(u -> !u.equals(prediction.summary())).toList(), new Consequences(cluster, prediction),
					prediction.assumptions()));
		});
	}

	/** At the start of a sentence. */
	public static String label(Verdict verdict) {
		return Character.toUpperCase(verdict.label().charAt(0)) + verdict.label().substring(1);
	}

	/** How a verdict is marked. */
	public static Severity severity(Verdict verdict) {
		return verdict.isWorseThan(Verdict.RACE) ? Severity.ERROR : verdict.isWorseThan(Verdict.FAILOVER) ? Severity.WARNING : Severity.INFO;
	}
}
