package org.clusterwright.tests.language;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** What the manual and the help show of the language in passing can be typed as it stands. */
class ManualSnippetsTest {
	private static final Pattern FENCED = Pattern.compile("(?ms)^ *```.*?^ *```$");
	private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```cluster(?:-part)?\n(.*?)^```$");
	private static final Pattern SPAN = Pattern.compile("`([^`]+)`");
	private static final Pattern INDENTED = Pattern.compile("\n\n((?: {4}.*\n+)+)");
	/** Placeholders, alternatives, and the options of commands. */
	private static final Pattern NO_SNIPPET = Pattern.compile("\\b[A-Z][A-Z_]*\\b(?!=)|[…\\[|<;]| -|\\.\\.\\.");
	private static final List<String> BLOCKS = List.of("%s", "node n { %s }", "node n { method m { %s } }",
			"service s { %s }", "guest g { %s }", "drbd { %s }", "drbd { resource r { %s } }", "disk d { %s }",
			"network n unnumbered { %s }", "volume-group g { %s }", "failover-domain d { %s }", "switch s { %s }",
			"fence-device d { %s }", "primitive p Dummy { %s }", "quorumd { %s }", "pacemaker { %s }");
	private static final Set<String> STATEMENTS = Set.of("network", "bond", "switch", "pdu", "fence-device", "node",
			"disk", "array", "drbd", "volume-group", "guest", "failover-domain", "define", "service", "vm", "raw",
			"option", "flag", "method", "call", "partition", "resource", "volume", "member", "primitive", "group",
			"clone", "promotable", "order", "colocation", "location", "property", "meta", "params", "op", "configure",
			"silence", "repository", "iscsi");
	/** The manual names these kinds of statements by their first words. */
	private static final Set<String> HEADS = Set.of("raw /etc/netplan", "raw libvirt at", "raw libvirt at devices",
			"configure cib", "configure corosync");

	private static Map<Path, String> pages() throws IOException {
		Map<Path, String> pages = new TreeMap<>(Map.of(Path.of("README.md"), Designs.read("README.md")));
		for (String folder : List.of("docs", "bundles/org.clusterwright.core/src/org/clusterwright/core/help")) {
			try (Stream<Path> files = Files.walk(Designs.root().resolve(folder))) {
				for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
					pages.put(Designs.root().relativize(page), Files.readString(page));
				}
			}
		}
		return pages;
	}

	@Test
	void everySnippetCanBeRead() throws IOException {
		Set<String> firstWords = new HashSet<>(STATEMENTS);
		for (StackName stack : StackName.values()) {
			Catalog catalog = Stacks.named(stack).catalog();
			catalog.blocks().forEach(block -> catalog.named(block).forEach(spec -> firstWords.add(spec.key())));
		}
		Set<String> seen = new HashSet<>();
		List<String> unreadable = new ArrayList<>();
		pages().forEach((page, text) -> {
			EXAMPLE.matcher(text).results().map(found -> found.group(1)).filter(example -> !canBeRead(example))
					.forEach(example -> unreadable.add(page.getFileName() + ": " + example));
			for (String snippet : snippets(text)) {
				String[] words = snippet.split("\\s+");
				if (words.length > 1 && firstWords.contains(words[0]) && !NO_SNIPPET.matcher(snippet).find()
						&& seen.add(snippet) && !HEADS.contains(snippet) && !canBeRead(snippet)) {
					unreadable.add(page.getFileName() + ": " + snippet);
				}
			}
		});
		assertEquals("", String.join("\n", unreadable));
		assertTrue(seen.size() > 50 && seen.containsAll(HEADS), seen::toString);
	}

	@Test
	void aKeywordAsAValueIsNoticed() {
		assertFalse(canBeRead("image-format raw"));
	}

	private static List<String> snippets(String page) {
		String prose = FENCED.matcher(page).replaceAll("");
		return Stream.of(SPAN, INDENTED).flatMap(form -> form.matcher(prose).results())
				.map(found -> found.group(1).strip()).toList();
	}

	private static boolean canBeRead(String snippet) {
		return BLOCKS.stream().map(block -> "cluster c { " + block.formatted(snippet + "\n") + " }")
				.anyMatch(ManualSnippetsTest::parses) || parses(snippet);
	}

	private static boolean parses(String design) {
		return !Designs.LANGUAGE.parse(design).resource().orElseThrow().getParseResult().hasSyntaxErrors();
	}
}
