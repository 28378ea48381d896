package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.core.output.compare.Renumbered;
import org.clusterwright.core.output.compare.StaleVersion;
import org.clusterwright.core.output.compare.WrittenPlace;
import org.clusterwright.core.output.compare.WrittenTree;
import org.clusterwright.core.output.plan.ComparedFiles;
import org.clusterwright.core.output.plan.ParallelTask;
import org.clusterwright.core.output.plan.PathGlob;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.output.plan.Planning;
import org.clusterwright.core.output.plan.UnaffectedFiles;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** A design read, checked and planned: what the verbs that make files begin with. */
record PlannedDesign(ParsedDesign design, Planning planning) {

	/** A second processor plans while the rules run; what it made of a design with errors is thrown away. */
	static PlannedDesign of(DesignInput source, ClusterLanguage language) {
		return of(source, language, false);
	}

	/** @param despiteDangers for work that builds no cluster, such as a change of one that may have them already */
	static PlannedDesign of(DesignInput source, ClusterLanguage language, boolean despiteDangers) {
		return of(source, language, despiteDangers ? ParsedDesign::hasMistakes : ParsedDesign::hasErrors);
	}

	/** For a change, whose procedure refuses the errors that the earlier design lacks. */
	static PlannedDesign forChange(DesignInput source, ClusterLanguage language) {
		return of(source, language, design -> design.hasMistakes() && !design.mayDescribeRunningCluster());
	}

	private static PlannedDesign of(DesignInput source, ClusterLanguage language, Predicate<ParsedDesign> refusal) {
		ParsedDesign parsed = source.parse(language);
		ParallelTask<Planning> draft = ParallelTask.of(() -> new Planner().plan(Stacks.effective(parsed.root().orElseThrow()), List.of()));
		if (parsed.isWhole()) {
			draft.start();
		}
		ParsedDesign design = language.check(parsed, () -> false);
		boolean isRefused = refusal.test(design);
		return new PlannedDesign(design, isRefused || design.root().isEmpty() ? new Planning.Refused(design.findings()) : draft.result());
	}

	/** As {@link #of}, but of the configuration files only, and also where the design's errors are hazards: to be compared with others, never to be installed. */
	static PlannedDesign forComparison(DesignInput source, ClusterLanguage language) {
		ParsedDesign design = source.validate(language);
		boolean whole = design.root().isPresent() && design.findings().stream().noneMatch(f -> f.isError() && !f.code().isHazard());
		return new PlannedDesign(design, whole ? ComparedFiles.plan(Stacks.effective(design.root().get())) : new Planning.Refused(design.findings()));
	}

	/** If the design has errors, but none of them affects the files that match, the plan of those files. */
	Optional<PlannedDesign> despiteErrors(PathGlob only) {
		return design.root().filter(root -> planning instanceof Planning.Refused)
				.flatMap(root -> UnaffectedFiles.plan(Stacks.effective(root), design.findings(), only)).map(plan -> new PlannedDesign(design, plan));
	}

	/** The plan, of one node where that is asked for; absent when the design has errors. */
	Optional<Plan> plan(Optional<String> node) throws UsageException {
		return switch (planning) {
			case Planning.Refused refused -> Optional.empty();
			case Plan plan -> Optional.of(node.isEmpty() ? plan : ofNode(plan, node.get()));
		};
	}

	/** The whole plan. If there is none, prints the design's errors. */
	Optional<Plan> planOrErrors(DesignInput source, Streams streams) throws UsageException {
		FindingReport report = new FindingReport();
		report.add(source.name(), design.findings().stream().filter(Finding::isError).toList());
		report.print(streams.err());
		return plan(Optional.empty());
	}

	/** Only for a design that has a plan. */
	EffectiveCluster cluster() {
		return Stacks.effective(design.root().orElseThrow());
	}

	/** Warnings of what a running cluster would trip over, beside the files that were written last: an old version, other numbers for the same things. */
	List<Finding> sinceLastWritten(Plan plan, WrittenPlace last) {
		List<Finding> findings = new ArrayList<>();
		StaleVersion.of(plan, last).ifPresent(s -> findings.add(s.finding(versionPlace())));
		findings.addAll(Renumbered.findings(design, Stacks.effective(design.root().orElseThrow()), plan, new WrittenTree(last)));
		return design.unsilenced(findings);
	}

	/** The warning that bundles of this version exist, with other files. */
	List<Finding> versionNotRaised(long written) {
		return design.unsilenced(List.of(new StaleVersion(written).finding(versionPlace())));
	}

	private Place versionPlace() {
		EObject cluster = design.root().orElseThrow();
		return Stream.of(DesignPackage.Literals.CLUSTER__VERSION, DesignPackage.Literals.NAMED__NAME).flatMap(f -> NodeModelUtils.findNodesForFeature(cluster, f).stream()).findFirst()
				.map(n -> Place.in(design.text(), n.getOffset(), n.getLength())).orElse(Place.START);
	}

	private static Plan ofNode(Plan plan, String node) throws UsageException {
		return new Plan(plan.cluster(), List.of(plan.tree(node).orElseThrow(
				() -> new UsageException("there is no node " + node + "; the nodes are " + String.join(", ", plan.trees().stream().map(t -> t.name()).toList())))));
	}
}
