package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;

import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.SoftwareSteps;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What EL's own packages leave to the build. */
class ElBuildTest {
	private static final String CRB_ON_RHEL = "codeready-builder-for-rhel-10-x86_64-rpms";

	private static EffectiveCluster cluster(String example, String stack) {
		return Designs.effective(Designs.read("examples/" + example + ".cluster")
				.replaceFirst("stack \\w+", "stack " + stack));
	}

	private static String commands(EffectiveCluster cluster) {
		return String.join("\n", BuildSteps.of(cluster).all().stream().flatMap(step -> step.commands().stream())
				.toList());
	}

	@Test
	void el10GetsTheTypesOfDrbdBeforeAStepNamesThem() {
		EffectiveCluster cluster = cluster("nfs", "el10");
		List<Integer> places = List.of("--set-enabled highavailability crb\n", "--enable=" + CRB_ON_RHEL,
				" selinux-policy-targeted-extra", "drbd_t", "restorecon -Ri /usr/sbin/drbdadm", "drbd_exec_t").stream()
				.map(commands(cluster)::indexOf).toList();
		assertFalse(places.contains(-1), places.toString());
		assertEquals(places.stream().sorted().toList(), places);
		assertTrue(SoftwareSteps.addOnIds(cluster).containsAll(List.of("crb", CRB_ON_RHEL)));
	}

	@ParameterizedTest
	@CsvSource({ "nfs, el9", "haproxy, el10" })
	void nothingElseNeedsCrb(String example, String stack) {
		assertFalse(commands(cluster(example, stack)).matches("(?s).*(crb|codeready|targeted-extra).*"));
	}

	@Test
	void agentsHaveTheSameProgramsOnEl10UnlessItLacksThem() {
		assertTrue(Distribution.EL10.packagesFor("ocf:heartbeat:pgsqlms").contains("postgresql-contrib"));
		List<String> lacking = AgentCatalog.agents().stream().flatMap(agent -> Distribution.EL9.packagesFor(agent)
				.stream().filter(name -> !Distribution.EL10.packagesFor(agent).contains(name))).sorted().toList();
		assertEquals(List.of("dhcp-server", "redis"), lacking);
	}

	@ParameterizedTest
	@StartsPrograms
	@CsvSource({ "virtqemud.socket, 1", "virt*d.socket, 0", "libvirtd.socket, 0" })
	void libvirtNeedsTheSocketsOfAllItsDrivers(String active, int status, @TempDir Path folder) {
		BuildStep step = BuildSteps.of(cluster("guests", "el9")).find("libvirt-sockets").orElseThrow();
		assertTrue(step.commands().getFirst().matches("systemctl start .*virtstoraged.socket.*"));
		String systemctl = "for unit; do case $unit in " + active + ") exit 0 ;; esac; done; exit 3";
		assertEquals(status, new StagedNode(folder, "node1").program("systemctl", systemctl).run(step.test(), "")
				.exit());
	}

	@Test
	void aStatedGuestGetsThemToo() {
		assertTrue(commands(Designs.effective(Designs.cluster("stack el9  node a id 1  primitive vm "
				+ "ocf:heartbeat:VirtualDomain { params config=/etc/libvirt/qemu/vm.xml }"))).contains("virtstoraged"));
	}
}
