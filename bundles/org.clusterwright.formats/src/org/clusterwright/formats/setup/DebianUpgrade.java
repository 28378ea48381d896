package org.clusterwright.formats.setup;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.catalog.StackName;

/**
 * The commands that take a node from Debian 12 to 13, by chapters 4 and 5 of the release notes. Each is one line, and
 * all can be run again after an interruption.
 *
 * @param packages those that the node must have afterward
 */
public record DebianUpgrade(Collection<String> packages) {
	/** The directory in which {@link #download} leaves apt's simulation, as the file "plan". */
	public static final String TRIAL = "/var/cache/apt/trixie";
	private static final String APT = SoftwareSteps.UNATTENDED_APT;
	/** The test needs the directory, which exists only while ssh.service runs. */
	private static final String SSHD_TEST = "mkdir -p /run/sshd && /usr/sbin/sshd -t";
	/** Only the old server reads the old data. A package that is named is never removed to solve a conflict. */
	private static final String OLD_SERVERS = "$(dpkg-query -W -f '${db:Status-Want} ${Package}\\n' | "
			+ "awk '$1 == \"install\" && $2 ~ /^postgresql-(.*-)?[0-9]+(-|$)/ { print $2 }')";
	/** The new systemd and the new i40e driver can give a NIC another name. */
	private static final String KEEP_NIC_NAMES = "for nic in /sys/class/net/en*; do "
			+ "udevadm info \"$nic\" 2> /dev/null | grep -q 'ID_NET_LINK_FILE=.*/99-default.link' || continue; "
			+ "mac=$(ip -o link show \"${nic##*/}\" | sed -E 's/.*(ether|permaddr) ([0-9a-f:]+).*/\\2/'); "
			+ "[ ! -e \"$nic/device\" ] || printf '[Match]\\nPermanentMACAddress=%s\\n\\n[Link]\\nName=%s\\n' \"$mac\" "
			+ "\"${nic##*/}\" > \"/etc/systemd/network/70-keep-${nic##*/}.link\"; done";
	/**
	 * No service may start beside Pacemaker. But the old sshd takes no logins once the new one is installed, so that
	 * restarts if it would come up.
	 */
	private static final String ONLY_SSH_RESTARTS = "[ -e " + SoftwareSteps.POLICY + " ] || { printf '#!/bin/sh\\n"
			+ "# trixie\\ncase \"$*\" in *ssh*) " + SSHD_TEST + " && exit 0 ;; esac\\nexit 101\\n' > "
			+ SoftwareSteps.POLICY + " && chmod 755 " + SoftwareSteps.POLICY + "; }";
	/**
	 * Fails if the plan removes a package that was installed by hand. A library that only gets "t64" into its name, for
	 * 64-bit time, is not lost.
	 */
	private static final String NOTHING_IS_LOST = "apt-mark showmanual > " + TRIAL + "/wanted && awk '"
			+ "FILENAME ~ /wanted$/ { wanted[$1]; next } /^Inst / { sub(/t64/, \"\", $2); stays[$2] } "
			+ "/^(Remv|Purg) / && ($2 in wanted) && $2 != \"fence-agents\" { goes[$2] } "
			+ "END { for (name in goes) if (!(name in stays)) lost = lost \" \" name; if (lost) { "
			+ "print \"the upgrade would remove\" lost \". If they may go, run apt-mark auto on them\"; exit 1 } }' "
			+ TRIAL + "/wanted " + TRIAL + "/plan";
	/** The new tzdata renames the system's zone, such as US/Eastern, which would then differ from the design's. */
	private static final String OLD_ZONE = "/etc/localtime.bookworm";

	/** Whether a cluster can go from one stack to the other in place. */
	public static boolean leads(String from, String to) {
		return from.equals(StackName.DEBIAN12.toString()) && endsAt(to);
	}

	public static boolean endsAt(String stack) {
		return stack.equals(StackName.DEBIAN13.toString());
	}

	/** Fails if the agent no longer runs. It changes nothing. */
	public static String agentTest(String agent) {
		return "crm_resource --show-metadata " + ShellWords.quote(agent) + " > /dev/null";
	}

	/** Fetches the packages, and fails if one that was installed by hand would go. The node's sources stay. */
	public List<String> download() {
		String options = " -o Dir::Etc::SourceList=" + TRIAL + "/sources.list -o Dir::Etc::SourceParts=" + TRIAL
				+ "/sources.list.d -o Dir::State::Lists=" + TRIAL + "/lists";
		return List.of("rm -rf " + TRIAL + " && mkdir -p " + TRIAL + "/lists/partial && cp -rL /etc/apt/sources.list* "
				+ TRIAL, switchSources(TRIAL), APT + options + " --error-on=any update",
				simulate(options),
				"grep -q '^Inst base-files .*(13' " + TRIAL + "/plan || { echo 'the sources do not offer Debian 13'; "
						+ "false; }",
				// On one line, so that it also stops when a person pastes the commands.
				NOTHING_IS_LOST + " && " + APT + options + " -q --download-only " + fullUpgrade() + " && rm -rf "
						+ TRIAL + "/lists");
	}

	/** For a node on which the cluster is stopped. */
	public List<String> upgrade() {
		return List.of(KEEP_NIC_NAMES,
				"[ -L " + OLD_ZONE + " ] || [ ! -L /etc/localtime ] || cp -P /etc/localtime " + OLD_ZONE,
				"echo 'postgresql postgresql/auto_upgrade boolean false' | debconf-set-selections",
				"apt-mark manual pacemaker " + OLD_SERVERS, switchSources("/etc/apt"),
				SoftwareSteps.APT_UPDATE.replace(" update ", " --error-on=any update "), SoftwareSteps.LOGIN_LOCALE,
				ONLY_SSH_RESTARTS, "DEBIAN_FRONTEND=noninteractive dpkg --force-confold --configure -a || :",
				APT + " --fix-broken install", APT + " upgrade",
				// apt may decide otherwise than at the download.
				"mkdir -p " + TRIAL, simulate(""), NOTHING_IS_LOST + " && " + APT + " " + fullUpgrade(),
				"[ ! -e " + OLD_ZONE + " ] || cp -P --remove-destination " + OLD_ZONE + " /etc/localtime",
				"rm -rf " + TRIAL + " " + OLD_ZONE,
				"! grep -qsx '# trixie' " + SoftwareSteps.POLICY + " || rm " + SoftwareSteps.POLICY,
				"systemctl daemon-reload && " + SSHD_TEST + " && systemctl try-restart ssh.service");
	}

	private String simulate(String options) {
		return APT + options + " --simulate " + fullUpgrade() + " > " + TRIAL + "/plan || { tail -n 20 " + TRIAL
				+ "/plan; false; }";
	}

	/**
	 * On Debian 13, fence-agents pulls in some 500 packages, so it gives way to the packages of single agents. Zones
	 * such as US/Eastern move to tzdata-legacy, and any server's settings or data may name one.
	 */
	private String fullUpgrade() {
		return "dist-upgrade " + packages.stream().map(ShellWords::quote).collect(Collectors.joining(" ")) + " "
				+ "tzdata-legacy " + OLD_SERVERS + (packages.contains("fence-agents") ? "" : " fence-agents-");
	}

	private static String switchSources(String directory) {
		return "find " + directory + "/sources.list* \\( -name '*.list' -o -name '*.sources' \\) -exec sed -Ei "
				+ "--follow-symlinks '/^#/! s/([[:space:]])bookworm/\\1trixie/g' {} +";
	}
}
