package org.clusterwright.apply.operate;

import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.apply.act.EditCib;
import org.clusterwright.apply.act.NodeOffConsent;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.operate.ActionPlan.Step;
import org.clusterwright.apply.operate.ResourceList.Node;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readers.ExplainedCib;

/** An action while it is planned: what the nodes have answered, and what has been decided so far. */
final class ActionDraft {
	final Design design;
	final PlannedCluster planned;
	final ClusterState state;
	final Shells shells;
	final List<String> facts = new ArrayList<>();
	/** Questions that are shown like commands, and change nothing. */
	final List<Step> questions = new ArrayList<>();
	final List<ResourceChange> changes = new ArrayList<>();
	/** Whether it only checks what the same action has left when it did not end well. */
	boolean isRecheck;
	final List<String> effects = new ArrayList<>();
	final List<String> warnings = new ArrayList<>();
	final Map<String, RefusalCode> refusals = new LinkedHashMap<>();
	/** What must be true afterward, by the sentence that says so. */
	final Map<String, Predicate<ResourceList>> goals = new LinkedHashMap<>();
	Request request;
	/** Whether other services change only after the command has returned. */
	boolean hasFollowers;
	Optional<ResourceList> predicted = Optional.empty();
	/** What is run, once it has been planned. */
	Optional<Proposal> proposal = Optional.empty();
	private Draft work;
	private PredictedCluster forecast;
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
		return speakers().stream().findFirst().orElseThrow(() -> new Refusal(RefusalCode.NOT_RUNNING,
				planned.manager() + " does not answer on "
				+ WordList.of(answering()) + ". Start the cluster, or see what status says."));
	}

	List<String> answering() {
		return state.nodes().stream().map(SurveyedNode::name).toList();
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
				.orElseThrow(() -> new Refusal(RefusalCode.UNSEEN, "The CIB on " + speaker + " cannot be read."));
	}

	/** Why a resource is not in service, or not on a node, in the words of "why". */
	String why(CibElement cib, Resource resource, Optional<String> node) {
		return ExplainedCib.read(cib.xml(), ZoneOffset.UTC, planned::called)
				.flatMap(explainer -> explainer.why(resource.id(), node)).map(Explanation::sentences).orElse("");
	}

	Node node(String name) throws Refusal {
		ResourceList list = list();
		return list.node(name).orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME,
				"The cluster has no node " + name + "; its nodes are "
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
		found = Stream.ofNullable(planned.clones().get(request.subject())).flatMap(id -> list.resource(id).stream())
				.toList();
		if (!found.isEmpty() && list.resource(request.subject()).isEmpty()) {
			return found;
		}
		List<String> names = list.services().stream().map(Resource::name).toList();
		return List.of(list.resource(request.subject()).orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME,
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

	/** Begins the planning of an action, which goes without the nodes that do not answer. */
	Draft begin() throws IOException {
		work = new Draft(Draft.Inputs.asFound(design.on(state), state.leavingOut(
				design.nodeNames().stream().filter(node -> state.node(node).isEmpty()).toList())));
		return work;
	}

	/** The only step of an action. */
	StepBuilder step() {
		return hasStep() ? work.lastStep() : work.step(StepKind.ACTION, request.title());
	}

	boolean hasStep() {
		return work.stepCount() > 0;
	}

	PredictedCluster forecast() throws Refusal {
		if (forecast == null) {
			cib();
			forecast = PredictedCluster.asFound(work, shells);
		}
		return forecast;
	}

	EditCib edit() throws Refusal {
		return new EditCib(forecast(), speaker());
	}

	/** Ends the planning of an action. */
	void propose() {
		proposal = Optional.of(Proposal.asFound(work, Optional.ofNullable(forecast).map(PredictedCluster::live)));
	}

	void goal(String sentence, String id, Predicate<Resource> test) {
		goals.put(sentence, list -> list.resource(id).filter(test).isPresent());
	}

	void needQuorum() throws IOException {
		if (!list().hasQuorum()) {
			throw new Refusal(RefusalCode.NOT_RUNNING,
					"No node that answers has quorum. Bring back the missing nodes first.");
		}
	}

	List<Action> actions() {
		return proposal.stream().flatMap(planned -> planned.plan().steps().stream())
				.flatMap(step -> step.actions().stream()).flatMap(action -> action.parts().stream()).toList();
	}

	ActionPlan build() {
		ChangePlan plan = proposal.map(Proposal::plan).orElse(new ChangePlan(design.name(), List.of()));
		List<Step> steps = new ArrayList<>(questions);
		actions().stream().filter(action -> !action.commandLines().isEmpty())
				.forEach(action -> action.nodes().forEach(node -> steps.add(new Step(node, action.commandLines()))));
		Map<String, RefusalCode> all = new LinkedHashMap<>(refusals);
		all.putAll(plan.refusals());
		// Scripts read destroysData also from the plan that only shows the copies.
		return new ActionPlan(request, design.name(), List.copyOf(facts), steps, List.copyOf(changes),
				List.copyOf(effects), Stream.concat(plan.warnings().stream(), warnings.stream()).toList(), all,
				plan.isOutage(), plan.destroysData() || request.kind() == Request.Kind.SPLIT_BRAIN, answering(),
				proposal.map(Proposal::plan).filter(_ -> request.kind().isJob()), NodeOffConsent.of(plan),
				state.lock());
	}
}
