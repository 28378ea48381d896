package org.clusterwright.tests.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterwright.formats.setup.SoftwareSteps;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.FlatJava;
import org.clusterwright.tests.Golden;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of releng/machines that need no machine, and what it has found in the first steps of a build. */
@StartsPrograms
class MachinesTest {
	private static final Path RACK = Designs.root().resolve("releng/rack");
	private static final String NFS = "testdata/machines/nfs.cluster";

	@TempDir
	Path directory;

	@Test
	void checkerCanFail() {
		Tool.require("python3");
		String output = Tool.run(RACK, "python3", "-B", "-m", "unittest").assertOk().output();
		assertFalse(output.contains("Ran 0 tests"), output);
	}

	@Test
	void buildTypesTheRunbookWithoutWhatItDoesNotNeed() {
		Tool.require("python3");
		Map<String, String> java = Map.of("JAVA_HOME", System.getProperty("java.home"), "CLASSPATH",
				FlatJava.classPath());
		List<String> typed = Tool.run(Designs.root(), java, "", "python3", "-B", RACK + "/main.py", NFS, "--list")
				.assertOk().output().lines().map(line -> line.split("\t", 2)[1]).toList();
		List<String> milestones = List.of("node1,node2\tpcs cluster destroy",
				"node1,node2\tsh steps/10-services.sh && update-initramfs -u && reboot",
				"node1\tsh steps/12-key-files.sh", "node1\tpcs resource ban files node1.example.com --wait",
				"node1\tpcs resource move-with-constraint files node1.example.com --wait",
				"node1\tpcs resource clear files");
		assertEquals(milestones, typed.stream().filter(milestones::contains).toList());
		assertEquals(List.of(), typed.stream()
				.filter(line -> line.matches(".*\t(editor |dd |journalctl -f|pcs cluster stop).*|.*\\.deb")).toList());
	}

	@Test
	void stockDesignIsWhatTheReadmesCommandWrites() throws IOException {
		String command = "new nfs --stack debian13 -o files.cluster";
		assertTrue(Designs.read("README.md").contains(command));
		List<String> words = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-cp",
				FlatJava.classPath(), "org.clusterwright.core.cli.Main"));
		words.addAll(List.of((command + " size=512MiB").split(" ")));
		List<String> nics = List.of("lan1", "lan2", "cluster1", "cluster2", "storage1", "storage2");
		for (String node : List.of("1", "2")) {
			nics.forEach(nic ->
					words.add("nic." + nic + "." + node + ".mac=00:00:5E:00:53:" + node + nics.indexOf(nic)));
		}
		Tool.run(directory, words.toArray(String[]::new)).assertOk();
		assertEquals(Designs.read("testdata/machines/files.cluster"),
				Files.readString(directory.resolve("files.cluster")));
	}

	@ParameterizedTest
	@CsvSource({ "DEBIAN13, pacemaker, true", "DEBIAN13, chrony, false", "DEBIAN12, pacemaker, false" })
	void pacemakerDoesNotBringEveryFenceAgent(Distribution distribution, String missing, boolean isFirst) {
		String command = SoftwareSteps.installUnattended(distribution, List.of(missing, "virtinst")).getLast();
		assertEquals(isFirst, command.contains("--no-install-recommends " + missing + " libxml2-utils"), command);
		assertTrue(command.contains(" install " + missing + " virtinst"), command);
	}

	/** Debian's installer sets only the first part of the name, and the full one comes with the reboot. */
	@ParameterizedTest
	@CsvSource({ "node1.example.com, 0", "node1, 0", "node2, 1", "node1.example.org, 1" })
	void bootServicesAreSetBeforeTheNodeHasItsFullName(String hostName, int exit) throws IOException {
		EffectiveCluster cluster = Designs.effective(Designs.read(NFS));
		String step = Golden.generate(cluster, NativeFormats.of(cluster.stack()))
				.get("node1/.clusterwright/steps/10-services.sh");
		Files.writeString(directory.resolve("step.sh"), step);
		Tool.Result result = Tool.run(directory, "sh", "-c",
				"uname() { echo " + hostName + "; }; id() { echo 0; }; systemctl() { :; }; . ./step.sh");
		assertEquals(exit, result.exit(), result.output());
		assertTrue(result.output().contains(exit == 0 ? "nftables: enabled" : "nothing was changed"), result.output());
	}
}
