package org.clusterwright.model.effective;

/**
 * The commands that the storage steps run or recommend, where stacks differ.
 *
 * @param lockManagerCheck a line of a step that ends it unless GFS2 can be mounted
 * @param partitionType sets the type of a partition, given the disk, number and type
 * @param guestDirectory holds the guests' files in a design without a shared file system
 * @param backingStep whether a step creates DRBD's backing volumes; otherwise the installer creates those in the system's group
 * @param lockName the most characters in a GFS2 file system's name
 * @param systemIds whether a group that only one service activates fails over without cluster locking by default
 */
public record StorageTools(String lockManagerCheck, String startDrbd, String stopService, String stopCluster, String partitionType, String mdadmConf, RaidDialect raid,
		DeviceNames.MapInfix mapInfix, String guestDirectory, int lockName, LibvirtDialect libvirt, boolean backingStep, boolean systemIds) {
}
