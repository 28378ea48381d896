package org.clusterwright.model.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Settings;

/**
 * The MD5 sums of resources' parameters in a CIB's status, which imports up to release 1.2.0 kept. The design has the
 * other parameters, so a password can be guessed against them.
 */
public final class ParameterDigests {
	private static final Pattern NAME = Pattern.compile("op-(\\w+-)?digest|#digests-\\w+");
	private static final Pattern SUM = Pattern.compile("(?!0{32})[0-9a-f]{32}");
	private static final String BLANK = "0".repeat(32);

	private ParameterDigests() {
	}

	/** The entries of a design that have one. */
	public static List<ConfigEntry> in(Cluster design) {
		List<ConfigEntry> entries = new ArrayList<>();
		Stream.of(ConfigFile.STATUS, ConfigFile.CIB).flatMap(file -> file.block(design).stream())
				.forEach(block -> block.eAllContents().forEachRemaining(element -> {
					if (element instanceof ConfigEntry entry && isNamed(entry) && !sums(entry).isEmpty()) {
						entries.add(entry);
					}
				}));
		return entries;
	}

	private static boolean isNamed(ConfigEntry entry) {
		return Stream.concat(Stream.ofNullable(entry.getKey()), entry.getValues().stream().limit(1).map(Settings::text))
				.anyMatch(NAME.asMatchPredicate());
	}

	private static List<String> sums(ConfigEntry entry) {
		List<String> sums = new ArrayList<>();
		entry.eAllContents().forEachRemaining(element -> {
			if (element instanceof TextValue value) {
				SUM.matcher(Settings.text(value)).results().forEach(sum -> sums.add(sum.group()));
			}
		});
		return sums;
	}

	/** The design's text with zeros in their place. */
	public static String blanked(Cluster design, String text) {
		Set<String> sums = in(design).stream().flatMap(entry -> sums(entry).stream()).collect(Collectors.toSet());
		return sums.isEmpty() ? text : SUM.matcher(text).replaceAll(sum -> sums.contains(sum.group()) ? BLANK : "$0");
	}

	/** Puts zeros in their place in a whole CIB. */
	public static void blank(ConfigElement cib) {
		cib.children("status").stream().flatMap(ConfigElement::all).forEach(element -> element.attributes().replaceAll(
				(name, value) -> NAME.matcher(name.equals("value") ? element.value("name").orElse("") : name).matches()
						? value.map(text -> SUM.matcher(text).replaceAll(BLANK)) : value));
	}
}
