package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.stack.pacemaker.ReplicaUsers.User;

/**
 * The constraints that let DRBD be promoted where everything on it can run. A clone is bound only to what all its users
 * need anyway, so a tie stops no service that could run without it. ReplicaTiesTest asks crm_simulate.
 */
final class ReplicaTies {
	static final SettingSpec SETTING = SettingSpec.of(CibStatements.PROMOTE_TOGETHER, ValueType.FLAG,
			"Whether the DRBD resources below it are promoted together, on the node with the best copies. The default"
					+ " is yes, except in an imported design", "Clusterwright");

	private final CibDraft cib;
	private final DraftTies ties;
	private final ReplicaUsers users;
	private final PromotionRules rules;
	private final LeaderTies leaderTies;
	private final ClusterVersions versions;
	private final Set<String> following = new HashSet<>();
	private final Set<List<String>> lastWords = new HashSet<>();

	ReplicaTies(CibDraft cib, Optional<StatedCib> stated) {
		this.cib = cib;
		ties = new DraftTies(cib, stated);
		users = new ReplicaUsers(cib, ties);
		rules = new PromotionRules(cib, ties);
		leaderTies = new LeaderTies(cib, ties, users, rules);
		versions = StatedVersions.of(cib.cluster);
	}

	void write() {
		Map<String, List<User>> byClone = new LinkedHashMap<>();
		for (User user : users.tied()) {
			user.needed().forEach(clone -> byClone.computeIfAbsent(clone, _ -> new ArrayList<>()).add(user));
		}
		Set<String> writtenFollowers = new HashSet<>();
		for (ConfigElement constraint : ties.written()) {
			if (byClone.containsKey(DraftTies.value(constraint, "with-rsc"))) {
				writtenFollowers.add(DraftTies.value(constraint, "rsc"));
			}
		}
		// A leader's clone has more users than its follower's, and so comes first.
		List<String> clones = new ArrayList<>(byClone.keySet());
		clones.sort(Comparator.<String>comparingInt(clone -> -users.dependents(clone).size())
				.thenComparing(writtenFollowers::contains));
		clones.forEach(clone -> place(clone, byClone.get(clone)));
		leaderTies.gatherWithoutDrbd(following);
		if (!Scheduler.seesThroughGroups(versions)) {
			users.tied().forEach(this::followDirectly);
		}
	}

	private void place(String clone, List<User> itsUsers) {
		Set<String> candidates = new LinkedHashSet<>();
		for (User user : itsUsers) {
			for (String leader : user.leaders()) {
				if (users.neededBy(leader).isEmpty() && canFollow(clone, leader)) {
					candidates.add(leader);
				}
			}
		}
		for (User user : itsUsers) {
			user.needed().stream().filter(other -> rules.isPlaced(other) && !following.contains(other))
					.forEach(candidates::add);
		}
		rules.addPlaced(clone);
		Optional<String> primary = candidates.stream().filter(other -> canFollow(clone, other)).findFirst();
		if (primary.isEmpty()) {
			// Services that do not need each other share a follower.
			candidates.stream().findFirst().ifPresent(other -> leaderTies.gather(clone, other, itsUsers));
			return;
		}
		following.add(clone);
		List<User> owners = itsUsers.stream()
				.filter(user -> user.own().contains(clone) && user.own().contains(primary.get())).toList();
		rules.colocate(clone, primary.get(), "INFINITY", !owners.isEmpty());
		if (!owners.isEmpty()) {
			chooseTogether(primary.get(), clone, owners);
		}
	}

	private boolean canFollow(String clone, String primary) {
		return users.dependents(primary).containsAll(users.dependents(clone));
	}

	/**
	 * Pacemaker promotes one clone after the other, so the first chooses by the sum of their scores. Where the other
	 * has none, the service is banned and not the first clone, which thus stays promoted while a new clone starts.
	 */
	private void chooseTogether(String first, String other, List<User> owners) {
		rules.needScore(first, first);
		rules.rule(first, "counts", other, "defined").set("score-attribute", rules.attribute(other));
		owners.forEach(owner -> rules.needScore(owner.id(), other));
	}

	/** Before 2.1.6, what is colocated with a group has no say in where the group's DRBD is promoted. */
	private void followDirectly(User user) {
		for (String clone : user.needed()) {
			if (following.contains(clone) || isHeard(user.id(), clone) || ties.isWritten(user.id(), clone)) {
				continue;
			}
			List<String> leaders = new ArrayList<>(user.leaders());
			leaders.removeAll(users.partsOf(user.id()));
			leaders.removeIf(leader -> !users.neededBy(leader).contains(clone));
			// A second clone of its leaders would take on the follower's bans through the first.
			boolean isOnlyOne = user.needed().size() - user.own().size() == 1;
			if (leaders.stream().allMatch(leader -> isOnlyOne && isHeard(leader, clone)
					&& isWeighedBefore(user.id(), leader))) {
				cib.colocate(user.id(), new CibDraft.Need(clone, true), "INFINITY", Origin.derived(
						ties.top(user.id()).orElseThrow().origin().element(), "so that it can move the DRBD below it"));
				leaders.forEach(leader -> users.partsOf(leader).forEach(part -> giveLastWord(part, clone)));
			} else {
				rules.preferItsNodes(user.id(), clone);
			}
		}
	}

	private boolean isHeard(String id, String clone) {
		return ties.primaries(id, other -> !isGroup(other)).contains(clone);
	}

	private boolean isGroup(String id) {
		return ties.top(id).filter(top -> top.tag().equals("group")).isPresent();
	}

	/** By cmp_dependent_priority of 2.1.5: the higher priority first, and then groups before primitives. */
	private boolean isWeighedBefore(String follower, String leader) {
		return isGroup(follower) && priority(follower) >= priority(leader);
	}

	private int priority(String id) {
		Effective<String> priority = CibView.meta(ties.top(id).orElseThrow()).get("priority");
		return priority == null ? 0 : Scores.parse(priority.value());
	}

	/**
	 * A ban on a dependent only sets that node's weight to 1, which a later dependent can undo. So the leader is
	 * weighed once more after its followers, through its first member, and adds 1 wherever it can run.
	 */
	private void giveLastWord(String leader, String clone) {
		Optional<ConfigElement> first = ties.top(leader).orElseThrow().child("primitive");
		if (first.isPresent() && lastWords.add(List.of(leader, clone))) {
			cib.colocate(first.get().id(), new CibDraft.Need(clone, true), "INFINITY",
					Origin.derived(first.get().origin().element(), "so that no follower overrules it"));
			rules.rule(leader, "counts", clone, "defined").set("score", "1");
		}
	}
}
