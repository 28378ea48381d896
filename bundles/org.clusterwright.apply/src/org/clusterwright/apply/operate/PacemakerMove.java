package org.clusterwright.apply.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.act.CibCommand;
import org.clusterwright.apply.act.EditCib;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.operate.ResourceList.Constraint;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Node;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.model.text.WordList;

/** Plans a move: a constraint that lasts until the cluster has settled. Pacemaker migrates what it can migrate. */
final class PacemakerMove {
	private final ActionDraft draft;
	private final ResourceList list;
	private final Resource resource;

	PacemakerMove(ActionDraft draft) throws Refusal {
		this.draft = draft;
		list = draft.list();
		resource = list.top(draft.subjects().getFirst());
	}

	void plan() throws IOException {
		draft.needQuorum();
		String name = resource.name();
		if (resource.is(Mark.CLONED) && !resource.is(Mark.PROMOTABLE) || resource.promoted().size() > 1) {
			throw new Refusal(RefusalCode.UNSUPPORTED,
					name + " is a clone that is active on several nodes at once, so it cannot be moved. "
					+ "To empty a node, put it in standby.");
		}
		if (resource.nodes().isEmpty()) {
			throw new Refusal(RefusalCode.NOT_IN_SERVICE,
					name + " is not running. " + (resource.is(Mark.DISABLED) ? "Enable it first."
					: draft.why(draft.cib(), resource, Optional.empty())));
		}
		List<Node> targets = draft.request.node().isEmpty()
				? list.nodes().stream().filter(node -> !resource.activeNodes().contains(node.name())).toList()
				: List.of(draft.node(draft.request.node()));
		if (targets.size() == 1 && resource.activeNodes().contains(targets.getFirst().name())) {
			draft.effects.add(name + " is on " + targets.getFirst().name() + " already.");
			return;
		}
		for (Node target : targets) {
			if (!resource.is(Mark.UNMANAGED) && target.isOnline() && !target.isInStandby()
					&& !replacesConstraint(target) && tryMove(target)) {
				return;
			}
		}
		if (!targets.isEmpty() && targets.stream().allMatch(this::hasStaleReplica)) {
			throw new Refusal(RefusalCode.STALE_COPY, name + " has no current replica on "
					+ WordList.of(targets.stream().map(Node::name).toList()) + "." + NodesAreOnline.SEE_STATUS);
		}
		throw new Refusal(RefusalCode.NO_TAKEOVER,
				name + " cannot be moved to " + (targets.size() == 1 ? targets.getFirst().name()
				: "another node") + ". " + draft.why(draft.cib(), resource,
						targets.stream().map(Node::uname).filter(_ -> targets.size() == 1).findFirst()));
	}

	/** crm_resource would overwrite an earlier move, and delete a ban from the target. Both are somebody's decision. */
	private boolean replacesConstraint(Node target) {
		return resource.constraints().stream().map(Constraint::id).anyMatch(id -> id.equals(constraint())
				|| id.equals(CibCommand.banId(resource.id(), target.uname())));
	}

	private boolean hasStaleReplica(Node target) {
		return target.isOnline() && !target.isInStandby() && resource.is(Mark.PROMOTABLE) && resource.withMembers()
				.anyMatch(member -> draft.state.replica(member.id(), target.uname()).isStale());
	}

	private String constraint() {
		return "cli-prefer-" + resource.id();
	}

	private boolean isOn(ResourceList after, Node target) {
		return after.resource(resource.id()).filter(r -> r.activeNodes().equals(List.of(target.name()))
				&& (r.state() == State.RUNNING || r.state() == resource.state())).isPresent();
	}

	private boolean tryMove(Node target) throws IOException {
		EditCib edit = draft.edit();
		ActionPrediction moved =
				ActionPrediction.of(draft, edit.runBriefly(CibCommand.move(draft.design.cluster(), resource.id(),
				target.uname(), resource.is(Mark.PROMOTABLE)), constraint()));
		if (!isOn(moved.after(), target)) {
			return false;
		}
		ActionPrediction released = moved.then(draft, edit.release());
		draft.request = new Request(Request.Kind.MOVE, resource.name(), target.name());
		moved.addTo(draft, "");
		released.addTo(draft, "Once the constraint is gone: ");
		draft.goals.put(resource.name() + " is on " + target.name(), now -> isOn(now, target));
		if (isOn(released.after(), target)) {
			draft.effects.add("The constraint is then deleted, and " + resource.name() + " stays on " + target.name()
					+ ".");
		} else if (resource.is(Mark.PROMOTABLE)) {
			draft.warnings.add("With the present promotion scores, " + resource.name() + " moves back once the "
					+ "constraint is gone. It stays on " + target.name() + " only if its agent changes them. "
					+ "Otherwise the move fails; use ban or standby to keep it away.");
		} else {
			List<String> last = new ArrayList<>();
			released.after().resource(resource.id()).ifPresent(r -> last.addAll(r.activeNodes()));
			draft.warnings.add(resource.name() + " will not stay on " + target.name() + ": once the constraint is "
					+ "gone, it " + (last.isEmpty() ? "stops" : "moves back to " + WordList.of(last))
					+ ". To keep it away, put that node in standby, or give it more stickiness in the design.");
		}
		// If the stop fails, the old node is fenced. The new one is still there to delete the constraint.
		String node = draft.speakers().contains(target.name()) ? target.name() : draft.speaker();
		edit.requireReadiness();
		edit.add(draft.step(), node, List.of());
		return true;
	}
}
