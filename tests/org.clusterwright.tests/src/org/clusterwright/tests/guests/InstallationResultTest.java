package org.clusterwright.tests.guests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.clusterwright.formats.guests.ProvisionScripts;
import org.clusterwright.formats.guests.RunningGuestCheck;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** virt-install exits with 0 whenever the guest has stopped, so a provision script must look at what came of it. */
@StartsPrograms
class InstallationResultTest {
	private static final String HANDED_OVER = "The cluster can run it now";
	private static final String SHUT_DOWN = "shut off (shutdown)";
	private static final String DISKS = """
			node node1 id 1 { }
			volume-group vg on /dev/sdb local { volume system 1GiB  volume data 1GiB }
			""";
	private static final String GUEST = "guest vm1 { volume system  volume data  install pxe }\n";

	@TempDir
	Path folder;
	private StagedNode node;

	@BeforeEach
	void stage() throws IOException {
		// What is left of earlier data has no signature, and is no installed system.
		Files.writeString(folder.resolve("system"), "leftovers");
		Files.write(folder.resolve("data"), new byte[4096]);
		node = new StagedNode(folder, "node1").program("blkid", "exit 2").program("clustat", ":")
				.with("INSTALLER", "echo MBR >> \"$STATE/system\"").program("virt-install", """
						eval "$INSTALLER"
						case $* in *--noreboot* | *--import*) ;; *) echo 'running (booted)' > "$STATE/states" ;; esac
						""")
				.program("virsh", """
						case "$1 $2" in
						dominfo*) exit 1 ;;
						'domstate --reason') head -n 1 "$STATE/states"; sed -i '$!d' "$STATE/states" ;;
						domstate*) echo shut off ;;
						*) note virsh "$@" ;;
						esac""");
		states(SHUT_DOWN, SHUT_DOWN);
	}

	/** What libvirt says once the installer has ended, and after the first boot of the installed system. */
	private void states(String installed, String ended) throws IOException {
		Files.writeString(folder.resolve("states"), installed + "\n" + ended + "\n");
	}

	private Tool.Result provision(String guest) {
		String script = new ProvisionScripts(RunningGuestCheck.CLUSTAT)
				.generate(Designs.effective(Designs.cluster(DISKS + guest))).getFirst().content().text();
		return node.run(script.replace("\nhere\n", "\n").replace("/dev/vg/", folder + "/"), "yes\n");
	}

	private void assertFails(String guest, String cause) {
		Tool.Result result = provision(guest);
		assertEquals(1, result.exit(), result.output());
		assertTrue(result.output().contains(cause), result.output());
		assertFalse(result.output().contains(HANDED_OVER), result.output());
		// As long as libvirt knows the guest, apply does not take it for installed either.
		assertFalse(node.calls().contains("[undefine]") || node.calls().contains("[autostart]"), node.calls());
	}

	@ParameterizedTest
	@ValueSource(strings = { "system", "data" })
	void aSystemOnAnyDiskIsHandedOver(String disk) {
		node.with("INSTALLER", "echo MBR >> \"$STATE/" + disk + "\"");
		assertTrue(provision(GUEST + "vm vm1").assertOk().output().contains(HANDED_OVER));
		assertEquals("virsh [start] [vm1]\nvirsh [undefine] [vm1]\n", node.calls());
	}

	@ParameterizedTest
	@ValueSource(strings = { "vm vm1", "" })
	void anInstallerThatWroteNothingHasFailed(String service) {
		node.with("INSTALLER", ":");
		assertFails(GUEST + service, "wrote nothing to the disks");
	}

	@Test
	void aDiskThatCannotBeReadHasNotChanged() {
		node.with("INSTALLER", "rm \"$STATE/system\"");
		assertFails(GUEST + "vm vm1", "system cannot be read");
	}

	@ParameterizedTest
	@ValueSource(strings = { "shut off (crashed)", "shut off (failed)", "shut off (destroyed)", "shut off (unknown)" })
	void anInstallerThatStopsHalfwayHasFailed(String state) throws IOException {
		states(state, state);
		assertFails(GUEST.replace("pxe", "pxe  autostart yes"), "vm1 is " + state);
		assertEquals("", node.calls());
	}

	@ParameterizedTest
	@ValueSource(strings = { "pxe", "import" })
	void aCrashIsNoShutdown(String source) throws IOException {
		states(SHUT_DOWN, "shut off (crashed)");
		assertFails(GUEST.replace("pxe", source) + "vm vm1", "vm1 is shut off (crashed); see "
				+ "/var/log/libvirt/qemu/vm1.log. If its system is complete, shut it down and run: virsh undefine vm1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "import", "pxe  flag \"--livecd\"" })
	void aSystemThatIsThereNeedNotWrite(String source) {
		node.with("INSTALLER", ":");
		assertTrue(provision(GUEST.replace("pxe", source) + "vm vm1").assertOk().output().contains(HANDED_OVER));
	}

	@Test
	void anOldLibvirtGivesNoReason() {
		node.program("virsh", "[ $1 != dominfo ] && [ $2 != --reason ] && echo shut off");
		assertTrue(provision(GUEST + "vm vm1").assertOk().output().contains("Not checked: why the guest has stopped"));
	}
}
