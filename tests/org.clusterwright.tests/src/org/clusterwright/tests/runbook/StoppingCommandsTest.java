package org.clusterwright.tests.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.apply.desk.StoppingCommands;
import org.clusterwright.core.runbook.RunbookSection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Runbook view gets its commands from text, so DangerousCommandsTest cannot find them in its sources. */
class StoppingCommandsTest {
	/** Far wider than the product's pattern, so that a new command has to be judged here. */
	private static final Pattern SUSPECT = Pattern.compile(
			"(?i)\\b(sysrq|reboot|poweroff|halt|stop|restart|p?kill\\w*|down|drop|off|destroy|leave|fence)\\b");
	private static final Pattern HARMLESS = Pattern.compile(String.join("|", "(CIB_file=new.xml|pcs -f new.xml) .*",
			"(apt|dnf|yum|rpm|chkconfig|grep|journalctl|ausearch|pcs constraint) .*", "sh steps/32-drbd-stop.sh",
			"systemctl (restart chronyd?|reload-or-restart nftables.*|stop (lvmlocks lvmlockd|multipathd))",
			"/etc/init.d/(acpid|ntpd|iptables) .*"));

	@Test
	void noRunbookHasAStopThatTheDesktopWouldRun() {
		Set<String> lines = new TreeSet<>();
		Stream.concat(Stream.of(Books.tutorial()), Books.pacemaker().stream())
				.flatMap(books -> Stream.of(books.runbook(), books.testPlan()))
				.flatMap(book -> RunbookSection.of(book, List.of("a")).stream())
				.flatMap(section -> section.steps().stream()).forEach(step -> lines.addAll(step.lines()));
		assertTrue(lines.containsAll(List.of("echo c > /proc/sysrq-trigger", "reboot", "pcs cluster stop")));
		assertEquals("", String.join("\n", lines.stream().filter(SUSPECT.asPredicate())
				.filter(line -> !StoppingCommands.stopsNode(line) && !HARMLESS.matcher(line).matches()).toList()));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			echo c > /proc/sysrq-trigger     | CRASH a
			fence_node -v b.example.com      | FENCE b.example.com
			pcs stonith fence b              | FENCE b
			stonith_admin --fence b --timeout 60 | FENCE b
			fence_ack_manual b               | CONFIRM_FENCED b
			pcs cluster stop                 | STOP a
			pcs cluster stop --all           | STOP
			/etc/init.d/cman stop            | typed
			update-initramfs -u && reboot    | typed
			/etc/init.d/ntpd stop            | run
			fence_apc -n 1 -o status         | run
			systemctl restart corosync-qnetd | run
			""")
	void aLineBecomesItsJobOrIsOnlyTyped(String line, String expected) {
		assertEquals(expected, StoppingCommands.job(line, "a").map(job -> (job.kind() + " " + job.node()).strip())
				.orElse(StoppingCommands.stopsNode(line) ? "typed" : "run"));
	}
}
