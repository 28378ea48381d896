package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands and listings of pcs say about corosync and SBD. */
class PcsSettingsImportTest {
	private static final String SETUP = "pcs cluster setup mill a b\n";
	private static final String FENCE = "pcs stonith create f fence_apc ip=192.0.2.8 username=u password=p "
			+ "pcmk_host_map='a:1;b:2'\n";
	private static final String DEVICE = "pcs quorum device add model net host=192.0.2.9 algorithm=ffsplit\n";
	private static final String WATCHDOG = "pcs property set stonith-watchdog-timeout=20\n";

	private static String sample(String name) throws IOException {
		return Files.readString(Designs.root().resolve("testdata/pcs-corosync/" + name));
	}

	private static List<String> facts(String file) {
		return new CorosyncConf().facts("", file).stream().map(fact -> fact.key() + "=" + fact.value())
				.filter(fact -> !fact.contains("logfile")).sorted().toList();
	}

	private static void assertHas(String text, String... parts) {
		Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " in " + text));
	}

	@ParameterizedTest
	@ValueSource(strings = {"knet", "udpu", "device"})
	void theFileIsTheOneThatPcsWrites(String folder) throws IOException {
		for (String text : List.of("/commands.txt", "/listing.txt")) {
			ImportedTexts imported = ImportedTexts.of(sample(folder + text), FENCE);
			assertEquals(facts(sample(folder + "/corosync.conf")), facts(imported.corosyncConf()), text);
			assertFalse(imported.design().text().contains("not-imported"), imported.design().text());
			assertFalse(imported.cluster().manages(ManagedPart.COROSYNC));
			assertEquals(List.of(), imported.errors());
		}
	}

	@Test
	void aListingOfQuorumLeavesTheTimeoutsUnread() throws IOException {
		ImportedTexts imported = ImportedTexts.of(FENCE, sample("device/quorum.txt"));
		assertHas(imported.corosyncConf(), "host: 192.0.2.9", "sync_timeout: 40000", "exec_ping");
		assertHas(imported.without("a").orElseThrow().assumptions().toString(), "totem section");
	}

	@Test
	void theRealFileGoesBeforeTheCommands() throws IOException {
		String file = sample("udpu/corosync.conf");
		assertEquals(facts(file), facts(ImportedTexts.of(SETUP + FENCE + DEVICE, file).corosyncConf()));
	}

	@Test
	void aTextAddsToTheCibOfItsOwnCluster() {
		String cib = new Cib().generate(ImportedTexts.of(SETUP + FENCE).cluster()).getFirst().content().text();
		assertHas(ImportedTexts.of(cib, SETUP + DEVICE).corosyncConf(), "ffsplit");
		assertFalse(ImportedTexts.of(cib, SETUP.replace("mill", "other") + DEVICE).corosyncConf().contains("ffsplit"));
	}

	@Test
	void linksAndNodesAreAdded() {
		assertHas(ImportedTexts.of("pcs host auth a addr=192.0.2.1:2224 b addr=192.0.2.2\n" + SETUP + """
				pcs cluster link add a=198.51.100.1 b=198.51.100.2 options linknumber=3 transport=sctp
				pcs cluster node add c addr=192.0.2.3 addr=198.51.100.3
				""").corosyncConf(), "ring0_addr: 192.0.2.1\n", "ring3_addr: 198.51.100.3", "knet_transport: sctp");
	}

	@Test
	void pcs09WritesForCorosync2() {
		ImportedTexts imported = ImportedTexts
				.of("pcs cluster setup --name mill a,a2 b,b2 --token 7000 --join 80 --wait_for_all=0\n" + FENCE);
		assertHas(imported.corosyncConf(), "token: 7000", "join: 80", "ring1_addr: b2", "udpu", "wait_for_all: 0");
		assertHas(imported.design().text(), "guessed pacemaker-version, corosync-version");
		assertEquals(2, imported.cluster().nodes().size());
	}

	@Test
	void sbdWithoutDisksGetsATieBreaker() {
		ImportedTexts imported = ImportedTexts
				.of(SETUP + "pcs stonith sbd enable watchdog=/dev/watchdog1 SBD_WATCHDOG_TIMEOUT=9\n" + WATCHDOG);
		assertHas(imported.design().text(), "timeout 9s", "/dev/watchdog1");
		assertHas(imported.corosyncConf(), "auto_tie_breaker: 1");
		assertFalse(imported.corosyncConf().contains("two_node"));
	}

	@Test
	void sbdHasItsDisks() {
		String start = SETUP + "pcs stonith create f fence_sbd devices=/dev/sdq\npcs resource create d Dummy\n";
		assertHas(ImportedTexts.of(start + """
				pcs stonith sbd device setup device=/dev/sdq watchdog-timeout=20 msgwait-timeout=45
				pcs stonith sbd enable device=/dev/sdq watchdog=/dev/watchdog1@b
				""").design().text(), "timeout 20s", "msgwait 45s", "differs watchdog");
		String listing = "SBD_STARTMODE=clean\n\nWatchdogs:\n  a: /dev/watchdog2\n\nDevices:\n  a: \"/dev/sdq\"\n";
		for (ImportedTexts listed : List.of(ImportedTexts.of(start, listing),
				ImportedTexts.of(start.replace("pcs ", "$ pcs ") + "$ pcs stonith sbd config\n" + listing))) {
			assertHas(listed.design().text(), "start-mode clean", "/dev/watchdog2", "not-imported sbd");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = {"pcs cluster config update totem token=$SLOW", "pcs quorum device update model host=q",
			"pcs quorum device add model net host=$HOST algorithm=lms", "sed -i s/1/0/ /etc/corosync/corosync.conf"})
	void whatIsNotUnderstoodIsUnread(String line) {
		assertTrue(ImportedTexts.of(SETUP + FENCE + line + "\n").cluster().lacks(Unimported.COROSYNC_CONF));
	}

	@ParameterizedTest
	@ValueSource(strings = {"pcs cluster config update totem token=soon\n", "pcs quorum update auto_tie_breaker=1\n",
			DEVICE + "pcs stonith sbd enable\n" + WATCHDOG, "pcs quorum device add model net host=a algorithm=lms\n",
			"pcs resource create d ocf:pacemaker:Stateful promotable\npacemaker-1.1.19-8.el7.x86_64\n"})
	void settingsAddNoError(String lines) {
		assertEquals(List.of(), ImportedTexts.of(SETUP + FENCE + lines).errors());
	}
}
