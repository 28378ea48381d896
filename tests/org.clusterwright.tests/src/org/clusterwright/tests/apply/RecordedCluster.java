package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NoAnswer;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.run.Preconditions;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Survey;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.status.readers.DrbdState;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;

/**
 * The README's cluster on stock Debian 13, as its virtual machines answered. The answers go through the product's own
 * survey. Only Pacemaker's simulator runs; other scripts are noted, and succeed unless a test says otherwise.
 */
final class RecordedCluster implements Shells.Login, Site, Shells.Clock {
	static final String TEXT = Designs.read("testdata/machines/recorded/survey/files.cluster");
	static final Design DESIGN = SimulatedCluster.design(TEXT);
	static final Design REBOOTING = changed("updelay 120s", "updelay 60s");
	static final Design RESTARTING = changed("rw,sync", "rw,sync,no_subtree_check");
	static final List<String> NODES = List.of("node1", "node2");
	static final SecretSource NEW_SECRETS = _ -> Optional.of("any-value");

	private static final String HEADING = "\n" + RecordAnswers.SAVED_MARK + " ";
	private static final NodeShell.Result OK = new NodeShell.Result(0, "", "");
	private static final Map<String, NodeShell.Result> SIMULATED = new ConcurrentHashMap<>();

	final List<String> scripts = new CopyOnWriteArrayList<>();
	final Set<String> down = ConcurrentHashMap.newKeySet();
	final Set<String> refusingLogins = ConcurrentHashMap.newKeySet();
	final List<String> log = new CopyOnWriteArrayList<>();
	final ClusterChanges changes = new ClusterChanges(Designs.LANGUAGE, this, Place.SITE, Optional.empty());

	private final Path directory;
	private final Map<String, Map<String, String>> answers = new ConcurrentHashMap<>();
	private final Map<String, Supplier<NodeShell.Result>> reactions = new ConcurrentHashMap<>();
	private final AtomicLong clock = new AtomicLong();

	/** @param state a folder of testdata/machines/recorded/survey */
	RecordedCluster(String state, Path directory) {
		this.directory = directory;
		shells().useClock(this);
		become(state);
		reply("echo action=metadata |", 0, "<action name=\"status\" />");
	}

	static Design changed(String passage, String replacement) {
		return SimulatedCluster.design(edited(TEXT, passage, replacement));
	}

	void become(String state) {
		NODES.forEach(node -> become(node, state));
	}

	void become(String node, String state) {
		Map<String, String> sections = new LinkedHashMap<>();
		Stream.of(Designs.read("testdata/machines/recorded/survey/" + state + "/" + node + ".txt").split(HEADING))
				.skip(1).map(part -> part.split("\n", 2)).forEach(part -> sections.put(part[0], part[1]));
		answers.put(node, sections);
	}

	/** Edits the answers into those of nodes on which the cluster is stopped. */
	void stopEverywhere() {
		NODES.forEach(this::stop);
	}

	private void stop(String node) {
		answer(node, "stored-cib", sections(node).get("cib"));
		answer(node, "processes", "");
		answer(node, "storage",
				sections(node).get("storage").replaceAll("(?m)^(exists \\w|mounted |\\S+ /dev/drbd).*\n", ""));
		sections(node).compute("asked", (_, list) -> "stored-cib\n" + list);
		Stream.of("cmap", "quorum", "cib", "monitor").forEach(heading -> sections(node)
				.putAll(Map.of(heading, "", "status of " + heading, "222\n")));
	}

	/** Edits the answers into those after node1 has left the cluster. The service runs on node2. */
	void stopFirstNode() {
		stopFirstNodeAfter(() -> { });
	}

	/** @param edits are made while both nodes still answer with a CIB */
	void stopFirstNodeAfter(Runnable edits) {
		become("standby");
		editAll("cib", "<nvpair [^>]*name=\"standby\"[^>]*>", "");
		edits.run();
		edit("node2", "cib", "(?s)(<node_state id=\"1\" \\S+) .*?</node_state>",
				"$1 in_ccm=\"false\" crmd=\"offline\" join=\"down\" expected=\"down\"/>");
		edit("node2", "monitor", "online=\"true\" standby=\"true\"", "online=\"false\" standby=\"false\"");
		stop("node1");
	}

	/** The same, but it is off, and its fencing has failed. */
	void loseFirstNode() {
		stopFirstNode();
		down.add("node1");
		edit("node2", "cib", "expected=\"down\"", "expected=\"member\"");
		edit("node2", "monitor", "(online=\"false\".*)unclean=\"false\"", "$1unclean=\"true\"");
	}

	/** What the guards ask of DRBD is a part of the answer about storage. */
	String jobAnswers(String node, String mark) {
		return "\n" + mark + " drbd-state\n" + drbdState(node);
	}

	/** Without the module, only DrbdState.COMMAND prints the last line of events2. */
	private String drbdState(String node) {
		String storage = sections(node).getOrDefault("storage", "");
		if (!"0\n".equals(sections(node).get("status of storage"))) {
			return "";
		}
		return storage.contains("exists ") ? storage : "exists -\n";
	}

	/** To be edited. */
	Map<String, String> sections(String node) {
		return answers.get(node);
	}

	void answer(String node, String heading, String text) {
		sections(node).put(heading, text);
		sections(node).put("status of " + heading, "0\n");
	}

	void edit(String node, String heading, String pattern, String replacement) {
		String text = sections(node).get(heading);
		assertTrue(Pattern.compile(pattern).matcher(text).find(), () -> pattern + " is not in " + text);
		answer(node, heading, text.replaceAll(pattern, replacement));
	}

	void editAll(String heading, String pattern, String replacement) {
		NODES.forEach(node -> edit(node, heading, pattern, replacement));
	}

	/** Gives an edited CIB the status that it has once Pacemaker has reacted. The monitor's answer stays. */
	void settle() throws IOException {
		shells().add(DesignNode.of(DESIGN.cluster()).getFirst());
		CibElement edited = CibElement.parse(sections("node1").get("cib")).orElseThrow();
		String settled = new Simulation(shells(), "node1", id -> id).of(edited).after().xml();
		editAll("cib", "(?s)<status>.*", Matcher.quoteReplacement(settled.substring(settled.indexOf("<status>"))));
	}

	/** For every script with these words. */
	void reply(String words, int exit, String output) {
		reactions.put(words, () -> new NodeShell.Result(exit, output, ""));
	}

	/** Something happens to the cluster when the first script with these words runs. */
	void after(String words, Runnable event) {
		reactions.put(words, () -> {
			if (reactions.remove(words) != null) {
				event.run();
			}
			return OK;
		});
	}

	boolean hasRun(String words) {
		return scripts.stream().anyMatch(script -> script.contains(words));
	}

	/** Without waiting for the cluster to settle. */
	Proposal plan(Design design, SecretSource secrets) throws IOException {
		return accepted(planOrRefusal(design, secrets));
	}

	/** Only for a property that holds for refused plans too. */
	Proposal planOrRefusal(Design design, SecretSource secrets) throws IOException {
		Draft.Inputs inputs = changes.survey(design, secrets, false);
		return new Proposal("test", inputs, ChangePlanner.plan(inputs, Optional.of(shells())), 0);
	}

	Proposal plan(Design design) throws IOException {
		return plan(design, SecretSource.NONE);
	}

	/** What the node prints, with this mark before each heading. */
	String output(String node, String mark) {
		return sections(node).entrySet().stream()
				.map(part -> "\n" + mark + " " + part.getKey() + "\n" + part.getValue())
				.collect(Collectors.joining());
	}

	@Override
	public NodeShell.Result query(String node, String script) {
		Matcher mark = RecordAnswers.MARK.matcher(script);
		if (mark.find()) {
			return script.contains("crm_simulate --live-check") ? simulate(script, mark.group())
					: new NodeShell.Result(0, (script.contains("ask drbd-state") ? jobAnswers(node, mark.group()) : "")
							+ output(node, mark.group()), "");
		}
		if (script.contains("; serve()'")) {
			// The readiness check only reads, and the recordings have no answer to it.
			return OK;
		}
		scripts.add(script);
		if (script.contains("systemctl stop corosync")) {
			answer(node, "processes", "");
		}
		return reactions.entrySet().stream().filter(reaction -> script.contains(reaction.getKey())).findFirst()
				.map(reaction -> reaction.getValue().get())
				.orElse(script.endsWith(DrbdState.COMMAND) ? new NodeShell.Result(0, sections(node).get("storage"), "")
				: OK);
	}

	/** This machine's Pacemaker is older than the nodes', and would refuse their version numbers. */
	private NodeShell.Result simulate(String script, String mark) {
		Tool.require("crm_simulate");
		NodeShell.Result result = SIMULATED.computeIfAbsent(script.replace(mark, RecordAnswers.SAVED_MARK), neutral -> {
			Tool.Result ran = Tool.run(directory, Map.of(), "PATH=$PATH:/usr/sbin\n" + neutral
					.replaceAll("validate-with=\"[^\"]*\"", "validate-with=\"none\"")
					.replaceAll("crm_feature_set=\"[^\"]*\"", "crm_feature_set=\"3.16.1\"")
					.replaceAll("in_ccm=\"[1-9]\\d*\"", "in_ccm=\"true\"")
					.replaceAll("crmd=\"[1-9]\\d*\"", "crmd=\"online\""), "sh", "-c", "sh 2> /dev/null");
			return new NodeShell.Result(ran.exit(), ran.output(), "");
		});
		return new NodeShell.Result(result.exit(), result.output().replace(HEADING, "\n" + mark + " "), "");
	}

	@Override
	public NodeShell open(DesignNode node) {
		boolean isRefused = refusingLogins.contains(node.name());
		return new NodeShell() {
			@Override
			public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
				if (isRefused || down.contains(node.name())) {
					throw new NoAnswer("no route");
				}
				return query(node.name(), script);
			}

			@Override
			public void close() {
				// There is no connection.
			}
		};
	}

	/** Runs a step as apply does, but without the lock, and on a clock that needs no waiting. */
	void perform(Step step) throws IOException {
		for (Action action : step.actions()) {
			action.perform(this);
		}
	}

	@Override
	public void run(String node, String script) throws IOException {
		NodeShell.Result result = query(node, script);
		if (!result.isOk()) {
			throw new CommandFailure(node, result);
		}
	}

	@Override
	public void require(List<Precondition> preconditions) throws IOException {
		Survey survey = new Survey(shells(), Place.SITE, _ -> "ask drbd-state");
		new Preconditions(NODES.stream().filter(node -> !down.contains(node)).toList(),
				() -> survey.of(DESIGN, DesignNode.of(DESIGN.cluster()), List.of())).require(this, preconditions);
	}

	@Override
	public Shells shells() {
		return changes.shells();
	}

	@Override
	public void log(String line) {
		log.add(line);
	}

	@Override
	public void warn(String sentence) {
		log(sentence);
	}

	@Override
	public String secretsFor(List<FileChange> files) {
		return "";
	}

	@Override
	public long nanoTime() {
		return clock.get();
	}

	@Override
	public void pause(Duration time) {
		clock.addAndGet(time.toNanos());
	}
}
