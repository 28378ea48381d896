package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files as a colleague hands them over: under any name, in part, and with slips made afterwards. */
class HandedOverFilesTest {
	private static final Path CLUSTER = Designs.root().resolve("testdata/ordinary/apache-drbd");
	private static final Path COROSYNC = CLUSTER.resolve("nodes/web-a/etc/corosync/corosync.conf");

	@TempDir
	Path directory;

	private ImportedDesign besideCorosync(String name, String text) throws IOException {
		Files.copy(COROSYNC, directory.resolve("prod.corosync.conf"));
		Files.writeString(directory.resolve(name), text);
		return DesignImportTest.read(directory);
	}

	private static List<String> errors(List<Finding> findings) {
		return findings.stream().filter(Finding::isError).map(finding -> finding.code().id()).toList();
	}

	@Test
	void aFolderMayHaveItsFilesUnderAnyName() throws IOException {
		Files.writeString(directory.resolve("pom.xml"), "<project/>");
		ImportedDesign design = besideCorosync("cib-prod.xml", Files.readString(CLUSTER.resolve("cib.xml")));
		assertEquals(List.of(), design.missingParts());
		assertEquals(2, design.files().size());
		assertTrue(design.text().contains("cluster shopfront") && design.text().contains("ShopFS"), design.text());
	}

	@Test
	void interfacesGoToTheNodeThatHasTheirAddressInCorosync() throws IOException {
		Files.writeString(directory.resolve("ifcfg-eth0"),
				"DEVICE=eth0\nBOOTPROTO=none\nIPADDR=10.11.0.12\nPREFIX=24\nONBOOT=yes\n");
		String text = DesignImportTest.read(directory.resolve("ifcfg-eth0"),
				CLUSTER.resolve("cib.xml"), COROSYNC).text();
		assertEquals(2, text.split("\n    node ").length - 1, text);
		assertTrue(text.matches("(?s).*node web-b[^}]*nic eth0.*"), text);
	}

	@Test
	void curlyQuotesBesideAPasswordAreStraightened() throws IOException {
		String text = besideCorosync("commands.txt", "pcs stonith create apc fence_apc_snmp ip=10.0.0.1 "
				+ "pcmk_host_map=\u201cweb-a:1;web-b:2\u201d username=apc password=apcpw\n").text();
		assertTrue(text.contains("username apc") && !text.contains("\u201c"), text);
	}

	@Test
	void aListOfResourcesDoesNotSayThatThereIsNoFencing() throws IOException {
		Path text = Files.writeString(directory.resolve("resources.txt"), """
				Resource: vip (class=ocf provider=heartbeat type=IPaddr2)
				  Attributes: vip-instance_attributes
				    ip=10.11.0.100
				  Operations:
				    monitor: vip-monitor-interval-30s
				      interval=30s
				""");
		assertEquals(List.of("resources-not-imported"), errors(DesignImportTest.read(text, COROSYNC).findings()));
	}

	@ParameterizedTest
	@CsvSource({ "start fs ShopFS, start fss ShopFS, unknown-resource-type", "id ShopIP, id ShopIp, config-invalid" })
	void aSlipDoesNotEchoInTheConfigureBlock(String right, String wrong, String code) {
		String text = Designs.read("testdata/released/14ae6c67/imports/apache-drbd.cluster").replace(right, wrong);
		assertEquals(List.of(code), errors(Designs.LANGUAGE.validate(text).findings()));
	}

	@Test
	void aFloatingAddressIsNotOneOfCorosyncs() throws IOException {
		String text = DesignImportTest.read(CLUSTER.resolve("nodes")).text().replace("10.11.0.100", "10.11.0.12");
		assertTrue(Designs.codes(text).contains("address-in-use"));
	}

	@Test
	void aMisspelledSecretIsNamed() throws IOException {
		Path file = Files.writeString(directory.resolve("secrets"), "ipmilan2=a\nother-cluster=b\n");
		Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
		List<String> warnings = SecretFile.read(file).misspelled(Set.of("ipmilan_2"));
		assertTrue(warnings.size() == 1 && warnings.getFirst().contains("ipmilan_2"), warnings.toString());
	}
}
