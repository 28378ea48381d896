package org.clusterwright.tests.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterwright.tests.Samples;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A moment of what {@code releng/bench/fuzz} does for as long as one likes, always with the same designs. */
class FuzzerTest {
	private static final List<String> SMALL = List.of("""
			cluster c version 1 {
			    domain example.com
			    network bcn 10.20.0.0/16 on nic eth0 cluster replication // one network
			    switch switch1
			    pdu pdu1 address 10.20.2.1 via switch1 port 24
			    fence-device ipmi per node agent fence_ipmilan { login root  passwd secret ipmi }
			    /* both alike */
			    node a { bmc 10.20.1.1 via switch1 port 1  nic eth0 mac 00:00:5E:00:53:01  method ipmi { call ipmi delay 15s } }
			    node b { bmc 10.20.1.2 via switch1 port 2  nic eth0 mac 00:00:5E:00:53:02  method ipmi { call ipmi } }
			}
			""");

	@Test
	void designsBreakNoLaw() {
		AtomicInteger left = new AtomicInteger(40);
		assertEquals(Map.of(), new Fuzzer(new Product(), SMALL).run(1, 0, () -> left.getAndDecrement() > 0, f -> { }));
	}

	/** {@code from} is a seed that is not long before one that finds the fault, to save time. */
	@ParameterizedTest
	@CsvSource({ "end-of-text, 134, a design without its end is wrong", "long-port, 179, ArrayIndexOutOfBoundsException", "second-pass, 1, formatting twice is formatting once" })
	void aPlantedFaultIsFound(String fault, int from, String law) {
		Fuzzer fuzzer = new Fuzzer(Product.planted(fault), SMALL);
		boolean found = false;
		for (int seed = from; !found && seed < from + 400; seed++) {
			AtomicInteger one = new AtomicInteger(1);
			found = fuzzer.run(seed, 0, () -> one.getAndDecrement() > 0, f -> { }).keySet().stream().anyMatch(l -> l.startsWith(law));
		}
		assertTrue(found, fault);
	}

	@Test
	void mutatedNativeFilesAreReadAndImported() throws IOException {
		ImportFuzzer fuzzer = new ImportFuzzer(1, List.of()).withDenserOddWords(Sweep.size(5, 1));
		assertEquals(Set.of(), fuzzer.run(Sweep.size(400, 1_000)).keySet());
	}

	@Test
	void mutatedThirdPartyFilesAreReadAndImported() throws IOException {
		List<Path> folders = ImportFuzzer.SAMPLE_FOLDERS.stream().map(Samples::require).toList();
		ImportFuzzer fuzzer = new ImportFuzzer(1, folders).withDenserOddWords(Sweep.size(5, 1));
		assertEquals(Set.of(), fuzzer.run(Sweep.size(400, 3_000)).keySet());
	}
}
