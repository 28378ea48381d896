package org.clusterwright.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Identities;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.NewDesignReview.Remark;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.core.editing.start.SimilarDesign;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.core.imports.machines.Machine;
import org.clusterwright.core.imports.machines.MachineAnswers;
import org.clusterwright.core.imports.machines.MachineReader;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.SshHost;

/** Creates a design from a template: the wizard without a display. */
final class New extends Verb {
	private static final String LIKE = "--like";
	private static final String FROM = "--from";
	private static final String QUESTIONS = "--questions";

	New() {
		super("new", "create a design from a template");
	}

	@Override
	Syntax syntax() {
		return new Syntax("TEMPLATE [KEY=VALUE]... [-o FILE] [--from ssh://HOST]... [--like FILE] [--no-protect] "
				+ "[--questions]")
				.operand(Choices.oneOf())
				.text("Example: clusterwright new nfs --stack debian12 name=files net.lan.subnet=192.168.5.0/24 -o "
						+ "files.cluster")
				.option("-o", "FILE", "the file to create; never overwritten. Default: standard output")
				.repeatable("--from", "ssh://[user@]host[:port]", "read a machine's system, name, NICs, addresses and "
						+ "blank disks; once for each node, in their order")
				.option("--like", "FILE", "take networks, fence devices and disks from this design, with the next "
						+ "free addresses")
				.flag("--questions", "list the keys with their current values; some answers add more keys")
				.with(ProtectionOptions::addTo)
				.with(NodeLogin::addHostOptions)
				.with(New::addTemplates);
	}

	private static void addTemplates(Syntax syntax) {
		syntax.text("Templates:");
		for (Template template : Template.values()) {
			syntax.action(template.id(), "", template.label());
		}
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		Map<String, String> given = answers(arguments);
		Map<String, String> answers = new HashMap<>();
		if (arguments.value(LIKE).isPresent()) {
			DesignInput source = DesignInput.read(arguments.value(LIKE).get(), streams);
			answers.putAll(SimilarDesign.answers(source.parse(call.language()))
					.orElseThrow(() -> new UsageException(source.name() + " is not a readable design with at least one node")));
		} else if (!given.containsKey("template")) {
			throw new UsageException("name a template: " + Stream.of(Template.values()).map(Template::id).collect(Collectors.joining(", ")));
		}
		answers.put(Identities.SEED, Identities.newSeed());
		MachineAnswers found = MachineAnswers.of(machines(arguments, streams), answers, given);
		NewDesign draft = found.draft();
		draft.stateProtection(ProtectionOptions.value(arguments));
		if (arguments.has(QUESTIONS)) {
			draft.questions().stream().flatMap(New::describe).forEach(streams.out()::line);
			found.remarks().forEach(r -> print(r, streams));
			return OK;
		}
		// What follows from such an obstacle would only bury it.
		Optional<Remark> obstacle = found.remarks().stream().filter(r -> r.severity() == Severity.ERROR).findFirst();
		if (obstacle.isPresent()) {
			print(obstacle.get(), streams);
			return FINDINGS;
		}
		NewDesignReview review = found.addTo(NewDesignReview.of(draft, call.language(), () -> false));
		review.remarks().stream().filter(r -> r.severity() != Severity.INFO || found.remarks().contains(r)).forEach(r -> print(r, streams));
		for (String key : given.keySet()) {
			if (draft.question(key).isEmpty() && !key.equals(Identities.SEED)) {
				throw new UsageException("the key " + key + " does not apply to this design; " + QUESTIONS + " lists those that do");
			}
		}
		if (review.hasErrors()) {
			return FINDINGS;
		}
		if (arguments.file().isPresent()) {
			NewDesign.save(review.text(), arguments.file().get());
		} else {
			streams.out().write(review.text());
		}
		draft.untested().ifPresent(line -> streams.err().line("note: " + line));
		return OK;
	}

	private static List<Machine> machines(Arguments arguments, Streams streams) throws UsageException, IOException {
		List<SshHost> hosts = new ArrayList<>();
		for (String url : arguments.values(FROM)) {
			hosts.add(NodeLogin.adjusted(SshSource.host(url, NodeLogin.config(arguments)), arguments));
		}
		return hosts.isEmpty() ? List.of() : MachineReader.read(hosts, NodeLogin.answers(new LocalTerminal(streams), arguments), machine -> { });
	}

	private static void print(Remark remark, Streams streams) {
		streams.err().line(remark.severity().label() + ": " + remark.question().map(q -> q.id() + ": ").orElse("") + VisibleText.of(remark.message()));
	}

	/** Choices that explain themselves share the question's line; the others get a line each. */
	private static Stream<String> describe(Question question) {
		String head = "%-36s %s".formatted(question.id() + "=" + question.value(), question.title());
		List<Question.Choice> choices = question.choices();
		if (choices.stream().allMatch(c -> c.label().equalsIgnoreCase(c.value()))) {
			return Stream.of(choices.isEmpty() ? head : head + choices.stream().map(Question.Choice::value).collect(Collectors.joining(", ", " (", ")")));
		}
		return Stream.concat(Stream.of(head), choices.stream().map(c -> "    %-32s   %s".formatted(c.value(), c.label())));
	}

	private Map<String, String> answers(Arguments arguments) throws UsageException {
		Map<String, String> answers = new LinkedHashMap<>();
		arguments.stack().ifPresent(s -> answers.put("stack", s.toString()));
		for (String operand : arguments.operands()) {
			int equals = operand.indexOf('=');
			String key = equals < 0 ? "template" : operand.substring(0, equals);
			if (answers.put(key, operand.substring(equals + 1)) != null) {
				throw new UsageException(key + " is given twice");
			}
		}
		return answers;
	}
}
