package org.clusterwright.model.stack.linux;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.WholeTexts;

/** Files of the author's own that a bundle installs, such as smb.conf: where they may go, and what root might run because of them. */
public final class OwnFiles {
	private static final String NAME = "(?:/[A-Za-z0-9_][A-Za-z0-9_.+@-]{0,99})";
	/** A resource agent needs a provider that the cluster's packages do not have. */
	private static final Pattern PATH = Pattern.compile("(?:/etc|/opt|/var/opt|/usr/local)" + NAME + "{1,10}"
			+ "|/usr/lib/ocf/resource\\.d(?!/(?:heartbeat|pacemaker|linbit)/)" + NAME + "{2}");
	/** What is generated or patched on some stack, or would lock everybody out. Nothing above or below these is accepted either. */
	private static final List<String> RESERVED = Stream.of(("cluster corosync pacemaker dlm lvm drbd.conf drbd.d multipath.conf multipath mdadm.conf mdadm fstab hostname hosts "
			+ "passwd shadow group gshadow sysctl.conf nfs.conf.d nftables.conf firewalld/zones firewalld/policies network NetworkManager/system-connections systemd/network "
			+ "sysconfig/iptables sysconfig/ip6tables sysconfig/nfs sysconfig/network sysconfig/network-scripts modprobe.d/bonding.conf udev/rules.d/70-persistent-net.rules")
			.split(" ")).map(name -> "/etc/" + name).toList();
	/** Files that only run something through one of {@link #ACTIVE}. */
	private static final Pattern KNOWN = Pattern.compile("/etc/(?:samba/smb\\.conf|(?:chrony/)?chrony\\.conf|ntp\\.conf|ctdb/(?:nodes|public_addresses)|exports|motd|issue|resolv\\.conf"
			+ "|chrony/sources\\.d/[\\w.-]+\\.sources|postgresql/\\d+/\\w+/(?:pg_hba|pg_ident|postgresql|conf\\.d/[\\w.-]+)\\.conf)");
	/** Matched without blanks, which Samba ignores in a parameter's name. */
	private static final Pattern ACTIVE = Pattern.compile("exec|script|command|program|action|include|confdir|configfile|configbackend|preload|librar|module|hook|winbinddprivileged"
			+ "|adminusers|no_root_squash|(?:force(?:user|group)|guestaccount)=\\+?root|usernamemap|^path=/(?:$|(?:etc|root|boot|usr|var/spool)(?:/|$))|^path=.*/\\.\\.|vfsobjects?=.*/|\\\\$");

	/** The lines of haproxy.cfg that neither start a program nor write a file. */
	private static final Pattern PLAIN_HAPROXY = Pattern.compile("|#.*|global|defaults|(?:user|group) haproxy|log (?:global|/dev/log \\w+)"
			+ "|(?:frontend|backend|listen|default_backend|mode|balance|maxconn|retries) [\\w.-]+|timeout [\\w-]+ \\w+|bind (?:ipv[46]@)?[\\p{XDigit}.:*\\[\\]]*:[0-9]+(?: v4v6| v6only| transparent){0,3}"
			+ "|stats (?:enable|(?:uri|auth|realm|refresh) \\S+|http-request auth unless \\{ http_auth\\(\\w+\\) })|userlist \\w+|user \\w+ (?:insecure-)?password \\S+"
			+ "|cookie [\\w ]+|http-request (?:add|set)-header [\\w-]+ [\\w.-]+"
			+ "|option (?:httplog|tcplog|forwardfor|dontlognull|redispatch|httpchk(?: GET /[\\w./?&=%:+,~-]*)?)"
			+ "|server [\\w.-]+ [\\w.:\\[\\]-]+(?: check| backup| (?:port|weight|maxconn) [0-9]+| init-addr libc,none){0,9}");

	private OwnFiles() {
	}

	/** Whether a file of the author's own may have this path. */
	public static boolean accepts(String path) {
		return PATH.matcher(path).matches() && RESERVED.stream().noneMatch(reserved -> overlap(reserved, path));
	}

	private static boolean overlap(String one, String other) {
		return (one + "/").startsWith(other + "/") || other.startsWith(one + "/");
	}

	/** Whether a raw text is such a file. */
	public static boolean isOwn(Raw raw) {
		return WholeTexts.ANCHOR.equals(raw.getAnchor()) && raw.getPath() != null && accepts(raw.getPath());
	}

	/**
	 * Whether its secrets need no quotes. In a script, a value would become code. The text before each tells its line from
	 * the others on the node, so that the value can be kept and hidden. One that is alone on its line is told by its position.
	 */
	public static boolean takesBareSecrets(Raw raw) {
		List<String> lines = raw.getText().strip().lines().map(String::strip).toList();
		return isOwn(raw) && !lines.getFirst().startsWith("#!") && !raw.getPath().matches("/etc/(cron|profile).*|.*\\.sh")
				&& (lines.size() == 1 || lines.stream().noneMatch(line -> line.startsWith(Secrets.MARK) && !Secrets.PLACEHOLDER.matcher(line).matches()))
				&& !Secrets.PLACEHOLDER.matcher(raw.getText()).replaceAll("").contains(Secrets.MARK);
	}

	/** The first line that may run something. A file of an unknown kind may be a cron job or a unit, so all of it counts. */
	public static Optional<String> rootCommand(Raw raw) {
		if (raw.getPath().equals("/etc/haproxy/haproxy.cfg")) {
			List<String> lines = ServiceAddresses.expand(raw, raw.getText()).lines().map(line -> line.strip().replaceAll("\\s+", " ")).toList();
			return lines.stream().filter(line -> !PLAIN_HAPROXY.matcher(line).matches()).findFirst()
					.or(() -> Optional.of("all of HAProxy, without 'user haproxy'").filter(all -> !lines.contains("user haproxy")));
		}
		if (!KNOWN.matcher(raw.getPath()).matches()) {
			return Optional.of("possibly anything in " + raw.getPath() + ", which is installed unchecked");
		}
		return raw.getText().lines().map(String::strip).filter(line -> !line.startsWith("#") && !line.startsWith(";"))
				.filter(line -> ACTIVE.matcher(line.toLowerCase(Locale.ROOT).replaceAll("\\s", "")).find()).findFirst();
	}
}
