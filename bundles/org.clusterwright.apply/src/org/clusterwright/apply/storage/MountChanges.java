package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CopyFiles;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Forecast;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.model.text.WordList;

/** Finds the files that a running service would lose sight of, or find again, when a mount comes or goes. */
final class MountChanges {
	private static final Pattern ANSWER = Pattern.compile("below ([01]) ([01]) (\\d{1,15}) (\\d{1,15}) (\\d{1,15})");

	/** The directory at a mount point, without what is mounted there. */
	private record Below(boolean hasEntries, boolean hasFiles, long bytes, long freeBytes, long bytesAbove) {
	}

	/** A new mount point within a service that the cluster has. */
	record LivePath(CopyFiles copy, boolean holdsFiles, long bytes) {
	}

	private final Forecast forecast;
	private final Draft draft;
	private final Map<String, LivePath> added = new LinkedHashMap<>();
	private final Map<String, CopyFiles> copiedBack = new LinkedHashMap<>();
	private final List<CibMount> old;
	private Risk unchecked = Risk.NONE;

	MountChanges(Forecast forecast) {
		this.forecast = forecast;
		draft = forecast.draft();
		old = CibMount.all(forecast.cib());
	}

	/** @param site empty where the design does not manage the storage */
	void find(Optional<StorageSite> site) throws IOException {
		List<CibMount> wanted = CibMount.all(forecast.live().design());
		Set<String> live = forecast.cib().configuration().byId().keySet();
		Set<String> staying = forecast.live().design().byId().keySet();
		Set<String> filled = site.stream().flatMap(known -> new FirstData(known, Map.of()).points())
				.collect(Collectors.toSet());
		for (CibMount mount : wanted.stream().filter(one -> !has(old, one.point())).toList()) {
			Optional<CibMount> parent = parent(mount, wanted);
			List<String> users = Stream.concat(mount.users().stream().filter(live::contains),
					parent.stream().flatMap(outer -> outer.users().stream())).distinct().toList();
			if (parent.isPresent() || !users.isEmpty()) {
				if (filled.contains(mount.point())) {
					add(mount.point(), parent, users);
				} else {
					unchecked = unchecked.and(Risk.DATA.unchecked("hiding the files at " + mount.point()));
				}
			}
		}
		for (CibMount mount : old.stream().filter(one -> !has(wanted, one.point())).toList()) {
			Optional<CibMount> parent = parent(mount, wanted);
			if (parent.isPresent() || mount.users().stream().anyMatch(staying::contains)) {
				if (site.isEmpty() || parent.isEmpty() && (draft.isOffline()
						|| wanted.stream().anyMatch(moved -> moved.device().equals(mount.device())))) {
					unchecked = unchecked.and(Risk.DATA.unchecked("uncovering old files at " + mount.point()));
				} else if (parent.isPresent()) {
					removeInner(mount);
				} else {
					removeOuter(mount);
				}
			}
		}
	}

	private static boolean has(List<CibMount> mounts, String point) {
		return mounts.stream().anyMatch(mount -> mount.point().equals(point));
	}

	/** The innermost file system around a mount that the cluster has and keeps. */
	private Optional<CibMount> parent(CibMount mount, List<CibMount> wanted) {
		return old.reversed().stream().filter(outer -> outer.contains(mount.point()) && has(wanted, outer.point()))
				.findFirst();
	}

	private void add(String point, Optional<CibMount> parent, List<String> users) throws IOException {
		List<String> nodes = nodesOf(parent.map(outer -> List.of(outer.primitive().id())).orElse(users));
		if (parent.isPresent() && nodes.isEmpty()) {
			refuseUnseen(point, parent.get());
			return;
		}
		// While a service without shared storage is stopped, any node may have its files.
		Map<String, Below> holding = new LinkedHashMap<>();
		for (String node : nodes.isEmpty() ? draft.members() : parent.isPresent() ? nodes.subList(0, 1) : nodes) {
			look(node, point).filter(below -> parent.isPresent() ? below.hasEntries() : below.hasFiles())
					.ifPresent(below -> holding.put(node, below));
		}
		if (holding.size() > 1) {
			draft.refuse(RefusalCode.STORAGE, WordList.of(holding.keySet()) + " each have files at " + point
					+ ", which the new volume would hide. Have the service run on the one node whose files count.");
		}
		String node = Stream.of(holding.keySet(), nodes, draft.members()).flatMap(Collection::stream).findFirst()
				.orElseThrow();
		added.put(point, new LivePath(new CopyFiles(forecast, node, parent, users), !holding.isEmpty(),
				holding.values().stream().mapToLong(Below::bytes).sum()));
	}

	private void removeInner(CibMount mount) throws IOException {
		List<String> nodes = nodesOf(List.of(mount.primitive().id()));
		if (nodes.isEmpty()) {
			// An apply stops the file system itself only after the copy.
			if (!CibEdits.isStoppedByApply(mount.primitive())) {
				refuseUnseen(mount.point(), mount);
			}
			return;
		}
		Optional<Below> below = look(nodes.getFirst(), mount.point()).filter(Below::hasEntries);
		if (below.isEmpty()) {
			noteEmpty(mount);
		} else if (below.get().bytesAbove() > below.get().freeBytes()) {
			draft.refuse(RefusalCode.STORAGE, "The files at " + mount.point() + " have to replace the stale ones below "
					+ "that mount. They take " + ShellLines.size(below.get().bytesAbove()) + ", but only "
					+ ShellLines.size(below.get().freeBytes()) + " are free there. Make room first.");
		} else {
			copiedBack.put(mount.point(), new CopyFiles(forecast, nodes.getFirst(), Optional.of(mount), mount.users()));
		}
	}

	/** Each node has a directory of its own there, so there is no one place to copy to. */
	private void removeOuter(CibMount mount) throws IOException {
		for (String node : draft.members()) {
			look(node, mount.point()).filter(Below::hasFiles).ifPresent(stale -> draft.refuse(RefusalCode.STORAGE,
					"Without its volume, the service would start on the stale files that " + node + " has below the "
							+ "mount at " + mount.point() + ". Disable the service, and move those files away first."));
		}
		noteEmpty(mount);
	}

	private void noteEmpty(CibMount mount) {
		unchecked = unchecked.and(Risk.SERVICES.unchecked("an empty " + mount.point()));
		draft.note("The files of " + mount.point() + " stay on " + mount.device()
				+ ", where the service no longer sees them.");
	}

	private void refuseUnseen(String point, CibMount holder) {
		draft.refuse(RefusalCode.UNSEEN, "A mount at " + point + " comes or goes, and the files there cannot be seen "
				+ "while " + holder.primitive().id() + " is stopped. Start its service, and plan again.");
	}

	/** A procedure cannot ask, so it checks that the service is on the first node. */
	private List<String> nodesOf(List<String> ids) {
		return draft.isOffline() ? draft.members().subList(0, 1) : draft.members().stream().filter(node -> forecast
				.monitor().filter(now -> !Collections.disjoint(now.activeOn(List.of(draft.uname(node))), ids))
				.isPresent()).toList();
	}

	/** Not a part of the survey, because counting a service's files takes long. Empty after refusing. */
	private Optional<Below> look(String node, String point) throws IOException {
		if (draft.isOffline()) {
			return Optional.of(new Below(true, true, 0, 0, 0));
		}
		NodeShell.Result result = forecast.shells().query(node, Scripts.WORK_DIRECTORY
				+ Scripts.print(CopyFilesStep.standalone())
				+ " > \"$work/copy\"\nsh \"$work/copy\" look " + quote(point));
		Matcher answer = ANSWER.matcher(result.output().strip());
		if (!result.isOk() || !answer.matches()) {
			return draft.known(new Fact.Unknown<>(node + " has not told what is at " + point
					+ ": " + result.lastWords()));
		}
		return Optional.of(new Below(answer.group(1).equals("1"), answer.group(2).equals("1"),
				1024 * Long.parseLong(answer.group(3)), 1024 * Long.parseLong(answer.group(4)),
				1024 * Long.parseLong(answer.group(5))));
	}

	Map<String, LivePath> added() {
		return added;
	}

	/** The nodes and the files were chosen as the cluster is now, so no earlier step may move or restart anything. */
	void refuseOtherWork(List<Step> earlier) {
		List<String> points = Stream.concat(added.keySet().stream(), copiedBack.keySet().stream()).toList();
		if (!copies().isEmpty() && (earlier.stream().anyMatch(step -> step.effect() == Effect.ONE_NODE_AT_A_TIME)
				|| forecast.isStopped() || !forecast.ownProperties().isEmpty() || copiedBack.keySet().stream()
						.anyMatch(gone -> points.stream().anyMatch(other -> other.startsWith(gone + "/"))))) {
			draft.refuse(RefusalCode.UNSUPPORTED, "The files at " + WordList.of(points) + " have to be copied. Add or "
					+ "remove each of these mounts in a change of its own, which restarts no node.");
		}
	}

	/** Before new file systems are filled, which may take these files along. */
	void addCopiesBack() throws IOException {
		for (Map.Entry<String, CopyFiles> mount : copiedBack.entrySet()) {
			StepBuilder step = draft.step(StepKind.STORAGE, "Copy the files of " + mount.getKey() + " off their volume")
					.note("Any stale files below this mount are set aside, and the current ones take "
							+ "their place. The service is stopped from here until the design is loaded.");
			mount.getValue().add(step, List.of(), CopyFilesStep.call("back", mount.getKey()), List.of());
		}
	}

	/** Right after the step that loads the design. */
	void finishLoad() {
		if (draft.stepCount() > 0) {
			draft.lastStep().risks(unchecked);
		}
		copies().stream().filter(copy -> draft.isOffline()).forEach(copy -> copy.addStartByHand(draft.lastStep()));
	}

	private List<CopyFiles> copies() {
		return Stream.concat(added.values().stream().filter(LivePath::holdsFiles).map(LivePath::copy),
				copiedBack.values().stream()).toList();
	}
}
