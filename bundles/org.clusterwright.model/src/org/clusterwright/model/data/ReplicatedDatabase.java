package org.clusterwright.model.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.stack.PafDatabase;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.YesNo;

/**
 * A database whose primary sends its writes to standbys, and whether a failover keeps those that it has acknowledged.
 * Galera is none, since it has no primary.
 *
 * @param service one of those that run it; empty for a resource of {@code configure cib}, which can state nothing
 * @param copies  how many nodes have one
 */
public record ReplicatedDatabase(EffectiveCluster cluster, CibResource primitive, Optional<EffectiveService> service,
		int copies) {
	/** With fewer, the standby that is promoted has none of its own, and a synchronous commit waits forever. */
	private static final int COPIES_FOR_SYNCHRONOUS = 3;
	private static final Pattern SYNCHRONOUS_OPTION = Pattern
			.compile("synchronous[_-]standby[_-]names=[\"'\\\\]*[\\w*]");

	/** What a failover does to acknowledged writes. */
	public enum Loss {
		NONE,
		/** The design accepts that it may lose some. */
		ACCEPTED,
		/** It may lose some, and the design does not accept that. */
		UNACCEPTED,
		/** It depends on the server's own settings, which the design does not have. */
		UNKNOWN
	}

	private record All(List<ReplicatedDatabase> databases) {
	}

	/** It reads the finished CIB, so nothing that generates the CIB may ask it. */
	public static List<ReplicatedDatabase> all(EffectiveCluster cluster) {
		return cluster.theme(All.class, () -> new All(Stacks.resources(cluster).map(graph -> find(cluster, graph))
				.orElse(List.of()))).databases;
	}

	private static List<ReplicatedDatabase> find(EffectiveCluster cluster, ResourceGraph graph) {
		List<ReplicatedDatabase> found = new ArrayList<>();
		for (CibResource resource : graph.resources()) {
			if (!replicates(resource)) {
				continue;
			}
			CibResource top = resource.top();
			int most = top.meta("clone-max").filter(text -> text.matches("[0-9]{1,9}")).map(Integer::valueOf)
					.orElse(Integer.MAX_VALUE);
			Optional<EffectiveService> service = cluster.services().all().stream()
					.filter(one -> runs(cluster, one, resource)).findFirst();
			int copies = Math.min(most,
					(service.isPresent() ? cluster.services().nodesOf(top.id()) : cluster.nodes()).size());
			if (copies > 1) {
				found.add(new ReplicatedDatabase(cluster, resource, service, copies));
			}
		}
		return List.copyOf(found);
	}

	private static boolean replicates(CibResource resource) {
		return switch (resource.agent()) {
			case PafDatabase.AGENT -> true;
			case "ocf:heartbeat:pgsql" -> resource.top().isPromotable()
					&& resource.parameter("rep_mode").filter(mode -> mode.matches("a?sync")).isPresent();
			case "ocf:heartbeat:redis", "ocf:heartbeat:mysql", "ocf:heartbeat:mariadb" -> resource.top().isPromotable();
			default -> false;
		};
	}

	private static boolean runs(EffectiveCluster cluster, EffectiveService service, CibResource resource) {
		return cluster.stack().resourceIds(cluster, service).contains(resource.top().id());
	}

	/** Whether it is a resource of this service. */
	public boolean isIn(EffectiveService other) {
		return runs(cluster, other, primitive);
	}

	/** The value of {@link SetupClause#MAY_LOSE_WRITES}. */
	public Optional<Effective<Boolean>> mayLoseWrites() {
		return service.flatMap(own -> own.setup(SetupClause.MAY_LOSE_WRITES).stream().findFirst())
				.filter(word -> ValueType.FLAG.accepts(word.value())).map(word -> word.map(YesNo::parse));
	}

	private boolean states(boolean mayLose) {
		return mayLoseWrites().filter(stated -> stated.value() == mayLose).isPresent();
	}

	/** Whether the nodes get their replication from the design's build. Those of an imported cluster do not. */
	private boolean isBuilt() {
		return cluster.manages(ManagedPart.STORAGE) && cluster.stack().name().hasSystem();
	}

	public boolean isUnderPaf() {
		return primitive.agent().equals(PafDatabase.AGENT);
	}

	/** Whether {@code may-lose-writes no} has the build make its commits synchronous. */
	public boolean canBeMadeSynchronous() {
		return isUnderPaf() && isBuilt() && service.isPresent() && copies >= COPIES_FOR_SYNCHRONOUS;
	}

	/**
	 * How many standbys the build has each commit wait for; 0 for none. With the primary they are a majority, so every
	 * majority has a node with each commit, and also enough standbys for the next one.
	 */
	public int synchronousStandbys() {
		return canBeMadeSynchronous() && states(false) ? copies / 2 : 0;
	}

	public Loss loss() {
		if (synchronousStandbys() > 0 || isSynchronousByParameter()) {
			return Loss.NONE;
		}
		if (states(true)) {
			return Loss.ACCEPTED;
		}
		// Redis has no synchronous mode, and the agent pgsql allows none but its own.
		if (isBuilt() || primitive.needs().type().matches("redis|pgsql")) {
			return Loss.UNACCEPTED;
		}
		return states(false) ? Loss.NONE : Loss.UNKNOWN;
	}

	/** The agent pgsql promotes only a standby that was synchronous. */
	private boolean isSynchronousByParameter() {
		return isUnderPaf() ? SYNCHRONOUS_OPTION.matcher(primitive.parameter("start_opts").orElse("")).find()
				: primitive.parameter("rep_mode").equals(Optional.of("sync"));
	}
}
