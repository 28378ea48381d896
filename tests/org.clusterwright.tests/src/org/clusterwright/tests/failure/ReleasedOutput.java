package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.state.Design;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;

/** What a release generates for the first node of a design. */
record ReleasedOutput(String design, String cib, String firewall) {

	private static final String DESIGN = "site.cluster";
	private static final String CIB = "out/node1/etc/pacemaker/cib.xml";
	private static final String FIREWALL = "out/node1/etc/nftables.conf";
	private static final Pattern RULE = Pattern.compile("\t*(.*dport) (?:\\{ (.*) }|(\\S+)) accept.*");
	private static final int DESIGNS_IN_A_RUN = 20;

	static ReleasedOutput today(Path folder, String design) throws IOException {
		generateToday(folder, design);
		return read(folder);
	}

	/** A cluster that runs may have what is an error today, so such a design has its files too. */
	static void generateToday(Path folder, String design) throws IOException {
		Files.writeString(Files.createDirectories(folder).resolve(DESIGN), design);
		ParsedDesign parsed = Designs.LANGUAGE.validate(design);
		assertEquals(List.of(), parsed.findings().stream().filter(Finding::isMistake).toList(), design);
		Design whole = Design.despiteErrors(parsed).orElseThrow();
		for (String node : whole.nodeNames()) {
			for (NativeFile file : whole.files(node)) {
				Path path = folder.resolve("out/" + node + file.path());
				Files.createDirectories(path.getParent());
				Files.writeString(path, file.content().text());
			}
		}
	}

	static ReleasedOutput recorded(Path zip, String release, long seed) throws IOException {
		try (FileSystem archive = FileSystems.newFileSystem(zip)) {
			return read(archive.getPath(release, String.valueOf(seed)));
		}
	}

	/** Generates each design into a folder that is named like its key, with the built command line of a checkout. */
	static void generateWith(Path checkout, Map<Long, String> designs, Path folder) throws IOException {
		List<Long> seeds = List.copyOf(designs.keySet());
		for (int from = 0; from < seeds.size(); from += DESIGNS_IN_A_RUN) {
			List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java",
					"-XX:TieredStopAtLevel=1", "-cp", checkout + "/.build/cli/lib/*",
					"org.clusterwright."
					+ (Files.exists(checkout.resolve("bundles/org.clusterwright.cli")) ? "" : "core.")
							+ "cli.StartupTraining"));
			for (long seed : seeds.subList(from, Math.min(seeds.size(), from + DESIGNS_IN_A_RUN))) {
				command.addAll(generate(folder.resolve(String.valueOf(seed)), designs.get(seed)));
				command.add("then");
			}
			command.removeLast();
			Tool.run(folder, command.toArray(String[]::new)).assertOk();
		}
	}

	/** @param checkout of that release, with its command line built */
	static void record(Path zip, String release, Path checkout, Map<Long, String> designs, Path work)
			throws IOException {
		generateWith(checkout, designs, work.resolve(release));
		try (FileSystem archive = FileSystems.newFileSystem(zip, Map.of("create", "true"))) {
			for (long seed : designs.keySet()) {
				for (String name : List.of(DESIGN, CIB, FIREWALL)) {
					Path entry = archive.getPath(release, String.valueOf(seed), name);
					Files.createDirectories(entry.getParent());
					Files.writeString(entry, Files.readString(work.resolve(entry.toString())));
				}
			}
		}
	}

	private static List<String> generate(Path folder, String design) throws IOException {
		Path file = Files.writeString(Files.createDirectories(folder).resolve(DESIGN), design);
		return List.of("generate", file.toString(), "-o", folder.resolve("out").toString());
	}

	private static ReleasedOutput read(Path folder) throws IOException {
		return new ReleasedOutput(Files.readString(folder.resolve(DESIGN)), Files.readString(folder.resolve(CIB)),
				Files.readString(folder.resolve(FIREWALL)));
	}

	/** A rule for each, without its verdict. */
	Set<String> openPorts() {
		Set<String> open = new TreeSet<>();
		for (String line : firewall.lines().toList()) {
			Matcher rule = RULE.matcher(line);
			if (rule.matches()) {
				for (String port : rule.group(rule.group(2) == null ? 3 : 2).split(", ")) {
					open.add(rule.group(1) + " " + port);
				}
			}
		}
		return open;
	}
}
