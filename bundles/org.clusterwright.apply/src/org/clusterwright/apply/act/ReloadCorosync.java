package org.clusterwright.apply.act;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.List;

import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.guard.SbdTrustsQuorum;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.stack.pacemaker.Sbd;

/** Has the running corosync read new settings. sbd sees them at once. */
public record ReloadCorosync(Draft draft, List<String> members) {
	/** @param check the command that tries the new file */
	public void add(StepBuilder step, List<FileChange> files, String check) {
		step.requires(new NodesAreOnline(draft.unames(members), List.of()));
		Sbd.syncSeconds(draft.cluster()).map(sync -> new SbdTrustsQuorum(members, sync)).ifPresent(guard -> {
			step.requires(guard);
			draft.check(guard);
		});
		// One reload makes every node read its own copy, and its exit code says nothing about the others.
		List<String> first = members.subList(0, 1);
		step.run(Risk.NONE, first, check).install(files).reload(Risk.MEMBERSHIP, first, "corosync-cfgtool -R");
	}

	/** New votes count at once, while a quorum device gives its own only when its client has connected. */
	public void needAllVotes() {
		draft.members().stream().filter(name -> !members.contains(name)).forEach(name -> draft.refuse(
				RefusalCode.QUORUM_LOSS, "This changes how votes are counted, so the others may lose quorum without "
						+ name + ". First use " + operate("start", name) + "."));
	}
}
