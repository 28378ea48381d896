package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pacemaker's own libraries, and the installed agents, judge how we read values and what we know of the agents. */
@StartsPrograms
class FencerValuesTest {
	private static final String ASK = """
			import ctypes, ctypes.util, sys
			library = ctypes.CDLL(ctypes.util.find_library("crmcommon"))
			library.crm_get_msec.restype = ctypes.c_longlong
			library.crm_parse_interval_spec.restype = ctypes.c_uint
			for text in sys.stdin.buffer.read().splitlines():
			    flag = ctypes.c_int(-1)
			    library.crm_str_to_boolean(text, ctypes.byref(flag))
			    print(library.crm_get_msec(text), library.crm_parse_interval_spec(text), flag.value,
			          library.char2score(text))
			""";

	@TempDir
	Path directory;

	@Test
	void timesFlagsAndScoresAreReadAsPacemakerReadsThem() {
		Tool.require("crm_simulate");
		List<String> texts = new ArrayList<>(List.of("PT10S", "PT1M30S", "P1D", "P1W", "P1M", "P1DT2H",
				"P10S", "P", "pt5s", "true", "Y", "oN", "No", "n", "OFF", "t", "enabled", "INFINITY",
				"+INFINITY", "-INFINITY", "inf"));
		for (String number : List.of("0", "1", "010", " 90", "1.5", "-1", "1000", "")) {
			for (String unit : "|s|sec|S| s|seconds|ms|msec|us|m|min|Minutes|h|hr|d|x| ".split("\\|")) {
				texts.add(number + unit);
			}
		}
		List<String> real = Tool.run(directory, Map.of(), String.join("\n", texts) + "\n", "python3", "-c", ASK)
				.assertOk().output().lines().toList();
		for (int i = 0; i < texts.size(); i++) {
			String text = texts.get(i);
			int flag = CibValues.isTrue(text) ? 1 : CibValues.isFalse(text) ? 0 : -1;
			assertEquals(real.get(i), CibValues.timeout(text).orElse(-1L) + " " + CibValues.millis(text).orElse(0L)
					+ " " + flag + " " + Scores.parse(text), text);
		}
	}

	@Test
	void everyInstalledOrPackagedAgentHasARow() {
		Tool.require("stonith");
		String installed = Tool.run(directory, "stonith_admin", "--list-installed").assertOk().output();
		assertTrue(installed.contains("external/libvirt") && installed.contains("fence_apc"), installed);
		String packaged = Designs.read("bundles/org.clusterwright.model/src/org/clusterwright/model/stack/pacemaker/"
				+ "packaged-agents.txt");
		assertEquals(List.of(), Stream.concat(installed.lines().map(String::strip).filter(line -> line.matches("\\S+")),
				Stream.of(packaged.split("\\s")).filter(word -> word.matches("fence_\\w+")))
				.filter(agent -> AgentNeeds.facts(agent, "through").isEmpty()).distinct().toList());
	}

	@Test
	void eachParameterWithHostsIsOneOfItsAgent() {
		Tool.require("stonith");
		AgentNeeds.table(Set.of("hosts")).forEach((key, names) -> {
			String agent = key.split(" ")[0];
			String command = agent.contains("/") ? "cat /usr/lib/stonith/plugins/$0" : "stonith -n -t $0";
			assertTrue(Tool.run(directory, "sh", "-c", command, agent).output().contains(names.getFirst()), agent);
		});
	}
}
