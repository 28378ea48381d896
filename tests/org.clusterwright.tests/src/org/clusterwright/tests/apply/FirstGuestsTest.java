package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.guests.ImageDesigns.ONE;
import static org.clusterwright.tests.guests.ImageDesigns.SEVERAL;
import static org.clusterwright.tests.guests.ImageDesigns.STORE;
import static org.clusterwright.tests.guests.ImageDesigns.VM;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apply lets Pacemaker start no guest whose image is not on its file system. */
class FirstGuestsTest {
	private static final String BLANK = "disk /dev/sdb 536870912 512 free - - -\nend";
	private static final String INSTALLED = "Have the system of the guest ";
	private static final List<String> ORDER = List.of("Put the first data of store1 on " + STORE,
			"Mount " + STORE + " for the new guests", INSTALLED + "vm1 installed", "Unmount " + STORE,
			"Stop the DRBD resource store1");

	private static List<String> lastTitles(StoragePlan plan) {
		return plan.titles().subList(plan.titles().size() - ORDER.size(), plan.titles().size());
	}

	@Test
	void aNewFileSystemIsMountedWhileItsGuestIsInstalled() {
		StoragePlan plan = StoragePlan.build(ONE, _ -> BLANK);
		assertEquals(ORDER, lastTitles(plan));
		assertHas(plan.commands("Mount ").get("node1"), "mounted-dev-drbd0", "drbdadm primary store1",
				"mount -t ext4 /dev/drbd0 " + STORE);
		assertEquals(Set.of("node1"), plan.commands(INSTALLED).keySet());
		assertHas(plan.commands("Unmount ").get("node1"), "umount " + STORE, "drbdadm secondary store1");
	}

	@Test
	void theNextApplyGoesOnWithWhatIsStillMounted() {
		String mounted = "device /dev/drbd0 /dev/drbd0 500000000 unknown\nin-use /dev/drbd0\nmounted 0 /dev/drbd0 "
				+ STORE + "\n";
		assertEquals(ORDER, lastTitles(StoragePlan.of(StoragePlan.design(ONE), Optional.empty(), false,
				node -> (node.equals("node1") ? mounted : "") + BLANK, Map.of("node1", "mounted-dev-drbd0"))));
	}

	@Test
	void allFileSystemsAreMountedBeforeTheFirstGuestIsAskedFor() {
		String empty = SEVERAL.substring(0, SEVERAL.indexOf("    disk sdb")) + "}";
		List<String> verbs = StoragePlan.offline(empty, SEVERAL).titles().stream().map(title -> title.split(" ")[0])
				.filter(verb -> verb.matches("Put|Mount|Have|Unmount")).toList();
		assertEquals("Put ".repeat(4) + "Mount ".repeat(4) + "Have ".repeat(5) + "Unmount ".repeat(4),
				String.join(" ", verbs) + " ");
	}

	@Test
	@StartsPrograms
	void aGuestForARunningFileSystemIsLookedForWhereThatIsMounted(@TempDir Path folder) throws IOException {
		StoragePlan plan = StoragePlan.offline(ONE, ONE.replace(VM, VM + "\n" + VM.replace("vm1", "vm2")
				+ "\nguest vm2 { image 32MiB, 1GiB  images-in " + STORE + " }"));
		assertEquals(List.of(INSTALLED + "vm2 installed"), plan.titles());
		assertEquals(Set.of("node1", "node2"), plan.scripts(INSTALLED).keySet());
		String test = plan.scripts(INSTALLED).get("node2").replace(STORE, folder.toString());
		StagedNode node = new StagedNode(folder, "node2").program("virsh", "echo vm1").program("mountpoint", "exit 1")
				.program("crm_resource", ":").program("qemu-img", "echo '[{ \"data\": false }]'");
		assertEquals(1, node.run(test, "").exit(), "it is mounted nowhere");
		node.program("crm_resource", "echo resource store1_fs is running on: node1").run(test, "").assertOk();
		Files.writeString(folder.resolve("vm2-disk1.qcow2"), "QFI");
		Path second = Files.writeString(folder.resolve("vm2-disk2.qcow2"), "QFI");
		assertEquals(1, node.silent("mountpoint").run(test, "").exit(), "the image is empty");
		node.program("qemu-img", "echo '[{ \"data\": true }]'").run(test, "").assertOk();
		assertEquals(1, node.program("virsh", "echo vm2").run(test, "").exit(), "the installer still runs");
		assertEquals(1, node.program("virsh", "exit 1").run(test, "").exit(), "libvirt does not tell");
		node.program("virsh", "echo vm1");
		Files.delete(second);
		assertEquals(1, node.run(test, "").exit(), "an image is missing");
		assertEquals(0, node.silent("cibadmin").run(test, "").exit(), "on the way back, Pacemaker may still have it");
	}
}
