package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The lines of a haproxy.cfg by their sections. Quotes and variables are not understood. */
final class ProxyText {
	private static final Set<String> PROXIES = Set.of("defaults", "frontend", "backend", "listen");
	private static final Set<String> OTHERS = Set.of("global", "userlist", "peers", "resolvers", "mailers", "program",
			"http-errors", "ring", "cache", "log-forward", "fcgi-app", "crt-store");

	/** @param mode that of its section, or else of the last defaults */
	record Line(List<String> words, String mode) {
		String keyword() {
			return words.getFirst();
		}

		String text() {
			return words.getFirst() + " " + words.get(1);
		}
	}

	private final List<Line> lines = new ArrayList<>();
	private final Set<String> backends = new HashSet<>();
	private String defaultMode = "tcp";

	ProxyText(String text) {
		List<List<String>> section = new ArrayList<>();
		for (String line : text.lines().toList()) {
			int comment = line.indexOf('#');
			List<String> words = List.of((comment < 0 ? line : line.substring(0, comment)).strip().split("\\s+"));
			if (PROXIES.contains(words.getFirst()) || OTHERS.contains(words.getFirst())) {
				add(section);
				section.clear();
			}
			section.add(words);
		}
		add(section);
	}

	private void add(List<List<String>> section) {
		if (section.isEmpty() || !PROXIES.contains(section.getFirst().getFirst())) {
			return;
		}
		List<String> head = section.getFirst();
		boolean defaults = head.getFirst().equals("defaults");
		String mode = section.stream().filter(words -> words.size() > 1 && words.getFirst().equals("mode"))
				.map(words -> words.get(1)).reduce((_, last) -> last)
				.orElse(head.contains("from") ? "" : defaults ? "tcp" : defaultMode);
		if (defaults) {
			defaultMode = mode;
		} else if (head.size() > 1 && !head.getFirst().equals("frontend")) {
			backends.add(head.get(1).replaceAll("[\"']", ""));
		}
		section.stream().filter(words -> words.size() > 1).forEach(words -> lines.add(new Line(words, mode)));
	}

	/** The lines of proxies and their defaults that have a keyword and a value. */
	List<Line> lines() {
		return lines;
	}

	Set<String> backends() {
		return backends;
	}
}
