package org.clusterwright.formats.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.config.ConfigDiff;
import org.clusterwright.model.config.ConfigDiff.Entry;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.ConfigBlocks;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * Moves what a file says into the design's own statements. Importers only guess at those: a guess is kept if it leaves less for the {@code configure} block,
 * and that block makes up for whatever still differs. So a wrong guess can cost readability, but never meaning.
 */
public final class Lifting {
	/** Each trial compares two whole trees, so a larger file gets fewer. */
	private static final int MOST_COMPARED_ELEMENTS = 200_000;
	private static final int MOST_TRIALS = 400;
	/** With fewer, so little of a large file would be lifted that it is not worth the time. */
	private static final int FEWEST_TRIALS = 50;

	private final DesignDraft draft;
	private final ParsedConfig source;
	private final Function<EffectiveCluster, ConfigElement> derive;
	private final Deque<Runnable> undo = new ArrayDeque<>();
	private long trials;
	private OptionalInt remainder = OptionalInt.empty();

	/** {@code derive} gives the file's tree without any overrides. */
	public Lifting(DesignDraft draft, ParsedConfig source, Function<EffectiveCluster, ConfigElement> derive) {
		this.draft = draft;
		this.source = source;
		this.derive = derive;
		long affordable = MOST_COMPARED_ELEMENTS / source.root().all().count();
		this.trials = affordable < FEWEST_TRIALS ? 0 : Math.min(MOST_TRIALS, affordable);
	}

	public DesignDraft draft() {
		return draft;
	}

	/** Runs changes made with {@link #add} and {@link #assign}, and takes them back unless they help. Attempts may be nested. */
	public boolean attempt(Runnable changes) {
		return trials-- > 0 && remainder() > 0 && preferring(changes);
	}

	/** The same for a change that is worth its trial in a file of any size. */
	public boolean preferring(Runnable changes) {
		int before = remainder();
		int mark = undo.size();
		changes.run();
		if (remainder() < before) {
			return true;
		}
		while (undo.size() > mark) {
			undo.pop().run();
		}
		remainder = OptionalInt.of(before);
		return false;
	}

	/** Runs changes made with {@link #add} and {@link #assign}, for a caller that judges them itself. Returns what takes them back. */
	public Runnable tentatively(Runnable changes) {
		int mark = undo.size();
		changes.run();
		remainder = OptionalInt.empty();
		List<Runnable> steps = new ArrayList<>();
		while (undo.size() > mark) {
			steps.add(undo.pop());
		}
		return () -> {
			steps.forEach(Runnable::run);
			remainder = OptionalInt.empty();
		};
	}

	public <T extends Statement> T add(Block block, T statement) {
		changed(() -> EcoreUtil.remove(statement));
		return Insertions.put(block, statement);
	}

	public void assign(EObject element, EStructuralFeature feature, Object value) {
		Object old = element.eGet(feature);
		changed(() -> element.eSet(feature, old));
		element.eSet(feature, value);
	}

	public Section section(String name) {
		return Statements.section(draft.design(), name).orElseGet(() -> {
			Section made = DesignFactory.eINSTANCE.createSection();
			made.setName(name);
			return add(draft.design(), made);
		});
	}

	/** Sets a parameter from a native value, if the block has that parameter and it takes the value. */
	public boolean set(Block block, String key, String value) {
		Optional<String> text = Stacks.catalog(block).spec(block, key).map(SettingSpec::type).filter(t -> Settings.find(block, key).isEmpty() && draft.isParameterName(key))
				.flatMap(type -> designText(type, value));
		text.ifPresent(t -> add(block, Parameters.setting(key, List.of(Parameters.text(t)))));
		return text.isPresent();
	}

	public boolean attempt(Block block, String key, String value) {
		return attempt(() -> set(block, key, value));
	}

	/** Gives a statement the comment that stood above an element, or above one of its attributes. */
	public void comment(Statement statement, ConfigElement element, String attribute) {
		List<String> lines = source.takeComment(element, attribute);
		if (!lines.isEmpty()) {
			draft.comment(statement, lines);
		}
	}

	/** Writes the {@code configure} block. */
	public void finish() {
		new ConfigBlocks((entry, statement) -> List.of("", entry.key()).forEach(attribute -> comment(statement, entry.source(), attribute)))
				.update(draft.design(), source.file(), List.of(), difference());
	}

	/** A native value in the design's spelling. */
	public static Optional<String> designText(ValueType type, String value) {
		return Stream.of(type instanceof ValueType.Flag ? flag(value) : type.designText(value), value).filter(type::accepts).findFirst();
	}

	private static String flag(String value) {
		return Map.of("1", "yes", "true", "yes", "0", "no", "false", "no").getOrDefault(value, value);
	}

	private void changed(Runnable back) {
		undo.push(back);
		remainder = OptionalInt.empty();
	}

	private int remainder() {
		remainder = OptionalInt.of(remainder.orElseGet(() -> difference().stream().mapToInt(Entry::size).sum()));
		return remainder.getAsInt();
	}

	private List<Entry> difference() {
		return ConfigDiff.between(source.file(), derive.apply(draft.effective()), source.root());
	}
}
