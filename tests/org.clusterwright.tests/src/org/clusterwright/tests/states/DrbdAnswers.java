package org.clusterwright.tests.states;

import java.util.List;
import java.util.function.Function;

/** What a node tells of DRBD, in the lines of the recorded answers. */
record DrbdAnswers(ModelCluster cluster, Machine node) {
	private static final String END = "exists -\n";
	private static final String LUN = "device /dev/sdd /dev/sdd 1073741824 -\n";

	private String recorded() {
		return cluster.layout.recorded(node.name).get("storage");
	}

	/** A recorded line of events2, with other values. */
	private String line(String kind, String peer, String... pairs) {
		String line = Texts.first("(exists " + kind + " name:" + cluster.layout.service() + " " + peer + ".*)",
				recorded());
		for (int i = 0; i < pairs.length; i += 2) {
			line = Texts.match("( " + pairs[i] + ":)\\S+", line).replaceFirst("$1" + pairs[i + 1]);
		}
		return line + "\n";
	}

	/** The recording has one resource. A second one gets its lines, with other names and numbers. */
	private String each(Function<ReplicatedData, String> lines) {
		String disk = node.id.equals("1") ? "sda" : "sdb";
		StringBuilder all = new StringBuilder();
		int minor = 0;
		for (ReplicatedData data : cluster.data.stream().filter(one -> one.isDrbd).toList()) {
			all.append(minor == 0 ? lines.apply(data)
					: lines.apply(data).replaceAll("files|data(?=-1)", data.id.substring("drbd-".length()))
							.replaceAll("(minor[: ]|drbd|^ )0", "$1" + minor).replace(disk, minor == 1 ? "sdc" : "sde")
							.replace("7789", String.valueOf(7789 + minor)));
			minor++;
		}
		return all.toString();
	}

	String events() {
		return each(data -> {
			if (!data.isUp(node)) {
				return "";
			}
			StringBuilder connections = new StringBuilder();
			StringBuilder devices = new StringBuilder(line("device", "", "disk", data.on(node).disk));
			// DRBD 8.4 lists no connection while it is StandAlone.
			for (Machine peer : cluster.layout.isPair() && data.on(node).isStandAlone ? List.<Machine>of() : others()) {
				String id = cluster.layout.isPair() ? "" : "peer-node-id:" + peer.id;
				connections.append(line("connection", id, "connection", connection(data, peer), "role",
						role(data, peer)));
				devices.append(line("peer-device", id, "replication", replication(data, peer), "peer-disk",
						disk(data, peer)));
			}
			return line("resource", "", "role", role(data, node), "suspended", data.isFrozen(node) ? "fencing" : "no")
					+ connections + devices;
		}) + END;
	}

	private List<Machine> others() {
		return cluster.nodes.stream().filter(other -> other != node).toList();
	}

	private String connection(ReplicatedData data, Machine peer) {
		return data.peers(node).contains(peer) ? "Connected" : data.on(node).isStandAlone ? "StandAlone" : "Connecting";
	}

	private String role(ReplicatedData data, Machine peer) {
		return peer != node && !data.peers(node).contains(peer) ? "Unknown"
				: peer.isPromoted(data.id) ? "Primary" : "Secondary";
	}

	private String disk(ReplicatedData data, Machine peer) {
		return data.peers(node).contains(peer) ? data.on(peer).disk
				: data.on(node).outdatedPeers.contains(peer) ? ReplicatedData.OUTDATED : "DUnknown";
	}

	private String replication(ReplicatedData data, Machine peer) {
		return !data.peers(node).contains(peer) ? "Off" : data.on(node).pausesLeft > 0 ? "SyncTarget"
				: data.on(peer).pausesLeft > 0 ? "SyncSource" : "Established";
	}

	String proc() {
		Machine peer = others().getFirst();
		return !cluster.layout.isPair() ? "version: 9.2.12 (api:2/proto:86-122)\n"
				: "version: 8.4.11 (api:1/proto:86-101)\n" + each(data -> !data.isUp(node) ? "" : " 0: cs:"
						+ (replication(data, peer).startsWith("Sync") ? replication(data, peer)
								: connection(data, peer).replace("Connecting", "WFConnection"))
						+ " ro:" + role(data, node) + "/" + role(data, peer) + " ds:" + data.on(node).disk + "/"
						+ disk(data, peer) + " C r-----\n    ns:424 nr:2308 dw:19748 dr:246 al:5 bm:0 lo:0 pe:0 ua:0 "
						+ "ap:0 ep:1 wo:f oos:560\n");
	}

	/** Of "drbdadm dstate", which reads the metadata of a resource that is down. */
	String disks() {
		return cluster.drbd().isEmpty() ? null : each(data -> cluster.layout.service()
				+ (data.on(node).isBlank && !data.isUp(node) ? ""
				: " " + data.on(node).disk + "/" + disk(data, others().getFirst())) + "\n");
	}

	String storage() {
		if (cluster.drbd().isEmpty()) {
			return END + "end\n";
		}
		List<String> parameters = Texts.all("(<nvpair .*name=\"(?:device|config|pgdata)\".*)", node.configuration);
		return Texts.lines(parameters.stream().map("cib "::concat)) + events() + each(this::storage)
				+ (cluster.layout.hasVolumes() ? LUN : "");
	}

	private String storage(ReplicatedData data) {
		ReplicatedData.Copy copy = data.on(node);
		String rest = Texts.match("(?m)^(mounted|in-use /dev/drbd|device /dev/drbd" + (data.isUp(node) ? "1" : "")
				+ ").*\n", recorded().substring(recorded().indexOf("\nresource " + cluster.layout.service()) + 1))
				.replaceAll("");
		return Texts.first("(cib .*\n)", recorded())
				+ (copy.isBlank ? "" : "metadata " + cluster.layout.service() + "/0 "
						+ (copy.disk.matches("Inconsistent|Diskless") ? "inconsistent\n" : "consistent\n"))
				+ (copy.isBlank ? rest.replace(" drbd\n", " -\n") : rest);
	}
}
