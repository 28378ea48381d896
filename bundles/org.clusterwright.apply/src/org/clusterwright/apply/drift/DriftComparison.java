package org.clusterwright.apply.drift;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.plan.IdentityCheck;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.model.text.WordList;

/** Compares a design with what the nodes have answered. It asks them nothing more. */
final class DriftComparison {
	private final Draft draft;
	private final List<SurveyedNode> members;
	private final DriftFindings findings = new DriftFindings();
	private final FileDrift files;
	private final Optional<CibDrift> cib;

	/** @throws Refusal if a node is another machine, or in another cluster */
	DriftComparison(Draft.Inputs inputs) throws Refusal {
		this(inputs, true);
	}

	/** @param restores false to leave out the values that a plan with other changes leaves as they are */
	DriftComparison(Draft.Inputs inputs, boolean restores) throws Refusal {
		draft = draft(inputs, inputs.design());
		checkIdentity(inputs.state());
		members = draft.members().stream().map(draft::node).toList();
		inputs.state().unreachable().forEach((name, why) -> findings.unchecked(name + " does not answer: " + why));
		inputs.state().nodes().forEach(node -> node.unknowns().forEach((heading, reason) -> {
			if (!heading.equals("packages") || draft.design().manages(ManagedPart.PACKAGES)) {
				findings.unchecked("Not everything was compared: " + reason + ".");
			}
		}));
		for (String name : draft.newNodes()) {
			if (inputs.state().node(name).filter(node -> node.unknowns().isEmpty()).isPresent()) {
				findings.add(new Item(Kind.FILE, "node:" + name, name + " has not joined the cluster", "", false,
						Cause.UNKNOWN, "Apply sets it up."));
			}
		}
		String stack = draft.cluster().stack().name().toString();
		members.stream().filter(node -> !draft.isSimulated() && (draft.needsUpgrade(node.name())
				|| DebianUpgrade.leads(stack, node.stack().orElse("")))).forEach(node -> findings.add(new Item(
						Kind.RUNNING, "system:" + node.name(), node.name() + (draft.needsUpgrade(node.name())
								? " is not upgraded to Debian 13 yet" : " already runs Debian 13"), "", false,
						Cause.UNKNOWN, "With \"stack debian13\" in the design, use "
								+ AdvisedCommand.command("apply", "--upgrade") + ".")));
		new NodeDrift(draft, members, findings).find();
		files = new FileDrift(draft, members, findings);
		files.find();
		new RunningDrift(draft, members, findings).find();
		new BuildDrift(draft, members, findings).find();
		cib = compareCib(inputs, restores);
		noteApply(inputs.state());
	}

	/** A draft expects every node, so one that has not answered stands in it as a blank machine. */
	private static Draft draft(Draft.Inputs inputs, Design design) {
		ClusterState state = inputs.state();
		List<SurveyedNode> nodes = new ArrayList<>(state.nodes());
		design.nodeNames().stream().filter(name -> state.node(name).isEmpty())
				.forEach(name -> nodes.add(new SurveyedNode(name, Map.of())));
		return new Draft(new Draft.Inputs(design, inputs.previous(),
				new ClusterState(nodes, state.unreachable(), state.without()), SecretSource.NONE, false, false));
	}

	private void checkIdentity(ClusterState state) throws Refusal {
		IdentityCheck check = new IdentityCheck(draft);
		for (EffectiveNode node : draft.cluster().nodes()) {
			Optional<SurveyedNode> answer = state.node(node.name().value());
			if (answer.isPresent() && !check.isRightMachine(node, answer.get())) {
				throw new Refusal(RefusalCode.WRONG_MACHINE, draft.build(List.of()).obstacles().getFirst());
			}
			Optional<String> other = answer.flatMap(draft::clusterName)
					.filter(name -> !name.equals(draft.design().name()));
			if (other.isPresent()) {
				throw new Refusal(RefusalCode.WRONG_MACHINE,
						node.name().value() + " belongs to the cluster " + other.get() + ", not to "
						+ draft.design().name());
			}
		}
	}

	private Optional<CibDrift> compareCib(Draft.Inputs inputs, boolean restores) {
		if (!draft.design().software().hasCib() || !draft.design().manages(ManagedPart.RESOURCES)
				|| members.isEmpty()) {
			return Optional.empty();
		}
		if (draft.state().cib().isEmpty()) {
			findings.unchecked("No node has a CIB that can be read.");
			return Optional.empty();
		}
		if (draft.state().speaker().isEmpty()) {
			findings.unchecked("Pacemaker answers on no node, so the CIB on their disks was compared.");
		}
		CibDrift drift = new CibDrift(draft, inputs.previous()
				.map(previous -> previous == inputs.design() ? draft : draft(inputs, previous)), restores);
		drift.find(findings);
		return Optional.of(drift);
	}

	private void noteApply(ClusterState state) throws Refusal {
		state.lastEntry().filter(entry -> !entry.isComplete()).ifPresent(entry -> findings.add(new Item(Kind.RUNNING,
				DriftFindings.APPLY, "Apply " + entry.number() + ", by " + entry.who() + ", has done "
				+ entry.stepsDone()
						+ " of " + entry.steps().size() + " steps (" + entry.outcome() + ")",
				"", false, Cause.UNKNOWN, "Other differences may come from it. Unless it still runs, apply again.")));
		if (findings.item(DriftFindings.APPLY).isEmpty() && !state.behind().isEmpty()) {
			findings.add(new Item(Kind.RUNNING, DriftFindings.APPLY, "The last apply went without "
					+ WordList.of(state.behind()), "", false, Cause.UNKNOWN,
					"Other differences may come from that. Apply again."));
		}
		state.lock().ifPresent(lock -> findings.add(new Item(Kind.HOLD, "lock", "An apply holds the lock", "", false,
				Cause.UNKNOWN, lock.sentence())));
	}

	Draft draft() {
		return draft;
	}

	/** The nodes of the design that have answered, and are in the cluster. */
	List<SurveyedNode> members() {
		return members;
	}

	DriftFindings findings() {
		return findings;
	}

	FileDrift files() {
		return files;
	}

	Optional<CibDrift> cib() {
		return cib;
	}
}
