package org.clusterwright.apply.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.guesses.ImportGuess;

/** Refuses to change a cluster by what an import has only guessed, and to remove what it could not see. */
record GuessCheck(Draft draft) {
	private record OrderedSet(String kind, List<String> members) {
		List<String> sharedWith(OrderedSet other) {
			return members.stream().filter(Set.copyOf(other.members)::contains).toList();
		}
	}

	/** @param before the cluster's CIB, and {@code after} what the plan makes of it */
	void checkLoad(CibElement before, CibElement after) {
		Set<ImportGuess> guesses = ImportGuess.in(draft.cluster().design());
		if (!draft.isBuild()) {
			// Any difference from the cluster may come from a command that has never run there.
			Stream.of(ImportGuess.PUSHED, ImportGuess.CONDITIONS).filter(guesses::contains)
					.forEach(guess -> refuse(guess, ""));
		}
		if (draft.isOffline() || draft.isBuild()) {
			// No cluster shows whether the guess is right.
			guesses.stream().filter(ImportGuess.OF_STARTS::contains).forEach(guess -> refuse(guess, ""));
			return;
		}
		for (ImportGuess guess : guesses) {
			Function<CibElement, Map<String, String>> facts = switch (guess) {
				case GROUP_MEMBERS -> cib -> ofPrimitives(cib, "the parent of ", one -> one.parent().id());
				case PROVIDERS -> cib -> ofPrimitives(cib, "the provider of ", one -> one.get("provider"));
				default -> _ -> Map.of();
			};
			Map<String, String> designed = facts.apply(after);
			facts.apply(before).forEach((what, found) -> {
				if (designed.containsKey(what) && !designed.get(what).equals(found)) {
					refuse(guess, " In the cluster, " + what + " is " + (found.isEmpty() ? "none" : found) + ".");
				}
			});
		}
		if (guesses.contains(ImportGuess.SET_ORDER)) {
			checkOrders(sets(before), sets(after));
		}
		if (guesses.contains(ImportGuess.META_ATTRIBUTES)) {
			lost(before, after, GuessCheck::metaAttributes).limit(1).forEach(what -> refuse(
					ImportGuess.META_ATTRIBUTES, " The cluster has " + what + ", and the design has not."));
		}
		keep(Unimported.NODE_ATTRIBUTES, lost(before, after, GuessCheck::unlisted));
		keep(Unimported.OPERATIONS, lost(before, after, GuessCheck::operations));
		keep(Unimported.LINES, lost(before, after, GuessCheck::constraints));
	}

	/** Call it once all steps are there. */
	void checkSystem() {
		Set<ImportGuess> guesses = ImportGuess.in(draft.cluster().design());
		if (guesses.contains(ImportGuess.ADDRESSES) && changes(FileKind.NETWORK)) {
			refuse(ImportGuess.ADDRESSES, "");
		}
		if (guesses.contains(ImportGuess.VOLUME_LIST) && changes(FileKind.LVM)) {
			refuse(ImportGuess.VOLUME_LIST, "");
		}
		if (guesses.contains(ImportGuess.DISKS)
				&& draft.steps().stream().anyMatch(step -> step.kind() == StepKind.STORAGE)) {
			refuse(ImportGuess.DISKS, "");
		}
	}

	private boolean changes(FileKind kind) {
		return draft.allFiles().stream().anyMatch(file -> file.kind() == kind && !file.isCosmetic());
	}

	private void refuse(ImportGuess guess, String found) {
		draft.refuse(RefusalCode.DESIGN, "This would apply a guess: " + guess.clause() + "." + found
				+ " Check that in the design, and then delete '" + guess.word() + "' after 'guessed'.");
	}

	private void keep(Unimported part, Stream<String> lost) {
		if (draft.cluster().lacks(part)) {
			lost.limit(1).forEach(what -> draft.refuse(RefusalCode.DESIGN, "This would remove " + what + ", which "
					+ "import may not have seen. Import the cluster's CIB, or delete '" + part.word() + "' after '"
					+ Unimported.KEY + "' to go on without it."));
		}
	}

	/** What goes together with its resource does not count, since deleting that needs consent. */
	private static Stream<String> lost(CibElement before, CibElement after,
			Function<CibElement, Map<String, List<String>>> facts) {
		Set<String> designed = facts.apply(after).keySet();
		Set<String> ids = after.configuration().byId().keySet();
		return new TreeMap<>(facts.apply(before)).entrySet().stream()
				.filter(fact -> !designed.contains(fact.getKey()) && ids.containsAll(fact.getValue()))
				.map(Map.Entry::getKey);
	}

	/** A set may gain or lose members, so the order of those that stay is compared. */
	private void checkOrders(List<OrderedSet> live, List<OrderedSet> designed) {
		for (OrderedSet set : live) {
			if (!designed.contains(set) && designed.stream().anyMatch(other -> other.kind().equals(set.kind())
					&& !set.sharedWith(other).equals(other.sharedWith(set)))) {
				refuse(ImportGuess.SET_ORDER, " In the cluster, the set of that " + set.kind() + " is "
						+ String.join(", ", set.members()) + ".");
			}
		}
	}

	private static List<OrderedSet> sets(CibElement cib) {
		return cib.configuration().all("resource_set").filter(set -> !set.get("sequential").equals("false"))
				.map(set -> new OrderedSet(set.parent().tag().replace("rsc_", ""),
						set.children("resource_ref").map(CibElement::id).toList())).toList();
	}

	private static Map<String, String> ofPrimitives(CibElement cib, String what, Function<CibElement, String> value) {
		Map<String, String> values = new TreeMap<>();
		cib.configuration().all("primitive").forEach(one -> values.put(what + one.id(), value.apply(one)));
		return values;
	}

	/** Like the three below, each with the resources that it belongs to. */
	private static Map<String, List<String>> metaAttributes(CibElement cib) {
		return pairs(cib, "meta_attributes");
	}

	private static Map<String, List<String>> unlisted(CibElement cib) {
		Map<String, List<String>> facts = pairs(cib, "utilization");
		cib.configuration().children("acls").flatMap(acls -> acls.children().stream())
				.forEach(acl -> facts.put("the ACL " + acl.id(), List.of()));
		return facts;
	}

	private static Map<String, List<String>> pairs(CibElement cib, String tag) {
		Map<String, List<String>> facts = new HashMap<>();
		cib.configuration().all(tag).forEach(set -> set.children("nvpair").forEach(pair -> {
			CibElement owner = set.parent();
			String name = owner.isResource() ? owner.id()
					: Objects.toString(owner.attributes().get("uname"), owner.tag());
			facts.put(pair.get("name") + " of " + name, owner.isResource() ? List.of(name) : List.of());
		}));
		return facts;
	}

	private static Map<String, List<String>> operations(CibElement cib) {
		Map<String, List<String>> facts = new HashMap<>();
		cib.configuration().all("op").forEach(op -> facts.put("the operation " + op.get("name") + " of "
				+ op.parent().parent().id(), List.of(op.parent().parent().id())));
		return facts;
	}

	/** The tools give a constraint IDs of their own, so it is known by its resources. */
	private static Map<String, List<String>> constraints(CibElement cib) {
		Map<String, List<String>> facts = new HashMap<>();
		for (CibElement constraint : cib.configuration().section("constraints").children()) {
			List<String> ids = Stream.concat(Stream.of("first", "then", "rsc", "with-rsc").map(constraint::get),
					constraint.all("resource_ref").map(CibElement::id)).filter(id -> !id.isEmpty()).toList();
			String where = Stream.concat(Stream.of(constraint.get("node")), constraint.all("expression")
					.map(expression -> expression.get("attribute"))).filter(word -> !word.isEmpty()).distinct()
					.map(word -> " for " + word).collect(Collectors.joining());
			facts.put("the " + constraint.tag().replace("rsc_", "") + " of " + String.join(" and ", ids) + where, ids);
		}
		cib.configuration().all("fencing-level").forEach(level -> facts.put("the fencing level " + level.get("index")
				+ " of " + level.get("target") + level.get("target-pattern") + level.get("target-attribute"),
				List.of(level.get("devices").split(","))));
		return facts;
	}
}
