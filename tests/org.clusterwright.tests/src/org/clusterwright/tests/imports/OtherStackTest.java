package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.core.editing.migrate.Migration;
import org.clusterwright.core.editing.migrate.MigrationNote;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.stacks.StackChoice;
import org.clusterwright.formats.stacks.StackDetection;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Totem;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster on a system without a stack is imported and checked by its own versions. */
class OtherStackTest {
	private static final String RINGS = """
			totem {
			  version: 2
			  transport: udpu
			  secauth: on
			  rrp_mode: passive
			}
			nodelist {
			  node {
			    ring0_addr: n1
			    ring1_addr: n1-b
			  }
			  node {
			    ring0_addr: n2
			    ring1_addr: n2-b
			  }
			}
			quorum {
			  provider: corosync_votequorum
			  two_node: 1
			}
			""";
	private static final String COMMANDS = """
			pcs stonith create fence fence_xvm pcmk_host_list="n1 n2"
			pcs resource create db ocf:pacemaker:Stateful op monitor interval=9 role=Master
			pcs resource master both db
			pcs resource create ip IPaddr2 ip=192.0.2.50
			pcs constraint colocation add ip with master both
			""";

	private static FoundFile file(String path, String text) {
		return new FoundFile(path, path, Optional.empty(), text, true);
	}

	private static List<FoundFile> el7() {
		return List.of(file("/corosync.conf", RINGS), file("/setup.sh", COMMANDS),
				file("/etc/os-release", "ID=centos\nVERSION_ID=7\n"));
	}

	private static List<String> errors(List<Finding> findings) {
		return findings.stream().filter(Finding::isError).map(f -> f.code().id() + " " + f.message()).toList();
	}

	private static String design(String pacemaker, String corosync, String rest) {
		return """
				cluster c version 1 {
				    stack other  pacemaker-version %s  corosync-version %s
				    node n1 id 1
				    node n2 id 2
				    primitive fence stonith:fence_xvm { params pcmk_host_list="n1 n2" }
				    %s
				}
				""".formatted(pacemaker, corosync, rest);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/etc/os-release  | ID=sles~VERSION_ID="12.5"                  |                         | 1.1    | 2
			/etc/os-release  | ID=ubuntu~VERSION_ID="22.04"               | 2.1.2-ada5c3b36e2       | 2.1.2  | 3
			/etc/sysinfo.txt | Distribution: CentOS Linux release 7.9     |                         | 1.1    | 2
			/etc/sysinfo.txt | Pacemaker 2.0.1~Corosync Cluster Engine, version '2.4.6' | 2.0.0-abc | 2.0.1  | 2.4.6
			/etc/hostname    | n1                                         | 2.1.7-5.el8_10-0f7f883  | 2.1.7  | 3
			/etc/hostname    | n1                                         | 2.1.7+20231219.0f7f-1.1 | 2.1.7  | 2
			/etc/hostname    | n1                                         | 1.1.23-1.el7-9acf116    | 1.1.23 | 2
			""")
	void theVersionsComeFromTheEvidence(String path, String text, String built, String pacemaker, String corosync) {
		List<FoundFile> files = new ArrayList<>(List.of(file(path, text.replace('~', '\n'))));
		files.add(file("/cib.xml", "<cib><crm_config>" + (built == null ? ""
				: "<nvpair name=\"dc-version\" value=\"" + built + "\"/>") + "</crm_config></cib>"));
		StackChoice choice = StackDetection.choose(files);
		assertEquals(StackName.OTHER, choice.name());
		assertEquals(Optional.of(new ClusterVersions(pacemaker, corosync)), choice.versions());
	}

	@Test
	void anOldClusterKeepsItsWordsAndHasNoErrors() {
		ImportedDesign design = new DesignImport(Designs.LANGUAGE).read(el7(), List.of());
		assertEquals(List.of(), errors(design.findings()), design.text());
		assertTrue(design.text().contains("pacemaker-version 1.1") && design.text().contains("Master"), design.text());
		assertFalse(design.text().contains("Promoted") || design.text().contains("pacemaker-3"), design.text());
		EffectiveCluster cluster = Designs.effective(design.text());
		assertEquals(List.of(ManagedPart.RESOURCES, ManagedPart.COROSYNC),
				Stream.of(ManagedPart.values()).filter(cluster::manages).toList());
		assertEquals(List.of(), cluster.packages());
		assertEquals(1000, new Totem(cluster).tokenMillis());
	}

	@Test
	void onCorosync3TheFindingSaysWhatAMoveNeeds() {
		List<String> errors = errors(new DesignImport(Designs.LANGUAGE.on(StackName.EL9)).read(el7(), List.of())
				.findings());
		assertFalse(errors.isEmpty());
		assertTrue(errors.stream().anyMatch(error -> error.contains("To move from corosync 2, use knet")), "" + errors);
	}

	@Test
	void migrationDropsTheVersions() {
		String text = design("1.1", "2", "totem { transport udp }");
		Migration migration = Migration.of(Designs.LANGUAGE, Designs.LANGUAGE.validate(text), StackName.EL9);
		assertEquals(List.of(), migration.notes(MigrationNote.Kind.BLOCKER));
		assertEquals(List.of(), migration.notes(MigrationNote.Kind.LOSS));
		assertEquals(4, migration.notes(MigrationNote.Kind.EDIT).size());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1.1 | 2 | promotable p { primitive s ocf:pacemaker:Stateful } | version-lacks Pacemaker 1.1 does not have
			2.0 | 2 | promotable p { primitive s ocf:pacemaker:Stateful } |
			1.1 | 2 | master p { primitive s ocf:pacemaker:Stateful }     |
			3.0 | 3 | master p { primitive s ocf:pacemaker:Stateful }     | config-dropped
			1.1 | 2 | pacemaker { no-quorum-policy demote }               | version-lacks
			2.1 | 2 | totem { transport knet }                            | version-lacks corosync 2 does not have knet
			2.1 | 2 | totem { transport udpu  crypto-cipher aes128 }      |
			2.1 | 3 | totem { transport udpu  crypto-cipher aes128 }      | corosync-refuses
			2.1 | 2 | configure corosync { totem { rrp_mode both } }      | corosync-refuses
			2.1 | 3 | manages resources, corosync                         |
			2.1 | 3 | manages resources, firewall                         | cannot-manage
			""")
	void theStatedVersionsDecide(String pacemaker, String corosync, String rest, String error) {
		List<String> errors = errors(Designs.LANGUAGE.validate(design(pacemaker, corosync, rest)).findings());
		assertTrue(error == null ? errors.isEmpty() : errors.size() == 1 && errors.getFirst().startsWith(error),
				errors.toString());
	}

	@ParameterizedTest
	@CsvSource({ "2.0.5, Master, pacemaker-3.5", "2.1, Promoted, pacemaker-3.7" })
	void rolesHaveTheNamesOfTheVersion(String pacemaker, String role, String schema) {
		EffectiveCluster cluster = Designs.effective(design(pacemaker, "3",
				"promotable p { primitive s ocf:pacemaker:Stateful { op monitor interval=9 role=Promoted } }"));
		assertEquals(List.of(role), CibTree.of(cluster).all().flatMap(e -> e.value("role").stream()).toList());
		assertEquals(Optional.of(schema), CibTree.of(cluster).value("validate-with"));
	}

	@Test
	void nodesWithoutIdsAreToldApart() {
		CmapSettings settings = CmapSettings.parse(RINGS);
		assertEquals(List.of("n1", "n2"), List.copyOf(settings.nodes().values()));
		assertEquals(Set.of("nodelist.node.-1.ring1_addr"),
				settings.keysThatDiffer(CmapSettings.parse(RINGS.replace("n1-b", "n1-c"))));
	}

	@Test
	void nobodyIsToldToDeleteNetworkFilesThatNothingReplaces() {
		List<FoundFile> files = new ArrayList<>(el7());
		String path = "/etc/sysconfig/network-scripts/ifcfg-eth0";
		files.add(new FoundFile(path, path, Optional.of("n1"), "DEVICE=eth0\nIPADDR=192.0.2.1\nPREFIX=24\n", false));
		ImportedDesign design = new DesignImport(Designs.LANGUAGE).read(files, List.of());
		assertTrue(design.text().contains("192.0.2.0/24"), design.text());
		assertFalse(design.notes().toString().contains("delete those"));
	}
}
