package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.also;
import static org.clusterwright.dsl.ide.fixes.FixRule.of;
import static org.clusterwright.dsl.ide.fixes.FixRule.removing;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The cluster's identity, its nodes' ids, and votes. */
final class QuorumFixes {
	static final List<FixRule> RULES = List.of(
			of(Code.SBD_TIMEOUT, p -> property(p, "Change to " + p.arg("seconds"), "stonith-watchdog-timeout",
					p.arg("seconds"))),
			of(Code.FENCE_BEYOND_TIMEOUT, p -> p.values("seconds").stream().map(seconds -> seconds + "s")
					.flatMap(time -> property(p, "Set 'stonith-timeout " + time + "'", "stonith-timeout", time))),
			of(Code.CLUSTER_NAME_TOO_LONG, p -> name(p, p.cluster().getName())),
			of(Code.CLUSTER_NAME_CHARACTERS, p -> name(p, p.cluster().getName())),
			of(Code.CONFIG_VERSION, p -> p.change(p.cluster(), "Change to version 1", c -> c.setVersion(1L))),
			of(Code.NODE_ID_RANGE, QuorumFixes::nodeId),
			of(Code.DUPLICATE_NODE_ID, QuorumFixes::nodeId),
			of(Code.TWO_NODE_COUNT, p -> p.change(p.cluster(), "Use 'quorum majority'", QuorumFixes::majority)),
			of(Code.TWO_NODE_VOTES, p -> p.change(Node.class, "Give the node one vote", n -> n.setVotes(null))),
			of(Code.TWO_NODE_DISK, p -> p.change(p.cluster(), "Set 'quorum with-disk'", c -> {
				Parameters.set(c, "quorum", "with-disk");
				c.getStatements().stream().filter(s -> s instanceof Section x && Settings.find(x, "two-node").isPresent()).forEach(s -> Parameters.unset((Section) s, "two-node"));
			})),
			also(Code.TWO_NODE_DISK, "no-disk", p -> p.change(p.cluster(), "Remove the quorum disk ('quorumd')",
					c -> c.getStatements().stream().filter(s -> s instanceof Section x && "quorumd".equals(x.getName())).toList().forEach(EcoreUtil::remove))),
			removing(Code.TWO_NODE_EXPECTED, "Remove 'expected-votes' and use 1"),
			of(Code.TWO_NODE_LOST, p -> p.change(p.cluster(), "Set 'quorum two-node'", c -> Parameters.set(c, "quorum", "two-node"))),
			removing(Code.EXPECTED_VOTES_SUM, s -> "Remove 'expected-votes' and let " + s.membership() + " use the total"),
			also(Code.EXPECTED_VOTES_SUM, "sum", p -> p.change(Setting.class, "Change to " + p.arg("sum"), s -> Parameters.set(s, p.arg("sum")))),
			of(Code.QUORUM_DISK_MISSING, p -> p.change(p.cluster(), "Add a 'quorumd' section with the label qdisk", QuorumFixes::disk)),
			also(Code.QUORUM_DISK_MISSING, "no-disk", p -> p.effective().nodes().size() == 2 ? p.change(p.cluster(), "Set 'quorum two-node'", c -> Parameters.set(c, "quorum", "two-node"))
					: p.change(p.cluster(), "Set 'quorum majority'", QuorumFixes::majority)),
			of(Code.QUORUM_DISK_UNNAMED, p -> p.change(Section.class, "Identify the disk by label: set 'label qdisk'", s -> Parameters.set(s, "label", "qdisk"))),
			of(Code.QUORUM_DISK_VOTES, p -> p.change(Setting.class, "Change to " + p.arg("votes"), s -> Parameters.set(s, p.arg("votes")))),
			of(Code.QUORUM_DISK_NO_HEURISTIC, p -> p.change(Section.class, "Set 'master-wins yes'", s -> Parameters.set(s, "master-wins", "yes"))),
			of(Code.QUORUM_DISK_SLOW, QuorumFixes::slowDisk));

	private QuorumFixes() {
	}

	/** Changes a cluster property where it is written. */
	private static Stream<Cure> property(Problem problem, String title, String name, String value) {
		return problem.change(problem.cluster(), title, design -> {
			EObject written = Stacks.resources(Stacks.effective(design)).flatMap(cib -> cib.property(name))
					.filter(Effective::isSet).map(set -> set.origin().element()).orElse(design);
			switch (written) {
				case Option option -> Parameters.set(option.getValues(), List.of(value));
				case CibPair pair -> Parameters.set(pair.getValues(), List.of(value));
				case ConfigEntry entry -> Parameters.set(entry.getValues(), List.of(value));
				default -> Parameters.set(Parameters.section(design, "pacemaker"), name, value);
			}
		});
	}

	private static void majority(Cluster cluster) {
		Parameters.set(cluster, "quorum", "majority");
		cluster.getStatements().stream().filter(s -> s instanceof Section x && Settings.find(x, "two-node").isPresent()).forEach(s -> Parameters.unset((Section) s, "two-node"));
	}

	private static void disk(Cluster cluster) {
		Section section = Parameters.section(cluster, "quorumd");
		Parameters.set(section, "label", "qdisk");
		Parameters.set(section, "master-wins", "yes");
	}

	private static Stream<Cure> name(Problem problem, String name) {
		String plain = name.replaceAll("[^A-Za-z0-9_-]+", "-").replaceFirst("^[^A-Za-z0-9]+", "");
		String fitting = plain.substring(0, Math.min(problem.effective().stack().limits().clusterName(), plain.length())).replaceFirst("[_-]+$", "");
		return fitting.isEmpty() ? Stream.empty() : problem.change(problem.cluster(), "Rename the cluster to '" + fitting + "'", c -> c.setName(fitting));
	}

	private static Stream<Cure> nodeId(Problem problem) {
		long id = problem.free().nodeId();
		return problem.change(Node.class, "Change to ID " + id, n -> n.setNodeId(id));
	}

	/** A tko that is not set would grow with the token. */
	private static Stream<Cure> slowDisk(Problem problem) {
		String token = Long.parseLong(problem.arg("millis")) / 1000 + "s";
		return problem.change(problem.cluster(), "Set 'token " + token + "' for 'tko " + problem.arg("tko") + "'", c -> {
			Parameters.set(Parameters.section(c, "quorumd"), "tko", problem.arg("tko"));
			Parameters.set(Parameters.section(c, "totem"), "token", token);
		});
	}
}
