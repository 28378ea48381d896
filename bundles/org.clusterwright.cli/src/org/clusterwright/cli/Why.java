package org.clusterwright.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Spelling;
import org.clusterwright.model.why.Blocker;
import org.clusterwright.model.why.Explainer;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.ActionAdvice;
import org.clusterwright.status.AdvisedAction;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.WhyText;
import org.clusterwright.status.readers.ExplainedCib;

import com.google.gson.stream.JsonWriter;

/** Says why a resource is stopped, not promoted, or where it is. */
final class Why extends Verb {
	Why() {
		super("why", "say why a resource is stopped, not promoted, or on one node and not another");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE|ssh://HOST|CIB RESOURCE [NODE] [--json]")
				.operand(Choices.FILE)
				.text("Follows a service or resource through its groups and constraints to the standby, ban, failure, "
						+ "ticket, attribute or full node that blocks it, and says what to do. With NODE, it "
						+ "considers only that node. A design (FILE.cluster) or an address stands for the running "
						+ "Pacemaker cluster, which is not changed. Any other file, or -, is the output of "
						+ "\"cibadmin --query\" or a pe-input file, compressed or not.")
				.flag("--json", "one JSON object: resource, state, inService, causes, afterward and doubt")
				.text("The exit code is 0 whenever there is an answer, even \"cannot tell\".")
				.with(NodeLogin::addOptions);
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		List<String> operands = arguments.operands();
		if (operands.size() < 2 || operands.size() > 3) {
			throw new UsageException("specify a design, ssh://HOST or a saved CIB, and then a resource");
		}
		String source = operands.getFirst();
		String name = operands.get(1);
		Optional<String> node = operands.stream().skip(2).findFirst();
		if (!source.endsWith(".cluster") && !SshSource.isRemote(source)) {
			Explainer cib = saved(source, streams);
			return print(cib.why(name, node).orElseThrow(() -> unknown(cib, name, node)), List.of(), cause -> Optional
					.of(cause.action().stream().map(ShellWords::quote).collect(Collectors.joining(" ")))
					.filter(action -> !action.isEmpty()).map("clusterwright operate ssh://HOST "::concat),
					arguments, streams);
		}
		try (StatusReading reading = StatusReading.of(source, arguments, call::language, streams,
				new LocalTerminal(streams), _ -> { })) {
			ClusterStatus status = reading.withCib();
			Explainer cib = status.explainer().orElseThrow(() -> new IOException(WhyText.unanswered(status)));
			status.judgements().stream().filter(found -> found.concern().isAboutApply())
					.forEach(work -> streams.warn(work.says() + ". " + work.look()));
			Explanation why = status.why(name, node).orElseThrow(() -> unknown(cib, name, node));
			return print(why, WhyText.notReady(status, why.resource()),
					cause -> new ActionAdvice(status).of(cause).stream().findFirst().map(AdvisedAction::command)
							.map(new PastedCommands(source, arguments, streams.environment())::line),
					arguments, streams);
		} catch (InterruptedException e) {
			throw new IOException("cancelled", e);
		}
	}

	private static Explainer saved(String source, Streams streams) throws IOException {
		try (InputStream in = source.equals("-") ? streams.in() : Files.newInputStream(Path.of(source))) {
			return ExplainedCib.read(ImportSources.cib(source, in), ZoneOffset.UTC, uname -> uname)
					.orElseThrow(() -> new IOException(source + " is not a whole CIB; save one with \"cibadmin "
							+ "--query\", or take a file from /var/lib/pacemaker/pengine"));
		}
	}

	private static IOException unknown(Explainer cib, String name, Optional<String> node) {
		if (node.isPresent() && cib.resources().stream().limit(1).anyMatch(any -> cib.why(any, node).isEmpty())) {
			return new IOException("there is no node " + node.get() + "; the nodes are " + WordList.of(cib.nodes()));
		}
		List<String> near = Spelling.nearest(name, cib.resources(), 3);
		return new IOException("there is no resource " + name + (!near.isEmpty() ? "; did you mean "
				+ String.join(" or ", near) + "?" : cib.resources().isEmpty() ? "" : "; the first ones are "
						+ WordList.of(cib.resources().stream().limit(12).toList())));
	}

	private static int print(Explanation why, List<String> notReady, Function<Blocker, Optional<String>> commands,
			Arguments arguments, Streams streams) {
		if (!arguments.has("--json")) {
			WhyText.lines(why, commands).forEach(streams.out()::line);
			if (why.chains().stream().allMatch(chain -> chain.cause().finding().isEmpty()) || notReady.size() > 1) {
				notReady.forEach(sentence -> List.of("", sentence).forEach(streams.out()::line));
			}
			return OK;
		}
		new FindingReport().printJson(streams, json -> {
			json.name("resource").value(why.resource()).name("state").value(why.state()).name("inService")
					.value(why.isInService()).name("causes").beginArray();
			for (Explanation.Chain chain : why.chains()) {
				begin(chain.cause(), json).name("command").value(commands.apply(chain.cause()).orElse(null));
				FindingReport.texts(json, "chain", chain.links());
				FindingReport.texts(json, "closes", chain.nodes());
				json.endObject();
			}
			json.endArray().name("afterward").beginArray();
			for (Blocker later : why.afterward()) {
				begin(later, json).endObject();
			}
			json.endArray().name("doubt").value(why.doubt());
			FindingReport.texts(json, "notReady", notReady);
		});
		return OK;
	}

	private static JsonWriter begin(Blocker cause, JsonWriter json) throws IOException {
		return json.beginObject().name("code").value(cause.kind().id()).name("says").value(cause.says())
				.name("resource").value(cause.resource()).name("node").value(cause.node()).name("element")
				.value(cause.element()).name("quote").value(cause.quote()).name("look").value(cause.advice());
	}
}
