package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Skip;
import org.clusterwright.formats.setup.RepositoryFiles;
import org.clusterwright.model.repository.ArmoredKeys;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real apt and dnf take a design's repository with its key, and with no other. */
@StartsPrograms
class SignedRepositoryTest {
	private static final String MAKE_KEY = """
			mkdir -m 700 .gnupg vendor
			trap 'gpgconf --kill gpg-agent' EXIT
			gpg -q --batch --passphrase '' --quick-generate-key vendor@example.com rsa2048 sign never
			gpg --armor --export > public.asc
			gpg --armor --export-secret-keys > private.asc
			""";

	@TempDir
	Path root;

	private String sign(String script) throws IOException {
		Tool.require("gpg");
		Tool.run(root, Map.of("HOME", root.toString(), "GNUPGHOME", root + "/.gnupg"), "", "sh", "-ec",
				MAKE_KEY + script).assertOk();
		return Files.readString(root.resolve("public.asc"));
	}

	private PrivateNode node(String directory, String stack, String more, String key) throws IOException {
		return new PrivateNode(Files.createDirectory(root.resolve(directory)), VendorRepositoryTest.design(stack,
				VendorRepositoryTest.repository("file://" + root + "/vendor", more, key)));
	}

	private PrivateNode debianNode(String directory, String more, String key) throws IOException {
		PrivateNode node = node(directory, "debian12", more, key);
		node.run("mkdir -p /etc/apt/sources.list.d /etc/apt/preferences.d /var/lib/apt/lists /var/cache/apt");
		node.write("/etc/apt/apt.conf.d/site", "APT::Sandbox::User root;\n");
		node.write("/var/lib/dpkg/status", "");
		node.write("/etc/apt/sources.list.d/own.list", "deb [trusted=yes] copy:" + root + "/" + directory + " ./\n");
		node.write("/Packages", node.design().packages().stream().filter(name -> !name.equals("shop"))
				.map("Package: %s\nVersion: 1\nArchitecture: all\nFilename: x.deb\nSize: 1\n\n"::formatted)
				.collect(Collectors.joining()));
		return node;
	}

	/** As the first step of a plan does. */
	private static void installFiles(PrivateNode node) throws IOException {
		node.run("sh install.sh --live --older --yes --force-host --force-os"
				+ RepositoryFiles.of(node.design().cluster()).stream().map(file -> " --only " + file.path())
						.collect(Collectors.joining())).assertOk();
	}

	private static void assertFails(Tool.Result result, String words) {
		assertTrue(result.exit() != 0 && result.output().contains(words), result.output());
	}

	@Test
	void aptTakesOnlyTheDesignsKey() throws IOException {
		Tool.require("apt-get");
		String key = sign("""
				cd vendor
				index=main/binary-$(dpkg --print-architecture)
				mkdir -p "dists/stable/$index"
				printf 'Package: shop\\nVersion: 1\\nArchitecture: all\\nFilename: x.deb\\nSize: 1\\n' > Packages
				cp Packages "dists/stable/$index"
				sum="$(sha256sum < Packages | cut -c -64) $(wc -c < Packages)"
				release() { printf 'Date: %s\\nSHA256:\\n %s %s\\n' "$(date -Ru)" "$sum" "$1" | gpg --clearsign; }
				release Packages > InRelease
				release "$index/Packages" > dists/stable/InRelease
				""");
		PrivateNode flat = debianNode("flat", "", key);
		// An earlier design's name for it does not count, since apply removes that file.
		String earlier = "/etc/apt/sources.list.d/clusterwright-old.sources";
		flat.write(earlier, "Types: deb\nURIs: file://" + root + "/vendor\nSuites: ./\nSigned-By: /etc/old.asc\n");
		assertEquals(List.of(), flat.plan(Skip.SYSTEM).obstacles());
		// The owner's own entry does, even if no package is missing.
		flat.standIn("dpkg-query", "echo installed");
		flat.run("mv " + earlier + " /etc/apt/sources.list.d/mine.sources").assertOk();
		assertRefused(() -> flat.plan(Skip.SYSTEM), "Signed-By");
		flat.run("rm /etc/apt/sources.list.d/mine.sources").assertOk();
		assertEquals(List.of(), flat.plan(Skip.SYSTEM).obstacles());
		flat.runStep("repository-vendor").assertOk();
		flat.run("apt-get update && apt-get --simulate install shop").assertOk();

		PrivateNode suite = debianNode("suite", "suite stable", VendorRepositoryTest.KEY + key);
		suite.write("/etc/nftables.conf", "");
		suite.write("/etc/network/interfaces", "");
		installFiles(suite);
		assertEquals("755\n644\n", suite.run("stat -c %a /etc/apt/keyrings /etc/apt/keyrings/*").output());
		suite.run("apt-get update && apt-get --simulate install shop").assertOk();

		PrivateNode wrong = debianNode("wrong", "", VendorRepositoryTest.KEY);
		assertTrue(obstacles(() -> wrong.plan(Skip.SYSTEM)).getFirst().contains("is not signed"));
		wrong.runStep("repository-vendor").assertOk();
		assertFails(wrong.run("apt-get update 2>&1"), "is not signed");
	}

	private PrivateNode elNode(String directory, String key) throws IOException {
		PrivateNode node = node(directory, "el9", "", key);
		node.write("/etc/dnf/dnf.conf", "[main]\nplugins=0\n");
		node.write("/etc/dnf/vars/releasever", "9\n");
		node.run("mkdir /etc/dnf/aliases.d && rpm --initdb").assertOk();
		return node;
	}

	@Test
	void dnfTakesOnlyTheDesignsKey() throws IOException {
		Stream.of("dnf", "rpmbuild", "rpmsign", "createrepo_c").forEach(Tool::require);
		Files.writeString(root.resolve("shop.spec"), "Name: shop\nVersion: 1\nRelease: 1\nSummary: x\nLicense: x\n"
				+ "BuildArch: noarch\nProvides: " + String.join(" ", VendorRepositoryTest.design("el9", "").packages())
				+ "\n%description\n%files\n");
		String key = sign("""
				rpmbuild --quiet -bb shop.spec
				mv rpmbuild/RPMS/noarch/*.rpm vendor
				rpmsign -D "__gpg $(command -v gpg)" -D '_gpg_name vendor@example.com' --addsign vendor/*.rpm
				createrepo_c -q --no-database vendor
				""");
		PrivateNode right = elNode("right", VendorRepositoryTest.KEY + key);
		assertEquals(List.of(), right.plan(Skip.SYSTEM).obstacles());
		right.runStep("repository-vendor").assertOk();
		right.run("for file in /etc/yum.repos.d/* /etc/pki/rpm-gpg/*; do cmp $file files$file || exit; done")
				.assertOk();
		right.run("dnf -y install shop && rpm -q shop").assertOk();

		PrivateNode wrong = elNode("wrong", VendorRepositoryTest.KEY);
		wrong.runStep("repository-vendor").assertOk();
		assertFails(wrong.run("dnf -y install shop 2>&1"), "GPG check FAILED");
	}

	@Test
	void aPrivateKeyIsKnownUnderAnyHeading() throws IOException {
		sign("");
		String key = Files.readString(root.resolve("private.asc")).replace("PRIVATE", "PUBLIC");
		assertTrue(assertThrows(IllegalArgumentException.class, () -> ArmoredKeys.normalize(key)).getMessage()
				.contains("a private key"));
	}
}
