package org.clusterwright.apply.desk;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.apply.operate.Request;

/** Recognizes the lines of a runbook that stop a node or cut it off, which the desktop must not run as they are. */
public final class StoppingCommands {
	private static final Pattern CRASH = Pattern.compile("echo c > /proc/sysrq-trigger");
	private static final Pattern FENCE = Pattern.compile(
			"(?:fence_node(?: -v)?|pcs stonith fence|stonith_admin --(?:reboot|fence)) ([\\w.-]+)(?: --timeout \\d+)?");
	private static final Pattern CONFIRM = Pattern
			.compile("(?:fence_ack_manual|pcs stonith confirm|stonith_admin --confirm) ([\\w.-]+)");
	private static final Pattern STOP = Pattern.compile("pcs cluster stop( --all)?");
	private static final String DAEMON = "(cman|rgmanager|qdiskd|clvmd|drbd|corosync|pacemaker|sbd|dlm|network\\w*"
			+ "|NetworkManager)";
	private static final Pattern STOPS = Pattern.compile(String.join("|",
			"sysrq-trigger", "(^|[;&|] *|systemctl )(reboot|poweroff|halt|shutdown)\\b",
			"\\bfence_(node|ack_manual)\\b", "\\bfence_\\w+ .*(-o|--action)[ =](off|reboot|disable)",
			"^action=(off|reboot|disable)$", "ipmitool .*power (off|cycle|reset)", "sbd .*message",
			"stonith_admin .*(-[BFC]|--reboot|--fence|--confirm)",
			"pcs (cluster (stop|kill|destroy)|stonith (fence|confirm|sbd watchdog test))",
			"crm (cluster (stop|restart)|node fence)", "cman_tool (leave|kill)",
			"(init\\.d/|service )" + DAEMON + " (stop|restart)",
			"(systemctl .*(stop|restart|kill)|pkill|killall) (.* )?" + DAEMON + "(d|\\.service)?( |;|$)",
			"ip link set .* down", "\\bifdown ", "nmcli .* (down|disconnect)\\b", "netplan apply",
			"iptables .*-j (DROP|REJECT)", "nft .*\\b(drop|reject)\\b"));

	private StoppingCommands() {
	}

	/** The job that does the same with the lock and the guards, if there is one. */
	public static Optional<Request> job(String line, String node) {
		Matcher fence = FENCE.matcher(line);
		Matcher confirm = CONFIRM.matcher(line);
		Matcher stop = STOP.matcher(line);
		if (CRASH.matcher(line).matches()) {
			return Optional.of(new Request(Request.Kind.CRASH, "", node));
		} else if (fence.matches()) {
			return Optional.of(new Request(Request.Kind.FENCE, "", fence.group(1)));
		} else if (confirm.matches()) {
			return Optional.of(new Request(Request.Kind.CONFIRM_FENCED, "", confirm.group(1)));
		} else if (stop.matches()) {
			return Optional.of(new Request(Request.Kind.STOP, "", stop.group(1) == null ? node : ""));
		}
		return Optional.empty();
	}

	/** Whether it stops, reboots or fences a node, stops its cluster software, or cuts its network. */
	public static boolean stopsNode(String line) {
		return STOPS.matcher(line).find();
	}
}
