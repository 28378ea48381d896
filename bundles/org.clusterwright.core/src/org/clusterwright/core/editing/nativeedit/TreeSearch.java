package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.cib.CibParser;
import org.clusterwright.formats.config.ParsedConfig;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.corosync.CorosyncParser;
import org.clusterwright.formats.corosync.CorosyncPrinter;
import org.clusterwright.formats.meaning.TreeMeaning;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.config.ConfigDiff;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.Stacks;

/**
 * Leads an edit of cib.xml or corosync.conf to the statements that own what it touches. An edit of an owner is kept if
 * it brings the file's meaning closer to what was typed. Only what is left after those becomes a patch.
 */
final class TreeSearch {
	/** Bounds the time that a large paste can take. */
	private static final int MOST_TRIALS = 200;

	private final ClusterLanguage language;
	private final boolean isCib;
	private final int node;
	private final EditableDesign start;
	private final List<String> changes = new ArrayList<>();
	private ParsedDesign design;
	/** The file of that design. */
	private ConfigElement own;
	private ConfigElement wanted;
	private Map<String, String> wantedFacts;
	/** The keys of the facts in which the two differ. */
	private Set<String> open;
	private boolean hasConsequences;
	private int trials;

	/** @param node the position of the node whose file it is */
	TreeSearch(ClusterLanguage language, EditableDesign start, int node, NativePath path) {
		this.language = language;
		this.start = start;
		design = start.parsed();
		this.node = node;
		isCib = path.equals(Cib.PATH);
	}

	static boolean takes(NativePath path) {
		return path.equals(Cib.PATH) || path.equals(CorosyncConf.PATH);
	}

	/** Edits the owners. Returns whether that has left a resource's parameter, which only a patch could set. */
	boolean editOwners(String typed) {
		ParsedConfig parsed = isCib ? CibParser.parse(typed) : CorosyncParser.parse(typed);
		if (!parsed.errors().isEmpty()) {
			return false;
		}
		wanted = parsed.root();
		own = tree(design);
		if (isCib) {
			UnsaidValues.fill(CibStyle.of(design.root().orElseThrow()), own, wanted);
		}
		wantedFacts = TreeMeaning.facts(wanted);
		open = mismatches(own, wantedFacts);
		boolean isCloser = true;
		while (isCloser && !open.isEmpty()) {
			isCloser = (isCib ? CibOwners.of(cluster(design), own, wanted)
					: CorosyncOwners.of(cluster(design), own, wanted)).stream()
					.sorted(Comparator.comparing(edit -> !edit.hasConsequences())).anyMatch(this::take);
		}
		return open.stream().anyMatch(key -> key.contains("/instance_attributes"));
	}

	/** Empty if the text could not be read, or the design does not come to mean the same. It may have errors. */
	Optional<Attempt.Made> finish() {
		if (wanted == null) {
			return Optional.empty();
		} else if (open.isEmpty()) {
			return Optional.of(new Attempt.Made(start.validate(design.text()), List.of(), changes));
		}
		Optional<ParsedDesign> patched = new OwnerEdit("", false, this::writeTheRest).appliedTo(language, design.text())
				.map(start::validate);
		return patched.filter(last -> last.isWhole() && mismatches(tree(last), wantedFacts).isEmpty())
				.map(last -> new Attempt.Made(last, List.of(), changes));
	}

	/** Whether something was renamed, added or removed whole, which a patch would only pretend. */
	boolean hasConsequences() {
		return hasConsequences;
	}

	private boolean take(OwnerEdit edit) {
		start.checkCanceled();
		ParsedDesign next = trials++ >= MOST_TRIALS ? null : edit.appliedTo(language, design.text())
				.map(language::parse).filter(ParsedDesign::isWhole).orElse(null);
		if (next == null || cluster(next).nodes().isEmpty()) {
			return false;
		}
		ConfigElement goal = edit.hasConsequences() ? followed(tree(next)) : wanted;
		Map<String, String> goalFacts = goal == wanted ? wantedFacts : TreeMeaning.facts(goal);
		ConfigElement nextTree = tree(next);
		Set<String> left = mismatches(nextTree, goalFacts);
		if (left.size() >= open.size() || !edit.hasConsequences() && !open.containsAll(left)) {
			return false;
		}
		design = next;
		own = nextTree;
		wanted = goal;
		wantedFacts = goalFacts;
		open = left;
		changes.add(edit.description());
		hasConsequences |= edit.hasConsequences();
		return true;
	}

	/** The user's edit on top of a file in which generated IDs and other lines have followed an owner. */
	private ConfigElement followed(ConfigElement next) {
		ConfigElement base = tree(design);
		List<ConfigElement> before = base.all().toList();
		List<ConfigElement> after = next.all().toList();
		Map<String, String> ids = new HashMap<>();
		for (int i = 0; before.size() == after.size() && i < before.size(); i++) {
			ids.put(before.get(i).id(), after.get(i).id());
		}
		after.forEach(element -> ids.remove(element.id()));
		return TreeMeaning.repeat(copy(base, ids), copy(wanted, ids), next);
	}

	private static ConfigElement copy(ConfigElement element, Map<String, String> ids) {
		ConfigElement copy = new ConfigElement(element.tag(), element.origin());
		element.attributes().forEach((name, value) -> copy.set(name, name.matches("id|id-ref|rsc|with-rsc|first|then")
				? ids.getOrDefault(value.value(), value.value()) : value.value()));
		element.children().forEach(child -> copy.children().add(copy(child, ids)));
		return copy;
	}

	/** Takes order and IDs from the design, so that none of them ends up in a patch. */
	private void writeTheRest(Cluster root) {
		ConfigElement goal = TreeMeaning.repeat(own, wanted, tree(design));
		if (isCib) {
			ConfigDiff.between(ConfigFile.CIB, own, goal).stream().limit(3)
					.forEach(entry -> changes.add((entry.key() + " " + String.join(", ", entry.values())).strip()));
			CibRewrite.state(root, goal);
			ConfigElement stated = Cib.tree(Stacks.effective(root));
			CibRewrite.to(root, TreeMeaning.repeat(stated, goal, copy(stated, Map.of())));
			return;
		}
		EffectiveCluster cluster = Stacks.effective(root);
		CorosyncConf format = new CorosyncConf();
		NativeFile file = format.file(cluster, owner(cluster).name().value(), CorosyncConf.PATH).orElseThrow();
		format.changes(cluster, owner(cluster), file, CorosyncPrinter.print(goal).text()).stream()
				.flatMap(change -> change.ways().stream().limit(1)).forEach(way -> {
					way.change().run();
					changes.add(way.description());
				});
	}

	private static Set<String> mismatches(ConfigElement tree, Map<String, String> facts) {
		return TreeMeaning.differences(TreeMeaning.facts(tree), facts);
	}

	private ConfigElement tree(ParsedDesign parsed) {
		EffectiveCluster cluster = cluster(parsed);
		return isCib ? Cib.tree(cluster) : CorosyncConf.tree(cluster, owner(cluster));
	}

	private EffectiveNode owner(EffectiveCluster cluster) {
		return cluster.nodes().get(Math.min(node, cluster.nodes().size() - 1));
	}

	private static EffectiveCluster cluster(ParsedDesign parsed) {
		return Stacks.effective(parsed.root().orElseThrow());
	}
}
