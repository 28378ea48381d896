package org.clusterwright.formats.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;

/** Some agents create their server's log file but not its directory, and the server does not start without it. */
public final class LogDirectorySteps {
	/** With the resource's ID after it. */
	private static final String ID = "log-directory-";
	/** Elsewhere, a log may be among data that the node does not have yet. */
	private static final String LOGS = "/var/log/";

	private LogDirectorySteps() {
	}

	/** For each resource of these agents that logs to a directory below /var/log, unless the cluster mounts it. */
	public static List<BuildStep> of(EffectiveCluster cluster, Predicate<String> agents) {
		String key = Distribution.of(cluster.stack().name()).family() == PackageFamily.DEBIAN ? "debian-log" : "el-log";
		List<CibResource> primitives = Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream())
				.filter(resource -> !resource.agent().isEmpty()).toList();
		List<BuildStep> steps = new ArrayList<>();
		for (CibResource primitive : primitives) {
			if (AgentNeeds.facts(primitive.agent(), key).isEmpty() || !agents.test(primitive.agent())) {
				continue;
			}
			for (Effective<String> log : primitive.needs().values(key)) {
				String directory = log.value().replaceFirst("/+[^/]*$", "");
				if (directory.startsWith(LOGS) && primitives.stream().noneMatch(p -> p.needs().provides(directory))) {
					steps.add(step(cluster, primitive, ShellWords.quote(directory)));
				}
			}
		}
		return steps;
	}

	private static BuildStep step(EffectiveCluster cluster, CibResource primitive, String directory) {
		String owner = ShellWords.quote(primitive.needs().values("log-owner").getFirst().value());
		String test = "test -d " + directory;
		return new BuildStep(ID + primitive.id().replaceAll("[^\\w.-]", "_"), BuildStep.Phase.SYSTEM,
				BuildStep.Handling.RUN, cluster.services().nodesOf(primitive.top().id()), "Log directories")
				.withText("The agent does not create the directory of its server's log.")
				.withCommands(test + " || install -d -o " + owner + " -m 750 " + directory).withTest(test);
	}
}
