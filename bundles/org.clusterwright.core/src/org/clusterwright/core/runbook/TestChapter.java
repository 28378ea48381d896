package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Part;

/** A group of related tests in the test plan. */
public interface TestChapter {
	/** A test in the table of all tests. */
	record Title(String number, String what, String aim, Exercise exercise) {
		public Title(String number, String what, String aim) {
			this(number, what, aim, Exercise.ByHand.ANY);
		}

		/** The node to crash, if the test consists of nothing else. */
		Optional<EffectiveNode> hangs() {
			return exercise instanceof Exercise.Death death && death.parts().stream().allMatch(p -> p.kind() == Part.Kind.NODE) ? Optional.of(death.victim()) : Optional.empty();
		}
	}

	List<Title> titles();

	/** Writes nothing if the design has no such tests. */
	void write();

	/** What every test ends with. */
	static void result(DocumentBuilder out, String what) {
		out.check(List.of("pass", "fail"), what);
		out.fields("Result", "Date", "Who");
	}
}
