package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.text.AgentFlags;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agents' own libraries say which spellings of a flag are on, and a design must follow them. */
@StartsPrograms
class AgentFlagsTest {
	private static final List<String> SPELLINGS = List.of("true", "True", "TRUE", "tRue", "yes", "Yes", "YES", "on",
			"On", "ON", "1", "2", "y", "ja", "false", "False", "no", "off", "0");
	private static final String OCF = """
			eval "$(sed -n '/^ocf_is_true()/,/^}/p' /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs)"
			while read -r text; do if ocf_is_true "$text"; then echo "$text"; fi; done
			""";
	/** It gives the library one flag in each spelling, and applies the agent's own test to the result. */
	private static final String FENCE = """
			import io, logging, sys
			sys.path.append("/usr/share/fence")
			import fencing
			logging.disable()
			name, test = sys.argv[1:]
			assert test in open("/usr/sbin/fence_ipmilan").read() + open(fencing.__file__).read()
			fencing.all_opt["lanplus"] = {"getopt": "P", "longopt": "lanplus"}
			for text in sys.stdin.read().split():
			    sys.stdin, sys.argv = io.StringIO(name + "=" + text), ["agent"]
			    options = fencing.process_input(["lanplus", "secure", "ssl_insecure"])
			    if eval(test):
			        print(text)
			""";
	private static final String LANPLUS = "\"--lanplus\" in options and options[\"--lanplus\"] in [\"\", \"1\"]";
	private static final String DESIGN = """
			cluster shop {
			    stack debian12
			    network lan 192.0.2.0/24 on nic eno1 cluster
			    node a id 1 { nic eno1  bmc 192.0.2.101 }
			    node b id 2 { nic eno1  bmc 192.0.2.102 }
			    primitive fa stonith:fence_ipmilan { params ip=192.0.2.101 lanplus=FLAG pcmk_host_list=a }
			    primitive fb stonith:fence_ipmilan { params ip=192.0.2.102 pcmk_host_list=b }
			    group g {
			        primitive nfs nfsserver { params nfsv4_only=FLAG }
			        primitive vip IPaddr2 { params ip=192.0.2.50 cidr_netmask=24 }
			    }
			}
			""";

	@TempDir
	Path directory;

	private List<String> onFor(String... command) {
		return Tool.run(directory, Map.of(), String.join("\n", SPELLINGS) + "\n", command).assertOk().output().lines()
				.toList();
	}

	private static List<String> those(Predicate<String> isOn) {
		return SPELLINGS.stream().filter(isOn).toList();
	}

	private static EffectiveCluster design(String flag) {
		return Designs.effective(DESIGN.replace("FLAG", flag));
	}

	private static boolean offersOnlyNfs4(EffectiveCluster cluster) {
		return cluster.servicePrograms().all().getFirst().program().tcp().size() == 1;
	}

	private static long givesUpOnBmc(String flag) {
		EffectiveCluster cluster = design(flag);
		return WhatIf.of(cluster).failure(List.of(Parts.of(cluster).named("a/power").orElseThrow())).fences()
				.getFirst().atMillis();
	}

	@Test
	void thePortsOfNfsFollowItsAgent() {
		Tool.file(Path.of("/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs"));
		assertEquals(onFor("sh", "-c", OCF), those(flag -> offersOnlyNfs4(design(flag))));
	}

	@Test
	void theChecksOfReadinessReadAnAgentsFlagAlike() {
		String folder = Designs.root().resolve("bundles/org.clusterwright.core/src/org/clusterwright/core/probes")
				.toString();
		String script = "import sys; sys.path.append(sys.argv[1]); from ready_cib import is_on_for_agent; "
				+ "print(*filter(is_on_for_agent, sys.stdin.read().split()), sep='\\n')";
		assertEquals(those(flag -> AgentFlags.isOn("ocf:heartbeat:podman", "reuse", flag)),
				onFor("python3", "-B", "-c", script, folder));
	}

	@Test
	void aSettingCountsAsItIsWrittenIntoTheCib() {
		String design = Designs.cluster("stack debian12  node a id 1  service s { start nfsserver n { %s } }");
		assertTrue(offersOnlyNfs4(Designs.effective(design.formatted("nfsv4-only 1"))));
		assertTrue(offersOnlyNfs4(Designs.effective(design.formatted("option nfsv4_only YES"))));
		assertFalse(offersOnlyNfs4(Designs.effective(design.formatted("option nfsv4_only Yes"))));
	}

	@Test
	void theNoteAndTheWaitOfIpmiFollowItsAgent() {
		Tool.require("fence_ipmilan");
		List<String> on = onFor("/usr/bin/python3", "-B", "-c", FENCE, "lanplus", LANPLUS);
		long overLanplus = givesUpOnBmc("1");
		assertEquals(on, those(flag -> givesUpOnBmc(flag) == overLanplus));
		for (String flag : List.of("True", "y")) {
			assertEquals(on.contains(flag), Designs.codes(DESIGN.replace("FLAG", flag)).contains("ipmi-cipher"), flag);
		}
	}

	@Test
	void someFlagsOfFenceAgentsCannotBeTurnedOff() {
		Tool.require("fence_ipmilan");
		for (String name : List.of("ssh", "ssl_insecure")) {
			String test = "\"--" + name.replace('_', '-') + "\" in options";
			assertEquals(onFor("/usr/bin/python3", "-B", "-c", FENCE, name, test),
					those(flag -> AgentFlags.isOn("stonith:fence_apc", name, flag)));
		}
		assertFalse(AgentFlags.isOn("fence_apc", "secure", "0"));
	}

	@Test
	void agentsInCAndThoseOfRgmanagerHaveOtherWords() {
		assertEquals(List.of("1", "2"), those(flag -> AgentFlags.isOn("stonith:fence_xvm", "use_uuid", flag)));
		assertEquals(List.of("no", "0"), those(flag -> !AgentFlags.isOn("rgmanager:ip", "monitor_link", flag)));
	}
}
