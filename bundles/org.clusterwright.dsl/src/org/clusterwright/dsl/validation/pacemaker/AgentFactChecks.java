package org.clusterwright.dsl.validation.pacemaker;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.SiblingOrder;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.PafDatabase;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.text.WordList;
import org.eclipse.xtext.validation.Check;

/** Holds the finished CIB against the table of agents: what must differ, be shared, or start first. */
@ForStack(family = StackFamily.PACEMAKER)
public class AgentFactChecks extends ResultChecks {
	/** Two resources that agree in one of these work on the same data, or pass for the same disk. */
	private static final Set<String> NAME_DATA = Set.of("scsi_sn", "scsi_id", "nguid", "iqn", "target_iqn", "pgdata",
			"datadir", "drbd_resource", "nfs_shared_infodir");

	@Check
	public void uniqueValuesDiffer(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Map<List<Object>, CibResource> taken = new HashMap<>();
		for (CibResource primitive : graph(design).resources()) {
			for (String fact : AgentNeeds.facts(primitive.agent(), "unique")) {
				List<String> names = List.of(fact.split("\\+"));
				Effective<String> value = primitive.parameters().get(names.getFirst());
				CibResource first = value == null ? null : taken.putIfAbsent(
						List.of(primitive.agent(), fact, names.stream().map(primitive::parameter).toList()), primitive);
				if (first != null && mayMeet(cluster, first, primitive)) {
					ifCertain(NAME_DATA.contains(names.getFirst()), Code.AGENT_VALUE_TWICE, primitive, value.origin(),
							primitive.id(), first.id(), WordList.of(names), value.value());
					break;
				}
			}
		}
	}

	/** Each site of a cluster may have its own resource for the same name. */
	private static boolean mayMeet(EffectiveCluster cluster, CibResource one, CibResource other) {
		List<List<EffectiveNode>> nodes = Stream.of(one, other)
				.map(resource -> cluster.services().nodesOf(resource.top().id())).toList();
		return nodes.contains(List.of()) || !Collections.disjoint(nodes.getFirst(), nodes.getLast());
	}

	@Check
	public void sharedFilesAreOnClusterMounts(Cluster design) {
		ResourceGraph graph = graph(design);
		List<CibResource> mounts = graph.resources().stream()
				.filter(one -> one.top().isClone() && one.needs().has("is", "mount")).toList();
		graph.resources().forEach(user -> user.needs().paths("shared").stream()
				.filter(path -> mounts.stream().noneMatch(mount -> mount.needs().provides(path.value())))
				.forEach(path -> at(Code.AGENT_MISUSED, path.origin(), user.agent(), "needs " + path.value()
						+ " on a file system that all nodes mount at once, and the cluster mounts none there")));
		if (graph.resources().stream().noneMatch(one -> one.isPrimitive() && Purpose.of(one) == Purpose.SERVER)) {
			return;
		}
		mounts.stream().filter(mount -> mount.top().primitives().stream().dropWhile(one -> one != mount)
				.noneMatch(later -> Purpose.of(later) == Purpose.SERVER))
				.filter(mount -> graph.orderings().stream().noneMatch(order -> order.first().top() == mount.top()))
				.forEach(mount -> at(Code.MOUNT_UNAWAITED, mount.element().origin(),
						mount.parameter("directory").orElse(mount.id()),
						Purpose.isClusterFileSystem(mount) && !isConfigured(mount.element().origin())
								? "add 'start clusterfs NAME' to its service, or order it after " + mount.top().id()
								: "order it after " + mount.top().id() + ", and colocate it with that"));
	}

	@Check
	public void writtenOrderHolds(Cluster design) {
		EffectiveCluster cluster = effective(design).withoutStated();
		for (EffectiveService service : cluster.services().all()) {
			List<EffectiveResource> written = service.all();
			List<EffectiveResource> actual = service.inStartOrder();
			for (int i = 0; !written.equals(actual) && i < written.size(); i++) {
				EffectiveResource early = written.get(i);
				written.stream().skip(i + 1L).filter(late -> actual.indexOf(late) < actual.indexOf(early))
						.filter(late -> mayPrepare(cluster, early, late)).findFirst().ifPresent(
								late -> at(Code.START_ORDER_CHANGED, early.name().origin(), early.text(), late.text()));
			}
		}
	}

	/** Disks that come after all that could be on them were meant to come before. */
	@Check
	public void disksComeFirst(Cluster design) {
		for (CibResource top : graph(design).tops()) {
			disksComeFirst(top.primitives());
		}
	}

	private void disksComeFirst(List<CibResource> members) {
		MadePaths made = new MadePaths(members);
		Map<CibResource, List<CibResource>> used = new HashMap<>();
		members.forEach(user -> used.put(user, user.needs().paths("uses").stream()
				.flatMap(device -> made.providersOf(device.value()).stream()).toList()));
		for (CibResource disks : members.stream().filter(one -> one.needs().has("disks", "yes")).toList()) {
			List<CibResource> users = members.stream().filter(user -> !user.agent().equals(disks.agent())
					&& (used.get(user).contains(disks) || used.get(user).stream().allMatch(user::equals)
							&& !used.get(disks).contains(user) && SiblingOrder.mayBeOn(user.needs(), disks.needs())
							&& !user.needs().filled("makes").isEmpty()))
					.toList();
			if (!users.isEmpty() && members.indexOf(users.getLast()) < members.indexOf(disks)
					&& !used.get(users.getFirst()).contains(disks)) {
				at(Code.GROUP_ORDER, Severity.WARNING, users.getFirst().element().origin(), users.getFirst().id(),
						disks.id(), "disks that nothing later uses");
			}
		}
	}

	/** Servers, and the types that have a rank, are rightly sorted behind their storage and address. */
	private static boolean mayPrepare(EffectiveCluster cluster, EffectiveResource early, EffectiveResource late) {
		List<AgentNeeds> both = Stream.of(early, late)
				.flatMap(one -> cluster.stack().agentNeeds(cluster, cluster.services().definition(one)).stream())
				.toList();
		if (both.size() < 2) {
			return false;
		}
		AgentNeeds agent = both.getFirst();
		return (early.type().equals("agent") || agent.has("is", "support")) && !agent.has("is", "server", "address")
				&& !agent.has("after", both.getLast().type()) && agent.parameters().values().stream()
						.noneMatch(value -> both.getLast().provides(value.value()));
	}

	@Check
	public void standbysFindTheirPrimary(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Distribution system = Distribution.of(cluster.stack().name());
		for (PafDatabase database : PafDatabase.all(cluster)) {
			Origin origin = database.primitive().element().origin();
			if (database.address().isEmpty() && cluster.manages(ManagedPart.STORAGE)) {
				at(Code.AGENT_MISUSED, origin, PafDatabase.AGENT, "gets no standbys, because no address runs with its "
						+ "promoted instance; add one, or set up replication yourself");
			} else if (system.family() == PackageFamily.DEBIAN && database.primitive().parameter("bindir").isEmpty()) {
				unlessStopped(Code.AGENT_MISUSED, database.primitive(), origin, PafDatabase.AGENT,
						"needs bindir=%s pgdata=%s datadir=%s on %s".formatted(
						system.postgresPrograms(), system.postgresConfiguration(), system.postgresData(),
						system.title()));
			}
		}
	}

	@Check
	public void defaultTimeoutHasAnEffect(Cluster design) {
		ResourceGraph graph = graph(design);
		graph.cib().section("op_defaults").stream().flatMap(ConfigElement::all)
				.filter(pair -> pair.value("name").equals(Optional.of("timeout"))).limit(1)
				.forEach(pair -> graph.resources().stream()
						.filter(one -> one.isPrimitive() && !one.isFenceDevice()
						&& !isConfigured(one.element().origin()))
						.findFirst().ifPresent(one -> at(Code.DEFAULT_TIMEOUT_UNUSED, origin(pair, "value"),
						one.id())));
	}
}
