package org.clusterwright.tests.imports;

import static java.util.function.Predicate.not;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.output.plan.ComparedFiles;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What only a running node tells. The texts are those of Debian 12's ip and systemctl, with lines cut short. */
class RunningSystemImportTest {
	private static final String ADDRESSES = """
			1: lo: <LOOPBACK> mtu 65536 qdisc noop state DOWN group default qlen 1000
			    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00 promiscuity 0  allmulti 0 minmtu 0 maxmtu 0
			3: eth0@eth1: <BROADCAST,MULTICAST,M-DOWN> mtu 1500 qdisc noop state DOWN group default qlen 1000
			    link/ether 02:00:00:00:00:1N brd ff:ff:ff:ff:ff:ff promiscuity 0  allmulti 0 minmtu 68 maxmtu 65535
			    veth numtxqueues 2 numrxqueues 2 gso_max_size 65536 gso_max_segs 65535 tso_max_size 524280
			""";
	private static final String UNITS = """
			UNIT FILE         STATE   PRESET
			corosync.service  enabled enabled
			pacemaker.service enabled enabled

			2 unit files listed.
			""";

	private static List<FoundFile> files(StackName stack) {
		String design = "cluster c { stack " + stack + "\n network lan 192.0.2.0/24 on nic eth0 cluster\n"
				+ " node n1 id 1 { nic eth0 }\n node n2 id 2 { nic eth0 } }";
		List<FoundFile> files = new ArrayList<>();
		ComparedFiles.plan(Designs.effective(design)).trees().forEach(tree -> tree.files()
				.forEach(file -> files.add(file(tree.name(), file.path().text(), file.content().text()))));
		return files;
	}

	private static FoundFile file(String node, String path, String text) {
		return new FoundFile(node + path, path, Optional.of(node), text, false, node, Optional.empty());
	}

	private static String imported(StackName stack, List<FoundFile> files) {
		return new DesignImport(Designs.LANGUAGE.on(stack)).read(files, List.of()).text();
	}

	private static List<String> generated(String design) {
		return ComparedFiles.plan(Designs.effective(design)).trees().stream().flatMap(tree -> tree.files().stream())
				.flatMap(file -> file.content().text().lines().map(line -> file.path() + ": " + line)).toList();
	}

	@ParameterizedTest
	@EnumSource(names = { "EL9", "DEBIAN12", "UBUNTU2404" })
	void macAddressesAreReadAndChangeNoFile(StackName stack) {
		List<FoundFile> files = files(stack);
		String without = imported(stack, files);
		files.add(file("n1", "/sos_commands/networking/ip_-d_address", ADDRESSES.replace("1N", "11")));
		files.add(file("n2", "/sos_commands/networking/ip_-d_address",
				ADDRESSES.replace("1N brd ff:ff:ff:ff:ff:ff", "11 brd ff:ff:ff:ff:ff:ff permaddr 02:00:00:00:00:2a")));
		String with = imported(stack, files);
		assertTrue(with.contains("mac 02:00:00:00:00:11") && with.contains("mac 02:00:00:00:00:2A"), with);
		assertEquals(List.of(), generated(with).stream().filter(not(generated(without)::contains)).toList());
		assertEquals(generated(without).size(), generated(with).size());
	}

	@Test
	void theClusterMayKnowAMachineByAnotherName() {
		List<FoundFile> files = files(StackName.DEBIAN12);
		files.replaceAll(file -> !file.path().equals("/etc/hostname") ? file
				: file(file.root(), file.path(), "db-" + file.root() + ".example.com\n"));
		String design = imported(StackName.DEBIAN12, files);
		assertFalse(design.contains("configure"), design);
		EffectiveNode node = Designs.effective(design).nodes().getFirst();
		assertEquals(List.of("n1", "db-n1.example.com"), List.of(node.uname().value(), node.systemName().value()));
	}

	@Test
	void startAtBootIsRead() {
		List<FoundFile> files = files(StackName.DEBIAN12);
		String path = "/sos_commands/systemd/systemctl_list-unit-files";
		files.add(file("n1", path, UNITS.replace("service  enabled", "service  disabled")
				.replace("service enabled", "service disabled")));
		assertFalse(Designs.effective(imported(StackName.DEBIAN12, files)).bootServices().startsAtBoot("pacemaker"));
		files.add(file("n2", path, UNITS));
		assertTrue(Designs.effective(imported(StackName.DEBIAN12, files)).bootServices().startsAtBoot("pacemaker"));
	}
}
