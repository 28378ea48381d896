package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;

/**
 * The order in which resources beside each other start. It is that of their types, as on EL6, because another would
 * restart running services. Only storage that any agent brings up moves ahead of what uses it.
 */
public final class SiblingOrder {
	/** The parameter of a service that turns the order of types off. */
	public static final String KEY = "start-order";

	private final List<EffectiveResource> written;
	private final Function<EffectiveResource, Optional<AgentNeeds>> agents;
	private final Set<EffectiveResource> seen = Collections.newSetFromMap(new IdentityHashMap<>());
	private final List<EffectiveResource> order = new ArrayList<>();

	SiblingOrder(List<EffectiveResource> written, Function<EffectiveResource, Optional<AgentNeeds>> agents) {
		this.written = written;
		this.agents = agents;
	}

	/** Whether a service has its resources start as written. */
	public static boolean isAsWritten(Block service) {
		return Settings.text(service, KEY).filter(value -> value.value().equals("written")).isPresent();
	}

	List<EffectiveResource> from(List<EffectiveResource> byType) {
		if (written.size() < 2 || written.stream().noneMatch(this::isStorageAgent)) {
			return byType;
		}
		byType.forEach(resource -> add(resource, false));
		return order;
	}

	private boolean isStorageAgent(EffectiveResource resource) {
		return resource.type().equals("agent")
				&& agents.apply(resource).filter(agent -> agent.has("is", "volume", "mount")).isPresent();
	}

	/** @param isAhead whether it leaves its place, and so must take along what it needs itself */
	private void add(EffectiveResource resource, boolean isAhead) {
		if (seen.add(resource)) {
			written.stream().filter(other -> other != resource && (isAhead || isStorageAgent(other))
					&& (uses(resource, other) || mayUse(resource, other))).forEach(other -> add(other, true));
			order.add(resource);
		}
	}

	private Stream<AgentNeeds> within(EffectiveResource resource) {
		return resource.tree().flatMap(one -> agents.apply(one).stream());
	}

	private boolean uses(EffectiveResource user, EffectiveResource other) {
		return within(user).flatMap(agent -> agent.parameters().values().stream())
				.anyMatch(value -> within(other).anyMatch(provider -> provider.provides(value.value())));
	}

	/** A label, a pool or a volume group does not say which disk it is on, so the written order has to tell. */
	private boolean mayUse(EffectiveResource user, EffectiveResource other) {
		return written.indexOf(other) < written.indexOf(user) && !user.type().equals("drbd") && !uses(other, user)
				&& within(other).filter(provider -> provider.has("is", "volume"))
						.anyMatch(provider -> within(user).anyMatch(agent -> mayBeOn(agent, provider)));
	}

	/** Whether a mount or volume names its disk in a way that leaves open if it is one of the provider's. */
	public static boolean mayBeOn(AgentNeeds agent, AgentNeeds provider) {
		List<String> keys = AgentNeeds.facts(agent.agent(), "uses");
		// A login does not say what its disks are called.
		String open = provider.filled("makes").isEmpty() ? "/dev/(?!drbd)" : "/dev/(disk|mapper)/|/dev/md";
		return keys.isEmpty() ? agent.has("is", "volume") : keys.stream().flatMap(key -> agent.parameter(key).stream())
				.anyMatch(device -> device.matches("(" + open + "|\\w+=|-[LU]|\\p{XDigit}{8}-).*"));
	}
}
