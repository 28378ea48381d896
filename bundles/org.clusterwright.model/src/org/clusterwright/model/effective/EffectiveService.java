package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;

/**
 * A service of rgmanager, or a guest under its control ({@code isVm}, without resources). {@code nodes} are those where rgmanager may start it: the members of a
 * restricted failover domain, else all nodes. {@code preferred} is the one where it runs while all nodes are up; absent where the design leaves it open.
 * {@code inStartOrder} are all resources, one after the other as they start: siblings by type first, what a resource holds right after it. They stop backwards.
 */
public record EffectiveService(Block design, boolean isVm, Effective<String> name, Optional<Effective<String>> domain, List<EffectiveNode> nodes,
		Optional<EffectiveNode> preferred, List<Parameter> parameters, List<EffectiveResource> resources,
		List<EffectiveResource> inStartOrder) {
	public EffectiveService {
		nodes = List.copyOf(nodes);
		parameters = List.copyOf(parameters);
		resources = List.copyOf(resources);
		inStartOrder = List.copyOf(inStartOrder);
	}

	/** As rgmanager and its commands name it: {@code service:web} or {@code vm:web}. */
	public String id() {
		return (isVm ? "vm:" : "service:") + name.value();
	}

	/** A parameter by the design's key. */
	public Optional<Parameter> parameter(String key) {
		return Parameter.find(parameters, key);
	}

	/** All resources of the service, as they stand in the design. */
	public List<EffectiveResource> all() {
		List<EffectiveResource> all = new ArrayList<>();
		resources.forEach(resource -> resource.addTree(all));
		return Collections.unmodifiableList(all);
	}

	/** Its floating addresses, without prefix lengths. */
	public List<Effective<String>> addresses() {
		return inStartOrder.stream().filter(r -> r.type().equals("ip")).map(r -> r.name().map(n -> n.replaceFirst("/.*", ""))).toList();
	}

	/** The addresses and subnets that may connect; empty for anyone. */
	public List<Effective<String>> clients() {
		return Settings.list(design, "clients").stream().filter(c -> ValueType.SUBNET.accepts(c.value())).toList();
	}
}
