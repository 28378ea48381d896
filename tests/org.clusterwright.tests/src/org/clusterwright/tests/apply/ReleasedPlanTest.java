package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.SavedPlan;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.FlatJava;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The plan files and journals that the releases wrote still apply, and leave each password where it is. */
@StartsPrograms
class ReleasedPlanTest {
	private static final List<String> NODES = List.of("one", "two");

	@TempDir
	Path directory;
	private CmanHosts hosts;
	private Path released;
	private Path design;

	private void unpack(String release) throws IOException, InterruptedException {
		released = Designs.root().resolve("testdata/released").resolve(release);
		hosts = new CmanHosts(directory, "one", "two");
		NODES.forEach(node -> hosts.run(node,
				"tar -C / -xpzf " + ShellQuote.single(released.resolve(node + ".tar.gz").toString())));
		Files.writeString(hosts.version(), "2");
		design = Files.copy(released.resolve("shop.cluster"), directory.resolve("shop.cluster"));
	}

	@AfterEach
	void stop() {
		if (hosts != null) {
			hosts.close();
		}
	}

	private Cli run(String command, Path file, String... more) {
		return Cli.run(Stream.concat(Stream.of(command, file.toString(), "-F", hosts.config().toString()),
				Stream.of(more)).toArray(String[]::new)).assertExit(0);
	}

	private void assertConfigured(String address) {
		for (String node : NODES) {
			String text = hosts.run(node, "cat /etc/cluster/cluster.conf");
			assertTrue(text.contains(address), text);
			assertEquals(2, text.lines().filter(line -> line.matches("(?=.*name=\"(\\w+)\").*passwd=\"of.\\1\".*"))
					.count(), text);
		}
	}

	/** Under OSGi only the bundles' wiring is in question, and one plan shows that. */
	static Stream<Arguments> plans() {
		Stream<Arguments> first = Stream.of(Arguments.of("14ae6c67", "shop.cluster"));
		return FlatJava.isUnderOsgi() ? first : Stream.concat(first,
				Stream.of("14ae6c67", "33ea0c2b", "c6a8d753", "47131e58", "b2178f8e", "8c23595f")
						.map(release -> Arguments.of(release, "gone.cluster")));
	}

	@ParameterizedTest
	@MethodSource("plans")
	void thePlanAppliesWithOrWithoutItsDesignFile(String release, String name) throws Exception {
		unpack(release);
		Path saved = released.resolve("shop.plan");
		String text = edited(Files.readString(saved), SavedPlan.read(saved).orElseThrow().designFile(),
				directory.resolve(name).toString());
		run("apply", Files.writeString(directory.resolve("plan"), text), "--yes");
		assertConfigured("192.168.10.51");
	}

	@Test
	void oldAndNewEntriesAreRolledBackTo() throws IOException, InterruptedException {
		assumeFalse(FlatJava.isUnderOsgi(), "it also runs on the flat class path");
		unpack("14ae6c67");
		run("history", design, "--design", "1").assertSays("secret literal-password-2");
		run("rollback", design, "--to", "1", "--yes");
		assertConfigured("192.168.10.50");

		String text = edited(Files.readString(design), "service web",
				"raw /etc/app.conf at file \"port=1\\npassword=Zq&1\\n\"  service web");
		run("apply", Files.writeString(design, edited(text, "version 3", "version 4")), "--yes");
		String file = hosts.run("one", "cat /etc/app.conf");
		run("apply", Files.writeString(design, edited(text, "version 3", "version 5").replace("port=1", "port=2")),
				"--yes");
		run("rollback", design, "--yes");
		assertConfigured("192.168.10.51");
		assertEquals(file, hosts.run("one", "cat /etc/app.conf"));
		assertEquals("", hosts.run("one", "grep -rl 'Zq&1' /var/lib/clusterwright-apply || :"));
	}
}
