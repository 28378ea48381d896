package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.cibtext.CibText;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.pacemaker.CibOutline.Detail;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A text gives the CIB that the real pcs or crm made of it, or printed it from. */
class CibTextOracleTest {
	private static final String EVERYTHING = "testdata/cib-text/pcs-everything/";

	@TempDir
	Path directory;

	static List<String> ordinary() throws IOException {
		return folders("testdata/ordinary");
	}

	static List<String> someOrdinary() throws IOException {
		return Sweep.sample(ordinary(), 3);
	}

	static List<String> built() throws IOException {
		return Stream.concat(ordinary().stream(), folders("testdata/cib-text").stream()).toList();
	}

	private static List<String> folders(String parent) throws IOException {
		try (Stream<Path> all = Files.list(Designs.root().resolve(parent))) {
			return all.filter(Files::isDirectory).map(path -> parent + "/" + path.getFileName()).sorted().toList();
		}
	}

	/** Fails if a line is not understood. */
	private static String translated(String text) {
		FoundFile file = new FoundFile("text", "/text", Optional.empty(), text, true);
		CibText cib = new CibText(List.of(file), List.of());
		assertEquals(List.of(),
				cib.lines(file).stream().filter(line -> line.reading() == CibText.Reading.LEFT_OUT).toList());
		return cib.xml();
	}

	private static void assertSameMeaning(String xml, String text, String notPrinted) {
		List<String> expected = CibOutline.of(xml, Detail.MEANING);
		List<String> actual = CibOutline.of(translated(text), Detail.MEANING);
		assertEquals(String.join("\n", expected.stream().filter(line -> !line.matches(notPrinted)).toList()),
				String.join("\n", actual.stream().filter(line -> !line.matches(notPrinted)).toList()));
	}

	@ParameterizedTest
	@MethodSource("built")
	void commandsGiveTheSameElementsIdsAndOrder(String folder) {
		assertEquals(String.join("\n", CibOutline.of(Designs.read(folder + "/cib.xml"), Detail.EXACT)),
				String.join("\n", CibOutline.of(translated(Designs.read(folder + "/commands.txt")), Detail.EXACT)));
	}

	/** The pattern is for what that version does not print. */
	@ParameterizedTest
	@CsvSource({ "crm-4.4.0.txt, nothing", "pcs-0.9.169.txt, /(acls|tags|nodes.*nvpair|rsc_defaults|.*/utilization).*",
			"pcs-0.10.8.txt, /(acls|nodes.*nvpair|.*/utilization).*", "pcs-0.11.5.txt, /(acls|nodes.*nvpair).*",
			"pcs-0.11.9.txt, /(acls|nodes.*nvpair|.*id=colocation-e-clone).*",
			"pcs-0.12.0.txt, /(acls|nodes.*nvpair|.*id=colocation-e-clone).*",
			"pcs-0.11.9-narrow.txt, /(acls|nodes.*nvpair|.*id=colocation-e-clone).*" })
	void theListingOfEachVersionGivesItsCib(String listing, String notPrinted) {
		assertSameMeaning(Designs.read(EVERYTHING + "cib.xml"), Designs.read(EVERYTHING + listing), notPrinted);
	}

	@ParameterizedTest
	@MethodSource("someOrdinary")
	@StartsPrograms
	void whatTheInstalledToolsPrintGivesItsCib(String folder) throws IOException {
		Tool.require("crm");
		Tool.require("pcs");
		String xml = Designs.read(folder + "/cib.xml");
		Path cib = Files.writeString(directory.resolve("cib.xml"), xml);
		assertSameMeaning(xml, crmShow(cib), "nothing");
		Path corosync = Designs.root().resolve("testdata/ordinary/nfs-drbd/nodes/nas1/etc/corosync/corosync.conf");
		String listing = Tool.run(directory, "pcs", "-f", "cib.xml", "--corosync_conf", corosync.toString(), "config")
				.assertOk().output();
		// A master is printed as a promotable clone.
		assertSameMeaning(xml, listing, xml.contains("<master") ? ".*(id=ms_|name=promotable).*" : "nothing");
	}

	private String crmShow(Path cib) {
		return Tool.run(directory, Map.of("CIB_file", cib.toString()), "", "sh", "-c",
				"crm -D plain configure show 2> /dev/null | grep -v WARNING").output();
	}

	@Test
	@StartsPrograms
	void crmshPrintsOtherPeoplesCibsAsWeReadThem() throws IOException {
		Tool.require("crm");
		int compared = 0;
		try (Stream<Path> samples = Files.list(Tool.oracle("corpus/ClusterLabs+pacemaker/cib.xml"))) {
			for (Path sample : Sweep.sample(samples.filter(path -> path.toString().contains("cts_scheduler")).sorted()
					.toList(), 5)) {
				String xml = Files.readString(sample);
				String text = crmShow(Files.writeString(directory.resolve("cib.xml"), xml));
				// crmsh refuses the schemas of later versions of Pacemaker.
				if (!text.isBlank()) {
					assertSameMeaning(xml, text, "nothing");
					compared++;
				}
			}
		}
		assertTrue(compared >= Sweep.size(1, 10), compared + " samples");
	}
}
