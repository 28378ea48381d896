package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.imports.AddressLogin;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.remote.SharedAnswers;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;

/** How the verbs that talk to running nodes find them. */
final class NodeLogin {
	/** For the commands that need a node only if they are given an address. */
	static final String ADDRESS_HELP = "In place of a design, ssh://[user@]host[:port] reads the running cluster of that node, and changes nothing there.";

	private NodeLogin() {
	}

	/** Who answers what a host asks: the user at his terminal, or for him the file that he has named. */
	static SshQuestions questions(LocalTerminal terminal, Arguments arguments) throws IOException {
		Optional<String> file = arguments.value("--password-file");
		return file.isEmpty() ? terminal : new GivenPassword(SecretFile.firstLine(Path.of(file.get())), terminal);
	}

	/** For a command with several connections: each question is asked once. */
	static SharedAnswers answers(LocalTerminal terminal, Arguments arguments) throws IOException {
		return new SharedAnswers(questions(terminal, arguments));
	}

	/** How to log in to {@code ssh://[user@]host[:port]}, and from there to the other nodes. */
	static AddressLogin at(String address, Arguments arguments, SharedAnswers answers) throws UsageException {
		if (arguments.has("--practice") || arguments.value("--network").isPresent()) {
			throw new UsageException((arguments.has("--practice") ? "--practice" : "--network") + " needs a design in place of the address");
		}
		return new AddressLogin(address, config(arguments), host -> adjusted(host, arguments), answers::forLink);
	}

	/** @throws UsageException when the design cannot be read as far as its nodes */
	static List<SshHost> hosts(String design, Arguments arguments, ClusterLanguage language, Streams streams) throws UsageException, IOException {
		return hosts(design, cluster(design, arguments, language, streams), arguments);
	}

	/**
	 * The design; for its practice cluster, as it was booted.
	 *
	 * @throws UsageException when the design cannot be read as far as its nodes
	 */
	static EffectiveCluster cluster(String design, Arguments arguments, ClusterLanguage language, Streams streams) throws UsageException, IOException {
		return read(design, arguments, language, streams).cluster();
	}

	/** A design with its text, and the language that reads the text for the same stack. */
	record ReadDesign(EffectiveCluster cluster, String text, ClusterLanguage language) {
	}

	/** As {@link #cluster}. */
	static ReadDesign read(String design, Arguments arguments, ClusterLanguage language, Streams streams)
			throws UsageException, IOException {
		if (arguments.has("--practice") && arguments.value("-F").isEmpty()) {
			PracticePlan plan = Practice.attach(design, () -> language).plan();
			return new ReadDesign(plan.cluster(), plan.text(), language.on(plan.stack()));
		}
		ParsedDesign parsed = DesignInput.read(design, streams).parse(language);
		EffectiveCluster cluster = Stacks.effective(parsed.root().orElseThrow(() -> new UsageException(design + " is not a valid design; run \"clusterwright validate\" for details")));
		if (cluster.nodes().isEmpty()) {
			throw new UsageException(design + language.validate(parsed.text()).syntaxError()
					.map(error -> ":" + error.place().line() + ": " + error.message()).orElse(" has no nodes"));
		}
		return new ReadDesign(cluster, parsed.text(), language);
	}

	static List<SshHost> hosts(String design, EffectiveCluster cluster, Arguments arguments) throws UsageException, IOException {
		Optional<String> network = arguments.value("--network");
		List<String> networks = cluster.networks().all().stream().map(n -> n.name().value()).toList();
		if (network.filter(n -> !networks.contains(n)).isPresent()) {
			throw new UsageException("there is no network " + network.get() + "; the networks are " + String.join(", ", networks));
		}
		Optional<Path> practice = arguments.has("--practice") ? Optional.of(practiceConfig(design, arguments)) : Optional.empty();
		SshConfig config = practice.isPresent() ? SshConfig.alone(practice.get()) : config(arguments);
		ClusterLogin login = new ClusterLogin(practice.isPresent() ? Place.PRACTICE : Place.SITE, config, network, Map.of(), List.of());
		List<SshHost> hosts = new ArrayList<>();
		for (DesignNode node : DesignNode.of(cluster)) {
			if (practice.isPresent() && !config.names(node.name())) {
				// One with fewer nodes is still good to practise on.
				continue;
			}
			hosts.add(adjusted(login.host(node), arguments));
		}
		if (hosts.isEmpty()) {
			throw new UsageException("--practice: " + practice.get() + " contains none of the nodes of the design");
		}
		return hosts;
	}

	static Path practiceConfig(String design, Arguments arguments) throws UsageException, IOException {
		Optional<Path> given = configFile(arguments);
		Optional<Path> config = given.isPresent() ? given : PracticeCluster.sshConfigOf(Path.of(design));
		if (config.isEmpty()) {
			throw Practice.notRunning(design);
		}
		return config.get();
	}

	static SshConfig config(Arguments arguments) throws UsageException {
		return configFile(arguments).map(SshConfig.ofUser()::in).orElse(SshConfig.ofUser());
	}

	private static Optional<Path> configFile(Arguments arguments) throws UsageException {
		Optional<Path> own = arguments.value("-F").map(Path::of);
		if (own.filter(f -> !Files.isReadable(f)).isPresent()) {
			// Carrying on without it could reach the wrong machines.
			throw new UsageException("-F: " + own.get() + " cannot be read");
		}
		return own;
	}

	/** The host with the user and algorithms that the options ask for. */
	static SshHost adjusted(SshHost host, Arguments arguments) {
		SshHost as = arguments.value("--user").map(host::as).orElse(host);
		return arguments.has("--el6") ? as.withEl6() : as;
	}

	static void addHostOptions(Syntax syntax) {
		syntax.option("-F", "CONFIG", "read this instead of ~/.ssh/config")
				.option("--password-file", "FILE", "log in, and use sudo, with the password in the first line of FILE "
						+ "(mode 0600)")
				.flag("--el6", "allow the legacy algorithms of EL6's sshd");
	}

	static void addOptions(Syntax syntax) {
		syntax.text("Connections follow your ~/.ssh/config; without an entry there, they go to root at the node's "
						+ "address on the cluster network. known_hosts, keys, the agent and ProxyJump work as they "
						+ "do with ssh.")
				.option("-F", "CONFIG", "read this instead of ~/.ssh/config")
				.flag("--practice", "use the design's practice cluster, or with -F another test cluster, never the "
						+ "real one; your own keys, agent and known_hosts are not used")
				.option("--password-file", "F", "log in, and use sudo, with the password in the first line of F, "
						+ "which only you may read (mode 0600); a jump host never gets it")
				.option("--user", "U", "log in as this user")
				.option("--network", "N", "use the nodes' addresses on this network of the design")
				.flag("--el6", "allow the legacy algorithms of EL6's sshd");
	}
}
