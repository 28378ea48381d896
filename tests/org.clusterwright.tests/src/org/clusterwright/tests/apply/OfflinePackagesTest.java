package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Packages from the mirror to a node without a network, judged by the real apt and dnf. */
@StartsPrograms
class OfflinePackagesTest {
	private static final String COLLECT = "collect ./a.cluster --sources ./sources -o ./kit";
	private static final String EXPORT = "./a.cluster --packages ./kit";
	private static final String INSTALL = PackageStep.CALL + " --yes";

	@TempDir
	Path root;

	@ParameterizedTest
	@ValueSource(strings = {"debian12", "el9"})
	void aBuildAndAChangeNeedOnlyTheirBundles(String stack) throws IOException {
		OfflineSite site = new OfflineSite(root, stack).withMirror();
		site.node.write("/b.cluster", OfflineSite.changed(stack, OfflineSite.CACHE + "\nrepository vendor { url "
				+ "\"file://" + root + "/mirror\" key '''\n" + site.shell("touch none; cat vendor.asc") + "''' }"));
		site.cli(COLLECT).assertExit(0).assertSays("included, with dependencies");
		site.cli("collect ./b.cluster --since ./a.cluster --sources ./none -o ./more").assertExit(0);
		site.shell("rm -r mirror; ls more/libevent*; ! ls more/corosync* && ! ls kit/unwanted*");

		assertFalse(site.carry(EXPORT).err().contains("clusterwright: warning"));
		site.assertOnlySays(0, "sh check.sh", "ok: packages/ can install", "not checked: the secret bmc");
		site.run(INSTALL);
		assertTrue(site.installed().contains("libdeep") && !site.installed().contains("gpg"));

		assertFalse(site.carry("./b.cluster --since ./a.cluster --packages ./more").err().contains("packages missing"));
		site.assertOnlySays(0, "sh check.sh", "of an earlier bundle", "cache.service is in a package");
		site.shell("mv n1/PACKING away");
		site.assertOnlySays(1, "sh steps/01-repository-vendor.sh", "PACKING is missing");
		site.shell("mv away n1/PACKING");
		site.run("sh steps/01-repository-vendor.sh; grep '^" + PackageStep.CALL + "' change.md | sh -e");
		assertTrue(site.installed().containsAll(List.of("memcached", "libevent")));
	}

	@ParameterizedTest
	@ValueSource(strings = {"debian12", "el9"})
	void whatIsMissingIsNamedAndNothingIsInstalled(String stack) throws IOException {
		OfflineSite site = new OfflineSite(root, stack).withMirror();
		site.cli(COLLECT).assertExit(0);
		site.carry(EXPORT);
		site.assertOnlySays(1, "echo >> $(ls packages/rsync*); " + INSTALL, "packages/rsync", "has changed");

		site.shell("rm -r n1 kit/libdeep*");
		site.carry(EXPORT).assertSays("gone from the folder: packages/libdeep");
		site.assertOnlySays(1, "sh check.sh", "missing: packages/libdeep", "says: ");

		// A folder that was filled by hand.
		site.shell("rm -rf n1 kit/COLLECTED kit/Packages kit/repodata kit/chrony* kit/rsync*");
		site.carry(EXPORT).assertSays("not checked: whether the dependencies").assertSays("bundles: chrony, rsync.");
		site.assertOnlySays(1, "sh check.sh", "libdeep", "missing: the package chrony", "missing: the package rsync");
		site.assertOnlySays(1, INSTALL, "libdeep", "No package was installed");

		site.shell(site.isEl() ? "mkdir etc/yum.repos.d; grep -v enabled sources > etc/yum.repos.d/a.repo"
				: "cp sources etc/apt/sources.list");
		site.run(INSTALL);
		assertTrue(site.installed().contains("libdeep"), "the node's repositories make up for the rest");
	}

	@ParameterizedTest
	@ValueSource(strings = {"debian12", "el9"})
	void onlySignedPackagesAreCollectedAndAFailureIsResumed(String stack) throws IOException {
		OfflineSite site = new OfflineSite(root, stack).withMirror();
		site.shell("mkdir kit; echo mine > kit/notes; sed s/vendor.asc/stranger.asc/ sources > other");
		site.cli(COLLECT.replace("./sources", "./other")).assertExit(2);
		assertEquals("notes\n", site.shell("ls kit"));
		site.cli("export " + EXPORT + " -o ./out").assertExit(2).assertSays("has not ended");
		if (!site.isEl()) {
			site.shell("sed 's/signed-by=[^]]*/trusted=yes/' sources > other");
			site.cli(COLLECT.replace("./sources", "./other")).assertExit(2).assertSays("turns off the check");
		}

		site.cli(COLLECT + " --also unwanted").assertExit(0);
		site.shell("ls kit/unwanted*; printf x | dd of=$(ls kit/pcs*) bs=1 seek=300 conv=notrunc");
		site.cli("export " + EXPORT + " -o ./out").assertExit(2).assertSays("has changed since it was collected");

		site.shell("cp kit/pcs* changed");
		site.shell("printf '\\357\\273\\277' > other; sed 's/$/\\r/' sources >> other");
		site.cli(COLLECT.replace("./sources", "./other")).assertExit(0);
		site.shell("cmp kit/pcs* mirror/pcs*; ls kit/notes; ! ls kit/unwanted* && ! ls kit/.collecting");
		site.shell("cmp changed kit/.replaced/pcs*; ! ls kit/.replaced/unwanted*");
		site.cli("export " + EXPORT + " -o ./out --stack debian13").assertExit(2).assertSays("was collected for");
	}

	@ParameterizedTest
	@ValueSource(strings = {"debian12", "el9"})
	void aPackageWithoutARepositoryGetsItsDependencies(String stack) throws IOException {
		OfflineSite site = new OfflineSite(root, stack).withMirror();
		site.node.write("/b.cluster", OfflineSite.changed(stack, "service s { packages byhand }"));
		site.shell("mkdir kit; mv byhand* kit");
		String change = "./b.cluster --since ./a.cluster";
		site.cli("collect " + change + " --sources ./sources -o ./kit").assertExit(0).assertSays("with dependencies");
		site.carry(change + " --packages ./kit");
		// What an interrupted dpkg leaves.
		site.node.write("/var/lib/dpkg/updates/0000", "");
		site.run(INSTALL + " byhand");
		assertTrue(site.installed().containsAll(List.of("byhand", "libevent")));
		site.shell("rm kit/byhand*");
		site.cli("collect " + change + " --list -o ./kit").assertSays("missing from the bundles: byhand");
	}

	@Test
	void aNodeThatIsNewerThanThePackagesIsToldSo() throws IOException {
		OfflineSite site = new OfflineSite(root, "debian12").withMirror();
		site.shell("sed -i 's/libdeep/& (= 1:1)/' trees/libknet/DEBIAN/control; dpkg-deb -b trees/libknet mirror");
		site.node.write("/var/lib/dpkg/status", "Package: libdeep\nStatus: install ok installed\nVersion: 9:9\n"
				+ "Architecture: all\nMaintainer: x\nDescription: x\n\n");
		site.carry("./a.cluster --packages ./mirror");
		site.assertOnlySays(1, INSTALL, "this node is newer than the packages", "It has libdeep 9:9");
	}

	@Test
	void onlyTheServerOfARemovedPackageMayStop() throws IOException {
		OfflineSite site = new OfflineSite(root, "debian12").withMirror();
		site.shell("echo 'Conflicts: exim' >> trees/rsync/DEBIAN/control; dpkg-deb -b trees/rsync mirror");
		site.node.write("/var/lib/dpkg/status", "Package: exim\nStatus: install ok installed\nVersion: 1\n"
				+ "Architecture: all\nMaintainer: x\nDescription: x\n\n");
		site.node.write("/var/lib/dpkg/info/exim.list", "/etc/init.d/exim\n");
		site.node.write("/var/lib/dpkg/info/exim.prerm", """
				#!/bin/sh
				for call in 'exim stop' '--quiet exim stop' 'exim start' 'apache2 stop'; do
					/usr/sbin/policy-rc.d $call; echo "$call: $?"
				done > /var/asked
				""");
		site.shell("chmod 755 var/lib/dpkg/info/exim.prerm");
		site.carry("./a.cluster --packages ./mirror");
		site.run(INSTALL);
		assertEquals("exim stop: 0\n--quiet exim stop: 0\nexim start: 101\napache2 stop: 101\n",
				site.shell("cat var/asked"));
	}

	@ParameterizedTest
	@CsvSource({ "debian12, cifs, cifs-utils", "el9, cifs, cifs-utils",
			"debian12, glusterfs, glusterfs-client" })
	void aMountBringsItsHelper(String stack, String type, String helper) {
		String mount = "service s { start netfs m { host 192.0.2.9  export /b  mountpoint /b  fstype " + type + " } }";
		assertTrue(Designs.effective(OfflineSite.changed(stack, mount)).packages().stream()
				.anyMatch(needed -> needed.name().equals(helper)));
	}

	@Test
	void aptMayNotRemoveAPackageForLackOfItsUpdate() throws IOException {
		OfflineSite site = new OfflineSite(root, "debian12").withMirror();
		site.shell("sed -i 's/libdeep/& (>= 1:1)/' trees/libknet/DEBIAN/control; dpkg-deb -b trees/libknet mirror");
		String old = "\nStatus: install ok installed\nSource: deep\nVersion: 0\nArchitecture: all\nMaintainer: x\n"
				+ "Description: x\n\n";
		site.node.write("/var/lib/dpkg/status",
				"Package: libdeep" + old + "Package: tool\nDepends: libdeep (= 0)" + old);
		site.carry("./a.cluster --packages ./mirror");
		site.assertOnlySays(1, INSTALL, "missing: a newer tool", "--also tool");

		site.shell("sed -i 's/tool/pcs/; /Source/d' var/lib/dpkg/status; rm mirror/pcs*");
		site.carry("./a.cluster --packages ./mirror");
		site.assertOnlySays(1, INSTALL, "missing: a way to keep pcs");
	}
}
