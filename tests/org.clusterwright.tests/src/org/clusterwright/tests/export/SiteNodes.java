package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.clusterwright.apply.offline.OfflinePlanner;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.core.bundle.export.BundleRequest;
import org.clusterwright.core.bundle.export.NextScript;
import org.clusterwright.core.bundle.export.SecretSeal;
import org.clusterwright.core.bundle.export.SiteFolder;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.junit.jupiter.api.Assumptions;

/**
 * Nodes with an /etc, /var, /root, host name and boot ID of their own, and no network. Their bundles are in $HOME/out.
 */
final class SiteNodes {
	static final String YES = "yes\n".repeat(20);
	private static final String NODE = "node %s id %2$s { nic eno1  bmc 192.0.2.10%2$s  method bmc { call bmc } }\n";
	private static final String ENTER = """
			for top in etc var root; do mount --bind "$HOME/$1/$top" "/$top" || exit; done
			mount --bind "$HOME/$1/boot" /proc/sys/kernel/random/boot_id && hostname "$1" || exit
			PATH=$HOME/bin:$PATH setsid -w sh -c "$2"
			""";
	private static final String PROGRAM = """
			#!/bin/sh
			[ "$1" != unseal ] || exec gpg -q --batch --no-autostart --passphrase-file "$4" -d "$2"
			echo "$*" >> ~/log
			while [ $# -gt 1 ]; do
				case $1 in --secrets) cat "$2" ;; -F) cat "${2%/*}/known_hosts" ;; esac >> ~/log
				shift
			done
			exit "$(cat ~/exit)"
			""";

	final List<String> names;
	private final Path root;
	private final String statements;

	SiteNodes(Path root, int count) throws IOException {
		this(root, count, "");
	}

	/** @param statements for each exported design */
	SiteNodes(Path root, int count, String statements) throws IOException {
		this.root = root;
		this.statements = statements;
		names = IntStream.rangeClosed(1, count).mapToObj(number -> "n" + number).toList();
		Tool.require("unshare");
		Assumptions.assumeTrue(Tool.run(root, "unshare", "-rmnu", "true").exit() == 0, "needs user namespaces");
		shell("mkdir bin; cp \"$(command -v awk)\" bin; touch log");
		for (String name : names) {
			addMachine(name);
		}
		standIn("dpkg-query", "printf installed");
		// Flushing this machine's disks takes long, and no test here cuts the power.
		standIn("sync", "");
		for (String program : List.of("nft", "ifquery", "corosync", "systemctl", "reboot", "cibadmin")) {
			standIn(program, "");
		}
	}

	void addMachine(String name) throws IOException {
		shell("mkdir -p %1$s/etc %1$s/root %1$s/var/tmp; cp /etc/passwd /etc/group %1$s/etc; ".formatted(name)
				+ "printf 'ID=debian\\nVERSION_ID=12\\n' > " + name + "/etc/os-release");
		reboot(name);
	}

	String design(int version, String more) {
		return "cluster c version " + version + " {\nstack debian12\nnetwork lan 192.0.2.0/24 on nic eno1 cluster\n"
				+ "fence-device bmc per node agent fence_ipmilan { username admin  password x1  lanplus yes }\n"
				+ names.stream().map(name -> NODE.formatted(name, name.substring(1))).collect(Collectors.joining())
				+ more + "\n}\n";
	}

	/** Exports bundles whose build has these steps. */
	void exportBuild(List<SiteStep> steps) throws IOException {
		BundleRequest request = request(1);
		Exports.write(request);
		EffectiveCluster cluster = Stacks.effective(request.design().root().orElseThrow());
		NextScript script = new NextScript();
		script.addBuild(steps,
				new PackingText(cluster, Shipment.empty(cluster, new PackingList(List.of())), BundleFormat.DIRECTORY));
		for (String name : names) {
			BundleEntry list = script.entries(name).getLast();
			Files.write(Path.of(bundle(name), list.path()), ((BundleEntry.Content.Bytes) list.content()).bytes());
			shell("sed -i 's|.*  next/build$|" + list.sha256() + "  next/build|' " + bundle(name) + "/SHA256SUMS");
		}
	}

	/** Puts a program on the PATH that is like that of {@link #exportChange}. */
	void installProgram() throws IOException {
		shell("echo 0 > exit");
		standIn("clusterwright", PROGRAM);
	}

	/**
	 * Exports a change with a program that only logs its arguments, secrets and known hosts, and exits with the code in
	 * $HOME/exit. The nodes get the files of the earlier design.
	 *
	 * @param how "sealed", or empty
	 */
	void exportChange(String how) throws IOException {
		shell("mkdir -p home/bin home/cli home/cache home/runtime/bin; echo 0 > exit; cd home; echo '#!/bin/sh' > "
				+ "runtime/bin/java; touch LICENSE cli/clusterwright.jar cli/openpgp.jar cli/java.sh");
		Files.writeString(root.resolve("home/bin/clusterwright"), PROGRAM);
		BundleRequest later = request(2);
		if (!how.isEmpty()) {
			later = Exports.sealed(later, SecretSeal.of(_ -> Optional.of("s3cret"), "open sesame"));
		}
		BundledChange change = OfflinePlanner.procedure(Designs.LANGUAGE, request(1).design(), later.design())
				.change();
		assertInstanceOf(BundleExport.Result.Written.class, BundleExport.write(
				later.with(SiteFolder.withProgram(Map.of("CLUSTERWRIGHT_HOME", root + "/home"))), Optional.of(change),
				new NullProgressMonitor()).result());
		for (String name : names) {
			run(name, "sh " + bundle(name) + "/back/install.sh --yes", "").assertOk();
		}
	}

	/** Runs the script on the medium. */
	Tool.Result start(String node, String arguments, String input) {
		return run(node, "sh " + root + "/out/c-site/next.sh " + arguments, input);
	}

	BundleRequest request(int version) {
		return Exports.request(design(version, statements).replace("password x1", "password secret bmc"),
				NativeFormats.of(Stacks.named(StackName.DEBIAN12)), root.resolve("out"), BundleFormat.DIRECTORY);
	}

	String bundle(String node) {
		return root + "/out/" + node;
	}

	String shell(String script) {
		return Tool.run(root, "sh", "-ec", script).assertOk().output();
	}

	void standIn(String program, String script) throws IOException {
		Path file = Files.writeString(root.resolve("bin/" + program), "#!/bin/sh\n" + script + "\n");
		assertTrue(file.toFile().setExecutable(true));
	}

	void reboot(String node) throws IOException {
		Files.writeString(root.resolve(node + "/boot"), UUID.randomUUID() + "\n");
	}

	Tool.Result run(String node, String command, String input) {
		return Tool.run(root, Map.of("HOME", root.toString()), input, "unshare", "-rmnu", "sh", "-c", ENTER, "sh", node,
				command);
	}

	Tool.Result next(String node, String arguments, String input) {
		return run(node, "sh " + bundle(node) + "/next.sh " + arguments, input);
	}

	/** Runs the script until it has done all its own steps. After a kill or a reboot, it types the same again. */
	Tool.Result install(String node) throws IOException {
		for (int runs = 0; runs < 50; runs++) {
			Tool.Result result = next(node, "", YES);
			if (result.output().contains("reboots now")) {
				reboot(node);
			} else if (!result.output().contains("killed here")) {
				return result;
			}
		}
		throw new AssertionError("it does not end");
	}

	/** The lines that steps have added to $HOME/log. */
	List<String> log() throws IOException {
		return Files.readAllLines(root.resolve("log"));
	}

	/** It must end with that exit code, say those words, and leave all nodes as they were. */
	void assertOnlySays(int exit, String node, String command, String words) {
		String listing = "find log n? -type f ! -name lock -exec cksum {} + | sort";
		String before = shell(listing);
		Tool.Result result = run(node, command, "");
		assertEquals(exit, result.exit(), result.output());
		assertTrue(result.output().replaceAll("\\s+", " ").contains(words), result.output());
		assertEquals(before, shell(listing));
	}
}
