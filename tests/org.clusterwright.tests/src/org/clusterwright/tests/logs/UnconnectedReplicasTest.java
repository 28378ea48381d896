package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.status.incidents.EvidenceSet;
import org.clusterwright.status.logs.EventRules;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last stated connection of each DRBD resource counts, also if the logs begin after its loss. */
class UnconnectedReplicasTest {
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			drbd a n2: conn( Unconnected -> Connecting )                | a (Connecting, peer n2)
			drbd a: conn( Unconnected -> WFConnection )                 | a (WFConnection)
			block drbd1: conn( Unconnected -> WFConnection )            | drbd1 (WFConnection)
			drbd a n2: conn( Unconnected -> Connecting )~drbd a n2: conn( Connecting -> Connected ) | ''
			drbd a n2: conn( Unconnected -> Connecting )~drbd a n3: conn( Connecting -> Connected ) \
			| a (Connecting, peer n2)
			drbd a n2: conn( Unconnected -> Connecting )~drbd b n2: conn( Connected -> NetworkFailure ) \
			| a (Connecting, peer n2) and b (NetworkFailure, peer n2)
			""")
	void eachIsNamed(String messages, String named) throws IOException {
		List<String> log = new ArrayList<>();
		for (String message : messages.split("~")) {
			log.add("2027-01-03T10:00:0" + log.size() + "+00:00 n1 kernel: " + message);
		}
		log.add("2027-01-03T10:20:00+00:00 n1 systemd[1]: Started session-12.scope.");
		List<String> standing = new EvidenceSet(VerdictPropertiesTest.evidence(List.of(log), EventRules.ours()),
				Optional.empty(), Long.MIN_VALUE, Long.MAX_VALUE).judge(Map.of()).standing();
		assertEquals(named.isEmpty() ? List.of() : List.of("DRBD is not connected on n1: " + named + "."),
				standing.stream().filter(sentence -> sentence.startsWith("DRBD")).toList());
	}
}
