package org.clusterwright.core.diagram.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.NeverStarts;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * How many single failures a design survives, and what to do about the others.
 *
 * @param weaknesses one for each service that never starts; then one for each row of the matrix that is not survived
 *                   or uncertain for another reason, worst first
 */
public record FailureSummary(int survived, int notSurvived, int uncertain, List<Weakness> weaknesses) {
	/**
	 * A failure that is not survived, or uncertain.
	 *
	 * @param words   what fails, as a clause
	 * @param outcome the prediction's summary
	 * @param advice  what would help, as a sentence
	 * @param element where the advice is followed
	 * @param cases   how many failures it stands for, such as one for each node
	 * @param step    how the advice is followed if there is no fix
	 * @param brief   what fails and what comes of it, as a sentence
	 */
	public record Weakness(Verdict verdict, List<Word> words, String outcome, String advice, ElementPath element,
			Optional<Fix> fix, int cases, Kind kind, Improvement.Step step, String brief) {
		public enum Kind {
			/** It takes no failure. */
			NEVER_STARTS,
			/** Another design would do better. */
			AVOIDABLE,
			/** The cluster's configuration cannot change the outcome. */
			BEYOND_DESIGN
		}

		public String title() {
			return words.stream().map(Word::text).collect(Collectors.joining(" "));
		}
	}

	/** {@code isName} tells a name from the design, which can be any word, from the clause around it. */
	public record Word(String text, boolean isName) {
	}

	/**
	 * An edit of the design's text after which the failure is predicted to be survived.
	 *
	 * @param effect   how the cluster will behave, in sentences
	 * @param survived how many single failures the design survives with it
	 */
	public record Fix(String title, String effect, EditResult.Edited edit, int survived) {
	}

	/** For a design with nodes and without errors. Slow; the result is incomplete once canceled. */
	public static FailureSummary of(ClusterLanguage language, ParsedDesign design, BooleanSupplier canceled) {
		EffectiveCluster cluster = Stacks.effective(design.root().orElseThrow());
		Matrix matrix = Matrix.singles(cluster, canceled);
		FailureFixes fixes = new FailureFixes(language, design, matrix, canceled);
		List<Weakness> weaknesses = new ArrayList<>(NeverStarts.stopped(cluster).stream()
				.filter(NeverStarts.Stopped::isService).map(stopped -> neverStarting(cluster, stopped)).toList());
		boolean allStart = weaknesses.isEmpty();
		for (Matrix.Row row : matrix.rows()) {
			if (severity(row) == Severity.INFO || !allStart && !doesHarm(cluster, row)) {
				continue;
			}
			FailureAdvice advice = FailureAdvice.of(cluster, row);
			Optional<Fix> fix = fixes.find(cluster, row);
			Weakness.Kind kind = fix.isPresent() || FailureAdvice.canHelp(cluster, row) ? Weakness.Kind.AVOIDABLE
					: Weakness.Kind.BEYOND_DESIGN;
			weaknesses.add(new Weakness(row.cells().verdict(), words(row), row.summary(), advice.text(),
					ElementPath.of(advice.element()), fix, row.cases().size(), kind, advice.step(),
					FailureSentence.of(cluster, row)));
		}
		return new FailureSummary(count(matrix, Severity.INFO), count(matrix, Severity.ERROR),
				count(matrix, Severity.WARNING), List.copyOf(weaknesses));
	}

	private static Weakness neverStarting(EffectiveCluster cluster, NeverStarts.Stopped stopped) {
		EObject element = stopped.origin().element();
		String cause = "Cause: " + stopped.reason() + ".";
		return new Weakness(Verdict.OUTAGE,
				List.of(new Word(stopped.subject(), true), new Word("would never start", false)), cause,
				cause + " " + stopped.advice(),
				ElementPath.of(EcoreUtil.isAncestor(cluster.design(), element) ? element : cluster.design()),
				Optional.empty(), 1, Weakness.Kind.NEVER_STARTS, Improvement.Step.SHOW_FORM,
				stopped.subject() + " would never start.");
	}

	/** False if it is an outage only because a service never starts, so that advice on the part would mislead. */
	private static boolean doesHarm(EffectiveCluster cluster, Matrix.Row row) {
		if (row.cells().verdict() != Verdict.OUTAGE) {
			return true;
		}
		List<String> stopped = NeverStarts.stopped(cluster).stream().map(NeverStarts.Stopped::name).toList();
		Prediction prediction = Predictions.of(cluster).failure(row.cases().getFirst());
		return prediction.quorate().isEmpty() || prediction.services().stream().anyMatch(fate -> fate.from().isPresent()
				&& fate.kind().compareTo(Fate.Kind.MOVED) > 0 && !stopped.contains(fate.name()));
	}

	static Severity severity(Matrix.Row row) {
		return Forecast.severity(row.cells().verdict());
	}

	private static int count(Matrix matrix, Severity severity) {
		return matrix.rows().stream().filter(row -> severity(row) == severity).mapToInt(row -> row.cases().size())
				.sum();
	}

	private static List<Word> words(Matrix.Row row) {
		Part part = row.cases().getFirst().getFirst();
		List<String> names = Stream.concat(part.node().map(node -> node.name().value()).stream(),
				Stream.ofNullable(part.design() instanceof Named named ? named.getName() : null)).toList();
		return Stream.of(row.title().split(" ")).map(word -> new Word(word, names.contains(word))).toList();
	}
}
