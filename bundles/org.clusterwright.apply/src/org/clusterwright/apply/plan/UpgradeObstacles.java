package org.clusterwright.apply.plan;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackagedAgents;
import org.clusterwright.model.text.WordList;

/** Finds what would break an upgrade to Debian 13, before any node is touched. */
record UpgradeObstacles(Draft draft) {
	/** For each word of upgrade.sh, with the node and the details. */
	private static final Map<String, String> OF_NODE = Map.of(
			"held", "%s holds back the package %s. Release it with apt-mark unhold.",
			"no-sources", "apt on %s has no package lists from Debian. Check its sources, and run apt-get update.",
			"source", "%s has a package source that is not Debian's bookworm: %s. Disable it, or change it to its "
					+ "suite for trixie.",
			"pinned", "%s pins package versions in %s. Remove the pins for the upgrade.",
			"unfinished", "On %s, the installation of %s is unfinished. Run dpkg --configure -a.",
			"converts", "%s has %s. Debian 13 replaces that with a version that changes its data or configuration, "
					+ "and the old one cannot stay. Upgrade the nodes by hand after a backup, and then apply.",
			"old-ssh", "%s has OpenSSH %s, which can lock you out during the upgrade. First use " + operate("update")
					+ ".",
			"sysctl", "%s has settings in %s, which Debian 13 does not read. Move them to /etc/sysctl.d.",
			"space", "On %s, %s. Make room there.");
	/** From Pacemaker's xml/upgrade-3.10-*.xsl and its change log: what version 3 removes or ignores. */
	private static final Set<String> DROPPED_ELEMENTS = Set.of("master", "rkt", "lifetime");
	private static final Set<String> DROPPED_ATTRIBUTES = Set.of("masters", "moon", "rsc-instance",
			"with-rsc-instance", "first-instance", "then-instance");
	private static final Set<String> DROPPED_SETTINGS = Set.of("remove-after-stop", "restart-type", "can_fail",
			"can-fail", "role_after_failure");

	void checkNode(String node) {
		Map<String, List<String>> found = draft.known(draft.node(node).answer(StackUpgrade.HEADING)).stream()
				.flatMap(String::lines).map(line -> line.split(" ", 2)).collect(Collectors.groupingBy(words -> words[0],
						TreeMap::new, Collectors.mapping(words -> words[words.length - 1], Collectors.toList())));
		if (!found.containsKey("end") && !draft.isRefused()) {
			draft.refuse(RefusalCode.UNSEEN, node + " has not told whether it can be upgraded. Plan again.");
		}
		found.keySet().stream().filter(OF_NODE::containsKey).forEach(word -> draft.refuse(RefusalCode.NOT_READY,
				OF_NODE.get(word).formatted(node, WordList.of(found.get(word)))));
		found.getOrDefault("postgresql", List.of()).forEach(server -> draft.warn(server + " stays installed, and its "
				+ "data is not converted. Debian 13 has no updates for it. The new C library may sort text "
				+ "differently, so run REINDEX in each database that warns of a collation version mismatch."));
	}

	/** The running CIB may have more than the design. */
	void checkCib(CibElement configuration) {
		for (CibElement element : configuration.all()) {
			dropped(element).forEach(what -> refuse("Pacemaker 3 does not support " + what, element));
			if (element.tag().equals("primitive") || element.tag().equals("template")) {
				String agent = agent(element);
				if (PackagedAgents.packageOf(Distribution.DEBIAN12, agent).isPresent()
						&& PackagedAgents.isMissing(Distribution.DEBIAN13, agent)) {
					refuse("Debian 13 does not have the agent " + agent, element);
				}
			}
		}
	}

	static String agent(CibElement resource) {
		return Stream.of("class", "provider", "type").map(resource::get).filter(part -> !part.isEmpty())
				.collect(Collectors.joining(":"));
	}

	private static Stream<String> dropped(CibElement element) {
		return Stream.of(Stream.of(element.tag()).filter(DROPPED_ELEMENTS::contains),
				element.attributes().keySet().stream().filter(DROPPED_ATTRIBUTES::contains),
				Stream.of(element.get("name")).filter(DROPPED_SETTINGS::contains),
				Stream.of(element.get("class")).filter(Set.of("nagios", "upstart")::contains),
				Stream.of("fencing levels above 9").filter(any -> element.get("index").matches("0*[1-9]\\d+")))
				.flatMap(names -> names);
	}

	private void refuse(String what, CibElement element) {
		draft.refuse(RefusalCode.UNSUPPORTED, what + ", which " + (element.id().isEmpty() ? element.parent() : element)
				.id() + " uses. Change that before the upgrade.");
	}
}
