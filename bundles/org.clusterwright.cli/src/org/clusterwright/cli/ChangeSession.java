package org.clusterwright.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.PlanJson;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.run.PlanRun;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Lock;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.remote.local.LocalMachine;
import org.clusterwright.status.live.Place;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/** What the commands have in common: a design, the way to its nodes, and how a refusal ends. */
final class ChangeSession {
	static final String SECRETS = "--secrets";
	static final String SKIP = "--skip";
	static final String WITHOUT = "--without";
	static final String UPGRADE = "--upgrade";

	@FunctionalInterface
	interface Work {
		/** Returns the exit code. */
		int with(ChangeSession session) throws IOException;
	}

	private final Invocation call;
	private final ClusterChanges changes;
	private final Design design;
	private final Optional<Path> file;
	private final JsonObject json = new JsonObject();
	private final Map<String, String> typedSecrets = new HashMap<>();
	private Optional<SecretFile> secretFile = Optional.empty();
	private Optional<Design> earlier = Optional.empty();
	private Set<String> keptSecrets = Set.of();
	private boolean expectsReboots;

	private ChangeSession(Invocation call, ClusterLanguage language, Design design, String name) throws IOException {
		this.call = call;
		this.design = design;
		boolean isAddress = SshSource.isRemote(name);
		file = Optional.of(name).filter(n -> !n.equals("-") && !n.isEmpty() && !isAddress).map(Path::of);
		// A password file that cannot be read ends the command here.
		call.questions();
		// With -F, the practice cluster is one of the user's own.
		changes = new ClusterChanges(language, node -> isAddress ? shell(call.link(node.name()))
				: shell(call.host(name, node)), place(), file.filter(_ -> call.value("-F").isEmpty()));
		changes.skip(skipped(call));
		changes.checkClients(clientOptions(call));
		changes.leaveOut(without(call));
		call.value("--leave-files").ifPresent(list -> changes.leaveFiles(List.of(list.split(",(?=/)"))));
		if (call.has(UPGRADE)) {
			changes.planUpgrades();
		}
		file.ifPresent(changes::setCopy);
		if (call.environment().containsKey(PastedCommands.SCRIPT)) {
			// All exports are unpacked at one path, and an old stick is no deliberate step back by the same user.
			Path script = Path.of(call.environment().get(PastedCommands.SCRIPT));
			changes.setCopy(Path.of(script + "#" + Sha256.of(script.resolveSibling(Bundle.SUMS)).substring(0, 12)));
		}
		json.addProperty("place", place().name().toLowerCase(Locale.ROOT));
	}

	static Set<Skip> skipped(Invocation call) throws IOException {
		Set<Skip> skipped = EnumSet.noneOf(Skip.class);
		for (String word : call.value(SKIP).map(list -> list.split(",")).orElse(new String[0])) {
			skipped.add(Stream.of(Skip.values()).filter(skip -> skip.word().equals(word.strip())).findFirst()
					.orElseThrow(() -> call.usageError(SKIP + " takes macs, packages, storage, system, dns, "
							+ "readiness and clients, not " + word)));
		}
		return skipped;
	}

	static ClientOptions clientOptions(Invocation call) throws IOException {
		Map<String, String> commands = new LinkedHashMap<>();
		for (String check : call.values("--check")) {
			String[] parts = check.split("=", 2);
			if (parts.length < 2 || parts[0].isBlank() || parts[1].isBlank()) {
				throw call.usageError("--check takes SERVICE=COMMAND");
			} else if (commands.put(parts[0].strip(), parts[1]) != null) {
				throw call.usageError("--check is given twice for " + parts[0] + "; join the commands with &&");
			}
		}
		if (!commands.isEmpty() && skipped(call).contains(Skip.CLIENTS)) {
			throw call.usageError("--check does not go with " + SKIP + " " + Skip.CLIENTS.word());
		}
		Optional<String> seconds = call.value("--client-timeout");
		if (seconds.filter(text -> !text.matches("[1-9]\\d{0,3}s?")).isPresent()) {
			throw call.usageError("--client-timeout takes a number of seconds, from 1 to 9999");
		}
		return new ClientOptions(commands, seconds.map(text -> Long.valueOf(text.replace("s", "")))
				.map(Duration::ofSeconds).orElse(ClientOptions.USUAL.patience()));
	}

	/** Tells programs what clients have found. */
	void addClients(List<ClientResult> results) {
		JsonArray clients = new JsonArray();
		results.forEach(result -> clients.add(result.json()));
		json.add("clients", clients);
	}

	static List<String> without(Invocation call) throws IOException {
		List<String> names = call.values(WITHOUT).stream()
				.flatMap(list -> Stream.of(list.strip().split("\\s*,\\s*", -1))).distinct().toList();
		if (names.contains("")) {
			throw call.usageError(WITHOUT + " takes the names of nodes or fence devices, separated by commas");
		}
		return names;
	}

	static String operand(Invocation call) throws IOException {
		if (call.operands().size() != 1) {
			throw call.usageError("specify one file");
		}
		return call.operands().getFirst();
	}

	/** Works with the design that the command names. */
	static int run(Invocation call, Work work) throws IOException {
		String name = operand(call);
		return run(call, call.language(), Design.of(call.readDesign(name)), name, work);
	}

	/**
	 * A rule that the design breaks must not keep anybody from moving a service at night.
	 *
	 * @param name of a design, or the address of a node
	 */
	static int runDespiteErrors(Invocation call, String name, Work work) throws IOException {
		if (!SshSource.isRemote(name)) {
			return open(call, call.language(), Design.despiteErrors(call.readDesign(name)), name, work);
		}
		Design found = Design.despiteErrors(call.connect(name, ConnectedCluster.Depth.CLUSTER, true))
				.orElseThrow(() -> new IOException("the cluster's configuration cannot be interpreted; "
						+ "\"clusterwright validate " + name + "\" says why"));
		return open(call, call.language(), Optional.of(found), name, work);
	}

	/** @param design empty if it has errors */
	static int run(Invocation call, ClusterLanguage language, Optional<Design> design, String name, Work work)
			throws IOException {
		return open(call, language, design, name, session -> {
			if (call.value("--packages").isPresent()) {
				session.changes.useFolder(Path.of(call.value("--packages").get()),
						call.value("--unsealed").map(Path::of), session.design);
			}
			if (EarlierDesign.isGiven(call.arguments())) {
				session.earlier = Optional.of(EarlierDesign.read(call, language, session.design));
				session.changes.carry(session.earlier.get(), session.design);
			}
			return work.with(session);
		});
	}

	/** Leaves --packages to the work, because for a job it names another kind of folder than for a change. */
	private static int open(Invocation call, ClusterLanguage language, Optional<Design> design, String name, Work work)
			throws IOException {
		int exit = Verb.REFUSED;
		JsonObject json = new JsonObject();
		if (design.isPresent()) {
			ChangeSession session = new ChangeSession(call, language, design.get(), name);
			json = session.json;
			try (ClusterChanges _ = session.changes) {
				exit = work.with(session);
			} catch (Refusal refusal) {
				call.complain(refusal.getMessage());
				session.addRefusals(Map.of(refusal.getMessage(), refusal.code()));
			}
		}
		if (call.has("--json")) {
			call.printJson(json);
		}
		return exit;
	}

	/** The link that has found a node gives up for good at a refused login, and a node that boots refuses users. */
	void expectReboots() {
		expectsReboots = true;
	}

	private NodeShell shell(HostLink link) throws IOException {
		return expectsReboots ? shell(link.host().orElseThrow()) : new SshShell(link.host().orElseThrow(), link);
	}

	private NodeShell shell(SshHost host) throws IOException {
		SshQuestions questions = call.questions();
		return new SshShell(host, questions, () -> questions.secret(SecretRequest.forSudo(host, false)));
	}

	Invocation call() {
		return call;
	}

	ClusterChanges changes() {
		return changes;
	}

	Design design() {
		return design;
	}

	/** The design that --since names. */
	Optional<Design> earlier() {
		return earlier;
	}

	Optional<Path> file() {
		return file;
	}

	Place place() {
		return call.has("--practice") ? Place.PRACTICE : Place.SITE;
	}

	/**
	 * Breaks the lock of a run that next.sh had started on this very node, and whose process is gone. Elsewhere, two
	 * machines may have one name, so only a person can tell that a holder has died.
	 *
	 * @return whether there was such a lock
	 */
	boolean breakLockOfKilledRun(Optional<Lock> lock) throws IOException {
		if (lock.isEmpty() || !call.environment().containsKey(PastedCommands.SCRIPT)
				|| !lock.get().isOfEndedProcess(PlanRun.who()) || !runsOnNode()) {
			return false;
		}
		say("The last run on this node was killed. Waiting for its last command, and taking over its lock.");
		changes.breakLock(design, lock.get().id());
		return true;
	}

	private boolean runsOnNode() {
		String own = LocalMachine.current().name().orElse("");
		return design.cluster().nodes().stream().map(node -> node.systemName().value())
				.anyMatch(name -> name.equals(own) || name.startsWith(own + "."));
	}

	ReadOnlyMark readOnlyMark() {
		return new ReadOnlyMark(call.environment(), design.name(), place());
	}

	/** What is printed at the end, with --json. */
	JsonObject json() {
		return json;
	}

	/** Tells programs why the command has stopped, unless its plan has done so. */
	void addRefusals(Map<String, RefusalCode> refusals) {
		if (!json.has("refusals") || json.getAsJsonArray("refusals").isEmpty()) {
			json.add("refusals", PlanJson.of(refusals));
		}
	}

	/** Prints a line for people, unless the result is wanted as JSON. */
	void say(String line) {
		if (!call.has("--json")) {
			call.print(line);
		}
	}

	/** A practice cluster never gets the real passwords that the environment may hold. */
	SecretSource secrets() throws IOException {
		SecretSource source = name -> Optional.ofNullable(typedSecrets.get(name));
		Optional<String> given = call.value(SECRETS);
		if (given.isPresent() && secretFile.isEmpty()) {
			if (given.get().equals("-")) {
				throw new IOException("standard input is for your answers; give the secrets as --secrets <(COMMAND)");
			}
			secretFile = Optional.of(SecretFile.read(given.get(), InputStream.nullInputStream(), call::warn));
		}
		source = source.or(name -> secretFile.filter(_ -> !keptSecrets.contains(name)).flatMap(own -> own.value(name)));
		SecretSource all = place() == Place.SITE ? source.or(SecretSource.environment(call.environment())) : source;
		return name -> all.value(name).filter(value -> !value.isEmpty());
	}

	/** From now on, the secrets file gives only values that a cluster with this design does not have. */
	void keepSecretsOf(Design running) {
		keptSecrets = Secrets.usedIn(running.cluster().design()).keySet();
	}

	/** False if there is no terminal, or no answer. */
	boolean askForSecret(String name) {
		Optional<String> value = call.ask("Value of the secret " + name + ": ", true).filter(v -> !v.isEmpty());
		value.ifPresent(v -> typedSecrets.put(name, v));
		return value.isPresent();
	}

	static void addPlanningOptions(Syntax syntax) {
		syntax.repeatable("--without", "LIST", "go on without these nodes or fence devices, if the change is safe "
						+ "without them")
				.option("--skip", "LIST", "neither check nor change these, separated by commas: macs, packages, "
						+ "storage, system, dns, readiness, clients; or replicas, if you have checked those that "
						+ "cannot be asked")
				.option("--leave-files", "LIST", "let services go on without the data at these paths or devices, if "
						+ "it is not copied")
				.option("--packages", "DIR", "take packages, images and files from this folder, which collect has "
						+ "filled, or from an unpacked bundle")
				.option("--secrets", "F", "new values for secrets, as NAME=VALUE lines (mode 0600); also "
						+ "CLUSTERWRIGHT_SECRET_NAME. The others stay as the cluster has them.");
	}

	static void addCarryingOptions(Syntax syntax) {
		syntax.text("A bundle's next.sh gives these; see docs/run/offline.md.")
				.option(EarlierDesign.OPTION, "OLD", "the design that a cluster without a history has. Your own files "
						+ "in --packages then replace the nodes' versions.")
				.option("--unsealed", "DIR", "where the sealed files of the bundle in --packages are decrypted");
	}

	static void addClientOptions(Syntax syntax) {
		syntax.repeatable("--check", "SERVICE=COMMAND", "also check a service that moves with this command, which "
						+ "runs on this machine")
				.option("--client-timeout", "SECONDS", "how long a service that has moved is given to answer "
						+ "(default: 300)");
	}

	static void addLoginOptions(Syntax syntax) {
		syntax.text("Users other than root need sudo. Give its password with --password-file.")
				.with(NodeLogin::addOptions);
	}

	static void addUpgradeOption(Syntax syntax) {
		syntax.flag("--upgrade", "upgrade nodes from Debian 12 to 13 in place, if the design says \"stack "
						+ "debian13\"");
	}
}
