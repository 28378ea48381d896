package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterwright.apply.act.ReloadCorosync;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.stack.pacemaker.Totem;
import org.clusterwright.model.text.ShellQuote;

/** Changes corosync's settings while it runs. */
final class CorosyncSteps {
	private static final Duration PATIENCE = Duration.ofSeconds(60);
	private static final String DEVICE = "corosync-qdevice";

	private final Draft draft;
	private final CorosyncChange change;
	private final List<String> members;

	CorosyncSteps(Draft draft, CorosyncChange change) {
		this.draft = draft;
		this.change = change;
		members = draft.members().stream().filter(name -> !draft.isOut(name)).toList();
	}

	void add() {
		List<FileChange> files = draft.take(file -> file.kind() == FileKind.COROSYNC);
		boolean needsReload = !members.isEmpty() && (!change.keys().isEmpty()
				|| files.stream().anyMatch(file -> !file.isCosmetic() && draft.node(file.node())
				.isPending(file.path())));
		if (needsReload) {
			StepBuilder step = draft.step(StepKind.COROSYNC, "Reload corosync");
			if (files.isEmpty()) {
				change.running().forEach((node, old) -> old.keysThatDiffer(change.wanted(node)).forEach(key -> step
						.show(key + " in the corosync that runs on " + node, old.get(key),
								change.wanted(node).get(key))));
			}
			if (change.keys().stream().anyMatch(key -> key.contains("quorum"))) {
				new ReloadCorosync(draft, members).needAllVotes();
			}
			new ReloadCorosync(draft, members).add(step, files, change.versions().corosyncIsBefore("3")
					? "COROSYNC_MAIN_CONFIG_FILE=files" + CmapSettings.PATH + " corosync -t"
					: "corosync -t -c files" + CmapSettings.PATH);
			members.stream().collect(Collectors.groupingBy(this::readBack, LinkedHashMap::new, Collectors.toList()))
					.forEach((test, nodes) -> step.await(nodes, test, "corosync has the new settings", PATIENCE));
			addQuorumDevice(() -> step, change.keys().stream().anyMatch(key -> key.startsWith("quorum.device.")));
			if (change.addsLink() && draft.newNodes().isEmpty()) {
				step.await(members, "links=$(corosync-cfgtool -s) && ! echo \"$links\" | grep disconnected",
						"every link is connected", PATIENCE);
			}
			step.activated(files);
		} else {
			if (!files.isEmpty()) {
				draft.step(StepKind.COROSYNC, "Install corosync.conf").install(files).activated(files)
						.note("corosync runs with these settings already.");
			}
			addQuorumDevice(() -> draft.step(StepKind.COROSYNC, "Start or stop the quorum device's client"), false);
		}
	}

	private String readBack(String node) {
		CmapSettings wanted = change.wanted(node);
		List<String> tests = new ArrayList<>();
		for (String key : change.keys().stream().filter(CmapSettings::isShownByCmap).toList()) {
			tests.add(hasValue(key, wanted.get(key)));
		}
		if (change.keys().contains("totem.token")) {
			tests.add(hasValue("runtime.config.totem.token", String.valueOf(new Totem(draft.cluster()).tokenMillis())));
		}
		long addresses = wanted.values().keySet().stream().filter(key -> key.matches("nodelist\\..*_addr")).count();
		tests.add("[ \"$(corosync-cmapctl nodelist. | grep -c '_addr ')\" = " + addresses + " ]");
		return String.join(" && ", tests);
	}

	private static String hasValue(String key, String value) {
		return "[ \"$(corosync-cmapctl -g " + quote(key) + " 2> /dev/null | sed -n 's/^[^=]*= //p')\" = "
				+ ShellQuote.single(value) + " ]";
	}

	/** Its client has no reload. It restarts on one node at a time, so that the others keep its vote. */
	private void addQuorumDevice(Supplier<StepBuilder> steps, boolean hasChanged) {
		boolean isWanted = change.wanted().hasQuorumDevice();
		// The kernel keeps 15 characters of a process's name.
		List<String> nodes = members.stream().filter(name -> hasChanged
				|| !draft.isOffline() && draft.node(name).runs(DEVICE.substring(0, 15)) != isWanted).toList();
		if (nodes.isEmpty()) {
			return;
		}
		StepBuilder step = steps.get();
		if (!isWanted) {
			step.reload(Risk.QUORUM, nodes, "systemctl disable --now " + DEVICE);
			return;
		}
		for (String node : nodes) {
			step.reload(Risk.QUORUM, List.of(node), "systemctl restart " + DEVICE).await(List.of(node),
					"corosync-qdevice-tool -s | grep '^State:.*Connected'", "the quorum device answers", PATIENCE);
		}
	}
}
