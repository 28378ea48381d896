package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
import org.clusterwright.apply.step.Forecast;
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
public record CopyFiles(Forecast forecast, String node, Optional<CibMount> holder, List<String> users) {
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
		step.add(new Attempt(List.of(run(placeCheck(), checks)), List.of(run(release, List.of())),
				"No file was moved."));
		Map<String, CibElement> ids = forecast.cib().configuration().byId();
		step.interrupts(users.stream().map(id -> forecast.live().serviceName(ids.get(id).topResource().id())).toList());
		// What depends on them stops too.
		step.causes(CibPush.add(forecast, step, node, cib -> CibEdits.withStopped(cib, users),
				byHand(Optional.of("Stopped")), users));
		if (forecast.isPossible() && (users.stream().anyMatch(forecast::runs) || !isHolderMounted())) {
			draft.refuse(RefusalCode.HELD, "Pacemaker would not stop " + WordList.of(users) + " while it keeps their "
					+ "storage on " + node + ", so no copy can be made. Check their constraints and failures.");
		}
		CibPush start = new CibPush(node, forecast, CibEdits::withoutStops,
				new CibPush.Expected(List.of(), Optional.empty(), List.of(), Set.of()), "");
		step.add(new Attempt(List.of(run(placeCheck(), List.of(copy))), List.of(start, run(release, List.of())),
				"The service has been started again, on its old storage."));
	}

	private boolean isHolderMounted() {
		return holder.stream().allMatch(mount -> forecast.monitor().orElseThrow()
				.activeOn(List.of(forecast.draft().uname(node))).contains(mount.primitive().id()));
	}

	/** A person's stop outlasts the loading of the design. */
	public void addStartByHand(StepBuilder step) {
		step.run(Risk.SERVICES, List.of(node), byHand(Optional.empty()), CibPush.SETTLE);
	}

	private String byHand(Optional<String> role) {
		Set<String> staying = forecast.live().design().byId().keySet();
		return users.stream().filter(id -> role.isPresent() || staying.contains(id))
				.map(id -> CibCommand.meta(id, "target-role", role, true).line).collect(Collectors.joining("\n"));
	}

	private Action run(List<String> first, List<String> then) {
		String lines = Stream.concat(first.stream(), then.stream()).collect(Collectors.joining("\n"));
		return new RunTogether(Risk.DATA, Map.of(node, lines), Effect.NONE);
	}
}
