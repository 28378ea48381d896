package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.RunTogether;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.text.WordList;

/**
 * Copies a service's files while it is stopped. The original counts until the design is loaded, and that one edit also
 * ends the stop. So wherever an apply is interrupted, the service comes back on whole and current files.
 *
 * @param holder the cluster's file system that has to stay mounted on the node; empty for the node's own files
 * @param users  the resources that stop
 */
public record CopyFiles(PredictedCluster forecast, String node, Optional<CibMount> holder, List<String> users) {
	/** Fails where the path is only an empty directory of the node's own disk. */
	public List<String> placeCheck() {
		return holder.map(mount -> ShellLines.require("mountpoint -q " + quote(mount.point()),
				mount.point() + " is not mounted on " + node + ". Move its service there")).stream().toList();
	}

	/**
	 * @param checks  run while the service still does
	 * @param release gives back what they have taken, however the copy ends
	 */
	public void add(StepBuilder step, List<String> checks, String copy, List<String> release) throws IOException {
		Draft draft = forecast.draft();
		StopCluster.refuseIfFrozen(forecast, "stop a service to copy its files");
		step.requires(new NodesAreOnline(draft.unames(draft.members()), List.of()));
		ReadyToStart.addBeforeRestart(forecast, step, node, users);
		step.add(new RevertibleActions(List.of(run(placeCheck(), checks)), List.of(run(release, List.of())),
				"No file was moved."));
		RestartAfterCopy restart = new RestartAfterCopy(forecast, node, users, byHand(users, Optional.empty()));
		if (draft.isOffline()) {
			step.add(restart);
		} else {
			// An apply that was killed may have stopped the service already.
			step.addFirst(restart);
			// The check reads all files, which may take hours.
			step.requires(new NodesAreOnline(draft.unames(draft.members()), List.of()));
		}
		Map<String, CibElement> ids = forecast.cib().configuration().byId();
		step.interrupts(users.stream().map(id -> forecast.live().serviceName(ids.get(id).topResource().id())).toList());
		// What depends on them stops too.
		step.causes(CibPush.add(forecast, step, node, cib -> CibEdits.withStopped(cib, users),
				byHand(users, Optional.of("Stopped")), users));
		if (forecast.isPossible() && (users.stream().anyMatch(forecast::runs) || !isHolderMounted())) {
			draft.refuse(RefusalCode.HELD, "Pacemaker would not stop " + WordList.of(users) + " while it keeps their "
					+ "storage on " + node + ", so no copy can be made. Check their constraints and failures.");
		}
		step.add(new RevertibleActions(List.of(run(placeCheck(), List.of(copy))),
				List.of(restart, run(release, List.of())), ""));
	}

	private boolean isHolderMounted() {
		return holder.stream().allMatch(mount -> forecast.monitor().orElseThrow()
				.activeOn(List.of(forecast.draft().uname(node))).contains(mount.primitive().id()));
	}

	/** For a written way back. A file system that has failed to start is kept stopped, and is read from its device. */
	public String holdUnlessMounted(CibMount mount) {
		String id = mount.primitive().id();
		String isNowhere = "places=$(" + CibCommand.LOCATE + quote(id) + " --quiet) && [ -z \"$places\" ]";
		return String.join("\n", ShellLines.onlyIf("! mountpoint -q " + quote(mount.point()), List.of(
				ShellLines.require(isNowhere, mount.point() + " may be mounted on another node. Move its service here"),
				byHand(List.of(id), Optional.of("Stopped")), CibPush.SETTLE)));
	}

	/**
	 * A person's stop outlasts the loading of the design.
	 *
	 * @param held see {@link #holdUnlessMounted}
	 */
	public void addStartByHand(StepBuilder step, Optional<CibMount> held) {
		Map<String, CibElement> staying = forecast.live().design().byId();
		List<String> ids = Stream.concat(held.stream().map(mount -> mount.primitive().id()), users.stream())
				.filter(staying::containsKey).toList();
		List<String> lines = new ArrayList<>();
		if (forecast.draft().isRollback()) {
			// A start that has failed on the other storage would keep the service from its nodes.
			ids.stream().map(id -> staying.get(id).topResource().id()).distinct()
					.forEach(id -> lines.add("crm_resource --cleanup --resource " + quote(id)));
		}
		lines.addAll(List.of(byHand(ids, Optional.empty()), CibPush.SETTLE));
		step.run(Risk.SERVICES, List.of(node), lines.toArray(String[]::new));
	}

	private static String byHand(List<String> ids, Optional<String> role) {
		return ids.stream().map(id -> CibCommand.meta(id, "target-role", role, true).line)
				.collect(Collectors.joining("\n"));
	}

	private Action run(List<String> first, List<String> then) {
		String lines = Stream.concat(first.stream(), then.stream()).collect(Collectors.joining("\n"));
		return new RunTogether(Risk.DATA, Map.of(node, lines), Effect.NONE);
	}
}
