package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
				if (Files.readAllLines(file).stream().filter(COMMENT.asMatchPredicate().negate())
						.anyMatch(pattern.asPredicate())) {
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
