package org.clusterwright.dsl.validation.pacemaker;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.dsl.validation.FenceMethodChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Cloud;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.model.failure.CloudAddresses;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.values.PortRange;
import org.eclipse.xtext.validation.Check;

/** What AWS, Azure and Google ask of a cluster. Their guides differ, so only what is below all of them is a warning. */
@ForStack(family = StackFamily.PACEMAKER)
public class CloudChecks extends ResultChecks {
	private static final long LEAST_TOKEN = 20;
	private static final long LEAST_FENCE_TIMEOUT = 300;

	@Check
	public void theCloudsRulesAreKept(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Cloud.of(cluster).filter(_ -> cluster.nodes().size() > 1).ifPresent(cloud -> {
			if (TotemValueChecks.isKnown(design)) {
				membership(cluster, cloud);
			}
			graph(design).resources().stream().filter(device -> AgentNeeds.fencesThrough(device.agent(), "cloud"))
					.forEach(device -> fenceTimeout(graph(design), cloud, device));
			cluster.nodes().forEach(node -> cluster.fencing().allMethods(node).stream()
					.flatMap(method -> method.calls().stream()).forEach(this::instance));
			addresses(cluster, cloud);
		});
	}

	private void membership(EffectiveCluster cluster, Cloud cloud) {
		Span token = cluster.failover().token();
		if (token.millis() < 1000 * cloud.token) {
			at(Code.CLOUD_TOKEN, token.millis() < 1000 * LEAST_TOKEN ? Severity.WARNING : Severity.INFO,
					Origin.derived(token.element().orElse(cluster.design()), "the token"), cloud.title,
					Phrases.seconds(token.millis()), cloud.token);
		}
	}

	private void fenceTimeout(ResourceGraph graph, Cloud cloud, CibResource device) {
		String own = "pcmk_" + graph.property("stonith-action").map(action -> action.value().replace("power", ""))
				.orElse("reboot") + "_timeout";
		Optional<Effective<String>> written = Optional.ofNullable(device.parameters().get(own))
				.or(() -> graph.property("stonith-timeout"));
		long limit = written.flatMap(time -> CibValues.millis(time.value())).orElse(60_000L) / 1000;
		long power = device.parameter("power_timeout").flatMap(CibValues::millis).orElse(0L) / 1000;
		if (limit < Math.max(cloud.fenceTimeout, power)) {
			at(Code.CLOUD_FENCE_TIMEOUT, limit < Math.max(LEAST_FENCE_TIMEOUT, power) ? Severity.WARNING
					: Severity.INFO,
					written.map(Effective::origin).orElse(device.element().origin()), limit,
					power > limit ? "power_timeout lets the agent wait " + power + " s"
							: cloud.title + " can take minutes to stop a machine",
					device.parameters().containsKey(own) ? own : "stonith-timeout", Math.max(cloud.fenceTimeout,
							power));
		}
	}

	/** fence_aws hands the plug to the API as an instance ID. A fence method without a plug has an error already. */
	private void instance(EffectiveFenceCall call) {
		call.plug().map(Parameter::value).or(() -> Optional.of(call.victim().uname())
				.filter(_ -> StandIn.is(call.design()))).map(Effective::value)
				.filter(plug -> FenceMethodChecks.agent(call).equals("fence_aws") && !plug.startsWith("i-"))
				.ifPresent(plug -> report(Code.CLOUD_INSTANCE, call.design(), Literals.FENCE_CALL__DEVICE, plug,
						call.victim().name().value(), StandIn.is(call.design()) ? "pcmk_host_map" : "plug"));
	}

	private void addresses(EffectiveCluster cluster, Cloud cloud) {
		CloudAddresses addresses = CloudAddresses.of(cluster);
		Collection<CibResource> all = CibTree.graph(cluster).resources();
		List<CibResource> loose = all.stream().filter(agent -> !AgentNeeds.facts(agent.agent(), "cloud").isEmpty()
				&& Purpose.of(agent) == Purpose.ADDRESS && addresses.companions(agent).size() == 1).toList();
		for (CibResource address : addresses.unannounced()) {
			String cure = loose.stream().filter(agent -> addresses.announces(agent, address)).findFirst()
					.map(agent -> "'" + agent.id() + "' would, but may run on another node; put both in one group")
					.or(() -> addresses.companions(address).stream().flatMap(agent -> CloudAddresses.moved(agent)
							.map(other -> "'" + agent.id() + "' moves " + other + " instead").stream()).findFirst())
					.orElse("Add " + cloud.addressAgents + " to its service");
			at(Code.CLOUD_ADDRESS, address.element().origin(), cloud.title, address.parameter("ip").orElseThrow(),
					cure);
		}
		if (addresses.unannounced().isEmpty() && all.stream().filter(CibResource::isPrimitive)
				.anyMatch(other -> Purpose.of(other) == Purpose.SERVER)) {
			loose.stream().filter(addresses::answersProbes).forEach(probe -> at(Code.AGENT_MISUSED,
					probe.element().origin(), probe.agent(), "is tied to no service, so the load balancer may choose "
							+ "the wrong node; put it in the group of its service"));
		}
		Map<PortRange, CibResource> probes = new HashMap<>();
		all.stream().filter(addresses::answersProbes).forEach(probe -> probe.needs().ports().forEach(port -> Optional
				.ofNullable(probes.putIfAbsent(port.range().value(), probe)).ifPresent(first -> at(Code.AGENT_MISUSED,
						probe.element().origin(), probe.agent(), "has the port of '" + first.id()
								+ "', so the load balancer cannot tell their services apart; give each its own"))));
		all.stream().filter(CloudAddresses::routes).forEach(agent -> CloudAddresses.moved(agent).ifPresent(
				address -> cluster.networks().all().stream()
						.flatMap(network -> cluster.subnets().containing(network, address).stream()).limit(1)
						.forEach(subnet -> at(Code.AGENT_MISUSED, agent.element().origin(), agent.agent(),
								"needs an address outside the VPC's ranges, but " + address + " is in "
										+ subnet.value()))));
	}
}
