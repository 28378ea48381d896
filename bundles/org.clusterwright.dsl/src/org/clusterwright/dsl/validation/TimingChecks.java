package org.clusterwright.dsl.validation;

import java.util.List;

import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Hazards;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Whether things happen in the order that the design counts on. */
public class TimingChecks extends DslChecks {
	@Check
	public void switchesMayRestart(Switch networkSwitch) {
		Hazards.bootTime(networkSwitch).ifPresent(boot -> {
			EffectiveCluster cluster = effective(networkSwitch);
			EObject at = boot.element().orElseThrow();
			if (Hazards.splitsWhileBooting(cluster, networkSwitch)) {
				report(Code.SWITCH_BOOT_OUTLASTS_TOKEN, at, Literals.SETTING__VALUES, networkSwitch.getName(), Phrases.seconds(boot.millis()),
						Phrases.seconds(cluster.failover().token().millis()));
			}
			Hazards.earlyBonds(cluster, networkSwitch).forEach(bond -> report(Code.BOND_RETURNS_EARLY, at, Literals.SETTING__VALUES, bond.name().value(), networkSwitch.getName(),
					Phrases.seconds(cluster.bonding().upDelayMillis(bond)), Phrases.seconds(boot.millis())));
		});
	}

	@Check
	public void bondsAreFasterThanTheToken(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Wiring wiring = Wiring.of(cluster);
		for (EffectiveNetwork ring : wiring.rings()) {
			wiring.bond(ring).filter(b -> Hazards.isSlow(cluster, ring)).ifPresent(bond -> report(Code.BOND_SLOWER_THAN_TOKEN, bond.design(), Literals.NAMED__NAME,
					bond.name().value(), Phrases.seconds(wiring.bondFailover(ring).orElseThrow()), Phrases.seconds(cluster.failover().token().millis())));
		}
	}

	@Check
	public void aLostReplicationLinkIsSettledQuickly(Cluster design) {
		EffectiveCluster cluster = effective(design);
		new ReplicationNetworks(cluster).all().forEach(network -> Hazards.freezesOnOneCable(cluster, network)
				.ifPresent(resource -> report(Code.PRIMARIES_FREEZE, resource.design(), Literals.NAMED__NAME, network.name().value())));
	}

	@Check
	public void fencingFitsItsTimeout(Cluster design) {
		EffectiveCluster cluster = effective(design);
		for (EffectiveNode node : cluster.nodes()) {
			cluster.fencing().allMethods(node).forEach(method -> cluster.failover().runs(method).stream().filter(run -> Hazards.lateCall(cluster, run).isPresent()).findFirst()
					.ifPresent(run -> report(Code.FENCE_BEYOND_TIMEOUT, run.call().design(), Literals.FENCE_CALL__DEVICE, node.name().value(),
							Phrases.seconds(Hazards.longest(cluster, run)), Phrases.seconds(Hazards.lateCall(cluster, run).orElseThrow().millis()),
							FixArg.of("seconds", run.call().parameter("pcmk_reboot_timeout").isPresent() ? List.of()
									: List.of(60 + Math.ceilDiv(Hazards.longest(cluster, run), 1000))))));
		}
	}

	@Check
	public void theHeadStartIsLongEnough(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Hazards.shortHeadStart(cluster).ifPresent(call -> report(Code.FENCE_DELAY_SHORT, call.design(), Literals.FENCE_CALL__DEVICE, call.victim().name().value(),
				Phrases.seconds(Hazards.headStart(cluster).orElseThrow())));
	}
}
