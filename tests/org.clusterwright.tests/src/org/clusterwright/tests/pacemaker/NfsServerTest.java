package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Golden;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an NFS server needs to be stopped, and to keep its clients' locks. releng/bed machines shows both at work. */
class NfsServerTest {
	private static final String DESIGN = Designs.read("testdata/machines/nfs.cluster");
	private static final String DROP_IN = "all/etc/systemd/system/nfs-server.service.d/cluster-stop.conf";
	private static final Pattern SCOPE = Pattern.compile("name=\"nfs_server_scope\" value=\"([^\"]*)\"");

	private static List<String> scopes(String design) {
		return SCOPE.matcher(Cases.cib(design)).results().map(scope -> scope.group(1)).toList();
	}

	private static Optional<String> dropIn(String design) {
		EffectiveCluster cluster = Designs.effective(design);
		return Optional.ofNullable(Golden.generate(cluster, NativeFormats.of(cluster.stack())).get(DROP_IN));
	}

	@ParameterizedTest
	@ValueSource(strings = { "el9", "debian12", "debian13" })
	void scopeComesFromTheFloatingAddress(String stack) {
		assertEquals(List.of("nfs-192-168-10-50"), scopes(DESIGN.replace("stack debian12", "stack " + stack)));
	}

	@Test
	void scopeOfAnIpv6AddressIsAHostName() {
		assertEquals(List.of("nfs-fd00-1--0"), scopes(DESIGN.replace("ip 192.168.10.50/24", "ip fd00:1::/64")));
	}

	@Test
	void scopeOfTheDesignIsKept() {
		assertEquals(List.of("files"), scopes(DESIGN.replace("nfs-no-notify true", "nfs-server-scope files")));
	}

	@ParameterizedTest
	@ValueSource(strings = { "debian13", "ubuntu2404", "el9", "el10" })
	void everyStackHasTheSameDropIn(String stack) {
		assertEquals(dropIn(DESIGN).orElseThrow(),
				dropIn(DESIGN.replace("stack debian12", "stack " + stack)).orElseThrow());
	}

	@Test
	void otherServicesNeedNoDropIn() {
		assertFalse(dropIn(Designs.read("examples/postgresql.cluster")).isPresent());
	}

	@Test
	@StartsPrograms
	void stopEndsWhateverUsesTheStateDirectory(@TempDir Path directory) throws IOException {
		runOnServer(directory, "stop", """
				start slow 'exec 3> /var/lib/nfs/db; trap "sleep 0.3; : > ended; exit" TERM'
				start stubborn 'cd /var/lib/nfs; trap "" TERM'
				start neighbor 'exec 3> /var/lib/nfs-export; trap ": > hit" TERM'
				if umount /var/lib/nfs; then exit 1; fi
				sh stop
				umount /var/lib/nfs
				sh stop
				""");
		assertTrue(Files.exists(directory.resolve("ended")));
		assertFalse(Files.exists(directory.resolve("hit")));
	}

	/** A package update restarts the unit, and systemd would not start the daemons again. */
	@Test
	@StartsPrograms
	void restartEndsNothing(@TempDir Path directory) throws IOException {
		runOnServer(directory, "restart", """
				start daemon 'exec 3> /var/lib/nfs/db; trap ": > hit" TERM'
				sh stop
				""");
		assertFalse(Files.exists(directory.resolve("hit")));
	}

	/** The script has mounts and processes of its own. The file "stop" holds the drop-in's command. */
	private static void runOnServer(Path directory, String job, String script) throws IOException {
		Tool.require("unshare");
		Assumptions.assumeTrue(Tool.run(directory, "unshare", "-m", "true").exit() == 0, "only root can mount");
		Files.writeString(directory.resolve("stop"),
				dropIn(DESIGN).orElseThrow().split("ExecStopPost=")[1].replace("\\\n", " ").replace("$$", "$"));
		Files.writeString(directory.resolve("systemctl"), "#!/bin/sh\necho 7 nfs-server.service " + job + " running\n")
				.toFile().setExecutable(true);
		Tool.run(directory, "unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "sh", "-ec", """
				export PATH="$PWD:$PATH" TOP="$PWD"
				mount -t tmpfs none /var/lib
				mkdir /var/lib/nfs /var/lib/shared
				mount --bind /var/lib/shared /var/lib/nfs
				start() {
					sh -c "$2"'; : > "$TOP/$0"; while :; do sleep 0.1; done' "$1" &
					until [ -e "$1" ]; do sleep 0.1; done
				}
				""" + script).assertOk();
	}
}
