package org.clusterwright.tests.apply;

import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;

import org.clusterwright.tests.Designs;

/** The CIB of a practice cluster, with the fencing of node1 spelled in a random way that the fencer's source allows. */
final class RespelledFencing {
	private static final String TARGET = "node1.example.com";
	private static final String PEER = "node2.example.com";

	enum Fault {
		NONE, MISNAMED, DISABLED, BANNED, WRONG_LEVEL
	}

	private final Random random;
	private final Fault fault;

	RespelledFencing(Random random, Fault fault) {
		this.random = random;
		this.fault = fault;
	}

	private String any(String... choices) {
		return choices[random.nextInt(choices.length)];
	}

	String cib() {
		String ban = fault != Fault.BANNED ? "" : "<rsc_location id='ban' rsc='own' node='" + PEER + "' score='"
				+ any("-INFINITY", "-1000000", "-5") + "'/>";
		String peer = "<primitive id='peer' class='stonith' type='fence_ipmilan'>"
				+ set("p", "ip=192.0.2.102", "pcmk_host_list=" + PEER) + "</primitive>";
		return Designs.read("testdata/status/practice-cib.xml")
				.replaceAll("(?s)<(primitive|lrm_resource) id=\"(bmc|pdu).*?</\\1>", "")
				.replaceAll("<rsc_location id=\"location-bmc.*", "")
				.replaceFirst("(?s)<fencing-topology>.*</fencing-topology>", Matcher.quoteReplacement(levels()))
				.replaceFirst("(<node id=\"1\".*)/>", "$1>" + set("n", "rack=a") + "</node>")
				.replace("<resources>", "<resources>" + device() + peer).replace("<constraints>", "<constraints>" + ban)
				.replace('\'', '"');
	}

	private String device() {
		String name = any(TARGET, TARGET.toUpperCase(Locale.ROOT), "Node1.Example.com");
		String hosts = fault == Fault.MISNAMED
				? any("pcmk_host_list=node1", "pcmk_host_map=node1:1", "pcmk_host_map=spare:1,@:2", "pcmk_host_map=@",
						"pcmk_host_list=spare:@", "pcmk_host_check=static-list", "pcmk_host_list=", "hostname=node1",
						"pcmk_host_list=@|pcmk_host_check=static")
				: any("pcmk_host_list=@", "pcmk_host_list=spare,@", "pcmk_host_list= spare ;@ ", "pcmk_host_list=@:1",
						"pcmk_host_map=@:1", "pcmk_host_map=spare=a\\ b @=2;", "pcmk_host_list=spare|pcmk_host_map=@:1",
						"pcmk_host_list=spare|pcmk_host_check=NONE", "pcmk_host_list=@|pcmk_host_check=Static-List",
						"hostname=@");
		boolean isGlue = hosts.startsWith("hostname");
		String agent = "class='stonith' type='" + (isGlue ? "external/ipmi" : "fence_ipmilan") + "'>";
		String list = set("h", hosts.replace("@", name).split("\\|"));
		String own = set("o", (isGlue ? "ipaddr" : "ip") + "=192.0.2.101");
		String role = fault != Fault.DISABLED ? ""
				: set("m", "target-role=" + any("Stopped", "stopped")).replace("instance_", "meta_");
		String primitive = "<primitive id='own' " + agent + own;
		return any(primitive + list + role + "</primitive>",
				"<template id='t' " + agent + list + role + "</template><primitive id='own' template='t'>" + own
						+ "</primitive>",
				"<template id='t' " + agent + list + "</template>" + primitive + "<instance_attributes id-ref='h'/>"
						+ role + "</primitive>",
				"<group id='g'>" + list + role + primitive + "</primitive></group>");
	}

	private String levels() {
		String target = any("target='" + TARGET + "'", "target='" + TARGET.toUpperCase(Locale.ROOT) + "'",
				"target-pattern='^node[[:digit:]]?1\\.'", "target-attribute='rack' target-value='a'");
		String levels = fault == Fault.WRONG_LEVEL ? any("1 peer", "3 own,peer", "2 own|2 peer")
				: any("", "1 own", "9 own", "1 peer|2 own");
		StringBuilder text = new StringBuilder();
		for (String level : levels.isEmpty() ? new String[0] : levels.split("\\|")) {
			text.append("<fencing-level id='l" + text.length() + "' " + target + " index='"
					+ level.replace(" ", "' devices='") + "'/>");
		}
		return text.isEmpty() ? "" : "<fencing-topology>" + text + "</fencing-topology>";
	}

	private static String set(String id, String... pairs) {
		StringBuilder text = new StringBuilder("<instance_attributes id='" + id + "'>");
		for (String pair : pairs) {
			String[] parts = pair.split("=", 2);
			text.append("<nvpair id='" + id + "-" + parts[0] + "' name='" + parts[0] + "' value='" + parts[1] + "'/>");
		}
		return text + "</instance_attributes>";
	}
}
