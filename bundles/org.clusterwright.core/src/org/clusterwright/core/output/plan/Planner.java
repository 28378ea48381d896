package org.clusterwright.core.output.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.WholeFiles;
import org.clusterwright.formats.lines.PlacedLines;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.findings.Finding;

/** Turns a design into the plan of all its files: runs the formats of its stack and gives each node its tree. Nobody else calls the formats. */
public final class Planner {
	private static final Comparator<NativeFile> BY_PATH = Comparator.comparing(NativeFile::path);

	private final Function<Stack, List<NativeFormat>> formats;

	/** With the formats of each design's own stack. */
	public Planner() {
		this(NativeFormats::of);
	}

	public Planner(Function<Stack, List<NativeFormat>> formats) {
		this.formats = formats;
	}

	/** The plan of a cluster, refused when its findings hold an error that is no danger. */
	public Planning plan(EffectiveCluster cluster, List<Finding> findings) {
		return plan(cluster, findings, () -> false);
	}

	/** Also refused once {@code cancelled} is true, which is asked between formats. */
	public Planning plan(EffectiveCluster cluster, List<Finding> findings, BooleanSupplier cancelled) {
		if (findings.stream().anyMatch(Finding::isMistake)) {
			return new Planning.Refused(findings);
		}
		List<NativeFile> everywhere = new ArrayList<>();
		Map<EffectiveNode, List<NativeFile>> own = new HashMap<>();
		for (NativeFormat format : formats.apply(cluster.stack())) {
			if (cancelled.getAsBoolean()) {
				return new Planning.Refused(findings);
			}
			for (NativeFile file : PlacedLines.into(format.generate(cluster), cluster)) {
				file.node().map(n -> own.computeIfAbsent(n, k -> new ArrayList<>())).orElse(everywhere).add(file);
			}
		}
		// Sorted once, since a large design has hundreds of files that every node gets.
		everywhere.sort(BY_PATH);
		for (int i = 1; i < everywhere.size(); i++) {
			if (BY_PATH.compare(everywhere.get(i - 1), everywhere.get(i)) == 0) {
				throw new IllegalStateException("two formats write " + everywhere.get(i).path());
			}
		}
		return new Plan(cluster.name().value(), cluster.nodes().stream().map(n -> tree(cluster, n, everywhere, own.getOrDefault(n, List.of()))).toList());
	}

	private static NodeTree tree(EffectiveCluster cluster, EffectiveNode node, List<NativeFile> everywhere, List<NativeFile> own) {
		List<NativeFile> whole = WholeFiles.of(cluster, Optional.of(node));
		List<NativeFile> files = new ArrayList<>(everywhere);
		List<NativeFile> added = new ArrayList<>(own);
		for (NativeFile w : whole) {
			Predicate<NativeFile> replaced = f -> f.path().equals(w.path())
					|| f instanceof NativeFile.Patch patch && patch.target().equals(w.path());
			files.removeIf(replaced);
			added.removeIf(replaced);
		}
		added.addAll(whole);
		for (NativeFile file : added) {
			int at = Collections.binarySearch(files, file, BY_PATH);
			if (at >= 0) {
				throw new IllegalStateException("two formats write " + file.path() + " of " + node.name().value());
			}
			files.add(-at - 1, file);
		}
		return new NodeTree(node, files);
	}
}
