package org.clusterwright.tests.states;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterwright.apply.act.Crash;
import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.drill.DrillScope;
import org.clusterwright.apply.guard.DrbdCopy;
import org.clusterwright.apply.job.Job;
import org.clusterwright.apply.job.JobPlanner;
import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.run.Preconditions;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.Survey;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Site;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;

/** Lets a single act run in the model, without a lock or a journal. */
final class ModelSite implements Site {
	final List<String> warnings = new ArrayList<>();
	final ModelShells connections;
	final ModelCluster cluster;
	ClientLog clients = new ClientLog(ClientOptions.USUAL, false);
	private final Shells shells;
	/** For words in a script, what happens just before it. */
	private final Map<String, String> events = new LinkedHashMap<>();
	/** Those that wait until another event has happened. */
	private final LinkedHashMap<String, String> laterEvents = new LinkedHashMap<>();
	private final Set<String> lost = new HashSet<>();
	private List<String> answering;

	ModelSite(ModelCluster cluster) {
		this.cluster = cluster;
		connections = new ModelShells(cluster, ModelShells.Interruption.NONE, 0);
		shells = new Shells(connections);
		shells.useClock(connections);
	}

	/** @param event a fault; or "fail", "conflict", "locked", "cancel" or "cut" for the script; "unheard" for node2 */
	void before(String words, String event) {
		(words.startsWith("then ") ? laterEvents : events).put(words.replaceFirst("^then ", ""), event);
	}

	ClusterState survey() throws IOException {
		Design design = cluster.layout.design();
		ClusterState state = new Survey(shells, Place.SITE, _ -> "ask storage\nask drbd-disks\n" + DrbdCopy.SCRIPT
				+ Crash.QUESTIONS + JobPlanner.questions(new Job(Job.Kind.DRILL, "", "",
						List.of(), DrillScope.USUAL)) + Skip.asSection(cluster.checkedByHand()))
				.of(design, DesignNode.of(design.cluster()), List.of());
		if (answering == null) {
			answering = state.nodes().stream().map(SurveyedNode::name).toList();
		}
		return state;
	}

	/** As after a survey that has left out a node. */
	Shells shellsWithout(String name) throws IOException {
		return connect(connections, name);
	}

	/** Every script ends as if the user had pressed Ctrl+C. */
	Shells canceledShells() throws IOException {
		ModelShells dead = new ModelShells(cluster, ModelShells.Interruption.KILL, 0);
		dead.wasInterrupted = true;
		return connect(dead, "");
	}

	private Shells connect(ModelShells login, String leftOut) throws IOException {
		Shells fresh = new Shells(login);
		for (DesignNode node : DesignNode.of(cluster.layout.design().cluster())) {
			if (!node.name().equals(leftOut)) {
				fresh.add(node);
			}
		}
		return fresh;
	}

	@Override
	public synchronized void run(String node, String script) throws IOException {
		List<String> due = events.keySet().stream().filter(script::contains).toList();
		if (!due.isEmpty() && !laterEvents.isEmpty()) {
			Map.Entry<String, String> next = laterEvents.pollFirstEntry();
			events.put(next.getKey(), next.getValue());
		}
		for (String words : due) {
			switch (events.get(words)) {
			case "fail" -> throw new CommandFailure(node, new NodeShell.Result(1, "", ""));
			case "conflict" -> throw new CommandFailure(node, new NodeShell.Result(223, "", ""));
			case "locked" -> throw new Refusal(RefusalCode.LOCKED, "an apply holds the lock");
			case "cancel" -> {
				Thread.currentThread().interrupt();
				throw new InterruptedIOException("canceled");
			}
			case "cut" -> throw new IOException("the connection is lost");
			case "unheard" -> lost.add("node2");
			default -> Trial.strike(cluster, events.remove(words));
			}
		}
		NodeShell.Result result = query(node, "task() {\n" + script + "\n}\n");
		if (!result.isOk()) {
			throw new CommandFailure(node, result);
		}
	}

	@Override
	public NodeShell.Result query(String node, String script) throws IOException {
		return shells.query(node, script);
	}

	@Override
	public void require(List<Precondition> preconditions) throws IOException {
		new Preconditions(answering, this::survey).require(this, preconditions);
	}

	@Override
	public void noteLost(String node, String why) {
		if (answering.contains(node)) {
			lost.add(node);
		}
	}

	@Override
	public Set<String> lostNodes() {
		return lost;
	}

	@Override
	public ClientLog clients() {
		return clients;
	}

	@Override
	public Shells shells() {
		return shells;
	}

	@Override
	public void log(String line) {
		// The model notes the commands itself.
	}

	@Override
	public void warn(String sentence) {
		warnings.add(sentence);
	}

	@Override
	public String secretsFor(List<FileChange> files) {
		return "";
	}
}
