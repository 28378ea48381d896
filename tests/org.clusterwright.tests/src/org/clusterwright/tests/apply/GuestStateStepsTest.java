package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No change leaves a guest without its UEFI variables and its TPM, or without the store that it needs to start. */
@StartsPrograms
class GuestStateStepsTest {
	private static final String STORE = "state-on resource vm1_state";
	private static final String STORED = Designs.read("testdata/machines/uefi.cluster");
	private static final String WITHOUT = STORED.replace(STORE, "").replace("tpm yes", "");
	private static final String MOVED = STORED.replace("minor 1  port 7790", "minor 2  port 7791")
			.replace("vm1_state", "other");

	@TempDir
	Path folder;

	private static List<String> order(ChangePlan plan) {
		return plan.steps().stream().filter(step -> step.kind() == StepKind.RESOURCES || step.title().contains("TPM"))
				.map(Step::title).map(title -> title.contains("TPM") ? title.split(" ")[0] : "load").distinct()
				.toList();
	}

	private static ChangePlan offline(String earlier, String later) throws IOException {
		return Refusals.accepted(FollowedDisksTest.plan(earlier, later));
	}

	private SimulatedCluster stopped(String design) throws IOException {
		SimulatedCluster cluster = new SimulatedCluster(design, folder);
		cluster.operate(cib -> cib.byId().get("vm1").setPair("meta_attributes", "target-role", "Stopped"));
		return cluster;
	}

	@Test
	void aRunningGuestIsToldOfItsStoreOnceThatIsInUse() throws IOException {
		ChangePlan plan = new SimulatedCluster(WITHOUT, folder).planWithoutStorage(STORED).plan();
		assertEquals(List.of("Set", "load", "Save"), order(plan));
	}

	@Test
	void aStoreIsGivenUpBeforeItsStorage() throws IOException {
		assertEquals(List.of("Stop", "load"),
				order(new SimulatedCluster(STORED, folder).planWithoutStorage(WITHOUT).plan()));
	}

	@Test
	void aStoppedGuestIsNotCalledSaved() throws IOException {
		assertHas(stopped(WITHOUT).planWithoutStorage(STORED).plan().warnings().toString(), "where it last ran");
	}

	@Test
	void aStoreThatReplacesAnotherIsCopiedWhileTheGuestIsStopped() throws IOException {
		ChangePlan plan = offline(STORED, MOVED);
		assertEquals(List.of("load"), order(plan));
		assertHas(plan.steps().stream().map(Step::title).toList().toString(), "Copy the disk /dev/drbd1 to /dev/drbd2",
				"Switch the disks of vm1");
		assertRefused(() -> offline(STORED, MOVED.replace("minor 2", "minor 1")), "would get the minor 1");
	}

	@Test
	void aGuestWithoutAServiceAlsoWaitsForItsStore() throws IOException {
		String vm = "vm vm1 in prefer_node1";
		List<Step> steps = offline(WITHOUT.replace(vm, ""), STORED.replace(vm, "")).steps();
		assertHas(steps.stream().filter(step -> step.title().startsWith("Save")).flatMap(step -> step.actions()
				.stream()).findFirst().orElseThrow().commandLines().toString(), " fill ", " /dev/drbd1");
	}

	@Test
	void whatAGuestLosesIsSaid() throws IOException {
		assertHas(offline(STORED, WITHOUT).warnings().toString(), "vm1 loses its TPM", "no longer follow it");
		assertEquals(List.of(), offline(STORED, STORED.replace("cpus 1", "cpus 2")).warnings().stream()
				.filter(warning -> warning.contains("TPM")).toList());
	}

	@Test
	void aGuestKeepsItsUuid() {
		String other = STORED.replace(STORE, STORE + "  uuid 00000000-0000-0000-0000-000000000001");
		assertRefused(() -> offline(STORED, other), "With another UUID");
		assertRefused(() -> offline(STORED, STORED.replaceAll("(guest|vm) vm1", "$1 win")), "With another UUID");
	}

	/** Earlier releases wrote that definition for the same design. */
	@Test
	void windows11GetsNoTpmWithoutAStore() {
		String windows = WITHOUT.replace("firmware uefi", "firmware uefi  os-variant win11");
		assertRefused(() -> new SimulatedCluster(windows.replace("win11", "win11  tpm no"), folder)
				.planWithoutStorage(windows), "It has no TPM yet");
	}
}
