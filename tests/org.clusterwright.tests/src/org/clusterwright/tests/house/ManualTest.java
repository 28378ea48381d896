package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.cli.Main;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The manual's tables of contents are complete, its links lead somewhere, and its commands and flags exist. */
class ManualTest {
	private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)]+))?\\)");
	private static final Pattern PAGE = Pattern.compile("(?<![\\w/])(docs/[\\w/-]+\\.md)");
	private static final Pattern FENCED = Pattern.compile("(?ms)^ *```.*?^ *```$");
	private static final Pattern SPAN = Pattern.compile("`([^`]+)`");
	private static final Pattern CALL = Pattern.compile("(?:^|[$:|(/-]|&&) *clusterwright ([a-z-]+(?: .*|$))");
	private static final Pattern FLAG = Pattern.compile("(?<![^\\s\\[\"'(|])(--?[a-zA-Z][\\w-]*)");
	private static final Pattern SCRIPT = Pattern.compile("^(releng/[\\w/.-]+)");
	/** Of drbdadm, rpm, pcs, virsh, 60-load-cib.sh and OpenSSH, and of a command that OpenSSH runs. */
	private static final Set<String> OF_OTHER_PROGRAMS = Set.of("--discard-my-data", "--oldpackage", "--wait",
			"--force", "--replace", "--new-secret", "--skip-device", "--undo", "--cluster-owned", "--ended",
			"ssh -A", "ssh --full");

	private final Map<String, String> helps = new HashMap<>();

	@Test
	void theIndexListsEveryPage() throws IOException {
		String index = Designs.read("docs/README.md");
		Path docs = Designs.root().resolve("docs");
		assertEquals(List.of("README.md"), pages().stream().map(page -> docs.relativize(page).toString())
				.filter(name -> !index.contains("](" + name + ")")).toList());
	}

	@Test
	void everyPackageOfCoreHasASubject() throws IOException {
		String subjects = Designs.read("ARCHITECTURE.md").split("## The subjects of core")[1].split("\n## ")[0];
		Path core = Designs.root().resolve("bundles/org.clusterwright.core/src/org/clusterwright/core");
		try (Stream<Path> packages = Files.list(core)) {
			assertEquals(List.of(), packages.filter(Files::isDirectory).map(path -> path.getFileName().toString())
					.filter(name -> !subjects.contains("`" + name + "`")).toList());
		}
	}

	@Test
	void linksLeadToFilesAndHeadings() throws IOException {
		List<String> broken = new ArrayList<>();
		for (Path page : documents()) {
			for (MatchResult link : LINK.matcher(Files.readString(page)).results().toList()) {
				Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
				if (link.group().equals("]()") || !Files.exists(target)
						|| link.group(2) != null && !anchors(target).contains(link.group(2))) {
					broken.add(page.getFileName() + ": " + link.group());
				}
			}
		}
		assertEquals(List.of(), broken);
	}

	@Test
	void thePagesThatTheProductNamesExist() throws IOException {
		try (Stream<Path> bundles = Files.list(Designs.root().resolve("bundles"))) {
			for (Path folder : bundles.map(bundle -> bundle.resolve("src")).filter(Files::isDirectory).toList()) {
				String sources = textBelow(folder.toString(), ".*\\.(java|md|properties|sh|txt)");
				assertEquals(List.of(), all(PAGE, sources).filter(name -> !exists(name)).toList(), folder.toString());
			}
		}
	}

	@Test
	void commandsAndFlagsExist() throws IOException {
		List<String> flags = all(FLAG, Designs.read("docs/reference/commands.md").replace('`', ' ')
				+ Designs.read("releng/bed") + Designs.read("releng/beds/machines/rack/main.py")
				+ textBelow("bundles/org.clusterwright.core/src/org/clusterwright/core/bundle/export/scripts", ".*"))
				.distinct().toList();
		List<String> unknown = new ArrayList<>();
		for (Path page : documents()) {
			unknownIn(Files.readString(page), flags).forEach(word -> unknown.add(page.getFileName() + ": " + word));
		}
		assertEquals(List.of(), unknown);
	}

	@Test
	void wrongCommandsAndFlagsAreFound() {
		String page = """
				Run `plan --yes`, `apply --yes`, `operate FILE mend`, `start --lonely`, `--maybe` or `releng/nothing`.

				    ./clusterwright repair files.cluster

				```console
				$ ./clusterwright status files.cluster --fast --json | grep -q yes
				```
				""";
		assertEquals(List.of("plan --yes", "operate mend", "--lonely", "--maybe", "releng/nothing", "repair",
				"status --fast"), unknownIn(page, List.of()));
	}

	/** @param flags those that a page may name without their command */
	private List<String> unknownIn(String page, List<String> flags) {
		List<String> unknown = new ArrayList<>();
		String prose = FENCED.matcher(page).replaceAll("");
		for (String span : all(SPAN, prose).map(text -> text.replace('\n', ' ')).toList()) {
			String first = span.split(" ", 2)[0];
			if (lists(help(""), first)) {
				unknown.addAll(unknownInCall(span));
			} else if (first.startsWith("--") || lists(help("operate"), first) || lists(help("practice"), first)) {
				all(FLAG, span).filter(flag -> !flags.contains(flag)).forEach(unknown::add);
			} else {
				unknown.addAll(unknownInLine(span));
			}
		}
		Stream.concat(prose.lines().filter(line -> line.startsWith("    ")),
				FENCED.matcher(page).results().flatMap(block -> block.group().replace("\\\n", "").lines()))
				.forEach(line -> unknown.addAll(unknownInLine(line.strip())));
		unknown.removeAll(OF_OTHER_PROGRAMS);
		return unknown;
	}

	private List<String> unknownInLine(String line) {
		return Stream.concat(all(CALL, line).flatMap(call -> unknownInCall(call).stream()),
				all(SCRIPT, line).filter(script -> !exists(script))).toList();
	}

	private List<String> unknownInCall(String line) {
		String call = line.split("  | [#|>&]")[0];
		String[] words = call.split(" ");
		String command = words[0];
		if (!lists(help(""), command)) {
			// The launcher takes the first, and the second stands for "version".
			return command.matches("desktop|--version") ? List.of() : List.of(command);
		}
		List<String> known = all(FLAG, help(command) + " --stack --help").toList();
		List<String> unknown = new ArrayList<>(all(FLAG, call).filter(flag -> !known.contains(flag)).toList());
		if (command.matches("operate|practice") && words.length > 2 && words[2].matches("[a-z][a-z-]+")
				&& !lists(help(command), words[2])) {
			unknown.add(words[2]);
		}
		return unknown.stream().map(word -> command + " " + word).toList();
	}

	private static boolean lists(String help, String word) {
		return word.matches("[a-z][a-z-]+") && help.contains("\n  " + word + " ");
	}

	/** @param command empty for the list of commands */
	private String help(String command) {
		return helps.computeIfAbsent(command, name -> {
			ByteArrayOutputStream out = new ByteArrayOutputStream();
			assertEquals(0, Main.run(("help " + name).split(" "), InputStream.nullInputStream(), out, out));
			return out.toString(StandardCharsets.UTF_8);
		});
	}

	private static boolean exists(String path) {
		return Files.exists(Designs.root().resolve(path));
	}

	private static Stream<String> all(Pattern pattern, String text) {
		return pattern.matcher(text).results().map(found -> found.group(1));
	}

	private static String textBelow(String folder, String paths) throws IOException {
		Path top = Designs.root().resolve(folder);
		StringBuilder text = new StringBuilder();
		try (Stream<Path> files = Files.walk(top)) {
			for (Path file : files.filter(Files::isRegularFile)
					.filter(path -> top.relativize(path).toString().matches(paths)).toList()) {
				text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
			}
		}
		return text.toString();
	}

	private static List<Path> documents() throws IOException {
		return Stream.concat(pages().stream(), Stream.of("README.md", "ARCHITECTURE.md", "CONTRIBUTING.md",
				"SECURITY.md", "CHANGELOG.md", "releng/README.md").map(Designs.root()::resolve)).toList();
	}

	private static List<String> anchors(Path page) throws IOException {
		return FENCED.matcher(Files.readString(page)).replaceAll("").lines().filter(line -> line.startsWith("#"))
				.map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip().replace(' ', '-'))
				.toList();
	}

	private static List<Path> pages() throws IOException {
		try (Stream<Path> files = Files.walk(Designs.root().resolve("docs"))) {
			return files.filter(file -> file.toString().endsWith(".md")).sorted().toList();
		}
	}
}
