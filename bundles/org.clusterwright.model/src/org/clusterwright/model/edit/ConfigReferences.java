package org.clusterwright.model.edit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.NameUse;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * Lets constraints and {@code configure} blocks follow a rename or a removal. They name generated elements and nodes by
 * plain text, so what an edit means for them is found by generating the files before and after it.
 */
public final class ConfigReferences {
	/** The attributes, and the pairs of a fence device, whose values are IDs or host names. */
	private static final Set<String> REFERENCES = Set.of("rsc", "with-rsc", "first", "then", "node", "target",
			"devices",
			"id-ref", "set-id-ref", "reference", "pcmk_host_list", "pcmk_host_map", Vocabulary.WITHOUT,
			Vocabulary.SEQUENCE);
	/** Those without which a constraint or a fencing level says nothing. */
	private static final Set<String> SUBJECTS = Set.of("rsc", "with-rsc", "first", "then", "node", "target");
	private static final Pattern NAME = Pattern.compile("[\\w.-]+");

	private final Optional<Cluster> design;
	private final List<ConfigElement> before;

	/** Call it before any element of the design is renamed. */
	public ConfigReferences(EObject element) {
		design = Optional.of(EcoreUtil.getRootContainer(element))
				.filter(Cluster.class::isInstance).map(Cluster.class::cast)
				.filter(cluster -> !Statements.all(cluster, Configure.class).isEmpty()
				|| CibStatements.isWritten(cluster) || NameUse.in(cluster).stream().anyMatch(NameUse::isInService));
		before = generated();
	}

	private List<ConfigElement> generated() {
		return design.map(Stacks::effective).stream()
				.flatMap(cluster -> Stacks.generatedTrees(cluster).stream())
				.flatMap(root -> root.child("configuration").orElse(root).all())
				.filter(element -> !element.tag().endsWith("_ref")).toList();
	}

	/** Call it after the rename. */
	public void follow() {
		design.ifPresent(cluster -> {
			Map<String, String> nodes = renamed(ConfigReferences::isNode);
			Map<String, String> ids = renamed(element -> !element.tag().equals("node"));
			NameUse.in(cluster).reversed()
					.forEach(use -> Optional.ofNullable((use.isNode() ? nodes : ids).get(use.name()))
					.or(() -> hostName(use, nodes.keySet()).map(nodes::get).map(ConfigReferences::withoutDomain))
					.ifPresent(use::rename));
			// The IDs of constraints have followed too.
			Map<String, String> all = renamed(_ -> true);
			Statements.all(cluster, Configure.class).forEach(block -> rewrite(ConfigFile.of(block), block, all));
		});
	}

	/** A service may name a node without its domain. */
	private static Optional<String> hostName(NameUse use, Set<String> hostNames) {
		return hostNames.stream().filter(name -> use.isInService() && withoutDomain(name).equals(use.name())).findAny();
	}

	private static String withoutDomain(String hostName) {
		return hostName.split("\\.", 2)[0];
	}

	private static boolean isNode(ConfigElement element) {
		return element.tag().equals("node") || CibView.agent(element).equals(StatedElements.REMOTE);
	}

	private Map<String, String> renamed(Predicate<ConfigElement> which) {
		Map<List<Object>, Deque<ConfigElement>> after = generated().stream()
				.collect(Collectors.groupingBy(ConfigReferences::source, Collectors.toCollection(ArrayDeque::new)));
		Map<String, String> renamed = new HashMap<>();
		for (ConfigElement old : before.stream().filter(which).toList()) {
			ConfigElement now = after.getOrDefault(source(old), new ArrayDeque<>()).poll();
			for (String name : old.tag().equals("node") ? List.of("uname", "name") : List.of("id")) {
				if (now != null && old.value(name).isPresent() && !old.value(name).equals(now.value(name))) {
					now.value(name).ifPresent(value -> renamed.put(old.value(name).get(), value));
				}
			}
		}
		return renamed;
	}

	/**
	 * Call it after a removal. Removes the statements that are about an element or node that is no longer generated.
	 *
	 * @return their heads
	 */
	public List<String> removeOrphans() {
		List<String> removed = new ArrayList<>();
		design.ifPresent(cluster -> {
			removed.addAll(StatedOrphans.removeEmpty(cluster));
			int known;
			// A tag can go with its last member.
			do {
				known = removed.size();
				Set<String> nodes = vanished(ConfigReferences::isNode);
				Set<String> ids = vanished(element -> !element.tag().equals("node"));
				NameUse.in(cluster).reversed().stream().filter(use -> (use.isNode() ? nodes : ids).contains(use.name())
						|| hostName(use, nodes).isPresent())
						.forEach(use -> StatedOrphans.remove(use).ifPresent(removed::add));
			} while (known < removed.size());
		});
		Set<String> vanished = vanished(_ -> true);
		for (Configure block : design.map(cluster -> Statements.all(cluster, Configure.class)).orElse(List.of())) {
			ConfigFile.of(block).ifPresent(file -> removeOrphans(file, block, vanished, removed));
		}
		return removed;
	}

	private Set<String> vanished(Predicate<ConfigElement> which) {
		Set<String> vanished = names(before.stream().filter(which).toList());
		vanished.removeAll(names(generated().stream().filter(which).toList()));
		return vanished;
	}

	private static Set<String> names(List<ConfigElement> elements) {
		return elements.stream().flatMap(element -> (element.tag().equals("node") ? Stream.of("uname", "name")
				: Stream.of("id")).flatMap(name -> element.value(name).stream()))
				.collect(Collectors.toCollection(HashSet::new));
	}

	private static void removeOrphans(ConfigFile file, Block block, Set<String> vanished, List<String> removed) {
		List<ConfigEntry> entries = Statements.all(block, ConfigEntry.class);
		for (ConfigEntry entry : entries) {
			if (names(file, block, entry, vanished) || Statements.all(entry, ConfigEntry.class).stream()
					.anyMatch(part -> SUBJECTS.contains(part.getKey()) && names(file, entry, part, vanished))) {
				removed.add(entry.getKey() + " " + String.join(", ", Parameters.texts(entry.getValues()))
						+ " in a configure block");
				if (!entry.getValues().removeIf(value -> entry.getValues().size() > 1
						&& vanished.contains(Settings.text(value))) || entry.getValues().isEmpty()) {
					EcoreUtil.remove(entry);
				}
			} else {
				removeOrphans(file, entry, vanished, removed);
			}
		}
		if (block instanceof Configure && !entries.isEmpty() && block.getStatements().isEmpty()) {
			EcoreUtil.remove(block);
		}
	}

	private static boolean names(ConfigFile file, Block parent, ConfigEntry entry, Set<String> vanished) {
		return Parameters.texts(entry.getValues()).stream().anyMatch(vanished::contains)
				&& isReference(file, parent, entry);
	}

	/** A rename keeps the elements that each part of the design generates, and their order. */
	private static List<Object> source(ConfigElement element) {
		return List.of(element.tag(), element.origin().element());
	}

	private static void rewrite(Optional<ConfigFile> file, Block block, Map<String, String> renamed) {
		for (ConfigEntry entry : Statements.all(block, ConfigEntry.class)) {
			if (file.isPresent() && isReference(file.get(), block, entry)) {
				entry.getValues().stream().filter(TextValue.class::isInstance).map(TextValue.class::cast)
						.forEach(value -> rewrite(value, renamed));
			}
			rewrite(file, entry, renamed);
		}
	}

	private static void rewrite(TextValue value, Map<String, String> renamed) {
		String text = NAME.matcher(value.getText())
				.replaceAll(name -> Matcher.quoteReplacement(renamed.getOrDefault(name.group(), name.group())));
		if (!text.equals(value.getText())) {
			value.setText(text);
		}
	}

	private static boolean isReference(ConfigFile file, Block parent, ConfigEntry entry) {
		Vocabulary.Kind owner = file.kind(parent);
		String key = String.valueOf(entry.getKey());
		List<Vocabulary.Kind> path = file.vocabulary().path(owner, key);
		if (!path.isEmpty()) {
			return path.getLast().head().stream().anyMatch(head -> head.matches("id|uname"))
					|| path.getLast().tag().equals("node");
		}
		if (owner.isSet()) {
			return key.startsWith("pcmk_host_") && REFERENCES.contains(key);
		}
		return REFERENCES.contains(key) || key.equals("value") && Statements.all(parent, ConfigEntry.class).stream()
				.anyMatch(other -> "attribute".equals(other.getKey())
						&& Parameters.texts(other.getValues()).equals(List.of("#uname")));
	}
}
