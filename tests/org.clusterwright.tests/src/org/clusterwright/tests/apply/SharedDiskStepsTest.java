package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The order in which iSCSI disks and their reservations come and go. */
class SharedDiskStepsTest {
	private static final String BOOKS = Designs.read("testdata/machines/iscsi-postgresql.cluster");
	private static final String GROWN = Designs.read("testdata/machines/iscsi-postgresql-grown.cluster");

	private static ChangePlan plan(String earlier, String later) throws IOException {
		return Refusals.accepted(FollowedDisksTest.plan(earlier, later));
	}

	private static String byHand(String design) {
		return design.replaceFirst("(?s)iscsi san \\{.*?}", "").replace(" on san", "");
	}

	private static String commands(Step step) {
		return step.actions().stream().flatMap(action -> action.commandLines().stream()).toList().toString();
	}

	private static void assertOrder(ChangePlan plan, String... titles) {
		List<String> found = plan.steps().stream()
				.flatMap(step -> Stream.of(titles).filter(step.title()::startsWith)).toList();
		assertEquals(List.of(titles), found, plan.steps().stream().map(Step::title).toList().toString());
	}

	@Test
	void aNewLunIsFencedBeforeItHoldsData() throws IOException {
		ChangePlan plan = plan(BOOKS, GROWN);
		assertOrder(plan, "Connect the iSCSI disks", "Fence /dev/mapper/files too", "Read the new size",
				"Grow the group", "Create the ext4", "Change the cluster's resources");
		assertTrue(plan.steps().stream().noneMatch(step -> step.kind() == StepKind.RESTART_NODE));
	}

	@Test
	void aLunIsReleasedAfterItsServiceHasLeft() throws IOException {
		assertOrder(plan(GROWN, BOOKS.replace("size 1GiB", "size 2GiB")), "Change the cluster's resources",
				"Release the reservation on /dev/mapper/files");
	}

	@Test
	void aPortalComesAndGoesWithoutAReboot() throws IOException {
		ChangePlan plan = plan(BOOKS, BOOKS.replace("10.11.0.100", "10.11.0.101"));
		assertOrder(plan, "Connect the iSCSI disks", "Log out");
		assertTrue(plan.steps().stream().noneMatch(step -> step.kind() == StepKind.RESTART_NODE));
	}

	@Test
	void anotherLoginIsTriedOnEachNodeBeforeItReturns() throws IOException {
		assertEquals(List.of(true, true), plan(BOOKS, BOOKS.replace("username books", "username ledger")).steps()
				.stream().filter(step -> step.kind() == StepKind.RESTART_NODE)
				.map(step -> commands(step).contains("clusterwright-iscsi connect")).toList());
	}

	@Test
	void aNodeKeepsItsKey() {
		assertRefused(() -> plan(BOOKS, BOOKS.replace("call mpath delay", "call mpath key 7 delay")),
				"would change from 1 to 7");
	}

	@Test
	void aNodeThatWasConnectedByHandKeepsItsName() throws IOException {
		assertRefused(() -> plan(byHand(BOOKS), BOOKS), "would get a new iSCSI name");
		plan(byHand(BOOKS), BOOKS.replaceAll("id (\\d) \\{", "$0 initiator iqn.1993-08.org.debian:01:$1"));
	}

	@Test
	void aFirstListOfDisksIsWaitedFor() throws IOException {
		String named = Designs.read("testdata/machines/iscsi-gfs2.cluster").replaceAll("id (\\d) \\{",
				"$0 initiator iqn.1993-08.org.debian:01:$1");
		assertOrder(plan(byHand(named), named), "Fence /dev/mapper/data too");
		assertTrue(plan(named, byHand(named)).steps().stream().noneMatch(step -> step.title().startsWith("Release")));
	}
}
