package org.clusterwright.tests.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The devices, DRBD links and interfaces that resources name are looked up in the design. */
class NamedDevicesTest {
	private static final Set<String> CODES = Set.of("device-not-in-design", "interface-not-in-design",
			"drbd-link-missing", "resource-device", "device-unknown", "wrong-block-device", "syntax", "check-failed");
	private static final String NODES = """
			stack debian12
			network lan 10.0.0.0/24 on nic eno1 cluster
			node a id 1 { nic eno1 }
			node b id 2 { nic eno1 }
			""";
	private static final Map<String, String> WORDS = Map.of(
			"DISK", "disk sdb size 100GB label gpt { partition 1 20GiB  partition 2 20GiB }",
			"DRBD", "drbd { resource db on sdb1 }",
			"GROUP", "volume-group data on /dev/sdb2 local { volume one 1GiB }",
			"MOUNT", "primitive m Filesystem params directory=/srv fstype=xfs device",
			"LUN", "primitive l iSCSILogicalUnit params target_iqn=iqn.2020-01.a:b lun=1 path",
			"ADDRESS", "primitive i IPaddr2 params ip=10.0.0.50 nic");

	/** A semicolon ends a statement, and a word in capitals stands for a longer text. */
	private static String design(String statements) {
		StringBuilder body = new StringBuilder(NODES);
		for (String statement : statements.split("; ")) {
			String word = statement.split("[ =]")[0];
			String whole = WORDS.getOrDefault(word, word) + statement.substring(word.length());
			body.append(whole.replaceFirst("^(primitive \\S+ \\S+) (params .*)", "$1 { $2 }")).append('\n');
		}
		return Designs.cluster(body.toString());
	}

	private static String codes(String design) {
		return String.join(" ", Designs.codes(design).stream().filter(CODES::contains).toList());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', nullValues = "-", textBlock = """
			device-not-in-design    | DISK; MOUNT=/dev/sdc1
			device-not-in-design    | DISK; service s { start fs f { device /dev/sdc1  mountpoint /srv  fstype xfs } }
			device-not-in-design    | DISK; LUN=/dev/sdb3
			device-not-in-design    | DISK; GROUP; LUN=/dev/data/two
			device-not-in-design    | DISK; GROUP; MOUNT=/dev/dta/one
			device-not-in-design    | DISK; DRBD; primitive x sfex params device=/dev/drbd4
			device-not-in-design    | DISK; DRBD; LUN=/dev/vg9/lun
			device-not-in-design    | DISK; DRBD; LUN=/srv/lun0.img
			-                       | DISK; DRBD; MOUNT=/dev/drbd0; LUN=/srv/lun0.img
			-                       | DISK; DRBD; LUN=/dev/drbd0
			device-unknown          | DISK; MOUNT=/dev/sdb3
			resource-device         | DISK; DRBD; MOUNT=/dev/drbd4
			wrong-block-device      | DISK; DRBD; LUN=/dev/drbd4
			-                       | DISK; GROUP; MOUNT=/dev/sdb1; LUN=/dev/data/one
			-                       | MOUNT=/dev/sdc1
			-                       | DISK; MOUNT=/dev/sdc1; manages resources
			-                       | DISK; MOUNT=/dev/sdc1; drbd { resource db on sdd1 }
			-                       | DISK; MOUNT=/dev/sdc1; primitive x iscsi params portal=10.0.0.9 target=t
			-                       | DISK; MOUNT=/dev/disk/by-id/wwn-0x1; LUN=/dev/san/one
			-                       | DISK; MOUNT=/dev/sdc1; primitive x ICP params device=/dev/sdc1
			interface-not-in-design | ADDRESS=eno2
			interface-not-in-design | service s { start ip 10.0.0.50 { option "nic" eno2 } }
			interface-not-in-design | primitive x ethmonitor params interface=eno1.7
			-                       | ADDRESS=eno1:vip; primitive x Route params destination=default device=lo
			-                       | ADDRESS=eno1.7; primitive x iface-vlan params vlan_interface=eno1 vlan_id=7
			-                       | ADDRESS=br7; primitive x iface-bridge params bridge_name=br7
			-                       | ADDRESS=eno2; network wan 10.1.0.0/24 { configured-by other }
			-                       | ADDRESS=eno2; manages resources
			-                       | ADDRESS=eno2; raw /etc/network/interfaces "auto eno2"
			drbd-link-missing       | DISK; DRBD; MOUNT=/dev/drbd/by-res/db/0
			drbd-link-missing       | DISK; DRBD; LUN=/dev/drbd/by-res/bd
			drbd-link-missing       | DISK; DRBD; MOUNT=/dev/drbd/by-disk/sdb2
			-                       | DISK; DRBD; MOUNT=/dev/drbd/by-res/db/0; manages resources
			-                       | DISK; DRBD; MOUNT=/dev/drbd/by-res/db/0; raw /etc/drbd.conf "include x;"
			-                       | DISK; DRBD; LUN=/dev/drbd/by-res/o/0; primitive x drbd params drbd_resource=o
			""")
	void onlyWhatCannotExistIsReported(String code, String statements) {
		assertEquals(code == null ? "" : code, codes(design(statements)));
	}

	@ParameterizedTest
	@StartsPrograms
	@CsvSource(delimiter = '|', textBlock = """
			/lib/drbd/drbdadm-83 | rhcs3    | resource db on sdb1
			/lib/drbd/drbdadm-84 | debian12 | version 8.4  resource db on sdb1
			/lib/drbd/drbdadm-84 | debian12 | version 8.4  global { udev-always-use-vnr yes }  resource db on sdb1
			/usr/sbin/drbdadm    | el9      | version 9  resource db on sdb1
			/usr/sbin/drbdadm    | el9      | version 9  global { udev-always-use-vnr yes }  resource db on sdb1
			/usr/sbin/drbdadm    | el9      | version 9  resource db { volume 0 on sdb1 }
			""")
	void theLinksAreThoseThatDrbdadmGivesUdev(String drbdadm, String stack, String drbd, @TempDir Path directory)
			throws IOException {
		Tool.require(drbdadm);
		String design = design("DISK; drbd { " + drbd + " }; volume-group v on PATH").replace("debian12", stack);
		Plan plan = (Plan) new Planner().plan(Designs.effective(design.replace("PATH", "db")), List.of());
		Files.createDirectory(directory.resolve("drbd.d"));
		for (NativeFile file : plan.trees().getFirst().files()) {
			if (file.path().text().matches("/etc/drbd\\.(conf|d/.*)")) {
				Files.writeString(directory.resolve(file.path().text().substring("/etc/".length())),
						file.content().text());
			}
		}
		String made = Tool.run(directory, Map.of("__DRBD_NODE__", "a"), "", drbdadm, "-c", "drbd.conf", "sh-udev",
				"minor-0").assertOk().output().replaceAll("(?m)^RESOURCE=", "=drbd/by-res/")
				.replaceAll("(?m)^DISK=", "=drbd/by-disk/");
		assertTrue(made.contains("=drbd/by-res/db"), made);
		for (String link : List.of("drbd/by-res/db", "drbd/by-res/db/0", "drbd/by-disk/sdb1")) {
			assertEquals(made.contains("=" + link + "\n") ? "" : "drbd-link-missing",
					codes(design.replace("PATH", "/dev/" + link)), link + " in " + made);
		}
	}
}
