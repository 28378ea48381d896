package org.clusterwright.formats.lvm;

import java.util.List;

import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Origin;

/** Where creating volumes under clvmd differs from creating them under lvmlockd. */
interface LockDaemon {
	/** Ends the script unless the groups can be seen and locked. */
	void require(StepScript script, List<EffectiveVolumeGroup> groups, Origin fixed);

	void createGroup(TracedWriter out, EffectiveVolumeGroup group, Origin fixed);

	void createVolume(TracedWriter out, EffectiveVolumeGroup group, EffectiveVolume volume, Origin fixed);
}
