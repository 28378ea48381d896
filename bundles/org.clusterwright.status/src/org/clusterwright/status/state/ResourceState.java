package org.clusterwright.status.state;

import java.util.Set;

/**
 * A resource with all of its instances. A source only fills in what it sees; what that means is decided here.
 *
 * @param top     the outermost group, clone or bundle around it, or else its own ID
 * @param active  where its manager counts it, also if it has failed there or the node is lost
 * @param running where it works; a name is empty if the source lacks it
 * @param barred  where it has failed too often
 */
public record ResourceState(String id, String top, String agent, Set<String> active, Set<String> running,
		Set<String> barred, Set<Trait> traits) {
	public enum Trait {
		CLONED, BUNDLED, DISABLED, DELETED, FAILED, BLOCKED, UNMANAGED, ACTIVE_TWICE, STARTING,
		/** It serves only where it is promoted, and that is nowhere. */
		UNPROMOTED,
		/** A fence device that has no node to be monitored on. The fencer uses it all the same. */
		RESTING,
		/** The source would not show it if somebody had disabled it. */
		PURPOSE_UNKNOWN
	}

	public ResourceState(String id, Set<String> running, Set<String> barred, Set<Trait> traits) {
		this(id, id, "", running, running, barred, traits);
	}

	/** @param word clustat's, for a service whose owner is one of these members */
	public static ResourceState ofRgmanager(String id, String word, Set<String> owners) {
		return new ResourceState(id, word.matches("started|checking|migrating") ? owners : Set.of(), Set.of(),
				word.equals("disabled") ? Set.of(Trait.DISABLED) : Set.of());
	}

	public boolean is(Trait trait) {
		return traits.contains(trait);
	}

	public boolean isFenceDevice() {
		return agent.startsWith("stonith:");
	}

	public boolean isMeantToRun() {
		return !is(Trait.DISABLED) && !is(Trait.DELETED);
	}

	/** It should run, and runs nowhere. */
	public boolean isMissing() {
		return running.isEmpty() && isMeantToRun() && !is(Trait.RESTING);
	}

	public boolean lacksPrimary() {
		return !running.isEmpty() && isMeantToRun() && is(Trait.UNPROMOTED);
	}

	/** A fence device is no service, so it is at worst barred. */
	public Condition condition() {
		if (isMissing() || lacksPrimary()) {
			return isFenceDevice() ? Condition.BARRED : is(Trait.PURPOSE_UNKNOWN) ? Condition.STOPPED : Condition.DOWN;
		} else if (running.isEmpty() && !isMeantToRun() && !is(Trait.FAILED)) {
			return is(Trait.DELETED) ? Condition.DELETED : Condition.DISABLED;
		}
		return is(Trait.FAILED) || !barred.isEmpty() ? Condition.BARRED : Condition.RUNNING;
	}
}
