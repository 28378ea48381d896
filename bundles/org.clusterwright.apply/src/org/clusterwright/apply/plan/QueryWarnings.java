package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.List;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/** Makes a warning of each line that a query prints, so that it is not lost in the log. */
record QueryWarnings(List<String> nodes, String query) implements Action {
	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		for (String node : nodes) {
			NodeShell.Result result = site.query(node, query);
			if (!result.isOk()) {
				throw new CommandFailure(node, result);
			}
			result.output().lines().filter(line -> !line.isBlank())
					.forEach(line -> site.warn("On " + node + ": " + line));
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("Read what it prints last. That says whether anything is left to you.");
	}
}
