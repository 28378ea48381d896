package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.formats.setup.CopyDiskStep;
import org.clusterwright.formats.setup.CopyFilesStep;

/**
 * Hands a node's record of a copy to the others, because a resume or a rollback may find the service on any of them.
 * copy-record.sh writes and explains it.
 *
 * @param point  a mount point, or the device that a disk is copied to
 * @param isDisk whether it is the latter
 */
record CopyRecord(String node, String point, boolean isDisk, List<String> others) implements Action {

	enum State {
		BEGUN, VERIFIED, IN_USE;

		String word() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}
	}

	@Override
	public void perform(Site site) throws IOException {
		NodeShell.Result record = site.query(node, call("record"));
		if (!record.isOk()) {
			throw new CommandFailure(node, record);
		}
		for (String other : others) {
			site.run(other, Scripts.print(record.output()) + " | " + call("keep-record"));
		}
	}

	private String call(String mode) {
		return isDisk ? CopyDiskStep.call(mode, point) : CopyFilesStep.call(mode, point);
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void describe(DocumentBuilder out) {
		// A procedure does all its work on one node.
	}
}
