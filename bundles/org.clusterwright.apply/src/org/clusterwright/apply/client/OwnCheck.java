package org.clusterwright.apply.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.remote.local.LocalMachine;
import org.clusterwright.status.readiness.ServedRecord.CheckKind;

/**
 * A command of the user's that succeeds while a service answers. Its output is dropped, since it may be anything.
 *
 * @param isLocal whether it runs on this machine. A design may come from anybody, so its commands only run on nodes.
 */
public record OwnCheck(String command, boolean isLocal) {
	private static final Duration LIMIT = Duration.ofSeconds(30);
	/** The exit code of timeout(1). */
	private static final int TIMED_OUT = 124;
	/** No usual program ends with this code. */
	private static final int SECRET_MISSING = 113;

	public static List<OwnCheck> of(ClientService service, ClientOptions options, EffectiveCluster cluster) {
		List<OwnCheck> checks = new ArrayList<>();
		options.commands().forEach((name, command) -> {
			if (service.isCalled(name)) {
				checks.add(new OwnCheck(command, true));
			}
		});
		designed(service, cluster).stream().filter(check -> !check.lacksPassword()).forEach(checks::add);
		return checks;
	}

	/** The design's checks of a service, also those that cannot run. */
	public static List<OwnCheck> designed(ClientService service, EffectiveCluster cluster) {
		List<OwnCheck> checks = new ArrayList<>();
		for (EffectiveService designed : cluster.services().all()) {
			in(designed).filter(_ -> cluster.stack().resourceIds(cluster, designed).stream()
					.anyMatch(service::isCalled)).ifPresent(checks::add);
		}
		return checks;
	}

	private static Optional<OwnCheck> in(EffectiveService service) {
		return service.parameter(CheckCommand.KEY).map(parameter -> parameter.value().value())
				.filter(text -> !text.isBlank()).map(command -> new OwnCheck(command, false));
	}

	/**
	 * Tells a plan's reader of the commands that may run because of its changes.
	 *
	 * @param runAnyway whether they may run without any, as when a cluster starts or an apply is given again
	 */
	public static List<String> sentences(ClientOptions options, EffectiveCluster cluster,
			List<ResourceChange> changes, boolean runAnyway) {
		List<String> sentences = new ArrayList<>();
		if (runAnyway || areRunFor(changes)) {
			options.commands().forEach((name, command) -> sentences.add(new OwnCheck(command, true).sentence(name)));
			cluster.services().all().forEach(service -> in(service)
					.ifPresent(check -> sentences.add(check.sentence(service.name().value()))));
		}
		return sentences;
	}

	/** They may place an order or the like, so they run only if something moves or starts. */
	public static boolean areRunFor(List<ResourceChange> changes) {
		return changes.stream().anyMatch(
				change -> !change.isFenceDevice() && (!change.to().isEmpty() || !change.promoted().isEmpty()));
	}

	/** Plan files and the journal keep no password that a design writes out. */
	private boolean lacksPassword() {
		return StandIns.areIn(command);
	}

	private String sentence(String service) {
		if (lacksPassword()) {
			return "Not checked: the check-command of " + service + ", since a saved design lacks its password.";
		}
		return "This checks " + service + " before and after each step, " + (isLocal ? "on this machine: "
				: "as root on another node: ") + CheckCommand.shown(command);
	}

	String title() {
		return kind().title();
	}

	public CheckKind kind() {
		return isLocal ? CheckKind.LOCAL : CheckKind.DESIGN;
	}

	/** For the log of a command whose plan could not know that it would run. */
	public String announcement(String service) {
		return service + " has failed a client check, so this runs " + title() + ": " + CheckCommand.shown(command);
	}

	/**
	 * Why it has failed, as a clause; empty if it has succeeded.
	 *
	 * @param node runs it unless it is local
	 */
	Optional<String> fault(Shells shells, String node) throws IOException {
		int exit = isLocal ? runHere() : runOn(shells, node);
		if (exit == 0) {
			return Optional.empty();
		}
		if (exit == SECRET_MISSING && !isLocal && command.contains(Secrets.MARK)) {
			return Optional.of(title() + " lacks a secret on " + node + " until the design is applied there");
		}
		return Optional.of(title() + (exit == TIMED_OUT ? " does not end within " + LIMIT.toSeconds() + " s"
				: " fails with exit code " + exit) + (isLocal ? "" : " on " + node));
	}

	private int runOn(Shells shells, String node) throws IOException {
		// On standard input, the command is not seen in the list of processes.
		NodeShell.Result result = shells.query(node, "cd /; printf '{\\n%s\\n} < /dev/null' "
				+ ShellQuote.single(CheckCommand.script(command, SECRET_MISSING))
				+ " | timeout -k 5 " + LIMIT.toSeconds() + " sh > /dev/null 2>&1");
		return result.exit();
	}

	private int runHere() throws IOException {
		Process process = new ProcessBuilder(LocalMachine.current().shell(command))
				.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD).start();
		try {
			process.getOutputStream().close();
			return process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS) ? process.exitValue() : TIMED_OUT;
		} catch (InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		} finally {
			process.descendants().forEach(ProcessHandle::destroyForcibly);
			process.destroyForcibly();
		}
	}

	@Override
	public String toString() {
		return title();
	}
}
