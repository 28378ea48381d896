package org.clusterwright.tests.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportRefused;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.output.plan.ComparedFiles;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeReader;
import org.clusterwright.formats.corosync.CorosyncParser;
import org.clusterwright.formats.drbd.DrbdParser;
import org.clusterwright.formats.hosts.HostsParser;
import org.clusterwright.formats.ifcfg.IfcfgParser;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.lvm.LvmParser;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.model.findings.Code;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Samples;

/** Reads mutated native files of every importable format; see {@code releng/bench/fuzz-import}. */
public final class ImportFuzzer {
	static final List<String> SAMPLE_FOLDERS = List.of("oracles/corpus", "oracles/seedfiles");
	private static final List<NativeReader<?>> READERS = List.of(new XmlParser(), new IfcfgParser(), new HostsParser(), new DrbdParser(), new LvmParser(), new CorosyncParser());
	private static final Pattern WORD = Pattern.compile("[\\w.]+");
	private static final List<String> ODD_WORDS = List.of("", "0", "-1", "99999999999999999999", "4294967296", "..", "a/b", "node", "'''", "300.1.1.1", "::");
	/** An import takes hundreds of times as long as a reading. */
	private static final int READINGS_PER_IMPORT = 300;
	private static final int LONGEST_SAMPLE = 8_000;

	private final List<ImportableFormat> formats = NativeFormats.importable();
	private final Map<ImportableFormat, List<FoundFile>> samples = new LinkedHashMap<>();
	private final List<FoundFile> tutorial = new ArrayList<>();
	private final Map<String, FoundFile> failures = new LinkedHashMap<>();
	private final Random random;
	private int wordsPerOddWord = 25;

	/** Mutates the repository's own files, and those in the folders of third-party samples. */
	ImportFuzzer(long seed, List<Path> sampleFolders) throws IOException {
		random = new Random(seed);
		for (NativeFile file : ComparedFiles.plan(Designs.effective(Designs.tutorial())).trees().getFirst().files()) {
			tutorial.add(new FoundFile("an-node01" + file.path(), file.path().text(), Optional.of("an-node01"), file.content().text(), false));
		}
		tutorial.forEach(this::add);
		List<Path> folders = new ArrayList<>(sampleFolders);
		folders.add(Designs.root().resolve("testdata/import"));
		folders.add(Designs.root().resolve("testdata/pacemaker-import"));
		for (Path folder : folders) {
			try (Stream<Path> all = Files.walk(folder)) {
				for (Path file : all.filter(f -> Files.isRegularFile(f) && f.toFile().length() <= LONGEST_SAMPLE).sorted().toList()) {
					ImportSources.read(file.toString()).forEach(this::add);
				}
			}
		}
	}

	public static void main(String[] args) throws IOException {
		List<Path> sampleFolders = new ArrayList<>();
		for (String folder : SAMPLE_FOLDERS) {
			if (Files.isDirectory(Samples.locate(folder))) {
				sampleFolders.add(Samples.locate(folder));
			} else {
				System.out.println(Samples.missing(folder));
			}
		}
		ImportFuzzer fuzzer = new ImportFuzzer(Long.parseLong(args[1]), sampleFolders);
		Map<String, FoundFile> failures = fuzzer.run(Integer.parseInt(args[0]));
		Path out = Files.createDirectories(Designs.root().resolve(".build/fuzz"));
		for (Map.Entry<String, FoundFile> failure : failures.entrySet()) {
			Path kept = Files.write(Files.createTempFile(out, "", "-" + failure.getValue().fileName()), failure.getValue().text().getBytes(StandardCharsets.UTF_8));
			System.out.println(kept + ": " + failure.getKey());
		}
		System.out.println(args[0] + " readings, " + failures.size() + " kinds of failure");
		System.exit(failures.isEmpty() ? 0 : 1);
	}

	/** Makes up for fewer readings, which would otherwise seldom put an odd word where it matters. */
	ImportFuzzer withDenserOddWords(int factor) {
		wordsPerOddWord /= factor;
		return this;
	}

	/** Returns one input for each kind of failure. */
	Map<String, FoundFile> run(int readings) {
		List<ImportableFormat> sampled = List.copyOf(samples.keySet());
		for (int i = 0; i < readings; i++) {
			ImportableFormat format = pick(sampled);
			FoundFile sample = pick(samples.get(format));
			FoundFile file = new FoundFile(sample.name(), sample.path(), sample.node(), mutated(sample.text()), sample.alone());
			try {
				read(format, file, pick(READERS));
				if (i % READINGS_PER_IMPORT == 0) {
					imported(file.alone() || random.nextBoolean() ? List.of(file) : tutorial.stream().map(f -> f == sample ? file : f).toList());
				}
			} catch (RuntimeException | StackOverflowError | AssertionError e) {
				List<StackTraceElement> ours = Stream.of(e.getStackTrace()).filter(s -> s.getClassName().startsWith("org.clusterwright")).limit(3).toList();
				failures.putIfAbsent(format.id() + ": " + e.getClass().getSimpleName() + " at " + ours, file);
			}
		}
		return failures;
	}

	private void add(FoundFile file) {
		formats.stream().filter(f -> f.recognises(file)).findFirst().ifPresent(f -> samples.computeIfAbsent(f, k -> new ArrayList<>()).add(file));
	}

	private String mutated(String text) {
		return random.nextBoolean() ? TextDamage.random(text, random) : WORD.matcher(text).replaceAll(m -> random.nextInt(wordsPerOddWord) == 0 ? pick(ODD_WORDS) : "$0");
	}

	private static <T> void read(ImportableFormat format, FoundFile file, NativeReader<T> reader) {
		format.recognises(file);
		format.facts(file.path(), file.text()).forEach(f -> assertTrue(f.offset() >= 0 && f.offset() + f.length() <= file.text().length()));
		assertEquals(file.text(), reader.print(reader.read(file.text()).tree()));
	}

	private static void imported(List<FoundFile> files) {
		try {
			assertTrue(new DesignImport(Designs.LANGUAGE).read(files, List.of()).findings().stream().noneMatch(f -> f.code() == Code.CHECK_FAILED));
		} catch (ImportRefused e) {
			assertFalse(e.getMessage().isBlank());
		}
	}

	private <T> T pick(List<T> all) {
		return all.get(random.nextInt(all.size()));
	}
}
