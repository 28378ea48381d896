package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A healthy cluster that was not built the tutorial's way imports without errors, and its files still work. */
class InheritedClusterTest {
	private static final String CLUSTER_CONF = """
			<cluster name="c" config_version="5"><cman two_node="1" expected_votes="1"/><clusternodes>
			<clusternode name="db1-priv" nodeid="1"><fence><method name="Blade power"><device name="b" port="1"/></method></fence></clusternode>
			<clusternode name="db2-priv" nodeid="2"><fence><method name="Blade power"><device name="b" port="2"/></method></fence></clusternode>
			</clusternodes><fencedevices><fencedevice name="b" agent="fence_bladecenter" ipaddr="192.0.2.9" login="u" passwd="p"/></fencedevices>
			<rm><vm name="web" path="/vm/"/><vm name="mail" path="/shared/definitions/"/></rm></cluster>
			""";

	@TempDir
	Path folder;

	@BeforeEach
	void twoNodes() throws IOException {
		write("etc/cluster/cluster.conf", CLUSTER_CONF);
		write("etc/redhat-release", "CentOS release 6.10 (Final)\n");
		write("etc/sysconfig/network", "NETWORKING=yes\nHOSTNAME=db§.example.org\n");
		write("etc/hosts", "192.0.2.1 db1-priv\n192.0.2.2 db2-priv\n");
		write("etc/sysconfig/network-scripts/ifcfg-bond0", "DEVICE=bond0\nIPADDR=192.0.2.§\nPREFIX=24\nBONDING_OPTS=\"mode=802.3ad miimon=100\"\n");
		write("etc/sysconfig/network-scripts/ifcfg-em1", "DEVICE=em1\nMASTER=bond0\nSLAVE=yes\n");
		write("etc/sysconfig/network-scripts/ifcfg-p1p1", "DEVICE=p1p1\nIPADDR=198.51.100.§\nPREFIX=24\n");
	}

	/** Writes a file on both nodes; § stands for the node's number. */
	private void write(String path, String text) throws IOException {
		for (String n : List.of("1", "2")) {
			Path file = folder.resolve("db" + n).resolve(path);
			Files.createDirectories(file.getParent());
			Files.writeString(file, text.replace("§", n));
		}
	}

	private String imported() throws IOException {
		ImportedDesign design = DesignImportTest.read(folder);
		assertEquals(List.of(), design.findings().stream().filter(f -> f.severity() == Severity.ERROR).toList(), design.text());
		assertEquals(List.of(), design.notes());
		return design.text();
	}

	private static List<NativeFile> files(String design) {
		EffectiveCluster cluster = Designs.effective(design);
		return Designs.FORMATS.stream().flatMap(f -> f.generate(cluster).stream()).toList();
	}

	@Test
	void scriptsKnowANodeByItsHostName() throws IOException {
		String design = imported().replaceFirst("\\}\\s*$", "drbd { dual-primary  resource r on sdb }\n}").replace("on bond0 cluster", "on bond0 cluster replication");
		String all = files(design).stream().map(f -> f.content().text()).collect(Collectors.joining());
		for (String part : List.of("db2.example.org) node=db2-priv id=2", "on db1.example.org {", "hosts='db1.example.org", "<clusternode name=\"db1-priv\"")) {
			assertTrue(all.contains(part), part);
		}
		assertTrue(Designs.codes(design.replace("uname db1.example.org", "uname \"a`b\"")).contains("bad-value"));
		assertTrue(Designs.codes(design.replace("uname db1.", "uname db2.")).contains("bad-value"));
	}

	@Test
	void anAddressWithoutANameHasAnOwner() throws IOException {
		assertEquals("db1-priv", Designs.effective(imported()).addressOwners().of("198.51.100.1").orElseThrow().name());
	}

	@Test
	void lacpNeedsAReleaseThatSupportsIt() throws IOException {
		assertTrue(Designs.codes(imported().replace("release 6.10", "release 6.5")).contains("cluster-bond-mode"));
	}

	@Test
	void definitionsAreNeitherMovedNorInvented() throws IOException {
		write("etc/libvirt/qemu/web.xml", "<domain type='kvm'><name>web</name><memory>524288</memory><vcpu>2</vcpu></domain>");
		String design = imported();
		assertEquals(List.of("/vm/web.xml"), files(design).stream().map(f -> f.path().text()).filter(p -> p.endsWith(".xml")).toList());
		assertFalse(design.contains("path /"), design);
		assertTrue(Designs.codes(design).contains("guest-undefined"));
	}

	@Test
	void aGuestWithoutAPathStaysWithLibvirt() throws IOException {
		write("etc/cluster/cluster.conf", CLUSTER_CONF.replace(" path=\"/vm/\"", ""));
		write("etc/libvirt/qemu/web.xml", "<domain type='kvm'><name>web</name><memory>524288</memory><vcpu>2</vcpu></domain>");
		assertTrue(imported().contains("defined-in /etc/libvirt/qemu"));
	}

	@Test
	void publicNamesFollowTheHostName() throws IOException {
		write("etc/hosts", "192.0.2.1 db1-priv\n192.0.2.2 db2-priv\n198.51.100.1 db1.example.org db1\n198.51.100.2 db2.example.org db2\n");
		assertTrue(imported().contains("names \"{uname}.example.org\", \"{uname}\""));
	}

	@Test
	void thePathsOfALunAreOneDisk() throws IOException {
		write("etc/multipath.conf", "multipaths {\n multipath {\n  wwid \"36001\"\n  alias data\n }\n# multipath { wwid 36002 alias old }\n}\n");
		write("sos_commands/multipath/multipath_-v4_-ll", "data (36001) dm-2 DGC,VRAID\n |- 1:0:0:0 sdb 8:16 active\n `- 2:0:0:0 sdc 8:32 active\n");
		for (String path : List.of("sdb", "sdc")) {
			write("sos_commands/block/parted_-s_.dev." + path + "_unit_s_print", """
					Disk /dev/DISK: 400000s
					Sector size (logical/physical): 512B/512B
					Partition Table: msdos

					Number  Start    End      Size     Type      File system  Flags
					 1      63s      321299s  321237s  extended
					 5      126s     160649s  160524s  logical
					 6      160713s  321299s  160587s  logical
					""".replace("DISK", path));
		}
		List<PlannedDisk> disks = Designs.effective(imported()).partitions().common().disks();
		assertEquals(List.of("mapper/data 36001 3"), disks.stream().map(d -> d.name() + " " + d.wwid().orElseThrow().value() + " " + d.partitions().size()).toList());
	}

	@Test
	void aCopyBesideTheLiveFileIsIgnored() throws IOException {
		write("etc/cluster/cluster.conf.20130412", CLUSTER_CONF.replace("name=\"c\" config_version=\"5\"", "name=\"test\" config_version=\"9\""));
		assertTrue(imported().startsWith("cluster c version 5"));
	}

	@Test
	void aNodeWithoutASourceIsReported() throws IOException {
		assertTrue(DesignImportTest.read(folder.resolve("db1")).notes().stream().anyMatch(n -> n.text().contains("interfaces of db2-priv")));
	}
}
