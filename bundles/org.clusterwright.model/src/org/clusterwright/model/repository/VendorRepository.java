package org.clusterwright.model.repository;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Repository;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;

/**
 * A repository of the design whose values are all safe to write into files.
 *
 * @param key the armored public keys, ending in a line break
 */
public record VendorRepository(Repository design, Effective<String> url, Effective<String> key) {
	/** What can be part of both a file name for apt and an ID for dnf. */
	public static final ValueType NAME = new ValueType.Form("[A-Za-z0-9][\\w.-]{0,63}",
			"a name of letters, digits, '.', '_' and '-'");
	/** A suite or a component of apt. */
	public static final ValueType APT_WORD = new ValueType.Form("[\\w./+~-]+", "a name or path without spaces");

	/** Whether the design's stack can have repositories. */
	public static boolean isSupported(Catalog catalog) {
		return !catalog.named("repository").isEmpty();
	}

	/** In the design's order. Those with errors are left out. */
	public static List<VendorRepository> all(EffectiveCluster cluster) {
		Map<String, VendorRepository> found = new LinkedHashMap<>();
		for (Repository design : Statements.all(cluster.design(), Repository.class)) {
			Optional<Effective<String>> url = Settings.parsed(design, "url", VendorRepository::checkUrl);
			Optional<Effective<String>> key = Settings.parsed(design, "key", ArmoredKeys::normalize);
			boolean hasName = design.getName() != null && NAME.accepts(design.getName());
			if (isSupported(cluster.catalog()) && hasName && url.isPresent() && key.isPresent()) {
				found.putIfAbsent(design.getName(), new VendorRepository(design, url.get(), key.get()));
			}
		}
		return List.copyOf(found.values());
	}

	/**
	 * Returns its argument. Variables of the package manager, such as $basearch, are allowed.
	 *
	 * @throws IllegalArgumentException with a reason that does not repeat the URL, which may hold a password
	 */
	public static String checkUrl(String url) {
		if (url.matches("(?s)\\w+://[^/]*@.*")) {
			throw new IllegalArgumentException("the URL has a login, which every user of a node could read; remove it");
		}
		if (!url.matches("(?s)https?://([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?(/.*)?|file:(//)?/[^/].*")) {
			throw new IllegalArgumentException("write the URL as https://HOST/PATH, http://HOST/PATH or file:///PATH");
		}
		if (!url.matches("[\\w.:/~%+=@$(){}\\[\\]-]+")) {
			throw new IllegalArgumentException("the URL has a space, a line break or another special character; "
					+ "remove it, or encode it as in %20");
		}
		return url;
	}

	/**
	 * Whose packages the nodes will trust, as in "the key A6EF…", also for a repository with errors.
	 *
	 * @return empty if it has no key
	 */
	public static Optional<String> signers(Repository design) {
		if (Settings.text(design, "key").isEmpty()) {
			return Optional.empty();
		}
		List<Optional<String>> fingerprints = Settings.parsed(design, "key", ArmoredKeys::normalize)
				.map(key -> ArmoredKeys.fingerprints(key.value())).orElse(List.of(Optional.empty()));
		return Optional.of(fingerprints.stream()
				.map(one -> one.map("the key "::concat).orElse("a key whose fingerprint cannot be read"))
				.collect(Collectors.joining(" or ")));
	}

	/** A sentence for whoever is about to add it. */
	public String rootWarning() {
		return "The owner of " + signers(design).orElseThrow() + " can run anything as root on the nodes.";
	}

	public String name() {
		return design.getName();
	}

	/** For apt. In a flat repository it is a directory, and ends in a slash. */
	public Effective<String> suite() {
		List<Effective<String>> written = valid("suite", APT_WORD);
		return written.isEmpty() ? Effective.byDefault("./", design, "sources.list(5)") : written.getFirst();
	}

	/** For apt. A flat repository has none. */
	public List<Effective<String>> components() {
		if (suite().value().endsWith("/")) {
			return List.of();
		}
		List<Effective<String>> written = valid("components", APT_WORD);
		return written.isEmpty() ? List.of(Effective.byDefault("main", design, "the usual component")) : written;
	}

	/** The names of the packages that come from it. */
	public List<String> packages() {
		return valid("packages", ValueType.PACKAGE).stream().map(Effective::value).toList();
	}

	private List<Effective<String>> valid(String parameter, ValueType type) {
		return Settings.list(design, parameter).stream().filter(value -> type.accepts(value.value())).toList();
	}
}
