package org.clusterwright.tests.clusterconf;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PerNodeServiceTest {
	private static final String CONF = "/cluster.conf";
	private static final Sample SAN = Sample.named("shared-disks");

	private static String imported(Path directory, String conf) throws IOException {
		Path file = Files.writeString(directory.resolve("cluster.conf"), conf);
		return new DesignImport(Designs.LANGUAGE).read(ImportSources.read(file.toString()), List.of("/source")).text();
	}

	@Test
	void generatesTheSameAsCopies() {
		String folded = Designs.tutorial().replaceFirst("(?s)service storage_n01.*?in only_n02", "service storage per node named \"storage_n0{id}\"");
		assertNotEquals(Designs.tutorial(), folded);
		assertEquals(Sample.of(Designs.tutorial()).file(CONF), Sample.of(folded).file(CONF));
	}

	@Test
	void missingDomainsAreDerived() {
		assertHas(SAN.file(CONF), "<failoverdomain name=\"only_n2\" ordered=\"0\" restricted=\"1\" nofailback=\"1\">",
				"<service name=\"web2\" domain=\"only_n2\" depend=\"service:storage_n2\">");
		Sample taken = Sample.of(SAN.text().replace("service mail", "failover-domain only_n2 { member n2 }\nservice mail"));
		assertHas(taken.file(CONF), "\"storage_n2\" domain=\"only_n2_2\"");
	}

	@Test
	void anEditOfAllInstancesIsMadeOnce() {
		assertEquals(SAN.text().replace("recovery restart", "recovery disable"), SAN.edited(CONF, "\"restart\"", "\"disable\""));
	}

	@Test
	void anEditOfOneInstanceSplitsTheService() {
		assertHas(SAN.edited(CONF, "n2\" recovery=\"restart\"", "n2\" recovery=\"disable\""), "service storage_n1 in only_n1", "service storage_n2 in only_n2", "web per node");
		assertHas(SAN.edited(CONF, "\"web2\"", "\"spare\""), "service spare in only_n2", "storage per node");
	}

	@Test
	void anEditOfADerivedDomainWritesItOut() {
		assertHas(SAN.edited(CONF, "nofailback=\"1\"", "nofailback=\"0\""), "failover-domain only_n1 restricted {", "storage per node");
		assertHas(SAN.edited(CONF, "name=\"mail\"", "name=\"mail\" domain=\"only_n2\""), "failover-domain only_n2", "service mail in only_n2");
	}

	@Test
	void importFoldsOnlyTrueCopies(@TempDir Path directory) throws IOException {
		String conf = Sample.of(Designs.tutorial()).file(CONF);
		String design = imported(directory, conf.replace("<service name=\"storage_n02", "<!-- the second -->\n<service name=\"storage_n02"));
		assertHas(design, "// the second\n    service storage per node {", "short n02");
		assertFalse(design.contains("only_"), design);
		assertFalse(imported(directory, conf.replaceFirst("\"restart\"", "\"disable\"")).contains("per node"));
		assertHas(imported(directory, conf.replace("only_", "just_")), "storage per node", "failover-domain just_n01");
	}

	@Test
	void importUnderstandsDrbdResources(@TempDir Path directory) throws IOException {
		String design = imported(directory, Sample.named("databases-on-drbd").file(CONF));
		assertHas(design, "start drbd pg", "resource r1");
		assertFalse(design.contains("raw "), design);
	}
}
