package org.clusterwright.core.bundle.packing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.Secrets;

/**
 * All that must be carried to build a design, or to change a cluster to it, besides the generated files.
 *
 * @param plans those whose files travel with it
 */
public record PackingList(List<PackingItem> items, List<Plan> plans) {
	public PackingList(List<PackingItem> items) {
		this(items, List.of());
	}

	/** Joins the items that are the same thing. */
	public PackingList {
		Map<String, PackingItem> joined = new LinkedHashMap<>();
		for (PackingItem item : items) {
			joined.merge(item.key(), item, (first, second) -> first
					.on(Stream.concat(first.nodes().stream(), second.nodes().stream()).distinct().toList()));
		}
		items = joined.values().stream().sorted(Comparator.comparing(PackingItem::kind)).toList();
	}

	/** Without what the design only describes. */
	public static PackingList of(EffectiveCluster cluster, Plan plan) {
		List<PackingItem> items = new ArrayList<>();
		if (cluster.manages(ManagedPart.PACKAGES)) {
			items.addAll(packages(cluster));
		}
		items.addAll(Supplies.of(cluster));
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : ManagedFiles.in(tree, cluster)) {
				items.addAll(secrets(file, tree, ""));
			}
		}
		return new PackingList(items, List.of(plan));
	}

	/** For a change, if there is an earlier design. */
	public static PackingList of(Optional<EarlierVersion> earlier, EffectiveCluster cluster, Plan plan) {
		return earlier.isPresent() ? since(earlier.get(), cluster, plan) : of(cluster, plan);
	}

	/** Only what the nodes do not have from an earlier design, and the secrets that the change asks for again. */
	private static PackingList since(EarlierVersion earlier, EffectiveCluster cluster, Plan plan) {
		EffectiveCluster old = earlier.cluster();
		Map<String, List<String>> had = new HashMap<>();
		of(old, earlier.plan()).items.forEach(item -> had.put(item.key(), item.nodes()));
		List<PackingItem> items = new ArrayList<>();
		for (PackingItem item : of(cluster, plan).items) {
			List<String> lacking = new ArrayList<>(item.nodes());
			lacking.removeAll(had.getOrDefault(item.key(), List.of()));
			if (!lacking.isEmpty() || !had.containsKey(item.key())) {
				items.add(item.on(lacking));
			}
			if (item.kind() == Kind.FILE && had.containsKey(item.key())) {
				items.add(item.as(Kind.RENEWAL));
			}
		}
		items.addAll(secretsOfChangedFiles(cluster, plan, earlier.plan(), ""));
		items.addAll(secretsOfChangedFiles(old, earlier.plan(), plan, "going back: "));
		return new PackingList(items, List.of(plan, earlier.plan()));
	}

	private static List<PackingItem> packages(EffectiveCluster cluster) {
		List<String> all = names(cluster.nodes());
		List<PackingItem> items = new ArrayList<>();
		for (RequiredPackage required : cluster.packages()) {
			items.add(new PackingItem(Kind.PACKAGE, required.name(), required.source(), required.why(), all));
		}
		PacemakerNeeds.of(cluster).ifPresent(needs -> items.addAll(needs.programs()));
		return items;
	}

	private static List<PackingItem> secretsOfChangedFiles(EffectiveCluster cluster, Plan plan, Plan other,
			String prefix) {
		List<PackingItem> items = new ArrayList<>();
		for (NodeTree tree : plan.trees()) {
			Map<String, NativeFile> before = new HashMap<>();
			other.tree(tree.name()).ifPresent(old -> old.files().forEach(file -> before.put(file.path().text(), file)));
			for (NativeFile file : ManagedFiles.in(tree, cluster)) {
				NativeFile same = before.get(file.path().text());
				if (same == null || !withoutEpoch(same).equals(withoutEpoch(file))) {
					items.addAll(secrets(file, tree, prefix));
				}
			}
		}
		return items;
	}

	/** A CIB that only has another version is not loaded. */
	private static String withoutEpoch(NativeFile file) {
		return file.content().text().replaceFirst(" epoch=\"\\d+\"", "");
	}

	private static List<PackingItem> secrets(NativeFile file, NodeTree tree, String prefix) {
		String where = file instanceof NativeFile.Whole ? file.path().text() : BundlePath.of(file);
		return Secrets.namesIn(file.content().text()).stream().sorted()
				.map(name -> new PackingItem(Kind.SECRET, name, "", prefix + where, List.of(tree.name()))).toList();
	}

	/** The packages that open sealed secrets. */
	static List<String> gpg(EffectiveCluster cluster) {
		return cluster.stack().packaging().format() == Packaging.Format.DEB ? List.of("gpg", "gpg-agent")
				: List.of("gnupg2");
	}

	static List<String> names(List<EffectiveNode> nodes) {
		return nodes.stream().map(node -> node.name().value()).toList();
	}

	public List<PackingItem> of(Kind kind) {
		return items.stream().filter(item -> item.kind() == kind).toList();
	}
}
