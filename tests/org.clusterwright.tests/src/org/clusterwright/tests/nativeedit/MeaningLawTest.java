package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes a random value of a design, and types the result into a generated file instead. See EDITS and EDIT_SEED. */
class MeaningLawTest {
	private static final List<String> EXAMPLES = List.of("postgresql", "guests", "an-clusterA", "nfs", "qnetd",
			"apache", "guests ubuntu2404");
	/** A value with its unit, or the end of an address. */
	private static final Pattern NUMBER = Pattern.compile("(?m)(?<=[ .=])(?<!id |link |version |partition )[0-9]{1,5}"
			+ "(?=(m?s|[MG]iB(/s)?|/[0-9]+)?( |$))");
	private static final Map<String, String> OTHER_WORDS = Map.of("yes", "no", "no", "yes", "admin", "root",
			"ext4", "xfs", "xfs", "ext4", "active-backup", "balance-xor", "restart", "relocate", "true", "false",
			"disconnect", "call-pri-lost-after-sb");
	private static final Pattern WORD = Pattern.compile("(?m)(?<=[ =])(?<!manage |protect |cib-defaults )("
			+ String.join("|", OTHER_WORDS.keySet()) + ")(?= |$)");

	static IntStream seeds() {
		int first = Integer.parseInt(System.getenv().getOrDefault("EDIT_SEED", "0"));
		return IntStream.range(first, first + Sweep.size("EDITS", 12, 36));
	}

	/** The first seeds miss the rarer kinds of file, so a sample takes seeds that reach each kind. */
	static IntStream seedsOfFiles() {
		if (Sweep.isWhole() || System.getenv("EDITS") != null || System.getenv("EDIT_SEED") != null) {
			return seeds();
		}
		return IntStream.of(0, 1, 2, 3, 4, 5, 6, 8, 9, 10, 14, 27, 4134);
	}

	@ParameterizedTest(name = "EDITS=1 EDIT_SEED={0}")
	@MethodSource("seedsOfFiles")
	void theFileLeadsBackToTheDesignInAnyLayout(int seed) {
		Random random = new Random(new SplittableRandom(seed).nextLong());
		TypedDesign design = example(EXAMPLES.get(seed % EXAMPLES.size()).split(" "));
		TypedDesign changed = Stream.generate(() -> changed(design.text, random)).limit(100)
				.filter(one -> !one.parsed.hasErrors() && !touched(design, one).isEmpty()).findFirst().orElseThrow();
		List<NativeFile> files = touched(design, changed);
		NativeFile file = files.get(random.nextInt(files.size()));
		String typed = file.content().text();
		String what = file.path() + " for " + changed.text.lines().filter(line -> !design.text.contains(line)).toList();
		TypedDesign result = design.typing(file, typed);
		assertEquals(typed, result.file(file.path().text()).content().text(), what);
		// One of several files of a kind, such as a bond's, rightly changes alone.
		if (files.stream().filter(other -> folder(other).equals(folder(file))).count() == 1) {
			assertEquals(Set.of(), result.filesUnlike(changed), what);
		}
		String commented = untidy(design.file(file.path().text()), typed, random);
		TypedDesign untidy = design.typing(file, commented);
		assertEquals(Set.of(), untidy.filesUnlike(result), "untidy " + what);
		// An edit that only removes lines gets no comment.
		assertEquals(commented.contains("ticket"), untidy.text.contains("// ticket 4711"), "the comment in " + what);
	}

	@ParameterizedTest(name = "EDITS=1 EDIT_SEED={0}")
	@MethodSource("seeds")
	void noImportedValueIsDead(int seed) throws IOException {
		List<Path> clusters;
		try (Stream<Path> listed = Files.list(Designs.root().resolve("testdata/ordinary"))) {
			clusters = listed.filter(path -> Files.exists(path.resolve("nodes"))).sorted().toList();
		}
		Path cluster = clusters.get(seed % clusters.size());
		List<FoundFile> found = new ArrayList<>(ImportSources.read(cluster.resolve("cib.xml").toString()));
		found.addAll(ImportSources.read(cluster.resolve("nodes").toString()));
		TypedDesign design = new TypedDesign(new DesignImport(Designs.LANGUAGE).read(found, List.of()).text()
				.replaceAll("(?m)^ *//.*", ""));
		TypedDesign changed = changed(design.text, new Random(new SplittableRandom(seed).nextLong()));
		assertTrue(!GuidedEdit.newProblems(Designs.LANGUAGE, design.text, changed.text).isEmpty()
				|| !changed.filesUnlike(design).isEmpty(),
				cluster + " " + changed.text.lines().filter(line -> !design.text.contains(line)).toList());
	}

	private static TypedDesign example(String[] nameAndStack) {
		TypedDesign design = TypedDesign.example(nameAndStack[0]);
		return nameAndStack.length == 1 ? design : new TypedDesign(design.text.replaceFirst("(?m)^ +version 9", "")
				.replaceFirst("stack \\w+", "stack " + nameAndStack[1]));
	}

	private static String folder(NativeFile file) {
		return file.path().text().replaceFirst("(?<!^/etc)/[^/]*$", "");
	}

	private static TypedDesign changed(String design, Random random) {
		List<MatchResult> words = WORD.matcher(design).results().toList();
		if (!words.isEmpty() && random.nextInt(4) == 0) {
			MatchResult word = words.get(random.nextInt(words.size()));
			return new TypedDesign(design.substring(0, word.start()) + OTHER_WORDS.get(word.group())
					+ design.substring(word.end()));
		}
		List<MatchResult> numbers = NUMBER.matcher(design).results().toList();
		MatchResult number = numbers.get(random.nextInt(numbers.size()));
		return new TypedDesign(design.substring(0, number.start())
				+ (Integer.parseInt(number.group()) + random.nextInt(1, 9)) + design.substring(number.end()));
	}

	private static List<NativeFile> touched(TypedDesign before, TypedDesign after) {
		return after.first().files().stream().filter(file -> before.first().file(file.path().text())
				.filter(old -> !FileMeaning.of(old, old.content().text())
						.equals(FileMeaning.of(file, file.content().text()))).isPresent()).toList();
	}

	private static String untidy(NativeFile base, String typed, Random random) {
		List<String> known = new ArrayList<>(base.content().text().lines().toList());
		boolean isXml = base.syntax() == NativeSyntax.XML;
		return typed.lines().map(line -> known.remove(line) || line.strip().startsWith("#") ? line
				: (isXml ? "<!-- ticket 4711 -->" : "# ticket 4711") + "\n".repeat(random.nextInt(1, 3))
						+ (base.syntax() == NativeSyntax.YAML ? line.replaceFirst("\\S.*", "")
								: " ".repeat(random.nextInt(6)))
						+ (isXml ? line.replaceFirst("( \\w+=\"[^\"]*\")( \\w+=\"[^\"]*\")", "$2$1") : line).strip())
				.collect(Collectors.joining("\n", "", "\n"));
	}
}
