package org.clusterwright.tests.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.guests.ImageDesigns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Designs unlike the tutorial's: the files, the steps and the runbook must agree with each other. */
class WorkloadsTest {
	private static final String IMAGES = Designs.read("testdata/workloads/images.cluster");
	private static final String OFFICE = Designs.read("testdata/workloads/replicated-postgresql.cluster");
	private static final String CIB = "/etc/pacemaker/cib.xml";
	private static final Books.Case VIRT = Books.of("images", IMAGES);
	private static final Books.Case DATABASE = Books.of("office", OFFICE);

	private static String file(Books.Case book, String path) {
		return book.plan().trees().getFirst().file(path).orElseThrow().content().text();
	}

	private static void assertInOrder(String text, String... parts) {
		int at = 0;
		for (String part : parts) {
			at = text.indexOf(part, at);
			assertTrue(at >= 0, () -> part + " is missing or too early in\n" + text);
		}
	}

	private static String with(String design, String statement) {
		return design.substring(0, design.lastIndexOf('}')) + statement + "\n}\n";
	}

	@Test
	void theSwitchesAreToldOfTaggedVlans() {
		String design = Designs.read("examples/guests.cluster").replace("    bond ", "    network public unnumbered vlan 30 on bond0 bridge br30\n    bond ");
		assertTrue(Books.of("vlan", design).runbook().markdown().replaceAll("\\s+", " ").contains("Carry `public` as **tagged** VLAN 30 on the ports of `bond0`"));
	}

	@Test
	void imagesAreCreatedDefinedAndWaitedFor() {
		assertInOrder(file(VIRT, "/store/provision/dc1.sh"), "mountpoint -q /store", "[ ! -e /store/images/dc1-disk2.qcow2 ]",
				"qemu-img create -f qcow2 /store/images/dc1-disk1.qcow2 81920M", "virsh define /etc/libvirt/cluster/dc1.xml", "--reinstall dc1");
		assertInOrder(file(VIRT, "/etc/libvirt/cluster/dc1.xml").replace('"', '\''), "<disk type='file'", "type='qcow2'", "file='/store/images/dc1-disk1.qcow2'", "dev='vda'", "dev='vdb'");
		assertInOrder(file(VIRT, CIB), "order-shared-clone-dc1", "colocation-dc1-shared-clone", "order-shared-clone-dc2", "colocation-dc2-shared-clone",
				"rsc=\"dc2\" with-rsc=\"dc1\" score=\"-500\"");
		assertInOrder(VIRT.runbook().markdown(), "virt_image_t '/store(/.*)?'", "restorecon -R /store", "sh /store/provision/dc1.sh");
	}

	@Test
	void aFileSystemIsMadeAndMountedBeforeItsGuestsAreInstalledOnItsNode() {
		String runbook = Books.of("stores", ImageDesigns.SEVERAL).runbook().markdown();
		assertInOrder(runbook, "sh steps/" + Procedure.SERVICE_FILE_SYSTEMS, "restorecon -R /srv/b", " Install the guests\n",
				"On `n1`", "drbdadm primary a && mkdir -p /a && mount /dev/drbd0 /a", "vgchange -ay san && ",
				"On `n2`", "mount /dev/drbd1 /srv/b", "On `n1`", "/web.sh", "/dns.sh", "On `n2`", "/mail.sh", "/wiki.sh",
				"On `n1`", "umount /a", "drbdadm secondary a", "On `n2`", "umount /srv/b", "sh steps/" + Procedure.STORAGE_RELEASE);
		assertEquals(1, Books.count(runbook, "sh steps/" + Procedure.SERVICE_FILE_SYSTEMS));
		Books.of("stores", ImageDesigns.SEVERAL).both().forEach(book -> assertEquals(0, Books.count(book.markdown(), "ban web|M1: web")));
	}

	@Test
	void sshAndSctpArePreparedBeforeTheClusterStarts() {
		assertTrue(file(VIRT, "/etc/hosts").contains("b-direct.example.com"));
		assertInOrder(VIRT.runbook().markdown(), "kernel-modules-extra", "sh steps/" + Procedure.SCTP, "b-direct.example.com; do ssh ", "pcs cluster start --all --wait && corosync");
	}

	@Test
	void anLacpBondHasNoActiveLink() {
		assertInOrder(VIRT.runbook().markdown(), "**LACP** port channel", "Aggregator ID", "ping -c 3 -M do -s 8972 172.16.1.2");
		VIRT.both().forEach(d -> assertEquals(0, Books.count(d.markdown(), "Currently Active Slave|new active one|do not stack")));
	}

	@Test
	void pcsdIsOpenWhereTheHostNamesResolve() {
		assertTrue(file(DATABASE, "/etc/nftables.conf").contains("ip saddr 10.40.8.2 tcp dport { 2224, "));
		assertInOrder(Books.section(DATABASE.runbook().markdown(), "Names without DNS"), "must begin with", "10.40.8.1\n");
		assertTrue(file(Books.of("", OFFICE.replace("debian12", "el9")), "/etc/firewalld/policies/cluster-services.xml")
				.contains("<source address=\"10.40.8.2\"/><port port=\"2224\""));
	}

	@Test
	void externalMetadataIsDiscardedBeforeItsNewDiskCanBeAttached() {
		String runbook = Books.of("shop", Designs.read("testdata/machines/shop.cluster")).runbook().markdown();
		assertInOrder(runbook, "drbdadm detach db", "wipe-md db/0", "Swap the disk", "drbdadm attach db",
				"Give the new machine", "wipe-md db/0", "Start the cluster there");
		assertInOrder(runbook, "operate FILE update", "modinfo -F version -k", "Only if it has");
	}

	@Test
	void replicatedPostgresIsPromotedWithItsAddress() {
		assertInOrder(file(DATABASE, CIB), "<clone id=\"db-clone\"", "name=\"promotable\"", "a.example.com b.example.com c.example.com", "role=\"Promoted\"", "name=\"promote\"",
				"rsc=\"primary\" with-rsc=\"db-clone\" with-rsc-role=\"Promoted\"");
		assertInOrder(DATABASE.runbook().markdown(), "Mounting hides", "chown postgres: /var/lib/postgresql",
				"initdb --encoding=UTF8 --locale=C.UTF-8", "createuser --replication", "pg_basebackup -h a.example.com");
	}

	@Test
	void localVolumesAreCreatedAgainBeforeDrbdResyncs() {
		String runbook = DATABASE.runbook().markdown();
		for (String section : List.of("Replace a disk", "Replace a node")) {
			assertInOrder(Books.section(runbook, section), "sh steps/25-lvm-below-drbd.sh vg0 && ",
					"sh steps/41-volumes-1-mkfs.sh vg0 && ", "sh steps/30-drbd-create-md.sh && ");
		}
		assertInOrder(runbook, "`vg0` with 2 volumes", "`vg0` with 1 volume\n");
		assertFalse(runbook.contains("a file created on one node"));
	}

	@Test
	void whatTheDesignOnlyNamesIsSetUpByHand() {
		Books.Case book = Books.of("own", """
				cluster c version 1 { stack debian12  network lan 10.0.0.0/24 on nic eth0 cluster replication { addresses "10.0.0.{id}" }
					host q 10.0.0.9  qdevice { host q }  pacemaker { priority-fencing-delay 15s }
					fence-device bmc per node agent fence_ipmilan { username u  password_script /usr/local/sbin/pw }
					node a id 1 { bmc 10.0.0.11  nic eth0  method m { call bmc } }  node b id 2 { bmc 10.0.0.12  nic eth0  method m { call bmc } }
					drbd { resource r on /dev/vg0/data }  service s { priority 10  start drbd r } }
				""");
		assertInOrder(book.runbook().markdown(), "within 27 s", "lvm2", "test -x /usr/local/sbin/pw", "Create the backing volumes\n", "lvcreate -L SIZE -n data vg0");
		assertFalse(book.runbook().markdown().contains("The offsets"));
	}

	@ParameterizedTest
	@ValueSource(strings = {"rhcs3", "el9", "debian12"})
	void ownFilesAreShipped(String stack) {
		String design = Designs.cluster("stack " + stack + " node a id 1\nraw /etc/samba/smb.conf at file \"[x]\"\nraw /usr/local/bin/x at file \"#!/bin/sh\"");
		NodeTree tree = Books.of(stack, design).plan().trees().getFirst();
		assertEquals(List.of(0644, 0755), Stream.of("/etc/samba/smb.conf", "/usr/local/bin/x").map(p -> tree.file(p).orElseThrow().mode()).toList());
		assertEquals(List.of("raw-run-by-root"), Designs.codes(design).stream().filter(c -> c.matches("raw-.*|own-.*")).toList());
	}

	@Test
	void ownFilesStayInTheirPlace() {
		List<String> paths = List.of("/etc/../root/x", "/root/.ssh/authorized_keys", "/etc/shadow", "/etc/pacemaker/cib.xml", "/etc/sysconfig", "/etc/hosts/x", "/etc/a b", "/etc/-x",
				"/etc/samba", "/etc/libvirt/cluster/dc1.xml", "/etc/samba/smb.conf");
		String design = with(IMAGES, paths.stream().map(p -> "raw \"" + p + "\" at file \"x\"").collect(Collectors.joining("\n")));
		assertEquals(paths.size(), Collections.frequency(Designs.codes(design), "own-file-path"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			guest-image-unshared   | image 80GiB          | images-in /srv  image 80GiB
			guest-image-unshared   | /store/old.img       | /srv/old.img
			guest-install-unshared | /store/files         | /shared/files
			bad-value              | mtu 9000             | names "{short}-mig"
			waits-despite-qdevice  | vm dc1               | vm dc1  qdevice { host q }  votequorum { wait-for-all yes }
			cib-impossible         | avoid vm:dc1         | avoid dc1
			postgres-replication   | master-ip 10.40.8.30 | master-ip 10.40.8.39
			postgres-replication   | db per node          | db
			raw-run-by-root        | path = /srv          | Root Pre Exec = /srv
			""")
	void mistakesAreReported(String code, String right, String wrong) {
		String design = IMAGES.contains(right) ? IMAGES : OFFICE;
		assertEquals(List.of(), Designs.LANGUAGE.validate(design).findings().stream().filter(f -> f.isError() || f.code().id().equals(code)).map(Finding::message).toList());
		assertTrue(Designs.codes(design.replace(right, wrong)).contains(code));
	}
}
