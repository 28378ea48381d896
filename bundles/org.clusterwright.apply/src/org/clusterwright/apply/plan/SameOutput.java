package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;

/**
 * Stops the apply unless a test succeeds with the same output on all of its nodes.
 *
 * @param advice sentences that say what to do
 */
record SameOutput(List<String> nodes, String test, String advice) implements Action {
	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		Map<String, List<String>> outputs = Shells.inParallel(nodes, node -> {
			NodeShell.Result result = site.query(node, test);
			if (!result.isOk()) {
				throw new Refusal(RefusalCode.NOT_READY, node + " is not ready. " + advice);
			}
			return result.output().lines().toList();
		});
		if (Set.copyOf(outputs.values()).size() > 1) {
			throw new Refusal(RefusalCode.NOT_READY, complaint(outputs) + " " + advice);
		}
	}

	static String complaint(Map<String, List<String>> outputs) {
		return outputs.entrySet().stream().filter(node -> !node.getValue().isEmpty())
				.map(node -> "on " + node.getKey() + ", " + String.join(" ", node.getValue()))
				.collect(Collectors.joining("; ", "The nodes must agree, but ", "."));
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("This must print the same on each node. Otherwise: "
				+ RichText.plain(ShellActions.forSite(advice)));
		out.run(Action.on(nodes), test);
	}
}
