package org.clusterwright.tests.states;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;

/** A kind of cluster: a recorded one, with fewer resources, and with its way of voting and fencing. */
enum Layout {
	/** Two nodes with DRBD 8.4 and power fencing. */
	TWO,
	/** The same with a quorum device. */
	DEVICE,
	/** Two nodes without DRBD. Their design has a database that replicates itself. */
	DATABASE,
	/** Three nodes with DRBD 9 and power fencing. */
	THREE,
	/** Three nodes without DRBD, and with SBD on a watchdog alone. */
	SBD,
	/** Two nodes with two DRBD resources, one mounted inside the other. */
	VOLUMES,
	/** The same with a third that is unused, and with no preferred node. */
	SPARE,
	/** A guest on one of two DRBD resources, with no preferred node. */
	GUEST,
	/** The same with a LUN. */
	LUN,
	/** A guest with an image file on the inner of two mounts. */
	IMAGE,
	/** A database with its directory there. */
	DIRECTORY;

	private static final String RECORDED = "testdata/machines/recorded/";
	private static final String INNER = "start fs wal { id wal  device /dev/drbd1  mountpoint /srv/wal  fstype ext4 }";
	private static final String IQN = "iqn.2026-01.com.example:a";
	private static final String QUORUM_DEVICE = "qdevice { host 192.168.10.9 }";
	private final Map<String, Design> designs = new HashMap<>();
	private final Map<String, Map<String, String>> recordings = new HashMap<>();
	private final Map<String, Map<String, String>> installed = new HashMap<>();

	boolean isPair() {
		return this != THREE && this != SBD;
	}

	boolean hasDrbd() {
		return this != DATABASE && this != SBD;
	}

	boolean hasVolumes() {
		return this == VOLUMES || this == SPARE || this == IMAGE || this == DIRECTORY;
	}

	/** Whether its service is directly on a device, and a second DRBD resource is unused. */
	boolean hasDisk() {
		return this == GUEST || this == LUN;
	}

	/** Whether it is there for changes of storage, and not for random orders. */
	boolean isForStorage() {
		return compareTo(SPARE) >= 0;
	}

	/** The DRBD resource that nothing uses, if there is one. */
	String spare() {
		return this == SPARE ? "spare" : hasDisk() ? "more" : "";
	}

	/** What a plan calls the service or guest that has the data. */
	String user() {
		return this == GUEST || this == IMAGE ? ModelCluster.APP : service();
	}

	List<String> nodes() {
		return List.of("node1", "node2", "node3").subList(0, isPair() ? 2 : 3);
	}

	/** The name of its service, and of the DRBD resource below that. */
	String service() {
		return isPair() ? "files" : "db";
	}

	Design design() {
		return design("unchanged");
	}

	/** @param change what an apply is to restart: a resource, each node in turn, or the whole cluster */
	Design design(String change) {
		return designs.computeIfAbsent(change, _ -> {
			var parsed = Designs.LANGUAGE.validate(switch (change) {
			case "unchanged", "upgrade" -> text();
			case "resource" -> text().replace("/run/app.state", "/run/other.state");
			case "nodes" -> text().replace("gateway 192.168.10.1", "gateway 192.168.10.2");
			case "cluster" -> text().replace("protect yes", "protect yes\ntotem { link-mode active }");
			case "external" -> text().replace("port 7789", "port 7789  meta-disk /dev/nvme0n1p3");
			case "tiebreaker" -> text().replace("port 7789", "port 7789  volume 1 on sdb2  peer node3 on none");
			case "pair" -> text().replace("between node1, node2, node3", "between node1, node2")
					.replaceAll("member node3 priority \\d+", "");
			case "single" -> text().replaceAll("(?s)node node2 .*?\n {4}}|member node2 priority \\d+", "");
			case "foreign" -> text().replaceFirst("stack \\w+", "stack other  manages resources");
			case "firewall" -> text().replace("protect yes", "protect yes\nfirewall { allow-tcp 9100 }");
			case "flush" -> text().replace("protect yes", "raw /etc/nftables.conf at file \"flush ruleset\"");
			case "quorum" -> withOtherQuorum(text());
			case "sbd" -> withLongerWatchdog();
			case "sbd-quorum" -> withOtherQuorum(withLongerWatchdog());
			case "no-volume" -> text().replace(INNER, "");
			case "volume" -> text().replace(INNER, INNER + INNER.replace("wal", "log").replace("drbd1", "sdd"))
					.replace("protect yes", "protect yes\ndisk sdd size 1GiB { shared yes }");
			case "moved-volume" -> text().replace("/dev/drbd1", "/dev/sdd")
					.replace("protect yes", "protect yes\ndisk sdd size 1GiB { shared yes }");
			case "drbd-volume" -> text().replace("start fs wal { id wal  device /dev/drbd1",
					"start drbd spare  start fs wal { id wal  device /dev/drbd2");
			case "moved-disk" -> withMovedDisk();
			case "replaced-disk" -> withMovedDisk().replaceFirst("resource files on .*", "");
			case "moved-directory" -> text().replace("/srv/wal/15", "/srv/wal/17");
			case "container" -> withContainer("reuse yes");
			case "fresh-container" -> withContainer("reuse no");
			case "disabled-container" -> text().replace("protect yes",
					"primitive box podman { params image=a reuse=true  meta target-role=Stopped }");
			case "checked" -> text().replace("in prefer_node1 {", "in prefer_node1 { check-command \"ask\"");
			case "served" -> withServer();
			case "no-database" -> withServer().replaceFirst("promotable ledger-clone .*", "");
			case "two-guests" -> withSecondGuest();
			case "two-guests-cluster" ->
				withSecondGuest().replace("protect yes", "protect yes\ntotem { link-mode active }");
			case "ping" -> text().replace("protect yes", "protect yes\nprimitive p ocf:pacemaker:ping");
			default -> throw new IllegalArgumentException(change);
			});
			return Design.of(parsed).orElseThrow(() -> new AssertionError(parsed.findings().stream()
					.filter(Finding::isError).map(Finding::message).toList()));
		});
	}

	/** Whether a change of {@link #design(String)} means anything here. */
	boolean takes(String change) {
		if (change.contains("drbd-volume")) {
			return this == SPARE;
		}
		return change.contains("volume") ? hasVolumes() : !change.contains("sbd") || this == SBD;
	}

	private String withMovedDisk() {
		return text().replace("resource files  bridge", "resource more  bridge")
				.replace("start drbd files", "start drbd more").replace("path /dev/drbd0", "path /dev/drbd1");
	}

	private String withSecondGuest() {
		return text().replace("vm app",
				"vm app\nvm mail\nguest mail { memory 1GiB  cpus 1  install import  resource more  bridge vbr0 }");
	}

	private String withServer() {
		return text().replace("/run/app.state\"",
				"/run/app.state\"  start ip 192.168.10.50/24 { id vip  start systemd web { id web } }");
	}

	private String withContainer(String options) {
		return text().replaceFirst("start Dummy app \\{.*?}", "start podman app { id app  image a  " + options + " }");
	}

	private String withLongerWatchdog() {
		return text().replace("TIMEOUT=5", "TIMEOUT=35").replace("watchdog-timeout 10", "watchdog-timeout 70");
	}

	private String withOtherQuorum(String text) {
		return this == DEVICE ? text.replace(QUORUM_DEVICE, "")
				: text.replace("protect yes", "protect yes\n" + QUORUM_DEVICE);
	}

	private String text() {
		String recorded = Designs.read(RECORDED + (isPair() ? "survey/files" : "drbd9/three-nodes/drbd-quorum")
				+ ".cluster");
		String app = "start Dummy app { id app  state \"/run/app.state\" }";
		String text = recorded.replaceAll("(?s)resource app .*?\n {8}}|options \\{ quorum .*?}", "")
				.replaceAll("(?s)(service \\w+ in prefer_node1) .*", "$1 {\n" + (!hasDrbd() ? app : "start drbd "
						+ service() + " { " + app + " }") + "\n}\n}\n");
		String storage = "(?s)disk sdb.*?\n {4}}";
		return switch (this) {
		case TWO, THREE -> text;
		case DEVICE -> text.replace("votequorum { wait-for-all yes }", QUORUM_DEVICE);
		case DATABASE -> text.replaceAll(storage, "promotable ledger-clone { primitive ledger ocf:heartbeat:pgsql }");
		case SBD -> text.replaceAll(storage, "").replaceAll("method bmc .*|bmc 10.*", "")
				.replaceAll("fence-device .*", "pacemaker { option stonith-watchdog-timeout 10 }\n"
						+ "raw /etc/default/sbd at file \"SBD_WATCHDOG_TIMEOUT=5\"");
		case SPARE -> VOLUMES.text().replaceFirst("disk sdb(.*)data(.*)", "$0\ndisk sde$1spare$2")
				.replaceFirst("resource more .*", "$0\nresource spare on sde1 { minor 2  port 7791 }")
				.replaceAll("failover-domain .*| in prefer_node1", "");
		case VOLUMES -> withSecondResource(text).replace(app,
				"start fs outer { id outer  mountpoint /srv  fstype ext4  start drbd more { " + INNER + app + " } }");
		case GUEST -> withGuest(withSpareDisk(text).replaceFirst("(?s)service files .*", "}"), "resource files", "");
		case LUN -> withSpareDisk(text).replace(app, "start iSCSITarget target { id target  iqn " + IQN
				+ "  start iSCSILogicalUnit app { id app  target-iqn " + IQN + "  lun 0  path /dev/drbd0 } }");
		case IMAGE -> withGuest(VOLUMES.text().replace(app, ""), "image 1GiB  images-in /srv/wal/15",
				" { runs-with service:files  migrate restart }");
		case DIRECTORY -> VOLUMES.text().replace(app, "start pgsql app { id app  pgdata /srv/wal/15 }");
		};
	}

	private static String withSpareDisk(String text) {
		return withSecondResource(text).replaceAll("failover-domain .*| in prefer_node1", "");
	}

	private static String withSecondResource(String text) {
		return text.replaceFirst("disk sdb(.*)data(.*)", "$0\ndisk sdc$1more$2")
				.replaceFirst("resource files .*", "$0\nresource more on sdc1 { minor 1  port 7790 }");
	}

	private static String withGuest(String text, String disk, String ties) {
		return text.replace("on bond0 {", "on bond0 bridge vbr0 {").replace("protect yes", "protect yes\n"
				+ "guest app { memory 1GiB  cpus 1  install import  " + disk + "  bridge vbr0 }\nvm app" + ties);
	}

	/** What two applies have left on a node. */
	Map<String, String> files(String node) {
		return installed.computeIfAbsent(node, _ -> {
			Map<String, String> files = new HashMap<>();
			design().files(node).forEach(file -> files.put(file.pathOnNode(), withSecrets(file.content().text())));
			for (int number : List.of(1, 2)) {
				String entry = Machine.STATE + "/journal/00000" + number;
				files.put(entry + "/design.cluster", (number == 1 ? design("nodes") : design()).textWithoutPasswords());
				files.put(entry + "/entry.json", recorded(node).get("entry").replaceFirst("\"number\": \\d+",
						"\"number\": " + number).replaceFirst("(?s)\"steps\": .*?\n  ]", "\"steps\": []"));
			}
			files.put(Machine.STATE + "/applied.cluster", design().textWithoutPasswords());
			return files;
		});
	}

	static String withSecrets(String file) {
		return file.replace("@SECRET(bmc)@", "rack-Secret-1");
	}

	/** What the virtual machine has answered, by heading. */
	Map<String, String> recorded(String node) {
		return recordings.computeIfAbsent(node, _ -> Stream
				.of(Designs.read(RECORDED + (isPair() ? "survey/built/" : "drbd9/three-nodes/") + node + ".txt")
						.split("\n===== "))
				.skip(1).map(part -> part.split("\n", 2)).collect(Collectors.toMap(part -> part[0], part -> part[1])));
	}
}
