package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Shellcheck;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What must be carried besides packages, and a second bundle. */
@StartsPrograms
class PackingListTest {
	private static final String SHOP = """
			ntp time.example.com
			service shop { start podman front { image localhost/shop:1  run-opts "--env-file /etc/shop.env" } }
			raw /etc/token at file '''
			TOKEN=@SECRET(token)@
			'''
			""";
	private static final String CHANGE = "./b.cluster --since ./a.cluster";
	private static final String SEALED = " --with-secrets --secrets ./values --passphrase-file ./phrase";
	private static final String IMAGE = "images/localhost+shop=1.tar";

	@TempDir
	Path root;
	private OfflineSite site;

	@BeforeEach
	void haveAllPackages() throws IOException {
		site = new OfflineSite(root, "debian12");
		site.node.write("/b.cluster", OfflineSite.changed("debian12", SHOP));
		site.node.standIn("dpkg-query", "printf installed");
		site.node.standIn("podman", "[ \"$1\" != load ] || cp \"$3\" /var/image; "
				+ "[ \"$1\" = images ] || [ -f /var/image ]");
		site.shell("umask 077; mkdir -p kit/images kit/supplied/etc; head -c 200000 /dev/urandom > kit/" + IMAGE
				+ "; echo A=1 > kit/supplied/etc/shop.env; printf 'bmc=a\\ntoken=b\\n' > values; echo words > phrase");
	}

	@Test
	void aChangeListsWhatIsNewAndTheSecretsThatItAsksForAgain() {
		String list = site.cli("collect " + CHANGE + " --list -o ./kit").assertExit(0).out();
		assertEquals(Set.of("podman", "localhost/shop:1", "/etc/shop.env", "bmc", "token"),
				list.lines().skip(1).map(line -> line.split("  +")[1]).collect(Collectors.toSet()));
		site.carry(CHANGE + " --packages ./kit");
		assertEquals(list, site.shell("cat n1/packing.txt"));
		String procedure = site.shell("tr -d '`|\\\\' < n1/change.md | tr -s ' '");
		list.lines().forEach(line -> assertTrue(procedure.contains(line.replaceAll(" +", " ")), line));
	}

	@Test
	void eachKindIsNamedIfItWasNotExported() throws IOException {
		site.shell("mv kit/images .; sed -i /token/d values");
		site.carry(CHANGE + " --packages ./kit" + SEALED).assertSays("image localhost/shop:1 is missing");
		site.assertOnlySays(1, "sh check.sh", "missing: the container image localhost/shop:1",
				"missing: the secret token", "no name servers, but uses time.example.com");

		site.shell("mv images kit; rm -r kit/supplied");
		site.node.standIn("dpkg-query", "[ \"$4\" = gpg ] || printf installed");
		site.carry(CHANGE + " --packages ./kit" + SEALED).assertSays("save it as supplied/etc/shop.env");
		site.assertOnlySays(1, "sh check.sh", "missing: /etc/shop.env", "missing: the package gpg");

		site.node.write("/g.cluster", Designs.read("examples/guests.cluster").replace("node1", "n1"));
		site.carry("./g.cluster --stack debian12");
		site.assertOnlySays(1, "sh check.sh", "install.iso (the guest ", "names no time server");
	}

	@Test
	void eachKindIsNamedIfItIsLostOnTheWay() throws IOException {
		site.carry(CHANGE + " --packages ./kit" + SEALED);
		site.assertOnlySays(0, "sh check.sh", "ok: the secret token");
		for (String file : List.of(IMAGE, "supplied/etc/shop.env", "secrets.gpg", "PACKING", "back/MANIFEST")) {
			site.shell("mv n1/" + file + " away");
			site.assertOnlySays(1, "sh check.sh || sh supply.sh", file + " is missing");
			site.shell("mv away n1/" + file);
		}
	}

	@Test
	void suppliesKeepTheirModeAndReplaceNothing() throws IOException {
		site.cli("export " + CHANGE + " --packages ./kit -o ./all").assertExit(0);
		assertEquals("600\n", site.shell("stat -c %a all/n1.tar.gz"));
		site.carry(CHANGE + " --packages ./kit");
		site.assertOnlySays(1, "mount -t tmpfs -o size=9m none /var; sh supply.sh", "MiB of room in /var");
		// As on a FAT stick.
		site.shell("chmod -R 755 n1");
		site.run("sh supply.sh");
		assertEquals("600\n", site.shell("cmp var/image kit/" + IMAGE + "; stat -c %a etc/shop.env"));
		assertFalse(site.assertOnlySays(0, "sh supply.sh", "/etc/shop.env is there already").contains("differs"));
		site.shell("echo old > etc/shop.env");
		site.assertOnlySays(0, "sh supply.sh", "/etc/shop.env is there already, and stays. It differs");
	}

	@Test
	void imagesNeedRoomTogetherAndAnotherUnderTheSameTagIsNamed() throws IOException {
		site.node.write("/b.cluster",
				OfflineSite.changed("debian12", SHOP + "service more { start podman back { image b } }"));
		site.shell("head -c 3M /dev/zero > abc.json; tar -cf kit/images/b.tar abc.json; cp abc.json kit/" + IMAGE);
		site.carry(CHANGE + " --packages ./kit");
		site.assertOnlySays(1, "mount -t tmpfs -o size=260m none /var; mkdir /var/tmp; sh check.sh", "3 MiB of room");
		site.node.standIn("podman", "echo sha256:abc");
		site.assertOnlySays(0, "sh check.sh", "ok: the image b is on", "keeps its own image localhost/shop:1");
	}

	@Test
	void anImageIsCollectedAfterAFailedRun() throws IOException {
		String script = site.cli("collect ./b.cluster --script").assertExit(0).out();
		site.node.write("/collect.sh", script.replaceFirst("(?m)^packages=.*", "packages="));
		// podman 4.3 keeps the runroot in its store, and refuses any other.
		site.node.write("/stand-in/podman", """
				#!/bin/sh
				[ "$1" = --root ] || { [ -e up ] || exit 125; [ "$1" = image ] && echo amd64 || touch "$3"; exit; }
				mkdir -p "$2"; [ -e "$2/runroot" ] || echo "$4" > "$2/runroot"
				[ "$(cat "$2/runroot")" = "$4" ] && [ -e up ] && { [ "$7" != save ] || touch "$9"; }
				""");
		site.shell("sed -i 's,localhost/shop,registry.example/shop,g' collect.sh; chmod 755 stand-in/podman;"
				+ " PATH=$PWD/stand-in:$PATH; sh collect.sh fresh && exit 1; touch up; sh collect.sh fresh");
		assertEquals("1\n", site.shell("ls fresh/images | wc -l"));
	}

	@Test
	void theNewDirectoriesOfASupplyAreLabeled() throws IOException {
		site.node.write("/b.cluster", OfflineSite.changed("debian12", SHOP.replace("shop.env", "shop/a/env")));
		site.shell("cd kit/supplied/etc; mkdir -p shop/a; mv shop.env shop/a/env");
		site.node.standIn("restorecon", "echo \"$*\" >> /var/labeled");
		site.carry("./b.cluster --packages ./kit");
		site.run("sh supply.sh");
		assertEquals("-R /etc/shop\n", site.shell("cat var/labeled"));
	}

	@Test
	void theWayBackHasTheEarlierFilesAndLoadsTheirCib() throws IOException {
		site.carry("./a.cluster");
		site.shell("cp -r n1 first");
		site.carry(CHANGE + SEALED);
		site.shell("diff -r first/files n1/back/files; diff -r first/steps n1/back/steps; ls n1/back/secrets.gpg");
		site.run("sh back/verify.sh --bundle && cmp back/c.cluster ../a.cluster");
		String back = site.shell("sed -n '/^## .* Going back/,$p' n1/change.md");
		for (String command : List.of("cd /root/n1/back", "mv --backup=numbered /etc/token",
				"--older --only /etc/pacemaker/cib.xml", "gpg -d secrets.gpg | sh steps/60-load-cib.sh --replace")) {
			assertTrue(back.contains(command), command + " is not in:\n" + back);
		}
		site.shell("grep -rh 'load-cib.sh --replace --new-secret' n1/*.md > renewal && ! grep secrets.gpg renewal");
	}

	@ParameterizedTest
	@ValueSource(strings = {"debian13", "el10"})
	void onlyElIsToldWhereToGetGpgv(String stack) {
		EffectiveCluster cluster = Designs.effective(OfflineSite.changed(stack, ""));
		Shipment signed = new Shipment(cluster, new PackingList(List.of()), Optional.empty(), Optional.empty(), true);
		DocumentBuilder out = new DocumentBuilder().chapter("Packing list");
		new PackingText(cluster, signed, BundleFormat.TAR_GZ).list(out);
		assertEquals(stack.equals("el10"), out.build("", "").toString().contains("gnupg2"));
	}

	@Test
	void onlyAnEarlierBundlesFilesAreSetAside() throws IOException {
		site.carry(CHANGE + " --packages ./kit" + SEALED);
		site.carry("./a.cluster");
		site.shell("touch n1/steps/added.sh; touch -d 2005-01-01 n1/mine.cluster");
		site.assertOnlySays(1, "sh verify.sh --bundle", "steps/added.sh is not part of the bundle");
		site.shell("rm n1/steps/added.sh; ! ls n1.earlier");
		site.shell("mkdir n1.earlier; echo older > n1.earlier/secrets.gpg");
		site.assertOnlySays(0, "sh verify.sh --bundle", "of an earlier bundle");
		site.shell("ls n1/mine.cluster; [ ! -e n1/supplied ]; cd n1.earlier; ls secrets.gpg change.md b.cluster");
		assertEquals("older\n", site.shell("cat n1.earlier/secrets.gpg.~1~"));
	}

	@ParameterizedTest
	@ValueSource(strings = {"debian13", "el9"})
	void shellcheckFindsNothingInTheWholeScripts(String stack) throws IOException {
		site.node.write("/collect.sh", site.cli("collect ./b.cluster --script --stack " + stack).assertExit(0).out());
		site.carry("./b.cluster --stack " + stack);
		for (String script : List.of("collect.sh", "n1/check.sh", "n1/supply.sh", "n1/steps/02-packages.sh")) {
			Shellcheck.assertClean(root.resolve(script), "-s", "sh");
		}
	}
}
