package org.clusterwright.tests.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.formats.setup.PackageStep;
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

/** The parts of releng/bed machines that need no machine, and what it has found in the first steps of a build. */
@StartsPrograms
class MachinesTest {
	private static final Path RACK = Designs.root().resolve("releng/beds/machines/rack");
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
	void matrixRepeatsOnlyWhatHasNotPassed() {
		Tool.run(directory, "sh", "-ec", """
				mkdir -p releng/beds/machines testdata/machines; cp "$0/../machines-matrix" releng/beds/machines
				printf 'one move hang --stock\\ntwo move\\n' > testdata/machines/matrix.txt
				cat > releng/beds/machines/machines << 'END'
				#!/bin/sh
				design=${1##*/} out=$4; shift 4; echo "ran $design $*"
				mkdir -p "$out/$1"; echo '"verdict": "passed"' > "$out/$1/result.json"; exit 1
				END
				chmod +x releng/beds/machines/machines
				""", RACK.toString()).assertOk();
		String matrix = "releng/beds/machines/machines-matrix";
		Tool.Result first = Tool.run(directory, "sh", matrix);
		assertEquals(1, first.exit());
		assertTrue(first.output().contains("one hang: NOT PASSED\ntwo move: passed"), first.output());
		assertEquals(List.of("ran one.cluster hang --stock"), Tool.run(directory, "sh", matrix)
				.assertOk().output().lines().filter(line -> line.startsWith("ran ")).toList());
	}

	@Test
	void stockDesignIsWhatTheReadmesCommandWrites() {
		assertTrue(Designs.read("README.md").contains("new nfs --stack debian13 -o files.cluster"));
		assertTrue(TemplateDesignsTest.designs().anyMatch("files template=nfs stack=debian13 size=512MiB"::equals));
	}

	@ParameterizedTest
	@CsvSource({ "DEBIAN13, pacemaker, true", "DEBIAN13, chrony, false", "DEBIAN12, pacemaker, false" })
	void pacemakerDoesNotBringEveryFenceAgent(Distribution distribution, String missing, boolean isFirst) {
		String functions = PackageStep.functions(distribution).replace("/usr/sbin/", directory + "/");
		String command = Tool.run(directory, "sh", "-c", functions + "apt_install() { echo apt install \"$@\"; }\n"
				+ "install_packages " + missing + " virtinst").assertOk().output();
		assertEquals(isFirst, command.contains("--no-install-recommends pacemaker pcs crmsh libxml2-utils"), command);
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
