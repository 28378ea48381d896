package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.editing.facts.StorageFacts;
import org.clusterwright.dsl.ide.UsesByValue;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.AddressUses;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Removes or changes what uses an element through a parameter's value, and not through a reference. */
record NamedUses(Removal removal, Decisions decisions) {
	private static final Set<String> STORAGE = Set.of("drbd", "lvm", "fs", "clusterfs");

	/** Call it while the element is still in the design. */
	void follow(EObject element) {
		if (!(EcoreUtil.getRootContainer(element) instanceof Cluster cluster)) {
			return;
		}
		AddressUses.release(element);
		Set<TextValue> values = new LinkedHashSet<>(values(cluster, element));
		if (element instanceof DrbdResource resource) {
			starting(resource).forEach(this::takeStorage);
		} else if (element instanceof LogicalVolume) {
			UsesByValue.replicating(element).stream()
					.map(user -> EcoreUtil2.getContainerOfType(user, DrbdResource.class)).toList()
					.forEach(removal::take);
		}
		for (TextValue value : values) {
			if (value.eContainer() instanceof Setting setting && removal.stays(setting)
					&& EcoreUtil.isAncestor(cluster, setting)) {
				follow(element, setting, value);
			} else if (value.eContainer() instanceof CibPair && element instanceof DrbdResource) {
				Optional.ofNullable(EcoreUtil2.getContainerOfType(value, ResourceStatement.class))
						.ifPresent(removal::take);
			}
		}
	}

	/** The resources of services that start a DRBD resource by their own name. */
	static List<ServiceResource> starting(DrbdResource resource) {
		return EcoreUtil2.getAllContentsOfType(EcoreUtil.getRootContainer(resource), ServiceResource.class).stream()
				.filter(r -> "drbd".equals(r.getType()) && Objects.equals(r.getName(), resource.getName())
						&& Settings.find(r, "resource").isEmpty()).toList();
	}

	private static List<TextValue> values(Cluster cluster, EObject element) {
		return switch (element) {
			case DrbdResource resource -> with(element, cluster, null, Stacks.effective(cluster).replication()
					.resource(resource).stream().flatMap(r -> r.volumes().stream()).map(v -> v.device().value()));
			case VolumeGroup group -> UsesByValue.of(group);
			case Partition partition when partition.eContainer().eContainer() == cluster ->
				with(element, cluster, null, devices(cluster, partition));
			case Disk disk when disk.eContainer() == cluster -> UsesByValue.of(disk);
			case RaidArray array when array.eContainer() == cluster -> UsesByValue.of(array);
			case Node node -> Stream.concat(UsesByValue.of(node).stream(), tieBreakers(cluster, node)).toList();
			case VmService vm when vm.getGuest() != null -> UsesByValue.of(vm.getGuest());
			case Service service -> UsesByValue.of(service);
			case LogicalVolume volume -> UsesByValue.of(volume);
			case Host host -> UsesByValue.of(host);
			default -> List.of();
		};
	}

	private static Stream<String> devices(Cluster cluster, Partition partition) {
		return Stream.concat(
				StorageFacts.device(Stacks.effective(cluster), partition).map(Effective::value).stream(),
				Stream.ofNullable(partition.getNumber())
						.map(number -> "/dev/" + new DeviceReferences((Block) partition.eContainer()).device(number)));
	}

	private static Stream<TextValue> tieBreakers(Cluster cluster, Node node) {
		List<String> id = Stacks.effective(cluster).node(node).map(n -> String.valueOf(n.id().value())).stream()
				.toList();
		return Stream.of("tie-breaker", "auto-tie-breaker-node").flatMap(key -> texts(cluster, key, id));
	}

	private static List<TextValue> with(EObject element, Cluster cluster, String key, Stream<String> texts) {
		return Stream.concat(UsesByValue.of(element).stream(), texts(cluster, key, texts.toList())).toList();
	}

	/** @param key null for any */
	private static Stream<TextValue> texts(Cluster cluster, String key, List<String> texts) {
		return EcoreUtil2.getAllContentsOfType(cluster, TextValue.class).stream()
				.filter(value -> texts.contains(String.valueOf(value.getText()))
						&& value.eContainer() instanceof Setting s && (key == null || key.equals(s.getKey())));
	}

	private void follow(EObject element, Setting setting, TextValue value) {
		EObject user = setting.eContainer();
		boolean isStorage = !(element instanceof Node || element instanceof Service || element instanceof VmService);
		if (element instanceof Host) {
			decisions.note(ElementNames.of(user) + " still has " + setting.getKey() + " " + value.getText()
					+ ", which DNS must resolve now.");
		} else if (isStorage && user instanceof ServiceResource resource) {
			takeStorage(resource);
		} else if (isStorage && (user instanceof ResourceDefinition
				|| user instanceof FenceDevice && setting.getValues().size() == 1)) {
			removal.take(user);
		} else {
			removal.changes(user, " loses " + setting.getKey() + " " + value.getText());
			EcoreUtil.remove(setting.getValues().size() > 1 ? value : setting);
			if (setting.eContainer() == null && user instanceof Block block) {
				Parameters.unset(block, setting.getKey() + "-mode");
			}
		}
	}

	/** Takes storage that is gone out of a service, or the service with it. */
	void takeStorage(ServiceResource resource) {
		if (!removal.stays(resource)) {
			return;
		}
		if ("lvm".equals(resource.getType()) && resource.eContainer() instanceof ServiceResource parent
				&& "drbd".equals(parent.getType()) && parent.getStatements().size() == 1) {
			// The promotion served only this group.
			takeStorage(parent);
			return;
		}
		Service service = NewResources.service(resource);
		List<ServiceResource> layers = layers(resource);
		List<ServiceResource> others = EcoreUtil2.getAllContentsOfType(service, ServiceResource.class).stream()
				.filter(other -> !layers.contains(other)).toList();
		String name = "service " + service.getName();
		if (others.isEmpty() || decisions.agrees(name, "The " + name + " uses it, through " + resource.getType() + " "
				+ resource.getName() + ".", "Remove the service too", "Keep the service, without this storage",
				others.stream().noneMatch(other -> STORAGE.contains(other.getType())))) {
			removal.take(service);
		} else {
			keepNested(resource, layers);
			removal.take(resource);
		}
	}

	/** A resource with the volumes, file systems and exports that lie on it. */
	static List<ServiceResource> layers(ServiceResource resource) {
		List<ServiceResource> layers = new ArrayList<>(List.of(resource));
		Statements.all(resource, ServiceResource.class).stream()
				.filter(child -> StorageFirst.carries(resource, child.getType()))
				.forEach(child -> layers.addAll(layers(child)));
		Settings.text(resource, "mountpoint").ifPresent(point -> EcoreUtil2
				.getAllContentsOfType(resource, ServiceResource.class).stream()
				.filter(export -> Settings.text(export, "directory")
						.filter(path -> (path.value() + "/").startsWith(point.value() + "/")).isPresent())
				.forEach(layers::add));
		return layers;
	}

	/** Moves what is nested in a resource to its place, in the same order, except for {@code going}. */
	static void keepNested(ServiceResource resource, List<ServiceResource> going) {
		for (ServiceResource child : Statements.all(resource, ServiceResource.class).reversed()) {
			if (going.contains(child)) {
				keepNested(child, going);
			} else {
				EcoreUtil2.getAllContentsOfType(child, ServiceResource.class).stream().filter(going::contains)
						.forEach(inner -> {
							keepNested(inner, going);
							EcoreUtil.remove(inner);
						});
			}
		}
		Statements.all(resource, ServiceResource.class).reversed().stream().filter(child -> !going.contains(child))
				.forEach(ServiceEdits::unnest);
	}
}
