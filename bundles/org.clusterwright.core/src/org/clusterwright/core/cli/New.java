package org.clusterwright.core.cli;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.logs.VisibleText;
import org.clusterwright.core.start.NewDesign;
import org.clusterwright.core.start.NewDesignReview;
import org.clusterwright.core.start.Question;
import org.clusterwright.core.start.SimilarDesign;
import org.clusterwright.core.start.Template;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Severity;

/** Creates a design from a template: the wizard without a display. */
final class New implements Verb {
	private static final String LIKE = "--like";
	private static final String QUESTIONS = "--questions";

	private final Supplier<ClusterLanguage> language;
	private final Supplier<Optional<StackName>> stack;

	New(Supplier<ClusterLanguage> language, Supplier<Optional<StackName>> stack) {
		this.language = language;
		this.stack = stack;
	}

	@Override
	public String name() {
		return "new";
	}

	@Override
	public String synopsis() {
		return "TEMPLATE [KEY=VALUE]... [-o FILE] [--like FILE] [--questions]";
	}

	@Override
	public String purpose() {
		return "create a design from a template";
	}

	@Override
	public String details() {
		return """
				Example: clusterwright new nfs --stack debian12 name=files net.lan.subnet=192.168.5.0/24 -o files.cluster
				  -o FILE      the file to create; never overwritten. Default: standard output
				  --like FILE  take networks, fence devices and disks from this design, with the next free addresses
				  --questions  list the keys with their current values; some answers add more keys
				Templates:
				""" + Stream.of(Template.values()).map(t -> "  %-12s %s\n".formatted(t.id(), t.label())).collect(Collectors.joining());
	}

	@Override
	public int run(List<String> words, Streams streams) throws UsageException, IOException {
		Arguments arguments = Arguments.parse(words, Set.of(Arguments.OUTPUT, LIKE), Set.of(QUESTIONS));
		Map<String, String> given = answers(arguments);
		Map<String, String> answers = new HashMap<>();
		if (arguments.value(LIKE).isPresent()) {
			DesignInput source = DesignInput.read(arguments.value(LIKE).get(), streams);
			answers.putAll(SimilarDesign.answers(source.parse(language.get()))
					.orElseThrow(() -> new UsageException(source.name() + " is not a readable design with at least one node")));
		} else if (!given.containsKey("template")) {
			throw new UsageException("name a template: " + Stream.of(Template.values()).map(Template::id).collect(Collectors.joining(", ")));
		}
		answers.putAll(given);
		NewDesign draft = new NewDesign(answers);
		if (arguments.has(QUESTIONS)) {
			draft.questions().stream().flatMap(New::describe).forEach(streams.out()::line);
			return OK;
		}
		NewDesignReview review = NewDesignReview.of(draft, language.get(), () -> false);
		review.remarks().stream().filter(r -> r.severity() != Severity.INFO)
				.forEach(r -> streams.err().line(r.severity().label() + ": " + r.question().map(q -> q.id() + ": ").orElse("") + VisibleText.of(r.message())));
		for (String key : given.keySet()) {
			if (draft.question(key).isEmpty()) {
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
		return OK;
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
		stack.get().ifPresent(s -> answers.put("stack", s.toString()));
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
