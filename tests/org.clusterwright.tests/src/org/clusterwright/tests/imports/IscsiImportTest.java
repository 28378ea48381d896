package org.clusterwright.tests.imports;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
	private static final String WWID = "36001405000000000000000000000a001";
	private static final String MULTIPATH = """
			defaults {
				user_friendly_names yes
				reservation_key 0x%d
			}
			multipaths {
				multipath {
					wwid %s
					alias data
				}
			}
			""";
	private static final String PATHS = """
			data (%s) dm-0 LIO-ORG,lun0
			|- 2:0:0:0 sdb 8:16 active undef running
			`- 3:0:0:0 sdc 8:32 active undef running
			""".formatted(WWID);

	@TempDir
	Path folder;

	private void write(String path, String text) throws IOException {
		Files.createDirectories(folder.resolve(path).getParent());
		Files.writeString(folder.resolve(path), text);
	}

	private ImportedDesign imported(String startup, String database) throws IOException {
		write("cib.crm", CRM);
		List<String> nodes = List.of("a", "b");
		for (String node : nodes) {
			write(node + "/etc/hostname", node + "\n");
			write(node + "/etc/iscsi/initiatorname.iscsi", "InitiatorName=iqn.1993-08.org.debian:01:" + node + "\n");
			write(node + "/etc/multipath.conf", MULTIPATH.formatted(nodes.indexOf(node) + 1, WWID));
			write(node + "/sos_commands/multipath/multipath_-l", PATHS);
			write(node + "/sos_commands/iscsi/disk_links",
					"Jan 1 00:00 ip-10.10.0.100:3260-iscsi-" + TARGET + "-lun-0 -> ../../sdb\n");
			for (String address : List.of("10.10.0.100", "10.11.0.100")) {
				write(node + database + "/nodes/" + TARGET + "/" + address + ",3260,1/default",
						RECORD.formatted(TARGET, startup, PASSWORD, address));
			}
		}
		return DesignImportTest.read(folder.resolve("cib.crm"), folder.resolve("a"), folder.resolve("b"));
	}

	private ImportedDesign imported(String startup) throws IOException {
		return imported(startup, "/etc/iscsi");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/etc/iscsi", "/var/lib/iscsi" })
	void theRecordsBecomeOneTarget(String database) throws IOException {
		ImportedDesign design = imported("automatic", database);
		assertHas(design.text(), "target " + TARGET, "portals 10.10.0.100, 10.11.0.100", "password secret chap",
				"timeout 120s", "node.session.cmds_max", "initiator iqn.1993-08.org.debian:01:b",
				"disk mapper/data on san { wwid " + WWID);
		assertFalse(design.text().contains("raw ") || design.text().contains("queue_depth"), design.text());
		assertFalse((design.text() + design.notes() + design.findings()).contains(PASSWORD));
		assertEquals(List.of(), design.findings().stream().filter(Finding::isError).toList());
	}

	@Test
	void aTargetThatWasOnlyDiscoveredIsLeftOut() throws IOException {
		assertEquals(List.of(), Designs.effective(imported("manual").text()).iscsi().all());
	}

	@Test
	void noWatchdogIsTakenForGranted() throws IOException {
		assertFalse(Designs.effective(imported("automatic").text()).reservations().hasWatchdog());
	}
}
