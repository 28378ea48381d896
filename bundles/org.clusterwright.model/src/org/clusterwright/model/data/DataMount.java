package org.clusterwright.model.data;

/**
 * A file system that the cluster mounts.
 *
 * @param id       of the resource that mounts it; a volume's name where the nodes mount it at boot
 * @param point    without needless slashes
 * @param isShared whether several nodes have it mounted at once. Otherwise it fails over.
 */
public record DataMount(String id, String point, String device, boolean isShared) {
}
