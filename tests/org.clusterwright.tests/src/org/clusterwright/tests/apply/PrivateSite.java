package org.clusterwright.tests.apply;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Site;
import org.clusterwright.tests.Tool;

/** Performs steps on a {@link PrivateNode} for each name. */
final class PrivateSite implements Site {
	final List<String> warnings = new CopyOnWriteArrayList<>();
	private final Map<String, PrivateNode> nodes = new HashMap<>();
	private final Shells shells = new Shells(host -> new NodeShell() {
		@Override
		public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
			return query(host.name(), script);
		}

		@Override
		public void put(Path file, String target) throws IOException {
			node(host.name()).run("install -D -m 644 " + file + " " + target).assertOk();
		}

		@Override
		public void close() {
			// There is no connection.
		}
	});

	PrivateSite(Path root, Design design, String... names) throws IOException {
		for (String name : names) {
			nodes.put(name, new PrivateNode(Files.createDirectories(root.resolve(name)), design));
		}
	}

	PrivateNode node(String name) {
		return nodes.get(name);
	}

	void perform(ChangePlan plan, String title) throws IOException {
		for (Action action : plan.steps().stream().filter(step -> step.title().contains(title)).findFirst()
				.orElseThrow().actions()) {
			action.perform(this);
		}
	}

	@Override
	public NodeShell.Result query(String node, String script) throws IOException {
		// The host's own /root may hold the programs that are tested.
		Tool.Result result = node(node).run("exec 2> /var/errors\n" + script.replace("/root/.ssh", "/var/.ssh"));
		return new NodeShell.Result(result.exit(), result.output(), node(node).run("cat /var/errors").output());
	}

	@Override
	public void run(String node, String script) throws IOException {
		NodeShell.Result result = query(node, "set -e\nsync() { :; }\n" + script);
		if (!result.isOk()) {
			throw new CommandFailure(node, result);
		}
	}

	@Override
	public void require(List<Precondition> preconditions) {
		throw new UnsupportedOperationException("these nodes run no cluster");
	}

	@Override
	public Shells shells() {
		return shells;
	}

	@Override
	public void log(String line) {
		// A failure carries its own words.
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
