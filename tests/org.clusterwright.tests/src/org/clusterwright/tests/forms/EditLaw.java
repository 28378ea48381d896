package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.clusterwright.core.editing.edits.ClusterEdits;
import org.clusterwright.core.editing.edits.FenceEdits;
import org.clusterwright.core.editing.edits.NetworkEdits;
import org.clusterwright.core.editing.edits.NodeEdits;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.edits.Reordering;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.core.editing.edits.VolumeEdits;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** An edit of one element leaves the values of all others as they were, and what is written says what was meant. */
public final class EditLaw {
	interface Add {
		EObject to(Cluster cluster, Optional<EObject> beside);
	}

	/** An edit of the element at a place of the model. */
	public record Edit(String title, String fragment, Consumer<EObject> change) {
	}

	private EditLaw() {
	}

	/**
	 * All that can be done to a design, but for what is meant to change a value: taking back a parameter or an address that was written, and moving a partition, whose
	 * place on the disk is its place among the others.
	 */
	public static List<Edit> edits(String text) {
		List<Edit> edits = new ArrayList<>();
		Cluster cluster = Designs.LANGUAGE.parse(text).root().orElseThrow();
		for (var all = cluster.eAllContents(); all.hasNext();) {
			EObject element = all.next();
			String title = ElementsInText.title(element);
			String fragment = cluster.eResource().getURIFragment(element);
			if (element.eContainingFeature().isMany()) {
				if (!(element instanceof Setting || element instanceof Option || element instanceof NodeAddress)) {
					edits.add(new Edit("remove " + title, fragment, Removal::remove));
				}
				if (!(element instanceof Partition)) {
					edits.add(new Edit("move up " + title, fragment, e -> Reordering.step(e, -1)));
				}
			}
			if (element instanceof Named named && named.getName() != null) {
				edits.add(new Edit("rename " + title, fragment, e -> FeatureProperty.name().write(e, "other")));
			}
			if (element.eContainer() == cluster) {
				adds().forEach((what, add) -> edits.add(new Edit("add " + what + " beside " + title, fragment, e -> add.to((Cluster) EcoreUtil.getRootContainer(e), Optional.of(e)))));
			}
		}
		return edits;
	}

	static Map<String, Add> adds() {
		Map<String, Add> adds = new LinkedHashMap<>();
		adds.put("node", NodeEdits::add);
		adds.put("DRBD resource", FreeDrbd::add);
		adds.put("volume", VolumeEdits::addVolume);
		adds.put("service", ServiceEdits::addService);
		adds.put("domain", ServiceEdits::addDomain);
		adds.put("host", NetworkEdits::addHost);
		adds.put("disk", StorageEdits::addDisk);
		adds.put("array", StorageEdits::addArray);
		adds.put("heuristic", ClusterEdits::addHeuristic);
		adds.put("fence device", (c, beside) -> FenceEdits.addDevice(c, "fence_ilo", beside));
		return adds;
	}

	/** Returns the text afterwards, and tells whose values are others then. */
	public static String check(String text, Edit edit, List<String> broken) {
		Map<EObject, Map<String, String>> before = new IdentityHashMap<>();
		List<Cluster> edited = new ArrayList<>();
		EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(text, c -> {
			before.putAll(values(c));
			edited.add(c);
			edit.change().accept(c.eResource().getEObject(edit.fragment()));
		});
		if (!(result instanceof EditResult.Edited made)) {
			return text;
		}
		Cluster cluster = edited.get(0);
		Map<EObject, Map<String, String>> after = values(cluster);
		before.forEach((element, values) -> values.forEach((what, value) -> {
			String now = after.getOrDefault(element, Map.of()).get(what);
			if (EcoreUtil.isAncestor(cluster, element) && now != null && !now.equals(value)) {
				broken.add(edit.title() + ": " + ElementsInText.title(element) + ": " + what + " was " + value + ", is " + now);
			}
		}));
		String written = Replacement.apply(text, made.replacements());
		Cluster read = Designs.LANGUAGE.parse(written).root().orElseThrow();
		assertEquals(after.values().stream().map(Object::toString).sorted().toList(), values(read).values().stream().map(Object::toString).sorted().toList(), edit.title() + "\n" + written);
		return written;
	}

	/** What machines know elements by, and where data lie. */
	private static Map<EObject, Map<String, String>> values(Cluster design) {
		EffectiveCluster cluster = Stacks.effective(design);
		Map<EObject, Map<String, String>> all = new IdentityHashMap<>();
		for (EffectiveNode node : cluster.nodes()) {
			put(all, node.design(), "id", node.id().value());
			for (EffectiveNetwork network : cluster.networks().all()) {
				cluster.networks().address(node, network).ifPresent(a -> put(all, node.design(), "address on " + network.name().value(), a.value()));
			}
			cluster.hardware().nics(node).forEach(n -> n.link().ifPresent(l -> put(all, n.design(), "link", l.value())));
		}
		cluster.networks().clusterNetwork().ifPresent(n -> put(all, design, "cluster network", n.subnet().map(Effective::value)));
		for (ReplicatedResource resource : cluster.replication().resources()) {
			put(all, resource.design(), "device", resource.volume().device().value());
			resource.hosts().stream().findFirst().ifPresent(first -> put(all, resource.design(), "hosts", resource.hosts().stream().map(h -> h.address().map(Effective::value) + ":" + h.port().value()).toList()));
		}
		cluster.partitions().common().partitioned().flatMap(d -> d.partitions().stream()).filter(PlannedPartition::isPlaced).forEach(p -> {
			put(all, p.design(), "start", p.start().get().value());
			put(all, p.design(), "sectors", p.sectors());
		});
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			GroupSpace.of(cluster, group).ifPresent(s -> group.volumes().forEach(v -> put(all, v.design(), "bytes", s.bytes(v.design()))));
		}
		for (EffectiveGuest guest : cluster.guests().all()) {
			put(all, guest.design(), "uuid", guest.uuid().value());
			guest.nics().forEach(n -> put(all, n.design(), "mac", n.mac().value()));
		}
		return all;
	}

	private static void put(Map<EObject, Map<String, String>> all, EObject element, String what, Object value) {
		all.computeIfAbsent(element, e -> new TreeMap<>()).put(what, String.valueOf(value));
	}
}
