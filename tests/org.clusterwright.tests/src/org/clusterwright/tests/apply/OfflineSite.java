package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;

/** A signed mirror, and a blank node with the real apt or dnf that knows no repository. */
final class OfflineSite {
	static final String DESIGN = """
			cluster c version 1 {
			stack %s
			domain example.com
			network lan 192.0.2.0/24 on nic eno1 cluster
			fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc  lanplus yes }
			node n1 id 1 { nic eno1  bmc 192.0.2.101  method bmc { call bmc delay 5s } }
			node n2 id 2 { nic eno1  bmc 192.0.2.102  method bmc { call bmc } }
			service web { start ip 192.0.2.50/24 }
			}
			""";
	static final String CACHE = "service cache { packages memcached  start ip 192.0.2.51/24 { start systemd cache } }";
	/** The package step writes to /usr/sbin. */
	private static final String ENTER = "mount -t tmpfs none /usr/sbin && cd ~/n1 || exit\n";
	/** An archive for each stack, because making the keys and signing the packages takes seconds. */
	private static final Map<String, byte[]> MIRRORS = new HashMap<>();

	final PrivateNode node;
	private final Path root;
	private final String stack;

	OfflineSite(Path root, String stack) throws IOException {
		this.root = root;
		this.stack = stack;
		Stream.of("dnf", "rpmbuild", "createrepo_c", "apt-ftparchive", "gpg").forEach(Tool::require);
		node = new PrivateNode(root, SimulatedCluster.design(DESIGN.formatted(stack)));
		node.write("/a.cluster", DESIGN.formatted(stack));
		node.write("/etc/os-release", isEl() ? "PLATFORM_ID=platform:el9\n" : "ID=debian\nVERSION_ID=12\n");
		node.write("/etc/dnf/vars/releasever", "9\n");
		node.write("/etc/dnf/dnf.conf", "[main]\nplugins=0\n");
		node.write("/var/lib/dpkg/status", "");
		node.standIn("ldconfig", "");
		node.standIn("start-stop-daemon", "");
		shell("mkdir -p etc/apt/apt.conf.d etc/apt/preferences.d etc/dnf/aliases.d var/cache/apt/archives/partial "
				+ "var/log/apt var/lib/apt; echo 'DPkg::Path \"\";' > etc/apt/apt.conf; HOME=$PWD rpm --initdb");
	}

	static String changed(String stack, String statements) {
		return DESIGN.formatted(stack).replace("version 1", "version 2").replace("service web",
				statements + "\nservice web");
	}

	boolean isEl() {
		return stack.startsWith("el");
	}

	OfflineSite withMirror() throws IOException {
		if (!MIRRORS.containsKey(stack)) {
			shell("mkdir made; cd made; sh " + Designs.root().resolve("testdata/offline/mirror.sh")
					+ (isEl() ? " rpm " : " deb ") + String.join(" ", node.design().packages())
					+ "; sed -i \"s,$PWD,@ROOT@,g\" sources; tar -cf ../mirror.tar ./*; cd ..; rm -r made");
			MIRRORS.put(stack, Files.readAllBytes(root.resolve("mirror.tar")));
		}
		Files.write(root.resolve("mirror.tar"), MIRRORS.get(stack));
		shell("tar -xf mirror.tar; rm mirror.tar; sed -i \"s,@ROOT@,$PWD,g\" sources");
		return this;
	}

	/** On the connected machine. */
	String shell(String script) {
		return Tool.run(root, "sh", "-ec", script).assertOk().output();
	}

	/** A word that begins with "./" is a path in the site's folder. */
	Cli cli(String words) {
		return Cli.run(Stream.of(words.split(" ")).map(word -> word.startsWith("./") ? root + word.substring(1) : word)
				.toArray(String[]::new));
	}

	/** Exports, and unpacks the first node's bundle where any earlier one is. */
	Cli carry(String words) {
		Cli export = cli("export " + words + " --node n1 -o ./out").assertExit(0);
		shell("tar --no-same-owner -xzf out/n1.tar.gz; rm -r out");
		return export;
	}

	String run(String script) throws IOException {
		return node.run(ENTER + script).assertOk().output();
	}

	/** It must end with that exit code, say all those words, and leave the node as it was. */
	String assertOnlySays(int exit, String script, String... words) throws IOException {
		String before = state();
		Tool.Result result = node.run(ENTER + script);
		assertEquals(exit, result.exit(), result.output());
		for (String word : words) {
			assertTrue(result.output().contains(word), word + " is not in:\n" + result.output());
		}
		assertEquals(before, state());
		return result.output();
	}

	List<String> installed() throws IOException {
		return run(isEl() ? "rpm -qa --qf '%{NAME}\\n'" : "dpkg-query -W -f '${Package}\\n'").lines().toList();
	}

	private String state() throws IOException {
		return installed() + shell("find etc var -type f -printf '%p %s %T@\\n' | sort");
	}
}
