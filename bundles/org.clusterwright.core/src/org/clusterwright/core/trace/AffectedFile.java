package org.clusterwright.core.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.plan.FileRef;
import org.clusterwright.core.plan.ManagedFiles;
import org.clusterwright.core.plan.NodeTree;
import org.clusterwright.core.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.design.Network;

/** Chooses, among the files that have lines from a part of the design, the one that shows that part best. */
public final class AffectedFile {
	/** About what the pane shows at once. */
	private static final int MOST_SCRIPT_LINES = 40;

	private record Candidate(FileRef ref, NativeFile file) {
	}

	private AffectedFile() {
	}

	/**
	 * Empty if there are no lines. The node of the shown file stays if it can, and configuration comes before scripts.
	 *
	 * @param made lines of this plan's files
	 */
	public static Optional<FileRef> best(Plan plan, GeneratedLines made, FileRef shown) {
		List<Candidate> candidates = new ArrayList<>();
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				if (!made.lines(file).isEmpty()) {
					candidates.add(new Candidate(new FileRef(tree.name(), file.path().text()), file));
				}
			}
		}
		return candidates.stream().max(Comparator.comparing((Candidate one) -> !isLongScript(one.file()))
				.thenComparing(one -> one.ref().node().equals(shown.node()))
				.thenComparing(one -> made.lines(one.file()).stream().anyMatch(GeneratedLines.Line::direct))
				.thenComparing(one -> !(one.file() instanceof NativeFile.Step))
				.thenComparing(one -> setsUpSelectedNetwork(one.file(), made))
				.thenComparing(one -> weight(one.file(), made)).thenComparing(one -> one.ref().equals(shown)))
				.map(Candidate::ref);
	}

	/** The few lines that come from the design are harder to read in it than in any other file. */
	private static boolean isLongScript(NativeFile file) {
		return file.syntax() == NativeSyntax.SHELL
				&& file.content().text().lines().skip(MOST_SCRIPT_LINES).findAny().isPresent();
	}

	/** A network's addresses can fill more of the files that use it, such as DRBD's, than of its own. */
	private static boolean setsUpSelectedNetwork(NativeFile file, GeneratedLines made) {
		return ManagedFiles.partOf(file) == ManagedPart.NETWORK
				&& made.firstOrigin(file).filter(origin -> origin.element() instanceof Network).isPresent();
	}

	/** The lines times their share of the file. By lines alone, the CIB would win over a DRBD resource's own file. */
	private static double weight(NativeFile file, GeneratedLines made) {
		double lines = made.lines(file).size();
		// Most of a script is the same for every design, so its length says nothing.
		return file instanceof NativeFile.Step ? lines : lines * lines / file.content().text().lines().count();
	}
}
