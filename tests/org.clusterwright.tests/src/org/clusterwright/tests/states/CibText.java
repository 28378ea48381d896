package org.clusterwright.tests.states;

import java.util.Map;
import java.util.TreeMap;

/** The CIB as a node has it. The same state always gives the same text. */
final class CibText {
	private CibText() {
	}

	/** Without empty sets of attributes, which mean nothing. */
	static String configurationOf(String cib) {
		return cib.substring(cib.indexOf("<configuration>"), cib.indexOf("</configuration>"))
				.replaceAll("(?m)^\\s+", "").replaceAll("<(instance|meta)_attributes id=\"[^\"]*\"/>\n", "")
				.replaceAll("(<node [^>]*\")>\n</node>", "$1/>") + "</configuration>\n";
	}

	static String whole(String attributes, String configuration, String status) {
		return "<cib crm_feature_set=\"3.16.1\" validate-with=\"none\" admin_epoch=\"0\" num_updates=\"0\" "
				+ attributes + ">\n" + configuration + "<status>\n" + status + "</status>\n</cib>\n";
	}

	static String stored(ModelCluster cluster, Machine node) {
		return whole(epoch(cluster, node), node.configuration, "");
	}

	static String live(ModelCluster cluster, Machine node) {
		return whole(epoch(cluster, node) + " have-quorum=\"" + (cluster.hasQuorum(node) ? 1 : 0) + "\" dc-uuid=\""
				+ cluster.partition(node).getFirst().id + "\"", node.configuration,
				Texts.lines(cluster.nodes.stream().map(other -> nodeState(cluster, node, other))));
	}

	private static String epoch(ModelCluster cluster, Machine node) {
		return "epoch=\"" + (9 - cluster.nodes.stream().filter(other -> other.epoch > node.epoch).count()) + "\"";
	}

	private static String nodeState(ModelCluster cluster, Machine viewer, Machine node) {
		String head = "<node_state id=\"" + node.id + "\" uname=\"" + node.uname + "\" in_ccm=\""
				+ cluster.members(viewer).contains(node) + "\" ";
		if (viewer.unseen.contains(node)) {
			return "";
		} else if (viewer.unclean.containsKey(node)) {
			return head + "crmd=\"offline\" join=\"down\" expected=\"member\">\n"
					+ history(viewer, node, viewer.unclean.get(node)) + "</node_state>";
		} else if (!cluster.partition(viewer).contains(node)) {
			return head + "crmd=\"offline\" join=\"down\" expected=\"down\"/>";
		}
		Map<String, String> attributes = new TreeMap<>();
		cluster.data.forEach(data -> data.score(node).ifPresent(score -> attributes.put("master-" + data.id, score)));
		// The pgsql agent keeps this beside its score. With several replicas, only this tells which one lags.
		cluster.dataOf(ModelCluster.REPLICA).filter(data -> cluster.nodes.size() > 2 && data.isUp(node))
				.ifPresent(data -> attributes.put(data.id + "-data-status", node.isPromoted(data.id) ? "LATEST"
						: data.on(node).isCurrent ? "STREAMING|SYNC" : "DISCONNECT"));
		node.failed.forEach(id -> attributes.put("fail-count-" + id + "#start_0",
				node.edited("fail-count", "INFINITY")));
		// For the scheduler, a node that shuts down is as good as in standby.
		if (node.isInStandbyUntilRestart || node.isLeaving) {
			attributes.put("standby", "on");
		}
		return head + "crmd=\"online\" join=\"member\" expected=\"member\">\n" + history(viewer, node, node.running)
				+ "<transient_attributes id=\"" + node.id + "\"><instance_attributes id=\"status-" + node.id + "\">\n"
				+ Texts.lines(attributes.keySet().stream().map(name -> "<nvpair id=\"status-" + node.id + "-"
						+ name.replace('#', '.') + "\" name=\"" + name + "\" value=\"" + attributes.get(name) + "\"/>"))
				+ "</instance_attributes></transient_attributes></node_state>";
	}

	private static String history(Machine viewer, Machine node, Map<String, Machine.Instance> running) {
		StringBuilder text = new StringBuilder("<lrm id=\"" + node.id + "\"><lrm_resources>\n");
		for (String head : Texts.all("<primitive ([^>]*\")", viewer.configuration)) {
			String id = Texts.first("id=\"([^\"]*)", head);
			Machine.Instance instance = running.get(id);
			text.append("<lrm_resource " + head + ">");
			if (node.failed.contains(id)) {
				text.append(operation(id, "start", 1, Integer.parseInt(node.edited("start-exit", "1")))
						+ " last-rc-change=\"1798454334\"/>");
			}
			// Each real start has a key of its own. To count them all would leave few texts that repeat.
			int number = id.equals(ModelClients.SERVER) ? node.serverStarts : 1;
			text.append(instance == null ? operation(id, "stop", 1, 0)
					: operation(id, instance.isPromoted() ? "promote" : "start", number, 0) + " op-digest=\""
							+ instance.digest() + "\"").append("/></lrm_resource>\n");
		}
		return text + "</lrm_resources></lrm>\n";
	}

	private static String operation(String id, String name, int transition, int exit) {
		String key = "1:" + transition + ":0:6d6047e6-fcdb-4081-bd67-d652b16fadf5";
		return "<lrm_rsc_op id=\"" + id + (exit == 0 ? "_last_0" : "_last_failure_0") + "\" operation_key=\"" + id + "_"
				+ name + "_0\" operation=\"" + name + "\" crm_feature_set=\"3.16.1\" transition-key=\"" + key
				+ "\" transition-magic=\"0:" + exit + ";" + key + "\" call-id=\"" + (exit == 0 ? 2 : 1)
				+ "\" rc-code=\"" + exit + "\" op-status=\"0\" interval=\"0\"";
	}
}
