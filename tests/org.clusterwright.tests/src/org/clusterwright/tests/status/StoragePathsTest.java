package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.status.Answer;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Probe;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Multipath hides the loss of a path from everything above it, so status has to tell. */
class StoragePathsTest {
	private static final String HEALTHY = """
			iscsi-portal iqn.2003-01.com.example:array 10.10.0.100 3260
			iscsi-portal iqn.2003-01.com.example:array 10.11.0.100 3260
			iscsi-session iqn.2003-01.com.example:array 10.10.0.100 3260
			iscsi-session iqn.2003-01.com.example:array 10.11.0.100 3260
			disk-paths data 2 2
			""";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			data 2 2              | data 2 2 | ''
			iscsi-session .*11.0.* | ''       | node2 has no iSCSI session with 10.11.0.100:3260
			data 2 2              | data 1 2 | node2 has lost a path to /dev/mapper/data
			data 2 2              | data 1 1 | node2 has lost a path to /dev/mapper/data
			data 2 2              | data 0 2 | node2 has no working path to /dev/mapper/data
			""")
	void whatANodeHasLostIsNamed(String pattern, String replacement, String expected) {
		RecordedMachines machines = new RecordedMachines("move", "end", "node1", "node2");
		machines.answers.get("node1").put(Probe.SYSTEM, new Answer(0, HEALTHY));
		machines.answers.get("node2").put(Probe.SYSTEM, new Answer(0, HEALTHY.replaceAll(pattern, replacement)));
		Set<Concern> concerns = Set.of(Concern.SESSION_LOST, Concern.PATH_LOST, Concern.DISK_UNREACHED);
		assertEquals(expected, machines.status().judgements().stream()
				.filter(found -> concerns.contains(found.concern())).map(found -> found.says())
				.collect(Collectors.joining("; ")));
	}
}
