package org.clusterwright.core.probes;

import java.util.Map;
import java.util.TreeMap;

import org.clusterwright.model.effective.Secrets;

/** Hands what {@link Secrets} knows of passwords to the scripts on a node, which have no list of their own. */
public final class PasswordScripts {
	private PasswordScripts() {
	}

	/** The regular expressions by the names of their constants, in a fixed order. */
	public static Map<String, String> patterns() {
		return new TreeMap<>(Map.of("PASSWORD_NAMES", Secrets.PASSWORD_NAMES, "UPPERCASE_NAMES",
				Secrets.UPPERCASE_NAMES, "DOUBTFUL_NAMES", Secrets.DOUBTFUL_NAMES, "HARMLESS_NAMES",
				Secrets.HARMLESS_NAMES, "HARMLESS_VALUES", Secrets.HARMLESS_VALUES, "HARMLESS_LOGINS",
				Secrets.HARMLESS_LOGINS, "LIKELY_NAMES", Secrets.LIKELY_NAMES));
	}

	/** A shell command that sets {@code password_names} to a part of an awk program, which defines those names. */
	public static String shell() {
		StringBuilder text = new StringBuilder("password_names='BEGIN {\n");
		patterns().forEach((name, pattern) -> text.append("\t" + name + " = \""
				+ pattern.replace("\\", "\\\\").replace("\"", "\\\"").replace("'", "\\047") + "\"\n"));
		return text + "}\n'\n";
	}
}
