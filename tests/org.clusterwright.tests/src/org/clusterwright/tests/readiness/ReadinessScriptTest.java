package org.clusterwright.tests.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.status.readiness.ReadinessCheck;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The script, with real agents and servers. releng/bed readiness also crashes the active node. */
@StartsPrograms
class ReadinessScriptTest {
	/** For a loaded test machine. */
	private static final int PATIENCE = 10;
	private static final String NGINX = """
			web nginx httpd=/run/oracles/usr/sbin/nginx configfile=@/conf => ready
			  both nginx
			""";

	@TempDir
	Path work;

	/** Fails if the script leaves any trace in the node's files, mounts or processes. */
	private static String leavingNoTrace(String script) {
		return """
				state() {
				  find /etc /opt /run /srv /usr/local /var/lib /var/log -path /run/oracles -prune \\
				    -o -printf '%p %s %m %U %C@\\n'
				  cat /proc/mounts
				  ps -eo pid,comm | awk '$2 !~ /^(sh|ps|awk|diff)$/'
				}
				state > "$work/$node.before"
				""" + script + "\nstate | diff \"$work/$node.before\" -\n";
	}

	/** @param expected a state or the gap of "not checked", and then some of the answer's words */
	static void assertAnswer(String expected, Readiness answer) {
		String[] parts = (expected + " ").split(" ", 2);
		boolean namesGap = Stream.of(Readiness.Gap.values()).anyMatch(gap -> gap.id().equals(parts[0]));
		assertEquals(parts[0], namesGap && !answer.isNotReady()
				? answer.worstGap().map(Readiness.Gap::id).orElse("ready") : answer.state().id(), answer.toString());
		assertTrue(answer.words().contains(parts[1].strip()), answer.toString());
	}

	@TestFactory
	Stream<DynamicTest> theStandbyAnswersAndNothingChanges() throws IOException {
		NamespaceNodes nodes = new NamespaceNodes(work, Designs.read("testdata/readiness/cases.txt"));
		NodeReadiness standby = nodes.standby(new ReadinessCheck(PATIENCE), ReadinessScriptTest::leavingNoTrace);
		return nodes.expected.keySet().stream().map(id -> DynamicTest.dynamicTest(id,
				() -> assertAnswer(nodes.expected.get(id), standby.of(id + "-group").orElseThrow())));
	}

	@TestFactory
	Stream<DynamicTest> whatAServiceUsesIsCompared() throws IOException {
		NamespaceNodes nodes = new NamespaceNodes(work, Designs.read("testdata/readiness/inventory.txt"));
		NodeReadiness standby = nodes.standby(new ReadinessCheck(PATIENCE), ReadinessScriptTest::leavingNoTrace);
		return nodes.expected.keySet().stream().map(id -> DynamicTest.dynamicTest(id,
				() -> assertAnswer(nodes.expected.get(id), standby.of(id).orElseThrow())));
	}

	@Test
	void aHungMountHoldsUpNoOtherAnswer() throws IOException {
		assumeTrue(Files.exists(Path.of("/dev/fuse")), "needs FUSE");
		NodeReadiness standby = new NamespaceNodes(work, NGINX + """
				hung redis config=@/far/conf user=root => not-checked
				  both put @/far/conf
				  standby hang @/far
				""").standby(new ReadinessCheck(2), script -> script);
		assertAnswer("silent gave no answer", standby.of("hung").orElseThrow());
		assertAnswer("ready", standby.of("web").orElseThrow());
	}

	@Test
	void withoutRootItSaysWhatItCouldNotCheck() throws IOException {
		NodeReadiness standby = new NamespaceNodes(work, NGINX).standby(new ReadinessCheck(PATIENCE),
				script -> script.replace("exec \"$python\"", "exec setpriv --reuid nobody \"$python\""));
		assertAnswer("not-checked that needs root", standby.of("web").orElseThrow());
	}

	@Test
	void aRunningResourceDoesNotVouchForItsNewParameters() throws IOException {
		NamespaceNodes nodes = new NamespaceNodes(work, "ip IPaddr2 ip=192.0.2.9 => ready");
		String next = Files.readString(work.resolve("cib.xml")).replace("192.0.2.9", "198.51.100.9");
		try (ReadinessCheck check = new ReadinessCheck(PATIENCE)) {
			check.judgePlanned(next);
			assertAnswer("not-ready no NIC", nodes.standby(check, script -> script).of("ip").orElseThrow());
		}
	}

	@Test
	void aLabelOnASecondaryIsNotMissing() throws IOException {
		NamespaceNodes nodes = new NamespaceNodes(work, """
				mirror ocf:linbit:drbd => any
				files Filesystem device=/dev/pts/label directory=@ => ready
				  active mount -t tmpfs tmpfs /dev/pts; touch /dev/pts/label
				<rsc_order first="mirror" then="files"/>
				""");
		Path cib = work.resolve("cib.xml");
		Files.writeString(cib, Files.readString(cib).replace("</status>", "<node_state uname='standby' join='member'>"
				+ "<lrm_resource id='mirror'><lrm_rsc_op rc-code='0'/></lrm_resource></node_state></status>"));
		assertAnswer("ready", nodes.standby(new ReadinessCheck(PATIENCE), script -> script).of("files").orElseThrow());
	}

	@Test
	void onlyAnOperatorsBanLeavesANodeToBeAsked() throws IOException {
		NodeReadiness standby = new NamespaceNodes(work, """
				pinned Dummy => none
				follower Dummy => none
				banned Dummy => ready
				<rsc_location id="a" rsc="pinned"><rule score="-INFINITY">
				<expression attribute="#uname" operation="ne" value="active"/></rule></rsc_location>
				<rsc_colocation id="b" rsc="follower" with-rsc="pinned-group" score="INFINITY"/>
				<rsc_location id="cli-ban-banned-on-standby" rsc="banned" node="standby" score="-INFINITY"/>
				""").standby(new ReadinessCheck(PATIENCE), script -> script);
		assertEquals(Set.of("banned"), standby.resources().keySet());
	}

	@Test
	void theBundlesScriptComparesWithAPeerAndLooksAtTheNextBoot() throws IOException {
		NamespaceNodes nodes = new NamespaceNodes(work, """
				app ocf:site:app shared config=/etc/app.conf => not-ready
				  both agent app; sed -i 's/crypto_hash: none/crypto_hash: sha256/' /etc/corosync/corosync.conf
				  both corosync-keygen > /dev/null; cd "$work"
				  active put /etc/app.conf a
				  standby put /etc/fstab '/dev/sdz @/data ext4 defaults'; put /etc/corosync/corosync.conf 'totem {'
				""");
		Files.writeString(work.resolve("ready.sh"), ReadinessScript.standalone());
		nodes.run("active", "sh ready.sh --describe > peer; sh ready.sh").assertOk();
		Tool.Result result = nodes.run("standby", "sh ready.sh --peer peer");
		assertEquals(1, result.exit(), result.output());
		for (String words : List.of("app-fs: ready", "app: not ready: /etc/app.conf: No such file", "closing brace",
				"authkey differs from that of active", "/etc/fstab mounts /dev/sdz")) {
			assertTrue(result.output().contains(words), result.output());
		}
	}

	@Test
	void noTwoModulesDefineOneName() {
		List<String> names = Pattern.compile("(?m)^(?:(?:def|class) (\\w+)|(\\w+)(?:: .*)? = )")
				.matcher(ReadinessScript.standalone()).results()
				.map(found -> Objects.requireNonNullElse(found.group(1), found.group(2))).toList();
		assertEquals(List.of("SECRET_PATTERNS", "AGENT_FACTS", "NEXT_KERNEL"),
				names.stream().filter(name -> Collections.frequency(names, name) > 1).distinct().toList());
	}
}
