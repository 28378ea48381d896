package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;

/**
 * What {@link FenceNode} is for Pacemaker. How the programs behave is from fence_node.c, fence_ack_manual and fenced's
 * recover.c of cluster 3.
 */
public final class CmanFencing {
	private static final String DOMAIN = "fence-domain";
	private static final String SEE_RUNBOOK = " See \"Fencing fails\" in the runbook.";
	private static final String FROZEN = "follow \"DRBD has frozen I/O\" in the runbook";
	/** fenced takes notice only between two attempts, each of which may wait for several dead devices. */
	private static final Duration PATIENCE = Duration.ofMinutes(5);

	private final Draft draft;
	private final String name;
	private final String uname;
	private final SurveyedNode speaker;
	private final List<String> here;
	/** The ID in the running cluster, which may not be the design's. */
	private final String id;

	public CmanFencing(Draft draft, String name) throws Refusal {
		this.draft = draft;
		this.name = name;
		uname = draft.uname(name);
		// Only the fenced that does the fencing has a current victim, and listens for a confirmation.
		speaker = others().filter(CmanFencing::canFence)
				.max(Comparator.comparing(node -> !victim(node).equals("0")))
				.orElseThrow(() -> new Refusal(RefusalCode.NOT_RUNNING,
						"No other node is known to have quorum and to be in the fence domain, "
						+ "so none would act on it." + SEE_RUNBOOK));
		here = List.of(speaker.name());
		id = find(speaker, "cman-nodes", "(\\d+) .* " + Pattern.quote(uname))
				.orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME,
						"cman on " + speaker.name() + " does not list " + uname + "."));
	}

	/** A node that is about to crash has answered too. */
	private Stream<SurveyedNode> others() {
		return draft.state().nodes().stream().filter(node -> !node.name().equals(name));
	}

	/** The first group of a pattern for a whole line. */
	private static Optional<String> find(SurveyedNode node, String heading, String line) {
		return node.answer(heading).ifKnown().flatMap(text -> Pattern.compile("(?m)^ *" + line + " *$").matcher(text)
				.results().findFirst()).map(match -> match.group(1));
	}

	/** Without quorum, "Activity blocked" follows the number. */
	private static boolean canFence(SurveyedNode node) {
		return find(node, "cman", "Quorum: (\\d+)").isPresent() && !victim(node).isEmpty();
	}

	private static String victim(SurveyedNode node) {
		return find(node, DOMAIN, "victim now +(\\d+)").orElse("");
	}

	private boolean isMemberFor(SurveyedNode node) {
		return find(node, "cman-nodes", id + " +([^X ]) .*").isPresent();
	}

	public void fence() {
		if (isMemberFor(speaker)) {
			draft.warn(name + " is a member, and loses its power abruptly, with all that runs there. The others stop "
					+ "too if they lack quorum without it. To do it gently, see \"Take a node out\" in the runbook.");
		}
		// A second -v would print the devices' passwords.
		draft.step(StepKind.FENCE, "Fence " + name).about(List.of(name)).outage()
				.run(Risk.MEMBERSHIP, here, "fence_node -v " + quote(uname));
		addFinalCheck();
	}

	public void confirm(Shells shells) throws Refusal {
		Precondition awaited = new IsAwaited();
		Optional<String> violation = awaited.violation(draft.state());
		if (violation.isPresent()) {
			throw new Refusal(RefusalCode.NODE_NOT_OFF, violation.get());
		}
		if (speaker.file(draft.cluster().stack().configuration().path()).orElse("")
				.matches("(?s).*override_path=\"(?!/var/run/cluster/fenced_override\").*")) {
			throw new Refusal(RefusalCode.UNSUPPORTED,
					"cluster.conf sets an override_path, where fence_ack_manual does not look. Cut the power "
					+ "of " + name + " first. Then write " + uname + " to that FIFO on " + speaker.name() + ".");
		}
		StepBuilder step = draft.step(StepKind.FENCE, "Tell the cluster that " + name + " is off").about(List.of(name));
		NodeOffConsent.requireOff(draft, shells, step, name, false);
		// It waits for fenced without end. Left behind, it would confirm some later fencing of a node that runs.
		step.requires(awaited).run(Risk.FENCING, here,
				"echo absolutely | timeout " + PATIENCE.toSeconds() + " fence_ack_manual " + quote(uname));
		addFinalCheck();
	}

	/** fence_ack_manual says "Done" whether or not fenced has accepted the name. */
	void addFinalCheck() {
		StepBuilder step = draft.step(StepKind.CHECK, "Check that recovery goes on");
		String lacks = "now=$(fence_tool ls) && echo \"$now\" | grep '^victim now' && ! echo \"$now\" | grep -E ";
		String what = "fenced is done with " + name;
		if (!List.of("0", id).contains(victim(speaker)) || find(speaker, DOMAIN, "victim count +([01])").isEmpty()) {
			draft.warn("Recovery also waits for the fencing of another node.");
			step.await(here, lacks + "'^victim now +" + id + "$'", what, PATIENCE);
			return;
		}
		// A node stays among the members until its loss has been noticed and dealt with.
		step.await(here, lacks + "'^victim count +[1-9]|^members.* " + id + "( |$)'", what, PATIENCE);
		List<String> withDrbd = others()
				.filter(node -> node.answer("drbd").isUnknown() || !node.section("drbd").isBlank())
				.map(SurveyedNode::name).toList();
		if (!withDrbd.isEmpty()) {
			step.note("DRBD asks for fencing by itself. If it stays frozen, " + FROZEN + ".").await(withDrbd,
					"! grep -qs ' ds:.* s[-a-z]*$' /proc/drbd || { echo " + quote(FROZEN) + "; exit 1; }",
					"DRBD is not frozen", Duration.ofSeconds(30));
		}
	}

	private final class IsAwaited implements Precondition {
		@Override
		public RefusalCode code() {
			return RefusalCode.NODE_NOT_OFF;
		}

		@Override
		public String text() {
			return "fenced on " + speaker.name() + " waits for the fencing of " + name;
		}

		@Override
		public int looks() {
			return 1;
		}

		@Override
		public Optional<String> violation(ClusterState state) {
			if (state.nodes().stream().anyMatch(CmanFencing.this::isMemberFor)) {
				return Optional.of(name + " is not off: it is a member of the cluster.");
			}
			boolean isAwaited = state.node(speaker.name()).filter(node -> canFence(node) && victim(node).equals(id)
					&& find(node, "cman-nodes", id + " +(X) .*").isPresent()).isPresent();
			return isAwaited ? Optional.empty() : Optional.of("fenced is not waiting for " + name + " on any node that "
					+ "answers. It takes a confirmation only for the node that it is trying to fence." + SEE_RUNBOOK);
		}
	}
}
