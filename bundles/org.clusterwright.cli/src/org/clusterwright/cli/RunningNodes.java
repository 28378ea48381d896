package org.clusterwright.cli;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.review.FormerPasswords;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.imports.AddressLogin;
import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.core.imports.ConnectedCluster.Depth;
import org.clusterwright.core.imports.FoundMember;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SharedAnswers;
import org.clusterwright.remote.SshHost;
import org.clusterwright.status.live.Place;
import org.clusterwright.status.readers.NodeMask;

/** The nodes that a design or an address stands for, each with one connection that lasts as long as the command. */
final class RunningNodes implements AutoCloseable {
	private final SequencedMap<String, DriftVerdict.Node> nodes = new LinkedHashMap<>();
	private ConnectedCluster found;
	private Map<String, FoundMember> members = Map.of();
	private NodeLogin.ReadDesign design;
	private ParsedDesign parsed;

	private RunningNodes() {
	}

	/** The nodes of a design are not connected yet. */
	static RunningNodes of(String operand, Arguments arguments, Supplier<ClusterLanguage> language, Streams streams,
			SharedAnswers answers, ConnectedCluster.Listener listener) throws UsageException, IOException {
		if (SshSource.isRemote(operand)) {
			return at(NodeLogin.at(operand, arguments, answers), Depth.CLUSTER, language, listener);
		}
		RunningNodes running = new RunningNodes();
		running.design = NodeLogin.read(operand, arguments, language.get(), streams);
		for (SshHost host : NodeLogin.hosts(operand, running.design.cluster(), arguments)) {
			running.nodes.put(host.name(), new DriftVerdict.Node(host,
					new HostLink(() -> host.givenUpAfter(SshHost.SHORT_SILENCE), answers.forLink())));
		}
		return running;
	}

	/** The language is loaded while the nodes are read. */
	static RunningNodes at(AddressLogin login, Depth depth, Supplier<ClusterLanguage> language,
			ConnectedCluster.Listener listener) throws IOException {
		RunningNodes running = new RunningNodes();
		running.found = new ConnectedCluster(login, depth, listener);
		try {
			running.parsed = running.found.design(language.get());
			EffectiveCluster cluster = Stacks.effective(running.parsed.root().orElseThrow());
			running.design = new NodeLogin.ReadDesign(cluster, running.parsed.text(), language.get());
			running.members = running.found.nodes(cluster);
			running.members.forEach(
					(name, member) -> running.nodes.put(name, new DriftVerdict.Node(member.host(), member.link())));
			return running;
		} catch (IOException | RuntimeException e) {
			running.close();
			throw e;
		}
	}

	/** A design, or the running cluster at an address as an import describes it. */
	static DesignInput input(String operand, Arguments arguments, Supplier<ClusterLanguage> language, Streams streams)
			throws UsageException, IOException {
		if (!SshSource.isRemote(operand)) {
			return DesignInput.read(operand, streams);
		}
		AddressLogin login = NodeLogin.at(operand, arguments, NodeLogin.answers(new LocalTerminal(streams), arguments));
		try (RunningNodes running = at(login, Depth.EVERYTHING, language, ConnectedCluster.Listener.NOBODY)) {
			running.requireResources();
			warnOfUnread(running.found, streams);
			return new DesignInput(operand, new TextLimits.Decoded.Text(running.parsed.text()));
		}
	}

	static void warnOfUnread(ConnectedCluster cluster, Streams streams) throws IOException {
		for (FoundMember member : cluster.members()) {
			member.failure().ifPresent(why -> streams.warn(member.name() + " was not read, so its own disks and NICs "
					+ "are unknown: " + why));
		}
	}

	/** Without them a cluster would look empty, and fine. */
	void requireResources() throws IOException {
		Optional<String> why = found.whyNoResources();
		if (why.isPresent()) {
			throw new IOException(why.get());
		}
	}

	boolean hasDesign() {
		return found == null;
	}

	NodeLogin.ReadDesign design() {
		return design;
	}

	/** Only for an address; it is not checked. */
	ParsedDesign parsed() {
		return parsed;
	}

	/** By the names in {@link #design}. */
	SequencedMap<String, DriftVerdict.Node> nodes() {
		return nodes;
	}

	/** Only for an address. One that has not answered is not waited for again. */
	HostLink answering(String node) throws IOException {
		FoundMember member = members.get(node);
		if (member == null || member.failure().isPresent()) {
			throw new IOException(member == null ? "corosync does not list " + node : member.failure().get());
		}
		return member.link();
	}

	/** Those that the nodes have or have had. That of every practice cluster is an ordinary word. */
	void addPasswords(Place place, NodeMask mask) throws IOException {
		ClusterLanguage language = design().language();
		Design read = Design.despiteErrors(language.validate(design().text()))
				.orElseThrow(() -> new IOException("the design has errors"));
		try (ClusterChanges changes = new ClusterChanges(language, StatusVerdict.login(nodes()), place,
				Optional.empty())) {
			try {
				FormerPasswords.learn(changes.shells(), read, changes.survey(read, SecretSource.NONE, false).state());
			} finally {
				changes.shells().mask().values().stream().filter(value -> !value.equals(PracticePlan.PASSWORD))
						.forEach(mask::add);
			}
		}
	}

	@Override
	public void close() {
		nodes.values().forEach(node -> node.link().close());
		if (found != null) {
			found.close();
		}
	}
}
