package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.FenceDevice;
import org.clusterwright.apply.cib.FenceQuery;
import org.clusterwright.apply.cib.FenceQuery.Result;
import org.clusterwright.apply.cib.FenceQuery.Verdict;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Site;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real agents that need no device, and scripted ones. Nodes a and b run, and only a has joined. */
@StartsPrograms
class FenceQueryTest {
	/** The start of a scripted agent. It leaves its input in $options. */
	static final String WITH_STATUS = """
			options=$(cat)
			[ "$options" != action=metadata ] || exec echo '<action name="status"/>'
			""";
	private static final String NOTE_PLUG = "echo \"$options\" | grep -E '^(port|plug|vm)=' | tail -n 1 >> calls\n";

	@TempDir
	Path directory;

	private static FenceDevice device(String agent, String... parameters) {
		CibElement cib = new CibElement("cib");
		CibElement primitive = new CibElement("primitive").set("id", "d").set("class", "stonith").set("type", agent);
		cib.section("configuration").section("resources").add(primitive);
		Stream.of(parameters).map(pair -> pair.split("=", 2))
				.forEach(pair -> primitive.setPair("instance_attributes", pair[0], pair[1]));
		return new FenceDevice(cib.graph().fencing().devices().getFirst());
	}

	private Verdict ask(String agent, String... parameters) throws IOException {
		FenceDevice device = device(agent, parameters);
		String options = device.options().entrySet().stream().map(pair -> pair + "\n").collect(Collectors.joining());
		return new FenceQuery(device, Scripts.print(options), List.of("a", "b"), List.of("a"))
				.ask("a", true, this::run);
	}

	private NodeShell.Result run(String script) {
		Tool.Result result = Tool.run(directory, "sh", "-ec", "PATH=$PWD:$PATH:/usr/sbin; sleep() { :; }\n" + script);
		return new NodeShell.Result(result.exit(), result.output(), "");
	}

	private void program(String name, String script) throws IOException {
		assertTrue(Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script).toFile().setExecutable(true));
	}

	private static void assertVerdict(Result result, String words, Verdict verdict) {
		assertTrue(verdict.result() == result && verdict.text().contains(words), verdict.toString());
	}

	@Test
	void aRealAgentWhoseMonitorPassesMustStillSayOn() throws IOException {
		Tool.require("fence_dummy");
		Path power = directory.resolve("power");
		String[] parameters = {"status_file=" + power, "pcmk_host_list=b", "action=off"};
		assertTrue(run("fence_dummy -o monitor --status-file " + power).isOk());
		assertVerdict(Result.FAILED, "d reports b as off", ask("fence_dummy", parameters));
		Files.writeString(power, "on");
		assertVerdict(Result.ON, "reports b as on", ask("fence_dummy", parameters));
		assertEquals("on", Files.readString(power));
	}

	@Test
	void aRealAgentWithoutStatusIsUnknown() throws IOException {
		Tool.require("fence_heuristics_ping");
		assertVerdict(Result.UNKNOWN, "has no status action", ask("fence_heuristics_ping", "ping_targets=127.0.0.1"));
	}

	@ParameterizedTest
	@CsvSource({"fence_scsi", "fence_mpath", "fence_sbd"})
	void aNodeThatHasNotJoinedIsNotAskedFor(String agent) throws IOException {
		Tool.require(agent);
		program(agent, "case $(cat) in *=metadata) /usr/sbin/" + agent + " -o metadata ;; *port=b*) exit 2 ;; esac");
		assertVerdict(Result.UNKNOWN, "reports a as on, but it can tell of b only", ask(agent, "pcmk_host_list=a b"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			pcmk_host_map=a:1,2;B=3 c:4            | port=1~port=2~port=3
			pcmk_host_map=a:my\\ $(vm)             | port=my $(vm)
			pcmk_host_list=b,c~plug=7,8            | plug=7~plug=8
			pcmk_host_list=a~pcmk_host_argument=vm | vm=a
			ip=bmc                                 | port=a~port=b
			""")
	void eachPlugOfEachRunningNodeIsAskedFor(String parameters, String calls) throws IOException {
		program("fence_x", WITH_STATUS + NOTE_PLUG);
		assertEquals(Result.ON, ask("fence_x", parameters.split("~")).result());
		assertEquals(List.of(calls.split("~")), Files.readAllLines(directory.resolve("calls")));
	}

	@Test
	void aDeviceThatNamesNoNodeIsAskedForItsList() throws IOException {
		program("fence_x", WITH_STATUS.replace("/>", "/><action name=\"list\"/>") + "echo b,; echo other,");
		assertVerdict(Result.ON, "reports b as on", ask("fence_x"));
		assertVerdict(Result.UNKNOWN, "none of the running nodes", ask("fence_x", "pcmk_host_list=c"));
	}

	@Test
	void failuresAreNamedAndABusyDeviceIsAskedAgain() throws IOException {
		assertVerdict(Result.FAILED, "fence_x is installed", ask("fence_x"));
		program("fence_x", WITH_STATUS + "case $options in *port=3*) exit 2 ;; *port=9*) echo No plug; exit 1 ;; esac");
		assertVerdict(Result.FAILED, "b (plug 3) as off", ask("fence_x", "pcmk_host_map=a:1;b:2,3"));
		assertVerdict(Result.FAILED, "does not answer a (No plug)", ask("fence_x", "pcmk_host_map=a:9"));
		program("fence_x", WITH_STATUS + "! mkdir busy");
		assertEquals(Result.ON, ask("fence_x").result());
		program("stonith_admin", "");
		assertVerdict(Result.UNKNOWN, "only Pacemaker", ask("fence_x", "password=lrm://"));
	}

	@Test
	void applyStopsAtADeviceThatSaysOffAndWarnsOfOneThatCannotTell() throws IOException {
		Action check = new SimulatedCluster(LivePlanTest.DESIGN, directory)
				.plan(LivePlanTest.DESIGN.replace("10.60/", "10.61/")).plan().steps().stream()
				.filter(step -> step.title().contains("fence devices")).findFirst().orElseThrow().actions().getLast();
		List<String> calls = new CopyOnWriteArrayList<>();
		Site site = (Site) Proxy.newProxyInstance(Site.class.getClassLoader(), new Class<?>[] {Site.class},
				(_, method, arguments) -> method.getName().equals("query") ? run((String) arguments[1])
						: calls.add(method.getName()));
		program("fence_ipmilan", WITH_STATUS);
		check.perform(site);
		program("fence_ipmilan", WITH_STATUS.replace("status", "monitor"));
		check.perform(site);
		assertEquals(List.of("log", "log", "warn", "warn"), calls);
		program("fence_ipmilan", WITH_STATUS + "case $options in *nodename=two*) exit 2 ;; esac");
		String refusal = assertThrows(Refusal.class, () -> check.perform(site)).getMessage();
		assertTrue(refusal.contains("bmc_two reports two.example.com as off"), refusal);
	}
}
