package org.clusterwright.apply.drill;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.client.ClientResult;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;

/**
 * How far a drill has got. Every node keeps it as JSON, so that an interrupted drill can go on, and still knows where
 * the services began. Nodes and services have the design's names.
 */
public final class DrillRecord {
	private static final int FORMAT_VERSION = 1;
	private static final Gson GSON = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

	/** @param counts whether the node had had its restart by then, if it was to have one */
	record Move(ClientResult result, boolean counts) {
	}

	/** @param reason why it was rebooted, and not fenced; empty if it was fenced */
	record Restart(String node, String reason, boolean hasRejoined) {
	}

	private int formatVersion = FORMAT_VERSION;
	/** Grows with each write, also from one drill to the next. A node may have missed the last ones. */
	private long serial;
	private String job = "";
	private String who = "";
	private String started = "";
	private String ended = "";
	private String failure = "";
	private boolean isCanceled;
	/** The last node that was emptied for its restart. */
	private String emptied = "";
	private final Map<String, String> homes = new LinkedHashMap<>();
	private final Map<String, Set<String>> targets = new LinkedHashMap<>();
	private final Set<String> nodesToRestart = new LinkedHashSet<>();
	private final Map<String, Restart> restarts = new LinkedHashMap<>();
	private final List<Move> moves = new ArrayList<>();
	private final Set<String> leftOut = new LinkedHashSet<>();
	/** All that need a test, each with why it would get none. A record of 1.6.0 lacks this and the next three. */
	private final Map<String, String> subjects = new LinkedHashMap<>();
	/** What moves like a service, but has no clients of its own. */
	private final Set<String> support = new LinkedHashSet<>();
	/** The nodes that were to be fenced and cannot be, each with the reason. */
	private final Map<String, String> spared = new LinkedHashMap<>();
	private final List<String> readinessWarnings = new ArrayList<>();

	private DrillRecord() {
	}

	/**
	 * @param job     its words, as the journal has them
	 * @param homes   where each service runs
	 * @param earlier that of the last drill
	 */
	public static DrillRecord begin(String job, String who, Map<String, String> homes, Optional<DrillRecord> earlier) {
		DrillRecord record = new DrillRecord();
		record.serial = earlier.map(DrillRecord::serial).orElse(0L);
		record.job = job;
		record.who = who;
		record.started = now();
		record.homes.putAll(homes);
		return record;
	}

	private static String now() {
		return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
	}

	/** Empty for a text that is none, or is of a later version. */
	public static Optional<DrillRecord> parse(String json) {
		try {
			return Optional.ofNullable(GSON.fromJson(json, DrillRecord.class))
					.filter(record -> record.formatVersion == FORMAT_VERSION && record.started() != null);
		} catch (JsonParseException | DateTimeParseException e) {
			return Optional.empty();
		}
	}

	/** For the nodes. Each call gives a later version. */
	public String nextJson() {
		serial++;
		return GSON.toJson(this) + "\n";
	}

	public long serial() {
		return serial;
	}

	/** After a failure, somebody repairs the cluster, and what has passed before says little of it. */
	public boolean isResumableAs(String words, Duration limit) {
		return job.equals(words) && (ended.isEmpty() || isCanceled) && started().plus(limit).isAfter(Instant.now());
	}

	/** A plan sets these anew. */
	public void resume() {
		ended = "";
		failure = "";
		isCanceled = false;
		emptied = "";
		leftOut.clear();
		subjects.clear();
		support.clear();
		spared.clear();
		moves.removeIf(move -> move.result().hasFailed());
	}

	public Map<String, String> homes() {
		return Collections.unmodifiableMap(homes);
	}

	public void expectRestart(String node) {
		nodesToRestart.add(node);
	}

	/** The service is to answer on the node, after that node's restart. */
	public void expect(String service, String node) {
		targets.computeIfAbsent(service, _ -> new LinkedHashSet<>()).add(node);
	}

	public void leaveOut(String sentence) {
		leftOut.add(sentence);
	}

	/** @param whyNot a clause, for the case that the service gets no test */
	public void expectTest(String service, String whyNot) {
		subjects.put(service, whyNot);
	}

	public void noteSupport(String service) {
		support.add(service);
	}

	/** @param reason a clause */
	public void spare(String node, String reason) {
		spared.put(node, reason);
	}

	/** They replace those of an earlier run. */
	public void noteReadiness(List<String> warnings) {
		readinessWarnings.clear();
		readinessWarnings.addAll(warnings);
	}

	public void add(ClientResult result) {
		moves.add(new Move(result, !nodesToRestart.contains(result.node()) || hasRestarted(result.node())));
	}

	public void noteEmptied(String node) {
		emptied = node;
	}

	/** Whether the drill has stopped at the restart of this node. */
	boolean hasFailedToRestart(String node) {
		return emptied.equals(node) && !hasRestarted(node) && !failure.isEmpty() && !isCanceled;
	}

	/** @param reason why it was rebooted, and not fenced; empty if it was fenced */
	public void noteRestart(String node, String reason) {
		restarts.put(node, new Restart(node, reason, false));
	}

	public void noteRejoin(String node) {
		restarts.computeIfPresent(node, (_, restart) -> new Restart(node, restart.reason(), true));
	}

	/** @param why it has stopped; empty if it has run to its end */
	public void end(Optional<String> why, boolean isByUser) {
		ended = now();
		failure = why.or(() -> moves.stream().map(Move::result).filter(ClientResult::hasFailed).findFirst()
				.map(ClientResult::sentence)).orElse("");
		isCanceled = isByUser;
	}

	public boolean hasRestarted(String node) {
		return restarts.containsKey(node);
	}

	public boolean hasTried(String service, String node) {
		return moves.stream().anyMatch(move -> move.counts() && move.result().service().equals(service)
				&& move.result().node().equals(node) && !move.result().from().equals(node));
	}

	/** For each service, the nodes on which it was to be tried, and has not been. */
	public Map<String, List<String>> untried() {
		Map<String, List<String>> untried = new LinkedHashMap<>();
		targets.forEach((service, nodes) -> untried.put(service,
				nodes.stream().filter(node -> !hasTried(service, node)).toList()));
		untried.values().removeIf(List::isEmpty);
		untried.keySet().removeAll(support);
		return untried;
	}

	public String who() {
		return who;
	}

	public Instant started() {
		return Instant.parse(started);
	}

	Instant ended() {
		return Instant.parse(ended);
	}

	String job() {
		return job;
	}

	/** Empty if nothing has failed. */
	String failure() {
		return failure;
	}

	boolean isCanceled() {
		return isCanceled;
	}

	List<Move> moves() {
		return moves;
	}

	Set<String> nodesToRestart() {
		return nodesToRestart;
	}

	Optional<Restart> restart(String node) {
		return Optional.ofNullable(restarts.get(node));
	}

	Set<String> leftOut() {
		return leftOut;
	}

	Map<String, String> subjects() {
		return subjects;
	}

	boolean isSupport(String service) {
		return support.contains(service);
	}

	Map<String, String> spared() {
		return spared;
	}

	List<String> readinessWarnings() {
		return readinessWarnings;
	}
}
