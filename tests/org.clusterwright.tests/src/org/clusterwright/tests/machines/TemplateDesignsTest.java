package org.clusterwright.tests.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What runs on machines must be what users get from "new". */
class TemplateDesignsTest {
	private static final String FOLDER = "testdata/machines/";

	static Stream<String> designs() {
		return Designs.read(FOLDER + "templates.txt").replaceAll("\n +", " ").lines()
				.filter(line -> !line.startsWith("#"));
	}

	private static String written(String words) {
		Map<String, String> answers = new HashMap<>();
		Stream.of(words.split(" ")).map(word -> word.split("=", 2)).forEach(pair -> answers.put(pair[0], pair[1]));
		List<String> asked = new NewDesign(answers).questions().stream().map(Question::id).toList();
		answers.keySet().forEach(key -> assertTrue(asked.contains(key), key + " is not among " + asked));
		// A NIC keeps its address when a node is added.
		List<String> nics = List.of("lan1", "lan2", "cluster1", "cluster2", "storage1", "storage2");
		asked.stream().filter(id -> id.endsWith(".mac")).forEach(
				id -> answers.put(id, "00:00:5E:00:53:" + id.split("\\.")[2] + nics.indexOf(id.split("\\.")[1])));
		NewDesignReview review = NewDesignReview.of(new NewDesign(answers), Designs.LANGUAGE, () -> false);
		assertFalse(review.hasErrors(), () -> review.remarks().getFirst().withPath());
		return review.text();
	}

	@ParameterizedTest
	@MethodSource("designs")
	void designIsWhatNewWrites(String line) throws IOException {
		String[] parts = line.split(" ", 2);
		String path = FOLDER + parts[0] + ".cluster";
		String text = written(parts[1]);
		if (Boolean.getBoolean("golden.update")) {
			Files.writeString(Designs.root().resolve(path), text);
		}
		assertEquals(Designs.read(path), text);
	}

	@ParameterizedTest
	@EnumSource
	void newWarnsExactlyWhereTheManualHasNoRun(Template template) {
		assertWarnsExactlyWithoutARun(template, "docs/develop/test-results.md");
		assertWarnsExactlyWithoutARun(template, "docs/reference/tested.md");
	}

	private static void assertWarnsExactlyWithoutARun(Template template, String page) {
		List<String[]> rows = Designs.read(page).lines()
				.dropWhile(line -> !line.startsWith("| Template")).takeWhile(line -> line.startsWith("|"))
				.map(line -> line.split("\\|")).filter(cells -> cells[1].contains("`" + template.id() + "`")).toList();
		assertEquals(template == Template.SERVICE, rows.isEmpty(), page + ": only this one has not run on machines");
		for (StackName stack : StackName.withSystem()) {
			List<String[]> runs = rows.stream().filter(cells -> cells[2].contains("`" + stack + "`")).toList();
			boolean isShared = runs.stream().anyMatch(cells -> cells[3].contains("shared LUN"));
			for (String version : List.of("8.4", "9")) {
				NewDesign design = new NewDesign(Map.of("template", template.id(), "stack", stack.toString(),
						"storage", isShared ? "san" : "drbd", "drbd-version", version,
						"workload", template == Template.QNETD ? "guests" : "postgresql"));
				String storage = design.question("drbd-version").map(Question::value).orElse("");
				String expected = runs.stream().filter(cells -> cells[3].contains(storage)).findFirst()
						.map(cells -> cells[2].contains("stand-in") ? ".* has run on a stand-in .*" : "")
						.orElse(".* has not been tested .*");
				String line = design.untested().orElse("");
				assertTrue(line.matches(expected), page + ": " + stack + " " + version + " " + line);
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "gfs2, drbd, DRBD 8.4", "gfs2, nfs, the storage nfs", "postgresql, san, the storage san" })
	void otherStorageHasNotRun(String template, String storage, String words) {
		assertTrue(new NewDesign(Map.of("template", template, "stack", "debian13", "storage", storage)).untested()
				.orElseThrow().contains("with debian13 and " + words + ", only with"));
	}

	@Test
	void guestsInImageFilesHaveNotRun() {
		assertTrue(new NewDesign(Map.of("stack", "debian12", "guest-storage", "images")).untested().orElseThrow()
				.contains("image files on DRBD 8.4, only with"));
	}

	@ParameterizedTest
	@CsvSource({ "drbd-quorum, guests", "qnetd, postgresql" })
	void otherWorkloadHasNotRun(String template, String workload) {
		assertTrue(new NewDesign(Map.of("template", template, "stack", "debian12", "drbd-version", "9", "workload",
				workload)).untested().orElseThrow().contains(template + " with " + workload + " has not been tested"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "iscsi", "nfs protocols=smb address=192.168.10.51", "apache address=192.168.10.52",
			"mariadb address=192.168.10.53 fstype=xfs",
			"haproxy address=192.168.10.54 proxy-ports=8080 back-ends=192.168.10.52:80" })
	void sharedBuildHasTheServiceThatNewWrites(String answers) {
		String text = written("stack=debian12 template=" + answers);
		String service = text.substring(text.indexOf("    service "), text.indexOf("    silence"));
		assertTrue(Designs.read(FOLDER + "services.cluster").contains(service), service);
	}
}
