package org.clusterwright.model.failure;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/**
 * What becomes of a service or guest. {@code from} is where it ran. {@code on} is where it runs in the end: of several equally possible nodes the likeliest is first, and
 * with {@code TWICE} it runs on all of them. {@code why} is a clause, or empty.
 */
public record Fate(EffectiveService service, Kind kind, Optional<EffectiveNode> from, List<EffectiveNode> on, long atMillis, String why) {
	/** From harmless to worst. */
	public enum Kind {
		UNAFFECTED,
		/** At a cold start. */
		STARTED,
		/** Without a restart. */
		MIGRATED,
		/** Its I/O waits until a node has been fenced. */
		PAUSED,
		/** Restarted: on another node, or in place with a service that it depends on. */
		MOVED,
		/** It runs, but its clients cannot reach it. */
		UNREACHABLE,
		DOWN,
		/** It hangs, or is not recovered, until an administrator steps in. */
		BLOCKED,
		TWICE
	}

	/** False for a resource of the CIB that the design has no service or guest for. */
	public boolean isOfService() {
		return isStated(service);
	}

	static boolean isStated(EffectiveService service) {
		return service.design() instanceof Service || service.isVm() || !service.all().isEmpty();
	}

	public String name() {
		return service.name().value();
	}
}
