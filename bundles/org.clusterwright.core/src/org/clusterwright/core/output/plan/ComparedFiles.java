package org.clusterwright.core.output.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.WholeFiles;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;

/** The configuration files of a design that somebody compares with files that exist. No scripts: nobody should run those of a dangerous cluster. */
public final class ComparedFiles {
	private record Compared(ImportableFormat format) implements NativeFormat {
		@Override
		public List<NativeFile> generate(EffectiveCluster cluster) {
			return format.compared(cluster);
		}
	}

	private ComparedFiles() {
	}

	public static Plan plan(EffectiveCluster cluster) {
		return plan(cluster, NativeFormats.importable(cluster.stack()).stream().<NativeFormat>map(Compared::new).toList());
	}

	static Plan plan(EffectiveCluster cluster, List<NativeFormat> formats) {
		Planner planner = new Planner(stack -> formats);
		Plan plan = (Plan) planner.plan(cluster, List.of());
		Set<String> names = new HashSet<>();
		List<NodeTree> trees = plan.trees().stream().filter(t -> NativePath.isSegment(t.name()) && names.add(t.name())).toList();
		return new Plan(plan.cluster(), trees.isEmpty() ? List.of(everywhere(cluster, formats)) : trees);
	}

	/** If no node has a name that a directory can have, the files go into one named after the cluster. */
	private static NodeTree everywhere(EffectiveCluster cluster, List<NativeFormat> formats) {
		List<NativeFile> files = new ArrayList<>(WholeFiles.of(cluster, Optional.empty()));
		Set<NativePath> whole = files.stream().map(NativeFile::path).collect(Collectors.toSet());
		formats.stream().flatMap(f -> f.generate(cluster).stream()).filter(f -> f.node().isEmpty() && !whole.contains(f.path())).forEach(files::add);
		Node place = DesignFactory.eINSTANCE.createNode();
		Effective<String> name = Effective.byDefault(NativePath.isSegment(cluster.name().value()) ? cluster.name().value() : "cluster", place, "the cluster's name");
		Effective<Long> one = Effective.byDefault(1L, place, "no node");
		return new NodeTree(new EffectiveNode(place, one, one, name, name, name), files);
	}
}
