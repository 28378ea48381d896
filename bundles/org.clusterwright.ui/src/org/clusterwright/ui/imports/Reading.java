package org.clusterwright.ui.imports;

import java.util.List;
import java.util.Optional;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportRefused;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.ui.DesignServices;

/** What a list of sources amounts to: a design with its nodes, or the reason why there is none. */
record Reading(List<Source> sources, Optional<ImportedDesign> design, String cluster, List<String> nodes, Optional<String> refusal) {

	static final Reading NOTHING = without(List.of(), Optional.empty());

	/** Slow. An unreadable source blocks the import, because a design that silently lacks a node is worse than none. */
	static Reading of(List<Source> sources, Optional<StackName> stack) {
		Optional<String> problem = sources.stream().flatMap(s -> s.problem().stream()).findFirst();
		if (sources.isEmpty() || problem.isPresent()) {
			return without(sources, problem);
		}
		try {
			List<String> local = sources.stream().filter(s -> !s.pasted()).map(Source::location).filter(l -> !SshSource.isRemote(l)).toList();
			ClusterLanguage language = stack.map(DesignServices.language()::on).orElseGet(DesignServices::language);
			ImportedDesign design = new DesignImport(language).read(sources.stream().flatMap(Source::ownedFiles).toList(), local);
			Cluster cluster = DesignServices.language().parse(design.text()).root().orElseThrow();
			List<String> nodes = Statements.all(cluster, Node.class).stream().map(Node::getName).toList();
			return new Reading(sources, Optional.of(design), cluster.getName(), nodes, Optional.empty());
		} catch (ImportRefused e) {
			return without(sources, Optional.of(e.getMessage()));
		}
	}

	private static Reading without(List<Source> sources, Optional<String> refusal) {
		return new Reading(sources, Optional.empty(), "", List.of(), refusal);
	}
}
