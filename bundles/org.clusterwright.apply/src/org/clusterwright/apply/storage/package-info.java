/**
 * The steps that create, change, grow and take down storage. {@link StorageSteps} is what the planner calls.
 * <p>
 * Each node describes its storage with probe.sh ({@code NodeStorage}); for a change procedure, {@code DesignedStorage}
 * derives the same description from the old design. The layers then compare it with the design from the bottom up:
 * {@code DiskLayer}, {@code LvmLayer}, {@code DrbdLayer}, {@code FileSystemLayer}, {@code FirstData} and
 * {@code FirstGuests}.
 * <p>
 * A part counts as finished once Pacemaker manages it. Until then every plan repeats its set-up with the bundle's step
 * scripts, which skip what exists. From then on it is never started, mounted or stopped by hand.
 */
package org.clusterwright.apply.storage;
