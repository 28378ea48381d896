package org.clusterwright.formats.edits;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativeValues;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bridge;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.Mac;
import org.clusterwright.model.values.Percent;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Lists the changes of the design that could be behind one changed piece of a line, starting with the values that the trace leads to. */
final class Candidates {
	private final Catalog catalog;
	private final String before;
	private final String after;
	private final WordChange word;
	private final List<String> spellings;
	private final List<Candidate> found = new ArrayList<>();

	/** {@code before} and {@code after} are the whole line; one of them is empty if the line was added or removed. */
	Candidates(Catalog catalog, String before, String after, WordChange word) {
		this.catalog = catalog;
		this.before = before;
		this.after = after;
		this.word = word;
		this.spellings = Spellings.of(word.after());
	}

	/** Overriding a derived value comes before changing what it is derived from, which would affect more. */
	List<Candidate> at(List<Origin> origins) {
		Set<EObject> traced = new LinkedHashSet<>();
		origins.forEach(o -> traced.add(o.element()));
		Set<EObject> inputs = new LinkedHashSet<>();
		origins.forEach(o -> collectInputs(o, inputs));
		inputs.removeAll(traced);
		if (!before.isEmpty()) {
			traced.forEach(this::element);
		}
		traced.stream().flatMap(Candidates::enclosingBlocks).distinct().forEach(this::parameters);
		if (!before.isEmpty() && !after.isEmpty()) {
			inputs.forEach(this::element);
		}
		return found;
	}

	private static void collectInputs(Origin origin, Set<EObject> inputs) {
		inputs.add(origin.element());
		if (origin instanceof Origin.Derived derived) {
			derived.inputs().forEach(i -> collectInputs(i, inputs));
		}
	}

	private static Stream<Block> enclosingBlocks(EObject element) {
		return Stream.iterate(element, Objects::nonNull, EObject::eContainer).filter(Block.class::isInstance).map(Block.class::cast);
	}

	private void element(EObject element) {
		switch (element) {
			case Setting setting -> values(setting, setting.getValues(), type(catalog, setting));
			case Option option -> values(option, option.getValues(), ValueType.TEXT);
			case Route route when after.isEmpty() -> removal(route);
			case Raw raw -> rawLines(raw);
			case Amount amount -> amount(amount);
			default -> {
				element.eContents().stream().filter(Amount.class::isInstance).forEach(this::element);
				element.eClass().getEAllAttributes().stream().filter(a -> isEditable(element, a)).forEach(a -> attribute(element, a));
				element.eClass().getEAllReferences().stream().filter(r -> !r.isContainment() && !r.isMany()).forEach(r -> reference(element, r));
			}
		}
	}

	static ValueType type(Catalog catalog, Setting setting) {
		return setting.eContainer() instanceof Block block ? catalog.spec(block, setting.getKey()).map(SettingSpec::type).orElse(ValueType.TEXT) : ValueType.TEXT;
	}

	/** Most names also appear inside paths and other text, which only Rename in the editor keeps in step. */
	static boolean canRename(EObject element) {
		return element instanceof Nic || element instanceof Bond || element instanceof Bridge;
	}

	private static boolean isEditable(EObject element, EAttribute attribute) {
		return !attribute.isMany() && attribute != DesignPackage.Literals.NODE__NODE_ID && (attribute != DesignPackage.Literals.NAMED__NAME || canRename(element));
	}

	private void values(Statement statement, List<Value> values, ValueType type) {
		for (Value value : values) {
			if (value instanceof TextValue text) {
				guesses(text.getText()).filter(type::accepts)
						.forEach(g -> add(statement, g + " instead of " + text.getText(), m -> m.get(text).setText(g)));
				if (word.after().isEmpty() && values.size() > 1) {
					add(statement, "remove " + text.getText(), m -> EcoreUtil.remove(m.get(text)));
				}
			}
		}
		if (word.after().isEmpty()) {
			removal(statement);
		}
	}

	private void rawLines(Raw raw) {
		List<NativeLine> lines = NativeLine.split(raw.getText());
		for (NativeLine line : lines.stream().filter(l -> !l.source().isBlank() && WordChange.words(before).containsAll(WordChange.words(l.source()))).toList()) {
			Stream<String> guesses = after.isEmpty() ? Stream.of("")
					: Stream.concat(Spellings.edited(line.source().strip(), before, after).map(g -> g + "\n"), Spellings.edited(line.source(), word.before(), word.after()));
			guesses.forEach(guess -> add(raw, (guess.isEmpty() ? "remove " : guess.strip() + " instead of ") + line.shown(), m -> replace(m.get(raw), line, guess)));
		}
	}

	private static void replace(Raw raw, NativeLine line, String instead) {
		String text = NativeLine.split(raw.getText()).stream().map(l -> l.source().equals(line.source()) ? instead : l.source()).collect(Collectors.joining());
		if (text.isBlank()) {
			EcoreUtil.remove(raw);
		} else {
			raw.setText(text);
		}
	}

	private void removal(Statement statement) {
		found.add(new Candidate("remove " + DesignWords.title(statement), m -> EcoreUtil.remove(m.get(statement))));
	}

	private Stream<String> guesses(String value) {
		return Stream.of(Spellings.edited(value, word.before(), word.after()), Spellings.edited(value, before, after), spellings.stream())
				.flatMap(s -> s).filter(g -> !g.isEmpty() && !g.equals(value)).distinct();
	}

	private void attribute(EObject element, EAttribute attribute) {
		String old = Objects.toString(element.eGet(attribute), "");
		guesses(old).forEach(guess -> parsed(attribute, guess).ifPresent(value -> add(element,
				attribute.getName() + " " + guess + (old.isEmpty() ? "" : " instead of " + old), m -> m.get(element).eSet(attribute, value))));
	}

	private static Optional<Object> parsed(EAttribute attribute, String text) {
		Map<Class<?>, Function<String, Object>> parsers = Map.of(String.class, t -> t, Long.class, Counts::parse, Size.class, Size::parse,
				Mac.class, Mac::parse, Cidr.class, Cidr::parseAny, Address.class, Address::parseAny, Percent.class, Percent::parse);
		return Optional.ofNullable(parsers.get(attribute.getEType().getInstanceClass())).flatMap(p -> NativeValues.parsed(text, p));
	}

	/** An amount keeps its kind if it can; otherwise it becomes a size. */
	private void amount(Amount amount) {
		amount.eClass().getEAllAttributes().forEach(a -> attribute(amount, a));
		if (amount instanceof SizeAmount) {
			return;
		}
		EObject owner = amount.eContainer();
		EStructuralFeature feature = amount.eContainingFeature();
		spellings.forEach(s -> NativeValues.parsed(s, Size::parse).ifPresent(size -> add(owner, "size " + size, m -> {
			SizeAmount exact = DesignFactory.eINSTANCE.createSizeAmount();
			exact.setSize(size);
			m.get(owner).eSet(feature, exact);
		})));
	}

	private void reference(EObject element, EReference reference) {
		EcoreUtil.getRootContainer(element).eAllContents().forEachRemaining(other -> {
			if (reference.getEReferenceType().isInstance(other) && other instanceof Named named && word.after().contains(named.getName())) {
				add(element, reference.getName() + " " + named.getName(), m -> m.get(element).eSet(reference, m.get(other)));
			}
		});
	}

	private void parameters(Block block) {
		// The cluster and its sections have too many parameters to try them all.
		catalog.specs(block).stream().filter(s -> !(block instanceof Cluster) || isLikely(s)).sorted(Comparator.comparing(s -> !isLikely(s)))
				.forEach(s -> parameter(DesignWords.title(block), Optional.of(block), s, m -> m.get(block)));
		String prefix = Catalog.sectionName(block, "");
		for (String section : catalog.sections(prefix)) {
			catalog.named(prefix + section).stream().filter(this::isLikely)
					.forEach(s -> parameter(section + " section", Statements.section(block, section), s, m -> Parameters.section(m.get(block), section)));
		}
	}

	private boolean isLikely(SettingSpec spec) {
		return after.toLowerCase(Locale.ROOT).replace('_', '-').contains(spec.key())
				|| spec.defaultText().filter(d -> spec.type().nativeText(d, "1", "0").equals(word.before())).isPresent();
	}

	private void parameter(String title, Optional<? extends Block> block, SettingSpec spec, Function<Candidate.Model, Block> target) {
		List<Value> written = block.flatMap(b -> Settings.find(b, spec.key())).<List<Value>>map(Setting::getValues).orElse(List.of());
		if (written.size() > 1 || spec.type() instanceof ValueType.Text && Secrets.isPassword(spec.key()) || written.stream().anyMatch(SecretValue.class::isInstance)) {
			return;
		}
		Stream<String> values = spec.type() instanceof ValueType.Flag ? Stream.of("yes", "no")
				: spec.type() instanceof ValueType.Text ? spellings.stream().filter(after::contains) : spellings.stream();
		values.filter(spec.type()::accepts)
				.forEach(v -> found.add(new Candidate(title + ": " + spec.key() + " " + v, m -> Parameters.set(target.apply(m), spec.key(), v))));
	}

	private void add(EObject element, String what, Consumer<Candidate.Model> change) {
		found.add(new Candidate(DesignWords.title(element instanceof Amount ? element.eContainer() : element) + ": " + what, change));
	}
}
