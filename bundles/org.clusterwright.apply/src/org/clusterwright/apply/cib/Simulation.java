package org.clusterwright.apply.cib;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.model.text.DataLines;

/** Asks a node's own crm_simulate what the cluster would do with a CIB. */
public final class Simulation {
	/** @param after the CIB with the status that it has when the cluster is done */
	public record Outcome(List<ResourceChange> changes, CibElement after, ClusterMonitor monitor) {
		public Map<String, List<String>> running() {
			return monitor.running();
		}
	}

	/** @param round counts the transitions that the cluster needs to settle */
	private record Operation(String name, String node, int round) {
	}

	private record Run(List<CibElement> graphs, CibElement after, ClusterMonitor monitor) {
	}

	private final Shells shells;
	private final String node;
	private final UnaryOperator<String> serviceNames;

	/** @param serviceNames gives the service for the ID of a group, clone or other resource at the top */
	public Simulation(Shells shells, String node, UnaryOperator<String> serviceNames) {
		this.shells = shells;
		this.node = node;
		this.serviceNames = serviceNames;
	}

	/** @param events options of crm_simulate for what happens first, such as {@code --node-up NAME} */
	public Outcome of(CibElement cib, String... events) throws IOException {
		return of(cib, true, events);
	}

	private Run run(CibElement cib, String... events) throws IOException {
		Sections sections = new Sections();
		NodeShell.Result result = shells.query(node, sections.function() + Scripts.WORK_DIRECTORY
				+ Scripts.print(cib.xml()) + " > \"$work/input\"\nset -- " + Scripts.words(List.of(events)) + "\n"
				+ DataLines.text(Simulation.class, "simulate.sh")
				+ "\nsection monitor\nCIB_file=$work/input " + ClusterMonitor.COMMAND + "\n");
		Map<String, String> answers = sections.read(result.output());
		Optional<CibElement> after = CibElement.parse(answers.getOrDefault("after", ""));
		Optional<ClusterMonitor> monitor = ClusterMonitor.parse(answers.getOrDefault("monitor", ""));
		if (!result.isOk() || after.isEmpty() || monitor.isEmpty()) {
			throw new Refusal(RefusalCode.UNSEEN,
					"crm_simulate on " + node + " fails on this configuration, so its effects are unknown: "
					+ (result.isOk() ? "its result cannot be read." : result.lastWords()));
		}
		List<CibElement> graphs = new ArrayList<>();
		for (Map.Entry<String, String> answer : answers.entrySet()) {
			if (answer.getKey().startsWith("graph")) {
				graphs.add(CibElement.parse(answer.getValue()).orElseThrow(
						() -> new Refusal(RefusalCode.UNSEEN,
								"the result of crm_simulate on " + node + " cannot be read. Check that it "
								+ "works there, and that /dev/shm has room")));
			}
		}
		return new Run(graphs, after.get(), monitor.get());
	}

	private Outcome of(CibElement cib, boolean mayClear, String... events) throws IOException {
		Map<String, List<Operation>> operations = new LinkedHashMap<>();
		List<ResourceChange> changes = new ArrayList<>();
		CibElement cleared = cib.copy();
		boolean hasCleared = false;
		int round = 0;
		Run run = run(cib, events);
		for (CibElement graph : run.graphs()) {
			read(graph, round++, operations, changes);
			hasCleared |= clearFailures(graph, cleared);
		}
		if (MonitorAgents.follow(run.after(), id -> nodes(operations.getOrDefault(id, List.of()), "start|stop"),
				run.monitor().running())) {
			run = run(run.after());
			for (CibElement graph : run.graphs()) {
				read(graph, round++, operations, changes);
			}
		}
		if (hasCleared && mayClear) {
			Outcome later = of(cleared, false, events);
			Set<String> known = Set.copyOf(operations.keySet());
			// What happens before the failures are cleared still does.
			return new Outcome(Stream.concat(changes(cib, operations, changes).stream(), later.changes().stream()
					.filter(change -> change.kind() != ResourceChange.Kind.FENCE && !known.contains(change.resource())))
					.toList(), later.after(), later.monitor());
		}
		return new Outcome(changes(cib, operations, changes), run.after(), run.monitor());
	}

	/**
	 * Pacemaker clears the failures of a resource whose parameters change, and may then start it. crm_simulate only
	 * confirms that action, so this does what handle_failcount_op does in the controller.
	 *
	 * @return whether there was anything to clear
	 */
	private static boolean clearFailures(CibElement graph, CibElement cib) {
		List<CibElement> failures = new ArrayList<>();
		graph.all("action_set").flatMap(set -> set.children("crm_event"))
				.filter(event -> event.get("operation").equals("clear_failcount")).forEach(event -> {
					String id = Pattern.quote(event.get("operation_key")
							.replaceFirst("(:\\d+)?_clear_failcount_0$", ""));
					cib.section("status").children("node_state")
							.filter(state -> state.get("uname").equals(event.get("on_node")))
							.flatMap(state -> state.all().stream())
							.filter(entry -> entry.id().matches(id + "(:\\d+)?_last_failure_0")
									|| entry.get("name").matches("(fail-count|last-failure)-" + id + "(:\\d+)?(#.*)?"))
							.forEach(failures::add);
				});
		failures.forEach(CibElement::remove);
		return !failures.isEmpty();
	}

	private List<ResourceChange> changes(CibElement cib, Map<String, List<Operation>> operations,
			List<ResourceChange> fences) {
		List<ResourceChange> changes = new ArrayList<>(fences);
		Map<String, CibElement> resources = cib.configuration().byId();
		for (CibElement primitive : cib.configuration().all("primitive").toList()) {
			change(primitive.id(), primitive, operations.remove(primitive.id())).ifPresent(changes::add);
		}
		operations.forEach((id, done) -> change(id, resources.get(id), done).ifPresent(changes::add));
		return List.copyOf(changes);
	}

	private static void read(CibElement graph, int round, Map<String, List<Operation>> operations,
			List<ResourceChange> fences) {
		for (CibElement action : graph.all("action_set").flatMap(set -> set.children().stream()).toList()) {
			Operation operation = new Operation(action.get("operation"), action.get("on_node"), round);
			boolean isUnfencing = action.children("attributes").anyMatch(a -> a.get("CRM_meta_stonith_action")
					.equals("on"));
			if (action.tag().equals("rsc_op")) {
				action.children("primitive").forEach(primitive -> operations
						.computeIfAbsent(primitive.id().replaceFirst(":\\d+$", ""), _ -> new ArrayList<>())
						.add(operation));
			} else if (action.tag().equals("crm_event") && operation.name().equals("stonith") && !isUnfencing) {
				fences.add(new ResourceChange(ResourceChange.Kind.FENCE, operation.node(), operation.node(), false,
						List.of(), List.of()));
			}
		}
	}

	/** {@code resource} is null for one that has been deleted. */
	private Optional<ResourceChange> change(String id, CibElement resource, List<Operation> done) {
		if (done == null) {
			return Optional.empty();
		}
		List<String> from = nodes(done.stream().filter(operation -> !followsStart(operation, done)).toList(), "stop");
		List<String> to = nodes(done, "start");
		ResourceChange.Kind kind;
		if (!nodes(done, "migrate_to").isEmpty()) {
			kind = ResourceChange.Kind.MIGRATE;
			to = nodes(done, "migrate_from");
		} else if (!from.isEmpty()) {
			kind = to.isEmpty() ? ResourceChange.Kind.STOP
					: to.stream().anyMatch(from::contains) ? ResourceChange.Kind.RESTART : ResourceChange.Kind.MOVE;
		} else if (!nodes(done, "demote").isEmpty()) {
			kind = ResourceChange.Kind.DEMOTE;
			from = nodes(done, "demote");
		} else if (!to.isEmpty()) {
			kind = ResourceChange.Kind.START;
		} else {
			to = nodes(done, "promote|reload|reload-agent");
			kind = nodes(done, "promote").isEmpty() ? ResourceChange.Kind.RELOAD : ResourceChange.Kind.PROMOTE;
		}
		if (from.isEmpty() && to.isEmpty()) {
			return Optional.empty();
		}
		// Only fence devices are deleted while they run.
		boolean isFenceDevice = resource == null || resource.isFenceDevice();
		String service = resource == null ? id : serviceNames.apply(resource.topResource().id());
		return Optional.of(new ResourceChange(kind, id, service, isFenceDevice, from, to, nodes(done, "promote")));
	}

	/** A resource that moves, and then restarts there for new parameters, did not come from that node. */
	private static boolean followsStart(Operation operation, List<Operation> done) {
		List<Integer> starts = done.stream().filter(other -> other.name().equals("start")
				&& other.node().equals(operation.node())).map(Operation::round).toList();
		return !starts.isEmpty() && starts.getFirst() < operation.round() && starts.getLast() >= operation.round();
	}

	private static List<String> nodes(List<Operation> operations, String names) {
		return operations.stream().filter(o -> o.name().matches(names)).map(Operation::node).distinct().sorted()
				.toList();
	}
}
