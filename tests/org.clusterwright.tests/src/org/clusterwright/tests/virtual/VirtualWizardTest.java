package org.clusterwright.tests.virtual;

import static org.clusterwright.tests.virtual.VirtualDesigns.draft;
import static org.clusterwright.tests.virtual.VirtualDesigns.review;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.core.editing.start.SimilarDesign;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class VirtualWizardTest {
	private static List<String> remarks(String answers) {
		return review(answers).remarks().stream().map(NewDesignReview.Remark::withPath).toList();
	}

	@Test
	void eachStackOffersTheWaysThatItPackages() {
		for (StackName stack : PracticePlan.stacks()) {
			List<String> ways = draft("stack=" + stack).question("fencing").orElseThrow().choices().stream()
					.map(Question.Choice::value).toList();
			assertTrue(ways.containsAll(List.of("libvirt", "vmware", "sbd")), stack + " " + ways);
			assertEquals(!stack.toString().startsWith("el"), ways.contains("proxmox"), stack.toString());
			// The stacks take turns, since a review is slow. SBD is the fallback of each.
			String way = ways.get(PracticePlan.stacks().indexOf(stack) % (ways.size() - 1));
			assertEquals(List.of(),
					remarks("net.lan.by=cloud-init hypervisor-only=sbd fence-user=fence stack=" + stack
							+ " fencing=" + way));
		}
	}

	@Test
	void everyTemplateWorksOnVirtualMachines() {
		for (Template template : Template.values()) {
			List<String> remarks = remarks("fencing=sbd net.lan.by=other template=" + template.id());
			assertEquals(template == Template.CUSTOM ? List.of("systemd:app is unknown") : List.of(),
					remarks.stream().map(text -> text.replaceFirst(".*Not checked.* because ", "")).toList());
		}
		assertEquals(List.of(), remarks("fencing=sbd storage=san nic.lan1.name=ens3 nic.cluster1.name=ens4"));
		assertEquals(List.of(), remarks("nodes=1 net.lan.by=other"));
	}

	@Test
	void nothingIsAskedAboutHardware() {
		assertEquals(List.of(), draft("storage=san").questions().stream().map(Question::id)
				.filter(id -> id.matches(".*(bond|bmc|pdu|outlet|direct|management|vlan|wwid).*|net.*\\.on")).toList());
		assertTrue(draft("net.lan.by=dhcp").questions().stream().noneMatch(q -> q.topic() == Question.Topic.NICS));
		assertFalse(draft("fencing=vmware").questions().stream().map(Question::help).anyMatch(String::isBlank));
	}

	@Test
	void rootsPasswordInTheCibIsNotAcceptedByDefault() {
		assertFalse(review("fencing=libvirt").text().contains("cib-passwords"));
		assertTrue(review("fencing=libvirt passwords=accept").text().contains("cib-passwords"));
		assertTrue(review("fencing=libvirt fence-user=fence").text().contains("cib-passwords"));
	}

	@Test
	void libvirtNeedsToKnowTheHypervisor() {
		assertTrue(review("node.1.hypervisor=").hasErrors());
		assertFalse(review("node.1.hypervisor= fencing=proxmox").hasErrors());
		assertFalse(review("node.1.hypervisor=192.168.10.201").hasErrors());
	}

	@Test
	void aSimilarClusterUsesTheSameHypervisors() {
		NewDesignReview first = review("net.lan.by=cloud-init node.1.hypervisor=kvm7 hv.2.address=192.168.10.222");
		NewDesignReview second = NewDesignReview.of(new NewDesign(SimilarDesign.answers(first.design()).orElseThrow()),
				Designs.LANGUAGE, () -> false);
		assertFalse(second.hasErrors(), second.remarks().toString());
		assertTrue(Stream.of("host kvm8 192.168.10.222", "call libvirt-kvm7 plug node3", "configured-by cloud-init")
				.allMatch(second.text()::contains), second.text());
	}

	@Test
	void theRunbookSaysWhatToPrepareOnTheHypervisor() {
		String text = review("fencing=proxmox hypervisor-only=sbd net.lan.by=dhcp").text();
		String book = Manuals.runbook(Designs.effective(text), VirtualDesigns.plan(text), Optional.empty()).markdown()
				.replaceAll("\\s+", " ");
		for (String said : List.of("anti-affinity", "VM.PowerMgmt", "--watchdog model=i6300esb",
				"/dev/disk/by-id/virtio-sbd", "Reserve each node's address")) {
			assertTrue(book.contains(said), said);
		}
		for (String unsaid : List.of("BIOS settings", "/etc/network/interfaces", "Restart the network",
				"With libvirt")) {
			assertFalse(book.contains(unsaid), unsaid);
		}
	}
}
