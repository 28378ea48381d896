package org.clusterwright.apply.drift;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.text.WordList;

/** Finds what must be the same on all nodes, and is not. */
final class NodeDrift {
	private final Draft draft;
	private final List<SurveyedNode> nodes;
	private final DriftFindings findings;

	NodeDrift(Draft draft, List<SurveyedNode> nodes, DriftFindings findings) {
		this.draft = draft;
		this.nodes = nodes;
		this.findings = findings;
	}

	void find() {
		if (!nodes.isEmpty()) {
			draft.design().files(nodes.getFirst().name()).stream().map(NativeFile::pathOnNode)
					.filter(path -> isClusterWide(draft.design(), path))
					.filter(path -> draft.design().managesAll() || FileKind.of(path) != FileKind.CIB)
					.forEach(this::compareFile);
			draft.design().keyFiles().forEach(key -> compareKey(key.path().value()));
			draft.design().packages().forEach(this::comparePackage);
			if (draft.design().manages(ManagedPart.COROSYNC)) {
				compareCorosync();
			}
			compareCman();
		}
	}

	/** Whether the design gives every node its own copy of the same whole file. */
	static boolean isClusterWide(Design design, String path) {
		return design.nodeNames().stream()
				.allMatch(node -> design.file(node, path).filter(NativeFile.Whole.class::isInstance).isPresent())
				&& design.nodeNames().stream().map(node -> design.text(node, path)).distinct().count() == 1
				&& design.cluster().files().guard(path).filter(gate -> gate.startsWith("mount:")).isEmpty();
	}

	/** The texts may hold passwords, so the diff is left to the comparison with the design. */
	private void compareFile(String path) {
		Map<Optional<String>, List<String>> versions = group(nodes.stream().filter(node -> node.hasSeen(path)).toList(),
				node -> node.file(path));
		Optional<String> first = versions.keySet().stream().findFirst().flatMap(text -> text);
		if (versions.size() > 1 && !versions.keySet().stream().allMatch(
				text -> text.isPresent() && first.isPresent() && FileMeaning.isSame(path, text.get(), first.get()))) {
			add("nodes:" + path, path + " differs " + between(versions), "", false, "");
		}
	}

	private void compareKey(String path) {
		Map<Optional<String>, List<String>> versions = group(nodes, node -> node.key(path));
		List<String> lacking = versions.remove(Optional.empty());
		if (versions.size() > 1) {
			add("nodes:" + path, "The key " + path + " differs " + between(versions), "", true,
					"Nodes with different keys cannot talk to each other. Copy the right one to all of them.");
		}
		if (lacking != null) {
			findings.add(new Item(Kind.FILE, "key:" + path, "The key " + path + " is missing on "
					+ WordList.of(lacking), "", true, Cause.UNKNOWN, "Apply copies or creates it."));
		}
	}

	private void comparePackage(String name) {
		Map<String, List<String>> versions = group(nodes,
				node -> node.packages().ifKnown().map(installed -> installed.get(name)).orElse(""));
		versions.remove("");
		if (versions.size() > 1) {
			add("nodes:package:" + name, "The version of " + name + " differs " + between(versions),
					values(name, versions), false, "Finish the update. Apply changes no versions.");
		}
	}

	private void compareCorosync() {
		CmapSettings wanted = CmapSettings.of(draft.design(), nodes.getFirst().name());
		List<SurveyedNode> running = nodes.stream().filter(node -> !node.cmap().isEmpty()).toList();
		Map<CmapSettings, List<String>> versions = group(running,
				node -> CmapSettings.running(node, wanted).shared());
		Set<String> keys = new TreeSet<>();
		versions.keySet().forEach(one -> versions.keySet().forEach(other -> keys.addAll(one.keysThatDiffer(other))));
		if (!keys.isEmpty()) {
			String diff = keys.stream().map(key -> values(key, group(running,
					node -> RunningDrift.shown(CmapSettings.running(node, wanted), key))))
					.collect(Collectors.joining());
			add("nodes:corosync", "corosync's running settings differ " + between(versions), diff, true,
					"Apply gives all nodes the design's.");
		}
	}

	private void compareCman() {
		Map<Optional<Long>, List<String>> versions = group(nodes, CmanDrift::version);
		versions.remove(Optional.empty());
		if (versions.size() > 1) {
			add("nodes:" + CmanDrift.NAME, "The version that " + CmanDrift.NAME + " runs differs " + between(versions),
					"", true, "");
		}
	}

	private void add(String id, String title, String diff, boolean isProblem, String advice) {
		findings.add(new Item(Kind.BETWEEN_NODES, id, title, diff, isProblem, Cause.CLUSTER, advice));
	}

	/** The nodes' names by the value that they have. */
	static <T> Map<T, List<String>> group(List<SurveyedNode> nodes, Function<SurveyedNode, T> value) {
		Map<T, List<String>> groups = new LinkedHashMap<>();
		nodes.forEach(node -> groups.computeIfAbsent(value.apply(node), _ -> new ArrayList<>()).add(node.name()));
		return groups;
	}

	private static String between(Map<?, List<String>> groups) {
		return "between " + WordList.of(groups.values().stream()
				.map(names -> names.size() == 1 ? names.getFirst() : "(" + String.join(", ", names) + ")").toList());
	}

	private static String values(String name, Map<String, List<String>> groups) {
		return groups.entrySet().stream()
				.map(group -> " " + name + " on " + WordList.of(group.getValue()) + ": " + group.getKey() + "\n")
				.collect(Collectors.joining());
	}
}
