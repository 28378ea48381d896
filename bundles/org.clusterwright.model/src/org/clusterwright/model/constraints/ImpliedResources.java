package org.clusterwright.model.constraints;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.Effective;

/** The primitives and nodes that Pacemaker creates for bundles, guest nodes and remote nodes, under its names. */
public final class ImpliedResources {
	private static final String REMOTE = "ocf:pacemaker:remote";
	/** Bounds the work for an absurd number of replicas. */
	private static final int MOST_REPLICAS = 256;

	private final ResourceGraph graph;
	private final Map<String, CibResource> primitives = new LinkedHashMap<>();
	private final Map<String, RemoteNode> nodes = new LinkedHashMap<>();
	private final Map<CibResource, Bundle> bundles = new HashMap<>();

	ImpliedResources(ResourceGraph graph) {
		this.graph = graph;
		for (CibResource resource : graph.resources()) {
			if (resource.isBundle()) {
				bundles.put(resource, expand(resource));
			} else if (resource.agent().equals(REMOTE) && resource.parent().isEmpty()) {
				nodes.put(resource.id(), new RemoteNode(resource, resource.meta("container").flatMap(graph::resource)));
			} else if (resource.isPrimitive() && !resource.top().hasInstances()) {
				Optional.ofNullable(CibView.meta(resource.element()).get("remote-node")).map(Effective::value)
						.filter(name -> graph.resource(name).isEmpty())
						.ifPresent(name -> connect(name, resource, resource));
			}
		}
	}

	/** Those of a bundle have it as their parent, but are not among its children. */
	public Collection<CibResource> primitives() {
		return Collections.unmodifiableCollection(primitives.values());
	}

	public Collection<RemoteNode> nodes() {
		return Collections.unmodifiableCollection(nodes.values());
	}

	public Optional<RemoteNode> node(String name) {
		return Optional.ofNullable(nodes.get(name));
	}

	/** For a resource that is a bundle. */
	public Bundle bundle(CibResource resource) {
		return bundles.get(resource);
	}

	Optional<CibResource> resource(String id) {
		return Optional.ofNullable(primitives.get(id));
	}

	private Bundle expand(CibResource bundle) {
		Optional<ConfigElement> engine = Stream.of("docker", "rkt", "podman")
				.flatMap(tag -> bundle.element().child(tag).stream()).findFirst();
		Optional<ConfigElement> network = bundle.element().child("network");
		Optional<String> address = network.flatMap(element -> element.value("ip-range-start"));
		Optional<CibResource> inner = bundle.children().stream().findFirst();
		boolean byPort = inner.isPresent() && address.isEmpty();
		if (engine.isEmpty() || byPort && network.flatMap(element -> element.value("control-port")).isEmpty()) {
			// Pacemaker ignores such a bundle.
			return new Bundle(List.of(), inner, 1, 0);
		}
		int promoted = count(engine.get(), "promoted-max", count(engine.get(), "masters", 0));
		String type = engine.get().tag();
		List<Bundle.Replica> replicas = new ArrayList<>();
		while (replicas.size() < Math.clamp(count(engine.get(), "replicas", promoted), 1, MOST_REPLICAS)) {
			int number = replicas.size();
			CibResource container = add(bundle.id() + "-" + type + "-" + number, "ocf:heartbeat:" + type, bundle);
			replicas.add(new Bundle.Replica(container,
					address.map(ip -> add(bundle.id() + "-ip-" + ip.replace(':', '.'),
							"ocf:heartbeat:IPaddr2", bundle)),
					inner.map(_ -> connect(bundle.id() + "-" + number, container, bundle))));
			address = address.flatMap(ImpliedResources::nextAddress);
		}
		if (promoted == 0 && bundle.meta("promotable").filter(CibResource::isTrue).isPresent()) {
			// Pacemaker clones the primitive, and that clone inherits the bundle's meta attributes.
			promoted = bundle.meta("promoted-max").map(Scores::parse).orElse(1);
		}
		return new Bundle(List.copyOf(replicas), inner,
				byPort ? 1 : Math.max(1, count(engine.get(), "replicas-per-host", 1)), promoted);
	}

	private CibResource connect(String name, CibResource container, CibResource cause) {
		CibResource connection = add(name, REMOTE, cause);
		nodes.put(name, new RemoteNode(connection, Optional.of(container)));
		return connection;
	}

	private CibResource add(String id, String agent, CibResource cause) {
		String[] parts = agent.split(":");
		ConfigElement element = new ConfigElement("primitive", cause.element().origin()).set("id", id)
				.set("class", parts[0]).set("provider", parts[1]).set("type", parts[2]);
		Optional.ofNullable(CibView.meta(cause.element()).get("is-managed"))
				.ifPresent(managed -> element.add("meta_attributes", element.origin()).add("nvpair", element.origin())
						.set("name", "is-managed").set("value", managed));
		primitives.put(id, graph.create(element, Optional.of(cause).filter(CibResource::isBundle)));
		return primitives.get(id);
	}

	/** Pacemaker counts only IPv4 addresses, and skips those that end in 255 or 0. */
	private static Optional<String> nextAddress(String address) {
		if (!address.matches("([0-9]{1,3}\\.){3}[0-9]{1,3}")) {
			return Optional.empty();
		}
		int[] bytes = Stream.of(address.split("\\.")).mapToInt(Integer::parseInt).toArray();
		String end = bytes[3] > 253 ? bytes[2] + 1 + ".1" : bytes[2] + "." + (bytes[3] + 1);
		return Optional.of(bytes[0] + "." + bytes[1] + "." + end);
	}

	private static int count(ConfigElement engine, String name, int otherwise) {
		return engine.value(name).map(Scores::parse).orElse(otherwise);
	}
}
