package org.clusterwright.cli;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.core.output.plan.PlacedLineChecks;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SharedAnswers;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;

/** One run of a command: its arguments, its output, its user and its connections. */
final class Invocation implements AutoCloseable {
	/** A program that runs several command lines sets the language up only for the first. */
	private static ClusterLanguage language;

	private final String name;
	private final Arguments arguments;
	private final Streams streams;
	private final Optional<StackName> stack;
	private final FindingReport report = new FindingReport();
	private LocalTerminal terminal;
	private StopSignal signal;
	private SharedAnswers answers;
	private RunningNodes running;

	Invocation(String name, Arguments arguments, Streams streams) throws UsageException {
		this.name = name;
		this.arguments = arguments;
		this.streams = streams;
		stack = arguments.stack();
	}

	Arguments arguments() {
		return arguments;
	}

	Streams streams() {
		return streams;
	}

	List<String> operands() {
		return arguments.operands();
	}

	Optional<String> value(String option) {
		return arguments.value(option);
	}

	/** Of an option that can be repeated. */
	List<String> values(String option) {
		return arguments.values(option);
	}

	boolean has(String flag) {
		return arguments.has(flag);
	}

	Map<String, String> environment() {
		return streams.environment();
	}

	/** An exception to throw for a wrong command line. */
	IOException usageError(String message) {
		return new IOException(message + PastedCommands.seeHelp(name, environment()));
	}

	/** Reads designs for the stack that {@code --stack} names, whatever they say. */
	ClusterLanguage language() {
		return stack.map(languageAsWritten()::on).orElseGet(Invocation::languageAsWritten);
	}

	/** Reads each design for the stack that it names. Setting it up is half of the time of a run. */
	static synchronized ClusterLanguage languageAsWritten() {
		if (language == null) {
			language = new ClusterLanguage(PlacedLineChecks::in);
			Thread.ofPlatform().daemon().name("rules").start(language::prepareRules);
		}
		return language;
	}

	/** Reads and checks a design; {@code -} is standard input. Its errors are printed, or go into the JSON. */
	ParsedDesign readDesign(String file) throws IOException {
		ParsedDesign design = DesignInput.read(file, streams).validate(language());
		report.add(file, design.findings().stream().filter(Finding::isError).toList());
		if (!has("--json")) {
			report.print(streams.err());
		}
		return design;
	}

	/**
	 * How the login options say to reach a node.
	 *
	 * @param design the design's file, which tells the practice clusters apart
	 */
	SshHost host(String design, DesignNode node) throws IOException {
		Optional<String> network = value("--network");
		if (network.isPresent() && !node.addresses().isEmpty() && !node.addresses().containsKey(network.get())) {
			throw usageError(node.name() + " is on no network " + network.get() + "; its networks are "
					+ String.join(", ", node.addresses().keySet()));
		}
		try {
			boolean isPractice = has("--practice");
			SshConfig config = isPractice ? SshConfig.alone(NodeLogin.practiceConfig(design, arguments))
					: NodeLogin.config(arguments);
			Place place = isPractice ? Place.PRACTICE : Place.SITE;
			ClusterLogin login = new ClusterLogin(place, config, network, Map.of(), List.of());
			return NodeLogin.adjusted(login.host(node), arguments);
		} catch (UsageException e) {
			throw new IOException(e.getMessage(), e);
		}
	}

	/**
	 * Finds the cluster at {@code ssh://[user@]host[:port]}, and describes it as an import would, unchecked.
	 *
	 * @param needsResources whether to fail if they cannot be read
	 */
	ParsedDesign connect(String address, ConnectedCluster.Depth depth, boolean needsResources)
			throws IOException {
		try {
			running = RunningNodes.at(NodeLogin.at(address, arguments, answers()), depth, this::language,
					ConnectedCluster.Listener.NOBODY);
		} catch (UsageException e) {
			throw usageError(e.getMessage());
		}
		if (needsResources) {
			running.requireResources();
		}
		return running.parsed();
	}

	/**
	 * The connection that {@link #connect} has made to a node. It ends with the command.
	 *
	 * @throws IOException if the node has not answered
	 */
	HostLink link(String node) throws IOException {
		return running.answering(node);
	}

	/** For one connection. Each question is asked once for all of them. */
	SshQuestions questions() throws IOException {
		return answers().forLink();
	}

	private synchronized SharedAnswers answers() throws IOException {
		if (answers == null) {
			answers = NodeLogin.answers(terminal(), arguments);
		}
		return answers;
	}

	/** Asks at the terminal; empty if there is none. */
	Optional<String> ask(String question, boolean hidden) {
		return terminal().ask(VisibleText.of(question), hidden);
	}

	private synchronized LocalTerminal terminal() {
		if (terminal == null) {
			terminal = new LocalTerminal(streams);
		}
		return terminal;
	}

	/** Prints a line at once, made safe for a terminal. With {@code --json} it goes to standard error. */
	synchronized void print(String line) {
		Output output = has("--json") ? streams.err() : streams.out();
		output.line(VisibleText.of(pasted(line).replace("\t", "    ")));
		output.flush();
	}

	/** Prints text to standard output as it is. */
	void write(String text) {
		streams.out().write(text);
	}

	void warn(String message) {
		streams.warn(pasted(message));
	}

	void complain(String message) {
		streams.complain(pasted(message));
	}

	/** Prints the command's one JSON object: these members, and the problems, warnings and errors. */
	void printJson(JsonObject members) {
		Gson gson = new GsonBuilder().disableHtmlEscaping().serializeNulls().create();
		report.printJson(streams, json -> {
			for (Map.Entry<String, JsonElement> member : members.entrySet()) {
				gson.toJson(pasted(member.getKey(), member.getValue()), json.name(member.getKey()));
			}
		});
	}

	/** From now on Ctrl+C interrupts this thread, and the process waits until the command has returned. */
	void interruptOnSignal() {
		signal = new StopSignal();
	}

	@Override
	public void close() {
		if (running != null) {
			running.close();
		}
		streams.out().flush();
		streams.err().flush();
		if (signal != null) {
			signal.close();
		}
	}

	private JsonElement pasted(String key, JsonElement json) {
		if (key.equals("design") || key.equals("diff")) {
			// The user's own text stays as it is.
			return json;
		}
		if (json.isJsonArray()) {
			json.getAsJsonArray().asList().replaceAll(item -> pasted(key, item));
		} else if (json.isJsonObject()) {
			json.getAsJsonObject().asMap().replaceAll(this::pasted);
		} else if (json instanceof JsonPrimitive text && text.isString()) {
			return new JsonPrimitive(pasted(text.getAsString()));
		}
		return json;
	}

	private String pasted(String text) {
		return operands().isEmpty() ? text
				: new PastedCommands(operands().getFirst(), arguments, environment()).in(text);
	}
}
