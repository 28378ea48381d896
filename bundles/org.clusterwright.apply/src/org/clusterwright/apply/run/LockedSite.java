package org.clusterwright.apply.run;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

import org.clusterwright.apply.act.Settling;
import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepCheck;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.status.readiness.ReadinessCheck;

/** Runs a plan's commands under the lock, and keeps secrets out of what they print. */
final class LockedSite implements Site {
	/** How long a command may print nothing. One that shows its progress, such as a copy, may take any time. */
	private static final Duration PATIENCE = Duration.ofHours(2);
	private static final Duration QUERY = Shells.QUERY.multipliedBy(ReadinessCheck.PATIENCE);
	/** What "corosync -t" says of a good file. In a log it reads as if the running daemon had stopped. */
	private static final String PASSED_CHECK = "Corosync Cluster Engine exiting normally";
	private static final String ENTER_BUNDLE = "cd " + Scripts.STATE + "/bundle 2> /dev/null || cd /\n";
	/** If the connection is lost, the first cat dies and the second lets the command finish. */
	private static final String TO_THE_END = """
			counted() (set -e; trap '[ $? = 0 ] || echo "%s${ran:-0}"' EXIT; task)
			exec 3>&1
			status=$({ { counted 2>&1 3>&- 4>&- 8>&-; echo $? >&4; } | { cat || cat > /dev/null; } >&3; } 4>&1)
			exit "$status"
			""".formatted(CommandFailure.COUNT);
	/** The bundle's scripts then advise none of their own options, which the user could not give. */
	private static final String UNATTENDED = "export CLUSTERWRIGHT_UNATTENDED=yes\n";
	private static final Duration SILENCE = Duration.ofSeconds(9);

	private final Shells shells;
	private final ClusterLock lock;
	private final Heartbeat heartbeat;
	private final Preconditions checks;
	private final SecretSource given;
	private final boolean isSimulated;
	private final String environment;
	private final Map<String, Set<String>> secretsInFiles;
	private final List<String> warnings = new CopyOnWriteArrayList<>();
	/** They did not answer when the work was planned. */
	private final Set<String> absent;
	private final Set<String> lost = ConcurrentHashMap.newKeySet();
	private volatile ClientLog clients = new ClientLog(ClientOptions.USUAL, false);
	private volatile StepCheck allServices = StepCheck.NONE;

	LockedSite(Shells shells, ClusterLock lock, Proposal proposal, ApplyProgress progress, Preconditions checks) {
		this.checks = checks;
		this.shells = shells;
		this.lock = lock;
		absent = proposal.state().unreachable().keySet();
		heartbeat = new Heartbeat(progress::log, SILENCE);
		Design design = proposal.design();
		given = proposal.inputs().secrets();
		isSimulated = design.practice().isPresent();
		// Without the kernel module, drbdadm cannot tell which version's files it checks.
		environment = !isSimulated ? "" : "export DRBD_DRIVER_VERSION_OVERRIDE="
				+ (design.cluster().replication().dialect() == DrbdDialect.V9 ? "9.0.0" : "8.4.11") + "\n";
		secretsInFiles = new HashMap<>();
		design.nodeNames().forEach(node -> design.files(node)
				.forEach(file -> secretsInFiles.put(file.pathOnNode() + " " + node, file.secrets())));
		proposal.result().secretValues().forEach(shells.mask()::add);
	}

	@Override
	public void run(String node, String script) throws IOException {
		long start = nanoTime();
		String whole = lock.guard() + environment + UNATTENDED + ENTER_BUNDLE + Settling.prelude(script)
				+ "task() {\n:\n" + script + "\n}\n" + TO_THE_END;
		NodeShell.Result result = execute(node, shell -> shell.runUntilSilent(whole, PATIENCE, line -> {
			if (!line.isBlank() && !line.endsWith(PASSED_CHECK) && !line.startsWith(CommandFailure.COUNT)) {
				log(node + ": " + line);
			}
		}));
		if (result.exit() == ClusterLock.GAVE_WAY) {
			throw new Refusal(RefusalCode.LOCKED, "Nothing was run on " + node + ": " + result.lastWords() + ".");
		}
		if (!result.isOk()) {
			String question = "seconds=" + (Duration.ofNanos(nanoTime() - start).toSeconds() + 2) + "\n"
					+ DataLines.text(LockedSite.class, "failed-units.sh");
			throw new CommandFailure(node, result, shells.onAny(List.of(node), question, Duration.ofMinutes(1))
					.map(NodeShell.Result::output).orElse(""));
		}
	}

	@Override
	public NodeShell.Result query(String node, String script) throws IOException {
		return execute(node, shell -> shell.run(lock.signOfLife() + ENTER_BUNDLE + script, QUERY, _ -> { }));
	}

	private NodeShell.Result execute(String node, Shells.Work<NodeShell, NodeShell.Result> work) throws IOException {
		try {
			NodeShell.Result result = work.on(shells.of(node));
			lost.remove(node);
			return result;
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			noteLost(node, e.getMessage());
			throw e;
		}
	}

	@Override
	public void noteLost(String node, String why) {
		if (!absent.contains(node) && lost.add(node)) {
			log("No answer from " + node + ": " + why);
		}
	}

	@Override
	public void noteAnswers(ClusterState state) {
		state.nodes().forEach(node -> lost.remove(node.name()));
		state.unreachable().forEach(this::noteLost);
	}

	@Override
	public Set<String> lostNodes() {
		return Set.copyOf(lost);
	}

	@Override
	public void require(List<Precondition> preconditions) throws IOException {
		checks.require(this, preconditions);
	}

	@Override
	public Shells shells() {
		return shells;
	}

	@Override
	public void log(String line) {
		heartbeat.log(withoutSecrets(line));
	}

	@Override
	public String signOfLife() {
		return lock.signOfLife();
	}

	@Override
	public ClientLog clients() {
		return clients;
	}

	void use(ClientLog log) {
		clients = log;
	}

	@Override
	public StepCheck allServices() {
		return allServices;
	}

	void use(StepCheck check) {
		allServices = check;
	}

	Heartbeat heartbeat() {
		return heartbeat;
	}

	String withoutSecrets(String text) {
		return shells.mask().hide(text);
	}

	@Override
	public void warn(String sentence) {
		warnings.add(withoutSecrets(sentence));
		log(sentence);
	}

	List<String> warnings() {
		return warnings.stream().distinct().toList();
	}

	@Override
	public String secretsFor(List<FileChange> files) {
		Map<String, String> values = new TreeMap<>();
		for (FileChange file : files) {
			for (String name : secretsInFiles.getOrDefault(file.path() + " " + file.node(), Set.of())) {
				given.value(name).or(() -> Optional.of(PracticePlan.PASSWORD)
						.filter(_ -> isSimulated && file.missingSecrets().contains(name)))
						.ifPresent(v -> values.put(name, v));
			}
		}
		return values.entrySet().stream().map(e -> e.getKey() + "=" + e.getValue() + "\n")
				.collect(Collectors.joining());
	}
}
