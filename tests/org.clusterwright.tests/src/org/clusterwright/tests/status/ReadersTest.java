package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.CrmMon.Instance;
import org.clusterwright.status.readers.DrbdState;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shared readers, on what virtual machines have said. */
class ReadersTest {
	private static final String RECORDED = "testdata/machines/recorded/";
	private static final String SURVIVOR = RECORDED + "nfs-debian12/hang/node2-broken-";

	private static String proc(String kernel) {
		return kernel.lines().filter(line -> line.startsWith("/proc/drbd:"))
				.map(line -> line.substring("/proc/drbd:".length())).collect(Collectors.joining("\n"));
	}

	@ParameterizedTest
	@CsvSource({"nfs-debian12", "postgresql-debian13"})
	void theSurvivorOfAHangIsRead(String cluster) {
		CrmMon report = CrmMon.read("warning: noise\n"
				+ Designs.read(RECORDED + cluster + "/hang/node2-broken-crm_mon.xml")).orElseThrow();
		assertTrue(report.hasQuorum() && report.hasFencing() && !report.isInMaintenance());
		assertEquals(List.of("node2.example.com"), report.onlineNodes());
		Instance promoted = report.instances().stream().filter(Instance::isPromoted).findFirst().orElseThrow();
		assertEquals(promoted.id() + "-clone", promoted.top());
		assertEquals(report.onlineNodes(), promoted.nodes());
		assertEquals("node1.example.com", report.fencings().getFirst().target());
	}

	@Test
	void anErrorOrACutOffAnswerIsUnreadable() {
		assertEquals(Optional.empty(),
				CrmMon.read(Designs.read(RECORDED + "nfs-debian12/standby/node1-broken-crm_mon.xml")));
		String xml = Designs.read(SURVIVOR + "crm_mon.xml").strip();
		assertEquals(Optional.empty(), CrmMon.read(xml.replace("code=\"0\"", "code=\"1\"")));
		assertEquals(Optional.empty(), CrmMon.read(xml.replace("</group>", "")));
		assertEquals(Optional.empty(), CrmMon.read(xml.replace("<resources>", "<group>".repeat(50_000))));
		for (int length = 0; length < xml.length(); length++) {
			assertEquals(Optional.empty(), CrmMon.read(xml.substring(0, length)));
		}
		String events = Designs.read(SURVIVOR + "drbd.txt").strip();
		for (int length = 0; length < events.length(); length++) {
			assertEquals(Optional.empty(), DrbdState.read(events.substring(0, length)));
		}
		String proc = proc(Designs.read(SURVIVOR + "kernel.txt"));
		for (int length = proc.indexOf(": cs:"); length <= proc.indexOf("r-----"); length++) {
			assertEquals(Optional.empty(), DrbdState.read(proc.substring(0, length)));
		}
		assertEquals(Optional.empty(), DrbdState.read("version: 9.2.8 (api:2/proto:86-122)\n"));
		assertEquals(Optional.of(DrbdState.NONE), DrbdState.read("exists -\n"));
	}

	@Test
	void onlyAClusterWithoutResourcesListsNone() {
		String xml = Designs.read(SURVIVOR + "crm_mon.xml").replaceFirst("(?s)<resources>.*</resources>", "");
		assertEquals(Optional.empty(), CrmMon.read(xml));
		assertEquals(List.of(), CrmMon.read(xml.replace("number=\"13\"", "number=\"0\"")).orElseThrow().resources());
	}

	@Test
	void eventsAndProcAgree() {
		for (String text : List.of(Designs.read(SURVIVOR + "drbd.txt"), proc(Designs.read(SURVIVOR + "kernel.txt")))) {
			DrbdState.Resource files = DrbdState.read(text).orElseThrow().resource("files", List.of(0L)).orElseThrow();
			assertTrue(files.isPrimary() && files.isUpToDate() && !files.isConnected());
			DrbdState.Peer peer = files.volumes().getFirst().peers().getFirst();
			assertEquals(List.of(Optional.empty(), "Outdated", "Off", OptionalLong.of(604)),
					List.of(peer.connection().name(), peer.disk(), peer.replication(), peer.outOfSyncKiB()));
		}
	}

	@Test
	void aResyncIsConnectedAndNotUpToDate() {
		DrbdState.Peer peer = DrbdState.read(proc(Designs.read("testdata/status/4-back/an-node01/kernel")))
				.orElseThrow().resource("r1", List.of(1L)).orElseThrow().volumes().getFirst().peers().getFirst();
		assertEquals(List.of("Connected", "SyncSource", 21.9, "1:08:24", false), List.of(peer.connection().state(),
				peer.replication(), peer.percentDone().orElseThrow(), peer.timeLeft(), peer.isUpToDate()));
	}
}
