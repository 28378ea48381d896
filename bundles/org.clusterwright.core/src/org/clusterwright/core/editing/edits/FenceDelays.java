package org.clusterwright.core.editing.edits;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.catalog.Silences;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** The delays that decide which of two nodes survives when each fences the other. */
record FenceDelays(Cluster cluster, Decisions decisions) {
	private static final Set<String> KEYS = Set.of("delay", "pcmk-delay-base", "pcmk-delay-max",
			"priority-fencing-delay");
	private static final String USUAL = "15s";

	/** The delays of the fence calls, fence devices and cluster properties within an element. */
	static List<EObject> in(EObject scope) {
		return EcoreUtil2.eAllContentsAsList(scope).stream().filter(FenceDelays::isDelay).toList();
	}

	private static boolean isDelay(EObject element) {
		String key = key(element).replace('_', '-');
		// A bridge has a delay too.
		return KEYS.contains(key) && (!key.equals("delay") || element.eContainer() instanceof FenceCall
				|| element.eContainer() instanceof FenceDevice);
	}

	private static String key(EObject element) {
		return String.valueOf(element instanceof Setting setting ? setting.getKey()
				: element instanceof Option option ? option.getKey() : "");
	}

	private static List<EObject> waiting(EObject scope) {
		return in(scope).stream().filter(delay -> !value(delay).matches("0+[a-z]*")).toList();
	}

	private static String value(EObject delay) {
		return String.join(", ", Parameters.texts(delay instanceof Setting setting ? setting.getValues()
				: ((Option) delay).getValues()));
	}

	void askToRemove() {
		List<String> places = waiting(cluster).stream()
				.map(delay -> key(delay) + " " + value(delay) + " (" + owner(delay) + ")").distinct().toList();
		if (!places.isEmpty() && decisions.agrees("delay", "Fencing waits, so that one of two nodes wins a split: "
				+ WordList.of(places) + ". With three nodes, the majority wins.",
				"Remove the delay: failover is that much faster", "Keep it", true)) {
			in(cluster).forEach(EcoreUtil::remove);
		}
	}

	private static String owner(EObject delay) {
		Node node = EcoreUtil2.getContainerOfType(delay, Node.class);
		return node == null ? ElementNames.of(delay.eContainer()) : node.getName();
	}

	void askForWinner() {
		List<Node> nodes = Statements.all(cluster, Node.class).stream()
				.filter(node -> firstCall(node).filter(FenceDelays::canWait).isPresent()).toList();
		boolean acceptsRace = Statements.section(cluster, Silences.SECTION)
				.flatMap(section -> Settings.find(section, Code.FENCE_RACE.id())).isPresent();
		if (waiting(cluster).isEmpty() && !acceptsRace) {
			decisions.pick("winner", "In a split, two nodes fence each other at once, unless one gets a head start.",
					nodes, node -> "Let " + node.getName() + " win: delay its fencing by " + USUAL, "No delay", false)
					.flatMap(FenceDelays::firstCall).ifPresent(call -> Parameters.set(call, "delay", USUAL));
		}
	}

	/** Runs a removal. If it takes the only delay with it, the node's next call gets that. */
	void keepThrough(Runnable removal) {
		Map<Node, String> before = new LinkedHashMap<>();
		Statements.all(cluster, Node.class).forEach(node -> firstCall(node).map(FenceDelays::waiting).orElse(List.of())
				.stream().filter(delay -> key(delay).equals("delay")).forEach(delay -> before.put(node, value(delay))));
		removal.run();
		if (waiting(cluster).isEmpty()) {
			before.forEach((node, time) -> firstCall(node).filter(FenceDelays::canWait).ifPresent(call -> {
				Parameters.set(call, "delay", time);
				decisions.changes("the fence delay of " + node.getName() + " moves to " + call.getDevice().getName());
			}));
		}
	}

	private static Optional<FenceCall> firstCall(Node node) {
		return Statements.first(node, FenceMethod.class).flatMap(method -> Statements.first(method, FenceCall.class));
	}

	private static boolean canWait(FenceCall call) {
		return call.getDevice() != null && Stacks.catalog(call).fenceAgents().of(call.getDevice().getAgent()).stream()
				.flatMap(agent -> agent.supportedParameters().stream()).anyMatch(p -> p.name().equals("delay"));
	}
}
