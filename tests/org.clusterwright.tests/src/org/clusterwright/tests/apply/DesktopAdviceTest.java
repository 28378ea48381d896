package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.apply.operate.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DesktopAdviceTest {
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Use "clusterwright operate FILE start --practice".        | Use "Start the cluster".
			Use "clusterwright operate FILE unstandby n$1".           | Use "Take n$1 out of standby".
			It failed. "clusterwright logs FILE --events" says why.   | It failed. The Logs view says why.
			See "clusterwright status --practice".                    | See the Status view.
			Click it, or run: clusterwright operate FILE read-only off | Click it.
			The action is "unstandby n1".                             | The action is "Take n1 out of standby".
			Run "pcs status".                                         | Run "pcs status".
			""")
	void aCommandGetsTheDesktopsName(String message, String expected) {
		assertEquals(expected, DesktopAdvice.text(message));
	}

	@Test
	void eachAdvisedActionIsOfferedOnce() {
		String message = "See \"clusterwright status\", or use \"clusterwright operate FILE fence b --practice\".";
		assertEquals(List.of(new Request(Request.Kind.FENCE, "", "b")),
				DesktopAdvice.actions(List.of(message, message)));
	}
}
