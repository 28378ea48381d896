package org.clusterwright.tests.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.status.readiness.ReadinessWatch;
import org.junit.jupiter.api.Test;

class ReadinessWatchTest {
	private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
	private final Semaphore checks = new Semaphore(0);

	private boolean asks(ReadinessWatch watch, Map<String, HostLink> nodes) throws InterruptedException {
		ClusterReadiness before = watch.latest();
		watch.refresh(nodes);
		return (watch.isBusy() || watch.latest() != before) && checks.tryAcquire(1, TimeUnit.MINUTES);
	}

	@Test
	void itRepeatsAfterFiveMinutesOrWhenAsked() throws InterruptedException {
		try (HostLink link = new HostLink(() -> {
			throw new IOException("no such host");
		}, SshQuestions.NOBODY); ReadinessWatch watch = new ReadinessWatch(now::get, checks::release)) {
			Map<String, HostLink> nodes = Map.of("node1", link);
			assertTrue(asks(watch, nodes));
			assertEquals(Readiness.State.NOT_CHECKED, watch.latest().on("node1").of("web").orElseThrow().state());
			now.set(Instant.ofEpochSecond(299));
			assertFalse(asks(watch, nodes));
			now.set(Instant.ofEpochSecond(300));
			assertTrue(asks(watch, nodes));
			watch.askAgain();
			assertTrue(asks(watch, nodes));
			assertFalse(asks(watch, nodes));
			watch.noteFailures(Set.of("web"));
			assertTrue(asks(watch, nodes));
			watch.noteFailures(Set.of());
			assertTrue(asks(watch, nodes), "a repaired node stays not ready");
		}
	}
}
