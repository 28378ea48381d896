package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;

/** A design on a walk, with its problems and its files. */
final class WalkedDesign {
	final String text;
	final ParsedDesign parsed;
	final EffectiveCluster cluster;
	private Map<String, String> files;

	WalkedDesign(String text) {
		this.text = text;
		parsed = Designs.LANGUAGE.validate(text);
		assertFalse(parsed.hasSyntaxErrors(), text);
		cluster = Stacks.effective(parsed.root().orElseThrow());
	}

	/** By node and path. Only for a design without errors. */
	Map<String, String> files() {
		if (files == null) {
			files = new TreeMap<>();
			((Plan) new Planner().plan(cluster, parsed.findings())).trees().forEach(tree -> tree.files().forEach(
					file -> files.put(tree.node().name().value() + file.path().text(), file.content().text())));
		}
		return files;
	}

	Optional<String> file(String path) {
		return files().keySet().stream().filter(one -> one.endsWith(path)).findFirst().map(files()::get);
	}

	/** The errors and warnings beyond those of another design, whatever they name. */
	List<Finding> problemsBeyond(WalkedDesign other) {
		List<Code> known = new ArrayList<>(other.problems().map(Finding::code).toList());
		return problems().filter(problem -> !known.remove(problem.code())).toList();
	}

	private Stream<Finding> problems() {
		return parsed.findings().stream().filter(one -> one.severity() != Severity.INFO);
	}
}
