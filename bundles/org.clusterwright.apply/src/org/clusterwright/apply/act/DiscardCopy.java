package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;
import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.apply.guard.CopyCondition;
import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.text.WordList;

/**
 * Makes DRBD forget what some disks hold. They must be blank or gone, and a resource in use must keep a good copy.
 *
 * @param effect none if the disks were seen to hold nothing
 */
public record DiscardCopy(List<CopyDisk> disks, Effect effect) {
	public DiscardCopy(List<CopyDisk> disks) {
		this(disks, Effect.DESTROYS_DATA);
	}

	/** Needs no backing disk, so it can come before the new one exists. From then on, nothing can attach that. */
	public void wipeMetadata(StepBuilder step) {
		add(step, own -> own.stream().map(disk -> "drbdadm -- --force wipe-md " + quote(disk.name()))
				.collect(Collectors.joining("\n")));
	}

	/** New metadata is Inconsistent, so data can only flow to these disks. */
	public void createMetadata(StepBuilder step) {
		add(step, own -> ShellLines.confirmed(Procedure.DRBD_METADATA, resources(own).toArray(String[]::new)));
	}

	/** What a person does about a blank disk that DRBD has attached as up to date. */
	public static String advice(CopyDisk disk) {
		return "Keep its service on another node, and run on " + disk.node() + ": drbdadm invalidate " + disk.name();
	}

	private void add(StepBuilder step, Function<List<CopyDisk>, String> commands) {
		step.aboutReplicas(resources(disks)).requires(new CopyCondition(
				"no data of " + WordList.of(resources(disks)) + " is discarded", disks, DiscardCopy::fault));
		Map<String, List<String>> nodes = new LinkedHashMap<>();
		disks.stream().collect(Collectors.groupingBy(CopyDisk::node, LinkedHashMap::new, Collectors.toList()))
				.forEach((node, own) -> nodes.computeIfAbsent(commands.apply(own), _ -> new ArrayList<>()).add(node));
		nodes.forEach((lines, where) -> step.add(new ShellActions.Run(Risk.DATA, where, lines, effect)));
	}

	private static List<String> resources(List<CopyDisk> some) {
		return some.stream().map(CopyDisk::resourceName).distinct().toList();
	}

	private static Optional<String> fault(CopyDisk disk, Function<String, NodeStorage> nodes) {
		NodeStorage own = nodes.apply(disk.node());
		String name = disk.resourceName();
		if (disk.isAttached(own) || disk.device(own).filter(device -> !device.isBlank()).isPresent()) {
			return Optional.of(disk + " now holds data, or DRBD has attached it. Plan again.");
		}
		List<NodeStorage> others = disk.others().stream().map(other -> nodes.apply(other.node())).toList();
		boolean isInUse = own.managesDrbd(name) || others.stream().anyMatch(other -> other.managesDrbd(name));
		return !isInUse || others.stream().anyMatch(other -> other.drbd().isUpToDate(name)) ? Optional.empty()
				: Optional.of("No other node has an up-to-date copy of " + name + " to fill " + disk
						+ ". See " + command("status") + ".");
	}
}
