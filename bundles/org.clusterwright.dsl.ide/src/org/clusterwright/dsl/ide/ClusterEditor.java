package org.clusterwright.dsl.ide;

import com.google.inject.Key;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.edit.KeptValues;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.text.LineEnds;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.Grammar;
import org.eclipse.xtext.IGrammarAccess;
import org.eclipse.xtext.conversion.IValueConverterService;
import org.eclipse.xtext.formatting2.FormatterPreferences;
import org.eclipse.xtext.formatting2.FormatterRequest;
import org.eclipse.xtext.formatting2.IFormatter2;
import org.eclipse.xtext.formatting2.regionaccess.ITextReplacement;
import org.eclipse.xtext.formatting2.regionaccess.TextRegionAccessBuilder;
import org.eclipse.xtext.preferences.IPreferenceValuesProvider;
import org.eclipse.xtext.preferences.TypedPreferenceValues;

/**
 * Model changes as the smallest text changes. Each edit works on a parse of its own. Xtext's IChangeSerializer is not used: on this grammar it
 * left keywords behind when a value was unset, failed on unset references and lists of enums, and printed whole blocks anew.
 */
public final class ClusterEditor {
	private final ClusterLanguage language;

	public ClusterEditor(ClusterLanguage language) {
		this.language = Objects.requireNonNull(language);
	}

	/**
	 * Runs {@code change} on a parse of {@code text} and says what to replace in it; a {@link RefusedEdit} it throws is the reason of a rejection. What the change
	 * would do to others without saying so is written down as it was ({@link KeptValues}).
	 */
	public EditResult edit(String text, Consumer<Cluster> change) {
		return editExactly(text, root -> {
			KeptValues kept = new KeptValues(root);
			change.accept(root);
			return kept.restore();
		});
	}

	/** As {@link #edit(String, Consumer)}, for a change that applies {@link KeptValues} itself and returns what it affects. */
	public EditResult editExactly(String text, Function<Cluster, List<AffectedSpace>> change) {
		if (LineEnds.areReturns(text)) {
			EditResult result = editExactly(LineEnds.withFeeds(text), change);
			return result instanceof EditResult.Edited edited ? new EditResult.Edited(withReturns(edited.replacements()), edited.affected()) : result;
		}
		ParsedDesign parsed = language.asWritten().parse(text);
		Optional<UnreadableValues> unreadable = parsed.resource().flatMap(UnreadableValues::of);
		if (parsed.root().isEmpty() || unreadable.isEmpty()) {
			return broken(text);
		}
		Cluster root = parsed.root().get();
		DesignDiff diff = new DesignDiff(text, root, unreadable.get(), grammar(), converters());
		FollowingAnchors anchors = new FollowingAnchors(language, text, root);
		try {
			List<AffectedSpace> affected = language.stack().isPresent()
					? StackOverride.during(root, language.stack().get(), change) : change.apply(root);
			return new EditResult.Edited(anchors.addedTo(diff.edits()), affected);
		} catch (DesignDiff.Unsayable | RefusedEdit e) {
			return new EditResult.Rejected(List.of(), e.getMessage());
		}
	}

	/** The errors of a design that are more than another has of their code. */
	public static List<Finding> newErrors(ParsedDesign before, ParsedDesign after) {
		Map<Code, Long> known = before.findings().stream().filter(Finding::isError).collect(Collectors.groupingBy(Finding::code, Collectors.counting()));
		Map<Code, List<Finding>> now = after.findings().stream().filter(Finding::isError).collect(Collectors.groupingBy(Finding::code, LinkedHashMap::new, Collectors.toList()));
		Set<String> said = before.findings().stream().map(Finding::message).collect(Collectors.toSet());
		return now.entrySet().stream().filter(e -> e.getValue().size() > known.getOrDefault(e.getKey(), 0L))
				.flatMap(e -> e.getValue().stream().sorted(Comparator.comparing(f -> said.contains(f.message())))).toList();
	}

	/** Those of the {@link #newErrors} that leave the design without files. */
	public static List<Finding> newMistakes(ParsedDesign before, ParsedDesign after) {
		return newErrors(before, after).stream().filter(Finding::isMistake).toList();
	}

	/** No edit is sound where the model is not all that is written. */
	private EditResult broken(String text) {
		ParsedDesign checked = language.validate(text);
		return new EditResult.Rejected(checked.findings(), checked.syntaxError().map(f -> "Fix line " + f.place().line() + " first: " + f.message() + ".").orElse("The design cannot be parsed."));
	}

	/** As {@link #edit(String, Consumer)} for one element; rejected where the path leads to none, or to one of several of a name. */
	public <T extends EObject> EditResult edit(String text, ElementPath path, Class<T> type, Consumer<T> change) {
		Optional<EObject> found = language.parse(text).root().flatMap(path::find);
		if (found.isEmpty() || !type.isInstance(found.get())) {
			return new EditResult.Rejected(List.of(), "The element no longer exists, or its name is not unique.");
		}
		return edit(text, cluster -> change.accept(type.cast(path.find(cluster).orElseThrow())));
	}

	/** As {@link #print(Cluster)}, with lines of comment above statements. */
	public String print(Cluster cluster, Function<Statement, List<String>> comments) {
		return new DesignPrinter(cluster, grammar(), converters(), comments).print(cluster);
	}

	/** Whether a parameter can be called so; an option can have any name. */
	public boolean isParameterName(String name) {
		return !name.isEmpty() && !converters().toString(name, "LooseKey").startsWith("\"");
	}

	private Grammar grammar() {
		return language.injector().getInstance(IGrammarAccess.class).getGrammar();
	}

	private IValueConverterService converters() {
		return language.injector().getInstance(IValueConverterService.class);
	}

	/** The edits that format the text whole; none where it has syntax errors, since formatting guesses then. */
	public List<Replacement> format(String text) {
		if (LineEnds.areReturns(text)) {
			return withReturns(format(LineEnds.withFeeds(text)));
		}
		ParsedDesign parsed = language.asWritten().parse(text);
		if (parsed.resource().flatMap(UnreadableValues::of).isEmpty()) {
			return List.of();
		}
		FormatterRequest request = language.injector().getInstance(FormatterRequest.class);
		request.setAllowIdentityEdits(false);
		request.setFormatUndefinedHiddenRegionsOnly(false);
		request.setPreferences(TypedPreferenceValues.castOrWrap(language.injector().getInstance(Key.get(IPreferenceValuesProvider.class, FormatterPreferences.class)).getPreferenceValues(parsed.resource().get())));
		request.setTextRegionAccess(language.injector().getInstance(TextRegionAccessBuilder.class).forNodeModel(parsed.resource().get()).create());
		return replacements(text, language.injector().getInstance(IFormatter2.class).format(request));
	}

	/** As {@link #format(String)} for the lines that a region touches. What stands between two lines belongs to the second. */
	public List<Replacement> format(String text, int offset, int length) {
		if (LineEnds.areReturns(text)) {
			return withReturns(format(LineEnds.withFeeds(text), offset, length));
		}
		int start = text.lastIndexOf('\n', offset - 1) + 1;
		// A selection of whole lines ends at the start of the next one, which is not meant.
		int last = length > 0 && text.charAt(offset + length - 1) == '\n' ? offset + length - 1 : offset + length;
		int next = text.indexOf('\n', last);
		int end = next < 0 ? text.length() : next;
		return format(text).stream().filter(r -> r.offset() + r.length() >= start && r.offset() + r.length() <= end).toList();
	}

	/** As {@link #format(String)} or {@link #format(String, int, int)}, with the reason where it cannot be done; formats all where {@code length} is 0. */
	public EditResult formatted(String text, int offset, int length) {
		ParsedDesign parsed = language.asWritten().parse(text);
		if (parsed.resource().flatMap(UnreadableValues::of).isEmpty()) {
			return broken(text);
		}
		return new EditResult.Edited(length == 0 ? format(text) : format(text, offset, length));
	}

	/** The formatter writes this machine's line ends; what differs in that alone is no change. */
	private static List<Replacement> replacements(String text, List<ITextReplacement> edits) {
		return new StatementLayout(text).inItsLineEnds(edits.stream().map(e -> new Replacement(e.getOffset(),
				e.getLength(), withoutReturns(e.getReplacementText()))).toList()).stream()
				.filter(r -> !withoutReturns(text.substring(r.offset(), r.offset() + r.length())).equals(withoutReturns(r.text()))).toList();
	}

	private static List<Replacement> withReturns(List<Replacement> edits) {
		return edits.stream().map(e -> new Replacement(e.offset(), e.length(), e.text().replace('\n', '\r'))).toList();
	}

	private static String withoutReturns(String text) {
		return text.replace("\r\n", "\n");
	}
}
