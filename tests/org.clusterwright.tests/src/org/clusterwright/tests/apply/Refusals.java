package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.step.ChangePlan;
import org.junit.jupiter.api.function.Executable;

/**
 * A refused plan still has steps and notes, so a test of those could pass on a plan that never runs. Every helper that
 * makes a plan therefore returns it through {@code accepted}. A test that expects a refusal wraps the helper's call in
 * one of the other methods.
 */
final class Refusals {
	private static final class Refused extends AssertionError {
		private static final long serialVersionUID = 1L;

		private final transient Object plan;
		private final transient List<String> reasons;

		Refused(Object plan, List<String> reasons) {
			super("The plan is refused: " + reasons);
			this.plan = plan;
			this.reasons = reasons;
		}
	}

	private Refusals() {
	}

	static ChangePlan accepted(ChangePlan plan) {
		return accepted(plan, plan.obstacles());
	}

	static Proposal accepted(Proposal proposal) {
		return accepted(proposal, proposal.plan().obstacles());
	}

	static ActionPlan accepted(ActionPlan plan) {
		return accepted(plan, plan.obstacles());
	}

	private static <T> T accepted(T plan, List<String> reasons) {
		if (!reasons.isEmpty()) {
			throw new Refused(plan, reasons);
		}
		return plan;
	}

	static void assertRefused(Executable planning, String... words) {
		String reasons = refusal(planning);
		for (String expected : words) {
			assertTrue(reasons.contains(expected), () -> expected + " is not in " + reasons);
		}
	}

	/** The reasons, one on each line. */
	static String refusal(Executable planning) {
		return String.join("\n", obstacles(planning));
	}

	static List<String> obstacles(Executable planning) {
		return refused(planning).reasons;
	}

	static ChangePlan refusedPlan(Executable planning) {
		Object plan = refused(planning).plan;
		return plan instanceof Proposal proposal ? proposal.plan() : (ChangePlan) plan;
	}

	static Proposal refusedProposal(Executable planning) {
		return (Proposal) refused(planning).plan;
	}

	static ActionPlan refusedAction(Executable planning) {
		return (ActionPlan) refused(planning).plan;
	}

	private static Refused refused(Executable planning) {
		return assertThrows(Refused.class, planning, "The plan must be refused");
	}
}
