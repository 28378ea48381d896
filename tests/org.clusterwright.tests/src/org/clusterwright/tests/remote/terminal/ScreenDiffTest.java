package org.clusterwright.tests.remote.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterwright.core.output.diff.ScreenDiff;
import org.junit.jupiter.api.Test;

class ScreenDiffTest {
	private static final List<String> FIRST = List.of("Welcome", "root@a:~# state", "r0 cs:Connected ro:Primary", "same");
	private static final List<String> SECOND = List.of("root@longer:~# state", "r0 cs:WFConnection ro:Primary", "same", "");

	private static List<String> marked(List<String> screen, List<List<String>> others) {
		List<BitSet> marks = ScreenDiff.of(screen, others);
		return IntStream.range(0, screen.size())
				.mapToObj(y -> marks.get(y).stream().mapToObj(x -> screen.get(y).substring(x, x + 1)).collect(Collectors.joining())).toList();
	}

	@Test
	void shiftedTextIsNotADifference() {
		assertEquals(List.of("longer", "WFConnection", "", ""), marked(SECOND, List.of(FIRST)));
		assertEquals(List.of("Welcome", "a", "Connected", ""), marked(FIRST, List.of(FIRST, SECOND)));
	}
}
