package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.state.HostsFile;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;

/**
 * The changes of /etc/hosts that cannot be made at the start. Fence agents, corosync and live migration look names up
 * there, so a name must stay while the cluster has it, and get another address only when that can be reached.
 */
final class HostsSteps {
	private static final String REMOVE = "Remove the old names from " + HostsFile.PATH;

	private final Draft draft;
	private final LiveCib cib;
	private final List<FileChange> files = new ArrayList<>();
	private final List<FileChange> keeping = new ArrayList<>();
	private final List<FileChange> late = new ArrayList<>();

	HostsSteps(Draft draft, LiveCib cib) {
		this.draft = draft;
		this.cib = cib;
	}

	private static boolean isHosts(FileChange file) {
		return file.kind() == FileKind.HOSTS && !file.isRemoved() && !file.isCosmetic();
	}

	private static Map<String, String> before(FileChange file) {
		return HostsFile.parse(file.before().orElse("")).addresses();
	}

	private static Map<String, String> after(FileChange file) {
		return HostsFile.parse(file.after().orElseThrow()).addresses();
	}

	/** Takes the files in which a name gets another address, or goes. */
	List<FileChange> takeChanging() {
		return draft.take(file -> isHosts(file) && !after(file).entrySet().containsAll(before(file).entrySet()));
	}

	/** Keeps those files back until {@link #addFirst} is called again. */
	void hold() {
		files.addAll(takeChanging());
	}

	/** Installs the files that lose a name, or that were held, with the old names added. */
	void addFirst() {
		boolean isOldNameUsed = (!files.isEmpty() || !draft.files(HostsSteps::losesName).isEmpty())
				&& (!draft.files(file -> file.kind() == FileKind.COROSYNC).isEmpty() || !cib.differences().isEmpty());
		files.addAll(draft.take(file -> isOldNameUsed && losesName(file)));
		List<FileChange> now = new ArrayList<>();
		for (FileChange file : files) {
			boolean onlyLoses = before(file).entrySet().containsAll(after(file).entrySet());
			(onlyLoses ? late : now).add(file);
		}
		files.clear();
		if (now.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.FILES, "Install " + HostsFile.PATH).install(now);
		for (FileChange file : now) {
			if (losesName(file)) {
				step.keep(file, oldLines(file)).note("Old names stay until the step \"" + REMOVE + "\".");
				keeping.add(file);
			} else {
				step.activated(List.of(file));
			}
		}
	}

	private static boolean losesName(FileChange file) {
		return isHosts(file) && !after(file).keySet().containsAll(before(file).keySet());
	}

	private static List<String> oldLines(FileChange file) {
		Map<String, String> staying = after(file);
		Map<String, String> lines = new LinkedHashMap<>();
		before(file).forEach((name, address) -> {
			if (!staying.containsKey(name)) {
				lines.put(address, lines.getOrDefault(address, address) + " " + name);
			}
		});
		return List.copyOf(lines.values());
	}

	/** Once the cluster has the new configuration. */
	void addLast() {
		if (!late.isEmpty() || !keeping.isEmpty()) {
			draft.step(StepKind.FILES, REMOVE).install(late).installAgain(keeping).activated(late).activated(keeping);
		}
	}
}
