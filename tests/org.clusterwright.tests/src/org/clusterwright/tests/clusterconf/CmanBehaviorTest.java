package org.clusterwright.tests.clusterconf;

import static org.clusterwright.tests.clusterconf.Rules.PAIR;
import static org.clusterwright.tests.clusterconf.Rules.fails;
import static org.clusterwright.tests.clusterconf.Rules.passes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The times and the start order of rhcs3's daemons, and the checks that it shares with Pacemaker. */
class CmanBehaviorTest {
	private static final String FS = " start fs data { device /dev/sdb1  mountpoint /srv } ";

	private static Failover failover(String body) {
		EffectiveCluster cluster = Designs.effective(Designs.cluster(body));
		return cluster.stack().failover(cluster);
	}

	@Test
	void consensusFollowsTheToken() {
		assertEquals(32_000, failover(PAIR + "node c  totem { token 30s }").consensus().millis());
		assertEquals(2_000, failover(PAIR + "totem { token 30s }").consensus().millis());
		assertEquals(1_000, failover(PAIR + "totem { token 5s }").consensus().millis());
	}

	@Test
	void onlyTwoNodesWaitInTheInitScript() {
		assertEquals(105_000, failover(PAIR).startupFencing().orElseThrow().millis());
		assertEquals(60_000, failover(PAIR + "node c").startupFencing().orElseThrow().millis());
	}

	@Test
	void nestedSiblingsStartAsWritten() {
		fails("nested-order", "service s { start script a { start script b" + FS + "} }");
		fails("nested-order", "service s { start script a { start script b  start ip 10.0.0.9 } }");
		passes("nested-order", "service s { start script a {" + FS + "start script b } }");
		passes("nested-order", "service s { start script b" + FS + "}");
		passes("nested-order", "service s { start script drbd { start script clvmd" + FS + "} }");
	}

	@Test
	void deviceIsAPduOfTheNode() {
		String fed = PAIR.replace("node a {", "node a { psu p on strip outlet 1");
		fails("fence-address-unknown", fed + "pdu strip address 10.20.2.9");
		passes("fence-address-unknown", fed + "pdu strip address 10.20.2.1");
		passes("fence-address-unknown", PAIR);
	}

	@Test
	void dataMovesWithItsService() {
		String service = PAIR + "service s {" + FS + "start script mysqld }";
		fails("data-stays-behind", service);
		fails("data-stays-behind", service.replace("mysqld", "postgresql"));
		passes("data-stays-behind", service.replace("/srv", "/var/lib/mysql"));
	}

	@Test
	void backingVolumeExists() {
		String disk = PAIR + "volume-group vg on /dev/sdb local { volume x 1GiB } drbd { resource r on /dev/vg/%s }";
		fails("drbd-backing-volume", disk.formatted("y"));
		passes("drbd-backing-volume", disk.formatted("x"));
	}

	@Test
	void windowsFindsItsDisk() {
		fails("guest-windows", "guest g { os-variant win2k8  install /w.iso }");
		passes("guest-windows", "guest g { os-variant win2k8  install /w.iso  disk-bus ide }");
	}

	@Test
	void agentWaitsUntilTheNodeIsOff() {
		fails("unsafe-property", PAIR.replace("login root", "login root  option \"method\" cycle"));
		passes("unsafe-property", PAIR.replace("login root", "login root  option \"method\" onoff"));
	}

	@Test
	void proxyHasItsBackend() {
		fails("proxy-backend", "raw /etc/haproxy/haproxy.cfg \"frontend f\\n default_backend b\\n\"");
		passes("proxy-backend", "raw /etc/haproxy/haproxy.cfg \"frontend f\\n default_backend b\\nbackend b\\n\"");
	}

	@Test
	void exportsHaveTheirOwnFsid() {
		String export = "start fs %1$s { device /dev/%1$s  mountpoint /%1$s  fsid %2$d "
				+ "start nfsexport %1$s { start nfsclient %1$s { target 10.0.0.0/24 } } } ";
		fails("unsafe-property", "service s { " + export.formatted("a", 1) + export.formatted("b", 1) + "}");
		passes("unsafe-property", "service s { " + export.formatted("a", 1) + export.formatted("b", 2) + "}");
	}

	@Test
	void aGuestStaysDownWithoutItsDependency() {
		for (String needed : List.of("service:storage_n01", "vm:vm1")) {
			String design = Designs.tutorial()
					.replace("vm vm1 in primary_n01 {", "vm vm1 in primary_n01 { depend " + needed);
			EffectiveCluster cluster = Designs.effective(design);
			String summary = WhatIf.of(cluster)
					.failure(Parts.of(cluster).all().stream().filter(part -> part.name().equals("an-node01")).toList())
					.summary();
			assertTrue(summary.contains("depends on") && !summary.contains("vm1 and vm2"), summary);
			assertEquals(needed.equals("vm:vm1"), Designs.codes(design).contains("order-cycle"));
		}
	}
}
