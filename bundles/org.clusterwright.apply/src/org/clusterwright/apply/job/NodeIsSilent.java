package org.clusterwright.apply.job;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.CorosyncSettings;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.core.live.DesignNode;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.remote.Obstacle;

/** A node answers on no path: neither this machine, nor any other node at any of its addresses. */
record NodeIsSilent(Shells shells, DesignNode node, Set<String> addresses) implements Precondition {
	/** Refuses now if the node answers, and has the step ask again. */
	static void require(Draft draft, Shells shells, StepBuilder step, String name) {
		DesignNode node = DesignNode.of(draft.cluster()).stream().filter(one -> one.name().equals(name)).findFirst()
				.orElseThrow();
		Set<String> addresses = new TreeSet<>(node.addresses().values());
		addresses.add(draft.uname(name));
		String ring = "nodelist\\.node\\." + draft.design().node(name).orElseThrow().id().value() + "\\.ring\\d_addr";
		draft.state().nodes().forEach(other -> CorosyncSettings.parse(other.file(CorosyncSettings.PATH).orElse(""))
				.values().entrySet().stream().filter(setting -> setting.getKey().matches(ring))
				.forEach(setting -> addresses.add(setting.getValue())));
		NodeIsSilent silent = new NodeIsSilent(shells, node, addresses);
		draft.check(silent);
		step.requires(silent);
	}

	@Override
	public String text() {
		return node.name() + " answers on no path";
	}

	@Override
	public int looks() {
		return 1;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		List<String> askers = Stream.concat(Stream.of(node.name()), state.nodes().stream().map(NodeState::name))
				.toList();
		try {
			return Shells.inParallel(askers, asker -> asker.equals(node.name()) ? overSsh() : from(asker)).values()
					.stream().flatMap(Optional::stream).findFirst().map(path -> node.name() + " is not off: it answers "
							+ path + ". If the others took over now, both sides could write to the same data. Fence "
							+ "it, or cut its power first.");
		} catch (IOException e) {
			return Optional.of("It is not known whether " + node.name() + " answers: " + e.getMessage() + ".");
		}
	}

	/** A refused or closed connection may be the answer of a tunnel, and so says nothing of the node. */
	private Optional<String> overSsh() throws InterruptedIOException {
		try {
			shells.add(node);
			shells.of(node.name()).run("true", Duration.ofSeconds(30), line -> { });
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			if (!Set.of(Obstacle.HOST_KEY, Obstacle.LOGIN, Obstacle.ALGORITHMS).contains(Obstacle.of(e))) {
				return Optional.empty();
			}
		}
		return Optional.of("over SSH");
	}

	private Optional<String> from(String asker) throws IOException {
		NodeShell.Result result = shells.query(asker, "addresses=" + ShellQuote.single(String.join(" ", addresses))
				+ "\n" + Scripts.resource(NodeIsSilent.class, "paths.sh"));
		if (!result.output().endsWith("end\n")) {
			throw new IOException(asker + " could not try its addresses (" + result.lastWords() + ")");
		}
		return result.output().lines().findFirst().filter(line -> !line.equals("end"))
				.map(line -> line + " (asked by " + asker + ")");
	}
}
