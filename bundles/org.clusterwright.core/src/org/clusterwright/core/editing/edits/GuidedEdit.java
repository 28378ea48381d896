package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Finding;

/**
 * An edit that reaches beyond its element, worked out for one set of answers. However much it changes, it is one
 * change of the text.
 *
 * @param gone    what else it removes
 * @param changed what else it changes
 * @param notes   sentences on what else to know
 * @param errors  those that the design has only afterward
 * @param text    the design afterward
 */
public record GuidedEdit(List<Question> questions, List<String> gone, List<String> changed, List<String> notes,
		List<String> errors, EditResult result, String text) {
	/** The comment that a new design has above wait-for-all. */
	public static final String BOTH_NODES = "After both nodes have been down, nothing starts until both are back.";
	private static final int MOST_TRIES = 6;
	private static final Pattern BETWEEN_WORDS = Pattern.compile("[ ,;]+");
	private static final Pattern BOTH_NODES_LINE = Pattern.compile("\\R[ \\t]*// (" + Pattern.quote(BOTH_NODES)
			+ ")(?=\\R[ \\t]*votequorum)");

	/** With the suggested answers, or with another one if only that leaves no errors. Not for the UI thread. */
	public static GuidedEdit suggested(ClusterLanguage language, String text, BiConsumer<Cluster, Decisions> change) {
		GuidedEdit first = of(language, text, Map.of(), change);
		return first.errors().isEmpty() ? first : first.questions().stream()
				.flatMap(question -> question.answers().stream().skip(1).map(answer -> Map.of(question.id(), answer)))
				.limit(MOST_TRIES).map(answers -> of(language, text, answers, change))
				.filter(other -> other.errors().isEmpty() && other.result() instanceof EditResult.Edited).findFirst()
				.orElse(first);
	}

	/** The chosen answers, by the IDs of their questions. */
	public Map<String, String> answers() {
		return questions.stream().collect(Collectors.toMap(Question::id, Question::chosen));
	}

	/** Runs all checks, so it is not for the UI thread. */
	public static GuidedEdit of(ClusterLanguage language, String text, Map<String, String> answers,
			BiConsumer<Cluster, Decisions> change) {
		Decisions decisions = new Decisions(answers);
		EditResult result = edit(language, text, decisions, change);
		String after = result instanceof EditResult.Edited edited ? Replacement.apply(text, edited.replacements())
				: text;
		ParsedDesign checked = language.validate(after);
		List<Finding> errors = checked.hasErrors() ? ClusterEditor.newErrors(language.validate(text), checked)
				: List.of();
		return new GuidedEdit(decisions.questions(), decisions.gone(), decisions.changed(), decisions.notes(),
				errors.stream().map(error -> "Line " + error.place().line() + ": " + error.message()).toList(), result,
				after);
	}

	/** The problems that a design has only after an edit. One that was there may now be worded differently. */
	public static List<Finding> newProblems(ClusterLanguage language, String before, String after) {
		List<Finding> found = new ArrayList<>(language.validate(after).findings());
		language.validate(before).findings().stream()
				.filter(old -> !removeFirst(found, now -> now.message().equals(old.message()))).toList()
				.forEach(old -> removeMostAlike(found, old));
		return found;
	}

	private static void removeMostAlike(List<Finding> findings, Finding old) {
		List<String> words = words(old);
		findings.stream().filter(now -> now.code() == old.code())
				.max(Comparator.comparingLong(now -> words(now).stream().distinct().filter(words::contains).count()))
				.ifPresent(findings::remove);
	}

	private static List<String> words(Finding finding) {
		return List.of(BETWEEN_WORDS.split(finding.message()));
	}

	private static boolean removeFirst(List<Finding> findings, Predicate<Finding> which) {
		return findings.stream().filter(which).findFirst().map(findings::remove).orElse(false);
	}

	/** Only the change of the text. */
	public static EditResult edit(ClusterLanguage language, String text, Decisions decisions,
			BiConsumer<Cluster, Decisions> change) {
		List<Replacement> comment = new ArrayList<>();
		EditResult result = new ClusterEditor(language).edit(text, cluster -> {
			boolean waited = NodeCount.waitsForAll(cluster);
			int nodes = Statements.all(cluster, Node.class).size();
			change.accept(cluster, decisions);
			if (waited && nodes != Statements.all(cluster, Node.class).size()) {
				outdatedComment(text, cluster).ifPresent(comment::add);
			}
		});
		if (!(result instanceof EditResult.Edited edited)) {
			return result;
		}
		comment.removeIf(own -> edited.replacements().stream().anyMatch(other -> overlap(own, other)));
		return new EditResult.Edited(Stream.concat(edited.replacements().stream(), comment.stream())
				.sorted(Comparator.comparingInt(Replacement::offset)).toList(), edited.affected());
	}

	/** Only our own comment is touched. What the user wrote stays. */
	private static Optional<Replacement> outdatedComment(String text, Cluster cluster) {
		return BOTH_NODES_LINE.matcher(text).results().findFirst().map(line -> NodeCount.waitsForAll(cluster)
				? new Replacement(line.start(1), BOTH_NODES.length(),
						"After all nodes have been down, nothing starts until all are back.")
				: new Replacement(line.start(), line.end() - line.start(), ""));
	}

	private static boolean overlap(Replacement a, Replacement b) {
		return a.offset() < b.offset() + b.length() && b.offset() < a.offset() + a.length();
	}

	/** Whether there is nothing to ask or to tell beforehand. */
	public boolean isPlain() {
		return questions.isEmpty() && gone.isEmpty() && changed.isEmpty() && notes.isEmpty() && errors.isEmpty();
	}
}
