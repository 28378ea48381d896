package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.also;
import static org.clusterwright.dsl.ide.fixes.FixRule.of;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.Unfence;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;

/** Fence calls that hit another machine than theirs. Where the design knows the right one, it is written. */
final class FenceTargetFixes {
	static final List<FixRule> RULES = List.of(
			of(Code.FENCE_OTHER_NODE, FenceTargetFixes::ownDevice),
			also(Code.FENCE_OTHER_NODE, "plug", FenceTargetFixes::ownPlug),
			also(Code.FENCE_OTHER_NODE, "per-node", FenceTargetFixes::perNode),
			of(Code.FENCE_ADDRESS, FenceTargetFixes::perNode),
			of(Code.FENCE_PARAMETER_TWICE, FenceTargetFixes::onlyAtTheCall),
			of(Code.UNFENCE_ACTION, p -> p.change(FenceCall.class, "Set 'action on'", c -> Parameters.set(c, "action", "on"))),
			of(Code.UNFENCE_MISSING, FenceTargetFixes::unfence),
			of(Code.SCSI_KEY_MISSING, FenceTargetFixes::unfence));

	private FenceTargetFixes() {
	}

	private static Stream<Cure> ownDevice(Problem problem) {
		return problem.values("device").stream().flatMap(name -> problem.change(FenceCall.class, "Call '" + name + "'",
				c -> device(EObjects.above(c, Cluster.class), name).ifPresent(c::setDevice)));
	}

	private static Optional<FenceDevice> device(Cluster cluster, String name) {
		return Statements.all(cluster, FenceDevice.class).stream().filter(d -> name.equals(d.getName())).findFirst();
	}

	/** Where the plug is a node's name. */
	private static Stream<Cure> ownPlug(Problem problem) {
		return problem.at(FenceCall.class).stream().flatMap(call -> {
			String key = Stacks.fenceWords(call).plug();
			boolean hasPlug = call.getParameters().stream().anyMatch(s -> key.equals(s.getKey()));
			return problem.values("plug").stream().filter(plug -> hasPlug).flatMap(
					plug -> problem.change(call, "Set '" + key + " " + plug + "'", x -> Parameters.set(x, key, plug)));
		});
	}

	/** One device for each node, whose address is that of the node's BMC. */
	private static Stream<Cure> perNode(Problem problem) {
		Optional<FenceDevice> device = problem.at(FenceDevice.class).or(() -> problem.at(FenceCall.class).map(FenceCall::getDevice));
		Set<String> address = Set.of(Stacks.fenceWords(problem.cluster()).address());
		boolean known = device.filter(d -> !d.isPerNode() || d.getPdu() != null || d.getStatements().stream().anyMatch(s -> isParameter(s, address))).filter(d -> problem.catalog().fenceAgents().of(d.getAgent()).filter(FenceAgent::isOfOneMachine).isPresent()).isPresent()
				&& problem.effective().nodes().stream().allMatch(n -> problem.effective().hostNames().bmcName(n).map(Effective::value).isPresent());
		return !known ? Stream.empty() : problem.change(device.get(), "Point '" + device.get().getName() + "' at each node's own BMC", d -> {
			d.setPerNode(true);
			d.setPdu(null);
			d.getStatements().removeIf(s -> isParameter(s, address));
		});
	}

	private static boolean isParameter(Statement statement, Set<String> keys) {
		return statement instanceof Setting s && keys.contains(s.getKey()) || statement instanceof Option o && keys.contains(o.getKey());
	}

	private static Stream<Cure> onlyAtTheCall(Problem problem) {
		Set<String> keys = Set.of("action", "option").contains(problem.arg("parameter")) ? Set.of("action", "option") : Set.of(problem.arg("parameter"));
		return problem.at(FenceCall.class).map(FenceCall::getDevice).stream()
				.flatMap(d -> problem.change(d, "Remove '" + problem.arg("parameter") + "' from the fence device '" + d.getName() + "'", x -> x.getStatements().removeIf(s -> isParameter(s, keys))));
	}

	private static Stream<Cure> unfence(Problem problem) {
		return problem.at(FenceCall.class).stream().flatMap(c -> problem.change(c, "Unfence the node when it starts", FenceMethodFixes::unfence));
	}
}
