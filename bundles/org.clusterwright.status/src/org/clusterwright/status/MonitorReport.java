package org.clusterwright.status;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.CrmMon.Ban;
import org.clusterwright.status.readers.CrmMon.FailCount;
import org.clusterwright.status.readers.FeatureSet;
import org.clusterwright.status.readers.InService;
import org.clusterwright.status.state.ReportedState;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.status.state.ResourceState.Trait;
import org.clusterwright.status.state.ShownState;

/** crm_mon's report, arranged for the questions about failover. Nodes have the cluster's names. */
final class MonitorReport {
	/** A primitive, group, clone or bundle that is not inside another one. */
	static final class Resource {
		final String id;
		final Map<String, ResourceState> members = new LinkedHashMap<>();
		final Set<String> promoted = new LinkedHashSet<>();
		private final CrmMon.Resource source;

		private Resource(CrmMon.Resource source, ReportedState reported) {
			this.id = source.id();
			this.source = source;
			reported.primitives(source).forEach(member -> members.put(member.id(), member));
			source.instances().stream().filter(one -> one.isActive() && one.isPromoted())
					.forEach(one -> promoted.addAll(one.nodes()));
		}

		boolean isCloned() {
			return source.kind() == CrmMon.Kind.CLONE;
		}

		boolean survives(MonitorReport after, String dead) {
			return InService.lost(List.of(source), after.resource(id).map(then -> then.source).stream().toList(),
					Set.of(dead)).isEmpty();
		}

		boolean lacksPrimary() {
			return active().anyMatch(ResourceState::lacksPrimary) && active().noneMatch(m -> m.is(Trait.UNMANAGED));
		}

		/** Its own ID, and those of all that is inside. */
		Set<String> ids() {
			return source.ids();
		}

		/** The members that run and are meant to. */
		Stream<ResourceState> active() {
			return members.values().stream().filter(m -> !m.isFenceDevice() && m.isMeantToRun() && !m.active()
					.isEmpty());
		}

		/** Where it serves: a promotable clone only where it is promoted. */
		Set<String> hosts() {
			Set<String> hosts = new LinkedHashSet<>();
			active().forEach(member -> hosts.addAll(promoted.isEmpty() ? member.active() : promoted));
			return hosts;
		}
	}

	final CrmMon report;
	final ShownState state;
	private final Map<String, Resource> resources = new LinkedHashMap<>();
	private final Map<String, ResourceState> members = new LinkedHashMap<>();

	MonitorReport(CrmMon report) {
		this.report = report;
		ReportedState reported = new ReportedState(report);
		state = reported.shown(true);
		report.resources().forEach(resource -> resources.put(resource.id(), new Resource(resource, reported)));
		resources.values().forEach(resource -> members.putAll(resource.members));
	}

	/** Of a simulation, which sends only the resources. */
	static Optional<MonitorReport> ofResources(String text) {
		return CrmMon.readResources(text).map(resources -> new MonitorReport(
				new CrmMon(false, false, Map.of(), List.of(), resources, List.of(), List.of(), List.of(), List.of())));
	}

	/** Whether a controller has been elected. Until then the rest may be out of date. */
	boolean isElected() {
		return report.hasController();
	}

	String option(String name) {
		return report.options().getOrDefault(name, "");
	}

	List<String> nodes() {
		return report.nodes().stream().map(CrmMon.Node::name).toList();
	}

	/** A flag of a node: {@code online}, {@code standby}, {@code maintenance}, {@code unclean} and so on. */
	boolean is(String node, String flag) {
		return report.node(node).filter(found -> found.flags().contains(flag)).isPresent();
	}

	List<FeatureSet> featureSets() {
		return report.nodes().stream().filter(CrmMon.Node::isOnline).flatMap(node -> node.featureSet().stream())
				.toList();
	}

	List<Resource> resources() {
		return List.copyOf(resources.values());
	}

	Optional<Resource> resource(String id) {
		return Optional.ofNullable(resources.get(id));
	}

	Optional<ResourceState> member(String id) {
		return Optional.ofNullable(members.get(id));
	}

	List<ResourceState> fenceDevices() {
		return members.values().stream().filter(ResourceState::isFenceDevice).toList();
	}

	List<Ban> bans() {
		return report.bans().stream().filter(ban -> ban.score() <= -CrmMon.INFINITY).toList();
	}

	List<FailCount> failCounts() {
		return report.failCounts();
	}

	List<FenceEvent> fencings() {
		return report.fencings().stream().map(FenceEvent::of).toList();
	}

	CrmMon source() {
		return report;
	}
}
