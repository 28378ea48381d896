package org.clusterwright.core.output.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ServiceResource;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/** Chooses, among the files that have lines from a part of the design, the one that shows that part best. */
public final class AffectedFile {
	/** About what the pane shows at once. */
	private static final int MOST_SCRIPT_LINES = 40;

	private record Candidate(FileRef ref, NativeFile file) {
	}

	private AffectedFile() {
	}

	/**
	 * Empty if there are no lines. A part of a node is shown on that node, and anything else on the node of the shown
	 * file if it can be. Configuration comes before scripts.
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
		String node = nodeOf(plan, made).orElse(shown.node());
		return candidates.stream().max(Comparator.comparing((Candidate one) -> !isLongScript(one.file()))
				.thenComparing(one -> one.ref().node().equals(node))
				.thenComparing(one -> hasDirectLine(one.file(), made))
				.thenComparing(one -> !(one.file() instanceof NativeFile.Step))
				.thenComparing(one -> definesSelection(one.file(), made))
				.thenComparing(one -> ManagedFiles.partOf(one.file()) != ManagedPart.FIREWALL)
				.thenComparing(one -> weight(one.file(), made)).thenComparing(one -> one.ref().equals(shown)))
				.map(Candidate::ref);
	}

	/** The node that all of the selection is a part of. */
	private static Optional<String> nodeOf(Plan plan, GeneratedLines made) {
		Set<Node> owners = new HashSet<>();
		for (NativeFile file : made.files()) {
			if (hasDirectLine(file, made)) {
				owners.add(EcoreUtil2.getContainerOfType(made.firstOrigin(file).orElseThrow().element(), Node.class));
			}
		}
		if (owners.size() != 1) {
			return Optional.empty();
		}
		return plan.trees().stream().filter(tree -> owners.contains(tree.node().design())).map(NodeTree::name)
				.findFirst();
	}

	/** The few lines that come from the design are harder to read in it than in any other file. */
	private static boolean isLongScript(NativeFile file) {
		return file.syntax() == NativeSyntax.SHELL
				&& file.content().text().lines().skip(MOST_SCRIPT_LINES).findAny().isPresent();
	}

	private static boolean hasDirectLine(NativeFile file, GeneratedLines made) {
		return made.lines(file).stream().anyMatch(GeneratedLines.Line::direct);
	}

	/**
	 * An element can fill more of other files than of the one that defines it: a network those of DRBD, and a node
	 * those of its NICs.
	 */
	private static boolean definesSelection(NativeFile file, GeneratedLines made) {
		EObject element = made.firstOrigin(file).orElseThrow().element();
		boolean isFenceDevice = EcoreUtil2.getContainerOfType(element, FenceDevice.class) != null;
		return switch (ManagedFiles.partOf(file)) {
			case NETWORK -> element instanceof Network;
			case COROSYNC -> (element instanceof Node || isFenceDevice) && hasDirectLine(file, made);
			case RESOURCES -> hasDirectLine(file, made) && (element instanceof ServiceResource || isFenceDevice
					|| element instanceof Node && made.files().stream().map(ManagedFiles::partOf)
							.noneMatch(ManagedPart.COROSYNC::equals));
			default -> false;
		};
	}

	/** The lines times their share of the file. By lines alone, the CIB would win over a DRBD resource's own file. */
	private static double weight(NativeFile file, GeneratedLines made) {
		double lines = made.lines(file).size();
		// Most of a script is the same for every design, so its length says nothing.
		return file instanceof NativeFile.Step ? lines : lines * lines / file.content().text().lines().count();
	}
}
