package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.nodes.BundleUpload;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Install;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.EarlierVersion;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.bundle.packing.SuppliedFile;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;

/**
 * Replaces files of the user's own, such as a certificate, with those in a change's folder. In a rollback, it puts back
 * what that has replaced.
 *
 * @param change    by which install.sh tells a corrected export from another change
 * @param collected only the files that install.sh installs
 */
public record FileRenewal(Draft.Renewal change, CollectedItems collected, List<FileChange> files,
		List<String> options) implements Action {
	private static final String HEADING = "own-files";

	private static List<SuppliedFile> carried(Design design, CollectedItems collected) {
		return SuppliedFile.in(new Shipment(design.cluster(), PackingList.of(design.cluster(), design.plan()),
				Optional.of(collected), Optional.empty(), false));
	}

	private static List<String> paths(Design design, CollectedItems collected, String node) {
		return carried(design, collected).stream().filter(file -> file.item().nodes().contains(node)
				&& design.file(node, file.path()).isEmpty()).map(SuppliedFile::path).distinct().toList();
	}

	/** Asks a node for the checksums of those that it has. */
	public static String question(Design design, String node, CollectedItems collected) {
		return "ask " + HEADING + " sh -c " + ShellQuote.single("for file in "
				+ Scripts.words(paths(design, collected, node))
				+ "; do [ ! -f \"$file\" ] || sha256sum \"$file\" || exit; done") + "\n";
	}

	/** Empty if no member has a file to replace. */
	static Optional<FileRenewal> of(Draft draft) throws IOException {
		if (draft.renewal().isEmpty() || draft.collected().isEmpty()) {
			return Optional.empty();
		}
		Design design = draft.renewal().get().later();
		CollectedItems collected = draft.collected().get().only(carried(design, draft.collected().get()).stream()
				.map(file -> SuppliedFile.DIRECTORY + file.path()).toList());
		List<FileChange> files = new ArrayList<>();
		for (String node : draft.members()) {
			List<String> sums = draft.known(draft.node(node).answer(HEADING)).orElse("").lines().toList();
			for (String path : paths(design, collected, node)) {
				String wanted = BundleEntry.sum(collected.files().get(SuppliedFile.DIRECTORY + path)) + "  " + path;
				if (sums.stream().anyMatch(line -> line.endsWith("  " + path))
						&& isDue(draft, draft.node(node), path, sums.contains(wanted))) {
					files.add(new FileChange(node, path, Optional.of("one"), Optional.of("another"),
							"@@ a file of your own, which is not shown\n", Set.of(), false, false));
				}
			}
		}
		List<String> options = draft.isRollback() ? draft.installOptions("--previous") : draft.installOptions();
		return Optional.of(new FileRenewal(draft.renewal().get(), collected, files, options))
				.filter(_ -> !files.isEmpty());
	}

	/** Only a node's backups tell whether the change has replaced the file, so a rollback asks install.sh once. */
	private static boolean isDue(Draft draft, SurveyedNode node, String path, boolean isAsInFolder) {
		if (node.isPending(path)) {
			return true;
		}
		return draft.isRollback() ? isAsInFolder && draft.isNewWork(_ -> true) : !isAsInFolder;
	}

	@Override
	public List<String> nodes() {
		return FileChange.nodes(files);
	}

	@Override
	public Risk risk() {
		return Risk.SERVICES.unchecked("replacing files of your own");
	}

	@Override
	public void perform(Site site) throws IOException {
		List<String> carried = List.copyOf(collected.files().keySet());
		for (Bundle whole : BundleExport.installers(change.later().parsed(), change.later().plan(),
				new EarlierVersion(change.earlier().parsed(), change.earlier().plan()), collected)) {
			String node = whole.top();
			List<FileChange> own = files.stream().filter(file -> file.node().equals(node)).toList();
			if (own.isEmpty()) {
				continue;
			}
			new CollectedUpload(collected, Map.of(node, carried)).perform(site);
			own.forEach(file -> site.log(node + ": installing " + file.path()));
			Bundle scripts = new Bundle(node,
					whole.entries().stream().filter(entry -> !carried.contains(entry.path())).toList());
			// MANIFEST allows no path that a shell would split.
			site.run(node, BundleUpload.script(scripts, Scripts.STATE + "/renewal") + Install.keep(own) + "state="
					+ Scripts.STATE + " carried='" + String.join(" ", carried) + "' options='"
					+ String.join(" ", options) + "' paths='"
					+ String.join(" ", own.stream().map(FileChange::path).toList()) + "'\n"
					+ DataLines.text(FileRenewal.class, "renew.sh"));
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		// A procedure has its own words for this.
	}
}
