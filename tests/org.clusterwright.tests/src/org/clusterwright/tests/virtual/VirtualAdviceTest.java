package org.clusterwright.tests.virtual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.editing.migrate.Migration;
import org.clusterwright.core.editing.migrate.MigrationNote;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.assist.ParameterValues;
import org.clusterwright.dsl.ide.assist.Suggestion;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** What checks, documents and migrations say about virtual machines. */
class VirtualAdviceTest {
	private static final String LIBVIRT = VirtualDesigns.review("fencing=libvirt hypervisor-only=sbd").text();

	@Test
	void aMisspelledHypervisorIsReported() {
		assertFalse(VirtualDesigns.problems(LIBVIRT).contains("hypervisor-unknown"));
		for (String name : List.of("hv22", "vh2", "kvm")) {
			assertTrue(VirtualDesigns.problems(VirtualDesigns.changed(LIBVIRT, "hypervisor hv2", "hypervisor " + name))
					.contains("hypervisor-unknown"), name);
		}
		assertEquals(List.of(), VirtualDesigns.problems(VirtualDesigns.design("sbd", "hv1", "hv3")));
	}

	@Test
	void hypervisorsAreCompleted() {
		Cluster design = Designs.effective(LIBVIRT).design();
		Node node = Statements.all(design, Node.class).getLast();
		assertTrue(ParameterValues.of(design, node, "hypervisor").stream().map(Suggestion::text).toList()
				.containsAll(List.of("hv1", "hv2")));
	}

	@Test
	void sbdNeedsASharedDisk() {
		assertFalse(VirtualDesigns.problems(LIBVIRT).contains("wrong-block-device"));
		assertTrue(VirtualDesigns.problems(VirtualDesigns.changed(LIBVIRT, "shared yes", "shared no"))
				.contains("wrong-block-device"));
	}

	@Test
	void theDocumentsHaveNoHardware() {
		String text = LIBVIRT.replace("debian12", "ubuntu2404");
		EffectiveCluster cluster = Designs.effective(text);
		Plan plan = VirtualDesigns.plan(text);
		String runbook = Manuals.runbook(cluster, plan, Optional.empty()).markdown();
		assertEquals(List.of(), (runbook + Manuals.testPlan(cluster, plan).markdown()).lines()
				.filter(Pattern.compile("(?i)\\b(bmc|cable|outlet|pdu|unplug)").asPredicate()).toList());
		assertTrue(runbook.matches("(?s).*### [0-9.]+ Kernel modules[^#]*Check the DRBD module.*"));
	}

	private static Migration toEl10(String answers) {
		return Migration.of(Designs.LANGUAGE, VirtualDesigns.review(answers).design(), StackName.EL10);
	}

	@Test
	void aMigrationMustLeaveAWayToFence() {
		Migration alone = toEl10("fencing=proxmox");
		assertEquals(List.of("fence_pve"),
				alone.notes(MigrationNote.Kind.BLOCKER).stream().map(MigrationNote::topic).distinct().toList());
		assertEquals(List.of(), toEl10("fencing=proxmox hypervisor-only=sbd").notes(MigrationNote.Kind.BLOCKER));
		assertFalse(alone.steps().toString().matches(".*(disks back|remove each node's disks).*"));
	}

	@Test
	void postgresqlsLogFollowsItsVersion() {
		String design = VirtualDesigns.review("template=postgresql").text();
		assertTrue(VirtualDesigns.problems(VirtualDesigns.changed(design, "postgresql-15-", "postgresql-17-"))
				.contains("postgresql-version"));
	}
}
