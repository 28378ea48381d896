package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.clusterwright.core.diagram.ServiceSummary;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class ServiceSummaryTest {
	private static List<String> rows(String text) {
		return ServiceSummary.all(Stacks.effective(Designs.LANGUAGE.parse(text).root().orElseThrow())).stream()
				.map(one -> String.join("|", one.name(), one.programs(), one.addresses(), one.nodes(), one.volumes()))
				.toList();
	}

	@Test
	void aServiceHasItsServerAddressNodeAndVolume() {
		assertEquals(List.of("db|pgsql|192.168.10.50|prefers node1|/var/lib/postgresql"),
				rows(Designs.read("examples/postgresql.cluster")));
	}

	@Test
	void aGuestHasItsDisk() {
		assertEquals(List.of("vm1|guest||prefers node1|DRBD vm1", "vm2|guest||prefers node2|DRBD vm2"),
				rows(Designs.read("examples/guests.cluster")));
	}

	@Test
	void aCloneIsListedOnceWithItsAgent() {
		assertEquals(List.of("cache-clone|redis||all nodes|", "cache-ip||192.168.10.50|any node|"),
				rows(Designs.read("examples/redis.cluster")));
	}
}
