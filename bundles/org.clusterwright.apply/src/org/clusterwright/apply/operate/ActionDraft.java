package org.clusterwright.apply.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.job.JobPlanner;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.operate.ActionPlan.Step;
import org.clusterwright.apply.operate.ResourceList.Node;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.core.status.PlannedCluster;
import org.clusterwright.model.text.WordList;

/** An action while it is planned: what the nodes have answered, and what has been decided so far. */
final class ActionDraft {
	final Design design;
	final PlannedCluster planned;
	final ClusterState state;
	final Shells shells;
	final List<String> facts = new ArrayList<>();
	final List<Step> steps = new ArrayList<>();
	final List<ResourceChange> changes = new ArrayList<>();
	final List<String> effects = new ArrayList<>();
	final List<String> warnings = new ArrayList<>();
	final List<String> obstacles = new ArrayList<>();
	/** What must be true afterward, by the sentence that says so. */
	final Map<String, Predicate<ResourceList>> goals = new LinkedHashMap<>();
	Request request;
	boolean isOutage;
	/** Whether other services change only after the command has returned. */
	boolean hasFollowers;
	Optional<ResourceList> predicted = Optional.empty();
	Optional<JobPlanner.Result> job = Optional.empty();
	private final Map<String, ResourceList> lists = new LinkedHashMap<>();

	ActionDraft(Design design, ClusterState state, Shells shells, Request request) {
		this.design = design;
		this.state = state;
		this.shells = shells;
		this.request = request;
		planned = PlannedCluster.of(design.cluster());
		state.witnesses().forEach(node -> ResourceList.of(node.sections(), planned)
				.ifPresent(list -> lists.put(node.name(), list)));
	}

	/** The nodes where the cluster's manager answers, those with quorum first. */
	List<String> speakers() {
		return lists.keySet().stream().sorted(Comparator.comparing(node -> !lists.get(node).hasQuorum())).toList();
	}

	String speaker() throws Refusal {
		return speakers().stream().findFirst().orElseThrow(() -> new Refusal(planned.manager() + " does not answer on "
				+ WordList.of(answering()) + ". Start the cluster, or see what status says."));
	}

	List<String> answering() {
		return state.nodes().stream().map(NodeState::name).toList();
	}

	ResourceList list() throws Refusal {
		return lists.get(speaker());
	}

	/** As {@link #list}, once that is known to exist. */
	ResourceList before() {
		return lists.get(speakers().getFirst());
	}

	/** The live CIB. It holds passwords. */
	CibElement cib() throws Refusal {
		String speaker = speaker();
		return state.node(speaker).orElseThrow().cib().ifKnown()
				.orElseThrow(() -> new Refusal("The CIB on " + speaker + " cannot be read."));
	}

	Node node(String name) throws Refusal {
		ResourceList list = list();
		return list.node(name).orElseThrow(() -> new Refusal("The cluster has no node " + name + "; its nodes are "
				+ list.nodeNames() + "."));
	}

	/** What the request names. A service whose resources branch is several groups. */
	List<Resource> subjects() throws Refusal {
		ResourceList list = list();
		List<Resource> found = planned.services().stream().filter(s -> s.name().equals(request.subject()))
				.flatMap(service -> service.resources().stream()).flatMap(id -> list.resource(id).stream()).toList();
		if (!found.isEmpty()) {
			return found;
		}
		// Scripts for earlier releases call a clone after one of its instances.
		found = design.cluster().services().all().stream().filter(s -> s.name().value().equals(request.subject()))
				.flatMap(service -> design.cluster().stack().resourceIds(design.cluster(), service).stream())
				.flatMap(id -> list.resource(id).stream()).distinct().toList();
		if (!found.isEmpty() && list.resource(request.subject()).isEmpty()) {
			return found;
		}
		List<String> names = list.services().stream().map(Resource::name).toList();
		return List.of(list.resource(request.subject()).orElseThrow(() -> new Refusal(
				"The cluster has no service or resource " + request.subject()
						+ (names.isEmpty() || names.size() > 20 ? "." : "; it has " + WordList.of(names) + "."))));
	}

	/** On the command line, one word may name a node or a resource. */
	void resolveNode() throws Refusal {
		String word = request.subject();
		if (list().node(word).isPresent() && list().resource(word).isEmpty()
				&& planned.services().stream().noneMatch(service -> service.name().equals(word))) {
			request = new Request(request.kind(), "", word);
		}
	}

	void run(String node, List<String> commands) {
		if (!commands.isEmpty()) {
			steps.add(new Step(node, List.copyOf(commands), Optional.empty()));
		}
	}

	void goal(String sentence, String id, Predicate<Resource> test) {
		goals.put(sentence, list -> list.resource(id).filter(test).isPresent());
	}

	void needQuorum() throws IOException {
		if (!list().hasQuorum()) {
			throw new Refusal("No node that answers has quorum. Bring back the missing nodes first.");
		}
	}

	ActionPlan build() {
		return new ActionPlan(request, design.name(), List.copyOf(facts), List.copyOf(steps), List.copyOf(changes),
				List.copyOf(effects), List.copyOf(warnings), List.copyOf(obstacles), isOutage, answering(),
				job.map(planned -> planned.proposal().plan()), job.filter(JobPlanner.Result::startsAlone).isPresent(),
				state.lock());
	}
}
