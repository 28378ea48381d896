package org.clusterwright.tests.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.ReadinessCheck;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** What the check executes on a node where another account owns files that the resources name. */
@StartsPrograms
class ReadinessProgramsTest {
	/** Lists each program that was started and each library that was mapped, with all that lies on the way to it. */
	private static final String TRACED = """
			cat > "$work/$node.asked" <<'END-OF-SCRIPT'
			%s
			END-OF-SCRIPT
			strace -f -qq -y --seccomp-bpf -e trace=execve,execveat,mmap -o "$work/$node.trace" sh "$work/$node.asked"
			sed -nE 's/.*execve[at]*\\([^"]*"([^"]*)".*/\\1/p; s/.*PROT_EXEC.*<(\\/[^>]*)>.*/\\1/p' \\
			  "$work/$node.trace" | sort -u |
			  while read -r file; do [ ! -e "$file" ] || namei -l "$file"; done >> "$work/$node.programs"
			""";
	/** A line of namei for something of root's that is a link, or that neither its group nor others may write to. */
	private static final Pattern ROOT_ONLY = Pattern.compile("(l.{9}|.{5}-..-.) root .*");

	@TempDir
	Path work;

	@TestFactory
	List<DynamicTest> anotherAccountCanChangeNoneOfThem() throws IOException {
		Tool.require("strace");
		NamespaceNodes nodes = new NamespaceNodes(work, Designs.read("testdata/readiness/other-account.txt"));
		// A node asks the fence devices of the other.
		Path cib = work.resolve("cib.xml");
		Files.writeString(cib, Files.readString(cib).replace("</status>",
				"<node_state uname='standby' join='member'/></status>"));
		ReadinessCheck check = new ReadinessCheck(10);
		check.includeFenceDevices();
		NodeReadiness standby = nodes.standby(check, TRACED::formatted);
		List<DynamicTest> tests = new ArrayList<>();
		for (String node : List.of("active", "standby")) {
			String listing = Files.readString(work.resolve(node + ".programs"));
			tests.add(DynamicTest.dynamicTest(node, () -> assertRootOnly(listing)));
		}
		nodes.expected.forEach((id, expected) -> tests.add(DynamicTest.dynamicTest(id,
				() -> ReadinessScriptTest.assertAnswer(expected, standby.of(id).orElseThrow()))));
		return tests;
	}

	private static void assertRootOnly(String listing) {
		List<String> changeable = new ArrayList<>();
		String program = "";
		for (String line : listing.lines().toList()) {
			if (line.startsWith("f: ")) {
				program = line;
			} else if (!ROOT_ONLY.matcher(line).matches()) {
				changeable.add(program + ": " + line);
			}
		}
		assertEquals(List.of(), changeable);
		for (String name : List.of("python3", "apache2", "nginx", "postgres", "redis-server", "mariadbd",
				"libc.so.6")) {
			assertTrue(listing.contains("/" + name + "\n"), name + " is not in the trace");
		}
	}

	@Test
	void noPackagedAgentIsRefused() throws IOException {
		Tool.require("fence_ipmilan");
		String script = ReadinessScript.standalone();
		Files.writeString(work.resolve("check.py"),
				script.substring(script.indexOf("\"\"\""), script.indexOf("sys.exit(by_hand")) + """
						for agent in glob.glob("/usr/lib/ocf/resource.d/*/*") + glob.glob("/usr/sbin/fence_*"):
						    print(approved(agent, [OCF_ROOT + "/lib/heartbeat", FENCE_LIBRARY]))
						""");
		assertTrue(Tool.run(work, "/usr/bin/python3", "check.py").assertOk().output().contains("pacemaker/ping\n"));
	}

	@Test
	void oneFunctionStartsAllPrograms() {
		assertEquals(List.of("subprocess.Popen("),
				Pattern.compile("\\b(subprocess\\.\\w+|os\\.(system|popen|exec\\w*|\\w*spawn\\w*)|eval|exec)\\(")
						.matcher(ReadinessScript.standalone()).results().map(found -> found.group()).toList());
	}
}
