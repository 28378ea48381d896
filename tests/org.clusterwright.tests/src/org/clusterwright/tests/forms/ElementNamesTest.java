package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A thing has the same name in trees, titles, dialogs and diagrams. */
class ElementNamesTest {
	private static final Set<EClass> WITHOUT_NAMES = Set.of(Literals.PARTITION, Literals.PHYSICAL_VOLUME,
			Literals.FENCE_CALL, Literals.GUEST_DISK, Literals.GUEST_NIC, Literals.DOMAIN_MEMBER, Literals.VM_SERVICE,
			Literals.ROUTE);
	private static final Set<Shape.Kind> NAMED_BOXES = Set.of(Shape.Kind.PARTITION, Shape.Kind.VOLUME,
			Shape.Kind.VOLUME_GROUP);

	static List<String> examples() throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("examples"))) {
			return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".cluster")).sorted()
					.toList();
		}
	}

	@ParameterizedTest
	@MethodSource("examples")
	void everyWayToCallAThingHasItsName(String example) {
		EffectiveCluster cluster = Designs.effective(Designs.read("examples/" + example));
		for (EObject element : EcoreUtil2.eAllContentsAsList(cluster.design())) {
			if (element instanceof Named named && named.getName() != null || WITHOUT_NAMES.contains(element.eClass())) {
				String name = ElementNames.name(element);
				assertFalse(name.matches("[0-9]*|.*[? ].*|null") && !(element instanceof Named), name);
				assertTrue(ElementNames.of(element).contains(name), ElementNames.of(element) + " is " + name);
				assertTrue(ElementNames.withNode(element).startsWith(name), name);
			}
		}
		for (Box box : StorageDiagram.of(cluster, DiagramOptions.ALL).scene().boxes()) {
			assertFalse(box.label().toString().contains("/by-part"), box.label()::toString);
			if (NAMED_BOXES.contains(box.kind()) && box.element().isPresent()) {
				String name = ElementNames.name(box.element().get());
				assertTrue(List.of(String.join(" ", box.label()).split("[ /]")).contains(name), box.label() + name);
			}
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			disk sdb size 1TB label gpt { stable-name data  partition 1 rest } | sdb1 | partition sdb1
			disk nvme0n1 size 1TB { partition 2 rest } | nvme0n1p2 | partition nvme0n1p2
			node a { disk sdb size 1TB { partition 1 rest } } | sdb1 | partition sdb1 of a
			""")
	void aPartitionIsCalledAsTheDesignRefersToIt(String body, String name, String title) {
		EffectiveCluster cluster = Designs.effective(Designs.cluster("stack el9\n" + body));
		Partition partition = EcoreUtil2.getAllContentsOfType(cluster.design(), Partition.class).getFirst();

		assertEquals(List.of(name, title), List.of(ElementNames.name(partition), ElementNames.of(partition)));
	}

	@Test
	void aStablePathIsCalledLikeItsPartition() {
		StorageLayout layout = Designs.effective(Designs.read("examples/nfs.cluster")).partitions().common();

		assertEquals("sdb1", ElementNames.device(layout, "/dev/disk/by-partlabel/data-1"));
	}
}
