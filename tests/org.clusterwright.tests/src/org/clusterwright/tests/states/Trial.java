package org.clusterwright.tests.states;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;

/**
 * One order in one state. Its text has the state, the order and perhaps a disturbance, as in "two, standby node2 /
 * update / kill 7". After "meanwhile" comes a fault that strikes between the plan and its run. With "=> done"
 * at its end, the order must be carried out, and with "=> left" it is not given again after an interruption.
 */
final class Trial {
	private static final Map<String, String> CONSTRAINTS = Map.of(
			"fails-back", "<rsc_location id=\"b\" rsc=\"app\" node=\"node1.example.com\" score=\"INFINITY\"/>",
			"tied", "<rsc_colocation id=\"t\" rsc=\"files\" with-rsc=\"ledger-clone\" with-rsc-role=\"Promoted\" "
					+ "score=\"INFINITY\"/>",
			"prefers", "<rsc_location id=\"b\" rsc=\"app\" node=\"node1.example.com\" score=\"5000\"/>",
			"near", "<rsc_colocation id=\"n\" rsc=\"app\" with-rsc=\"ledger-clone\" with-rsc-role=\"Promoted\" "
					+ "score=\"50000\"/>",
			"primary-returns", "<rsc_location id=\"p\" rsc=\"ledger-clone\" role=\"Promoted\" "
					+ "node=\"node1.example.com\" score=\"5000\"/>",
			"drill-left", "<rsc_location id=\"cli-prefer-drill-app\" rsc=\"app\" node=\"node1.example.com\" "
					+ "score=\"-INFINITY\"/>");

	final String text;
	final Order order;
	final ModelCluster cluster;
	final Operator.Ending ending;
	final ModelShells shells;
	final boolean lacksNode;
	private final String[] state;
	private final Operator operator;
	private Outcomes outcomes;

	Trial(String text, PacemakerTools tools, Path home) {
		this.text = text;
		String[] parts = (text.replaceFirst(" => \\w+$", "") + " / none 0").split(" / ");
		state = parts[0].split(", ");
		cluster = build(parts[0], tools);
		cluster.trace.clear();
		cluster.nodes.forEach(node -> cluster.trace.add(node + " runs " + node.running.keySet()));
		lacksNode = !new Order("update --without").without(cluster).isEmpty();
		order = new Order(parts[1]);
		operator = new Operator(cluster, order, home);
		outcomes = new Outcomes(cluster, order);
		String[] disturbance = parts[2].split(" ", 2);
		boolean isLate = disturbance[0].equals("meanwhile");
		shells = isLate ? undisturbed() : new ModelShells(cluster,
				ModelShells.Interruption.valueOf(constant(disturbance[0])), Integer.parseInt(disturbance[1]));
		ending = operator.give(shells, () -> {
			if (isLate) {
				strike(cluster, disturbance[1]);
				outcomes = new Outcomes(cluster, order);
			}
		});
		cluster.checker.require(ending == Operator.Ending.DONE || !text.endsWith(" => done"), "it is not carried out");
		if (order.text().equals("apply unchanged") && operator.agreement != null && hasOnly(".*-mark.*")) {
			cluster.checker.require(!operator.agreement.outage(), "an old mark makes an outage of no change");
		}
		if (!shells.wasInterrupted || ending == Operator.Ending.DONE) {
			judge(ending);
			return;
		}
		int at = Integer.parseInt(disturbance[1]);
		if (disturbance[0].equals("fail") && shells.changes.get(at - 1).contains("--wait")
				&& !shells.changes.toString().contains("systemctl")) {
			outcomes.noStandbyIsLeft();
		}
		if (disturbance[0].matches("fail|timeout") && hasOnly("on .*")
				&& shells.changes.toString().contains("44-copy-")) {
			shells.settle();
			cluster.checker.require(!cluster.checker.hosts(ModelCluster.APP).isEmpty(),
					"the service stays stopped after a failure");
		}
		if (!text.endsWith(" => left")) {
			resume();
		}
	}

	static String word(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	private static String constant(String word) {
		return word.toUpperCase(Locale.ROOT).replace('-', '_');
	}

	private boolean hasOnly(String faults) {
		return Stream.of(state).skip(1).allMatch(fault -> fault.matches(faults));
	}

	static ModelCluster build(String state, PacemakerTools tools) {
		ModelCluster cluster = new ModelCluster(Layout.valueOf(constant(state.split(", ")[0])), tools);
		Stream.of(state.split(", ")).skip(1).forEach(fault -> strike(cluster, fault));
		return cluster;
	}

	/**
	 * @param fault its word and its node. Other forms change only the answers: NODES~HEADING~PATTERN~REPLACEMENT
	 *              edits one, and "cman STATE", "rhcs3" and "sbd-disk" add recorded ones. "pending PATH" is a file that
	 *              an interrupted apply has replaced. "on NODE" has everything run there, and "unmountable" has the
	 *              inner volume fail everywhere. "served" gives the service an address and a server. "failure ID NODE"
	 *              is a failed start in that node's history.
	 */
	static void strike(ModelCluster cluster, String fault) {
		String[] edit = fault.replace("\\n", "\n").split("~", -1);
		if (edit.length > 1) {
			cluster.nodes.stream().filter(node -> node.name.matches(edit[0])).forEach(node -> node.edits.merge(edit[1],
					answer -> Texts.match(edit[2], answer).replaceAll(edit[3]), Function::andThen));
			return;
		}
		String[] words = (fault + " node1").split(" ");
		if (words[0].equals("sbd-disk")) {
			cluster.nodes.forEach(node -> node.edits.put("sbd", _ -> Texts.first("(?s)===== sbd\n(.*?)=====",
					Designs.read("testdata/machines/recorded/survey/sbd/node1.txt"))));
			return;
		}
		if (CONSTRAINTS.containsKey(words[0]) || words[0].matches("fronted|served")) {
			Machine node = cluster.node(words[1]);
			cluster.configure(node, extended(node.configuration, words[0]));
			cluster.settle();
			return;
		}
		if (words[0].equals("failure")) {
			cluster.node(words[2]).failed.add(words[1]);
			cluster.settle();
			return;
		}
		if (words[0].equals("on")) {
			cluster.gatherOn(cluster.node(words[1]));
			return;
		}
		if (words[0].equals("unmountable")) {
			cluster.nodes.forEach(node -> node.failed.add("wal"));
			cluster.settle();
			return;
		}
		if (words[0].equals("pending")) {
			cluster.node(words[2]).files.put(Machine.STATE + "/active" + words[1], "");
			return;
		}
		if (words[0].equals("cman")) {
			Map.of("cman", "cman_tool-status", "cman-nodes", "cman_tool-nodes", "fence-domain", "fence_tool-ls")
					.forEach((heading, file) -> cluster.node(words[2]).edits.put(heading, _ -> ofTutorial(
							"rhcs3/states/" + words[1] + "/" + file + ".txt")));
			return;
		}
		if (words[0].equals("rhcs3")) {
			cluster.nodes.forEach(node -> answerAsRhcs3(cluster, node));
			return;
		}
		Fault.valueOf(constant(words[0])).strike(cluster, cluster.node(words[1]));
	}

	private static String extended(String configuration, String fault) {
		return switch (fault) {
			case "fronted" -> configuration.replace("</resources>", ModelClients.PROXY + "</resources>")
					.replace("</constraints>", ModelClients.PROXY_PLACE + "</constraints>");
			case "served" -> configuration.replaceFirst("</group>", ModelClients.RESOURCES + "</group>");
			default -> configuration.replace("</constraints>", CONSTRAINTS.get(fault) + "\n</constraints>");
		};
	}

	/** The designs are for Pacemaker, so cluster.conf is where they have their stack's configuration. */
	private static void answerAsRhcs3(ModelCluster cluster, Machine node) {
		strike(cluster, "cman healthy " + node.name);
		node.edits.put("clustat", _ -> ofTutorial("rhcs3/states/healthy/clustat-x.txt"));
		node.edits.put("file /etc/pacemaker/cib.xml",
				_ -> ofTutorial("clusterconf/tutorial/expected/all/etc/cluster/cluster.conf"));
	}

	private static String ofTutorial(String path) {
		return Designs.read("testdata/" + path).replace("an-node0", "node").replace("alteeve", "example");
	}

	private ModelShells undisturbed() {
		return new ModelShells(cluster, ModelShells.Interruption.NONE, 0);
	}

	/** What the plan has said, or why there was none. */
	List<String> outline() {
		return operator.outline;
	}

	/** Gives another order in the cluster as this one has left it. */
	Operator.Ending then(String next, Path home) {
		return then(next, home, ModelShells.Interruption.NONE, "");
	}

	/** @param words those of the script at which it is interrupted */
	Operator.Ending then(String next, Path home, ModelShells.Interruption interruption, String words) {
		Order second = new Order(next);
		Operator other = new Operator(cluster, second, home);
		Outcomes expected = new Outcomes(cluster, second);
		cluster.nodes.forEach(node -> node.files.remove(Machine.STATE + "/lock"));
		Operator.Ending end = other.give(new ModelShells(cluster, interruption,
				scripts -> scripts.getLast().contains(words)), () -> { });
		if (end == Operator.Ending.DONE) {
			expected.successIsTrue(other, true);
			expected.servicesAreBack(other.agreement);
		}
		return end;
	}

	private void resume() {
		outcomes.keepConsent(operator.agreement);
		cluster.nodes.forEach(node -> node.files.remove(Machine.STATE + "/lock"));
		Operator.Ending again = operator.give(undisturbed(), () -> { });
		if (again == Operator.Ending.REFUSED && cluster.pause() | cluster.pause()) {
			again = operator.give(undisturbed(), () -> { });
		}
		judge(again);
		cluster.checker.require(again == Operator.Ending.DONE || again == Operator.Ending.NOTHING_TO_DO
				|| !hasOnly(order.text().equals("apply upgrade") ? "old-system .*" : "replica.*|on .*"),
				"the same command does not finish the work on a healthy cluster");
	}

	private void judge(Operator.Ending end) {
		if (end == Operator.Ending.DONE || end == Operator.Ending.NOTHING_TO_DO) {
			outcomes.successIsTrue(operator, end == Operator.Ending.DONE);
		}
		if (end == Operator.Ending.DONE || end == Operator.Ending.FAILED) {
			// What comes back by itself does not stay down.
			while (cluster.pause()) {
				cluster.trace.add("a resync goes on");
			}
			outcomes.servicesAreBack(operator.agreement);
		}
	}
}
