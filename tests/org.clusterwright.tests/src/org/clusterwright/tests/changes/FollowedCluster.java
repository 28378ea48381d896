package org.clusterwright.tests.changes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.state.Design;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.NativeFile;

/** Nodes that are given the commands of a written procedure. It knows a step only by those commands. */
final class FollowedCluster {
	static final String NFTABLES = "/etc/nftables.conf";
	static final String COROSYNC = "/etc/corosync/corosync.conf";
	static final String HOSTS = "/etc/hosts";
	static final String CIB = "/etc/pacemaker/cib.xml";
	private static final String RUNS = "systemctl --quiet is-active pacemaker";
	private static final Pattern NETWORK = Pattern.compile("/etc/(network/|netplan/|NetworkManager/system-conn).*");
	private static final Pattern ONLY = Pattern.compile("--only '?([^ ']+)");
	private static final Pattern WRITE = Pattern.compile("echo '(.*)' (>>?) (/etc/\\S+)");
	private static final Pattern MOVE = Pattern.compile("\\bmv (?:--backup=numbered )?(/etc/\\S+) ([^ ;]+)");
	private static final Pattern DELETE = Pattern.compile("rm -f (/etc/\\S+)");

	/** One machine. What runs there has been read from its disk at some earlier time. */
	static final class Node {
		final Map<String, String> disk = new TreeMap<>();
		final Map<String, String> firewall = new TreeMap<>();
		/** The designs whose network files it has on its disk, and has booted with. Null on a blank machine. */
		Design networkOnDisk;
		Design network;
		/** corosync.conf and /etc/hosts as corosync has read them. Null while it is stopped. */
		String corosync;
		String corosyncHosts;

		Node copy() {
			Node copy = new Node();
			copy.disk.putAll(disk);
			copy.firewall.putAll(firewall);
			copy.networkOnDisk = networkOnDisk;
			copy.network = network;
			copy.corosync = corosync;
			copy.corosyncHosts = corosyncHosts;
			return copy;
		}

		void loadFirewall() {
			firewall.clear();
			firewall.putAll(disk);
			firewall.keySet().removeIf(path -> !path.equals(NFTABLES) && !path.matches("/etc/firewalld/.*\\.xml"));
		}

		void boot() {
			network = networkOnDisk;
			corosync = null;
			loadFirewall();
		}

		void startCorosync() {
			corosync = disk.get(COROSYNC);
			corosyncHosts = disk.get(HOSTS);
		}
	}

	final Map<String, Node> nodes = new TreeMap<>();
	/** The design whose CIB is loaded. */
	Design cib;
	boolean stopsAllResources;

	private FollowedCluster() {
	}

	/** As it runs after a first build. */
	FollowedCluster(Design design) {
		cib = design;
		for (String name : design.nodeNames()) {
			Node node = new Node();
			for (NativeFile file : design.files(name)) {
				node.disk.put(file.pathOnNode(), file.content().text());
			}
			node.networkOnDisk = design;
			node.boot();
			node.startCorosync();
			nodes.put(name, node);
		}
	}

	FollowedCluster copy() {
		FollowedCluster copy = new FollowedCluster();
		nodes.forEach((name, node) -> copy.nodes.put(name, node.copy()));
		copy.cib = cib;
		copy.stopsAllResources = stopsAllResources;
		return copy;
	}

	/** The nodes that run the cluster. */
	Map<String, Node> members() {
		Map<String, Node> members = new HashMap<>(nodes);
		members.values().removeIf(node -> node.corosync == null);
		return members;
	}

	FollowedCluster afterRebootOf(String name) {
		FollowedCluster after = copy();
		after.nodes.get(name).boot();
		after.nodes.get(name).startCorosync();
		return after;
	}

	/** @param bundle the design in whose bundle the commands run */
	void follow(List<Block.Commands> section, Design bundle) {
		for (Block.Commands commands : section) {
			List<String> where = commands.where().runs().stream().map(RichText.Run::text)
					.filter(word -> word.matches("n\\d")).toList();
			for (String name : where) {
				boolean runs = nodes.computeIfAbsent(name, _ -> new Node()).corosync != null;
				if (!commands.lines().startsWith(runs ? "if ! " + RUNS : "if " + RUNS)) {
					commands.lines().lines().forEach(line -> run(name, line, bundle));
				}
			}
		}
	}

	private void run(String name, String line, Design bundle) {
		Node node = nodes.get(name);
		changeFiles(name, line, bundle);
		if (line.equals("reboot")) {
			node.boot();
		} else if (line.equals("nft -f " + NFTABLES) || line.equals("firewall-cmd --reload")) {
			node.loadFirewall();
		} else if (line.startsWith("nft 'add rule")) {
			node.firewall.merge(NFTABLES, line.substring("nft '".length(), line.length() - 1) + "\n", String::concat);
		} else if (line.startsWith("systemctl stop corosync")) {
			node.corosync = null;
		} else if (line.startsWith("systemctl start corosync") && node.corosync == null) {
			node.startCorosync();
		} else if (line.equals("corosync-cfgtool -R")) {
			members().values().forEach(Node::startCorosync);
		} else if (line.contains("sh steps/60-load-cib.sh") && !line.contains("--check")) {
			cib = bundle;
		} else if (line.contains("crm_attribute --name stop-all-resources")) {
			stopsAllResources = line.contains("--update true");
		}
	}

	private void changeFiles(String name, String line, Design bundle) {
		Node node = nodes.get(name);
		Matcher write = WRITE.matcher(line);
		Matcher move = MOVE.matcher(line);
		Matcher delete = DELETE.matcher(line);
		if (line.startsWith("sh install.sh")) {
			ONLY.matcher(line).results().map(found -> found.group(1)).forEach(path -> {
				node.disk.put(path, bundle.text(name, path));
				node.networkOnDisk = NETWORK.matcher(path).matches() ? bundle : node.networkOnDisk;
			});
		} else if (write.matches()) {
			String head = write.group(2).equals(">>") ? node.disk.get(write.group(3)) : "";
			node.disk.put(write.group(3), head + write.group(1) + "\n");
		} else if (move.find() && node.disk.containsKey(move.group(1))) {
			node.disk.put(move.group(2), node.disk.remove(move.group(1)));
			node.networkOnDisk = NETWORK.matcher(move.group(1)).matches() ? bundle : node.networkOnDisk;
		} else if (delete.matches()) {
			node.disk.remove(delete.group(1));
		}
	}
}
