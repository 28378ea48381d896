package org.clusterwright.tests.apply;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;

import org.clusterwright.apply.nodes.NodeShell.Result;

/** Pacemaker's tools are slow to start, and many tests put the same question about the same CIB. */
final class RememberedAnswers {
	private static final String ANY_MARK = "any-section";
	private static final Map<String, Result> ANSWERS = new ConcurrentHashMap<>();

	/** Runs a script. */
	interface Runner {
		Result run(String script) throws IOException;
	}

	private RememberedAnswers() {
	}

	/** Runs the script only once. Its answer must depend on nothing but itself and the input, and change nothing. */
	static Result of(String script, String input, Runner runner) throws IOException {
		String mark = RecordAnswers.MARK.matcher(script).results().map(MatchResult::group).findFirst()
				.orElse(ANY_MARK);
		String neutral = script.replace(mark, ANY_MARK);
		Result known = ANSWERS.get(neutral + input);
		if (known == null) {
			known = runner.run(neutral);
			ANSWERS.put(neutral + input, known);
		}
		return new Result(known.exit(), known.output().replace(ANY_MARK, mark), known.errors());
	}
}
