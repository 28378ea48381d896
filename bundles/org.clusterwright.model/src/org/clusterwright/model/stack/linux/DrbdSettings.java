package org.clusterwright.model.stack.linux;

import static org.clusterwright.model.catalog.SettingSpec.of;
import static org.clusterwright.model.catalog.ValueType.FLAG;
import static org.clusterwright.model.catalog.ValueType.TEXT;
import static org.clusterwright.model.catalog.ValueType.number;
import static org.clusterwright.model.catalog.ValueType.seconds;
import static org.clusterwright.model.catalog.ValueType.word;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.DrbdLayout;
import org.clusterwright.model.effective.DrbdRaw;
import org.clusterwright.model.values.Size;

/**
 * Parameters of DRBD and its resources. Names, ranges and defaults are those of drbd.conf(5) and drbdsetup(8) of 8.3.11, in the design's units:
 * a value is written as size, rate or duration and becomes DRBD's sectors, KiB/s or tenths of a second. Later versions override what has changed.
 */
public final class DrbdSettings {
	/** The default fence-peer handler of 8.3. */
	public static final String FENCE_PEER = "/sbin/obliterate-peer.sh";
	private static final String MAN = "drbd.conf(5), DRBD 8.3";
	private static final String OWN_DEFAULT = "chosen by Clusterwright";
	private static final String STOCK = "the global_common.conf that DRBD 8.3.11 ships";
	private static final long SECTOR = 512;

	private static final ValueType ZERO_PRIMARIES = word("disconnect", "discard-younger-primary", "discard-older-primary", "discard-zero-changes", "discard-least-changes");
	private static final ValueType ONE_PRIMARY = word("disconnect", "consensus", "discard-secondary", "call-pri-lost-after-sb", "violently-as0p");
	private static final ValueType TWO_PRIMARIES = word("disconnect", "call-pri-lost-after-sb", "violently-as0p");
	private static final ValueType PROTOCOL = word("A", "B", "C");
	private static final ValueType PORT = number(1, 65535);
	private static final ValueType MINOR = number(0, 1023);

	private static final SettingSpec RATE = of("rate", rate(1, 4194304), "The background resync rate: about 30% of the measured disk and network throughput.", MAN)
			.orElse("250KiB/s");
	private static final SettingSpec META_DISK = of("meta-disk", TEXT, "Where DRBD stores its metadata: internal, or a device, with [index] if several resources share it.", MAN)
			.orElse("internal");
	private static final SettingSpec DEVICE = of("device", ValueType.PATH, "The device that applications use. The default is /dev/drbd plus the minor number.", MAN);
	private static final SettingSpec MINOR_NUMBER = of("minor", MINOR, "The device's minor number. The default is the next free one from first-minor.", MAN);
	private static final SettingSpec PORT_NUMBER = of("port", PORT, "The resource's TCP port. The default is the next free one from first-port.", MAN);

	private static final SettingSpec LAYOUT = of("layout", word(EnumSet.range(DrbdLayout.DEVICE_PER_HOST, DrbdLayout.ADDRESS_FAMILY).stream().map(DrbdLayout::word).toArray(String[]::new)),
			"How a resource is laid out in its file. It makes no difference to DRBD; an import uses it to keep a file as it was.", MAN).many();

	public static final Map<String, List<SettingSpec>> BLOCKS = Map.ofEntries(
			Map.entry("drbd", List.of(
					of("protocol", PROTOCOL, "When a write completes. With C, once it is on both disks.", MAN).orElse("C"),
					RATE, META_DISK,
					of("first-port", PORT, "The TCP port of the first resource. Later resources count up from it.", "Clusterwright").orElse("7789"),
					of("first-minor", MINOR, "The minor number of the first resource. Later resources count up from it.", "Clusterwright").orElse("0"),
					of("usage-count", word("yes", "no", "ask"), "Whether to take part in LINBIT's usage counter.", MAN).orElse("yes"),
					of("minor-count", number(1, 255), "The number of devices that the kernel module supports.", MAN),
					of("leave-out", word("usage-count", "protocol", "fencing", "handlers", "fence-peer", "pri-on-incon-degr", "pri-lost-after-sb", "local-io-error"),
							"Defaults that Clusterwright must not add to the global and common sections; handlers stands for all four handlers.", OWN_DEFAULT).many(),
					of("file", ValueType.PATH, "The file with the global and common sections. If it is not the default, the resources go there too.", MAN)
							.orElse(DrbdRaw.GLOBAL_COMMON),
					of("include", TEXT, "The include patterns of /etc/drbd.conf. Generated files that no pattern matches are included as well.", MAN).many(), LAYOUT)),
			Map.entry("drbdresource", List.of(
					of("protocol", PROTOCOL, "The replication protocol for this resource.", MAN), RATE, META_DISK, DEVICE, MINOR_NUMBER, PORT_NUMBER,
					of("file", ValueType.PATH, "The file that defines this resource: /etc/drbd.conf or one in /etc/drbd.d. The default is /etc/drbd.d/NAME.res.", MAN), LAYOUT)),
			Map.entry("drbdpeer", List.of(
					of("address", ValueType.IP, "The node's address for this resource. The default is its address on the replication network.", MAN),
					META_DISK, PORT_NUMBER, of("uname", TEXT, "What uname -n prints on the host, if that is not its name in the cluster.", MAN))),
			Map.entry("drbdvolume", List.of(META_DISK, DEVICE, MINOR_NUMBER)),
			Map.entry("drbd.global", List.of(
					of("usage-count", word("yes", "no", "ask"), "Whether to take part in LINBIT's usage counter.", MAN).orElse("yes"),
					of("minor-count", number(1, 255), "The number of devices that the kernel module supports.", MAN),
					of("dialog-refresh", number(0, 600), "How often the init script updates its countdown; 0 disables updates.", MAN).orElse("1"),
					flag("disable-ip-verification", "Do not check that the address belongs to this node."))),
			Map.entry("drbd.startup", List.of(
					of("wfc-timeout", seconds(0, 86400), "How long to wait for the peer at startup; 0s waits forever. Allow enough time to fence and reboot the peer.", MAN).orElse("0s"),
					of("degr-wfc-timeout", seconds(0, 86400), "How long to wait if the peer was already missing; 0s waits forever.", MAN).orElse("0s"),
					of("outdated-wfc-timeout", seconds(0, 86400), "How long to wait if the peer's disk was outdated; 0s waits forever.", MAN).orElse("0s"),
					flag("wait-after-sb", "Keep waiting after a split brain."),
					of("become-primary-on", TEXT, "The node to promote at startup: a node name, or both. Set by dual-primary.", MAN),
					flag("stacked-timeouts", "Apply the timeouts to stacked devices too."))),
			Map.entry("drbd.split-brain", List.of(
					of("zero-primaries", ZERO_PRIMARIES, "after-sb-0pri: the split-brain policy when neither node is primary.", MAN).orElse("disconnect"),
					of("one-primary", ONE_PRIMARY, "after-sb-1pri: the split-brain policy when one node is primary.", MAN).orElse("disconnect"),
					of("two-primaries", TWO_PRIMARIES, "after-sb-2pri: the split-brain policy when both nodes are primary. Only disconnect is safe.", MAN).orElse("disconnect"))),
			Map.entry("drbd.handlers", List.of(
					handler("pri-on-incon-degr", "Called when this node is primary, degraded and inconsistent.")
							.orElse("/usr/lib/drbd/notify-pri-on-incon-degr.sh; /usr/lib/drbd/notify-emergency-reboot.sh; echo b > /proc/sysrq-trigger ; reboot -f"),
					handler("pri-lost-after-sb", "Called when this node is primary and loses automatic split-brain recovery.")
							.orElse("/usr/lib/drbd/notify-pri-lost-after-sb.sh; /usr/lib/drbd/notify-emergency-reboot.sh; echo b > /proc/sysrq-trigger ; reboot -f"),
					handler("pri-lost", "Called when this node is primary but should become the resync target."),
					of("fence-peer", TEXT, "Called to fence a lost peer. Exit code 7 means that it was fenced.", OWN_DEFAULT).orElse(FENCE_PEER),
					handler("local-io-error", "Called when the backing disk reports an I/O error.")
							.orElse("/usr/lib/drbd/notify-io-error.sh; /usr/lib/drbd/notify-emergency-shutdown.sh; echo o > /proc/sysrq-trigger ; halt -f"),
					handler("initial-split-brain", "Called for every split brain, whether or not it is resolved automatically."), handler("split-brain", "Called when a split brain needs manual recovery."),
					handler("before-resync-target", "Called on the target before a resync."), handler("after-resync-target", "Called on the target after a resync."),
					handler("before-resync-source", "Called on the source before a resync."), handler("out-of-sync", "Called when online verification finds differences."))),
			Map.entry("drbd.disk", List.of(
					of("size", new ValueType.Bytes(SECTOR, 0, 34359738368L * SECTOR), "Use only this much of the backing disk.", MAN),
					of("on-io-error", word("pass_on", "call-local-io-error", "detach"), "What to do when the backing disk reports an I/O error.", MAN).orElse("pass_on"),
					of("fencing", word("dont-care", "resource-only", "resource-and-stonith"), "What to do when the peer is lost. resource-and-stonith suspends I/O until it is fenced.", OWN_DEFAULT)
							.orElse("resource-and-stonith"),
					flag("use-bmbv", "Assume that the backing disks have the same request limits."), flag("no-disk-barrier", "Disable write barriers."),
					flag("no-disk-flushes", "Disable disk flushes. Only safe with a battery-backed cache."), flag("no-disk-drain", "Disable write ordering entirely. Dangerous."),
					flag("no-md-flushes", "Disable flushes on the metadata device."),
					of("max-bio-bvecs", number(0, 128), "The maximum number of segments per request; 0 means no limit.", MAN).orElse("0"))),
			Map.entry("drbd.net", List.of(
					of("timeout", tenths(1, 600), "How long to wait for a response before declaring the peer dead. Must be less than connect-int and ping-int.", MAN).orElse("6s"),
					of("connect-int", seconds(1, 120), "The interval between connection attempts.", MAN).orElse("10s"),
					of("ping-int", seconds(1, 120), "The keepalive interval on an idle connection.", MAN).orElse("10s"),
					of("ping-timeout", tenths(1, 100), "How long to wait for a keepalive reply.", MAN).orElse("500ms"),
					of("sndbuf-size", new ValueType.Bytes(1, 0, 10485760), "The TCP send buffer; 0B lets the kernel tune it.", MAN).orElse("0B"),
					of("rcvbuf-size", new ValueType.Bytes(1, 0, 10485760), "The TCP receive buffer; 0B lets the kernel tune it.", MAN).orElse("0B"),
					of("max-buffers", number(32, 131072), "The maximum number of pages for received data.", MAN).orElse("2048"),
					of("max-epoch-size", number(1, 20000), "The maximum number of blocks between write barriers.", MAN).orElse("2048"),
					of("unplug-watermark", number(1, 131072), "The number of pending writes at which the backing disk's queue is unplugged.", MAN).orElse("128"),
					of("ko-count", number(0, 200), "How many times a write may time out before the peer is dropped; 0 means no limit.", MAN).orElse("0"),
					flag("allow-two-primaries", "Allow both peers to be primary. Set by dual-primary."),
					of("cram-hmac-alg", TEXT, "The HMAC algorithm for authenticating peers with the shared secret.", MAN),
					of("shared-secret", TEXT, "The peers' shared secret, at most 64 characters.", MAN),
					of("after-sb-0pri", ZERO_PRIMARIES, "The native name for zero-primaries in split-brain.", MAN),
					of("after-sb-1pri", ONE_PRIMARY, "The native name for one-primary in split-brain.", MAN),
					of("after-sb-2pri", TWO_PRIMARIES, "The native name for two-primaries in split-brain.", MAN),
					flag("always-asbp", "Apply the split-brain policies even if the data may have come from a third node."),
					of("rr-conflict", word("disconnect", "call-pri-lost", "violently"), "What to do when the resync direction conflicts with the current roles.", MAN).orElse("disconnect"),
					of("data-integrity-alg", TEXT, "The checksum algorithm for all replicated data. Intended for testing.", MAN), flag("no-tcp-cork", "Do not use TCP_CORK."),
					of("on-congestion", word("block", "pull-ahead"), "What to do when the send queue is full.", MAN).orElse("block"),
					of("congestion-fill", new ValueType.Bytes(SECTOR, 0, 20971520L * SECTOR), "How full the send queue may be before pull-ahead.", MAN).orElse("0B"),
					of("congestion-extents", number(7, 3833), "The number of active extents that triggers pull-ahead.", MAN).orElse("127"))),
			Map.entry("drbd.syncer", List.of(RATE,
					of("after", TEXT, "Resync only after the named resource has finished.", MAN),
					of("al-extents", number(7, 3833), "The size of the activity log, in 4 MiB extents.", MAN).orElse("127"),
					of("csums-alg", TEXT, "The checksum algorithm for skipping identical blocks during a resync.", MAN), of("verify-alg", TEXT, "The checksum algorithm for online verification.", MAN),
					of("cpu-mask", TEXT, "The CPU affinity mask for DRBD threads, in hexadecimal.", MAN), flag("use-rle", "Compress the bitmap for transfer."),
					of("on-no-data-accessible", word("io-error", "suspend-io"), "What to do when no up-to-date data is accessible.", MAN).orElse("io-error"),
					of("c-plan-ahead", tenths(0, 300), "How far the resync controller plans ahead; 0s uses a fixed rate.", MAN).orElse("0s"),
					of("c-delay-target", tenths(1, 100), "The resync controller's target delay.", MAN).orElse("1s"),
					of("c-fill-target", new ValueType.Bytes(SECTOR, 0, 1048576L * SECTOR), "The resync controller's target amount of data in flight.", MAN).orElse("0B"),
					of("c-max-rate", rate(250, 4194304), "The maximum dynamic resync rate.", MAN).orElse("100MiB/s"),
					of("c-min-rate", rate(0, 4194304), "The minimum resync rate under application load.", MAN).orElse("4MiB/s"))));

	private DrbdSettings() {
	}

	private static SettingSpec flag(String name, String doc) {
		return of(name, FLAG, doc, MAN).orElse("no");
	}

	private static SettingSpec handler(String name, String doc) {
		return of(name, TEXT, doc, STOCK);
	}

	public static ValueType tenths(long min, long max) {
		return new ValueType.Time(100, min * 100, max * 100);
	}

	public static ValueType rate(long minKib, long maxKib) {
		return new ValueType.Speed(Size.KIB, minKib * Size.KIB, maxKib * Size.KIB);
	}
}
