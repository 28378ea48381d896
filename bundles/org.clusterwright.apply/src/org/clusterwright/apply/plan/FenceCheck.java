package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.List;
import org.clusterwright.apply.cib.FenceQuery;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/** Asks fence devices whether the running nodes are on. Nothing is switched. */
record FenceCheck(List<Query> queries) implements Action {
	/**
	 * @param nodes     those that ask
	 * @param isChanged whether the cluster has this device with other settings
	 */
	record Query(FenceQuery device, List<String> nodes, boolean isChanged) {
		Query changing(boolean changes) {
			return new Query(device, nodes, changes);
		}
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	/** Many PDUs take one login at a time, so the nodes ask in turn. */
	@Override
	public void perform(Site site) throws IOException {
		// A connection has room for ten commands.
		for (int first = 0; first < queries.size(); first += 8) {
			Shells.inParallel(queries.subList(first, Math.min(first + 8, queries.size())), query -> {
				for (String node : query.nodes()) {
					ask(site, query, node);
				}
				return query;
			});
		}
	}

	private static void ask(Site site, Query query, String node) throws IOException {
		boolean isFirst = node.equals(query.nodes().getFirst());
		FenceQuery.Verdict verdict = query.device().ask(node, isFirst, script -> site.query(node, script));
		if (verdict.result() == FenceQuery.Result.FAILED) {
			throw new Refusal(RefusalCode.FENCING, "the fence device " + verdict.text()
					+ (query.isChanged() ? ". It was asked with the settings and the password of this change, which "
							+ "differ from the cluster's. Only if it is broken with those too, use "
							: ". To go on while it is broken, use ")
					+ AdvisedOption.WITHOUT.with(query.device().toString()));
		}
		if (verdict.result() == FenceQuery.Result.UNKNOWN && isFirst) {
			site.warn("The fence device " + verdict.text() + ".");
		} else {
			site.log(verdict.text());
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.run(Action.on(queries.getFirst().nodes().subList(0, 1)), "crm_mon -1 --inactive");
		out.text("Every fence device must be started, without failures. Then run `clusterwright operate FILE "
				+ "check-fencing`, or check that this node's fence agents can ask for the other nodes' power state.");
	}
}
