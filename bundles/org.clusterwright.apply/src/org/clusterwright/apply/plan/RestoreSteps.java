package org.clusterwright.apply.plan;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;

/** What a build gets from a backup, besides its secrets, its history and the state of its services. */
public record RestoreSteps(Draft draft) {
	private static final String SCRIPT = "state=" + Scripts.STATE + "\n"
			+ DataLines.text(RestoreSteps.class, "restore.sh") + "\n";
	/** The node has the backup's files, so that a second run does not replace what a person has corrected since. */
	private static final String HAS_FILES = "restored-files";

	/** @throws Refusal unless blank machines can be built from the design alone */
	public static void requireRestorable(Design design) throws Refusal {
		if (!design.software().hasCib() || !design.cluster().stack().name().hasSystem()) {
			throw new Refusal(RefusalCode.UNSUPPORTED, "a restore builds blank nodes, and cannot do that with the "
					+ "stack " + design.cluster().stack().name());
		} else if (!design.managesAll()) {
			throw new Refusal(RefusalCode.UNSUPPORTED, "a restore builds blank nodes from the design, so that must "
					+ "manage everything. Delete its line \"manages\", and apply it");
		}
	}

	/** The paths of what a build draws at random, or gets from another machine. */
	public static List<String> keys(Draft draft) {
		List<String> paths = new ArrayList<>();
		draft.design().keyFiles().forEach(key -> paths.add(key.path().value()));
		if (!draft.isSimulated() && QuorumCertificates.areNeeded(draft)) {
			paths.add(QuorumCertificates.DATABASE);
		}
		return paths;
	}

	/** Sets a shell variable to the design's files, which a backup leaves to it. */
	public static String designed(Design design, String node) {
		return "designed=" + ShellQuote.single(design.files(node).stream().map(file -> file.pathOnNode().substring(1))
				.collect(Collectors.joining("\n")));
	}

	/** Whether this plan, or an earlier run of it, gives all nodes this path. */
	boolean brings(String path) {
		return draft.isBuild() && draft.restoring().filter(backup -> backup.has(path, draft.nodes())).isPresent();
	}

	void check() {
		if (draft.restoring().isEmpty()) {
			boolean hasServices = draft.state().cib().filter(cib -> !cib.services().isEmpty()).isPresent();
			if (!marked().isEmpty() && !hasServices) {
				draft.refuse(RefusalCode.NOT_READY, "A restore has not finished; run it again. "
						+ "To build the cluster without the backup, and with new storage where disks are blank, delete "
						+ Marks.path(Marks.RESTORING) + " on " + WordList.of(marked()) + ".");
			}
			return;
		}
		List<String> members = new ArrayList<>(draft.members());
		members.removeAll(marked());
		if (!members.isEmpty()) {
			draft.refuse(RefusalCode.WRONG_MACHINE, "The cluster is still set up on " + WordList.of(members) + ", and "
					+ "a restore is only for blank nodes. To replace a node, use " + command("apply") + ".");
		}
		if (!draft.absentNodes().isEmpty() || draft.state().skips(Skip.STORAGE)) {
			draft.refuse(RefusalCode.UNSUPPORTED, "A restore has to see the disks of all nodes, since any of them may "
					+ "have the newest data.");
		}
	}

	private List<String> marked() {
		return draft.nodes().stream().filter(name -> draft.state().node(name)
				.filter(node -> node.hasMark(Marks.RESTORING)).isPresent()).toList();
	}

	/** Before the packages. */
	void addAccounts() {
		List<String> accounts = draft.restoring().map(Backup::accounts).orElse(List.of());
		if (accounts.isEmpty() || !draft.isBuild() || draft.isSimulated() || draft.state().skips(Skip.SYSTEM)) {
			return;
		}
		String calls = accounts.stream().map(line -> Scripts.words(List.of(line.split(" ", -1))) + "\n")
				.collect(Collectors.joining());
		draft.step(StepKind.SYSTEM, "Give the owners of the data their old IDs")
				.show("accounts", "", String.join("\n+", accounts))
				.add(new NodeScript(Risk.NONE, draft.nodes(), "creating the accounts", SCRIPT + calls));
	}

	/** @param setUp the nodes that this plan sets up, which sets their keys aside with the sample cluster */
	void addFiles(List<String> setUp) {
		List<String> nodes = draft.newNodes().stream()
				.filter(node -> setUp.contains(node) || !draft.node(node).hasMark(HAS_FILES)).toList();
		if (nodes.isEmpty() || draft.restoring().isEmpty()) {
			return;
		}
		Backup backup = draft.restoring().get();
		StepBuilder step = draft.step(StepKind.SYSTEM, "Restore the keys, the servers' settings and your files")
				.note("What they replace is kept in " + Scripts.STATE + "/before-restore.*.");
		for (String node : nodes) {
			addArchive(step, node, "settings", "replace_settings", backup.settingsOf(node));
			addArchive(step, node, "files", "add_files", backup.filesOf(node));
		}
		step.add(Marks.set(nodes, HAS_FILES));
	}

	private void addArchive(StepBuilder step, String node, String what, String function, Backup.NodeFiles files) {
		if (!files.paths().isEmpty()) {
			String script = SCRIPT + designed(draft.design(), node) + "\narchive="
					+ Base64.getEncoder().encodeToString(files.archive()) + "\n" + function + " "
					+ Scripts.words(files.paths()) + "\nsync";
			step.show(what + " on " + node, "", String.join("\n+", files.paths()))
					.add(new NodeScript(Risk.NONE, List.of(node), "unpacking the backup's " + what, script));
		}
	}

	/** Once Pacemaker has the services, any apply can finish a restore. */
	void addEnd() {
		if (draft.restoring().isPresent() || !marked().isEmpty()) {
			draft.step(StepKind.SYSTEM, "End the restore").add(Marks.clear(draft.nodes(), HAS_FILES))
					.add(Marks.clear(draft.nodes(), Marks.RESTORING));
		}
	}
}
