package org.clusterwright.formats.cibtext;

import java.util.List;

/** The options of {@code pcs cluster setup --name}, from cluster.py in pcs 0.9.169. */
record OldPcsSetup(TextCorosync file, PcsOptions options) {
	void read() {
		Element totem = file.section("totem").set("transport", "udpu");
		if (!options.value("--encryption").orElse("0").equals("1")) {
			totem.set("secauth", "off");
		}
		if (options.has("--addr0") || file.nodes().values().stream().anyMatch(node -> node.has("ring1_addr"))) {
			totem.set("rrp_mode", "passive");
		}
		if (options.has("--ipv6")) {
			totem.set("ip_version", "ipv6");
		}
		take(totem, "rrp_mode", "--rrpmode");
		List.of("transport", "token", "token_coefficient", "join", "consensus", "miss_count_const", "fail_recv_const",
				"netmtu").forEach(name -> take(totem, name, "--" + name));
		List.of("wait_for_all", "auto_tie_breaker", "last_man_standing", "last_man_standing_window")
				.forEach(name -> take(file.section("quorum"), name, "--" + name));
		for (int ring = 0; totem.get("transport").equals("udp") && options.has("--addr" + ring); ring++) {
			ring(totem.add("interface", Element.NO_LINE), ring);
		}
		options.words().end();
	}

	private void ring(Element section, int number) {
		section.set("ringnumber", String.valueOf(number));
		take(section, "bindnetaddr", "--addr" + number);
		if (options.has("--broadcast" + number)) {
			section.set("broadcast", "yes");
			return;
		}
		section.set("mcastaddr", "239.255." + (number + 1) + ".1").set("mcastport", "5405");
		take(section, "mcastaddr", "--mcast" + number);
		take(section, "mcastport", "--mcastport" + number);
		take(section, "ttl", "--ttl" + number);
	}

	private void take(Element section, String name, String option) {
		options.value(option)
				.ifPresent(value -> file.set(section, name, new Pair(name, value, options.words().line())));
	}
}
