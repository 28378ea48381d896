package org.clusterwright.tests.changes;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A design in which each of some traits has one of a few values. An edit gives one trait another. */
final class RandomSite {
	enum Trait {
		LAN_SUBNET("192.168.10", "172.16.5"),
		LAN_ADDRESSES("1", "2"),
		CLUSTER_SUBNET("10.20.0", "10.21.0"),
		CLUSTER_ADDRESSES("1", "2"),
		CLUSTER_VLAN("", "vlan 20", "vlan 21"),
		REPLICATION_SUBNET("10.10.0", "10.11.0"),
		REPLICATION_ADDRESSES("1", "2"),
		MANAGEMENT_SUBNET("", "10.30.0", "10.31.0"),
		SECOND_SERVICE("", "10.40.0", "10.41.0"),
		FLOATING_ADDRESS("50", "51"),
		CLIENTS("0/24", "0/25", "128/25"),
		LISTED_PORT("", "9100", "9200"),
		COROSYNC_PORT("", "5500"),
		COROSYNC_NAMES("no", "yes"),
		DRBD_PORT("7789", "7800"),
		BOND("120s", "30s"),
		SECOND_LINK("", "lan", "store"),
		MIGRATION("", "lan", "store"),
		QUORUM_DEVICE("", "lan", "second", "routed"),
		NODES("2", "3");

		private final List<String> values;

		Trait(String... values) {
			this.values = List.of(values);
		}
	}

	private final Map<Trait, String> traits = new EnumMap<>(Trait.class);
	private final String stack;
	private final boolean hasGuest;

	RandomSite(String stack, boolean hasGuest) {
		this.stack = stack;
		this.hasGuest = hasGuest;
		for (Trait trait : Trait.values()) {
			traits.put(trait, trait.values.getFirst());
		}
	}

	RandomSite(Random random) {
		this(List.of("debian12", "el9", "ubuntu2404").get(random.nextInt(3)), random.nextInt(3) == 0);
		for (Trait trait : Trait.values()) {
			if (random.nextInt(3) == 0) {
				edit(trait, random);
			}
		}
	}

	RandomSite with(Trait trait, String value) {
		traits.put(trait, value);
		return this;
	}

	void edit(Trait trait, Random random) {
		List<String> others = trait.values.stream().filter(value -> !value.equals(get(trait))).toList();
		with(trait, others.get(random.nextInt(others.size())));
	}

	private String get(Trait trait) {
		return traits.get(trait);
	}

	private String when(Trait trait, String text) {
		return get(trait).isEmpty() ? "" : text.replace("VALUE", get(trait));
	}

	String text() {
		return "cluster site version 1 {\nstack " + stack + "\n" + networks() + quorumDevice() + nodes()
				+ when(Trait.COROSYNC_PORT, "totem { port VALUE }\n")
				+ when(Trait.LISTED_PORT, "firewall { allow-tcp VALUE }\n")
				+ (stack.equals("debian12") ? "raw /etc/nftables.conf \"reject\"\n" : "") + """
						fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc }
						disk sdb size 100GB label gpt { stable-name data  partition 1 rest }
						failover-domain pair ordered restricted { member n1 priority 1  member n2 priority 2 }
						""" + (hasGuest ? guest() : service())
				+ when(Trait.SECOND_SERVICE, "service second { start ip VALUE.50/24 { start systemd haproxy } }\n")
				+ "}\n";
	}

	private String networks() {
		return """
				network lan %1$s.0/24 on bond0 bridge vbr0 %2$s { addresses "%1$s.%3$s{id}"  gateway %1$s.1 }
				network beat %4$s.0/24 %5$s on nic eth2 cluster { addresses "%4$s.%6$s{id}" }
				network store %7$s.0/24 on nic eth3 replication %8$s { addresses "%7$s.%9$s{id}" }
				bond bond0 { mode active-backup  updelay %10$s }
				""".formatted(get(Trait.LAN_SUBNET), roles("lan"), get(Trait.LAN_ADDRESSES), get(Trait.CLUSTER_SUBNET),
				get(Trait.CLUSTER_VLAN), get(Trait.CLUSTER_ADDRESSES), get(Trait.REPLICATION_SUBNET), roles("store"),
				get(Trait.REPLICATION_ADDRESSES), get(Trait.BOND))
				+ when(Trait.MANAGEMENT_SUBNET, "network management VALUE.0/24 on nic eth4\n")
				+ when(Trait.SECOND_SERVICE, "network second VALUE.0/24 on nic eth5\n");
	}

	private String roles(String network) {
		return (get(Trait.SECOND_LINK).equals(network) ? "ring1 " : "")
				+ (get(Trait.MIGRATION).equals(network) && hasGuest ? "migration" : "");
	}

	private String quorumDevice() {
		String subnet = get(Trait.LAN_SUBNET);
		if (get(Trait.QUORUM_DEVICE).equals("routed")) {
			subnet = "198.51.100";
		} else if (get(Trait.QUORUM_DEVICE).equals("second") && !get(Trait.SECOND_SERVICE).isEmpty()) {
			subnet = get(Trait.SECOND_SERVICE);
		}
		return when(Trait.QUORUM_DEVICE, "qdevice { host arbiter }\nhost arbiter " + subnet + ".40\n");
	}

	private String nodes() {
		String bmcs = get(get(Trait.MANAGEMENT_SUBNET).isEmpty() ? Trait.CLUSTER_SUBNET : Trait.MANAGEMENT_SUBNET);
		StringBuilder text = new StringBuilder();
		StringBuilder names = new StringBuilder();
		for (int id = 1; id <= Integer.parseInt(get(Trait.NODES)); id++) {
			text.append("node n%1$d id %1$d {\nbmc %2$s.10%1$d  method bmc { call bmc }\n".formatted(id, bmcs));
			for (int nic = 0; nic < 6; nic++) {
				text.append("nic eth%1$d mac 00:00:5E:00:53:%2$d%1$d%3$s\n".formatted(nic, id,
						nic < 2 ? " in bond0" : ""));
			}
			text.append("}\n");
			names.append("node n%1$d { ring0_addr \"n%1$d.beat\" }\n".formatted(id));
		}
		return text + (get(Trait.COROSYNC_NAMES).equals("yes") ? "configure corosync { nodelist {\n" + names + "} }\n"
				: "");
	}

	private String service() {
		return """
				drbd { resource data on sdb1 between n1, n2 { minor 0  port %1$s } }
				service web in pair {
				clients %2$s.%3$s
				start drbd data { start fs www { mountpoint /var/www  fstype ext4
				start ip %2$s.%4$s/24 { start systemd nginx } } }
				}
				""".formatted(get(Trait.DRBD_PORT), get(Trait.LAN_SUBNET), get(Trait.CLIENTS),
				get(Trait.FLOATING_ADDRESS));
	}

	private String guest() {
		return """
				drbd { resource vm1 on sdb1 between n1, n2 { minor 0  port %s  dual-primary } }
				guest vm1 { memory 1GiB  cpus 1  install /srv/install.iso  resource vm1  bridge vbr0 }
				vm vm1 in pair
				""".formatted(get(Trait.DRBD_PORT));
	}
}
