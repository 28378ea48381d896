package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.status.readers.Clustat;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.CrmMon.Instance;

/**
 * A service, guest or resource as the cluster's manager has it.
 *
 * @param name  rgmanager's, as {@code vm:vm1}, or Pacemaker's id
 * @param word  the manager's own word for its state
 * @param nodes where it is, by the cluster's names
 * @param group the Pacemaker group that it is in; empty if none
 */
public record ServiceState(String name, Phase phase, String word, List<String> nodes, String group) {
	/** What a state means, whoever manages it. */
	public enum Phase {
		RUNNING, MOVING, STOPPED, FAILED
	}

	public ServiceState {
		nodes = List.copyOf(nodes);
	}

	/** Pacemaker groups as one service, which is named after the first and runs only if all their members do. */
	static Optional<ServiceState> ofGroups(List<String> groups, Collection<ServiceState> all) {
		return all.stream().filter(s -> groups.contains(s.group)).reduce((a, b) -> a.phase == Phase.RUNNING ? b : a)
				.map(s -> new ServiceState(groups.getFirst(), s.phase, s.word, s.nodes, ""));
	}

	/** The name without its kind: {@code vm1}. */
	public String shortName() {
		return name.substring(name.indexOf(':') + 1);
	}

	/** Everything that {@code clustat -x} lists; nothing if it is cut off, or rgmanager does not run. */
	public static Optional<List<ServiceState>> ofClustat(String text) {
		return Clustat.read(text).map(report -> report.groups().stream().map(ServiceState::rgmanager).toList());
	}

	private static ServiceState rgmanager(Clustat.Group group) {
		Phase phase = group.word().equals("started") ? Phase.RUNNING : group.word().equals("failed") ? Phase.FAILED : group.isChanging() ? Phase.MOVING : Phase.STOPPED;
		return new ServiceState(group.id(), phase, group.word(), group.owner().filter(node -> phase != Phase.STOPPED).stream().toList(), "");
	}

	/** Instances of a clone are one. */
	static List<ServiceState> of(CrmMon report) {
		Map<String, ServiceState> found = new LinkedHashMap<>();
		for (Instance instance : report.instances()) {
			Phase phase = instance.isFailed() || instance.isBlocked() ? Phase.FAILED
					: !instance.isActive() ? Phase.STOPPED : instance.isChanging() ? Phase.MOVING : Phase.RUNNING;
			found.merge(instance.numberedId(), new ServiceState(instance.numberedId(), phase,
					instance.role().toLowerCase(Locale.ROOT), instance.nodes(), instance.group()), ServiceState::with);
		}
		return List.copyOf(found.values());
	}

	private ServiceState with(ServiceState other) {
		List<String> all = new ArrayList<>(nodes);
		all.addAll(other.nodes);
		ServiceState said = phase == Phase.FAILED || phase == Phase.RUNNING && other.phase == Phase.STOPPED ? this : other;
		return new ServiceState(name, said.phase, said.word, all, group);
	}
}
