package org.clusterwright.apply.operate;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.clusterwright.apply.cib.FenceDevice;
import org.clusterwright.apply.cib.FenceQuery;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Node;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.fencing.FenceEffect;
import org.clusterwright.model.placement.FenceUsers;


/** Asks each fence device from each node that may use it. Nothing is switched. */
final class FenceDeviceCheck {
	private static final Duration PATIENCE = Duration.ofMinutes(3);

	private record Question(FenceQuery query, String node, boolean isFirst) {
	}

	private final ActionDraft draft;
	private final List<Question> questions = new ArrayList<>();
	private final List<String> unchecked = new ArrayList<>();

	FenceDeviceCheck(ActionDraft draft) {
		this.draft = draft;
	}

	void plan() throws IOException {
		ResourceList list = draft.list();
		List<Resource> found = devices(draft.request.subject().isEmpty() ? list.resources() : draft.subjects());
		if (found.isEmpty()) {
			throw new Refusal(RefusalCode.UNKNOWN_NAME,
					draft.request.subject().isEmpty() ? "The cluster has no fence device to ask."
					: draft.request.subject() + " is not a fence device.");
		}
		if (!list.hasFencing()) {
			unchecked.add("Fencing is turned off (stonith-enabled=false), so no device is ever used.");
		}
		addAll(found, _ -> true, draft.speakers());
		if (draft.request.subject().isEmpty()) {
			addUnfencedNodes();
		}
		questions.forEach(question -> draft.questions
				.add(new ActionPlan.Step(question.node(), question.query().commands(question.isFirst()))));
		unchecked.forEach(questions.isEmpty() ? why -> draft.refusals.put(why, RefusalCode.FENCING)
				: draft.warnings::add);
		draft.effects.add("Each device must report the running nodes as on. Nothing is switched, so this does not "
				+ "show that a device switches the right machine.");
	}

	/** Asks a node's devices now, from the other nodes. Those that cannot be asked become warnings. */
	List<String> faultsFor(Node target) throws IOException {
		addAll(devices(draft.list().resources()), device -> !device.plugs(target.uname()).isEmpty(),
				draft.speakers().stream().filter(node -> !node.equals(target.name())).toList());
		draft.warnings.addAll(unchecked);
		unchecked.clear();
		return run(_ -> { }).problems();
	}

	private static List<Resource> devices(List<Resource> among) {
		return among.stream().flatMap(Resource::withMembers)
				.filter(r -> r.is(Mark.FENCE_DEVICE) && r.members().isEmpty()).toList();
	}

	private void addAll(List<Resource> found, Predicate<FenceDevice> isWanted, List<String> askers) throws Refusal {
		ResourceGraph cib = draft.cib().graph();
		FenceUsers allowed = new FenceUsers(cib);
		ResourceList list = draft.list();
		for (Resource resource : found) {
			List<String> users = askers.stream()
					.filter(node -> allowed.mayUse(list.node(node).map(Node::uname).orElse(node), resource.id()))
					.toList();
			Optional<FenceDevice> device = cib.fencing().device(resource.id()).map(FenceDevice::new);
			if (resource.is(Mark.DISABLED) || device.isEmpty()) {
				unchecked.add(resource.id() + " is disabled, so it is never used.");
			} else if (isWanted.test(device.get())) {
				add(device.get(), users, list);
			}
		}
	}

	/** Devices that all answer are no good news if none of them is for a node. */
	private void addUnfencedNodes() throws Refusal {
		ResourceGraph cib = draft.cib().graph();
		FenceUsers allowed = new FenceUsers(cib);
		List<Node> members = draft.design.nodeNames().stream().flatMap(name -> draft.before().node(name).stream())
				.toList();
		for (Node node : members.size() > 1 ? members : List.<Node>of()) {
			FenceEffect effect = cib.fencing().effect(node.uname(), allowed.ways(node.uname()));
			if (effect == FenceEffect.UNKNOWN) {
				draft.warnings.add("Not checked: whether the devices of " + node.name() + " really fence it.");
			} else if (effect == FenceEffect.PRETENDED
					|| effect == FenceEffect.NONE && !cib.fencing().waitsForWatchdog(node.uname())) {
				unchecked.add("No device would really fence " + node.name() + ".");
			}
		}
	}

	private void add(FenceDevice device, List<String> users, ResourceList list) {
		if (users.isEmpty()) {
			unchecked.add(device.id() + " cannot be checked: no node that may use it answers.");
		} else if (device.needsFencer()) {
			unchecked.add(device.id() + " cannot be checked: only Pacemaker can run its agent, or has its secret.");
		} else {
			FenceQuery query = new FenceQuery(device, device.printLiveOptions(),
					list.nodes().stream().filter(node -> node.isOnline() || draft.state.node(node.name()).isPresent())
							.map(Node::uname).toList(),
					list.nodes().stream().filter(Node::isOnline).map(Node::uname).toList());
			for (String node : users) {
				boolean isFirst = node.equals(users.getFirst());
				questions.add(new Question(query, node, isFirst));
			}
		}
	}

	/** One at a time, since many PDUs take only one login. */
	ActionResult run(Consumer<String> log) throws IOException {
		List<String> found = new ArrayList<>();
		List<String> problems = new ArrayList<>(unchecked);
		for (Question question : questions) {
			String node = question.node();
			log.accept("Asking " + question.query() + " from " + node);
			FenceQuery.Verdict verdict = question.query().ask(node, question.isFirst(),
					script -> draft.shells.of(node).run(script, PATIENCE, _ -> { }));
			(verdict.result() == FenceQuery.Result.FAILED ? problems : found).add(verdict.text() + ".");
		}
		return new ActionResult(found, problems, Optional.of(draft.list()), RefusalCode.FENCING, List.of(),
				Optional.empty());
	}
}
