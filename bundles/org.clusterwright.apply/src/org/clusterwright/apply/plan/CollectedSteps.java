package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.storage.FirstSupplies;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.SuppliedReaders;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;

/** The steps that take packages, images and files from a collected folder to the nodes. */
public final class CollectedSteps {
	static final String DIRECTORY = FirstSupplies.DIRECTORY;
	private static final String HEADING = "supplies";
	private static final String FROM = " --from " + DIRECTORY + "/packages";

	private final Draft draft;
	private final FirstSupplies first;
	private final Map<String, List<PackingItem>> lacking = new LinkedHashMap<>();
	private final Map<String, List<String>> files = new LinkedHashMap<>();
	private final Map<String, List<String>> forStorage = new LinkedHashMap<>();

	CollectedSteps(Draft draft, FirstSupplies first) {
		this.draft = draft;
		this.first = first;
	}

	/** Asks a node which of the folder's images and files it does not have. */
	public static String question(Design design, String node, CollectedItems collected) {
		StringBuilder script = new StringBuilder();
		for (PackingItem item : supplies(design, collected)) {
			if (item.nodes().contains(node) && !FirstSupplies.isOnClusterStorage(item)) {
				script.append((item.kind() == PackingItem.Kind.IMAGE ? "timeout 60 " + item.detail()
						+ " image inspect -- " : "ls -d ") + ShellQuote.single(item.name()) + " > /dev/null 2>&1 || "
						+ "printf '%s\\n' " + ShellQuote.single(item.file().orElseThrow()) + "\n");
			}
		}
		return "ask " + HEADING + " sh -c " + ShellQuote.single(script + "echo end") + "\n";
	}

	private static List<PackingItem> supplies(Design design, CollectedItems collected) {
		return PackingList.of(design.cluster(), design.plan()).items().stream()
				.filter(item -> !collected.pathsOf(item).isEmpty()).toList();
	}

	/** The command of the package step. */
	static String install(Draft draft, List<String> packages) {
		return draft.collected().filter(CollectedItems::hasPackages).isEmpty() ? PackageStep.unattended(packages)
				: PackageStep.CALL + " --yes" + FROM + " " + Scripts.words(packages);
	}

	/** It comes first, so that an incomplete folder changes nothing. */
	void addUpload() {
		if (draft.collected().isEmpty()) {
			return;
		}
		CollectedItems collected = draft.collected().get();
		collected.links().forEach(link -> draft.warn(Character.toUpperCase(link.charAt(0)) + link.substring(1) + "."));
		draft.nodes().forEach(node -> choose(collected, node));
		supplies(draft.design(), collected).stream()
				.filter(item -> FirstSupplies.isOnClusterStorage(item) && !first.takes(item))
				.filter(_ -> draft.restoring().isEmpty()).forEach(item -> draft.note("Apply does not copy "
						+ item.name() + ". Do that where " + item.detail() + " is mounted."));
		if (files.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.PACKAGES, "Copy the collected files to the nodes")
				.add(new CollectedUpload(collected, files))
				.note("The nodes trust these files, so whoever has filled the folder can run anything as root there.");
		for (String node : files.keySet()) {
			List<String> packages = NodeSetupSteps.missingPackages(draft, node);
			if (collected.hasPackages() && !packages.isEmpty()) {
				step.run(Risk.NONE, List.of(node),
						PackageStep.CALL + " --dry-run" + FROM + " " + Scripts.words(packages));
				draft.note("Not checked yet: whether the folder has all dependencies. Each node's package manager "
						+ "tells after the copy, before anything is installed.");
				List<String> absent = packages.stream().filter(name -> !collected.hasPackage(name)).toList();
				if (!absent.isEmpty()) {
					draft.warn("The folder lacks " + WordList.of(absent) + ", so the nodes need their repositories.");
				}
			}
		}
	}

	private void choose(CollectedItems collected, String node) {
		List<String> paths = new ArrayList<>();
		if (collected.hasPackages() && !NodeSetupSteps.missingPackages(draft, node).isEmpty()) {
			collected.files().keySet().stream().filter(path -> path.startsWith(CollectedItems.PACKAGES))
					.forEach(paths::add);
		}
		List<String> answer = draft.known(draft.node(node).answer(HEADING)).orElse("").lines().toList();
		for (PackingItem item : supplies(draft.design(), collected)) {
			if (answer.contains(item.file().orElseThrow())) {
				lacking.computeIfAbsent(node, _ -> new ArrayList<>()).add(item);
				paths.addAll(collected.pathsOf(item));
			}
		}
		if (!paths.isEmpty()) {
			files.put(node, paths);
		}
	}

	private void warnOfClosedFiles() {
		CollectedItems collected = draft.collected().orElseThrow();
		Map<String, String> readers = SuppliedReaders.of(draft.design().cluster());
		lacking.forEach((node, items) -> items.stream()
				.filter(item -> SuppliedReaders.UNKNOWN.equals(readers.get(item.name()))
						&& collected.pathsOf(item).stream().anyMatch(path -> collected.contentOf(path).isSecret()))
				.forEach(item -> draft.warn("On " + node + ", only root can read the keys and passwords in "
						+ item.name() + ". If their server has another account, give them to it with chown.")));
	}

	/** After the packages, which bring the container engine. */
	void addSupplies() {
		if (!lacking.isEmpty()) {
			warnOfClosedFiles();
			StepBuilder step = draft.step(StepKind.SYSTEM, "Put the collected images and files in place")
					.outlastsRollback("the collected images and files");
			lacking.forEach((node, items) -> items.forEach(item -> step.show(item.kind().label() + " on " + node, "",
					item.name())));
			step.run(Risk.SERVICES.unchecked("adding images and files"), List.copyOf(lacking.keySet()),
					FirstSupplies.COMMAND);
		}
		addDeletion(files.keySet(), "the collected files");
	}

	/** After all other uploads, each of which deletes what it does not bring. */
	void addUploadForStorage() {
		draft.collected().ifPresent(collected -> {
			for (PackingItem item : supplies(draft.design(), collected).stream().filter(first::takes).toList()) {
				item.nodes().stream().filter(draft.nodes()::contains).forEach(node -> forStorage
						.computeIfAbsent(node, _ -> new ArrayList<>()).addAll(collected.pathsOf(item)));
			}
			if (!forStorage.isEmpty()) {
				draft.step(StepKind.PACKAGES, "Copy the files for the new storage to the nodes")
						.add(new CollectedUpload(collected, forStorage));
			}
		});
	}

	/** Once the new file systems have their files. */
	void addLastStep() {
		addDeletion(forStorage.keySet(), "the files for the new storage");
	}

	private void addDeletion(Set<String> nodes, String what) {
		if (!nodes.isEmpty()) {
			draft.step(StepKind.PACKAGES, "Delete the nodes' copies of " + what)
					.run(Risk.NONE, List.copyOf(nodes), "rm -rf " + DIRECTORY);
		}
	}
}
