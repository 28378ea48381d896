package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.clusterwright.model.design.Block;

/**
 * The order in which resources beside each other start. It is that of their types, as on EL6, because another would
 * restart running services. Only storage that any agent brings up moves ahead of what uses it.
 */
public final class SiblingOrder {
	/** The parameter of a service that turns the order of types off. */
	public static final String KEY = "start-order";

	private static final Pattern NAMED_DISK = Pattern.compile("/dev/(disk/|mapper/|md)|\\w+=|-[LU]|\\p{XDigit}{8}-");
	private static final Pattern ANY_DISK = Pattern.compile("/dev/(?!drbd)|" + NAMED_DISK);

	private final List<EffectiveResource> written;
	private final Function<EffectiveResource, Optional<AgentNeeds>> agents;
	private final List<Sibling> siblings = new ArrayList<>();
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
		Map<EffectiveResource, Sibling> known = new IdentityHashMap<>();
		for (EffectiveResource resource : written) {
			siblings.add(new Sibling(resource));
			known.put(resource, siblings.getLast());
		}
		byType.forEach(resource -> add(known.get(resource), false));
		return order;
	}

	private boolean isStorageAgent(EffectiveResource resource) {
		return resource.type().equals("agent")
				&& agents.apply(resource).filter(agent -> agent.has("is", "volume", "mount")).isPresent();
	}

	/** @param isAhead whether it leaves its place, and so must take along what it needs itself */
	private void add(Sibling sibling, boolean isAhead) {
		if (sibling.isPlaced) {
			return;
		}
		sibling.isPlaced = true;
		for (Sibling other : siblings) {
			if (!other.isPlaced && (isAhead || other.isStorageAgent)
					&& (sibling.uses(other) || sibling.mayUse(other))) {
				add(other, true);
			}
		}
		order.add(sibling.resource);
	}

	/** A resource with all that is nested in it. Each is compared with many others, so its facts are gathered once. */
	private final class Sibling {
		private final EffectiveResource resource;
		private final int position = siblings.size();
		private final boolean isStorageAgent;
		private final List<AgentNeeds> within;
		private final List<AgentNeeds> volumes;
		/** These paths end in a slash. Those that it names come with the directories above them. */
		private final Set<String> named = new HashSet<>();
		private final List<String> made = new ArrayList<>();
		private boolean isPlaced;

		Sibling(EffectiveResource resource) {
			this.resource = resource;
			isStorageAgent = isStorageAgent(resource);
			within = resource.tree().flatMap(one -> agents.apply(one).stream()).toList();
			volumes = within.stream().filter(agent -> agent.has("is", "volume")).toList();
			for (AgentNeeds agent : within) {
				agent.filled("makes").stream().filter(path -> path.length() > 1)
						.forEach(path -> made.add(path.endsWith("/") ? path : path + "/"));
				for (Effective<String> value : agent.parameters().values()) {
					String path = value.value() + "/";
					for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
						named.add(path.substring(0, slash + 1));
					}
				}
			}
		}

		boolean uses(Sibling other) {
			return !Collections.disjoint(named, other.made);
		}

		/** A label, a pool or a volume group does not say which disk it is on, so the written order has to tell. */
		boolean mayUse(Sibling other) {
			return other.position < position && !resource.type().equals("drbd") && !other.uses(this) && other.volumes
					.stream().anyMatch(provider -> within.stream().anyMatch(agent -> mayBeOn(agent, provider)));
		}
	}

	/** Whether a mount or volume names its disk in a way that leaves open if it is one of the provider's. */
	public static boolean mayBeOn(AgentNeeds agent, AgentNeeds provider) {
		List<String> keys = AgentNeeds.facts(agent.agent(), "uses");
		// A login does not say what its disks are called.
		Pattern open = provider.filled("makes").isEmpty() ? ANY_DISK : NAMED_DISK;
		return keys.isEmpty() ? agent.has("is", "volume") : keys.stream().flatMap(key -> agent.parameter(key).stream())
				.anyMatch(device -> open.matcher(device).lookingAt());
	}
}
