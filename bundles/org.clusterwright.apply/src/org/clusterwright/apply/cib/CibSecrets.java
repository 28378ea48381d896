package org.clusterwright.apply.cib;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.Passwords;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.status.readers.NodeMask;

/** Gives the placeholders in a design's CIB their values, and knows which values of a CIB must not be shown. */
public final class CibSecrets {
	public static final String HIDDEN = NodeMask.HIDDEN;

	private final CibElement template;
	private final Optional<CibElement> base;
	private final Set<String> secretNames = new HashSet<>();
	private final Set<String> secretPlaces = new HashSet<>();

	/** @param base the CIB of the design that was applied last, with its placeholders */
	public CibSecrets(CibElement template, Optional<CibElement> base) {
		this.template = template;
		this.base = base;
		Stream.concat(Stream.of(template), base.stream()).flatMap(cib -> cib.all().stream()).forEach(this::notePlaces);
	}

	private void notePlaces(CibElement element) {
		element.attributes().forEach((attribute, value) -> {
			if (StandIns.asWritten(value).contains(Secrets.MARK)) {
				secretPlaces.add(place(element, attribute));
				secretNames.add(element.get("name"));
			}
		});
	}

	/** An nvpair's ID differs between tools, so it is known by its owner, its name and the rule of its set. */
	private static String place(CibElement element, String attribute) {
		return (element.tag().equals("nvpair") ? element.parent().parent().id() + " " + element.get("name")
				+ condition(element.parent()) : element.id()) + " " + attribute;
	}

	private static List<String> condition(CibElement set) {
		return set.children("rule").flatMap(rule -> rule.all("expression"))
				.map(test -> test.get("attribute") + " " + test.get("operation") + " " + test.get("value")).toList();
	}

	private static Map<String, String> valuesByPlace(Optional<CibElement> cib) {
		Map<String, String> values = new HashMap<>();
		cib.stream().flatMap(c -> c.configuration().all().stream()).forEach(element -> element.attributes()
				.forEach((attribute, value) -> values.put(place(element, attribute), value)));
		return values;
	}

	/**
	 * The design's CIB with values: those given, or else those that the cluster has in the same place, or else those
	 * that it has for the same secret elsewhere, or else the fallback's. A placeholder without any stays.
	 */
	public CibElement fill(SecretSource given, Optional<CibElement> live, SecretSource fallback) {
		Map<String, Map<String, String>> found = valuesAt(live);
		Map<String, String> elsewhere = new HashMap<>();
		new TreeMap<>(found).values().forEach(values -> values.forEach(elsewhere::putIfAbsent));
		CibElement filled = template.copy();
		for (CibElement element : filled.all()) {
			Map.copyOf(element.attributes()).forEach((attribute, value) -> {
				if (value.contains(Secrets.MARK)) {
					Map<String, String> here = found.getOrDefault(place(element, attribute), Map.of());
					SecretSource source = given
							.or(name -> Optional.ofNullable(here.getOrDefault(name, elsewhere.get(name)))).or(fallback);
					element.set(attribute, Secrets.PLACEHOLDER.matcher(value)
							.replaceAll(m -> Matcher.quoteReplacement(source.value(m.group(1)).orElse(m.group()))));
				}
			});
		}
		return filled;
	}

	/** For each place with secrets, the values that a CIB has there, by the secrets' names. */
	public Map<String, Map<String, String>> valuesAt(Optional<CibElement> live) {
		Map<String, String> liveValues = valuesByPlace(live);
		Map<String, String> baseValues = valuesByPlace(base);
		Map<String, Map<String, String>> found = new HashMap<>();
		Map<String, String> patterns = valuesByPlace(Optional.of(template));
		// Where the last design names another secret, the cluster has the value of that one. Stand-ins go by place.
		baseValues.forEach((place, pattern) -> {
			if (pattern.contains(Secrets.MARK) && !StandIns.areIn(pattern + patterns.get(place))) {
				patterns.put(place, pattern);
			}
		});
		patterns.forEach((place, pattern) -> {
			if (pattern.contains(Secrets.MARK) && liveValues.containsKey(place)) {
				found.put(place, passwordsIn(pattern, liveValues.get(place)));
			}
		});
		return found;
	}

	/** The options around a single password may have changed. */
	private static Map<String, String> passwordsIn(String pattern, String value) {
		List<String> names = List.copyOf(Secrets.namesIn(pattern));
		List<String> parts = parts("", value);
		return names.size() == 1 && names.getFirst().startsWith(StandIns.IN_TEXT) && parts.size() == 1
				? Map.of(names.getFirst(), parts.getFirst()) : valuesIn(pattern, value);
	}

	private static List<String> parts(String name, String value) {
		return PasswordFinder.inValue(name, value).stream().map(part -> value.substring(part.start(), part.end()))
				.toList();
	}

	/** What a text has where the pattern has placeholders, by the secrets' names; empty if they do not match. */
	public static Map<String, String> valuesIn(String pattern, String text) {
		// Whole files are tried line by line, and most lines already differ before the first placeholder.
		if (!text.regionMatches(0, pattern, 0, pattern.indexOf(Secrets.MARK))) {
			return Map.of();
		}
		List<String> names = Secrets.PLACEHOLDER.matcher(pattern).results().map(m -> m.group(1)).toList();
		Matcher match = Pattern.compile(Arrays.stream(Secrets.PLACEHOLDER.split(pattern, -1)).map(Pattern::quote)
				.collect(Collectors.joining("(.+)"))).matcher(text);
		Map<String, String> values = new HashMap<>();
		if (!text.contains(Secrets.MARK) && match.matches()) {
			for (int i = 0; i < names.size(); i++) {
				values.put(names.get(i), match.group(i + 1));
			}
		}
		return values;
	}

	public boolean isSecret(CibElement element, String attribute) {
		String name = element.get("name");
		return secretPlaces.contains(place(element, attribute))
				|| element.tag().equals("nvpair") && attribute.equals("value") && (secretNames.contains(name)
						|| Secrets.isPassword(name, element.get(attribute)));
	}

	/** The element's start tag, fit to be shown. */
	String shown(CibElement element) {
		CibElement shown = element.withoutChildren();
		element.attributes().forEach((attribute, value) -> shown.set(attribute,
				isSecret(element, attribute) ? HIDDEN
						: withoutParts(parameter(element, attribute), Passwords.masked(value))));
		String head = shown.head();
		return element.children().isEmpty() ? head : head.substring(0, head.length() - 2) + ">";
	}

	private static String parameter(CibElement element, String attribute) {
		return attribute.equals("value") ? element.get("name") : attribute;
	}

	private static String withoutParts(String name, String value) {
		return PasswordFinder.replaced(value, PasswordFinder.inValue(name, value), _ -> HIDDEN);
	}

	/** All secret values of a CIB, to keep them out of logs. */
	public Set<String> values(CibElement cib) {
		Set<String> values = new HashSet<>();
		cib.configuration().all().forEach(element -> element.attributes().forEach((attribute, value) -> {
			if (isSecret(element, attribute) && !value.isEmpty()) {
				values.add(value);
			}
			// The first word of a passphrase would be hidden in every sentence, which gives it away.
			if (!Secrets.isPassword(parameter(element, attribute), value) || !values.contains(value)) {
				values.addAll(parts(parameter(element, attribute), value));
			}
		}));
		return values;
	}
}
