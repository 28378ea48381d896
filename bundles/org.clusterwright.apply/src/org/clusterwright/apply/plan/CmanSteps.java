package org.clusterwright.apply.plan;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.readers.DrbdState;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.model.text.WordList;

/** Plans a change to a cluster of cman and rgmanager: files, and a new version of cluster.conf. */
final class CmanSteps {
	/** What the daemons take from a new version. See "Updating a Configuration" in RHEL 6's Cluster Administration. */
	private static final Set<String> LIVE_SECTIONS = Set.of("rm", "logging", "fencedevices", "clusternodes");
	private static final String BY_HAND = " On this stack, follow \"" + Headings.CHANGE + "\" in the runbook for that.";

	private final Draft draft;
	private final List<String> nodes;
	private final String path;
	private final long version;

	CmanSteps(Draft draft) {
		this.draft = draft;
		nodes = draft.design().nodeNames();
		path = draft.cluster().stack().configuration().path();
		version = draft.cluster().version().value();
	}

	void add() {
		if (!draft.newNodes().isEmpty()) {
			draft.refuse(WordList.of(draft.newNodes())
					+ " is in no cluster yet. On this stack, build it by the runbook.");
			return;
		}
		draft.files(file -> !file.isCosmetic() && (file.kind() == FileKind.DRBD || file.kind() == FileKind.LVM))
				.forEach(file -> draft.refuse(file.path() + " changes, and storage is in use." + BY_HAND));
		List<FileChange> configuration = draft.take(file -> file.kind() == FileKind.CLUSTER_CONF);
		List<FileChange> files = draft.take(file -> file.kind() != FileKind.LVM);
		if (!files.isEmpty()) {
			StepBuilder step = draft.step(StepKind.FILES, "Install files").install(files, "--live-drbd")
					.activated(files);
			List<String> later = files.stream().filter(file -> !file.isCosmetic() && file.kind() != FileKind.HOSTS)
					.map(FileChange::path).distinct().toList();
			if (!later.isEmpty()) {
				step.note("Nothing is restarted. These take effect when their program next starts: "
						+ WordList.of(later) + ".");
			}
		}
		TimeZoneChange.add(draft);
		long running = nodes.stream().mapToLong(node -> runningVersion(draft.node(node)).orElse(version)).min()
				.orElseThrow();
		if (!configuration.isEmpty() || running < version) {
			addConfiguration(configuration, running);
		}
		if (!draft.isOffline()) {
			draft.markCompared();
			nodes.forEach(node -> checkHealth(draft.node(node)));
		}
	}

	static Optional<Long> runningVersion(NodeState node) {
		return Pattern.compile("(?m)^Config Version: (\\d{1,18})").matcher(node.section("cman")).results()
				.map(match -> Long.valueOf(match.group(1))).findFirst();
	}

	private void addConfiguration(List<FileChange> files, long running) {
		StepBuilder step = draft.step(StepKind.RESOURCES, "Load version " + version + " of cluster.conf");
		if (running >= version && files.stream().anyMatch(file -> !draft.node(file.node()).isPending(path))
				&& !draft.isOffline()) {
			draft.refuse("cluster.conf changes, and cman has version " + running
					+ " already. Raise the design's version.");
		}
		if (files.isEmpty()) {
			step.show("the version that cman runs", String.valueOf(running), String.valueOf(version));
			step.mayRestart().note("The nodes have the file already, so what it changes is not known.");
		}
		files.forEach(file -> judge(step, file));
		// Every node has the file, so -S leaves out ccs_sync, which would need ricci's password.
		step.install(files).reload(nodes.subList(0, 1), "cman_tool version -r -S").await(nodes,
				"cman_tool status | grep -x 'Config Version: " + version + "'", "cman has the new version",
				Duration.ofMinutes(1)).activated(files);
	}

	private void judge(StepBuilder step, FileChange file) {
		Optional<CibElement> before = file.before().flatMap(CibElement::parse);
		CibElement after = CibElement.parse(file.after().orElseThrow()).orElseThrow();
		if (before.isEmpty()) {
			draft.refuse("cluster.conf on " + file.node() + " is not well-formed XML. Correct it there first.");
			return;
		}
		Stream.of(before.get(), after).flatMap(root -> root.children().stream()).map(CibElement::tag).distinct()
				.filter(tag -> !LIVE_SECTIONS.contains(tag) && !meaning(before.get(), tag).equals(meaning(after, tag)))
				.forEach(tag -> draft.refuse("<" + tag + "> changes in cluster.conf, which needs a restart."
				+ BY_HAND));
		if (before.get().all("clusternode").count() != after.all("clusternode").count()) {
			draft.refuse("The number of nodes changes. On this stack, follow \"Add a node\" in the runbook.");
		}
		Map<String, String> services = services(after);
		List<String> changed = services(before.get()).entrySet().stream()
				.filter(service -> !service.getValue().equals(services.get(service.getKey()))).map(Map.Entry::getKey)
				.toList();
		if (!changed.isEmpty()) {
			step.interrupts(changed).note("rgmanager has no simulator. These are the services whose resources change; "
					+ "it may restart only a part of one.");
		}
	}

	/** Each service and guest, with the shared resources that it refers to. */
	private static Map<String, String> services(CibElement root) {
		CibElement manager = root.section("rm");
		Map<String, String> services = new TreeMap<>();
		for (CibElement service : manager.children().stream().filter(e -> e.tag().matches("service|vm")).toList()) {
			Stream<CibElement> shared = service.all().stream().filter(use -> !use.get("ref").isEmpty())
					.flatMap(use -> manager.section("resources").children(use.tag())
							.filter(r -> List.of(r.get("name"), r.get("address")).contains(use.get("ref"))));
			services.put(service.get("name"), Stream.concat(Stream.of(service), shared).map(CmanSteps::meaning)
					.collect(Collectors.joining()));
		}
		return services;
	}

	private static String meaning(CibElement root, String tag) {
		return root.children(tag).filter(e -> !e.attributes().isEmpty() || !e.children().isEmpty())
				.map(CmanSteps::meaning).collect(Collectors.joining());
	}

	private static String meaning(CibElement element) {
		return element.tag() + new TreeMap<>(element.attributes())
				+ element.children().stream().map(CmanSteps::meaning).toList();
	}

	private void checkHealth(NodeState node) {
		if (runningVersion(node).isEmpty()) {
			draft.refuse("cman is not running on " + node.name() + ". Find out why, and start it there.");
		} else if (node.section("cman").contains("Activity blocked")) {
			draft.refuse(node.name() + " has no quorum. See \"clusterwright status\".");
		} else if (node.lines("cman-nodes").stream().anyMatch(line -> line.matches("\\s*\\d+\\s+[Xd]\\s.*"))) {
			draft.refuse("Not every node is a member, as " + node.name() + " sees it. See \"clusterwright status\".");
		}
		String drbd = node.section("drbd");
		Optional<DrbdState> state = drbd.isBlank() ? Optional.of(DrbdState.NONE) : DrbdState.read(drbd);
		if (state.isEmpty()) {
			draft.refuse("The state of DRBD on " + node.name() + " cannot be read. See /proc/drbd there.");
		} else if (state.get().resources().stream().flatMap(resource -> resource.volumes().stream())
				.anyMatch(own -> own.peers().stream().anyMatch(peer -> !own.isUpToDate() || !peer.isUpToDate()))) {
			draft.refuse("DRBD is not in sync on " + node.name()
					+ ". Wait for the resync, or see \"clusterwright status\".");
		}
	}
}
