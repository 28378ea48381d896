package org.clusterwright.apply.guard;

import java.util.Optional;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Precondition;

/** A node that boots and cannot reach the others does not act alone. It would fence the one that has the services. */
public record BootFencesNobody(String name) implements Precondition {
	private static final String HEADING = "pacemaker-at-boot";
	/** For the survey. */
	public static final String QUESTION = "ask " + HEADING + " limited systemctl show -p UnitFileState pacemaker\n";

	/** Whether it is known to do that at boot. */
	public static boolean startsPacemaker(SurveyedNode node) {
		return node.answer(HEADING).ifKnown().filter(unit -> unit.strip().equals("UnitFileState=enabled")).isPresent();
	}

	@Override
	public RefusalCode code() {
		return RefusalCode.CANNOT_RETURN;
	}

	@Override
	public String text() {
		return name + " fences no other node if it cannot rejoin";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		Optional<SurveyedNode> node = state.node(name);
		Optional<String> unit = node.flatMap(known -> known.answer(HEADING).ifKnown());
		Optional<String> flags = node.flatMap(known -> known.quorum("Flags"));
		if (unit.isEmpty() || flags.isEmpty() || state.cib().isEmpty()) {
			return Optional.of("It is not known what " + name + " does when it boots." + NodesAreOnline.SEE_STATUS);
		} else if (!startsPacemaker(node.get())) {
			return Optional.empty();
		}
		String danger = name + " starts Pacemaker at boot, and would fence the others if it could not rejoin, since ";
		if (state.cib().get().graph().property("no-quorum-policy")
				.filter(policy -> policy.value().equalsIgnoreCase("ignore")).isPresent()) {
			return Optional.of(danger + "no-quorum-policy is ignore. Change that, or disable pacemaker.service.");
		}
		return flags.filter(words -> words.matches(".*(2Node|AutoTieBreaker).*") && !words.contains("WaitForAll"))
				.map(_ -> danger + "wait_for_all is off. Turn that on, or disable pacemaker.service.");
	}
}
