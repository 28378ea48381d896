package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The listings that crmsh and pcs printed, as fold(1) breaks them for a terminal and for a mail. */
@StartsPrograms
class WrappedListingTest {
	private static final Map<Path, String> CLEAN = new HashMap<>();

	@TempDir
	Path folder;

	private static String imported(Path file) throws IOException {
		return new DesignImport(Designs.LANGUAGE).read(ImportSources.read(file.toString()), List.of()).text();
	}

	@ParameterizedTest
	@CsvSource({"-w80, ''", "-w97, ''", "-sw76, ''", "-w80, s/ $//", "-sw72, s/ $//"})
	void itReadsLikeTheCleanOne(String option, String trim) throws IOException {
		List<Path> listings = new ArrayList<>();
		try (Stream<Path> all = Files.walk(Designs.root().resolve("testdata/cib-text"))) {
			for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
				if (Files.readString(file).matches("(?s)(node |Cluster Name:).*")) {
					listings.add(file);
				}
			}
		}
		assertFalse(listings.isEmpty());
		List<String> different = new ArrayList<>();
		for (Path listing : Sweep.sample(listings, 2, file -> file.getFileName().toString().startsWith("crm"))) {
			Path wrapped = folder.resolve(listing.getFileName());
			Tool.run(folder, "sh", "-c", "fold \"$0\" \"$1\" | sed \"$3\" > \"$2\"", option, listing.toString(),
					wrapped.toString(), trim).assertOk();
			if (!CLEAN.containsKey(listing)) {
				CLEAN.put(listing, imported(listing));
			}
			TextLines.compare(CLEAN.get(listing), imported(wrapped)).stream()
					.filter(line -> line.kind() != TextLines.Kind.SAME).limit(2)
					.forEach(line -> different.add(listing.getFileName() + ": " + line.text().strip()));
		}
		assertEquals(List.of(), different);
	}
}
