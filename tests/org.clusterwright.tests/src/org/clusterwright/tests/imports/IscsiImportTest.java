package org.clusterwright.tests.imports;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** Nodes that were connected to their target by hand. */
class IscsiImportTest {
	private static final String TARGET = "iqn.2003-01.com.example:array";
	private static final String PASSWORD = "twelve-letters";
	private static final String RECORD = """
			# BEGIN RECORD 2.1.8
			node.name = %s
			node.tpgt = 1
			node.startup = %s
			iface.iscsi_ifacename = default
			node.session.cmds_max = 1024
			node.session.queue_depth = 32
			node.session.auth.authmethod = CHAP
			node.session.auth.username = books
			node.session.auth.password = %s
			node.session.timeo.replacement_timeout = 120
			node.conn[0].address = %s
			node.conn[0].port = 3260
			node.conn[0].timeo.noop_out_interval = 5
			node.conn[0].timeo.noop_out_timeout = 5
			# END RECORD
			""";
	private static final String CRM = """
			node 1: a
			node 2: b
			primitive keys stonith:fence_mpath params devices="/dev/mapper/data" pcmk_host_map="a:1;b:2" \\
			  meta provides=unfencing
			""";

	private static ImportedDesign imported(String startup) {
		List<FoundFile> files = new ArrayList<>(
				List.of(new FoundFile("cib.crm", "/cib.crm", Optional.empty(), CRM, true)));
		for (String node : List.of("a", "b")) {
			Map<String, String> texts = new TreeMap<>();
			texts.put("/etc/iscsi/initiatorname.iscsi", "InitiatorName=iqn.1993-08.org.debian:01:" + node + "\n");
			for (String address : List.of("10.10.0.100", "10.11.0.100")) {
				texts.put("/etc/iscsi/nodes/" + TARGET + "/" + address + ",3260,1/default",
						RECORD.formatted(TARGET, startup, PASSWORD, address));
			}
			texts.forEach((path, text) -> files.add(new FoundFile(node + path, path, Optional.of(node), text, false)));
		}
		return new DesignImport(Designs.LANGUAGE).read(files, List.of());
	}

	@Test
	void theRecordsBecomeOneTarget() {
		ImportedDesign design = imported("automatic");
		assertHas(design.text(), "target " + TARGET, "portals 10.10.0.100, 10.11.0.100", "password secret chap",
				"timeout 120s", "node.session.cmds_max", "initiator iqn.1993-08.org.debian:01:b");
		assertFalse(design.text().contains("raw ") || design.text().contains("queue_depth"), design.text());
		assertFalse((design.text() + design.notes() + design.findings()).contains(PASSWORD));
		assertEquals(List.of(), design.findings().stream().filter(Finding::isError).toList());
	}

	@Test
	void aTargetThatWasOnlyDiscoveredIsLeftOut() {
		assertEquals(List.of(), Designs.effective(imported("manual").text()).iscsi().all());
	}

	@Test
	void noWatchdogIsTakenForGranted() {
		assertFalse(Designs.effective(imported("automatic").text()).reservations().hasWatchdog());
	}
}
