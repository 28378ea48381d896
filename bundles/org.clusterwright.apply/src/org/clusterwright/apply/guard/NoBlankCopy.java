package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Precondition;

/**
 * Pacemaker attaches whatever disk DRBD's files name. None of a node's may be blank under external metadata that
 * describes data. Unlike {@link CopyDisk}, this needs no design.
 */
public record NoBlankCopy(String node) implements Precondition {
	private static final String UNREADABLE = "unreadable";

	/** A line of backing_disks in disk-content.sh. */
	private record Backing(String resource, String position, String path, String content, String metadata) {
		boolean isSameVolume(Backing other) {
			return resource.equals(other.resource) && position.equals(other.position);
		}

		boolean mayBeBlank() {
			return content.equals(NodeStorage.NONE) || content.equals(UNREADABLE);
		}

		String fault(String node) {
			return path + " on " + node + (content.equals(UNREADABLE) ? " cannot be read, and may be" : " is")
					+ " blank";
		}
	}

	@Override
	public String text() {
		return node + " has no blank disk with the DRBD metadata of an old one";
	}

	@Override
	public RefusalCode code() {
		return RefusalCode.STALE_COPY;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		List<Backing> blank = state.node(node).stream().flatMap(NoBlankCopy::disks)
				.filter(disk -> disk.mayBeBlank() && !disk.metadata.equals("new")).toList();
		for (Backing disk : blank) {
			if (hasDataAnywhere(disk, state)) {
				return Optional.of(disk.fault(node) + ", but DRBD would take it for the copy of " + disk.resource
						+ " that its metadata describes. While another node runs " + disk.resource + ", fill it with "
						+ command("apply") + ", or as in the runbook's \"Replace a disk\".");
			}
		}
		for (SurveyedNode other : state.nodes()) {
			Optional<String> reason = other.answer(NodeStorage.BACKING).whyUnknown();
			boolean matters = other.name().equals(node) || !blank.isEmpty();
			if (matters && reason.isPresent()) {
				return Optional.of("DRBD's disks are not known: " + reason.get() + ".");
			}
		}
		return Optional.empty();
	}

	/** Raw data looks blank too, but then on every node. */
	private static boolean hasDataAnywhere(Backing disk, ClusterState state) {
		return state.nodes().stream().flatMap(NoBlankCopy::disks)
				.anyMatch(other -> other.isSameVolume(disk) && !other.content.equals(NodeStorage.NONE));
	}
	/** Those that have metadata. */
	private static Stream<Backing> disks(SurveyedNode state) {
		return state.answer(NodeStorage.BACKING).ifKnown().orElse("").lines().map(line -> line.split(" "))
				.filter(words -> words.length == 5)
				.map(words -> new Backing(words[0], words[1], words[2], words[3], words[4]));
	}
}
