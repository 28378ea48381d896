package org.clusterwright.apply.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.storage.RgmanagerDisks;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.model.text.WordList;

/** Plans a change to a cluster of cman and rgmanager: files, and a new version of cluster.conf. */
final class CmanSteps {
	/** What the daemons take from a new version. See "Updating a Configuration" in RHEL 6's Cluster Administration. */
	private static final Set<String> LIVE_SECTIONS = Set.of("rm", "logging", "fencedevices", "clusternodes",
			"fence_daemon");
	/** What reread_ccs in fenced's config.c reads. */
	private static final Set<String> LIVE_DELAYS = Set.of("post_join_delay", "post_fail_delay", "override_time");
	private static final String BY_HAND = " On this stack, follow \"" + Headings.CHANGE + "\" in the runbook for that.";

	private final Draft draft;
	private final List<String> nodes;
	private final String path;
	private final long version;
	private final RgmanagerConfiguration wanted;
	private final CmanHealth health;

	CmanSteps(Draft draft) {
		this.draft = draft;
		nodes = draft.design().nodeNames();
		path = draft.cluster().stack().configuration().path();
		version = draft.cluster().version().value();
		// The two sides of a change have their passwords in the same form, so its text is preferred.
		String text = draft.files(file -> file.kind() == FileKind.CLUSTER_CONF).stream()
				.flatMap(file -> file.after().stream()).findFirst()
				.orElseGet(() -> draft.design().text(nodes.getFirst(), path));
		wanted = RgmanagerConfiguration.of(CibElement.parse(text).orElseThrow());
		health = new CmanHealth(draft, wanted);
	}

	void add() {
		if (!draft.newNodes().isEmpty()) {
			draft.refuse(RefusalCode.UNSUPPORTED, WordList.of(draft.newNodes())
					+ " is in no cluster yet. On this stack, build it by the runbook.");
			return;
		}
		draft.files(file -> (file.kind() == FileKind.DRBD || file.kind() == FileKind.LVM) && !file.isCosmetic())
				.forEach(file -> draft.refuse(RefusalCode.UNSUPPORTED,
						file.path() + " changes, and storage is in use." + BY_HAND));
		List<String> options = new ArrayList<>(List.of("--live-drbd"));
		options.addAll(RgmanagerDisks.check(draft));
		List<FileChange> configuration = draft.take(file -> file.kind() == FileKind.CLUSTER_CONF);
		List<FileChange> files = draft.take(file -> file.kind() != FileKind.LVM);
		if (!files.isEmpty()) {
			StepBuilder step = draft.step(StepKind.FILES, "Install files")
					.install(files, options.toArray(String[]::new)).activated(files);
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
		new SiteWork(draft).addLogins();
		new SiteWork(draft).add();
		if (!draft.isOffline()) {
			draft.markCompared();
			health.run();
		}
	}

	static Optional<Long> runningVersion(SurveyedNode node) {
		return Pattern.compile("(?m)^Config Version: (\\d{1,18})").matcher(node.section("cman")).results()
				.map(match -> Long.valueOf(match.group(1))).findFirst();
	}

	private void addConfiguration(List<FileChange> files, long running) {
		StepBuilder step = draft.step(StepKind.RESOURCES, "Load version " + version + " of cluster.conf");
		if (running >= version && files.stream().anyMatch(file -> !draft.node(file.node()).isPending(path))
				&& !draft.isOffline()) {
			draft.refuse(RefusalCode.UNSUPPORTED, "cluster.conf changes, and cman has version " + running
					+ " already. Raise the design's version.");
		}
		RgmanagerSteps services = new RgmanagerSteps(draft, step, wanted);
		boolean concernsServices = files.isEmpty();
		if (files.isEmpty()) {
			step.show("the version that cman runs", String.valueOf(running), String.valueOf(version));
			step.mayRestart().note("The nodes have the file already, so what it changes is not known.");
			services.judge(wanted);
		}
		for (FileChange file : files) {
			Optional<CibElement> before = file.before().flatMap(CibElement::parse);
			if (before.isEmpty()) {
				draft.refuse(RefusalCode.UNSUPPORTED,
						"cluster.conf on " + file.node() + " is not well-formed XML. Correct it there first.");
				continue;
			}
			CibElement next = CibElement.parse(file.after().orElseThrow()).orElseThrow();
			concernsServices |= !meaning(before.get(), "rm").equals(meaning(next, "rm"));
			checkSections(before.get(), next);
			checkFenceDaemon(before.get().section("fence_daemon"), next.section("fence_daemon"));
			services.judge(RgmanagerConfiguration.of(before.get()));
		}
		step.requires(health.asPlanned()).install(files);
		services.addMarks();
		// Every node has the file, so -S leaves out ccs_sync, which would need ricci's password.
		step.reload(Risk.MEMBERSHIP, nodes.subList(0, 1), "cman_tool version -r -S").await(nodes,
				"cman_tool status | grep -x 'Config Version: " + version + "'", "cman has the new version",
				Duration.ofMinutes(1));
		if (concernsServices && (wanted.runsServices() || RgmanagerState.of(draft.state()).isPresent())) {
			services.addWatch(files);
		} else {
			step.activated(files);
		}
	}

	private void checkSections(CibElement before, CibElement after) {
		Stream.of(before, after).flatMap(root -> root.children().stream()).map(CibElement::tag).distinct()
				.filter(tag -> !LIVE_SECTIONS.contains(tag) && !meaning(before, tag).equals(meaning(after, tag)))
				.forEach(tag -> draft.refuse(RefusalCode.UNSUPPORTED,
						"<" + tag + "> changes in cluster.conf, which needs a restart."
				+ BY_HAND));
		if (before.all("clusternode").count() != after.all("clusternode").count()) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					"The number of nodes changes. On this stack, follow \"Add a node\" in the runbook.");
		} else if (!identities(before).equals(identities(after))) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					"A node's ID or name changes, which needs a restart of the whole cluster." + BY_HAND);
		}
		if (RgmanagerConfiguration.of(before).isDisabled() != wanted.isDisabled()) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					(wanted.isDisabled() ? "Disabling rgmanager stops every service and guest."
					: "A reload does not start rgmanager, which was disabled.") + BY_HAND);
		}
	}

	private static Set<List<String>> identities(CibElement root) {
		return root.all("clusternode").map(node -> List.of(node.get("name"), node.get("nodeid"),
				meaning(node, "altname"))).collect(Collectors.toSet());
	}

	private void checkFenceDaemon(CibElement before, CibElement after) {
		Set<String> names = new TreeSet<>(before.attributes().keySet());
		names.addAll(after.attributes().keySet());
		names.removeIf(name -> before.get(name).equals(after.get(name)));
		for (String name : names) {
			if (!LIVE_DELAYS.contains(name)) {
				draft.refuse(RefusalCode.UNSUPPORTED,
						name + " changes in <fence_daemon>, which needs a restart." + BY_HAND);
			} else if (after.get(name).isEmpty()) {
				draft.warn("fenced keeps " + name + " at " + before.get(name) + " until it restarts. To change it "
						+ "now, set a value in the design.");
			}
		}
	}

	private static String meaning(CibElement root, String tag) {
		return root.children(tag).filter(e -> !e.attributes().isEmpty() || !e.children().isEmpty())
				.map(CmanSteps::meaning).collect(Collectors.joining());
	}

	private static String meaning(CibElement element) {
		return element.tag() + new TreeMap<>(element.attributes())
				+ element.children().stream().map(CmanSteps::meaning).toList();
	}
}
