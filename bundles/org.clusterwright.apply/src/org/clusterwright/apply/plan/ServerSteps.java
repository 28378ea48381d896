package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

import org.clusterwright.apply.act.ReloadableServer;
import org.clusterwright.apply.act.ServerReload;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.PendingRestart;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;

/** Puts the changed files of running servers and guests into effect by a reload, or leaves their restart pending. */
final class ServerSteps {
	private final Draft draft;
	private final Optional<ClusterMonitor> monitor;
	private final List<PendingRestart> pending;
	private final Set<String> toReload = new LinkedHashSet<>();
	private final Set<String> toRestart = new HashSet<>();

	ServerSteps(Draft draft) {
		this.draft = draft;
		monitor = draft.state().speaker().flatMap(SurveyedNode::monitor);
		pending = PendingRestart.all(draft.design(), draft.state());
	}

	/** Follows the action that installs the files. */
	void noteReaders(StepBuilder step, List<FileChange> files) {
		Map<String, List<FileChange>> byPath = new LinkedHashMap<>();
		for (FileChange file : files) {
			if ((file.kind() == FileKind.OTHER || file.kind() == FileKind.UNIT) && !file.isCosmetic()
					&& draft.members().contains(file.node())) {
				byPath.computeIfAbsent(file.path(), _ -> new ArrayList<>()).add(file);
			}
		}
		Set<String> unclaimed = new LinkedHashSet<>();
		byPath.forEach((path, changes) -> {
			Optional<Action> mark = path.endsWith("/pg_hba.conf") ? DatabaseAccess.markForReload(draft, path)
					: Optional.empty();
			if (mark.isPresent()) {
				step.add(mark.get());
				return;
			}
			List<CibResource> readers = readers(path);
			readers.stream().filter(this::runs).forEach(reader -> note(step, reader, changes));
			if (changes.stream().anyMatch(FileChange::isRemoved)) {
				readers.stream().filter(reader -> needsFile(reader, path)).forEach(reader -> warnOfLoss(reader, path));
			}
			if ((readers.isEmpty() || isProcedure())
					&& changes.stream().anyMatch(file -> file.before().isPresent() && !file.isRemoved())) {
				unclaimed.add(path);
			}
		});
		if (!unclaimed.isEmpty()) {
			draft.note("A program that runs now may keep its old " + WordList.of(List.copyOf(unclaimed))
					+ " until it next starts.");
		}
	}

	private static boolean needsFile(CibResource reader, String path) {
		return isMainFile(reader, path)
				|| ReloadableServer.of(reader.needs()).filter(server -> server.isMainFile(path)).isPresent();
	}

	private void warnOfLoss(CibResource reader, String path) {
		draft.warn(reader.needs().type() + " in " + PendingRestart.serviceOf(draft.design(), reader)
				+ " is left without " + path + ", so its next start may fail on every node. That file is moved "
				+ "aside, and no earlier version comes back. Keep it in the design, or put another in its place.");
	}

	private boolean isProcedure() {
		return draft.isOffline() && !draft.isEstimate();
	}

	private static List<CibResource> primitives(Design design) {
		return Stacks.resources(design.cluster()).stream().flatMap(graph -> graph.resources().stream())
				.filter(one -> one.isPrimitive() && !one.isFenceDevice()).toList();
	}

	private List<CibResource> readers(String path) {
		List<CibResource> all = primitives(draft.design());
		List<CibResource> owners = all.stream().filter(one -> isMainFile(one, path)).toList();
		// Two servers of a kind keep their main files in one directory.
		return !owners.isEmpty() ? owners : all.stream().filter(one -> files(one).mayRead(path)).toList();
	}

	private static boolean isMainFile(CibResource resource, String path) {
		return resource.needs().values("config").stream().anyMatch(file -> file.value().equals(path));
	}

	private ServerFiles files(CibResource resource) {
		return new ServerFiles(draft.cluster(), resource.needs());
	}

	private boolean runs(CibResource resource) {
		if (draft.isOffline()) {
			return draft.previous().filter(old -> primitives(old).stream()
					.anyMatch(one -> one.id().equals(resource.id()))).isPresent();
		}
		return monitor.filter(seen -> seen.running().containsKey(resource.id())).isPresent();
	}

	private void note(StepBuilder step, CibResource reader, List<FileChange> changes) {
		FileChange first = changes.getFirst();
		boolean isReloadable = !isProcedure() && changes.stream().allMatch(file -> isReloadable(reader, file));
		step.add(ServerReload.note(first.isOnSharedStorage() ? draft.members() : FileChange.nodes(changes), reader,
				first.path(), isReloadable));
		if (isReloadable) {
			toReload.add(reader.id());
		} else {
			toRestart.add(reader.id());
			step.leavesRestartPending(PendingRestart.serviceOf(draft.design(), reader));
		}
	}

	private boolean isReloadable(CibResource reader, FileChange file) {
		Optional<ReloadableServer> server = ReloadableServer.of(reader.needs());
		if (server.isEmpty() || file.kind() == FileKind.UNIT || files(reader).hasOwnCommand()) {
			return false;
		}
		// Another main file than the package's need not include the package's directory.
		boolean isPackaged = reader.parameter("configfile")
				.filter(main -> !main.matches("/etc/(nginx/nginx|apache2/apache2|httpd/conf/httpd)\\.conf")).isEmpty();
		boolean isKnown = isMainFile(reader, file.path()) || files(reader).names(file.path())
				|| isPackaged && server.get().reads(file.path());
		Predicate<String> needsStart = server.get()::needsStart;
		return isKnown && server.get().tests(file.path())
				&& lines(file.before(), needsStart).equals(lines(file.after(), needsStart));
	}

	private static List<String> lines(Optional<String> text, Predicate<String> wanted) {
		return FileChange.statements(text.orElse("")).stream().filter(wanted).toList();
	}

	/** Last, since the new files may name a port, an address or a mount that other steps provide. */
	void addReloads() {
		pending.forEach(one -> (one.isReloadable() ? toReload : toRestart).add(one.resource()));
		Set<String> reloaded = new HashSet<>();
		for (CibResource resource : toReload.isEmpty() ? List.<CibResource>of() : primitives(draft.design())) {
			Optional<ReloadableServer> server = ReloadableServer.of(resource.needs());
			if (server.isPresent() && toReload.contains(resource.id()) && !toRestart.contains(resource.id())
					&& isManaged(resource)) {
				reloaded.add(resource.id());
				addReload(resource, server.get());
			}
		}
		for (PendingRestart one : pending) {
			if (!reloaded.contains(one.resource())) {
				draft.warn(one.title() + ". " + one.advice());
			}
		}
	}

	/** A clone gets a step for each node, so that clients are asked before the next instance has the new files. */
	private void addReload(CibResource resource, ReloadableServer server) {
		String title = "Reload " + resource.needs().type() + " in "
				+ PendingRestart.serviceOf(draft.design(), resource);
		boolean isCloned = resource.top().hasInstances();
		List<List<String>> rounds = !isCloned ? List.of(draft.members())
				: draft.members().stream().sorted(Comparator.comparing((String node) -> !serves(node, resource))
						.thenComparing(node -> !hasAddress(node))).map(List::of).toList();
		for (List<String> nodes : rounds) {
			draft.step(StepKind.SYSTEM, isCloned ? title + " on " + nodes.getFirst() : title)
					.add(new ServerReload(nodes, resource, server))
					.note("Where it runs, it first tests its new files. Its clients stay connected.");
		}
	}

	/** Whether the node has an address that is tied to the clone, so that a client can tell what a reload does. */
	private boolean serves(String node, CibResource clone) {
		return monitor.isPresent() && draft.state().cib().stream()
				.flatMap(cib -> ClientService.all(cib, monitor.get(), id -> id).stream())
				.anyMatch(service -> service.ids().contains(clone.id())
						&& service.host(monitor.get()).equals(Optional.of(draft.uname(node))));
	}

	private boolean hasAddress(String node) {
		List<String> running = monitor.map(seen -> seen.activeOn(List.of(draft.uname(node)))).orElse(List.of());
		return primitives(draft.design()).stream()
				.anyMatch(one -> running.contains(one.id()) && one.needs().has("is", "address"));
	}

	/** In maintenance mode, somebody else is at work on it. */
	private boolean isManaged(CibResource resource) {
		return monitor.stream().flatMap(seen -> seen.report().instances().stream())
				.noneMatch(one -> one.id().equals(resource.id()) && !one.isManaged());
	}
}
