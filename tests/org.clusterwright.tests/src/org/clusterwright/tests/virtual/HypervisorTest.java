package org.clusterwright.tests.virtual;

import static org.clusterwright.tests.virtual.VirtualDesigns.changed;
import static org.clusterwright.tests.virtual.VirtualDesigns.design;
import static org.clusterwright.tests.virtual.VirtualDesigns.problems;
import static org.clusterwright.tests.virtual.VirtualDesigns.review;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class HypervisorTest {
	private static String fencedBy(String answers) {
		return review("net.lan.by=cloud-init " + answers).text();
	}

	private static Prediction failure(String design, String... parts) {
		EffectiveCluster cluster = Designs.effective(design);
		return WhatIf.of(cluster).failure(Stream.of(parts).map(p -> Parts.of(cluster).named(p).orElseThrow()).toList());
	}

	@Test
	void nodesOnOneHypervisorFailTogether() {
		assertEquals(Verdict.FAILOVER, failure(design("sbd"), "hv1").verdict());
		String together = design("sbd", "hv2", "HV1.example.com");
		assertEquals(List.of("nodes-on-one-hypervisor"), problems(together));
		assertEquals(Verdict.OUTAGE, failure(together, "hv1").verdict());
	}

	@Test
	void aDeadHypervisorCannotFenceItsNode() {
		for (String way : List.of("libvirt", "vmware", "proxmox")) {
			String alone = fencedBy("fencing=" + way);
			assertEquals(List.of("fenced-by-hypervisor-alone"), problems(alone), way);
			assertEquals(Verdict.FAILOVER, failure(alone, "node1/power").verdict(), way);
			assertEquals(Verdict.BLOCKED, failure(alone, "hv1").verdict(), way);
			assertEquals(Optional.of("sbd"),
					failure(fencedBy("hypervisor-only=sbd fencing=" + way), "hv1").fences().getFirst().method(), way);
		}
	}

	@Test
	void whatRunsOnAHypervisorFailsWithIt() {
		String vcenter = fencedBy("fencing=vmware vcenter-on=hv3");
		assertEquals(2, failure(vcenter, "hv3").unfenceable().size());
		assertTrue(problems(changed(vcenter, "vcenter@", "vcentre@")).contains("bad-value"));
		String qnetd = fencedBy("fencing=sbd qnetd=192.168.10.40");
		assertEquals(Verdict.FAILOVER, failure(qnetd, "hv1").verdict());
		String beside = changed(qnetd, "stack debian12", "stack debian12  hosted qnetd@hv1");
		assertEquals(List.of("qnetd-on-node-hypervisor"), problems(beside));
		assertEquals(Verdict.OUTAGE, failure(beside, "hv1").verdict());
	}

	@Test
	void libvirtFencesOnlyItsOwnGuests() {
		String wrong = changed(fencedBy("fencing=libvirt"), "call libvirt-hv1", "call libvirt-hv2");
		assertTrue(problems(wrong).contains("wrong-hypervisor"));
		assertEquals(Verdict.BLOCKED, failure(wrong, "node1").verdict());
	}

	@Test
	void sbdNeedsItsDisk() {
		assertEquals(Verdict.BLOCKED, failure(design("sbd"), "node1", "disk/by-id/virtio-sbd").verdict());
	}

	@Test
	void practiceHasADeviceForEveryWayThatItCanReach() throws PracticeException {
		for (String way : List.of("libvirt", "vmware", "proxmox", "sbd")) {
			assertEquals(List.of(),
					PracticePlan.of(Designs.LANGUAGE.validate(fencedBy("fencing=" + way))).unsimulated());
		}
		String unknown = fencedBy("fencing=vmware").replaceFirst("host vcenter .*", "");
		assertFalse(PracticePlan.of(Designs.LANGUAGE.validate(unknown)).unsimulated().isEmpty());
	}
}
