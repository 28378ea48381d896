package org.clusterwright.core.status;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.core.readers.CrmMon;
import org.clusterwright.core.readers.CrmMon.Ban;
import org.clusterwright.core.readers.CrmMon.FailCount;
import org.clusterwright.core.readers.CrmMon.Instance;
import org.clusterwright.core.readers.FeatureSet;
import org.clusterwright.core.readers.InService;

/** crm_mon's report, arranged for the questions about failover. Nodes have the cluster's names. */
final class MonitorReport {
	/** A primitive; the instances of a clone are one. */
	static final class Member {
		final String id;
		final String agent;
		final Set<String> nodes = new LinkedHashSet<>();
		boolean failed;
		boolean disabled;
		boolean unmanaged;

		private Member(String id, String agent) {
			this.id = id;
			this.agent = agent;
		}

		boolean isFenceDevice() {
			return agent.startsWith("stonith:");
		}
	}

	/** A primitive, group, clone or bundle that is not inside another one. */
	static final class Resource {
		final String id;
		final Map<String, Member> members = new LinkedHashMap<>();
		final Set<String> promoted = new LinkedHashSet<>();
		private final CrmMon.Resource source;

		private Resource(CrmMon.Resource source) {
			this.id = source.id();
			this.source = source;
			source.instances().forEach(this::add);
		}

		private void add(Instance instance) {
			Member member = members.computeIfAbsent(instance.id(), key -> new Member(key, instance.agent()));
			member.failed |= instance.isFailed() && !instance.isFailureIgnored();
			member.unmanaged |= !instance.isManaged();
			member.disabled |= instance.isDisabled() || instance.isOrphaned();
			if (instance.isActive()) {
				member.nodes.addAll(instance.nodes());
				if (instance.isPromoted()) {
					promoted.addAll(instance.nodes());
				}
			}
		}

		boolean isCloned() {
			return source.kind() == CrmMon.Kind.CLONE;
		}

		boolean survives(MonitorReport after, String dead) {
			return InService.lost(List.of(source), after.resource(id).map(then -> then.source).stream().toList(),
					Set.of(dead)).isEmpty();
		}

		boolean lacksPrimary() {
			return InService.lacksPrimary(source) && active().noneMatch(member -> member.unmanaged);
		}

		/** Its own ID, and those of all that is inside. */
		Set<String> ids() {
			return source.ids();
		}

		/** The members that run and are meant to. */
		Stream<Member> active() {
			return members.values().stream().filter(m -> !m.isFenceDevice() && !m.disabled && !m.nodes.isEmpty());
		}

		/** Where it serves: a promotable clone only where it is promoted. */
		Set<String> hosts() {
			Set<String> hosts = new LinkedHashSet<>();
			active().forEach(member -> hosts.addAll(promoted.isEmpty() ? member.nodes : promoted));
			return hosts;
		}
	}

	final CrmMon report;
	private final Map<String, Resource> resources = new LinkedHashMap<>();
	private final Map<String, Member> members = new LinkedHashMap<>();

	MonitorReport(CrmMon report) {
		this.report = report;
		report.resources().forEach(resource -> resources.put(resource.id(), new Resource(resource)));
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

	Optional<Member> member(String id) {
		return Optional.ofNullable(members.get(id));
	}

	List<Member> fenceDevices() {
		return members.values().stream().filter(Member::isFenceDevice).toList();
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
