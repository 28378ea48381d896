package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.clusterwright.core.probes.PasswordScripts;
import org.clusterwright.status.Answer;
import org.clusterwright.status.FailoverOutlook;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;

/** Runs the probe's own shell code on a CIB in a file. Only node1's death is simulated. */
public final class ProbedCib {
	private static final String FUNCTIONS = PasswordScripts.shell() + Designs
			.read("bundles/org.clusterwright.status/src/org/clusterwright/status/probe.sh")
			.replaceAll("(?m)^(every \\d.*|drbd_events \\|.*|.*kill 0.*|wait)$", "");
	/** For the programs that would ask a running cluster. The others read CIB_file. */
	private static final Map<String, String> STAND_INS = Map.of("crm_node", "echo node1.example.com",
			"corosync-cmapctl", "exit 1", "journalctl", "");

	private ProbedCib() {
	}

	public static Answer probe(Path directory, String function) throws IOException {
		for (Map.Entry<String, String> program : STAND_INS.entrySet()) {
			Path file = Files.writeString(directory.resolve(program.getKey()), "#!/bin/sh\n" + program.getValue());
			assertTrue(file.toFile().setExecutable(true));
		}
		Tool.Result result = Tool.run(directory, Map.of("CIB_file", directory.resolve("cib.xml").toString(), "TMPDIR",
				directory.toString()), "", "sh", "-c", "PATH=$PWD:$PATH\n" + FUNCTIONS + function);
		return new Answer(result.exit(), result.output());
	}

	/** What the probe sends of a report, given the CIB that has the passwords. */
	public static String withoutPasswords(Path directory, String cib, String report) throws IOException {
		Files.writeString(directory.resolve("input"), cib + "\n==\n" + report);
		return probe(directory, "without_passwords < input").text();
	}

	static void answer(Path directory, String cib, RecordedMachines machines) throws IOException {
		Files.writeString(directory.resolve("cib.xml"), cib);
		Answer services = probe(directory, "services");
		for (Map<Probe, Answer> said : machines.answers.values()) {
			said.put(Probe.SERVICES, services);
			said.put(Probe.MEMBERS, new Answer(0, Designs.read("testdata/status/practice-quorum.txt")));
		}
		machines.answers.get("node1").put(Probe.FAILOVER, probe(directory, "failover"));
	}

	public static FailoverOutlook outlook(Path directory, String cib, PlannedCluster design) throws IOException {
		RecordedMachines machines = new RecordedMachines("switch", "end", "node1", "node2");
		answer(directory, cib, machines);
		return machines.status(design).failover();
	}
}
