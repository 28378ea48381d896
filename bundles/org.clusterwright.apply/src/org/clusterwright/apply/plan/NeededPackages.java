package org.clusterwright.apply.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;

/** Says which of a design's packages a node lacks, for a plan and for drift. */
public final class NeededPackages {

	/** Only some build steps need it, and it comes from a repository that is off by default. */
	private static final String DRBD_POLICY = "selinux-policy-targeted-extra";
	private static final List<String> STEPS_WITH_POLICY = List.of("selinux-drbd", "selinux-handlers");

	private NeededPackages() {
	}

	/** @param skipsSystem whether the build steps are left out */
	public static List<String> lacking(Design design, SurveyedNode node, boolean skipsSystem) {
		Set<String> installed = node.packages().ifKnown().orElse(Map.of()).keySet();
		return design.packages().stream().filter(name -> !installed.contains(name))
				.filter(name -> !name.equals(DRBD_POLICY) || !skipsSystem && !hasDrbdRules(design, node)).toList();
	}

	/** These steps also count as done where SELinux is disabled. */
	private static boolean hasDrbdRules(Design design, SurveyedNode node) {
		BuildState state = new BuildState(design.cluster(), List.of(node));
		return STEPS_WITH_POLICY.stream().flatMap(id -> design.buildSteps().find(id).stream())
				.allMatch(step -> state.hasAnswered(step, node.name()) && state.undone(step).isEmpty());
	}
}
