package org.clusterwright.dsl.validation.pacemaker;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.CibValues;
import org.eclipse.xtext.validation.Check;

/** Operations of the finished CIB that have less time than their agent advises. A late stop gets the node fenced. */
@ForStack(family = StackFamily.PACEMAKER)
public class TimeoutChecks extends ResultChecks {
	/** Up to this, vendors' guides often give less than the agent advises. */
	private static final long ORDINARY_MILLIS = 120_000;
	private static final long DEFAULT_MILLIS = 20_000;

	@Check
	public void operationsHaveTime(Cluster design) {
		Map<String, Map<String, Long>> byAgent = new HashMap<>();
		for (CibResource primitive : graph(design).resources()) {
			if (primitive.isPrimitive() && primitive.element().value("template").isEmpty()) {
				judge(graph(design), primitive,
						byAgent.computeIfAbsent(primitive.agent(), agent -> advised(effective(design), agent)));
			}
		}
	}

	/** Milliseconds by action, the stop first. Of several monitors, the shortest counts. */
	private static Map<String, Long> advised(EffectiveCluster cluster, String agent) {
		Map<String, Long> advised = new TreeMap<>(Comparator.reverseOrder());
		List<Map<String, String>> described = KnownAgents.of(cluster).operations(agent);
		for (Map<String, String> op : described.isEmpty() && agent.startsWith("ocf:")
				? SuggestedOperations.of(agent).orElse(List.of()) : described) {
			CibValues.millis(op.getOrDefault("timeout", "")).filter(millis -> millis <= 86_400_000)
					.ifPresent(millis -> advised.merge(op.get("name"), millis, Math::min));
		}
		return advised;
	}

	private void judge(ResourceGraph graph, CibResource primitive, Map<String, Long> advised) {
		List<ConfigElement> operations = primitive.element().children("operations").stream().map(graph::referred)
				.flatMap(list -> list.children("op").stream()).toList();
		boolean isTold = false;
		for (String action : advised.keySet()) {
			long least = advised.get(action);
			boolean isSlow = least > ORDINARY_MILLIS && action.matches("start|stop")
					&& Purpose.of(primitive) != Purpose.DRBD;
			List<ConfigElement> own = operations.stream().filter(op -> op.value("name").orElse("").equals(action))
					.toList();
			for (ConfigElement op : own.isEmpty() && isSlow ? List.of(primitive.element()) : own) {
				Origin origin = origin(op, "timeout");
				boolean isWritten = origin instanceof Origin.Set && op.value("timeout").isPresent();
				long given = isWritten || isSlow && !isTold ? given(graph, primitive, op).orElse(least) : least;
				if (given < least) {
					at(Code.TIMEOUT_SHORT, isSlow || origin.element() instanceof Setting ? Severity.WARNING
							: Severity.INFO, origin, origin.element() instanceof Setting setting ? setting.getKey()
									: "The " + action + " timeout of '" + primitive.id() + "', " + given / 1000 + "s,",
							least / 1000 + "s");
					isTold = true;
				}
			}
		}
	}

	/** Empty if it cannot be read. */
	static Optional<Long> given(ResourceGraph graph, CibResource primitive, ConfigElement operation) {
		return operation.value("timeout").or(() -> Optional
				.ofNullable(graph.operationDefaults(primitive.agent(), operation).get("timeout")).map(Effective::value))
				.map(CibValues::millis).orElse(Optional.of(DEFAULT_MILLIS));
	}
}
