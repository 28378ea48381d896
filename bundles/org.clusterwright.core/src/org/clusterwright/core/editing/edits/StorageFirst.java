package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Places new storage so that it starts before the servers, exports and addresses of its service, and NFS before the addresses. Nothing else is moved. */
final class StorageFirst {
	/** From the bottom up. */
	private static final List<String> LAYERS = List.of("drbd", "lvm", "fs", "clusterfs");
	private static final Set<String> NFS = Set.of("nfsserver", "exportfs");
	/** These may provide the storage, as clvmd or an iSCSI login does. */
	private static final Set<String> PROVIDERS = Set.of("script", "agent");

	private StorageFirst() {
	}

	/** A file system or volume group that is added to a service belongs on the storage there that carries nothing yet. */
	static Block parent(Block chosen, String type) {
		return chosen instanceof Service service ? ServiceList.of(service).stream().filter(r -> carries(r, type)
				&& Statements.first(r, ServiceResource.class).isEmpty())
				.map(Block.class::cast).findFirst().orElse(chosen) : chosen;
	}

	static boolean carries(Block parent, String type) {
		return parent instanceof ServiceResource below && List.of("drbd", "lvm").contains(below.getType()) && LAYERS.indexOf(below.getType()) < LAYERS.indexOf(type);
	}

	/** Moves a resource that was just added ahead, no farther than it must. */
	static ServiceResource place(ServiceResource added) {
		Block parent = (Block) added.eContainer();
		if (LAYERS.contains(added.getType()) && serverBefore(added).isPresent()) {
			Statements.all(parent, ServiceResource.class).stream().filter(r -> r != added && leadsToServer(r)).findFirst().ifPresent(r -> moveBefore(added, r));
			// It gets its device from such a parent.
			if (!carries(parent, added.getType())) {
				serverBefore(added).ifPresent(server -> moveBefore(added, server));
			}
		}
		if (NFS.contains(added.getType())) {
			addressBefore(added).ifPresent(address -> moveBefore(added, address));
		}
		return added;
	}

	/** Clients get errors from an address that is up before the exports. An export still follows its server. */
	private static Optional<ServiceResource> addressBefore(ServiceResource added) {
		return ServiceList.of(NewResources.service(added)).stream().takeWhile(r -> r != added).toList().reversed()
				.stream()
				.takeWhile(r -> !NFS.contains(r.getType()) && !LAYERS.contains(r.getType()))
				.filter(r -> r.getType().equals("ip")).reduce((later, earlier) -> earlier);
	}

	private static Optional<ServiceResource> serverBefore(ServiceResource added) {
		return ServiceList.of(NewResources.service(added)).stream().takeWhile(r -> r != added)
				.filter(StorageFirst::isServer).findFirst();
	}

	private static boolean isServer(ServiceResource resource) {
		return !LAYERS.contains(resource.getType()) && !PROVIDERS.contains(resource.getType());
	}

	private static boolean leadsToServer(ServiceResource resource) {
		return isServer(resource) || Statements.all(resource, ServiceResource.class).stream().anyMatch(StorageFirst::leadsToServer);
	}

	/** Whether a new resource of this type has a place of its own. */
	static boolean places(String type) {
		return LAYERS.contains(type) || NFS.contains(type) || type.matches("nfsexport|nfsclient");
	}

	private static void moveBefore(ServiceResource resource, ServiceResource other) {
		EcoreUtil.remove(resource);
		Block block = (Block) other.eContainer();
		block.getStatements().add(block.getStatements().indexOf(other), resource);
	}
}
