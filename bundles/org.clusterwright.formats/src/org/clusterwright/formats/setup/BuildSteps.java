package org.clusterwright.formats.setup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;

/** The build steps of a design, in the order in which they are done. The stacks rhcs3 and other have none. */
public record BuildSteps(List<BuildStep> all) {
	// The IDs of steps that apply does in its own way.
	public static final String SBD = "sbd";
	public static final String SSH = "ssh";

	public static BuildSteps of(EffectiveCluster cluster) {
		return cluster.theme(BuildSteps.class, () -> new BuildSteps(switch (cluster.stack().name().family()) {
			case RHCS -> List.of();
			case PACEMAKER -> cluster.stack().name().hasSystem()
					? collect(cluster, Distribution.of(cluster.stack().name())) : List.of();
		}));
	}

	private static List<BuildStep> collect(EffectiveCluster cluster, Distribution distribution) {
		List<BuildStep> steps = new ArrayList<>();
		new SoftwareSteps(cluster, distribution, steps).add();
		steps.addAll(RepositorySteps.of(cluster));
		new NewNodeSteps(cluster, distribution, steps).add();
		if (distribution.family() == PackageFamily.EL) {
			new ElSteps(cluster, distribution, steps).add();
		}
		new AgentSteps(cluster, steps).add();
		steps.addAll(LogDirectorySteps.of(cluster, _ -> true));
		new WorkloadSteps(cluster, distribution, steps).add();
		return steps.stream().filter(step -> !step.nodes().isEmpty()).sorted(Comparator.comparing(BuildStep::phase))
				.toList();
	}

	public List<BuildStep> in(Phase phase) {
		return all.stream().filter(step -> step.phase() == phase).toList();
	}

	public Optional<BuildStep> find(String id) {
		return all.stream().filter(step -> step.id().equals(id)).findFirst();
	}

	/** Whether a node has the same step here as in another design. */
	public boolean has(BuildStep other, String node) {
		return find(other.id()).filter(step -> step.commands().equals(other.commands())
				&& step.test().equals(other.test()) && step.nodeNames().contains(node)).isPresent();
	}

	/** Whether the design has its own text for a file. */
	static boolean hasRaw(EffectiveCluster cluster, String path) {
		return Stream.concat(Statements.all(cluster.design(), Raw.class).stream(),
				cluster.nodes().stream().flatMap(node -> Statements.all(node.design(), Raw.class).stream()))
				.anyMatch(raw -> path.equals(raw.getPath()));
	}

	static boolean hasPackage(EffectiveCluster cluster, String name) {
		return cluster.packages().stream().anyMatch(required -> required.name().equals(name));
	}

	static boolean hasProgram(EffectiveCluster cluster, String unit) {
		return cluster.servicePrograms().all().stream().anyMatch(used -> used.program().script().equals(unit));
	}
}
