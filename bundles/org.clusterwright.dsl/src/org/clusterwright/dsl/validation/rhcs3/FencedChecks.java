package org.clusterwright.dsl.validation.rhcs3;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.FenceMethodChecks;
import org.clusterwright.dsl.validation.FenceSwitches;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.StorageFenceChecks;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTarget;
import org.clusterwright.model.effective.FenceTargets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.failure.Hazards;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** What fenced leaves to the design: it makes each call as written, one after the other. */
@ForStack(family = StackFamily.RHCS)
public class FencedChecks extends DslChecks {
	private static final long TUTORIAL_JOIN_DELAY = 30_000;
	/** Seconds; longer than a start of the agents takes. */
	private static final long LONG_FAIL_DELAY = 60;

	@Check
	public void nodesRegisterTheirKeys(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveNode node : effective.nodes()) {
			List<EffectiveFenceCall> unfence = effective.fencing().unfence(node);
			// libfence adds no action of its own when it unfences, so an agent's default applies: off or reboot.
			unfence.stream().filter(c -> !Set.of("on", "enable").contains(FenceMethodChecks.action(c)))
					.forEach(c -> report(Code.UNFENCE_ACTION, c.design(), Literals.FENCE_CALL__DEVICE, node.name().value(), FenceMethodChecks.action(c)));
			Set<FenceDevice> back = new HashSet<>();
			unfence.forEach(c -> back.add(c.design().getDevice()));
			effective.fencing().methods(node).stream().flatMap(m -> m.calls().stream()).filter(c -> StorageFenceChecks.isByKeys(c) && back.add(c.design().getDevice()))
					.forEach(c -> report(Code.SCSI_KEY_MISSING, c.design(), Literals.FENCE_CALL__DEVICE, node.name().value(), c.design().getDevice().getName()));
		}
	}

	@Check
	public void outletsAreOffTogether(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		effective.nodes().stream().flatMap(n -> effective.fencing().methods(n).stream()).map(m -> FenceMethodChecks.outlets(effective, m))
				.filter(outlets -> Set.copyOf(outlets.values()).size() > 1).forEach(this::manyOutlets);
	}

	private void manyOutlets(Map<EffectiveFenceCall, FenceTarget.Outlet> calls) {
		Set<FenceTarget.Outlet> all = Set.copyOf(calls.values());
		Set<FenceTarget.Outlet> off = new HashSet<>();
		Set<FenceTarget.Outlet> on = new HashSet<>();
		FenceCall last = null;
		for (Map.Entry<EffectiveFenceCall, FenceTarget.Outlet> call : calls.entrySet()) {
			last = call.getKey().design();
			switch (FenceMethodChecks.action(call.getKey())) {
				case "off" -> off.add(call.getValue());
				case "on" -> {
					on.add(call.getValue());
					if (!off.equals(all)) {
						report(Code.OUTLETS_ORDER, last, DesignPackage.Literals.FENCE_CALL__DEVICE);
					}
				}
				default -> report(Code.OUTLETS_REBOOT, last, DesignPackage.Literals.FENCE_CALL__DEVICE);
			}
		}
		if (off.equals(all) && !on.equals(all)) {
			report(Code.OUTLETS_LEFT_OFF, last, DesignPackage.Literals.FENCE_CALL__DEVICE);
		}
	}

	/** With two nodes that lose sight of each other, both shoot; a delay before one of the shots decides who lives. */
	@Check
	public void onlyOneNodeWinsTheRace(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		if (Hazards.headStart(effective).filter(millis -> millis == 0).isPresent()) {
			report(Code.FENCE_RACE, effective.nodes().get(0).design(), DesignPackage.Literals.NAMED__NAME);
		}
	}

	@Check
	public void startOfTheClusterIsSafe(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Optional<Section> fencing = effective.daemons().section("fencing");
		long delay = effective.daemons().millis("fencing", "post-join-delay");
		Optional<Effective<String>> written = fencing.flatMap(f -> Settings.text(f, "post-join-delay"));
		if (effective.nodes().size() > 1 && delay <= TUTORIAL_JOIN_DELAY) {
			Code code = delay < TUTORIAL_JOIN_DELAY ? Code.POST_JOIN_DELAY_SHORT : Code.POST_JOIN_DELAY;
			var at = written.map(w -> w.origin().element()).orElse(cluster);
			var feature = written.isPresent() ? DesignPackage.Literals.SETTING__VALUES : DesignPackage.Literals.NAMED__NAME;
			if (written.filter(w -> w.value().matches("0[a-z]*")).isPresent()) {
				reportError(code, at, feature, 0); // no second node can ever be in time
			} else {
				report(code, at, feature, delay / 1000);
			}
		}
		long failDelay = effective.daemons().millis("fencing", "post-fail-delay") / 1000;
		fencing.flatMap(f -> Settings.text(f, "post-fail-delay")).filter(w -> failDelay >= LONG_FAIL_DELAY)
				.ifPresent(w -> report(Code.POST_FAIL_DELAY, w.origin().element(), DesignPackage.Literals.SETTING__VALUES, failDelay));
		fencing.flatMap(f -> Settings.flag(f, "clean-start")).filter(Effective::value)
				.ifPresent(c -> report(Code.CLEAN_START, c.origin().element(), DesignPackage.Literals.SETTING__VALUES));
	}

	/** The address of a BMC is checked for all stacks. */
	@Check
	public void pdusFeedTheirNodes(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Set<EObject> reported = new HashSet<>();
		for (EffectiveNode node : cluster.nodes()) {
			FenceSwitches pdus = new FenceSwitches(cluster, node, List.copyOf(cluster.hardware().pdus(node)));
			List<EffectiveFenceCall> calls = cluster.fencing().methods(node).stream().flatMap(m -> m.calls().stream())
					.filter(c -> c.metadata().filter(FenceTargets::isOfPdus).isPresent() && c.address().isPresent())
					.toList();
			for (EffectiveFenceCall call : calls) {
				Effective<String> address = call.address().orElseThrow().value();
				pdus.missedBy(call.design().getDevice().getName(), address.value(), false)
						.filter(args -> reported.add(address.origin().element()))
						.ifPresent(args -> reportOrigin(Code.FENCE_ADDRESS_UNKNOWN, address.origin(), args));
			}
		}
	}
}
