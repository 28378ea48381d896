package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.Optional;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Explanation;
import org.clusterwright.model.findings.Explanations;
import org.clusterwright.model.findings.FindingTexts;

/** Says of a finding's code what it means, why it matters and what to do. */
final class Explain extends Verb {
	private static final int MOST_ARGUMENTS = 9;

	Explain() {
		super("explain", "explain what a problem means, why it matters and how to fix it");
	}

	@Override
	Syntax syntax() {
		return new Syntax("[CODE...]")
				.operands(Choices.oneOf(Stream.of(Code.values()).map(Code::id).toArray(String[]::new)))
				.text("CODE is what validate prints after the severity, such as two-node-votes. Without CODE, lists "
						+ "all codes.");
	}

	@Override
	int run(Invocation call) throws UsageException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().isEmpty()) {
			for (Code code : Code.values()) {
				streams.out().line("%-28s %-7s %s".formatted(code.id(), code.severity().label(), Explanations.of(code).meaning()));
			}
			return OK;
		}
		List<Code> codes = new ArrayList<>();
		for (String word : arguments.operands()) {
			Optional<Code> code = Code.of(word);
			codes.add(code.orElseThrow(() -> new UsageException("unknown code " + word + similar(word))));
		}
		for (int i = 0; i < codes.size(); i++) {
			if (i > 0) {
				streams.out().line("");
			}
			print(codes.get(i), streams.out());
		}
		return OK;
	}

	private static void print(Code code, Output out) {
		Explanation explanation = Explanations.of(code);
		out.line(code.id() + " (" + code.severity().label() + ")");
		out.line("");
		Paragraph.print("Message:", FindingTexts.message(code, Collections.nCopies(MOST_ARGUMENTS, "…")), out);
		Paragraph.print("Meaning:", explanation.meaning(), out);
		Paragraph.print("Why:", explanation.reason(), out);
		Paragraph.print("Do:", explanation.cure(), out);
	}

	private static String similar(String word) {
		List<String> near = List.of(Code.values()).stream().map(Code::id).filter(id -> id.contains(word) || word.contains(id)).toList();
		return near.isEmpty() ? "; \"clusterwright explain\" lists them" : "; did you mean " + String.join(", ", near) + "?";
	}
}
