package org.clusterwright.tests.apply;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.remote.Sshd;
import org.junit.jupiter.api.Assumptions;

/**
 * Plain SSH hosts that look like EL6 nodes. Each has a host name, processes and an /etc, /var/lib and /usr/local of its
 * own, and a cman_tool that prints recorded output. Each service runs, unless /etc/cluster/NAME holds another state.
 */
public final class CmanHosts implements AutoCloseable {
	static final String SUDO_PASSWORD = "sudo's pass word";
	private static final String SET_UP = """
			set -e
			hostname "$1"; own=$2; shift 2
			mount -t tmpfs tmpfs "$own"
			for directory in etc var/lib usr/local; do
				top=$own/$directory
				mkdir -p "$top/upper" "$top/work"
				mount -t overlay -o "lowerdir=/$directory,upperdir=$top/upper,workdir=$top/work" overlay "/$directory"
			done
			rm -rf /etc/os-release /etc/drbd.conf /etc/drbd.d /etc/corosync /var/lib/clusterwright*
			# Each survey reads the whole list of packages.
			only=$(sed -n '/^Package: dpkg$/,/^$/p' /var/lib/dpkg/status); echo "$only" > /var/lib/dpkg/status
			mkdir -p /etc/cluster /etc/sysconfig/network-scripts
			echo 'CentOS release 6.10 (Final)' > /etc/redhat-release
			for tool in cman_tool clustat clusvcadm sleep; do install -m 755 "$own/../$tool" /usr/local/bin; done
			install -m 755 "$own/../fence_tool" /usr/local/bin
			cp "$own"/../cman_tool-* "$own/../home/.ssh/id_ed25519.pub" /etc/cluster
			useradd --no-log-init --no-create-home --home-dir / --shell /bin/sh administrator
			chpasswd < "$own/../password"
			echo 'administrator ALL=(ALL) ALL' > /etc/sudoers.d/administrator
			echo "127.0.0.1 $(hostname)" >> /etc/hosts
			exec "$@"
			""";
	/** The running version is one file for all hosts, as it is one value in a cluster. */
	private static final String CMAN_TOOL = """
			#!/bin/sh
			case $* in
			status) sed "s/^Config Version: .*/Config Version: $(cat '%1$s')/" /etc/cluster/cman_tool-status ;;
			nodes) cat /etc/cluster/cman_tool-nodes ;;
			version) echo "6.2.0 config $(cat '%1$s')" ;;
			'version -r -S')
				[ ! -e '%1$s.fails' ] || { echo 'cman_tool: Error loading configuration'; exit 1; }
				[ ! -e /etc/cluster/on-reload ] || sh /etc/cluster/on-reload
				sed -n 's/.*config_version="\\([0-9]*\\)".*/\\1/p' /etc/cluster/cluster.conf > '%1$s' ;;
			*) exit 2 ;;
			esac
			""";
	/** It is one process, since a wait for the cluster calls it hundreds of times. */
	private static final String CLUSTAT = """
			#!/bin/sh
			cd /etc/cluster && [ -r cman_tool-status ] || exit 1
			exec mawk -F '"' 'BEGIN {
				getline host < "/proc/sys/kernel/hostname"
				print "<clustat><quorum quorate=\\"1\\" groupmember=\\"1\\"/><nodes>"
				printf "<node name=\\"%s\\" state=\\"1\\" local=\\"1\\" rgmanager=\\"1\\"/></nodes><groups>", host
				while ((getline < "cluster.conf") > 0) if ($1 ~ /<service name=$/) {
					if ((getline state < $2) < 0) state = "started"
					printf "<group name=\\"service:%s\\" state_str=\\"%s\\" owner=\\"one.example.com\\"/>", $2, state
				}
				print "</groups></clustat>"
			}'
			""";
	private static final String CLUSVCADM = """
			#!/bin/sh
			[ ! -e /etc/cluster/broken ] || exit 1
			case $1 in -e) echo started ;; -d) echo disabled ;; esac > "/etc/cluster/${2#*:}"
			""";
	/** A pause between two looks at clustat takes no time, and moves web on to the next line of its states. */
	private static final String SLEEP = """
			#!/bin/sh
			[ "$1" = 5s ] || exec /bin/sleep "$@"
			[ ! -e /etc/cluster/web ] || exec sed -i '1{$!d}' /etc/cluster/web
			""";

	private final Path directory;
	private final Map<String, Sshd> servers = new LinkedHashMap<>();

	public CmanHosts(Path directory, String... names) throws IOException, InterruptedException {
		this.directory = directory;
		Tool.require("sudo");
		Tool.require("mawk");
		Assumptions.assumeTrue(Tool.run(directory, "unshare", "--mount", "--uts", "true").exit() == 0,
				"this needs root");
		Files.writeString(directory.resolve("cman_tool"), CMAN_TOOL.formatted(version()));
		Files.writeString(directory.resolve("clustat"), CLUSTAT);
		Files.writeString(directory.resolve("clusvcadm"), CLUSVCADM);
		Files.writeString(directory.resolve("sleep"), SLEEP);
		Files.writeString(directory.resolve("fence_tool"), "#!/bin/sh\n[ -r /etc/cluster/cman_tool-status ] && echo '"
				+ Designs.read("testdata/status/1-usual/an-node01/fence_tool") + "'\n");
		Files.writeString(directory.resolve("password"), "administrator:" + SUDO_PASSWORD + "\n");
		for (String file : List.of("cman_tool-status", "cman_tool-nodes")) {
			Files.copy(Designs.root().resolve("testdata/status/1-usual/an-node01").resolve(file),
					directory.resolve(file));
		}
		StringBuilder config = new StringBuilder();
		StringBuilder known = new StringBuilder();
		for (String name : names) {
			Sshd server = Sshd.start(directory, List.of("unshare", "--pid", "--kill-child", "--mount-proc", "--uts",
					"--propagation", "private", "sh", "-c", SET_UP, "-", name + ".example.com",
					Files.createDirectory(directory.resolve(name)).toString()),
					// The default key exchange, which EL6 lacks, would take a third of these tests' time.
					"AuthorizedKeysFile /etc/cluster/id_ed25519.pub", "KexAlgorithms curve25519-sha256");
			servers.put(name, server);
			config.append("Host " + name + " " + name + ".example.com\n Port " + server.port + "\n");
			known.append(Tool.run(directory, "sh", "-c", "ssh-keyscan -T 120 -t ed25519 -p " + server.port
					+ " 127.0.0.1 2> /dev/null")
					.assertOk().output());
		}
		Files.writeString(config(), config + "Host *\n HostName 127.0.0.1\n User root\n IdentityAgent none\n "
				+ Sshd.PATIENT + " IdentityFile " + directory.resolve("home/.ssh/id_ed25519") + "\n UserKnownHostsFile "
				+ Files.writeString(directory.resolve("known_hosts"), known) + "\n");
	}

	public Path config() {
		return directory.resolve("config");
	}

	/** The file with the version that cman runs. */
	public Path version() {
		return directory.resolve("running-version");
	}

	/** Runs a script as root, which must succeed. */
	String run(String host, String script) {
		return Tool.run(directory, Map.of(), script, "ssh", "-F", config().toString(), host, "sh -e").assertOk()
				.output();
	}

	@Override
	public void close() {
		servers.values().forEach(Sshd::closeNamespace);
	}
}
