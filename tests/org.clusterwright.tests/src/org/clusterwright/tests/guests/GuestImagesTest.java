package org.clusterwright.tests.guests;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.guests.ImageDesigns.ONE;
import static org.clusterwright.tests.guests.ImageDesigns.SEVERAL;
import static org.clusterwright.tests.guests.ImageDesigns.STATED;
import static org.clusterwright.tests.guests.ImageDesigns.STORE;
import static org.clusterwright.tests.guests.ImageDesigns.VM;
import static org.clusterwright.tests.guests.ImageDesigns.fixed;
import static org.clusterwright.tests.guests.ImageDesigns.problems;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.guests.ProvisionScripts;
import org.clusterwright.formats.guests.RunningGuestCheck;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Guests in image files on a file system that fails over. */
class GuestImagesTest {
	private static final List<String> BOTH = List.of("guest-image-migration", "storage-untied");

	@Test
	void anUntiedGuestGetsWarningsAndNoConstraint() {
		String untied = ONE.replace(VM, "vm vm1 in prefer_node1");
		assertEquals(BOTH, problems(untied));
		ResourceGraph cib = CibTree.graph(Designs.effective(untied));
		assertEquals(Optional.of("true"), cib.resource("vm1").orElseThrow().meta("allow-migrate"));
		assertTrue(cib.colocations().stream().noneMatch(tie -> tie.dependent().id().equals("vm1")));
		assertEquals(ONE.replaceAll("\\s+", " "), fixed(untied, "storage-untied").replaceAll("\\s+", " "));
		assertEquals(List.of(), problems(ONE));
	}

	@Test
	void twoGuestsCannotShareAnImage() {
		assertEquals(List.of("guest-volume-twice"), problems(ONE.replace(VM,
				VM + " guest vm2 { image 1GiB  image-name vm1  images-in " + STORE + " }")));
	}

	@Test
	void halfATieIsCompleted() {
		String migrating = ONE.replace("  migrate restart", "");
		assertEquals(List.of("guest-image-migration"), problems(migrating));
		assertEquals(ONE, fixed(migrating, "guest-image-migration"));
		String ordered = ONE.replace("runs-with", "depend");
		assertEquals(List.of(), problems(fixed(ordered, "storage-untied")));
	}

	@Test
	void aStatedGuestGetsTheSameWarnings() {
		String untied = ONE.replace(VM, STATED);
		assertEquals(BOTH, problems(untied));
		assertEquals(List.of(), problems(fixed(fixed(untied, "storage-untied"), "guest-image-migration")));
	}

	@Test
	void anImageThatCannotGoAlongIsUnshared() {
		assertEquals(List.of("guest-image-unshared"),
				problems(ONE.replace("images-in " + STORE, "images-in " + STORE + "0")));
		String onEl6 = Designs.cluster("node a id 1  node b id 2  guest g { image 1GiB  images-in /srv/g }  vm g\n"
				+ "service s { start fs f { device /dev/sdx  mountpoint /srv/g } }");
		assertTrue(problems(onEl6).contains("guest-image-unshared"));
	}

	@Test
	void selinuxLabelsTheDirectoriesOfTheImages() {
		List<String> labeled = BuildSteps.of(Designs.effective(SEVERAL)).all().stream()
				.flatMap(step -> step.commands().stream()).filter(command -> command.contains("virt_image_t"))
				.map(command -> command.replaceAll(".* '|\\(.*", "")).toList();
		assertEquals(List.of("/a", "/a/office", "/srv/b", "/srv/c", "/srv/d"), labeled);
	}

	/** The last rule that matches wins. */
	@Test
	void noLabelOfImagesCoversADatabase() {
		String design = SEVERAL.replaceFirst("mountpoint /srv/b .*?xfs", "$0  start pgsql db { pgdata /srv/b/db }");
		assertEquals(List.of(), BuildSteps.of(Designs.effective(design)).all().stream()
				.flatMap(step -> step.commands().stream()).filter(command -> command.contains("virt_image_t '/srv/b"))
				.toList());
	}

	@Test
	@StartsPrograms
	void noImageIsWrittenBelowAnEmptyMountPoint(@TempDir Path folder) {
		String script = new ProvisionScripts(RunningGuestCheck.CIBADMIN).generate(Designs.effective(ONE)).getFirst()
				.content().text().replace("[ -e ", "[ -n ");
		StagedNode node = new StagedNode(folder, "node1.example.com")
				.silent("qemu-img", "mkdir", "virt-install", "selinuxenabled", "restorecon").program("cibadmin", ":")
				.program("virsh", "[ $1 != dominfo ] && echo shut off ${3:+'(shutdown)'}")
				.program("mountpoint", "exit 1").program("head", "cat \"$CALLS\"");
		assertHas(node.run(script, "").output(), STORE + " is not mounted here");
		assertFalse(node.calls().contains("[" + STORE), node.calls());
		node.silent("mountpoint").run(script, "").assertOk();
		assertHas(node.calls(), "qemu-img [create]", "restorecon [" + STORE + "]\nvirt-install");
	}
}
