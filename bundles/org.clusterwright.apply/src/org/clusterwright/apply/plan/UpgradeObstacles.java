package org.clusterwright.apply.plan;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.DroppedConfig;
import org.clusterwright.model.stack.pacemaker.PackagedAgents;
import org.clusterwright.model.text.DataLines;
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
					+ "and the old one cannot stay. Once it has run on an upgraded node, it must not move back. "
					+ "Back it up, upgrade the nodes by hand as its manual says, and then apply.",
			"old-ssh", "%s has OpenSSH %s, which can lock you out during the upgrade. First use " + operate("update")
					+ ".",
			"sysctl", "%s has settings in %s, which Debian 13 does not read. Move them to /etc/sysctl.d.",
			"space", "On %s, %s. Make room there.");
	private static final String OLD_SERVER = " stays installed, and its data is not converted. Debian 13 has no "
			+ "updates for it. The new C library may sort text differently, so run REINDEX in each database that "
			+ "warns of a collation version mismatch.";
	/** Pacemaker's xml/upgrade-3.10-*.xsl also take these out, so a running cluster would change unnoticed. */
	private static final Set<String> DROPPED_ATTRIBUTES = Set.of("rsc-instance", "with-rsc-instance", "first-instance",
			"then-instance");
	private static final Set<String> DROPPED_SETTINGS = Set.of("remove-after-stop", "restart-type", "can_fail",
			"can-fail", "role_after_failure");

	/** A procedure has not seen the nodes, so its reader makes the checks. */
	void addChecksByHand(List<String> nodes) {
		draft.step(StepKind.CHECK, "Look for obstacles")
				.note("Back up your data and each node's /etc. If you can reach the nodes, \"clusterwright plan FILE "
						+ "--upgrade\" makes these checks for you, and also checks the running CIB.")
				.note("Work in tmux or on the console, because a lost connection would end dpkg. After an "
						+ "interruption, repeat the step that you were in.")
				.add(new ByHand(nodes));
	}

	private record ByHand(List<String> nodes) implements Action {
		@Override
		public Risk risk() {
			return Risk.NONE;
		}

		@Override
		public void perform(Site site) {
			throw new IllegalStateException("only a procedure has this step");
		}

		@Override
		public void describe(DocumentBuilder out) {
			out.run(Action.on(nodes), NewProgramCheck.forPasting(DataLines.text(StackUpgrade.class, "upgrade.sh")));
			out.text("The last line must be `end -`. Deal with every other line first. They mean:");
			new TreeMap<>(OF_NODE).forEach((word, text) -> out.text("`" + word + "`: "
					+ text.formatted("NODE", "DETAIL")));
			out.text("`postgresql`: The server" + OLD_SERVER);
		}
	}

	void checkNode(String node) {
		Map<String, List<String>> found = draft.known(draft.node(node).answer(StackUpgrade.HEADING)).stream()
				.flatMap(String::lines).map(line -> line.split(" ", 2)).collect(Collectors.groupingBy(words -> words[0],
						TreeMap::new, Collectors.mapping(words -> words[words.length - 1], Collectors.toList())));
		if (!found.containsKey("end") && !draft.isRefused()) {
			draft.refuse(RefusalCode.UNSEEN, node + " has not told whether it can be upgraded. Plan again.");
		}
		found.keySet().stream().filter(OF_NODE::containsKey).forEach(word -> draft.refuse(RefusalCode.NOT_READY,
				OF_NODE.get(word).formatted(node, WordList.of(found.get(word)))));
		found.getOrDefault("postgresql", List.of()).forEach(server -> draft.warn(server + OLD_SERVER));
	}

	/** The running CIB may have more than the design. */
	void checkCib(CibElement configuration) {
		for (CibElement element : configuration.all()) {
			dropped(element).forEach(what -> refuse("Pacemaker 3 does not support " + what, element));
			if (becomesUnique(element, configuration)) {
				draft.refuse(RefusalCode.UNSUPPORTED, "Pacemaker 3 makes " + element.id() + " globally unique, because "
						+ "its clone-node-max is above 1, and would stop its running instances. Before the upgrade, "
						+ "give it the meta attribute globally-unique=false, which keeps it as it is.");
			}
			if (element.tag().equals("primitive") || element.tag().equals("template")) {
				String agent = agent(element);
				if (PackagedAgents.packageOf(Distribution.DEBIAN12, agent).isPresent()
						&& PackagedAgents.isMissing(Distribution.DEBIAN13, agent)) {
					refuse("Debian 13 does not have the agent " + agent, element);
				}
			}
		}
	}

	/** By detect_unique() in Pacemaker 3's lib/pengine/complex.c. Rules and references are left to its scheduler. */
	private static boolean becomesUnique(CibElement clone, CibElement configuration) {
		return clone.tag().matches("clone|master") && meta(clone, configuration, "globally-unique").isEmpty()
				&& meta(clone, configuration, "clone-node-max").orElse("1").matches("\\+?0*([2-9]|[1-9]\\d+)");
	}

	private static Optional<String> meta(CibElement resource, CibElement configuration, String name) {
		return Stream.concat(Stream.of(resource), configuration.children("rsc_defaults"))
				.flatMap(owner -> owner.pair("meta_attributes", name).stream()).map(pair -> pair.get("value"))
				.findFirst();
	}

	static String agent(CibElement resource) {
		return Stream.of("class", "provider", "type").map(resource::get).filter(part -> !part.isEmpty())
				.collect(Collectors.joining(":"));
	}

	private static Stream<String> dropped(CibElement element) {
		String tag = element.tag();
		Stream<Optional<DroppedConfig>> unsupported = Stream.concat(
				Stream.of(DroppedConfig.ofElement(tag), DroppedConfig.ofRules(tag, element.children("rule").count())),
				element.attributes().keySet().stream()
						.map(name -> DroppedConfig.ofAttribute(tag, name, element.get(name))));
		return Stream.of(unsupported.flatMap(Optional::stream).map(DroppedConfig::what),
				element.attributes().keySet().stream().filter(DROPPED_ATTRIBUTES::contains),
				Stream.of(element.get("name")).filter(DROPPED_SETTINGS::contains),
				Stream.of("fencing levels above 9").filter(_ -> element.get("index").matches("0*[1-9]\\d+")))
				.flatMap(names -> names);
	}

	private void refuse(String what, CibElement element) {
		draft.refuse(RefusalCode.UNSUPPORTED, what + ", which " + (element.id().isEmpty() ? element.parent() : element)
				.id() + " uses. Change that before the upgrade.");
	}
}
