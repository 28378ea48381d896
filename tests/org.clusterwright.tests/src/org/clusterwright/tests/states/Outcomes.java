package org.clusterwright.tests.states;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import org.clusterwright.apply.state.Design;

/** What must be true when a command has ended, compared with the cluster before it. */
final class Outcomes {
	private final ModelCluster cluster;
	private final Checker checker;
	private final Order order;
	private final Set<String> served;
	private final List<Machine> inStandby;
	private final List<Machine> blank;
	private final Map<Machine, Integer> boots = new HashMap<>();
	private final List<Machine> homes;
	private boolean hadConsent;

	Outcomes(ModelCluster cluster, Order order) {
		this.cluster = cluster;
		this.order = order;
		checker = cluster.checker;
		served = checker.inService();
		homes = checker.hosts(ModelCluster.APP);
		inStandby = cluster.nodes.stream().filter(cluster::isInStandby).toList();
		blank = cluster.nodes.stream().filter(node -> cluster.drbd().filter(data -> data.on(node).isBlank).isPresent())
				.toList();
		cluster.nodes.forEach(node -> boots.put(node, node.boots));
	}

	private boolean restartsNodes() {
		return order.bringsDesign() || order.verb().matches("update|reboot|drill");
	}

	/** The outage that an interrupted command was allowed has happened, so its repetition does not ask again. */
	void keepConsent(Checker.Agreement first) {
		hadConsent = first.outage();
	}

	/** Consent to an outage during a restart is none to a cluster that stays down. */
	void servicesAreBack(Checker.Agreement agreed) {
		if (restartsNodes() || order.verb().matches("stop|standby|ban|move") && !agreed.outage() && !hadConsent) {
			served.stream().filter(id -> cluster.nodes.stream().allMatch(node -> node.configuration.contains(id)))
					.forEach(id -> checker.require(checker.inService().contains(id), id + " stays down"));
		}
	}

	/** After a job has given up before it stopped anything. */
	void noStandbyIsLeft() {
		if (!order.verb().equals("standby")) {
			checker.require(cluster.nodes.stream().filter(cluster::isInStandby).allMatch(inStandby::contains),
					"a node is left in standby");
		}
	}

	private void done(boolean holds, String otherwise) {
		checker.require(holds, "it reports success, but " + otherwise);
	}

	/** @param hasRun false if the product has found nothing to do */
	void successIsTrue(Operator operator, boolean hasRun) {
		List<Machine> targets = cluster.nodes.stream().filter(node -> order.node().isEmpty()
				? !operator.without.contains(node.name) : node.name.equals(order.node())).toList();
		Machine first = targets.getFirst();
		List<Machine> hosts = checker.hosts(ModelCluster.APP);
		switch (order.verb()) {
		case "stop" -> done(targets.stream().noneMatch(node -> node.runsPacemaker && cluster.hasQuorum(node)
				|| node.running.containsKey(ModelCluster.APP) && (hasRun || !operator.warnings.contains("still run"))
				|| node.runsCorosync && node.login == Machine.Login.WORKS), "the cluster still runs");
		case "start" -> areBack(targets.stream().filter(node -> node.isOn && node.login == Machine.Login.WORKS)
				.toList(), hasRun);
		case "update", "reboot" -> {
			done(targets.stream().allMatch(this::hasBooted), "a node has not rebooted");
			done(order.verb().equals("reboot") || targets.stream().allMatch(node -> node.updates > 0),
					"a node is not updated");
			areBack(targets, true);
		}
		case "drill" -> {
			boolean fences = !order.text().contains("--moves-only");
			// The node with the primary of the database is left out.
			done(targets.stream()
					.allMatch(node -> hasBooted(node) == (fences && !node.isPromoted(ModelCluster.REPLICA))),
					"a node is not fenced as it should be");
			done(hosts.equals(homes) || operator.warnings.contains("will not end on"), "the service is not back");
			isSet("cli-prefer-drill", false);
			areBack(targets, true);
		}
		case "apply", "rollback" -> isApplied(targets, operator.warnings.contains("Not checked: the disks"));
		case "fence", "crash" -> done(first.running.isEmpty(), "the node runs on");
		case "confirm-fenced" -> done(anyMember(node -> node != first && !node.unclean.containsKey(first)),
				"the node is unclean");
		case "standby" -> done(cluster.isInStandby(first), "the node is not in standby");
		case "unstandby" -> done(!cluster.isInStandby(first), "the node is in standby");
		case "move" -> done(hosts.contains(first), "the service is not there");
		case "restart" -> done(!hosts.isEmpty() || operator.agreement.outage(), "the service does not run");
		case "ban" -> {
			isSet("-on-" + first.uname, true);
			done(!hosts.contains(first) || !cluster.hasQuorum(first)
					|| first.configuration.contains("maintenance-mode"), "the service stays");
		}
		case "clear" -> isSet("\"cli-", false);
		case "enable", "disable" -> isSet("value=\"Stopped\"", order.verb().equals("disable"));
		case "maintenance-on", "maintenance-off" -> isSet("\"maintenance-mode\"", order.verb().endsWith("on"));
		case "cleanup" -> done(anyMember(node -> cluster.partition(node).stream()
				.allMatch(other -> other.failed.isEmpty())), "a failure is left");
		case "check-fencing" -> done(cluster.fenceDevicesWork || !hasRun, "fencing does not work");
		case "split-brain" -> done(!cluster.drbd().orElseThrow().peers(first).isEmpty(), "the copy is not connected");
		default -> throw new IllegalArgumentException(order.text());
		}
	}

	private boolean hasBooted(Machine node) {
		return node.boots > boots.get(node);
	}

	private boolean anyMember(Predicate<Machine> test) {
		return cluster.nodes.stream().filter(node -> node.runsPacemaker).anyMatch(test);
	}

	private void isSet(String words, boolean isWanted) {
		done(anyMember(node -> node.configuration.contains(words) == isWanted), "the CIB is not as asked");
	}

	private void isApplied(List<Machine> targets, boolean leavesDisks) {
		Design design = cluster.layout.design(order.change());
		for (Machine node : targets) {
			// The model applies no patch, and only that of LVM's filter ever changes.
			design.files(node.name).stream().filter(file -> !file.pathOnNode().equals("/etc/lvm/lvm.conf"))
					.forEach(file -> done(Layout.withSecrets(file.content().text())
							.equals(node.files.get(file.pathOnNode())), "a node lacks " + file.pathOnNode()));
			done(node.loadedCorosyncConf.equals(node.files.get(Machine.COROSYNC_CONF)), "corosync has old settings");
			done(node.loadedSbdFile.equals(node.sbdFile()), "sbd has old settings");
			done(node.hasLoadedFirewall || !order.change().equals("firewall"), "the firewall is old");
			done(node.configuration.contains("other.state") == order.change().equals("resource"), "the CIB is old");
			done(!blank.contains(node) || cluster.isInStandby(node) || order.text().contains("--skip") || leavesDisks
					|| cluster.drbd().orElseThrow().on(node).isCurrent, "a new disk is not filled yet");
			done(hasBooted(node) || !order.change().equals("nodes"), "a node has not rebooted");
		}
		areBack(targets, order.change().equals("nodes"));
	}

	private void areBack(List<Machine> targets, boolean withData) {
		for (Machine node : targets) {
			done(node.runsPacemaker && cluster.hasQuorum(node), "a node is not in the cluster");
			done(!cluster.isInStandby(node) || inStandby.contains(node), "a node is left in standby");
			for (ReplicatedData data : cluster.data) {
				boolean couldSync = withData && !cluster.isInStandby(node) && !checker.hosts(data.id).isEmpty()
						&& !node.configuration.contains("maintenance-mode");
				done(!couldSync || data.isUp(node) && data.on(node).isCurrent, "a copy of " + data.id + " is behind");
			}
		}
	}
}
