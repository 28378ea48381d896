package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that is spelled outside its act would run without that act's guards. */
class DangerousCommandsTest {
	private static final Path SOURCES = Designs.root()
			.resolve("bundles/org.clusterwright.apply/src/org/clusterwright/apply");
	private static final Pattern COMMENT = Pattern.compile("\\s*(//|/?\\*|#).*");

	/** The commands that stop, crash, reboot or fence a node, stop its cluster software, or cut its network. */
	private static final Pattern STOPS_NODE = Pattern.compile(String.join("|", "sysrq-trigger",
			"systemctl.* (stop|restart|kill) (pacemaker|corosync|sbd)(?!-)", "systemctl.* (reboot|poweroff|halt|kexec)",
			"shutdown -[rhP]", "(exec|sudo|&&|;|-c|\\.run\\() ?[\"']?(reboot|poweroff|halt)( -\\w+)*([\"';]|$)",
			"^\\s*(reboot|poweroff|halt)( -\\w+)*$", "stonith_admin (-[BFC]|--reboot|--fence|--confirm)",
			"FenceCommand\\.", "fence_node ", "fence_ack_manual ",
			"pcs (cluster (stop|kill|destroy)|stonith (fence|confirm))",
			"crm (cluster (stop|restart)|node fence)", "cman_tool (leave|kill)", "corosync-cfgtool -[kH]",
			"(init\\.d/|service )(cman|rgmanager|corosync|pacemaker|network) (stop|restart)",
			"(pkill|killall).* (corosync|pacemaker|sbd|fenced)", "ip link set .* down", "ifdown ", "-j DROP",
			"ipmitool .*power (off|cycle|reset)"));
	/** What has a connection to a node, or starts a program. */
	private static final Pattern RUNS_COMMANDS = Pattern.compile(
			"\\b(SshConnection|HostLink|LiveNode|LiveCluster|NodeShell|Shells|ProcessBuilder|TerminalSession)\\b");
	/** The simulated hardware and nodes of a practice cluster. */
	private static final List<String> SIMULATED = List.of("practice/", "prove/");
	/** These hold such commands as text for people, for generated files or for recognizing them, and run none. */
	private static final List<String> ONLY_TEXT = List.of("model/", "formats/", "dsl/", "status/incidents/",
			"status/saved/", "core/runbook/", "core/help/", "core/editing/facts/FenceTexts.java",
			"core/editing/migrate/", "status/logs/events.txt",
			"status/Concern.java", "core/bundle/export/scripts/parts/pacemaker.sh",
			"core/bundle/export/scripts/platforms/rhcs3.sh", "apply/guard/NodeIsBlank.java",
			"apply/desk/StoppingCommands.java");

	@Test
	void noBundleStopsANodeOutsideTheActs() throws IOException {
		List<String> found = new ArrayList<>();
		try (Stream<Path> files = Files.walk(Designs.root().resolve("bundles"))) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				String[] parts = file.toString().replace('\\', '/').split("/src/org/clusterwright/");
				if (parts.length == 2 && stopsNodeOutsideActs(parts[1],
						Files.readString(file, StandardCharsets.ISO_8859_1))) {
					found.add(parts[1]);
				}
			}
		}
		assertEquals(List.of(), found, "make it an act in apply.act");
	}

	private static boolean stopsNodeOutsideActs(String name, String text) {
		if (name.startsWith("apply/act/") || SIMULATED.stream().anyMatch(name::startsWith)
				|| ONLY_TEXT.stream().anyMatch(name::startsWith) && !RUNS_COMMANDS.matcher(text).find()) {
			return false;
		}
		return text.lines().filter(COMMENT.asMatchPredicate().negate()).anyMatch(STOPS_NODE.asPredicate());
	}

	@ParameterizedTest
	@ValueSource(strings = { "String HANG = \"echo c > /proc/sysrq-trigger\";", "connection.run(\"reboot -f\", out)",
			"run(\"exec sh -c 'poweroff'\")", "\"service cman stop\"", "\"pcs stonith fence \" + node",
			"\"ip link set \" + nic + \" down\"" })
	void suchALineWouldBeFound(String line) {
		assertTrue(stopsNodeOutsideActs("remote/ui/status/RunningTest.java", line));
		assertTrue(stopsNodeOutsideActs("core/runbook/Sender.java", "LiveNode node;\n" + line));
	}

	@ParameterizedTest
	@ValueSource(strings = { "(crm_attribute|crm_standby|attrd_updater) ", "cibadmin (?!--query)-",
			"crm_node .*--remove",
			"crm_resource (?!--cleanup|--quiet --wait|-r \")[-\"]",
			"systemctl.* (stop|restart|kill) (pacemaker|corosync)",
			"systemctl.* (reboot|poweroff)|shutdown -[rh]", "quorumtool -[ev]|cancel_wait_for_all|cman_tool expected",
			"stonith_admin (?!--query)|fence_ack_manual|fence_node ", "drbd(adm|setup) (up|attach|adjust|invalidate)",
			"create-md|wipe-md|discard-my-data|new-current-uuid|primary --force", "resume-io",
			"corosync-cfgtool -R", "nft -f \" \\+ (?!path :)|add rule |firewall-cmd --reload",
			"mountCommand|runbook.mount\\(",
			"\" create\"",
			"Procedure.DRBD_(METADATA|FIRST_START)" })
	void onlyActsSpellIt(String command) throws IOException {
		Pattern pattern = Pattern.compile(command);
		Set<String> places = new TreeSet<>();
		try (Stream<Path> files = Files.walk(SOURCES)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				if (!file.endsWith("StoppingCommands.java") && Files.readAllLines(file).stream()
						.filter(COMMENT.asMatchPredicate().negate()).anyMatch(pattern.asPredicate())) {
					places.add(SOURCES.relativize(file).toString().replaceFirst("^act/.*", "act"));
				}
			}
		}
		assertEquals(Set.of("act"), places);
	}

	@Test
	void theManualExplainsEachRefusal() {
		String page = Designs.read("docs/reference/refusals.md");
		assertEquals(List.of(), Stream.of(RefusalCode.values())
				.filter(code -> !page.contains("| `" + code.id() + "` |")).toList());
	}
}
