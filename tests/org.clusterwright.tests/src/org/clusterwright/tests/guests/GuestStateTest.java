package org.clusterwright.tests.guests;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.guests.LibvirtDomains;
import org.clusterwright.formats.guests.ProvisionScripts;
import org.clusterwright.formats.guests.RunningGuestCheck;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sample;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A guest has one description of its hardware, and its UEFI variables and its TPM have a store. */
class GuestStateTest {
	private static final String UEFI = Designs.read("testdata/machines/uefi.cluster");
	private static final String STATE = "state-on resource vm1_state";
	private static final String RAW_TPM = "raw libvirt \"<tpm model='tpm-tis'><backend type='emulator'/></tpm>\"";
	private static final String RAW_DISK = "raw libvirt \"<disk type='network' device='disk'><source protocol='rbd' "
			+ "name='rbd/vm1'><host name='192.0.2.1'/></source><target dev='vdz' bus='virtio'/></disk>\"";

	private static String definition(String design) {
		return new LibvirtDomains().generate(Designs.effective(design)).getFirst().content().text();
	}

	private static Optional<String> store(String design) {
		EffectiveCluster cluster = Designs.effective(design);
		return GuestStates.store(cluster, cluster.guests().all().getFirst()).map(Effective::value)
				.map(path -> path.replace(cluster.guests().all().getFirst().uuid().value(), "UUID"));
	}

	private static List<String> problems(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream()
				.filter(found -> found.isError() || found.code().id().matches("guest-.*-behind"))
				.map(found -> found.code().id()).toList();
	}

	@ParameterizedTest
	@CsvSource({ "tpm yes, 1", "os-variant win11, 1", "os-variant win11  tpm no, 0", "os-variant win2k22, 0" })
	void windows11HasATpmUnlessItIsToldOtherwise(String settings, int count) {
		assertEquals(count, definition(UEFI.replace("tpm yes", settings)).split("<tpm ").length - 1);
	}

	@Test
	void aTpmInRawXmlIsTheOnlyOne() {
		String windows = UEFI.replace("tpm yes", "os-variant win11  " + RAW_TPM);
		assertEquals(2, definition(windows).split("<tpm ").length);
		assertEquals(List.of("guest-tpm-stays-behind"), problems(windows.replace(STATE, "")));
		assertEquals(List.of("bad-value"), problems(UEFI.replace("tpm yes", "tpm yes  " + RAW_TPM)));
	}

	@Test
	void theStoreIsOnStorageThatFollowsTheGuest() {
		assertEquals(Optional.of("/dev/drbd1"), store(UEFI));
		assertEquals(Optional.empty(), store(UEFI.replace(STATE, "")));
		assertEquals(Optional.of(ImageDesigns.STORE + "/UUID.state"),
				store(ImageDesigns.ONE.replace("cpus 1", "cpus 1  tpm yes")));
		assertEquals(Optional.of("/shared/definitions/UUID.state"),
				store(Designs.read("testdata/machines/gfs2.cluster").replace("cpus 1", "cpus 1  firmware uefi")));
		assertEquals(Optional.empty(), store(ImageDesigns.ONE));
		assertEquals(Optional.empty(), store(UEFI.replace(STATE, "images-in /var/scratch  image 1GiB")
				.replace("vm vm1 in prefer_node1", "vm vm1 { local-path /var/scratch }")));
	}

	@Test
	void withoutAStoreThereIsAProblem() {
		String without = UEFI.replace(STATE, "");
		assertEquals(List.of(), problems(UEFI));
		assertEquals(List.of("guest-tpm-stays-behind"), problems(without));
		assertEquals(List.of("guest-uefi-stays-behind"), problems(without.replace("tpm yes", "")));
		assertEquals(List.of(), problems(without.replace("  member node2 priority 2", "")));
	}

	@ParameterizedTest
	@CsvSource({ "state-on resource vm1, device-used-twice", STATE + "  " + STATE + ", guest-state-disk" })
	void theStoreHasNoOtherUse(String statement, String code) {
		assertHas(problems(UEFI.replace(STATE, statement)).toString(), code);
	}

	@Test
	void theGuestDoesNotSeeItsStore() {
		String first = UEFI.replace(STATE, "").replace("cpus 1", "cpus 1  " + STATE);
		assertEquals(definition(UEFI), definition(first));
		assertFalse(definition(first).contains("drbd1"));
		assertHas(Sample.of(first).edited("vm1.xml", "<memory ", "<description>x</description>\n  <memory "), STATE,
				"resource vm1\n", "description x");
	}

	@Test
	@StartsPrograms
	void virtInstallTakesTheHardwareOfTheDefinition(@TempDir Path folder) throws IOException {
		Tool.require("virt-install");
		Path medium = Files.createFile(folder.resolve("install.iso"));
		String design = UEFI.replace("tpm yes", "os-variant win11  " + RAW_DISK)
				.replace("/var/lib/libvirt/images/install.iso", medium.toString());
		Files.writeString(folder.resolve("vm1.xml"), definition(design));
		Tool.run(folder, "virt-xml-validate", "vm1.xml", "domain").assertOk();
		Path node = Files.writeString(folder.resolve("node.xml"), "<node>" + definition(design)
				.replace("type='kvm'", "type='test' xmlns:test='http://libvirt.org/schemas/domain/test/1.0'")
				.replace("x86_64", "i686").replace("</domain>", "<test:runstate>5</test:runstate></domain>")
				+ "</node>");
		String script = new ProvisionScripts(RunningGuestCheck.CIBADMIN).generate(Designs.effective(design)).getFirst()
				.content().text();
		assertHas(script, "virsh define /var/lib/libvirt/cluster/definitions/vm1.xml\nvirt-install ",
				"Not checked: whether those in raw XML are blank");
		String command = script.replaceAll("(?s).*\n(virt-install .*?[^\\\\])\n.*", "$1")
				.replace("qemu:///system", "test://" + node);
		assertHas(Tool.run(folder, "sh", "-c", "HOME=$PWD " + command + " --print-xml 1").assertOk().output(),
				"rbd/vm1", "/dev/drbd0", "tpm-crb", "firmware=\"efi\"", medium.toString());
	}
}
