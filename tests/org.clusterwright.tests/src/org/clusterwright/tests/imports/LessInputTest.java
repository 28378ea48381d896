package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.sbd.SbdHeader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Leaving a file or a line out of an import never gives another definite outcome, unless the answer names what it
 * assumed or the rest is a whole configuration. IMPORTS and IMPORT_SEED choose other clusters.
 */
class LessInputTest {
	private static final int CUTS = 6;
	/** A cluster may well lack these lines, so the rest is a whole configuration. */
	private static final Pattern OPTIONAL = Pattern.compile("(?:pcs (?:quorum|stonith|resource)"
			+ "|(?:token|two_node|provider|votes):) .*");
	/** These are optional only in the file itself. */
	private static final Pattern OPTIONAL_IN_FILE = Pattern.compile("(?:name|model|algorithm|host): .*");

	/** @param subject matches an assumption that is about this text */
	private record Source(String text, String subject) {
	}

	private record Site(List<String> nodes, int token, boolean hasDevice, boolean hasSbd, boolean hasDrbd) {
		String each(String format) {
			return IntStream.range(0, nodes.size()).mapToObj(i -> format.formatted(nodes.get(i), i + 1))
					.collect(Collectors.joining());
		}

		String corosyncConf() {
			return "totem {\nversion: 2\ncluster_name: mill\ntoken: " + token + "\n}\nnodelist {\n"
					+ each("node {\nname: %1$s\nring0_addr: 192.0.2.%2$d\nnodeid: %2$d\n}\n")
					+ "}\nquorum {\nprovider: corosync_votequorum\n"
					+ (hasDevice ? "device {\nmodel: net\nvotes: 1\nnet {\nhost: 192.0.2.9\nalgorithm: ffsplit\n}\n}\n"
							: nodes.size() == 2 ? "two_node: 1\n" : "") + "}\n";
		}

		String setup() {
			return "pcs cluster setup mill" + each(" %s addr=192.0.2.%d") + " totem token=" + token + "\n"
					+ (hasDevice ? "pcs quorum device add model net host=192.0.2.9 algorithm=ffsplit\n" : "");
		}

		String listing() {
			return "Cluster Name: mill\nTransport: knet\nNodes:\n"
					+ each("  %1$s:\n    Link 0 address: 192.0.2.%2$d\n    nodeid: %2$d\n")
					+ "Totem Options:\n  token: " + token + "\n" + (hasDevice ? """
							Quorum Device: net
							  Options:
							    votes: 1
							  Model Options:
							    algorithm: ffsplit
							    host: 192.0.2.9
							""" : "");
		}

		String resources() {
			return "pcs stonith create f " + (hasSbd ? "fence_sbd devices=/dev/sdq"
					: "fence_apc ip=192.0.2.8 username=u password=p")
					+ " pcmk_host_map='" + each("%s:%d;") + "'\npcs resource create ip IPaddr2 ip=192.0.2.20\n"
					+ (hasDrbd ? "pcs resource create d ocf:linbit:drbd drbd_resource=r promotable notify=true\n" : "");
		}

		List<Source> sources(long form) {
			List<Source> all = new ArrayList<>();
			all.add(new Source(List.of(corosyncConf(), setup(), listing()).get((int) form), "corosync\\.conf"));
			all.add(new Source(resources(), "cib\\.xml"));
			if (hasSbd) {
				all.add(new Source("SBD_DEVICE=/dev/sdq\n" + new SbdHeader("/dev/sdq", 20, 40).dump() + "\n", "SBD"));
			}
			if (hasDrbd) {
				all.add(new Source("resource r {\ndevice /dev/drbd1;\ndisk /dev/sdb;\nmeta-disk internal;\n"
						+ each("on host%2$d { address 192.0.2.%2$d:7790; }\n") + "}\n", "DRBD resource r"));
			}
			return all;
		}
	}

	static LongStream seeds() {
		long first = Long.parseLong(System.getenv().getOrDefault("IMPORT_SEED", "4"));
		return LongStream.range(first, first + Long.parseLong(System.getenv().getOrDefault("IMPORTS", "3")));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void lessInputGivesNoOtherDefiniteOutcome(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		List<String> nodes = List.of("a", "b", "c", "d").subList(0, Math.max(2, random.nextInt(5)));
		List<Source> sources = new Site(nodes, 1000 * random.nextInt(5, 40),
				nodes.size() % 2 == 0 && random.nextBoolean(), random.nextInt(3) == 0,
				nodes.size() == 2 && random.nextBoolean()).sources(seed % 3);
		ImportedTexts whole = ImportedTexts.of(sources.stream().map(Source::text).toArray(String[]::new));
		assertEquals(nodes.size(), whole.cluster().nodes().size());
		assertEquals(List.of(), whole.without("a").orElseThrow().unknowns());
		assertFalse(whole.design().text().contains("not-imported"), whole.design().text());
		for (Source source : sources) {
			// Commands that set up a cluster and add nothing to it are a whole configuration.
			if (source != sources.get(1) || !sources.getFirst().text().startsWith("pcs")) {
				compare(whole, sources, source, "");
			}
		}
		for (int cut = 0; cut < CUTS; cut++) {
			Source source = sources.get(random.nextBoolean() ? 0 : random.nextInt(sources.size()));
			List<String> lines = new ArrayList<>(source.text().lines().toList());
			String line = lines.remove(random.nextInt(lines.size()));
			if (!OPTIONAL.matcher(line.strip()).matches() && !OPTIONAL_IN_FILE.matcher(line).matches()) {
				compare(whole, sources, source, String.join("\n", lines) + "\n");
			}
		}
	}

	private static void compare(ImportedTexts whole, List<Source> sources, Source changed, String rest) {
		ImportedTexts less = ImportedTexts.of(sources.stream().map(source -> source == changed ? rest : source.text())
				.filter(text -> !text.isBlank()).toArray(String[]::new));
		Pattern subject = Pattern.compile(changed.subject() + "|Some lines");
		for (String part : List.of("a", "b", "a/corosync", "b/corosync")) {
			Prediction before = whole.without(part).orElseThrow();
			less.without(part).ifPresent(after -> assertTrue(after.verdict() == Verdict.UNKNOWN
					|| after.verdict() == before.verdict() && after.millis() == before.millis()
					|| after.assumptions().stream().anyMatch(subject.asPredicate()),
					() -> part + ": " + before.summary() + " became " + after.summary() + " with " + changed.subject()
							+ " as\n" + rest + less.design().text()));
		}
	}
}
