package org.clusterwright.apply.plan;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.text.WordList;

/**
 * Which of corosync's settings change, and whether a reload can do it. The rules are those of corosync's cfg.c
 * (remove_ro_entries), totemconfig.c (check_things_have_not_changed) and votequorum.c.
 */
final class CorosyncChange {
	private static final Pattern READ_ONLY = Pattern.compile("totem\\.(transport|cluster_name|ip_version|netmtu|version"
			+ "|ip_dscp)|quorum\\.provider|system\\.(sched_rr|priority|state_dir)");
	/** Reloading these came with 3.1. */
	private static final Pattern CRYPTO = Pattern.compile("totem\\.(secauth|crypto_\\w+|key|keyfile)");
	private static final Pattern READ_ONLY_IN_2 = Pattern.compile("totem\\.(rrp_mode|threads|vsftype|nodeid"
			+ "|clear_node_high_bit|interface\\..*)|qb\\.ipc_type");
	private static final Pattern OF_LINK = Pattern.compile("nodelist\\.node\\.(-?\\d+)\\.ring(\\d)_addr"
			+ "|totem\\.interface\\.(\\d)\\.(mcastport|knet_transport)");
	/** What corosync takes for a setting that it reads only when it starts, if the file lacks it. */
	private static final Map<String, String> DEFAULTS = Map.of("quorum.last_man_standing", "0",
			"quorum.last_man_standing_window", "10000", "quorum.auto_tie_breaker", "0", "quorum.allow_downscale", "0",
			"quorum.expected_votes_tracking", "0", "totem.link_mode", "passive");

	private final Draft draft;
	private final CmapSettings wanted;
	private final Map<String, CmapSettings> running = new LinkedHashMap<>();
	private final Set<String> keys = new TreeSet<>();

	CorosyncChange(Draft draft) {
		this.draft = draft;
		wanted = wanted(draft.design().nodeNames().getFirst()).shared();
		for (String name : draft.members()) {
			running.put(name, CmapSettings.running(draft.node(name), wanted(name)));
			keys.addAll(keysThatDiffer(name));
		}
	}

	/** Without those that are only written in another way. */
	private Set<String> keysThatDiffer(String node) {
		CmapSettings old = running.get(node);
		Set<String> differing = old.keysThatDiffer(wanted(node));
		differing.removeIf(key -> DEFAULTS.containsKey(key) && old.values().getOrDefault(key, DEFAULTS.get(key))
				.equals(wanted.values().getOrDefault(key, DEFAULTS.get(key))));
		differing.remove(WaitForAll.KEY);
		if (waitForAll(node).needsRestart()) {
			differing.add(WaitForAll.KEY);
		}
		return differing;
	}

	private WaitForAll waitForAll(String node) {
		CmapSettings file = CmapSettings.parse(draft.node(node).activeFile(CmapSettings.PATH).orElse(""));
		boolean wasTwoNodes = file.get(WaitForAll.TWO_NODE).equals("1")
				|| draft.previous().filter(old -> old.cluster().quorum().twoNode().value()).isPresent();
		return new WaitForAll(draft.node(node), file, wanted, wasTwoNodes);
	}

	/** For a change without a full stop. */
	void noteWhatLingers() {
		List<String> nodes = running.keySet().stream().filter(name -> waitForAll(name).lingers()).toList();
		if (!nodes.isEmpty()) {
			draft.note("On " + WordList.of(nodes) + ", corosync keeps wait_for_all until it next starts there. Until "
					+ "then, such a node that loses quorum regains it only when all nodes are back. To end that "
					+ "sooner, restart the cluster on one node at a time.");
		}
	}

	ClusterVersions versions() {
		return draft.cluster().stack().versions(draft.cluster()).orElseThrow();
	}

	private boolean isReadAtStart(String key) {
		return READ_ONLY.matcher(key).matches() || CmapSettings.isIgnoredByReload(key)
				|| versions().corosyncIsBefore("3.1") && CRYPTO.matcher(key).matches()
				|| versions().corosyncIsBefore("3") && READ_ONLY_IN_2.matcher(key).matches();
	}

	/** What all nodes share. */
	CmapSettings wanted() {
		return wanted;
	}

	CmapSettings wanted(String node) {
		return CmapSettings.of(draft.design(), node);
	}

	/** By the node's name. */
	Map<String, CmapSettings> running() {
		return running;
	}

	/** Those that some node runs with another value. */
	Set<String> keys() {
		return keys;
	}

	boolean addsLink() {
		return running.values().stream().anyMatch(old -> !old.links().containsAll(wanted.links()));
	}

	void check() {
		if (draft.state().hasMark(Marks.STOPPED) || draft.state().hasMark(Marks.HELD) && isSplit()) {
			draft.requireFullStop("an interrupted apply has stopped it");
		} else if (HealthCheck.waitsForNodeThatIsOut(draft.state())) {
			draft.requireFullStop("an interrupted apply has left a node out, and the others have no quorum without it");
		} else if (isSplit() && draft.members().stream()
				.anyMatch(n -> draft.node(n).isPending(CmapSettings.PATH))) {
			draft.requireFullStop("an interrupted apply has left its nodes with settings that do not fit together");
		}
		running.keySet().forEach(this::check);
		Set<String> versions = draft.members().stream().flatMap(name -> draft.node(name).packages().ifKnown().stream())
				.map(packages -> packages.get("corosync")).filter(Objects::nonNull)
				.map(version -> version.replaceFirst("-[^-]*$", ""))
				.collect(Collectors.toSet());
		if (!keys.isEmpty() && versions.size() > 1 && draft.fullStopReasons().isEmpty()) {
			draft.refuse(RefusalCode.UNSUPPORTED, "The nodes have corosync " + WordList.of(new TreeSet<>(versions))
					+ ", and a reload across versions is not supported. Finish the update first.");
		}
	}

	/** Whether some node runs corosync, with other settings than its peers and without them. */
	private boolean isSplit() {
		return running.values().stream().map(CmapSettings::shared).distinct().count() > 1
				&& draft.members().stream().map(n -> draft.node(n).cmap())
				.anyMatch(cmap -> !cmap.isEmpty() && cmap.entrySet().stream()
						.filter(e -> e.getKey().endsWith(".status") && e.getValue().equals("joined")).count() == 1)
				&& draft.members().stream().allMatch(name -> draft.node(name).runs("corosync"));
	}

	private void check(String node) {
		CmapSettings old = running.get(node);
		boolean isKnet = wanted.get("totem.transport").matches("knet|") && !versions().corosyncIsBefore("3");
		for (String key : keysThatDiffer(node)) {
			Matcher link = OF_LINK.matcher(key);
			if (isReadAtStart(key)) {
				draft.requireFullStop("corosync reads " + key + " only when it starts");
			} else if (link.matches()) {
				String number = link.group(link.group(1) == null ? 3 : 2);
				boolean isOldNode = link.group(1) == null
						|| old.nodes().containsKey(link.group(1)) && wanted.nodes().containsKey(link.group(1));
				if (isOldNode && (!isKnet || old.links().contains(number) && wanted.links().contains(number))) {
					draft.requireFullStop("corosync cannot change the addresses, port or transport of link " + number
							+ " while it runs");
				}
			}
		}
		boolean losesLink = !wanted.links().containsAll(old.links());
		if (losesLink && addsLink()) {
			draft.requireFullStop("one corosync link replaces another");
		}
		String version = "totem.config_version";
		if (number(wanted.get(version)) < number(old.get(version))) {
			draft.refuse(RefusalCode.UNSUPPORTED, "corosync runs with config_version " + old.get(version)
					+ ", and a node with a lower one exits when it joins. Raise it in the design.");
		}
	}

	private static long number(String text) {
		return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
	}
}
