package org.clusterwright.tests.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configurations in the manner of vendors' guides get no false alarm, and mistakes in them one at the right word. */
class VendorConfigurationTest {
	private static final String SETUP = """
			pcs cluster setup shop n1 n2 n3
			pcs stonith create fence fence_xvm pcmk_host_list="n1 n2 n3"
			""";
	private static final String COROSYNC = """
			totem {
			  version: 2
			  cluster_name: shop
			}
			nodelist {
			  node {
			    ring0_addr: 192.0.2.11
			    nodeid: 1
			  }
			  node {
			    ring0_addr: 192.0.2.12
			    nodeid: 2
			  }
			}
			quorum {
			  provider: corosync_votequorum
			  two_node: 1
			}
			""";
	private static final String SBD = """

			primitive fence stonith:external/sbd params pcmk_delay_max=20
			property stonith-enabled=true
			""";

	@TempDir
	Path folder;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			el9      | SAPInstance      | InstanceName=T01_D00_a        | INFO agent-in-add-on SAPInstance
			debian12 | SAPInstance      | InstanceName=T01_D00_a        |
			el9      | ocf:acme:apache  | color=red                     | INFO agent-unchecked ocf:acme:apache
			el9      | homemade         | color=red                     | INFO agent-unchecked homemade
			el9      | ZFS              | pool=tank                     | WARNING agent-not-packaged ZFS
			el9      | IPadr2           | ip=10.0.0.50                  | WARNING agent-misused IPadr2
			el9      | HealthCPU        | red_limit=5                   | WARNING agent-misused HealthCPU
			el9      | IPaddr2          | ip=10.0.0.50 color=red        | INFO parameter-unchecked color=
			el9      | IPaddr2          | ip=10.0.0.50 trace_ra=1       |
			el9      | IPaddr2          | ip=10.0.0.50 cidr_netmsk=24   | WARNING name-misspelled cidr_netmsk=
			el9      | Filesystem       | fstype=xfs                    | WARNING agent-misused Filesystem
			debian12 | exportfs         | directory=/srv clientspec=x   | WARNING agent-misused exportfs
			debian12 | fence_dummy      | pcmk_delay_max=5              | WARNING agent-misused fence_dummy
			debian13 | exportfs         | directory=/srv clientspec=x   |
			el9      | exportfs         | directory=/srv clientspec=x   |
			""")
	void aPrimitiveGetsAtMostOneMessage(String stack, String agent, String parameters, String expected) {
		assertEquals(Stream.ofNullable(expected).toList(), added(stack,
				"primitive p " + agent + " { params " + parameters
						+ "  op monitor  op start timeout=300s  op stop timeout=300s"
						+ "  setup tcp-ports=80 clients=10.0.0.20 shared-path=/srv }"));
	}

	@Test
	void aServicesExportFollowsTheStackToo() {
		String service = "service s { start exportfs e { directory /srv  clientspec x } }";
		assertTrue(added("debian12", service).contains("ERROR resource-incomplete e"));
		assertFalse(added("debian13", service).contains("ERROR resource-incomplete e"));
	}

	@Test
	void aStatedConstraintCanBeLeftOver() {
		assertEquals(List.of("WARNING constraint-left-over location"),
				added("el9", "primitive p Dummy { op monitor }  location cli-prefer-p: p prefers a"));
	}

	@ParameterizedTest
	@ValueSource(strings = {
			"resource create s ocf:suse:SAPStartSrv InstanceName=T01_D00_a op monitor interval=0 enabled=0",
			"resource create db ocf:acme:db name=shop promotable notify=true",
			"resource create db galera wsrep_cluster_address=gcomm://n1,n2,n3 meta master-max=3 --master",
			"resource create notify nfsnotify source_host=192.0.2.50",
			"property set fencing-enabled=true fencing-timeout=200",
			"resource create net ocf:lustre:healthLNET clone\npcs resource create d Dummy\n"
					+ "pcs constraint location d rule score=-INFINITY pingd lt 1" })
	void aRightCommandRaisesNoAlarm(String command) throws IOException {
		assertEquals(List.of(), alarms(imported(SETUP + "pcs " + command + "\n")));
	}

	@ParameterizedTest
	@ValueSource(strings = { "fence_mpath devices=/dev/mapper/a pcmk_host_argument=key meta provides=unfencing",
			"fence_mpath devices=/dev/mapper/a meta provides=unfencing",
			"fence_vmware_rest ip=vcenter username=u password=p" })
	void aRightFenceDeviceRaisesNoAlarm(String device) throws IOException {
		assertEquals(List.of(), alarms(imported("pcs cluster setup shop n1 n2 n3\npcs stonith create f "
				+ device.replaceFirst(" ", " pcmk_host_map='n1:1;n2:2;n3:3' ") + "\n")));
	}

	@ParameterizedTest
	@ValueSource(strings = { "stonith-enabled", "fencing-enabled" })
	void fencingThatIsOffIsAnErrorUnderEitherName(String name) throws IOException {
		assertEquals(List.of("ERROR unsafe-property false"),
				alarms(imported(SETUP + "pcs property set " + name + "=false\n")));
	}

	@Test
	void aNodeIdCanComeFromAnAddress() throws IOException {
		String text = "node 3221225995: n1\nnode 3221225996: n2" + SBD;
		assertEquals(List.of(), alarms(imported(text)));
		assertTrue(alarms(imported(text + "primitive dlm ocf:pacemaker:controld\nclone locks dlm\n"))
				.contains("ERROR node-id-range 3221225995"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			node n1;node n2                         |                             | n1 | true
			node 7: n1;node 8: n2                   |                             | n1 | true
			node 2: n1;node 1: n2                   |                             | n2 | false
			node 1073742348: n1;node 1073742347: n2 |                             | n2 | false
			node n1;node n2                         | 192.0.2.12 n1;192.0.2.11 n2 | n2 | false
			""")
	void namelessNodesArePaired(String nodes, String hosts, String first, boolean guessed) throws IOException {
		Files.writeString(folder.resolve("corosync.conf"), COROSYNC);
		if (hosts != null) {
			Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n" + hosts.replace(';', '\n') + "\n");
		}
		ImportedDesign design = imported(nodes.replace(';', '\n') + SBD);
		assertTrue(design.text().contains("node " + first + " id 1"), design.text());
		assertFalse(design.text().contains("node 192."), design.text());
		assertEquals(guessed, design.notes().stream().anyMatch(note -> note.text().contains("n1 is 192.0.2.11")));
		assertEquals(List.of(), alarms(design));
	}

	@Test
	void nodesThatCannotBePairedAreAnError() throws IOException {
		Files.writeString(folder.resolve("corosync.conf"), COROSYNC);
		assertEquals(List.of("ERROR nodes-unpaired 192.0.2.11"), alarms(imported("node n1\nnode n2\nnode n3" + SBD)));
	}

	private ImportedDesign imported(String text) throws IOException {
		Files.writeString(folder.resolve("site.txt"), text);
		return new DesignImport(Designs.LANGUAGE).read(ImportSources.read(folder.toString()), List.of());
	}

	private static List<String> alarms(ImportedDesign design) {
		return described(design.text(), design.findings()).filter(line -> !line.startsWith("INFO")).toList();
	}

	/** The problems that statements add to a design. */
	private static List<String> added(String stack, String statements) {
		List<String> before = problems(stack, "").toList();
		return problems(stack, statements).filter(line -> !before.contains(line)).toList();
	}

	private static Stream<String> problems(String stack, String statements) {
		String design = ResultCase.with(statements + "\n").replace("debian12", stack);
		return described(design, Designs.LANGUAGE.validate(design).findings());
	}

	private static Stream<String> described(String design, List<Finding> findings) {
		return findings.stream().map(found -> found.severity() + " " + found.code().id() + " "
				+ design.substring(found.place().offset(), found.place().offset() + found.place().length()));
	}
}
