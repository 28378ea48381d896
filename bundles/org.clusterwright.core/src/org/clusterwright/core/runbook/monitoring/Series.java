package org.clusterwright.core.runbook.monitoring;

import static org.clusterwright.core.runbook.monitoring.Quoting.string;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The time series of one cluster. Every node's exporter describes the whole cluster, so recording rules first merge
 * these views. The label {@code instance} is the name of the node that reports.
 */
record Series(String job) {
	/** The nodes whose view counts: those with quorum, or all that answer if none has it. */
	static final String REPORTING = "ha_cluster:reporting";
	/** By {@code node}: whether it is online in every view. */
	static final String ONLINE = "ha_cluster:online";
	/** By {@code node}, and again by {@code instance}: the nodes that an operator has put in standby. */
	static final String STANDBY = "ha_cluster:standby";
	/** By {@code resource}, {@code node} and {@code role}: what runs on an online node, and has not failed. */
	static final String RUNNING = "ha_cluster:running";
	static final String NODES = "ha_cluster_pacemaker_nodes";
	static final String RESOURCES = "ha_cluster_pacemaker_resources";
	static final String QUORATE = "ha_cluster_corosync_quorate";

	/** A selector; {@code matchers} are like {@code status="online"}. */
	String of(String metric, String... matchers) {
		return metric + "{job=" + string(job) + (matchers.length == 0 ? "" : "," + String.join(",", matchers)) + "}";
	}

	/** The part of an expression that comes from the nodes whose view counts. */
	String trusted(String expression) {
		return expression + " and on (instance) " + of(REPORTING);
	}

	/** A comparison of counts, which says nothing while no node reports. Another alert is for that. */
	String whileKnown(String comparison) {
		return comparison + " and on () " + of(REPORTING);
	}

	/** PromQL's own count has no value, rather than 0, for an empty vector. */
	static String count(String expression) {
		return "(count(" + expression + ") or vector(0))";
	}

	/** How many of these nodes are in standby. */
	String inStandby(Collection<String> nodes) {
		return count(of(STANDBY, "node=~" + Quoting.anyOf(nodes)));
	}

	String collected(String collector) {
		return of("ha_cluster_scrape_success", "collector=" + string(collector)) + " == 1";
	}

	/** The expressions by the names that they are recorded under. Each may use those before it. */
	SequencedMap<String, String> recordings() {
		String answering = "(" + collected("pacemaker") + ")";
		String quorate = "(" + answering + " and on (instance) " + of(QUORATE) + " == 1)";
		SequencedMap<String, String> rules = new LinkedHashMap<>();
		rules.put(REPORTING, "max by (job, instance) (" + quorate + " or (" + answering + " unless on () " + quorate
				+ "))");
		rules.put(ONLINE, "min by (job, node) (" + trusted(of(NODES, "status=\"online\"")) + ")");
		rules.put(STANDBY, "label_replace(max by (job, node) (" + trusted(of(NODES, "status=\"standby\"") + " == 1")
				+ "), \"instance\", \"$1\", \"node\", \"(.*)\")");
		// Until a lost node is fenced, Pacemaker lists its resources as active.
		rules.put(RUNNING, "max by (job, resource, node, role) (" + trusted(of(RESOURCES, "status=\"active\"")
				+ " == 1") + " unless on (instance, node) " + of(NODES, "status=\"online\"") + " == 0"
				+ " unless on (instance, node, resource) " + of(RESOURCES, "status=\"failed\"") + " == 1)");
		return rules;
	}
}
