package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.agents.HostedResource;
import org.clusterwright.model.agents.NeededPath;
import org.clusterwright.model.agents.NeededPaths;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.text.WordList;
import org.eclipse.xtext.validation.Check;

/** Names the paths that resources need and that only the user can provide. */
@ForStack(family = StackFamily.PACEMAKER)
public class PathChecks extends ResultChecks {
	private static final int MOST_NAMED = 5;

	/** An imported cluster has them all. */
	@Check
	public void pathsHaveProviders(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (!cluster.manages(ManagedPart.PACKAGES) || !cluster.stack().name().hasSystem()) {
			return;
		}
		NeededPaths paths = NeededPaths.of(cluster, Optional.of(graph(design)));
		Map<String, String> unused = paths.ofUser().isEmpty() ? Map.of() : unusedFiles(cluster, paths);
		Map<CibResource, List<String>> left = new LinkedHashMap<>();
		Set<String> lackingPrograms = new HashSet<>();
		for (NeededPath needed : paths.ofUser()) {
			HostedResource resource = needed.resource();
			String path = needed.path().value();
			Optional<String> mistake = mistake(cluster, paths, needed, unused);
			if (mistake.isPresent()) {
				at(Code.PATH_UNPROVIDED, needed.path().origin(), resource.id(), path, mistake.get());
			} else if (needed.use() != NeededPath.Use.PROGRAM || needed.path().origin().element() instanceof Raw
					|| NeededPaths.namesPackages(cluster, resource.service())) {
				left.computeIfAbsent(resource.primitive(), _ -> new ArrayList<>()).add(path);
			} else if (lackingPrograms.add(resource.id())) {
				at(Code.AGENT_PROGRAM_MISSING, resource.needs().origin(), resource.id(), path,
						AgentNeedChecks.setting(resource.service(), "packages", "NAME"));
			}
		}
		left.forEach((resource, own) -> at(Code.PATH_LEFT_TO_USER, resource.element().origin(), resource.id(),
				own.size() <= MOST_NAMED ? WordList.of(own) : own.getFirst() + " and " + (own.size() - 1) + " more"));
	}

	private static Optional<String> mistake(EffectiveCluster cluster, NeededPaths paths, NeededPath needed,
			Map<String, String> unused) {
		String path = needed.path().value();
		if (cluster.nodes().stream().anyMatch(node -> paths.has(node, path))) {
			return Optional.of("the design does not give it to "
					+ WordList.of(needed.lacking().stream().map(node -> node.name().value()).toList()));
		}
		return Optional.ofNullable(unused.getOrDefault(name(path), unused.get(shape(path))))
				.map(other -> "the design has no such file; did you mean " + other + "?");
	}

	/** The design's files that no resource names, and that name no path themselves, by name and by shape. */
	private static Map<String, String> unusedFiles(EffectiveCluster cluster, NeededPaths paths) {
		Set<String> files = new TreeSet<>(WholeTexts.of(cluster, Optional.empty()).keySet());
		for (NeededPath needed : paths.all()) {
			files.remove(needed.path().value());
			if (needed.path().origin().element() instanceof Raw naming) {
				files.remove(naming.getPath());
			}
		}
		Map<String, String> byShape = new HashMap<>();
		// What lies directly in /etc has nothing in common.
		files.stream().filter(file -> !file.matches("/etc/[^/]*"))
				.forEach(file -> byShape.putIfAbsent(shape(file), file));
		files.forEach(file -> byShape.putIfAbsent(name(file), file));
		return byShape;
	}

	private static String name(String path) {
		return path.substring(path.lastIndexOf('/') + 1);
	}

	/** The directory and the extension. */
	private static String shape(String path) {
		int slash = path.lastIndexOf('/');
		int dot = path.lastIndexOf('.');
		return dot > slash ? path.substring(0, slash + 1) + path.substring(dot) : path;
	}
}
