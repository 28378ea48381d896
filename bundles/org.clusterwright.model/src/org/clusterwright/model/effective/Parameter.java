package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Value;

/**
 * A parameter that a native file will have: by the design's key and in its spelling where it has a type, by its native name and text where it has
 * none (an option passed through).
 */
public record Parameter(String key, Optional<ValueType> type, Effective<String> value) {
	private static final Map<String, String> NATIVE_NAMES = Map.of("rrp", "rrp_mode", "independent-subtree", "__independent_subtree", "enforce-timeouts", "__enforce_timeouts",
			"max-failures", "__max_failures", "failure-expire-time", "__failure_expire_time", "subtree-max-restarts", "__max_restarts", "subtree-restart-expire-time",
			"__restart_expire_time");

	public Parameter {
		Objects.requireNonNull(key);
		Objects.requireNonNull(type);
		Objects.requireNonNull(value);
	}

	/** An option passed through under its native name. */
	public boolean isOption() {
		return type.isEmpty();
	}

	/** By the design's key, also where it is passed through under its native name. */
	public static Optional<Parameter> find(List<Parameter> parameters, String key) {
		String nativeName = nativeName(key);
		for (Parameter parameter : parameters) {
			if (parameter.key().equals(key) || parameter.key().equals(nativeName)) {
				return Optional.of(parameter);
			}
		}
		return Optional.empty();
	}

	/** The native name of a parameter: hyphens become underscores, with the exceptions listed here. */
	public static String nativeName(String key) {
		return NATIVE_NAMES.getOrDefault(key, key.replace('-', '_'));
	}

	/** Whether a parameter of the design goes by this name, in the design or in a native file. */
	static boolean isCalled(String key, String name) {
		return name.equals(key) || name.equals(nativeName(key));
	}

	/** What a block says, in the author's order: parameters of the catalogue first, then options. */
	public static List<Parameter> written(Catalog catalog, Block block) {
		List<Parameter> all = new ArrayList<>();
		for (Setting setting : Statements.all(block, Setting.class)) {
			if (setting.getKey() != null && !setting.getValues().isEmpty()) {
				catalog.spec(block, setting.getKey()).ifPresent(s -> all.add(of(setting, s.type())));
			}
		}
		all.addAll(options(block));
		return all;
	}

	/** What a block says, in the catalogue's order, options last. */
	static List<Parameter> inOrder(Catalog catalog, Block block) {
		List<String> keys = catalog.specs(block).stream().map(SettingSpec::key).toList();
		return written(catalog, block).stream().sorted(Comparator.comparingInt(p -> p.isOption() ? keys.size() : keys.indexOf(p.key()))).toList();
	}

	/** The options of a block, by their native names. */
	public static List<Parameter> options(Block block) {
		List<Parameter> options = new ArrayList<>();
		for (Option option : Statements.all(block, Option.class)) {
			if (option.getKey() != null) {
				options.add(new Parameter(option.getKey(), Optional.empty(),
						Effective.set(joined(option.getValues()), option, DesignPackage.Literals.OPTION__VALUES)));
			}
		}
		return Collections.unmodifiableList(options);
	}

	private static String joined(List<Value> values) {
		String text = values.size() == 1 ? Settings.text(values.get(0))
				: String.join(",", values.stream().map(Settings::text).toList());
		return values.isEmpty() ? text : ServiceAddresses.expand(values.get(0), text);
	}

	static Parameter of(Setting setting, ValueType type) {
		String text = joined(setting.getValues());
		return new Parameter(setting.getKey(), Optional.of(type), Effective.set(text, setting, DesignPackage.Literals.SETTING__VALUES));
	}
}
