package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;

/** What /etc/lvm/lvm.conf says that differs from the file of the distribution. */
public interface LvmConfiguration {
	/** A parameter by its path in lvm.conf: {@code devices/filter}. Numbers stand bare there, texts in double quotes, several values in brackets. */
	record Parameter(String path, boolean number, boolean list, Effective<List<String>> values) {
		public Parameter {
			values = values.map(List::copyOf);
		}
	}

	/** In a stable order: filter, locking, then what the design writes in its order. Empty where nothing needs to be set. */
	List<Parameter> parameters();

	/** What the file of one node says: the same as all others, but for the volumes that it may activate. */
	List<Parameter> parameters(EffectiveNode node);

	/** Whether a service moves the group from node to node. */
	boolean failsOver(EffectiveVolumeGroup group);

	/** Whether activating or deactivating a volume of the group on one node does so on all nodes. */
	boolean activatesEverywhere(EffectiveVolumeGroup group);

	/** Whether a tag and volume_list say which node owns the group. */
	boolean isTagged(EffectiveVolumeGroup group);

	/** activation/volume_list as the design has it, for all nodes. */
	Optional<Effective<List<String>>> volumeList();

	/** Whether it is known which groups a node needs at boot: written, or the design says what the system is on. A group that is missing there keeps the node from booting. */
	default boolean knowsLocalGroups() {
		return filterIsClosed() || volumeList().isPresent();
	}

	/** Whether a volume group is shared by the nodes. */
	boolean clustered();

	/** Whether lvmdevices(8) decides which devices LVM uses, instead of the filter. */
	boolean usesDevicesFile();

	/** The options of vgcreate that say how nodes share the group, each followed by a space. */
	String createOptions(EffectiveVolumeGroup group);

	/** The native path of a parameter of the section lvm, such as devices/filter for filter. */
	Optional<String> path(String key);

	/** devices/filter: what is written, else the devices that LVM needs. */
	Effective<List<String>> filter();

	/** Whether LVM may use only what the design names: the system is on nothing else, on any node. */
	boolean filterIsClosed();
}
