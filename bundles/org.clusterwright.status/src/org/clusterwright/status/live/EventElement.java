package org.clusterwright.status.live;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.findings.Place;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogFilter;
import org.eclipse.emf.ecore.EObject;

/** Finds in the design what something happened to: a log says {@code drbd0}, {@code vm:web} and {@code an-clusterA:shared.0}. */
public final class EventElement {
	private static final Pattern MINOR = Pattern.compile("drbd(\\d{1,7})");
	/** Lock table, and the journal of the node. */
	private static final Pattern FILE_SYSTEM = Pattern.compile("(?:[^:]*:)?([^:]+?)(?:\\.\\d+)?");

	private EventElement() {
	}

	/** The element of the design; absent where it has none, as for another cluster's node. */
	public static Optional<EObject> of(EffectiveCluster cluster, LogEvent.Subject about) {
		String name = about.name();
		return switch (about.kind()) {
			case "node" -> cluster.nodes().stream().filter(n -> is(n, name)).findFirst().map(EffectiveNode::design);
			case "bond" -> cluster.bonding().all().stream().filter(b -> b.name().value().equals(name)).findFirst().map(b -> b.design());
			case "drbd" -> cluster.replication().resources().stream().filter(replica(name)).findFirst().map(ReplicatedResource::design);
			case "service" -> service(cluster, name.substring(name.indexOf(':') + 1));
			case "filesystem" -> fileSystem(cluster, name);
			case "ring" -> cluster.networks().clusterNetwork().map(n -> n.design());
			default -> Optional.empty();
		};
	}

	/** Where the text speaks of it. */
	public static Optional<Place> place(ClusterSnapshot state, LogEvent.Subject about) {
		return state.effective().flatMap(c -> of(c, about)).flatMap(e -> ElementsInText.place(e, state.design().text()));
	}

	private static boolean is(EffectiveNode node, String called) {
		return LogFilter.isNamed(node.name().value(), called) || LogFilter.isNamed(node.hostName().value(), called) || LogFilter.isNamed(node.uname().value(), called)
				|| LogFilter.isNamed(node.systemName().value(), called)
				|| String.valueOf(node.id().value()).equals(called);
	}

	/** By device, or by the resource's name as DRBD 9 has it, with the volume or without. */
	private static Predicate<ReplicatedResource> replica(String called) {
		Matcher minor = MINOR.matcher(called);
		long number = minor.matches() ? Long.parseLong(minor.group(1)) : -1;
		int slash = called.indexOf('/');
		String name = slash < 0 ? called : called.substring(0, slash);
		return r -> r.name().value().equals(name) || r.volumes().stream().anyMatch(v -> v.minor().value() == number);
	}

	private static Optional<EObject> service(EffectiveCluster cluster, String name) {
		Optional<EObject> guest = cluster.guests().all().stream().filter(g -> g.name().value().equals(name)).findFirst().map(g -> g.design());
		return guest.or(() -> cluster.services().all().stream().filter(s -> s.name().value().equals(name)).findFirst().map(s -> s.design()));
	}

	private static Optional<EObject> fileSystem(EffectiveCluster cluster, String called) {
		Matcher name = FILE_SYSTEM.matcher(called);
		return name.matches() ? cluster.volumes().gfs2(name.group(1)).map(v -> v.design()) : Optional.empty();
	}
}
