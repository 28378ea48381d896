package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A design generates the CIB, corosync.conf, DRBD files and firewall of 1.6.0, byte for byte, also if it gets an error
 * today. One correction is that a port between the nodes admits their addresses instead of their subnet;
 * {@link ReleasedClustersTest} shows that no node or listed client loses a port by it. The other is that an address on
 * EL comes back with its link; {@code ImportedLimitsTest} shows that this restarts nothing.
 */
class FrozenFilesTest {
	private static final Path RECORDING = Designs.root().resolve("testdata/released/8c23595f/frozen.txt");
	private static final List<Long> SEEDS = LongStream.rangeClosed(1, 200).boxed().toList();
	private static final List<String> STACKS = List.of("debian12", "el9", "debian13", "ubuntu2404");
	private static final String NODE = "192\\.168\\.10\\.\\d";
	private static final String FROM_FLOATING = ".*(saddr |source address=\")192\\.168\\.10\\.5\\d\\b.*";

	@TempDir
	Path folder;

	private static String design(long seed) {
		RandomSite site = new RandomSite(seed);
		// The others have no lock manager, or none for DRBD.
		boolean hasGfs2 = site.copies.contains(RandomSite.SHARED_COPY);
		return hasGfs2 ? site.text() : site.text().replace("debian12", STACKS.get((int) (seed % STACKS.size())));
	}

	static List<Long> seeds() {
		return Sweep.sample(SEEDS, 3, seed -> seed % STACKS.size());
	}

	@BeforeAll
	static void askTheRelease(@TempDir Path work) throws IOException {
		if (System.getenv("FROZEN_RELEASE") != null) {
			Map<Long, String> designs = new TreeMap<>();
			SEEDS.forEach(seed -> designs.put(seed, design(seed)));
			ReleasedOutput.generateWith(Path.of(System.getenv("FROZEN_RELEASE")), designs, work);
			List<String> lines = new ArrayList<>();
			for (long seed : SEEDS) {
				lines.add(checksums(seed, work.resolve(String.valueOf(seed))));
			}
			Files.write(RECORDING, lines);
		}
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void theFilesAreThoseOfTheRelease(long seed) throws IOException {
		ReleasedOutput.generateToday(folder, design(seed));
		assertEquals(Files.readAllLines(RECORDING).get(SEEDS.indexOf(seed)), checksums(seed, folder), design(seed));
	}

	private static String checksums(long seed, Path folder) throws IOException {
		return seed + " design=" + checksum(design(seed))
				+ " cib=" + checksum(withLinkCheck(texts(folder, "pacemaker/cib.xml")))
				+ " corosync=" + checksum(texts(folder, "corosync/corosync.conf"))
				+ " drbd=" + checksum(texts(folder, "drbd.*"))
				+ " firewall=" + checksum(texts(folder, "nftables.conf|firewalld/.*"));
	}

	/** Those of all nodes, with their paths. */
	private static String texts(Path folder, String belowEtc) throws IOException {
		StringBuilder texts = new StringBuilder();
		try (Stream<Path> files = Files.walk(folder)) {
			for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
				String path = folder.relativize(file).toString();
				if (path.matches("out/node\\d/etc/(" + belowEtc + ")")) {
					texts.append(path).append('\n').append(path.matches(".*(nftables|firewalld).*")
							? forSubnet(Files.readString(file)) : Files.readString(file));
				}
			}
		}
		return texts.toString();
	}

	/** Takes from each address what turns its link check off, and what makes it try again. */
	private static String withLinkCheck(String cib) {
		return cib.replaceAll(">\\s*<instance_attributes [^>]*>\\s*<nvpair [^>]*\"check_link_status\"[^>]*>"
				+ "\\s*</instance_attributes>\\s*</op>", "/>")
				.replaceAll("(type=\"IPaddr2\"(?:(?!</primitive>)(?s:.))*?)\\s*<meta_attributes [^>]*>"
						+ "\\s*<nvpair [^>]*\"failure-timeout\" value=\"60s\"/>\\s*</meta_attributes>", "$1");
	}

	/** Puts one rule for their subnet in the place of those for the nodes' own and floating addresses. */
	private static String forSubnet(String firewall) {
		return firewall.replaceAll("saddr " + NODE + " ", "saddr 192.168.10.0/24 ")
				.replaceAll("<rule [^>]*><source address=\"" + NODE + "\"/>(<[^>]*>)<accept/></rule>", "$1").lines()
				.filter(line -> !line.matches(FROM_FLOATING)).distinct().collect(Collectors.joining("\n"));
	}

	private static String checksum(String text) {
		CRC32 checksum = new CRC32();
		checksum.update(text.getBytes(StandardCharsets.UTF_8));
		return "%08x".formatted(checksum.getValue());
	}
}
