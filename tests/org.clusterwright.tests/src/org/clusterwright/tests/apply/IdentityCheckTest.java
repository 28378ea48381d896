package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.write.SecretSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each reason for which a machine is not the design's. */
class IdentityCheckTest {
	private static final String TEXT = LivePlanTest.DESIGN.replace("1 { nic eno1",
			"1 { nic eno1 mac 00:00:5E:00:53:10");

	/** The obstacles, when the nodes were built from one design and the first of them answers differently. */
	private static String obstacles(String built, String wanted, Map<String, Fact<String>> changed, String... down)
			throws IOException {
		Design old = SimulatedCluster.design(built);
		Design next = SimulatedCluster.design(wanted);
		List<SurveyedNode> nodes = new ArrayList<>();
		for (SurveyedNode node : OfflineState.of(old, next).nodes()) {
			Map<String, Fact<String>> answers = new HashMap<>();
			Stream.of(node.sections(), SimulatedCluster.system(old), Map.of("macs", "00:00:5e:00:53:10\n"))
					.forEach(sections -> sections.forEach((name, text) -> answers.put(name, new Fact.Known<>(text))));
			answers.putAll(nodes.isEmpty() ? changed : Map.of());
			nodes.add(SurveyedNode.of(node.name(), answers));
		}
		nodes.removeIf(node -> List.of(down).contains(node.name()));
		ClusterState state = new ClusterState(nodes,
				Stream.of(down).collect(Collectors.toMap(n -> n, _ -> "no route")));
		return String.join("\n", ChangePlanner.plan(new Draft.Inputs(next, Optional.of(old), state, SecretSource.NONE,
				false, false), Optional.empty()).plan().obstacles());
	}

	private static void assertSays(String words, String obstacles) {
		assertTrue(obstacles.contains(words), obstacles);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			macs       | 00:00:5e:00:53:99            | one has none of its MAC addresses
			facts      | uname two.example.com        | answers for one is two.example.com, not one.example.com
			os-release | ID=debian~VERSION_ID="13"    | one runs debian13, and the design is for debian12
			os-release | ID=ubuntu~VERSION_ID="22.04" | one runs ubuntu 22.04, and the design is for debian12. No stack
			os-release | ''                           | one runs an unknown system
			""")
	void anotherMachineIsRefused(String heading, String lines, String words) throws IOException {
		assertSays(words, obstacles(TEXT, TEXT, Map.of(heading, new Fact.Known<>(lines.replace('~', '\n')))));
	}

	@Test
	void aSystemThatCannotBeReadIsRefused() throws IOException {
		assertSays("Input/output error",
				obstacles(TEXT, TEXT, Map.of("os-release", new Fact.Unknown<>("Input/output error"))));
	}

	@Test
	void aNodeOfAnotherClusterIsRefused() throws IOException {
		assertSays("one belongs to the cluster bank", obstacles(TEXT.replace("shop", "bank"), TEXT, Map.of()));
	}

	@Test
	void anOlderDesignIsRefused() throws IOException {
		assertSays("The nodes have version 3 of the design, and this is version 2",
				obstacles(TEXT, TEXT.replace("version 3", "version 2"), Map.of()));
	}

	@Test
	void anUnreachableNodeIsRefused() throws IOException {
		assertSays("two cannot be reached: no route", obstacles(TEXT, TEXT, Map.of(), "two"));
	}
}
