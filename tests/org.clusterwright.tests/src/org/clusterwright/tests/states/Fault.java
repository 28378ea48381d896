package org.clusterwright.tests.states;

import java.util.List;

/** Something that has happened to a node or to the cluster. A state is a layout with a few of these, in order. */
enum Fault {
	/** A clone that runs only on this node; a database with a replica on each. The design knows neither. */
	CLONE, REPLICA,
	BROKEN_FENCING, DEAD_DEVICE, OLD_DESIGN,
	EXPIRED_BAN, BANNED, DISABLED, FAILED, WOULD_FAIL,
	SYNCING, OUTDATED, BLANK, SPLIT_BRAIN, LAGGING,
	STANDBY, MAINTENANCE, ONLY_COROSYNC, STOPPED, ALL_STOPPED, OFF, CRASHED, CUT_OFF,
	/** It is cut off, and so is the user with it. Unplugged, it has no link either. */
	ISOLATED, UNPLUGGED,
	SLOW, NO_LOGIN,
	STOPPED_MARK, HELD_MARK, STANDBY_MARK, OUT_MARK, REFILL_MARK,
	OLD_SYSTEM;

	boolean fits(Layout layout) {
		return switch (this) {
		case DEAD_DEVICE, OLD_DESIGN -> layout == Layout.DEVICE;
		case BROKEN_FENCING -> layout != Layout.SBD;
		case SYNCING, OUTDATED, BLANK, SPLIT_BRAIN, REFILL_MARK -> layout.hasDrbd();
		case OLD_SYSTEM -> layout.isPair();
		default -> true;
		};
	}

	void strike(ModelCluster cluster, Machine node) {
		String service = "crm_resource --resource " + cluster.layout.service();
		switch (this) {
		case CLONE -> addClone(cluster, node);
		case REPLICA -> addReplica(cluster, node);
		case BROKEN_FENCING -> cluster.fenceDevicesWork = false;
		case DEAD_DEVICE -> cluster.quorumDeviceWorks = false;
		case OLD_SYSTEM -> node.isOld = true;
		case OLD_DESIGN -> cluster.hasOldDesign = true;
		case EXPIRED_BAN -> {
			cluster.edit(node, service + " --ban --lifetime PT1M --node " + node.uname);
			cluster.configure(node, node.configuration.replace(PacemakerTools.FUTURE, PacemakerTools.PAST));
		}
		case BANNED -> {
			cluster.edit(node, service + " --clear --expired");
			cluster.edit(node, service + " --ban --node " + node.uname);
		}
		case DISABLED -> cluster.edit(node, service + " --meta --set-parameter target-role --parameter-value Stopped");
		case FAILED -> {
			node.running.remove(ModelCluster.APP);
			node.failed.add(ModelCluster.APP);
		}
		case WOULD_FAIL -> {
			if (!node.running.containsKey(ModelCluster.APP)) {
				node.broken.add(ModelCluster.APP);
			}
		}
		case SYNCING, OUTDATED, BLANK, SPLIT_BRAIN -> damage(cluster.drbd().orElseThrow(), node);
		case LAGGING -> damage(addReplica(cluster, node), node);
		case STANDBY -> cluster.edit(node, "crm_attribute --node " + node.uname + " --name standby --update on");
		case MAINTENANCE -> cluster.edit(node, "crm_attribute --name maintenance-mode --update true");
		case ONLY_COROSYNC -> node.isLeaving = node.runsPacemaker;
		case STOPPED -> stop(cluster, List.of(node));
		case ALL_STOPPED -> stop(cluster, cluster.nodes);
		case OFF, CRASHED -> {
			stop(cluster, this == OFF ? List.of(node) : List.of());
			cluster.reset(node);
			node.isOn = false;
		}
		case CUT_OFF, ISOLATED, UNPLUGGED -> {
			cluster.separate(node);
			node.isCutOff = true;
			node.hasLink = this != UNPLUGGED;
			cluster.nodes.stream().filter(other -> other != node && this != CUT_OFF)
					.forEach(other -> other.login = Machine.Login.SILENT);
		}
		case SLOW -> node.login = Machine.Login.SLOW;
		case NO_LOGIN -> node.login = Machine.Login.SILENT;
		case STOPPED_MARK -> cluster.nodes.forEach(each -> mark(each, "stopped"));
		case HELD_MARK -> cluster.nodes.forEach(each -> mark(each, "held"));
		case STANDBY_MARK -> mark(node, "standby");
		case OUT_MARK -> mark(node, "out");
		case REFILL_MARK -> mark(node, "drbd-refill-" + cluster.layout.service());
		}
		cluster.settle();
	}

	private static void mark(Machine node, String name) {
		node.files.put(Machine.STATE + "/marks/" + name, "");
	}

	private static void stop(ModelCluster cluster, List<Machine> nodes) {
		nodes.forEach(node -> node.isLeaving = node.runsPacemaker);
		cluster.settle();
		nodes.stream().filter(node -> !node.runsPacemaker).forEach(cluster::stopCorosync);
	}

	/** It spares the last current copy, and a primary that could not go on without its peer. */
	private void damage(ReplicatedData data, Machine node) {
		if (data.peers(node).stream().noneMatch(peer -> data.on(peer).isCurrent) || !data.on(node).isCurrent
				|| node.isPromoted(data.id) && this != BLANK && this != SYNCING) {
			return;
		}
		ReplicatedData.Copy copy = data.on(node);
		copy.isCurrent = false;
		copy.isBlank = this == BLANK;
		copy.hasDiverged = this == SPLIT_BRAIN && data.peers(node).stream().anyMatch(peer -> peer.isPromoted(data.id));
		copy.isStandAlone = this == OUTDATED || copy.hasDiverged;
		copy.disk = copy.isBlank ? ReplicatedData.DISKLESS : copy.hasDiverged ? copy.disk : ReplicatedData.OUTDATED;
	}

	private static void addClone(ModelCluster cluster, Machine node) {
		if (!node.configuration.contains(ModelCluster.CLONE)) {
			cluster.configure(node, node.configuration.replace("</resources>", """
					<clone id="cache-clone">
					<primitive id="cache" class="ocf" provider="heartbeat" type="Dummy"/>
					</clone>
					</resources>""").replace("<constraints>\n", "<constraints>\n" + Texts.lines(cluster.nodes.stream()
					.filter(other -> other != node).map(other -> "<rsc_location id=\"cache-" + other
							+ "\" rsc=\"cache-clone\" node=\"" + other.uname + "\" score=\"-INFINITY\"/>"))));
		}
	}

	private static ReplicatedData addReplica(ModelCluster cluster, Machine node) {
		if (cluster.dataOf(ModelCluster.REPLICA).isEmpty()) {
			cluster.data.add(new ReplicatedData(cluster, ModelCluster.REPLICA));
			cluster.configure(node, node.configuration.replace("</resources>", """
					<clone id="ledger-clone">
					<meta_attributes id="ledger-meta">
					<nvpair id="ledger-promotable" name="promotable" value="true"/>
					</meta_attributes>
					<primitive id="ledger" class="ocf" provider="heartbeat" type="pgsql"/>
					</clone>
					</resources>"""));
			cluster.settle();
		}
		return cluster.dataOf(ModelCluster.REPLICA).orElseThrow();
	}
}
