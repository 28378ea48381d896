package org.clusterwright.apply.act;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.OwnMachine;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.walk.AddressMoves;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.values.Address;

/** Makes a node undo a change to its network by itself, unless a new connection confirms it. */
public record NetworkGuard(Draft draft, List<String> nodes, List<FileChange> files) {
	private static final Duration REVERT_AFTER = Duration.ofMinutes(10);
	/** While this program's own node reboots, nothing confirms until a person has logged in and run it again. */
	private static final Duration REVERT_AFTER_HAND_OVER = Duration.ofHours(2);
	private static final String UNIT = "clusterwright-revert.service";
	private static final String UNIT_FILE = "/etc/systemd/system/" + UNIT;
	private static final String WANTED = "/etc/systemd/system/sysinit.target.wants/" + UNIT;
	private static final String SCRIPT = Scripts.STATE + "/revert.sh";
	private static final String REACHED = Scripts.STATE + "/reached";
	private static final String PING = "ping -c 1 -W 2 \"$address\" > /dev/null 2>&1";

	/**
	 * Goes before all else in the step.
	 *
	 * @param all the changed files of all nodes
	 */
	public void followLogins(StepBuilder step, List<FileChange> all) {
		if (nodes.isEmpty() || draft.isOffline()) {
			return;
		}
		// A node that an interrupted change has rebooted runs with the files on its disk.
		AddressMoves fromDisk = new AddressMoves(all, file -> draft.node(file.node()).file(file.path()));
		AddressMoves fromActive = new AddressMoves(all, FileChange::before);
		Map<String, Map<Address, Optional<Address>>> moves = new LinkedHashMap<>();
		draft.nodes().forEach(node -> moves.put(node, new LinkedHashMap<>()));
		for (String node : FileChange.nodes(all)) {
			moves.get(node).putAll(fromDisk.of(node));
			moves.get(node).putAll(fromActive.of(node));
		}
		if (nodes.stream().anyMatch(node -> !moves.get(node).isEmpty())) {
			step.addFirst(new FollowLogins(moves));
		}
	}

	public void arm(StepBuilder step) {
		if (nodes.isEmpty()) {
			return;
		}
		Duration patience = new OwnMachine(draft).among(nodes).isPresent() ? REVERT_AFTER_HAND_OVER : REVERT_AFTER;
		step.note(draft.isOffline()
				? "Have the console ready. If the node is unreachable afterwards, run rollback.sh there."
				: "Unless it is reached again, and reaches what it did before, the node restores its old files and "
				+ "reboots " + patience.toMinutes() + " minutes after it has booted.");
		if (!draft.isOffline()) {
			// From here on, the node reboots by itself.
			step.add(new NewLogin(nodes));
		}
		for (String node : nodes) {
			List<String> paths = files.stream().filter(file -> file.node().equals(node)
					&& file.kind() == FileKind.NETWORK)
					.map(FileChange::path).toList();
			String script = "state=" + Scripts.STATE + " seconds=" + patience.toSeconds() + "\nunit='" + UNIT_FILE
					+ " " + WANTED + "'\nset -- " + Scripts.words(paths) + "\n" + DataLines.text(NetworkGuard.class,
					"revert.sh");
			String unit = "[Unit]\nDescription=Undo a network change that was not confirmed\nDefaultDependencies=no\n"
					+ "After=local-fs.target\n[Service]\nExecStart=/bin/sh " + SCRIPT + "\n";
			// After an interrupted change, the list from before it is the one that counts.
			step.add(new ShellActions.Quiet(Risk.CONNECTIONS, List.of(node), "[ -e " + SCRIPT
					+ " ] || { for address in "
					+ Scripts.words(addresses()) + "; do { ! " + PING + " || echo \"$address\"; } & done; wait; } > "
					+ REACHED + "\n" + Scripts.print(script) + " > " + SCRIPT + "\n" + Scripts.print(unit) + " > "
					+ UNIT_FILE + "\nmkdir -p \"$(dirname " + WANTED + ")\"; ln -sf " + UNIT_FILE + " " + WANTED
					+ "\nsystemctl daemon-reload; systemctl restart " + UNIT));
		}
	}

	/** The nodes, fence devices and other hosts of the design. Floating addresses count too: services have moved. */
	private List<String> addresses() {
		return draft.cluster().hostNames().groups().stream().flatMap(group -> group.lines().stream())
				.map(line -> line.address().value().toString()).distinct().toList();
	}

	public void confirm(StepBuilder step) {
		if (nodes.isEmpty() || draft.isOffline()) {
			return;
		}
		step.await(nodes, "for address in $(cat " + REACHED + "); do " + PING
				+ " || { echo \"$address does not answer\"; exit 1; }; done",
				"it reaches every host that it reached before",
				REVERT_AFTER.dividedBy(2));
		step.add(new ShellActions.Quiet(Risk.NONE, nodes, "[ -e " + SCRIPT
				+ " ] || { echo the node has undone the change; exit 1; }\n"
				+ "rm -f " + WANTED + "; systemctl stop " + UNIT + "; rm -f " + UNIT_FILE + " " + SCRIPT + " " + REACHED
				+ "; systemctl daemon-reload"));
	}
}
