package org.clusterwright.tests.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rule of DRBD with a design that breaks it and one that does not. */
class DrbdChecksTest {
	private static final String NODES = "network net 10.0.0.0/24 on nic eth0\nnode a id 1\nnode b id 2\n";
	private static final String THREE = NODES + "node c id 3\n";
	private static final String R0 = "\nresource r0 on sdx5 ";

	private static Arguments rule(String code, String breaks, String keeps) {
		return Arguments.of(code, NODES + "drbd {\n" + breaks + "\n}\n", NODES + "drbd {\n" + keeps + "\n}\n");
	}

	private static Arguments three(String code, String breaks, String keeps) {
		return Arguments.of(code, THREE + "drbd {\n" + breaks + "\n}\n", THREE + "drbd {\n" + keeps + "\n}\n");
	}

	static Stream<Arguments> rules() {
		return Stream.of(hosts(), numbers(), options(), together(), losses(), handlers()).flatMap(s -> s);
	}

	private static Stream<Arguments> hosts() {
		return Stream.of(Arguments.of("drbd-twice", NODES + "drbd { }\ndrbd { }", NODES + "drbd { }"), rule("drbd-name", "resource all on sdx5", "resource every on sdx5"),
				rule("drbd-name", "resource minor-1 on sdx5", "resource r-1 on sdx5"), rule("drbd-name", "resource a:b on sdx5", "resource a_b on sdx5"),
				rule("unsafe-name", "resource \"a b/../c\" on sdx5", "resource abc on sdx5"), three("drbd-between", R0, R0 + "between a, c"),
				three("drbd-hosts", R0 + "between a, b, c", R0 + "between b, c"), rule("drbd-hosts", R0 + "between a", R0 + "between a, b"),
				rule("drbd-host-twice", R0 + "between a, a", R0 + "between a, b"), three("drbd-peer-not-host", R0 + "between a, b { peer c on sdx6 }", R0 + "between a, b { peer b on sdx6 }"),
				rule("drbd-volumes", R0 + "{ volume 1 on sdx6 }", R0), rule("drbd-no-disk", "resource r0", R0),
				Arguments.of("drbd-no-address", "node a id 1\nnode b id 2\ndrbd { resource r0 on sdx5 }", NODES + "drbd { resource r0 on sdx5 }"),
				rule("drbd-peer-address", R0 + "{ peer a { address 10.0.0.2 } }", R0 + "{ peer a { address 10.0.0.1 } }"), rule("drbd-peer-address", R0 + "{ peer b { address 10.0.0.9 } }", R0 + "{ peer b { address 10.0.0.2 } }"),
				rule("drbd-peer-address", R0 + "{ peer b { address 172.16.0.9 } }", R0), rule("drbd-meta-disk", "meta-disk somewhere" + R0, "meta-disk \"/dev/sdx1[0]\"" + R0));
	}

	private static Stream<Arguments> numbers() {
		return Stream.of(rule("drbd-minor-twice", "resource r0 on sdx5 { minor 1 } resource r1 on sdx6 { minor 1 }", "resource r0 on sdx5 { minor 1 } resource r1 on sdx6 { minor 2 }"),
				rule("drbd-minor-count", R0 + "{ minor 40 }", "minor-count 50" + R0 + "{ minor 40 }"),
				rule("drbd-port-twice", "resource r0 on sdx5 { port 8000 } resource r1 on sdx6 { port 8000 }", "resource r0 on sdx5 { port 8000 } resource r1 on sdx6 { port 8001 }"),
				three("drbd-port-twice", "resource r0 on sdx5 between a, b { port 8000 } resource r1 on sdx6 between b, c { port 8000 }",
						"resource r0 on sdx5 between a, b { port 8000 } resource r1 on sdx6 between b, c"),
				Arguments.of("drbd-port-twice", NODES + "drbd { resource r0 on sdx5 { port 8000 } resource r1 on sdx6 { port 8000 } }",
						NODES.replace("id 2", "id 1") + "drbd {" + R0 + "}"),
				rule("drbd-port-reserved", R0 + "{ port 21064 }", R0 + "{ port 21063 }"),
				rule("drbd-port-range", "first-port 65535\nresource r0 on sdx5 resource r1 on sdx6", "first-port 65534\nresource r0 on sdx5 resource r1 on sdx6"),
				rule("drbd-device", R0 + "{ device /dev/sda }", R0 + "{ device /dev/drbd_data }"),
				// drbdadm 8.3, 8.4 and 9 refuse both.
				rule("drbd-device", R0 + "{ minor 5 device /dev/drbd0 }", R0 + "{ minor 5 device /dev/drbd5 }"),
				rule("drbd-device", R0 + "{ device /dev/drbd-x }", R0 + "{ device /dev/drbd_x }"),
				rule("drbd-device-twice", "resource r0 on sdx5 { device /dev/drbd_x } resource r1 on sdx6 { device /dev/drbd_x }", "resource r0 on sdx5 { device /dev/drbd_x } resource r1 on sdx6"),
				rule("bad-value", "rate 20MB/s" + R0, "rate 20MiB/s" + R0), rule("bad-value", "rate 5000GiB/s" + R0, "rate 1KiB/s" + R0),
				rule("bad-value", "startup { wfc-timeout 1500ms }" + R0, "startup { wfc-timeout 15s }" + R0), rule("bad-value", "protocol D" + R0, "protocol B" + R0));
	}

	private static Stream<Arguments> options() {
		return Stream.of(rule("drbd-unknown-option", "net { option \"no-such\" \"1\" }" + R0, "net { option \"max-buffers\" \"1\" }" + R0),
				rule("wfc-forever", R0, "startup { wfc-timeout 300s  degr-wfc-timeout 120s }" + R0),
				rule("wfc-forever", "startup { wfc-timeout 0s  degr-wfc-timeout 120s }" + R0, "startup { option \"wfc-timeout\" \"300\"  degr-wfc-timeout 120s }" + R0),
				rule("drbd-unknown-option", "disk { option \"resync-rate\" \"100\" }" + R0, "disk { option \"disk-timeout\" \"100\" }" + R0),
				rule("drbd-option-value", "net { option \"max-buffers\" \"many\" }" + R0, "net { option \"max-buffers\" \"8K\" }" + R0),
				rule("drbd-option-value", "net { option \"max-buffers\" \"9999999\" }" + R0, "net { option \"max-buffers\" \"131072\" }" + R0),
				rule("drbd-option-value", "net { option \"timeout\" \"0\" }" + R0, "net { option \"timeout\" \"60\" }" + R0),
				rule("drbd-option-value", "syncer { option \"rate\" \"9G\" }" + R0, "syncer { option \"rate\" \"30M\" }" + R0),
				rule("drbd-option-value", "net { option \"after-sb-0pri\" \"guess\" }" + R0, "net { option \"after-sb-0pri\" \"disconnect\" }" + R0),
				rule("drbd-option-value", "net { option \"always-asbp\" \"yes\" }" + R0, "net { flag \"always-asbp\" }" + R0),
				rule("drbd-option-value", "net { flag \"max-buffers\" }" + R0, "net { option \"max-buffers\" \"8000\" }" + R0),
				rule("unknown-parameter", "net { no-such 1 }" + R0, "net { max-buffers 100 }" + R0), rule("unknown-section", "nets { }" + R0, "net { }" + R0),
				rule("drbd-option-name", "net { option \"x; } evil {\" \"1\" }" + R0, "net { option \"ko-count\" \"1\" }" + R0),
				rule("drbd-text", "handlers { pri-lost \"echo \\\"hi\\\"\" }" + R0, "handlers { pri-lost \"echo 'hi'\" }" + R0),
				rule("drbd-text", "net { option \"verify-alg\" \"a\nb\" }" + R0, "net { verify-alg md5 }" + R0),
				rule("drbd-raw", R0 + "{ raw x '''} resource evil {''' }", R0 + "{ raw x '''syncer { use-rle; } # }''' }"),
				rule("drbd-raw", R0 + "{ raw x at net '''ko-count 4''' }", R0 + "{ raw x at net '''ko-count 4;''' }"),
				rule("drbd-raw", R0 + "{ raw x at net '''cram-hmac-alg \"sha1;''' }", R0 + "{ raw x at net '''cram-hmac-alg \"sha1\";''' }"),
				rule("drbd-raw-anchor", R0 + "{ raw x at nowhere '''use-rle;''' }", R0 + "{ raw x at syncer '''use-rle;''' }"),
				rule("drbd-said-twice", "rate 1MiB/s\nsyncer { rate 2MiB/s }" + R0, "syncer { rate 2MiB/s }" + R0),
				rule("drbd-said-twice", "net { ko-count 3 option \"ko-count\" \"4\" }" + R0, "net { option \"ko-count\" \"4\" }" + R0),
				rule("drbd-said-twice", "split-brain { two-primaries disconnect }\nnet { after-sb-2pri disconnect }" + R0, "split-brain { two-primaries disconnect }" + R0),
				rule("drbd-switch-stays-on", "dual-primary" + R0 + "{ net { allow-two-primaries no } }", R0 + "{ net { allow-two-primaries no } }"),
				rule("drbd-secret", "net { shared-secret secret drbd }" + R0, "net { shared-secret secret drbd cram-hmac-alg sha1 }" + R0),
				rule("drbd-secret-literal", "net { shared-secret abc cram-hmac-alg sha1 }" + R0, "net { shared-secret secret drbd cram-hmac-alg sha1 }" + R0),
				rule("drbd-secret-length", "net { shared-secret " + "a".repeat(65) + " cram-hmac-alg sha1 }" + R0, "net { shared-secret " + "a".repeat(64) + " cram-hmac-alg sha1 }" + R0));
	}

	private static Stream<Arguments> together() {
		return Stream.of(rule("drbd-after", "resource r0 on sdx5 { syncer { after r9 } }", "resource r0 on sdx5 resource r1 on sdx6 { syncer { after r0 } }"),
				rule("drbd-after", "resource r0 on sdx5 { syncer { after r1 } } resource r1 on sdx6 { syncer { after r0 } }", "resource r0 on sdx5 resource r1 on sdx6 { syncer { after r0 } }"),
				rule("drbd-become-primary", "startup { become-primary-on x }" + R0, "startup { become-primary-on a }" + R0),
				rule("drbd-both-primary", "startup { become-primary-on both }" + R0, "dual-primary\nstartup { become-primary-on both }" + R0),
				rule("dual-primary-protocol", "dual-primary\nprotocol A" + R0, "protocol A" + R0),
				rule("dual-primary-fencing", "dual-primary\ndisk { fencing resource-only }" + R0, "disk { fencing resource-only }" + R0),
				rule("dual-primary-handler", "dual-primary\nhandlers { fence-peer \"\" }" + R0, "dual-primary" + R0),
				rule("dual-primary-policy", "dual-primary\nsplit-brain { two-primaries violently-as0p }" + R0, "dual-primary\nsplit-brain { two-primaries disconnect }" + R0),
				rule("fencing-handler", "handlers { fence-peer \"\" }" + R0, "handlers { fence-peer \"\" }\ndisk { fencing dont-care }" + R0),
				rule("net-timeout", "net { timeout 12s }" + R0, "net { timeout 12s ping-int 15s connect-int 15s }" + R0),
				rule("wfc-timeout", "startup { wfc-timeout 20s }" + R0, "startup { wfc-timeout 0s }" + R0),
				rule("degr-wfc-timeout", "startup { degr-wfc-timeout 120s }" + R0, "startup { degr-wfc-timeout 180s }" + R0), rule("drbd-rate", "rate 20MiB/s" + R0, R0));
	}

	private static Arguments moving(String code, String breaks, String keeps) {
		String service = "}\nservice db { start drbd r0 { start fs db { device /dev/drbd0  mountpoint /db  fstype ext4 } } }\n";
		return Arguments.of(code, NODES + "drbd {\n" + breaks + R0 + service, NODES + "drbd {\n" + keeps + R0 + service);
	}

	/** What can lose finished writes, above all where a service moves. */
	private static Stream<Arguments> losses() {
		String service = "service db { start drbd r0 { start fs db { device /dev/drbd0  mountpoint /db  fstype ext4 } } }\n";
		String onlyOnA = NODES + "failover-domain a restricted { member a }\ndrbd { protocol A disk { fencing dont-care }" + R0 + "}\n";
		String guest = NODES + "drbd { protocol %s" + R0 + "}\nvolume-group vg on r0 { volume v 10GiB }\nguest g { volume vg/v }\nvm g { }\n";
		return Stream.of(moving("failover-protocol", "protocol A", "protocol C"), moving("failover-protocol", "protocol B", "protocol C"),
				moving("drbd-primary-at-boot", "startup { become-primary-on a }", "startup { wfc-timeout 300s }"),
				Arguments.of("failover-protocol", onlyOnA + service, onlyOnA + service.replace("service db", "service db in a")),
				Arguments.of("failover-fencing", onlyOnA + service, onlyOnA + service.replace("service db", "service db in a")),
				Arguments.of("failover-protocol", guest.formatted("A"), guest.formatted("C")), moving("failover-fencing", "disk { option \"fencing\" \"dont-care\" }", "disk { fencing resource-only }"),
				rule("drbd-policy", "split-brain { one-primary violently-as0p }" + R0, "split-brain { one-primary discard-secondary }" + R0),
				rule("drbd-policy", "net { after-sb-2pri call-pri-lost-after-sb }" + R0, "net { after-sb-2pri disconnect }" + R0),
				rule("drbd-policy", "split-brain { zero-primaries discard-least-changes }" + R0, "split-brain { zero-primaries discard-zero-changes }" + R0),
				rule("drbd-policy", "dual-primary net { rr-conflict violently }" + R0, "dual-primary net { rr-conflict disconnect }" + R0),
				rule("drbd-policy", "net { always-asbp yes }" + R0, "net { always-asbp no }" + R0), rule("disk-order", "disk { no-disk-drain yes }" + R0, "disk { no-disk-barrier yes }" + R0),
				rule("disk-order", "disk { flag \"no-disk-drain\" }" + R0, "disk { no-disk-drain no }" + R0), rule("disk-flushes", "disk { no-md-flushes yes }" + R0, "disk { no-md-flushes no }" + R0));
	}

	/** Handlers that are not there when they are needed, or cannot fence. */
	private static Stream<Arguments> handlers() {
		String good = "handlers { fence-peer /usr/lib/drbd/rhcs_fence }" + R0;
		return Stream.concat(Stream.of("/usr/lib/drbd/crm-fence-peer.sh", "/sbin/obliterate-peer", "/usr/sbin/obliterate-peer.sh", "/usr/lib/drbd/rhcs_fnce", "/usr/lib64/drbd/rhcs_fence", "/bin/true",
				"/usr/lib/drbd/outdate-peer.sh", "\"/usr/lib/heartbeat/drbd-peer-outdater -t 5\"").map(h -> rule("drbd-handler", "handlers { fence-peer " + h + " }" + R0, good)),
				Stream.of(rule("drbd-handler", "handlers { split-brain \"/usr/lib/drbd/notify-splitbrain.sh root\" }" + R0, "handlers { split-brain \"/usr/lib/drbd/notify-split-brain.sh root\" }" + R0),
						rule("drbd-handler", R0 + "{ handlers { option \"fence-peer\" \"/sbin/obliterate_peers.sh\" } }", "handlers { fence-peer /opt/site/kill-other-node }" + R0),
						rule("fence-peer-own", "handlers { fence-peer /opt/site/kill-other-node }" + R0, good)));
	}

	@ParameterizedTest
	@MethodSource("rules")
	void breaksAndKeeps(String code, String breaks, String keeps) {
		List<String> broken = Designs.codes(Designs.cluster(breaks));
		assertFalse(broken.contains("syntax"), () -> breaks + Designs.LANGUAGE.validate(Designs.cluster(breaks)).findings());
		assertTrue(broken.contains(code), () -> code + " is not in " + broken);
		List<String> kept = Designs.codes(Designs.cluster(keeps));
		assertFalse(kept.contains("syntax") || kept.contains(code), () -> code + " in " + kept);
	}
}
