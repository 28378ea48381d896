package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlace.Kind;

/** Refuses to give a server another directory for its data, unless that is there already or there is none to lose. */
record DirectoryChanges(PredictedCluster forecast, LeftFiles left, ServicePaths before, ServicePaths after) {

	private enum Content {
		DATA, NOTHING, UNSEEN
	}

	void check() throws IOException {
		for (String id : before.agents().keySet()) {
			Optional<String> successor = before.dataOf(id).isEmpty() ? Optional.empty() : before.successorIn(after, id);
			if (successor.isEmpty()) {
				continue;
			}
			Optional<String> database = database(before, id);
			if (database.isPresent()) {
				// Redis has no tables by which a node could tell its package's files.
				boolean hasTables = !before.agents().get(id).type().startsWith("redis");
				follow(id, database.get(), database(after, successor.get()).orElse(database.get()), hasTables);
			}
			List<String> old = paths(before, id, Kind.FILES);
			List<String> wanted = paths(after, successor.get(), Kind.FILES);
			// Whoever adds or removes a directory has meant it.
			for (int i = 0; i < old.size() && old.size() == wanted.size(); i++) {
				if (!wanted.contains(old.get(i))) {
					follow(id, old.get(i), wanted.get(i), false);
				}
			}
		}
	}

	/** A unit has the directories of several distributions. */
	private static Optional<String> database(ServicePaths version, String id) {
		List<String> all = paths(version, id, Kind.DATABASE);
		return all.stream().filter(path -> version.holderOf(path).isPresent()).findFirst()
				.or(() -> all.stream().findFirst());
	}

	private static List<String> paths(ServicePaths version, String id, Kind kind) {
		return version.dataOf(id).stream().filter(place -> place.kind() == kind).map(DataPlace::path)
				.map(path -> CibMount.plain(path.value())).toList();
	}

	private void follow(String id, String from, String to, boolean hasTables) throws IOException {
		if (to.equals(from) || after.placeOf(to).equals(before.placeOf(from)) || left.isAgreed(from)) {
			return;
		}
		boolean isThere = after.placeOf(to).equals(before.placeOf(to)) && content(id, to, hasTables) == Content.DATA;
		if (isThere) {
			forecast.draft().note(id + " goes on with the data that is in " + to + ". Not checked: whether that is as "
					+ "current as the data in " + from + ".");
		} else if (content(id, from, hasTables) != Content.NOTHING) {
			left.refuse(from, id + " has its data in " + from + ", and none is seen in " + to + "."
					+ (hasTables ? " A package's empty database does not count." : "") + " Copy it there, or keep the "
					+ "directory and change only the device that is mounted there.");
		}
	}

	/** What all nodes that count have in a directory now. */
	private Content content(String id, String path, boolean hasTables) throws IOException {
		Draft draft = forecast.draft();
		Optional<CibMount> holder = before.holderOf(path);
		List<String> nodes = new ServiceNodes(forecast)
				.running(List.of(holder.map(mount -> mount.primitive().id()).orElse(id)));
		if (nodes.isEmpty() && holder.isEmpty() && draft.absentNodes().isEmpty()) {
			nodes = draft.members();
		}
		if (draft.isOffline() || nodes.isEmpty()) {
			return Content.UNSEEN;
		}
		int holding = 0;
		for (String node : nodes) {
			PathView view = PathView.ask(forecast, node, path, "");
			boolean hasData = view.isMounted() ? !view.isVolumeEmpty()
					: view.hasFiles() && (!hasTables || view.mayHaveTables());
			// A node looks for tables only in a plain directory.
			if (hasData && hasTables && view.isMounted()) {
				return Content.UNSEEN;
			}
			holding += hasData ? 1 : 0;
		}
		return holding == nodes.size() ? Content.DATA : holding == 0 ? Content.NOTHING : Content.UNSEEN;
	}
}
