package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.List;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/**
 * Hands the password for replication to new standbys, without logging it. They cannot derive it once corosync's key has
 * changed.
 *
 * @param show the command that prints it
 * @param save the command that reads it
 */
record PafPassword(String source, List<String> nodes, String show, String save) implements Action {
	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		NodeShell.Result shown = site.query(source, show);
		if (!shown.isOk()) {
			throw new Refusal(RefusalCode.FAILED,
					"the password for replication cannot be read on " + source + ": " + shown.errors().strip());
		}
		// There is none where replication was set up by hand.
		if (!shown.output().isBlank()) {
			for (String node : nodes) {
				site.run(node, Scripts.print(shown.output()) + " | " + save);
			}
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.run("Print the password for replication. " + Action.on(List.of(source)), show);
		out.run("Run this, and paste the password. " + Action.on(nodes), save);
	}
}
