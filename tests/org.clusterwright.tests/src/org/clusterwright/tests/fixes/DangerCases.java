package org.clusterwright.tests.fixes;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.results.ResultCase;

/** Designs that lose data or are certain to fail, each with the fix that cures it. */
final class DangerCases {
	static final String DATABASE = ResultCase.with("service db { clients 10.0.0.20  start ip 10.0.0.50/24 {"
			+ " start systemd mariadb } }\n");
	static final String STORED = ResultCase.with("""
			disk sdb size 1TB label gpt { stable-name data  partition 1 500GB  partition 2 rest }
			drbd { resource data on sdb1 }
			service db { clients 10.0.0.20
			    start drbd data { start fs f { mountpoint /srv/db  fstype ext4
			        start ip 10.0.0.50/24 { start systemd mariadb } } } }
			""");
	private static final String ADDRESS = "primitive vip IPaddr2 { params ip=10.0.0.50 cidr_netmask=24 }\n";
	private static final String SERVER = "primitive web systemd:nginx\n";
	private static final String CYCLE = ADDRESS + SERVER + "order vip then web\norder web then vip\n";
	private static final String STOPPED = "target-role=Stopped";

	private DangerCases() {
	}

	static List<FixCase> all() {
		List<FixCase> all = new ArrayList<>(data());
		all.addAll(sbd());
		all.addAll(constraints());
		all.addAll(resources());
		all.addAll(nodes());
		all.addAll(overrides());
		return all;
	}

	private static List<FixCase> data() {
		String lun = STORED.replaceFirst("(?s)start fs .*mariadb } }", "start ip 10.0.0.50/24 {"
				+ " start iSCSITarget t { iqn iqn.2026-01.com.example:san  start iSCSILogicalUnit l {"
				+ " target-iqn iqn.2026-01.com.example:san  lun 0  path /dev/sdb1 } } }");
		String mount = "primitive f Filesystem { params device=/dev/sdc1 directory=/var/lib/mysql fstype=xfs }\n";
		String early = STORED.replaceFirst("(?s)start fs .*mariadb } }",
				"start systemd mariadb  start fs f { mountpoint /var/lib/mysql  fstype ext4 }")
				.replace("clients 10.0.0.20", "clients 10.0.0.20  start-order written");
		String guest = Designs.read("testdata/machines/hall.cluster").replace("cpus 1", "cpus 1  tpm yes");
		return List.of(
				new FixCase("data-stays-behind/mount", STORED, "mountpoint /var/lib/mysql"),
				new FixCase("data-stays-behind/shared", DATABASE, "shared-path /var/lib/mysql"),
				stated("data-stays-behind/local", "primitive cache systemd:redis-server\n",
						"setup local-path=/var/lib/redis"),
				stated("guest-image-unshared", "guest web { image 20GiB  images-in /srv/images }\nvm web\n",
						"shared-path /srv/images"),
				new FixCase("guest-tpm-stays-behind", guest, "state-on resource vm1_state"),
				new FixCase("guest-tpm-stays-behind/none", guest, "tpm no"),
				new FixCase("guest-tpm-stays-behind/shared", guest, "shared-path /var/lib/libvirt/swtpm"),
				new FixCase("wrong-block-device", lun, "path /dev/drbd0"),
				new FixCase("wrong-block-device/shared", lun.replace("/dev/sdb1", "/dev/sdb2"),
						"shared-path /dev/sdb2"),
				stated("group-order", "group g {\nprimitive db systemd:mariadb\n" + mount + "}\n",
						"primitive db"),
				new FixCase("group-order/nest", early.replace("start systemd mariadb",
						"start fs logs { device /dev/sdc1  mountpoint /logs  fstype xfs }  start systemd mariadb"),
						"start systemd mariadb"),
				new FixCase("program-before-mount", early, "start systemd mariadb"),
				stated("agent-value-twice/stop", mount + "primitive one mysql { params datadir=/var/lib/mysql }\n"
						+ "primitive two mysql { params datadir=/var/lib/mysql }\n", STOPPED),
				stated("clone-of-exclusive/stop", "clone c {\n" + mount + "}\n", STOPPED),
				stated("started-outside", "primitive app docker { params image=app"
						+ " run_opts=\"--restart=always --rm\" }\n", "\"--rm\""));
	}

	private static List<FixCase> sbd() {
		String local = "disk sdc size 1GiB\nfence-device sbd agent fence_sbd { devices /dev/sdc }\n";
		String used = "disk sdc size 1TB label gpt { partition 1 rest }\n";
		return List.of(
				stated("wrong-block-device/sbd-shared", local, "shared yes"),
				stated("wrong-block-device/sbd-disk", local, "devices /dev/mapper/sbd"),
				stated("wrong-block-device/sbd-disk", used + "sbd { devices /dev/sdc1 }\n", "devices /dev/mapper/sbd"),
				stated("wrong-block-device/sbd-disk", used + "primitive s stonith:fence_sbd {"
						+ " params devices=\"/dev/sdx,/dev/sdc\" }\n", "/dev/sdx,/dev/mapper/sbd"));
	}

	private static List<FixCase> constraints() {
		String reversed = "DRBD\nMOUNT\n"
				+ "colocation c { rsc fs  with-rsc data  with-rsc-role Promoted  score INFINITY }\n"
				+ "order o { first fs  then data  then-action promote }";
		return List.of(
				new FixCase("storage-untied/stop", ResultCase.design(reversed), "target-role Stopped"),
				stated("resource-nowhere/stop", SERVER + "location web avoids a\nlocation web avoids b\n", STOPPED),
				new FixCase("writes-lost", ResultCase.design("DATABASE\nADDRESS\n"
						+ "colocation c { rsc vip  with-rsc db  with-rsc-role Promoted  score INFINITY }"),
						"may-lose-writes=yes"),
				stated("order-cycle", CYCLE, "order vip then web"),
				stated("never-starts/stop", SERVER + "location web avoids a\nlocation web avoids b\n", STOPPED),
				stated("resource-nowhere", SERVER + "location web avoids a\nlocation web avoids b\n", "web avoids a"),
				stated("clone-confined", ADDRESS + "promotable c { primitive s ocf:pacemaker:Stateful }\n"
						+ "colocation c with vip\n", "Stateful"),
				new FixCase("fence-device-banned/allow", ResultCase.design("property { symmetric-cluster false }"),
						"location ipmi_a prefers b score=0"),
				stated("fence-device-banned", "location ipmi_a avoids b\n", "cluster "));
	}

	private static List<FixCase> resources() {
		String listening = "raw /etc/nginx/nginx.conf at file '''\nhttp { server { listen 10.0.0.77:80; } }\n'''\n";
		String unit = "primitive db systemd:postgresql { setup shared-path=/var/lib/postgresql clients=10.0.0.20 }\n";
		return List.of(
				stated("unit-runs-nothing", unit, "systemd:postgresql@15-main"),
				stated("unit-runs-nothing/stop", unit, STOPPED),
				stated("agent-misused/stop", ADDRESS.replace("10.0.0.50", "10.0.0.50/24"), STOPPED),
				stated("not-promotable/stop", "primitive r ocf:linbit:drbd { params drbd_resource=r0 }\n", STOPPED),
				stated("promote-unsupported/stop", "promotable c {\n" + SERVER + "}\n", STOPPED),
				stated("address-in-use/stop", ADDRESS + ADDRESS.replace("vip", "again"), STOPPED),
				stated("address-not-local/stop", listening + "service web { start ip 10.0.0.50/24 {"
						+ " start systemd nginx } }\n", "autostart no"),
				stated("port-taken-twice/stop", listening.replace("10.0.0.77:", "")
						+ "raw /etc/haproxy/haproxy.cfg at file '''\nfrontend f\n  bind :80\n'''\n"
						+ "group g {\n" + SERVER + "primitive lb systemd:haproxy\n}\n", STOPPED),
				stated("secret-unreadable", "primitive cache systemd:redis-server\n"
						+ "raw /etc/redis/redis.conf at file \"requirepass word\"\n", "owner root:redis mode 0640"),
				stated("proxy-backend", "raw /etc/haproxy/haproxy.cfg at file '''\nfrontend f\n"
						+ "  default_backend wep\nbackend web\n'''\n", "default_backend web"),
				stated("postgres-replication", "service db per node { start pgsql db { rep-mode sync } }\n",
						"start pgsql db"));
	}

	private static List<FixCase> nodes() {
		String ring = "configure corosync { nodelist { node a { ring0_addr %s } } }\n";
		String named = ring.formatted("alpha");
		String cman = Designs.tutorial();
		return List.of(
				stated("ring-on-loopback", named + "raw /etc/hosts '''\n127.0.1.1 alpha other\n'''\n",
						"127.0.1.1 other"),
				new FixCase("ring-on-loopback",
						Designs.read("testdata/findings/wrong/nodes-cannot-find-themselves.cluster"),
						"localhost-names localhost //"),
				stated("ring-on-no-nic", ring.formatted("10.0.9.1"), "ring0_addr 10.0.0.1"),
				new FixCase("ring-name-differs", ResultCase.with(named + "host alpha 10.0.0.1\n")
						.replace("node b id 2 {", "node b id 2 { raw /etc/hosts at file '''\n10.0.0.7 alpha\n''' "),
						"node b"),
				new FixCase("node-id-missing", cman.replace(" id 2", "").replace("    quorum two-node\n",
						"    quorum two-node\n    cluster-conf { leave-out \"clusternode/nodeid\" }\n"), "two-node"),
				new FixCase("boot-without-cman", cman.replace("    quorum two-node\n",
						"    quorum two-node\n    boot-services { rgmanager yes }\n"), "two-node"),
				stated("sbd-setting", "sbd { devices /dev/sdx  timeout 30s  msgwait 10s }\n", "timeout 30s"),
				new FixCase("fence-plug-fixed", Designs.cluster("""
						stack debian12
						network net 10.0.0.0/24 on nic eth0 cluster
						node a id 1 { nic eth0 }
						node b id 2 { nic eth0 }
						primitive fa stonith:fence_xvm { params port=a }
						primitive fb stonith:fence_xvm { params port=b pcmk_host_list=b }
						"""), "pcmk_host_list=a"));
	}

	private static List<FixCase> overrides() {
		String mapped = Designs.read("examples/nfs.cluster").replaceFirst("fence-device pdu1 [^{]*\\{",
				"$0 option pcmk_host_map \"node1.example.com:5;node2.example.com:6\" ");
		return List.of(
				new FixCase("override-contradicts", mapped, "outlet 1"),
				new FixCase("override-contradicts/plugs", mapped, "outlet 5"),
				stated("override-contradicts", "service web { start ip 10.0.0.50/24 { option \"ip\" 10.0.0.51 } }\n",
						"ip 10.0.0.50/24"),
				new FixCase("fence-level-ignored",
						ResultCase.design("fencing-level late { target a  devices ipmi_a  index 10 }"), "index 2"));
	}

	private static FixCase stated(String rule, String statements, String expected) {
		return new FixCase(rule, ResultCase.with(statements), expected);
	}
}
