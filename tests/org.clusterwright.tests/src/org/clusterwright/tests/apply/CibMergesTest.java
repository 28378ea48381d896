package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMerge;
import org.clusterwright.apply.cib.MergeRules;
import org.clusterwright.apply.state.Design;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apply merges CIBs in Java, and a bundle in awk. Where no earlier design is known, both must give the same. */
@StartsPrograms
class CibMergesTest {
	private static final String NFS = Designs.read("testdata/machines/nfs.cluster");
	private static final String SETTINGS = """
			crm_config cluster_property_set maintenance-mode stop-all-resources dc-version db_REPL_INFO batch-limit
			node instance_attributes standby maintenance site
			node utilization cpu
			primitive meta_attributes target-role is-managed maintenance priority
			primitive instance_attributes target-role
			group meta_attributes target-role resource-stickiness
			clone meta_attributes is-managed notify
			rsc_defaults meta_attributes is-managed migration-threshold
			""";

	@Test
	void bothKeepTheSame(@TempDir Path directory) throws IOException {
		Design design = SimulatedCluster.design(NFS);
		CibElement wanted = parse(design.text("node1", SimulatedCluster.CIB));
		for (int seed = 0; seed < 20; seed++) {
			// Every second cluster has a resource that the design lacks, and lacks one that it has.
			CibElement live = parse(seed % 2 == 0 ? wanted.xml() : wanted.xml().replace("pdu1", "pdu9"));
			operate(live.configuration(), new Random(seed));
			String inAwk = contents(parse(AwkMerge.run(directory, "merged", design, live.xml())));
			assertEquals(inAwk,
					contents(new CibMerge(live, wanted, Optional.empty(),
					new MergeRules(CibOwnership.BUILT_IN, CibOwnership.BUILT_IN, MergeRules.Purpose.RESTORE, false,
					false, List.of())).result()), "seed " + seed);
			assertNotEquals(contents(wanted), inAwk, "something is kept");
			assertNotEquals(contents(live), inAwk, "something is dropped");
		}
	}

	@Test
	void bothKeepCommentsWhereTheyStand(@TempDir Path directory) throws IOException {
		Design design = SimulatedCluster.design(NFS);
		CibElement wanted = parse(design.text("node1", SimulatedCluster.CIB));
		String commented = wanted.xml().replaceAll("<(nodes|group|op|instance_attributes|/operations|/constraints)\\b",
				"<!--# above $1 -->\n$0");
		CibElement live = parse(commented.replace("<resources>",
				"<resources><primitive id=\"old\"><!-- goes with it --></primitive>"));
		String expected = parse(commented).configuration().xml();
		assertEquals(expected,
				new CibMerge(live, wanted, Optional.empty(),
				new MergeRules(CibOwnership.BUILT_IN, CibOwnership.BUILT_IN, MergeRules.Purpose.RESTORE, false, false,
				List.of())).result().configuration().xml());
		assertEquals(expected, parse(AwkMerge.run(directory, "merged", design, live.xml())).configuration().xml());
	}

	private static void operate(CibElement cib, Random random) {
		cib.section("rsc_defaults");
		cib.section("nodes").add(parse("<node id=\"far\" uname=\"far\" type=\"remote\"/>"));
		cib.section("nodes").add(parse("<node id=\"7\" uname=\"gone\"/>"));
		for (String line : SETTINGS.lines().toList()) {
			String[] words = line.split(" ");
			cib.all(words[0]).toList().forEach(owner -> Stream.of(words).skip(2).filter(_ -> random.nextBoolean())
					.forEach(name -> owner.setPair(words[1], name, String.valueOf(random.nextBoolean()))));
		}
		cib.all("op").filter(_ -> random.nextInt(4) == 0).forEach(op -> op.set("enabled", "false"));
		for (CibElement resource : cib.all("primitive").toList()) {
			String id = List.of("cli-ban-", "cli-prefer-", "own-").get(random.nextInt(3)) + resource.id();
			cib.section("constraints").add(parse("<rsc_location node=\"node1\" score=\"5\"/>").set("id", id)
					.set("rsc", resource.id()));
		}
	}

	private static CibElement parse(String xml) {
		return CibElement.parse(xml).orElseThrow();
	}

	/** Each element with its parent. Java also keeps the live order, to make a patch small. */
	private static String contents(CibElement cib) {
		return cib.configuration().all().stream().map(element -> element.parent().tag() + " " + element.parent().id()
				+ " " + element.tag() + new TreeMap<>(element.attributes())).sorted().collect(Collectors.joining("\n"));
	}
}
