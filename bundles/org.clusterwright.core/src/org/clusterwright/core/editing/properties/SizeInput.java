package org.clusterwright.core.editing.properties;

import java.util.Optional;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.edit.TypedText;
import org.clusterwright.model.values.Respelling;
import org.clusterwright.model.values.Size;

/** Sizes as they are typed into a form. */
public final class SizeInput {

	private SizeInput() {
	}

	/** @throws RefusedEdit unless it is a size of at least a MiB */
	public static Size ofStorage(String text) {
		try {
			return Optional.of(parse(text)).filter(size -> size.bytes() >= Size.MIB)
					.orElseThrow(() -> new RefusedEdit("Size: Enter at least 1 MiB."));
		} catch (IllegalArgumentException e) {
			throw new RefusedEdit("Size: " + e.getMessage());
		}
	}

	static Size parse(String text) {
		return Size.parse(respell(text));
	}

	/** A parameter's value as the language spells it; only sizes, rates and times change. */
	static String respell(Optional<SettingSpec> spec, String text) {
		ValueType type = spec.map(SettingSpec::type).orElse(null);
		if (type instanceof ValueType.Time time && !type.accepts(text)) {
			// Where a program counts milliseconds, a number alone could be meant either way.
			boolean isSeconds = text.equals("0") || text.matches("[0-9]+") && time.unitMillis() == 1000;
			return isSeconds ? text + "s"
					: text.matches("[0-9.]+") ? text : Respelling.duration(text.replace(" ", "")).stream().findFirst()
					.orElse(text);
		}
		if (type instanceof ValueType.Speed && text.matches("[0-9]+\\h*[A-Za-z]+(/s)?")) {
			return respell(text.replace("/s", "")) + "/s";
		}
		if (!(type instanceof ValueType.Bytes) || TypedText.isSecret(text)) {
			return text;
		}
		// Memory is sold in GB and counted in GiB.
		String binary = respell(text.replaceFirst("(?i)(?<=[KMGT])B$", ""));
		return !type.accepts(respell(text)) && type.accepts(binary) ? binary : respell(text);
	}

	/** The forms show a space before the unit. A single letter is a power of 1024, as for LVM, sfdisk and DRBD. */
	private static String respell(String text) {
		String joined = text.replaceFirst("(?<=[0-9])\\h+(?=[A-Za-z])", "");
		return Respelling.size(joined).stream().findFirst().orElse(joined);
	}
}
