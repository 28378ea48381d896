package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

import org.clusterwright.apply.offline.Delivery;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.core.bundle.export.BundleRequest;
import org.clusterwright.core.bundle.export.EarlierSource;
import org.clusterwright.core.bundle.export.MissingItems;
import org.clusterwright.core.bundle.export.VersionFolders;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.tests.Designs;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the desktop's Export Bundles decides. */
class ShippingTest {
	private static final String DESIGN = """
			cluster c version 1 {
			stack el9
			network lan 192.0.2.0/24 on nic eno1 cluster
			fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc  lanplus yes }
			node n1 id 1 { nic eno1  bmc 192.0.2.101  method bmc { call bmc delay 5s } }
			node n2 id 2 { nic eno1  bmc 192.0.2.102  method bmc { call bmc } }
			service web { start ip 192.0.2.50/24 }
			}
			""";
	private static final String CHANGED = DESIGN.replace("192.0.2.50", "192.0.2.60");

	@TempDir
	Path temp;

	private static Delivery delivery(String text) {
		ParsedDesign design = Designs.LANGUAGE.validate(text);
		return new Delivery(design, Design.of(design).orElseThrow().plan());
	}

	private static Path export(Path folder, BundleFormat format) throws IOException {
		Delivery first = delivery(DESIGN);
		Files.createDirectories(folder.getParent());
		BundleExport.write(new BundleRequest("earlier name.cluster", first.design(), first.plan(), List.of(), format,
				folder, Optional.empty(), Optional.empty(), 0), Optional.empty(), new NullProgressMonitor()).result();
		return folder;
	}

	@Test
	void theNewestFolderGoesByNumbersAndTheNextIsFree() throws IOException {
		VersionFolders folders = new VersionFolders(temp);
		assertEquals(temp, folders.newest());
		for (String name : List.of("version-9", "version-10", "version-10-2", "version-11.old")) {
			Files.createDirectory(temp.resolve(name));
		}
		assertEquals(temp.resolve("version-10-2"), folders.newest());
		assertEquals(temp.resolve("version-10-3"), folders.next(10));
		assertEquals(temp.resolve("version-11"), folders.next(11));
	}

	@Test
	void theEarlierDesignIsFoundInEveryFormatAndAtEveryLevel() throws IOException {
		for (BundleFormat format : BundleFormat.values()) {
			Path folder = export(temp.resolve(format.word()).resolve("version-1"), format);
			for (Path path : List.of(folder.getParent(), folder, folder.resolve("n1" + format.suffix()),
					folder.resolve("c" + format.suffix()))) {
				assertEquals(DESIGN, EarlierSource.read(path, Designs.LANGUAGE).text(), path.toString());
			}
		}
		assertThrows(IOException.class, () -> EarlierSource.read(temp.resolve("none"), Designs.LANGUAGE));
	}

	@Test
	void aVersionIsTakenByOtherBundlesOrByTheEarlierDesign() throws IOException {
		VersionFolders folders = new VersionFolders(temp);
		Optional<ParsedDesign> earlier = Optional.of(delivery(DESIGN).design());
		assertEquals(OptionalLong.empty(), delivery(CHANGED).versionToExceed(folders, Optional.empty()));
		assertEquals(OptionalLong.of(1), delivery(CHANGED).versionToExceed(folders, earlier));
		// Earlier releases wrote into the folder itself.
		export(temp, BundleFormat.TAR_GZ);
		assertEquals(OptionalLong.of(1), delivery(CHANGED).versionToExceed(folders, Optional.empty()));
		assertEquals(OptionalLong.empty(), delivery(DESIGN).versionToExceed(folders, earlier));
		assertEquals(OptionalLong.empty(),
				delivery(CHANGED.replace("version 1", "version 2")).versionToExceed(folders, earlier));
	}

	@Test
	void sealedBundlesOfAChangeWithoutSecretsLackNothing() throws IOException {
		Delivery change = delivery(DESIGN.replace("version 1", "version 2"))
				.since(delivery(DESIGN).design(), Designs.LANGUAGE);
		assertEquals(List.of(), MissingItems.of(change.shipment(true, false), false));
		assertFalse(change.script("", true).contains("gnupg2'"));
	}

	@Test
	void onlyANewGuestWithoutAnInstallationLacksItsSystem() throws IOException {
		String installed = Designs.read("examples/guests.cluster");
		String bare = installed.replaceAll("install \\S+", "");
		assertEquals(List.of(), delivery(installed).guestsWithoutSystem());
		assertEquals(List.of("vm1", "vm2"), delivery(bare).guestsWithoutSystem());
		assertEquals(List.of(), delivery(bare.replace("version 1", "version 2"))
				.since(delivery(bare).design(), Designs.LANGUAGE).guestsWithoutSystem());
	}

	@Test
	void onlyAnExportThatIsThereCanStartAChange() throws IOException {
		Path last = Files.writeString(temp.resolve("last.cluster"), DESIGN);
		assertTrue(EarlierSource.hasDesign(last));
		assertFalse(EarlierSource.hasDesign(temp.resolve("gone")));
	}

	@Test
	void aMachineWithoutTheToolsIsOfferedTheScriptAndEl6IsNot() {
		assertTrue(delivery(DESIGN).whyNotHere(Map.of("PATH", temp.toString())).orElseThrow()
				.contains("Save the script"));
		assertEquals(Optional.empty(), delivery(DESIGN).whyNoScript());
		assertThrows(IOException.class, () -> delivery(DESIGN).script("tcpdump $(id)", false));
		Delivery el6 = delivery(Designs.tutorial());
		assertTrue(el6.whyNoScript().isPresent());
		assertFalse(el6.firstSteps().contains("next.sh"));
	}
}
