package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The manual's tables of contents are complete, and its links lead somewhere. */
class ManualTest {
	private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)]+))?\\)");

	@Test
	void theIndexListsEveryPage() throws IOException {
		String index = Designs.read("docs/README.md");
		Path docs = Designs.root().resolve("docs");
		assertEquals(List.of("README.md"), pages().stream().map(page -> docs.relativize(page).toString())
				.filter(name -> !index.contains("](" + name + ")")).toList());
	}

	@Test
	void everyPackageOfCoreHasASubject() throws IOException {
		String subjects = Designs.read("ARCHITECTURE.md").split("## The six subjects of core")[1].split("\n## ")[0];
		Path core = Designs.root().resolve("bundles/org.clusterwright.core/src/org/clusterwright/core");
		try (Stream<Path> packages = Files.list(core)) {
			assertEquals(List.of(), packages.filter(Files::isDirectory).map(path -> path.getFileName().toString())
					.filter(name -> !subjects.contains("`" + name + "`")).toList());
		}
	}

	@Test
	void linksLeadToFilesAndHeadings() throws IOException {
		List<Path> pages = new ArrayList<>(pages());
		Stream.of("README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "SECURITY.md", "CHANGELOG.md", "releng/README.md")
				.map(Designs.root()::resolve).forEach(pages::add);
		List<String> broken = new ArrayList<>();
		for (Path page : pages) {
			for (MatchResult link : LINK.matcher(Files.readString(page)).results().toList()) {
				Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
				if (!Files.exists(target) || link.group(2) != null && !anchors(target).contains(link.group(2))) {
					broken.add(page.getFileName() + ": " + link.group());
				}
			}
		}
		assertEquals(List.of(), broken);
	}

	private static List<String> anchors(Path page) throws IOException {
		return Files.readAllLines(page).stream().filter(line -> line.startsWith("#"))
				.map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip().replace(' ', '-'))
				.toList();
	}

	private static List<Path> pages() throws IOException {
		try (Stream<Path> files = Files.walk(Designs.root().resolve("docs"))) {
			return files.filter(file -> file.toString().endsWith(".md")).sorted().toList();
		}
	}
}
