package org.clusterwright.tests.remote.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HostileTest {
	@Test
	void anythingCanBeRead() throws IOException {
		HostileHost host = new HostileHost(1);
		host.run(1_000_000);
		assertTrue(host.answers > 0, "it was asked something");
		// Whatever was switched on, a reset brings the terminal back.
		host.terminal.feed(new byte[] { 0x18, 0x1B, 'c' }, 0, 3);
		host.terminal.feed("fine".getBytes(StandardCharsets.US_ASCII), 0, 4);
		assertEquals("fine", host.terminal.toString().strip());
	}
}
