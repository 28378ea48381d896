package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.Rate;
import org.clusterwright.model.values.Size;
import org.clusterwright.model.values.YesNo;

/**
 * The sections of drbd.conf that a block fills, in native names and units. Where a thing is said twice, {@code option} wins over the section's
 * own word, and that over the design's short form ({@code split-brain}, {@code rate}, {@code dual-primary}).
 */
public final class DrbdOptions {
	/** The native names of the parameters of {@code split-brain}. */
	public static final Map<String, String> SPLIT_BRAIN = Map.of("zero-primaries", "after-sb-0pri", "one-primary", "after-sb-1pri", "two-primaries", "after-sb-2pri");

	private final Catalog catalog;
	private final DrbdDialect dialect;
	private final Map<String, Map<String, DrbdOption>> sections = new LinkedHashMap<>();
	private final Map<String, Setting> refused = new LinkedHashMap<>();

	DrbdOptions(Catalog catalog, DrbdDialect dialect, Block block) {
		this.catalog = catalog;
		this.dialect = dialect;
		for (String name : dialect.sections()) {
			sections.put(name, new LinkedHashMap<>());
		}
		if (block == null) {
			return;
		}
		Statements.section(block, "split-brain").ifPresent(this::readSplitBrain);
		Settings.find(block, "rate").ifPresent(s -> read("syncer", block, s));
		Settings.find(block, "protocol").filter(s -> dialect.hasNetProtocol()).ifPresent(s -> read("net", block, s));
		for (String name : dialect.sections()) {
			Statements.section(block, name).ifPresent(s -> readSection(name, s));
		}
	}

	/** The sections in the order of the file. */
	public List<String> sections() {
		return dialect.sections();
	}

	/** The options of one section, in the order in which they are written. */
	public Collection<DrbdOption> in(String section) {
		return List.copyOf(sections.getOrDefault(section, Map.of()).values());
	}

	/** Takes the words of any version of DRBD. */
	public Optional<DrbdOption> find(String section, String name) {
		DrbdDialect.Key key = dialect.key(section, name);
		Optional<DrbdOption> found = at(key.section(), key.name());
		if (dialect.negates(name)) {
			found = found.map(o -> DrbdOption.of(name, o.text().map(t -> t.equals("no") ? "yes" : "no")));
		}
		return found.or(() -> at(section, name));
	}

	private Optional<DrbdOption> at(String section, String name) {
		return Optional.ofNullable(sections.getOrDefault(section, Map.of()).get(name));
	}

	private void put(String section, DrbdOption option) {
		DrbdDialect.Key key = dialect.key(section, option.name());
		List<String> values = option.values().isEmpty() && dialect.hasBooleans() ? List.of("yes") : option.values();
		sections.get(key.section()).put(key.name(), new DrbdOption(key.name(), values, option.origin()));
	}

	/** How fast a synchronisation may be. */
	public Optional<DrbdOption> rate() {
		return find("syncer", "rate");
	}

	/** The resource whose synchronisation goes first. */
	public Optional<DrbdOption> after() {
		return find("syncer", "after");
	}

	/** A switch that is explicitly said to be off: {@code allow-two-primaries no}. */
	public Optional<Setting> refused(String section, String name) {
		return Optional.ofNullable(refused.get(section + " " + name));
	}

	/** Switches that are said to be off, by "section name". */
	public Map<String, Setting> refused() {
		return Map.copyOf(refused);
	}

	/** Adds what holds when nothing is said. */
	void complete(String section, DrbdOption option) {
		if (refused(section, option.name()).isEmpty() && find(section, option.name()).isEmpty()) {
			put(section, option);
		}
	}

	/** Takes the place of what is said. */
	void replace(String section, DrbdOption option) {
		put(section, option);
	}

	/** What dual-primary means in native options. Where the stack has no become-primary-on, the cluster promotes both nodes. */
	void completeDualPrimary(DualPrimary dual) {
		catalog.spec("drbd.startup", "become-primary-on")
				.ifPresent(s -> complete("startup", new DrbdOption(s.key(), List.of("both"), Origin.derived(dual, "dual-primary promotes both nodes at startup"))));
		complete("net", DrbdOption.flag("allow-two-primaries", Origin.derived(dual, "dual-primary lets both nodes be primary")));
	}

	Optional<Effective<String>> protocol() {
		return at("net", "protocol").filter(p -> dialect.hasNetProtocol()).map(DrbdOption::text);
	}

	/** Keeps these options in place whether they are written or defaults, so that overriding one changes one line of the file. */
	void moveToFront(String section, List<String> names) {
		Map<String, DrbdOption> ordered = new LinkedHashMap<>();
		names.forEach(name -> at(section, name).ifPresent(o -> ordered.put(name, o)));
		ordered.putAll(sections.get(section));
		sections.put(section, ordered);
	}

	/** Puts other words in place of an option's: DRBD knows nodes by their host names. */
	void translate(String section, String name, Map<String, String> words) {
		sections.get(section).computeIfPresent(name, (k, o) -> new DrbdOption(k, o.values().stream().map(v -> words.getOrDefault(v, v)).toList(), o.origin()));
	}

	private void readSplitBrain(Section section) {
		for (Setting setting : Statements.all(section, Setting.class)) {
			String name = SPLIT_BRAIN.get(setting.getKey());
			if (name != null) {
				text(setting).ifPresent(t -> sections.get("net").put(name, DrbdOption.of(name, t)));
			}
		}
	}

	private void readSection(String name, Section section) {
		for (Setting setting : Statements.all(section, Setting.class)) {
			read(name, section, setting);
		}
		for (Option option : Statements.all(section, Option.class)) {
			if (option.getKey() != null) {
				sections.get(name).put(option.getKey(), nativeOption(option));
			}
		}
	}

	/** A native option passed through: its values are DRBD's words. */
	static DrbdOption nativeOption(Option option) {
		List<String> words = new ArrayList<>();
		for (Value value : option.getValues()) {
			words.add(Settings.text(value));
		}
		return new DrbdOption(option.getKey(), words, new Origin.Set(option, words.isEmpty() ? Literals.OPTION__KEY : Literals.OPTION__VALUES));
	}

	private void read(String section, Block block, Setting setting) {
		Optional<SettingSpec> spec = setting.getKey() == null ? Optional.empty() : catalog.spec(block, setting.getKey());
		Optional<Effective<String>> text = text(setting);
		if (spec.isEmpty() || text.isEmpty()) {
			return;
		}
		try {
			if (spec.get().type() instanceof ValueType.Flag) {
				if (dialect.hasBooleans()) {
					put(section, DrbdOption.of(setting.getKey(), text.get().map(t -> YesNo.parse(t) != dialect.negates(setting.getKey()) ? "yes" : "no")));
				} else if (YesNo.parse(text.get().value())) {
					put(section, DrbdOption.flag(setting.getKey(), text.get().origin()));
				} else {
					refused.put(section + " " + setting.getKey(), setting);
				}
			} else {
				put(section, DrbdOption.of(setting.getKey(), text.get().map(t -> nativeText(spec.get().type(), t))));
			}
		} catch (IllegalArgumentException e) {
			return; // the catalogue's rule reports it
		}
	}

	private static Optional<Effective<String>> text(Setting setting) {
		return setting.getValues().stream().findFirst().map(v -> Effective.set(Settings.text(v), setting, Literals.SETTING__VALUES));
	}

	/**
	 * A value in DRBD's units: seconds or tenths, K/M/G of 1024, sectors.
	 *
	 * @throws IllegalArgumentException when the text is not of the type
	 */
	public static String nativeText(ValueType type, String text) {
		return switch (type) {
			case ValueType.Time t -> String.valueOf(Duration.parse(text).millis() / t.unitMillis());
			case ValueType.Speed s -> suffixed(Rate.parse(text).bytesPerSecond(), s.unit());
			case ValueType.Bytes b -> suffixed(Size.parse(text).bytes(), b.unit());
			default -> text;
		};
	}

	/** With the largest of G, M and K that is exact: the suffixes mean the same whatever the option's own unit is. */
	private static String suffixed(long bytes, long unit) {
		if (bytes == 0) {
			return "0";
		}
		if (bytes % Size.GIB == 0) {
			return bytes / Size.GIB + "G";
		}
		if (bytes % Size.MIB == 0) {
			return bytes / Size.MIB + "M";
		}
		return bytes % Size.KIB == 0 ? bytes / Size.KIB + "K" : String.valueOf(bytes / unit);
	}
}
