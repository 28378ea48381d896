package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.values.Respelling;

/**
 * The stated resources of the finished CIB, seen as services, so that all that follows from a service follows from
 * them: ports, packages, build steps, checks and documents. A group is a service, and so are primitives that must run
 * together. A clone is a per-node service, unless it is of a kind that a design with services derives.
 */
final class StatedServices {

	private static final Set<String> SUPPORTING = Set.of(StatedMembers.DRBD, "ocf:pacemaker:controld",
			"ocf:heartbeat:lvmlockd", "ocf:heartbeat:LVM-activate", "ocf:pacemaker:ping", "ocf:heartbeat:ethmonitor");

	private final EffectiveCluster cluster;
	private final StatedPlaces places;
	private final StatedMembers members;
	private final Map<CibResource, Guest> guests;
	private final Map<Block, List<String>> ids = new HashMap<>();
	private final Set<CibResource> promoted = new HashSet<>();
	private final List<EffectiveService> services = new ArrayList<>();

	private StatedServices(EffectiveCluster cluster) {
		this.cluster = cluster;
		ResourceGraph graph = CibTree.graph(cluster);
		places = new StatedPlaces(cluster, graph);
		members = new StatedMembers(cluster);
		guests = StatedGuests.find(cluster.design(), graph);
		places.chains(graph.tops().stream().filter(this::isService).toList(),
				top -> top.isPrimitive() && !top.agent().equals(StatedGuests.AGENT)).forEach(this::add);
	}

	static StatedServices of(EffectiveCluster cluster) {
		return cluster.theme(StatedServices.class, () -> new StatedServices(cluster));
	}

	List<EffectiveService> all() {
		return services;
	}

	/** Its outermost resources, in start order. */
	List<String> ids(EffectiveService service) {
		return ids.getOrDefault(service.design(), List.of());
	}

	private boolean isService(CibResource top) {
		return top.element().origin().element() instanceof ResourceStatement && !top.element().tag().equals("bundle")
				&& !top.primitives().stream().allMatch(primitive -> primitive.isFenceDevice()
						|| primitive.agent().equals(StatedElements.REMOTE) || top.isClone() && supports(primitive));
	}

	private boolean supports(CibResource primitive) {
		boolean marksPrimary = primitive.agent().equals("ocf:pacemaker:Dummy")
				&& places.needed(primitive.top()).flatMap(CibResource::all).anyMatch(members::isReplica);
		return marksPrimary || SUPPORTING.contains(primitive.agent())
				|| primitive.parameter("device").flatMap(cluster.volumes()::at).flatMap(EffectiveVolume::gfs2)
						.isPresent();
	}

	private void add(List<CibResource> tops) {
		CibResource head = tops.getFirst();
		Block design = (Block) head.element().origin().element();
		ids.put(design, tops.stream().map(CibResource::id).toList());
		Optional<Guest> guest = Optional.ofNullable(guests.get(head));
		Effective<String> name = new Effective<>(guest.map(Guest::getName).orElse(head.id()), head.element().origin());
		List<Parameter> parameters = parameters(head.primitives().getFirst(), guest.isPresent());
		List<EffectiveResource> order = guest.isPresent() ? List.of() : members.nested(
				Stream.concat(replicas(tops), tops.stream().flatMap(top -> top.primitives().stream()))
						.limit(CibTree.MOST_TIED + 1).toList());
		List<EffectiveNode> allowed = places.allowed(tops);
		for (List<EffectiveNode> nodes : head.isClone() ? allowed.stream().map(List::of).toList() : List.of(allowed)) {
			services.add(new EffectiveService(design, guest.isPresent(), name, Optional.empty(), nodes,
					places.preferred(tops, nodes), parameters, order.stream().limit(1).toList(), order));
		}
	}

	private static List<Parameter> parameters(CibResource first, boolean isGuest) {
		Map<String, Effective<String>> values = new LinkedHashMap<>();
		if (first.meta("target-role").orElse("").equalsIgnoreCase("Stopped")) {
			values.put("autostart", first.meta().get("target-role").map(_ -> "no"));
		}
		if (isGuest) {
			values.put("xmlfile", first.parameters().get("config"));
			if (!CibResource.isTrue(first.meta("allow-migrate").orElse(""))) {
				values.put("migrate", new Effective<>("restart", first.element().origin()));
			}
			first.element().all().filter(op -> op.tag().equals("op") && op.value("name").orElse("").equals("stop"))
					.flatMap(stop -> Stream.ofNullable(stop.attributes().get("timeout")))
					.forEach(time -> Respelling.duration(time.value().replaceFirst("^[0-9]+$", "$0s"))
							.forEach(text -> values.put("stop-timeout", time.map(_ -> text))));
		}
		return values.entrySet().stream()
				.map(value -> new Parameter(value.getKey(), Optional.of(ValueType.TEXT), value.getValue())).toList();
	}

	/** The DRBD resources that are promoted for these. As among services, only the first user starts one. */
	private Stream<CibResource> replicas(List<CibResource> tops) {
		return tops.stream().filter(top -> !top.isClone()).flatMap(places::needed).filter(CibResource::isClone)
				.flatMap(clone -> clone.primitives().stream()).filter(members::isReplica).filter(promoted::add);
	}
}
