package org.clusterwright.apply.job;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.plan.CollectedUpload;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.bundle.export.CollectedFolder;
import org.clusterwright.core.bundle.packing.CollectedUpdates;
import org.clusterwright.core.bundle.packing.Collector;
import org.clusterwright.formats.setup.UpdateScript;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.text.ShellQuote;

/**
 * The part of a rolling update that takes the packages from a collected folder, and from no repository.
 *
 * @param isPartial whether a node may take the folder although it lacks some of that node's updates
 */
public record FolderUpdate(CollectedUpdates updates, boolean isPartial) {
	/** @throws IOException with a message for the user, if the folder has no updates for this design */
	public static FolderUpdate read(Path folder, Design design, boolean isPartial) throws IOException {
		Stack stack = design.cluster().stack();
		if (!Collector.supports(stack.name())) {
			throw new IOException("no updates can be collected for the stack " + stack.name());
		}
		CollectedUpdates updates = CollectedFolder.readUpdates(folder, stack);
		if (updates.count() == 0) {
			throw new IOException(folder + " has no packages, because collect has found no updates");
		}
		return new FolderUpdate(updates, isPartial);
	}

	/** It comes first, so that a folder that any node cannot use takes no node out of service. */
	void addTrial(Draft draft, List<String> nodes) {
		updates.collected().links().forEach(link -> draft.warn(sentence(link)));
		if (!updates.unchecked().isEmpty()) {
			draft.warn(sentence(updates.uncheckedSentence()));
		}
		if (isPartial) {
			draft.warn("Not checked: whether the folder has all updates of each node.");
		}
		Map<String, List<String>> files = new LinkedHashMap<>();
		nodes.forEach(node -> files.put(node, List.copyOf(updates.collected().files().keySet())));
		draft.step(StepKind.CHECK, "Copy the updates to the nodes, and try them")
				.add(new CollectedUpload(updates.collected(), files))
				.add(new NodeScript(Risk.NONE, nodes, "trying the updates", script(draft, " --dry-run")))
				.note("The nodes trust these files, so whoever has filled the folder can run anything as root there.");
	}

	void addInstallation(Draft draft, StepBuilder step, List<String> node) {
		step.add(new NodeScript(Risk.SERVICES.unchecked("updating the packages"), node,
				"installing the updates from the folder", script(draft, "")))
				.note("Takes the packages from the folder, and uses no repository.");
		step.run(Risk.NONE, node, "rm -rf " + CollectedUpload.PACKAGES);
	}

	/** This release's script runs, in place of the folder's copy, which may be older. */
	private String script(Draft draft, String options) {
		return "sh -c " + ShellQuote.single(UpdateScript.text(draft.cluster().stack().name())) + " " + UpdateScript.NAME
				+ options + (isPartial ? " --partial" : "") + " --from " + CollectedUpload.PACKAGES;
	}

	private static String sentence(String text) {
		return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
	}
}
