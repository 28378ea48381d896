package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.values.YesNo;

/** Reads the parameters of a block. What the catalogue says of a parameter's type is checked by the rules, so reading skips what does not parse. */
public final class Settings {
	private Settings() {
	}

	public static Optional<Setting> find(Block block, String key) {
		// Loops, since every check and writer comes through here.
		for (Object statement : Statements.array(block)) {
			if (statement instanceof Setting setting && key.equals(setting.getKey())) {
				return Optional.of(setting);
			}
		}
		return Optional.empty();
	}

	/** The first value as text; a secret reads as its placeholder. What is passed through under the parameter's native name goes before it, as it does in the files. */
	public static Optional<Effective<String>> text(Block block, String key) {
		Setting written = null;
		Option passed = null;
		for (Object statement : Statements.array(block)) {
			if (statement instanceof Setting setting) {
				written = written == null && key.equals(setting.getKey()) ? setting : written;
			} else if (passed == null && statement instanceof Option option && option.getKey() != null && Parameter.isCalled(key, option.getKey())) {
				passed = option;
			}
		}
		if (passed != null && !passed.getValues().isEmpty()) {
			return Optional.of(Effective.set(text(passed.getValues().get(0)), passed, DesignPackage.Literals.OPTION__VALUES));
		}
		return written == null || written.getValues().isEmpty() ? Optional.empty() : Optional.of(of(text(written.getValues().get(0)), written));
	}

	/** All values of a list parameter. */
	public static List<Effective<String>> list(Block block, String key) {
		return find(block, key).map(s -> s.getValues().stream().map(v -> of(text(v), s)).toList()).orElse(List.of());
	}

	/** The first value, parsed; absent where it is not written or not of the type. */
	public static <T> Optional<Effective<T>> parsed(Block block, String key, Function<String, T> parse) {
		Optional<Effective<String>> text = text(block, key);
		try {
			return text.isEmpty() ? Optional.empty() : Optional.of(text.get().map(parse));
		} catch (IllegalArgumentException e) {
			return Optional.empty();
		}
	}

	public static Optional<Effective<Boolean>> flag(Block block, String key) {
		return parsed(block, key, YesNo::parse);
	}

	/** The native text of a value. A secret is never read here: its placeholder stands for it until a file is written. */
	public static String text(Value value) {
		return switch (value) {
			case TextValue t -> t.getText() == null ? "" : t.getText();
			case SecretValue s -> Secrets.placeholder(s.getSecret());
			default -> throw new IllegalStateException("unknown kind of value " + value.eClass().getName());
		};
	}

	private static <T> Effective<T> of(T value, Setting setting) {
		return Effective.set(value, setting, DesignPackage.Literals.SETTING__VALUES);
	}
}
