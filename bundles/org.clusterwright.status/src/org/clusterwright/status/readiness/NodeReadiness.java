package org.clusterwright.status.readiness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.readers.NodeMask;
import org.clusterwright.status.readiness.Readiness.Gap;

/**
 * One node's answer.
 *
 * @param problem   why it could check nothing; or empty
 * @param resources the primitives that it may get, by their IDs
 * @param machine   how its inventory differs from that of the nodes whose resources it may get
 * @param clients   how the services answer whose addresses it holds, by the ID of the resource at the top
 * @param changed   those IDs of the services that have failed a client check there, and whose files have changed since
 */
public record NodeReadiness(String problem, Map<String, Entry> resources, Readiness reboot, Readiness machine,
		Map<String, ClientAnswer> clients, List<String> changed) {
	static final String ROW = "readiness\t";
	static final String LAST_ROW = ROW + "end";

	/**
	 * @param top       the ID of its group or clone, or else its own
	 * @param isUntested whether it is a server for whose settings no test is known
	 * @param monitor   the time between its monitors, if it runs on this node and has any
	 * @param questions those that were answered
	 * @param death     how its unit is, if that is dead although the CIB has it running on this node
	 */
	public record Entry(String id, String top, boolean isFenceDevice, boolean isUntested, Optional<Duration> monitor,
			List<String> questions, Readiness readiness, Optional<FailureLog> failureLog, Optional<String> death) {
		/** Whether a failure on this node, or the ban for one, is still in the CIB. */
		public boolean hasFailed() {
			return failureLog.isPresent();
		}
	}

	public static NodeReadiness notChecked(String why) {
		return new NodeReadiness(why, Map.of(), Readiness.notChecked(why), Readiness.notChecked(why), Map.of(),
				List.of());
	}

	/** Reads the rows of the script's second round. */
	public static NodeReadiness read(String output, NodeMask mask) {
		List<String[]> failures = rows(output, "problem", 1);
		if (!failures.isEmpty()) {
			return notChecked(VisibleText.of(mask.hide(failures.getFirst()[0])));
		} else if (rows(output, "node", 1).isEmpty() || output.lines().noneMatch(LAST_ROW::equals)) {
			return notChecked("the node's answer is incomplete");
		}
		Map<String, List<Readiness.Remark>> remarks = new HashMap<>();
		for (String[] row : rows(output, "finding", 4)) {
			remarks.computeIfAbsent(row[0], _ -> new ArrayList<>())
					.add(Readiness.Remark.read(row[1], row[2], VisibleText.of(mask.hide(row[3]))));
		}
		Map<String, String> deaths = new HashMap<>();
		rows(output, "dead", 2).forEach(row -> deaths.put(row[0], VisibleText.of(mask.hide(row[1]))));
		Map<String, FailureLog> logs = logs(output, mask);
		Map<String, Entry> resources = new LinkedHashMap<>();
		for (String[] row : rows(output, "resource", 5)) {
			Optional<Duration> monitor = Optional.of(row[3]).filter(seconds -> seconds.matches("[1-9]\\d{0,8}"))
					.map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)));
			resources.put(row[0], new Entry(row[0], row[1], row[2].equals("fence"), row[2].equals("untested"), monitor,
					row[4].isEmpty() ? List.of() : List.of(row[4].split(" ")),
					new Readiness(remarks.getOrDefault(row[0], List.of())), Optional.ofNullable(logs.get(row[0])),
					Optional.ofNullable(deaths.get(row[0]))));
		}
		List<Readiness.Remark> machine = rows(output, "machine", 3).stream()
				.map(row -> Readiness.Remark.read(row[0], row[1], VisibleText.of(mask.hide(row[2])))).toList();
		Map<String, ClientAnswer> clients = new HashMap<>();
		rows(output, "clients", 3)
				.forEach(row -> clients.put(row[0], ClientAnswer.read(row[1], VisibleText.of(mask.hide(row[2])))));
		return new NodeReadiness("", resources, new Readiness(remarks.getOrDefault("", List.of())),
				new Readiness(machine), clients, rows(output, "changed", 1).stream().map(row -> row[0]).toList());
	}

	/** Whether it has told of something that may be over soon: a question without an answer, or a dead service. */
	boolean isUnsettled() {
		return clients.values().stream().anyMatch(ClientAnswer::isFlawed) || resources.values().stream().anyMatch(
				entry -> entry.death().isPresent() || !entry.isFenceDevice() && entry.readiness().has(Gap.SILENT));
	}

	private static Map<String, FailureLog> logs(String output, NodeMask mask) {
		Map<String, FailureLog> logs = new HashMap<>();
		for (String[] row : rows(output, "failed", 1)) {
			logs.put(row[0], new FailureLog(new ArrayList<>(), new ArrayList<>()));
		}
		for (String[] row : rows(output, "log", 3)) {
			FailureLog log = logs.get(row[0]);
			if (log != null) {
				(row[1].equals("own") ? log.own() : log.manager()).add(VisibleText.of(mask.hide(row[2])));
			}
		}
		return logs;
	}

	static List<String[]> rows(String output, String kind, int fields) {
		String start = ROW + kind + "\t";
		return output.lines().filter(line -> line.startsWith(start))
				.map(line -> line.substring(start.length()).split("\t", fields)).filter(row -> row.length == fields)
				.toList();
	}

	/** For a primitive, or all that are in a group or clone. Empty if the node was not asked about it. */
	public Optional<Readiness> of(String id) {
		if (!problem.isEmpty()) {
			return Optional.of(Readiness.notChecked(problem));
		} else if (resources.containsKey(id)) {
			return Optional.of(resources.get(id).readiness());
		}
		List<Entry> members = resources.values().stream().filter(entry -> entry.top().equals(id)).toList();
		return members.isEmpty() ? Optional.empty() : Optional
				.of(new Readiness(members.stream().flatMap(entry -> entry.readiness().remarks().stream()).toList()));
	}
}
