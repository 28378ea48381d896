package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;

/**
 * Tries to lead one edited file back to the design. A try goes in rounds: what differs is said in the design, the file is generated anew, and what still
 * differs is said in the next round. So consequences of one change need not be understood, only seen.
 */
final class ReverseSearch {
	private static final int ROUNDS = 4;

	private final Function<String, ParsedDesign> validator;
	private final ClusterEditor editor;
	private final EditableFormat format;
	private final String text;
	private final String node;
	private final NativePath path;
	private final String edited;
	private final Set<String> before;
	private final List<NativeChange> changes;
	private final Predicate<Finding> isObstacle;
	private final Predicate<String> meansTheEdit;
	private final Map<String, List<NativeChange>> leftByText = new HashMap<>();

	/**
	 * @param before the file's text as it was edited from
	 * @param changes what differs in the text, on a model that nobody changes
	 */
	ReverseSearch(ClusterLanguage language, Function<String, ParsedDesign> validator, EditableFormat format, String text, String node, NativePath path, String before, String edited, List<NativeChange> changes,
			Predicate<Finding> isObstacle, Predicate<String> meansTheEdit) {
		this.meansTheEdit = meansTheEdit;
		this.isObstacle = isObstacle;
		this.validator = validator;
		this.editor = new ClusterEditor(language);
		this.format = format;
		this.text = text;
		this.node = node;
		this.path = path;
		this.edited = edited;
		this.before = before.lines().collect(Collectors.toSet());
		this.changes = List.copyOf(changes);
	}

	Attempt run(ChangeSelection choice) {
		return new Try(choice).run();
	}

	private final class Try {
		private final ChangeSelection choice;
		private final List<String> said = new ArrayList<>();
		private final Set<String> seen = new HashSet<>();
		private Optional<Supplier<Attempt>> firstRound = Optional.empty();
		private boolean settled;
		private Attempt.Respelled same;
		private Optional<Finding> error = Optional.empty();

		Try(ChangeSelection choice) {
			this.choice = choice;
		}

		/** If a value appears twice and only one was edited, later rounds flip it back and forth. The first round then did what the user meant. */
		Attempt run() {
			Attempt last;
			try {
				last = rounds();
			} catch (RuntimeException e) {
				// Formats expect a valid design, which a half-made edit need not be.
				last = failed(error.orElseThrow(() -> e));
			}
			// An order or an ID is not worth a patch.
			if (same != null && !(last instanceof Attempt.Made made && Patches.size(made.design()) <= Patches.size(same.made().design()))) {
				return same;
			}
			return last instanceof Attempt.Made || settled && last instanceof Attempt.Respelled ? last
					: firstRound.map(Supplier::get).filter(Attempt.Respelled.class::isInstance).orElse(last);
		}

		private Attempt rounds() {
			String design = text;
			List<Replacement> replacements = List.of();
			Optional<NativeFile> made = Optional.empty();
			ParsedDesign parsed = null;
			for (int i = 0; i < ROUNDS && seen.add(design); i++) {
				// A round needs a model of its own, which costs more than a look at the one that is there.
				if (!hasWay(i == 0 ? changes : left(parsed))) {
					settled = true;
					break;
				}
				Round round = new Round(choice);
				EditResult result = editor.edit(design, round);
				if (round.applied.isEmpty()) {
					settled = true;
					break;
				}
				switch (result) {
					case EditResult.Rejected rejected -> {
						return failed(rejected.reason());
					}
					case EditResult.Edited edit -> {
						replacements = i == 0 ? edit.replacements() : List.of();
						design = Replacement.apply(design, edit.replacements());
					}
				}
				round.applied.stream().map(DesignChange::description).filter(d -> !said.contains(d)).forEach(said::add);
				parsed = validator.apply(design);
				error = parsed.findings().stream().filter(isObstacle).findFirst();
				if (error.isPresent() && !parsed.isWhole()) {
					break;
				} else if (error.isPresent()) {
					continue; // only the finished design has to be valid
				}
				made = parsed.root().flatMap(r -> file(Stacks.effective(r)));
				if (made.isEmpty()) {
					return failed("The design would no longer generate this file.");
				}
				String generated = made.get().content().text();
				Attempt.Made outcome = new Attempt.Made(parsed, replacements, said);
				if (generated.equals(edited)) {
					return outcome;
				}
				if (same == null && meansTheEdit.test(generated)) {
					TextLines.Difference difference = TextLines.difference(generated, edited);
					same = new Attempt.Respelled(outcome, generated, difference.place(), "The design formats this differently. " + difference.reason());
				}
				if (i == 0) {
					firstRound = Optional.of(() -> otherwise(generated, outcome));
				}
			}
			if (error.isPresent()) {
				return failed(error.get());
			}
			return made.isEmpty() ? failed("The design cannot express this.") : otherwise(made.get().content().text(), new Attempt.Made(parsed, replacements, said));
		}

		private boolean hasWay(List<NativeChange> open) {
			return open.stream().anyMatch(change -> choice.of(change).isPresent());
		}

		/** Every change was said, but it comes out otherwise. */
		private Attempt otherwise(String generated, Attempt.Made made) {
			TextLines.Difference difference = TextLines.difference(generated, edited);
			List<NativeChange> left = left(made.design());
			if (left.stream().allMatch(NativeChange::spelling)) {
				return new Attempt.Respelled(made, generated, difference.place(), "The design formats this differently. " + difference.reason());
			}
			if (choice != ChangeSelection.RAW && left.stream().allMatch(c -> c.spelling() || isUntouched(c))) {
				return new Attempt.Respelled(made, generated, difference.place(), "Other lines depend on this one. " + difference.reason());
			}
			return blocked().orElseGet(() -> new Attempt.Failed(difference.place(), difference.reason(), Optional.empty()));
		}

		/** A line that the author left as it was, so that it differs only since it follows from what was changed. */
		private boolean isUntouched(NativeChange change) {
			int offset = change.place().offset();
			int end = edited.indexOf('\n', offset);
			String line = edited.substring(offset, end < 0 ? edited.length() : end);
			return change.place().length() > 0 && before.contains(line);
		}

		private Attempt failed(Finding finding) {
			return failed("This would cause an error in the design: " + finding.message());
		}

		private Attempt failed(String reason) {
			Place place = changes.stream().filter(c -> choice.of(c).isPresent()).findFirst().map(NativeChange::place).orElse(Place.START);
			return blocked().orElseGet(() -> new Attempt.Failed(place, reason, Optional.empty()));
		}

		/** A change that cannot be said is the better reason for whatever went wrong. */
		private Optional<Attempt> blocked() {
			return changes.stream().filter(c -> choice.of(c).isEmpty() && !(c.spelling() && error.isPresent())).findFirst().map(c -> ReverseSearch.this.refused(c));
		}
	}

	/** The refusal of one change. */
	Attempt.Failed refused(NativeChange change) {
		return new Attempt.Failed(change.place(), change.refusal(), change.element().flatMap(e -> ElementsInText.place(e, text)));
	}

	/** One round on a model of its own: generates, compares, and runs the chosen ways. */
	private final class Round implements Consumer<Cluster> {
		private final ChangeSelection choice;
		private final List<DesignChange> applied = new ArrayList<>();

		Round(ChangeSelection choice) {
			this.choice = choice;
		}

		@Override
		public void accept(Cluster cluster) {
			for (NativeChange change : changes(Stacks.effective(cluster))) {
				choice.of(change).ifPresent(w -> {
					w.change().run();
					applied.add(w);
				});
			}
		}
	}

	/** What still differs in the file of a design. Its ways must not be run. */
	private List<NativeChange> left(ParsedDesign design) {
		return leftByText.computeIfAbsent(design.text(), _ -> changes(Stacks.effective(design.root().orElseThrow())));
	}

	private List<NativeChange> changes(EffectiveCluster cluster) {
		Optional<EffectiveNode> owner = cluster.nodes().stream().filter(n -> n.name().value().equals(node)).findFirst();
		return owner.flatMap(o -> file(cluster).map(f -> format.changes(cluster, o, f, edited))).orElse(List.of());
	}

	private Optional<NativeFile> file(EffectiveCluster cluster) {
		return format.file(cluster, node, path);
	}
}
