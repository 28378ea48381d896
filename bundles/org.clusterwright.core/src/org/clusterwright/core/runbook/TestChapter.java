package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.effective.EffectiveNode;

/** A group of related tests in the test plan. */
public interface TestChapter {
	/** A test in the table of all tests. {@code hangs} is the node to crash, if the test consists of nothing else. */
	record Title(String number, String what, String aim, Optional<EffectiveNode> hangs) {
		public Title(String number, String what, String aim) {
			this(number, what, aim, Optional.empty());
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
