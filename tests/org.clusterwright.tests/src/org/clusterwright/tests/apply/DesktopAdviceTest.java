package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.apply.guard.NodeIsGone;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.model.text.AdvisedCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DesktopAdviceTest {
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Use "clusterwright operate FILE start --practice".        | Use "Start the cluster".
			Use "clusterwright operate FILE unstandby n$1".           | Use "Take n$1 out of standby".
			See "clusterwright logs FILE --events".                   | See the Logs view.
			See "clusterwright status ssh://HOST".                    | See the Status view.
			Use --without a,b.example.                                | Use "Go Without" for a,b.example.
			Use --break-lock 4f.                                      | Use "Break Lock".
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

	@Test
	void aNodeThatCanBeFencedIsNotConfirmed() {
		assertEquals(List.of(new Request(Request.Kind.FENCE, "", "b")),
				DesktopAdvice.actions(List.of(NodeIsGone.fencingAdvice("b"))));
	}

	@ParameterizedTest
	@ValueSource(strings = {"db", "a b", "it's", "$(reboot)", "a\"b", "a\\b", "'"})
	void anyNameComesBackFromItsMessage(String name) {
		assertEquals(List.of(new Request(Request.Kind.CLEANUP, name, "")),
				DesktopAdvice.actions(List.of("Don't \" " + AdvisedCommand.operate("cleanup", name) + " x'y\"")));
	}
}
