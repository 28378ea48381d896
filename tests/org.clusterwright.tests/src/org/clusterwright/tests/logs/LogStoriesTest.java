package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.status.live.EventElement;
import org.clusterwright.status.logs.LogClocks;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogIndex;
import org.clusterwright.status.logs.LogStory;
import org.clusterwright.status.logs.LogTimeline;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.junit.jupiter.api.Test;

class LogStoriesTest {
	/** The tutorial's second fence test, and a day later a switch. */
	private static final String EL6 = """
			Sep 15 16:08:17 an-node02 corosync[12347]:   [TOTEM ] A processor failed, forming new configuration.
			Sep 15 16:08:19 an-node02 corosync[12347]:   [QUORUM] Members[1]: 2
			Sep 15 16:08:19 an-node02 kernel: dlm: closing connection to node 1
			Sep 15 16:08:19 an-node02 fenced[12403]: fencing node an-node01.alteeve.com
			Sep 15 16:08:33 an-node02 fenced[12403]: fence an-node01.alteeve.com success
			Sep 15 16:08:36 an-node02 rgmanager[2280]: Service vm:vm3 started
			Sep 16 13:35:36 an-node01 kernel: bonding: bond0: link status definitely down for interface eth3, disabling it
			Sep 16 13:35:36 an-node01 kernel: bonding: bond0: making interface eth0 the new active one.
			Sep 16 13:53:54 an-node01 kernel: bonding: bond0: link status definitely up for interface eth3.
			""";
	/** What two nodes of corosync 3 and Pacemaker 2.1 logged when their network was cut. */
	private static final String CUT_1 = """
			Dec 17 19:46:59 an-node01 corosync[72]:   [KNET  ] host: host: 2 has no active links
			Dec 17 19:47:00 an-node01 corosync[72]:   [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms), waiting 3600ms for consensus.
			Dec 17 19:47:04 an-node01 corosync[72]:   [QUORUM] Members[1]: 1
			Dec 17 19:47:04 an-node01 pacemaker-controld[91]:  notice: Node an-node02.alteeve.com state is now lost
			Dec 17 19:47:05 an-node01 pacemaker-fenced[87]:  notice: Requesting peer fencing (reboot) targeting an-node02.alteeve.com
			Dec 17 19:47:12 an-node01 pacemaker-fenced[87]:  notice: Operation 'reboot' targeting an-node02.alteeve.com by an-node01.alteeve.com for pacemaker-controld.91@an-node01.alteeve.com: OK (complete)
			Dec 17 19:47:14 an-node01 pacemaker-controld[91]:  notice: Result of start operation for vm3 on an-node01.alteeve.com: ok
			Dec 17 19:47:51 an-node01 pacemaker-controld[91]:  notice: Node an-node02.alteeve.com state is now member
			Dec 17 19:47:52 an-node01 pacemaker-controld[91]:  notice: Result of start operation for vm9 on an-node01.alteeve.com: ok
			""";
	private static final String CUT_2 = """
			Dec 17 19:46:58 an-node02 corosync[71]:   [KNET  ] host: host: 1 has no active links
			Dec 17 19:47:04 an-node02 pacemaker-controld[90]:  notice: Node an-node01.alteeve.com state is now lost
			Dec 17 19:47:05 an-node02 pacemaker-fenced[86]:  notice: Requesting peer fencing (reboot) targeting an-node01.alteeve.com
			""";

	private static LogTimeline timeline(String... logs) throws InterruptedException, IOException {
		try (LogIndex index = new LogIndex()) {
			for (String log : logs) {
				index.add("log", log);
			}
			index.await();
			LogTimeline timeline = LogTimeline.of(index.lines());
			for (LogEvent event : timeline.events()) {
				assertTrue(index.lines().isEvent(index.lines().indexOf(event.line())));
			}
			return timeline;
		}
	}

	private static List<String> texts(LogTimeline timeline) {
		return timeline.stories().stream().map(LogStory::text).toList();
	}

	/** In the words of Pacemaker 3.0.2. */
	@Test
	void nothingStartsWithoutFencingResources() throws Exception {
		assertEquals(List.of("no-fencing"), timeline("""
				Jan  2 05:36:00 node1 pacemaker-schedulerd[142]:  error: Resource start-up disabled since no fencing \
				resources have been defined. Either configure some or disable fencing with the fencing-enabled option.
				""").events().stream().map(event -> event.rule().id()).toList());
	}

	@Test
	void pacemakerFencesWhomAnAdministratorNames() throws Exception {
		assertEquals(List.of("Fencing of db2 began Mar 22 10:56:55 → fencing took 32 s"), texts(timeline("""
				Mar 22 10:56:55 db1 pacemaker-schedulerd[1739]:  warning: Scheduling Node db2 for STONITH
				Mar 22 10:57:27 db1 pacemaker-controld[1740]:  notice: Peer db2 was terminated (reboot) by db1 on behalf of pacemaker-controld.1740: OK
				""")));
	}

	@Test
	void drbdAsksForHelpWithASplitBrain() throws Exception {
		assertEquals(List.of("Split brain on drbd9 on db1 Jan 23 22:19:35"), texts(timeline("""
				Jan 23 22:19:35 db1 kernel: [25910.906273] block drbd9: helper command: /sbin/drbdadm split-brain minor-9
				Jan 23 22:19:35 db1 kernel: [25910.950821] block drbd9: helper command: /sbin/drbdadm split-brain minor-9 exit code 0 (0x0)
				""")));
	}

	@Test
	void aNodeIsLostFencedAndItsServicesMove() throws Exception {
		LogTimeline timeline = timeline(EL6);
		assertEquals(List.of("an-node01 lost Sep 15 16:08:17 → fencing took 14 s, 16 s after the loss → vm3 on an-node02 after 19 s",
				"eth3 of bond0 is down on an-node01 Sep 16 13:35:36 → bond0 now uses eth0 at once → eth3 of bond0 is up after 18 min"), texts(timeline));
		assertEquals(new LogEvent.Subject("bond", "bond0"), timeline.stories().get(1).about());
		assertTrue(timeline.stories().get(1).isOver());
	}

	@Test
	void bothSidesOfACutAreOneStoryEach() throws Exception {
		assertEquals(List.of("an-node02 lost Dec 17 19:47:00 → fencing took 7 s, 12 s after the loss "
				+ "→ vm3 on an-node01 after 14 s → back after 51 s",
				"an-node01 lost Dec 17 19:47:00 → not fenced, since an-node02 was fenced first"),
				texts(timeline(CUT_1, CUT_2)));
	}

	@Test
	void fencingThatFailsAndLoopsIsSaid() throws Exception {
		StringBuilder night = new StringBuilder();
		for (int i = 10; i < 14; i++) {
			night.append("Sep 15 03:%d:00 a corosync[1]: [TOTEM ] A processor failed, forming new configuration.\nSep 15 03:%d:05 a fenced[1]: fencing node b\nSep 15 03:%d:20 a fenced[1]: fence b success\n".formatted(i, i, i));
		}
		night.append("Sep 15 04:30:00 a fenced[1]: fencing node c\nSep 15 04:30:30 a fenced[1]: fence c failed\nSep 15 04:31:00 a fenced[1]: fence c failed\n");
		List<String> told = texts(timeline(night.toString()));
		assertEquals(5, told.size());
		assertEquals("b lost Sep 15 03:13:00, for the 4th time in an hour → fencing took 15 s, 20 s after the loss", told.get(3));
		assertEquals("Fencing of c began Sep 15 04:30:00 → fencing failed 2 times, last after 60 s", told.get(4));
		assertFalse(timeline(night.toString()).stories().get(4).isOver());
	}

	/** Both nodes say at once who is in the cluster; the second one's clock is ten minutes ahead. */
	@Test
	void clocksAreGuessed() throws Exception {
		String one = "";
		String two = "";
		for (String members : List.of("18 Members[2]: 1 2", "23 Members[1]: 1", "41 Members[2]: 1 2", "52 Members[3]: 1 2 3")) {
			one += "Dec 17 19:%s:05 one corosync[1]: [QUORUM] %s\n".formatted(members.substring(0, 2), members.substring(3));
			two += members.contains("[1]") ? "" : "Dec 17 %s:06 two.example.com corosync[1]: [QUORUM] %s\n".formatted(members.startsWith("52") ? "20:02" : "19:" + (Integer.parseInt(members.substring(0, 2)) + 10), members.substring(3));
		}
		assertEquals(Map.of("two", 601_000L), LogClocks.guess(timeline("Dec 17 19:00:00 three corosync[1]: [QUORUM] Members[1]: 3\n", one, two).events()));
		assertEquals(Map.of(), LogClocks.guess(timeline(CUT_1, CUT_2).events()));
	}

	@Test
	void theDesignsElementIsFound() {
		EffectiveCluster cluster = Designs.effective(Designs.tutorial());
		for (String about : List.of("node an-node01=an-node01", "node an-node02.alteeve.com=an-node02", "bond bond1=bond1", "drbd drbd1=r1", "drbd r2/0=r2", "filesystem an-clusterA:shared.0=lv_shared", "service vm:vm3=vm3")) {
			String[] words = about.split("[ =]");
			EObject element = EventElement.of(cluster, new LogEvent.Subject(words[0], words[1])).orElseThrow(() -> new AssertionError(about));
			assertTrue(String.valueOf(element.eGet(element.eClass().getEStructuralFeature("name"))).startsWith(words[2]), about + ": " + element);
		}
		assertTrue(EventElement.of(cluster, new LogEvent.Subject("node", "other")).isEmpty());
		assertTrue(EventElement.of(cluster, new LogEvent.Subject("drbd", "drbd9")).isEmpty());
	}

	@Test
	void aLostNodesFateIsItsFencingWhateverStartsBefore() throws Exception {
		assertEquals("fencing took 32 s", timeline("""
				Mar 22 10:56:55 db1 pacemaker-schedulerd[1739]:  warning: Scheduling Node db2 for STONITH
				Mar 22 10:56:57 db1 pacemaker-controld[1740]:  notice: Result of start operation for pdu on db1: ok
				Mar 22 10:57:27 db1 pacemaker-controld[1740]:  notice: Peer db2 was terminated (reboot) by db1 \
				on behalf of pacemaker-controld.1740: OK
				""").stories().getFirst().fate().text());
	}
}
