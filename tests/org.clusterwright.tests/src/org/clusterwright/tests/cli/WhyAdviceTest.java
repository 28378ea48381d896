package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What "why" says names the nodes that matter. */
class WhyAdviceTest {
	private static final String APP = "<primitive id='app' class='ocf' provider='heartbeat' type='redis'/>";

	@TempDir
	Path directory;

	private String why(String resource, Set<String> running, String node) throws IOException {
		List<String> nodes = List.of("a", "b", "c");
		String states = nodes.stream().map(name -> """
				<node_state id='%1$s' uname='%1$s' in_ccm='true' crmd='online' join='member' expected='member'>
				<lrm id='%1$s'><lrm_resources><lrm_resource id='app' class='ocf' provider='heartbeat' type='redis'>
				<lrm_rsc_op id='app_last_0' operation='%2$s' call-id='1' rc-code='0' op-status='0' interval='0'/>
				</lrm_resource></lrm_resources></lrm></node_state>
				""".formatted(name, running.contains(name) ? "start" : "stop")).collect(Collectors.joining());
		Path cib = Files.writeString(directory.resolve("cib.xml"), """
				<cib have-quorum='1' validate-with='pacemaker-3.9'><configuration><crm_config>
				<cluster_property_set id='o'><nvpair id='o1' name='stonith-enabled' value='false'/>
				<nvpair id='o2' name='app_REPL_INFO' value='c'/></cluster_property_set></crm_config>
				<nodes>%s</nodes><resources>%s</resources><constraints/><rsc_defaults><meta_attributes id='d'>
				<nvpair id='d1' name='resource-stickiness' value='9'/></meta_attributes></rsc_defaults>
				</configuration><status>%s</status></cib>
				""".formatted(nodes.stream().map("<node id='%1$s' uname='%1$s'/>"::formatted)
				.collect(Collectors.joining()), resource, states));
		return CommandLine.run("why", cib.toString(), "app", node).toString().replaceAll("\\s+", " ");
	}

	@Test
	void aMoveGoesToTheNodeThatWasAskedAbout() throws IOException {
		String answer = why(APP, Set.of("a"), "c");
		assertTrue(answer.contains("move app c"), answer);
	}

	@Test
	void aPrimitiveOnTwoNodesIsAnAlarm() throws IOException {
		String answer = why(APP, Set.of("a", "b"), "a");
		assertTrue(answer.contains("active on a and b at once"), answer);
	}

	@Test
	void theLastPrimaryIsNamed() throws IOException {
		String answer = why("<master id='copies'>" + APP + "</master>", Set.of("a", "b"), "a");
		assertTrue(answer.contains("the last primary was c"), answer);
	}
}
