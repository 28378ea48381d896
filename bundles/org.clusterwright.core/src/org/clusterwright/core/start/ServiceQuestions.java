package org.clusterwright.core.start;

import static org.clusterwright.core.start.Elements.MAKE;
import static org.clusterwright.core.start.Elements.named;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Conventions;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;

/** One or two active/passive services, each with a file system, a server and a floating address. */
final class ServiceQuestions {
	private static final int FLOATING_DISTANCE = 39;
	private static final String NONE = "none";

	private final Interview ask;
	private final Cluster cluster;
	private final NetworkQuestions networks;
	private final StorageQuestions storage;
	private final Conventions conventions;
	/** Ends the ids of the questions: empty for the first service. */
	private String suffix = "";

	ServiceQuestions(Interview ask, Cluster cluster, NetworkQuestions networks, StorageQuestions storage) {
		this.ask = ask;
		this.cluster = cluster;
		this.networks = networks;
		this.storage = storage;
		conventions = Stacks.of(cluster).conventions();
	}

	void build(Template workload) {
		ask.topic(Question.Topic.WORKLOAD);
		Map<String, Template> others = new LinkedHashMap<>();
		Stream.of(Template.values()).filter(t -> t.isWorkload() && !t.hasGuests() && t != workload).forEach(t -> others.put(t.id(), t));
		boolean alone = storage.isShared() || !others.containsKey(ask.peek("also"));
		service(workload, alone);
		if (!storage.isShared()) {
			Optional.ofNullable(others.get(ask.choice("also", NONE, Stream.concat(Stream.of(NONE), others.keySet().stream()).toList()))).ifPresent(second -> {
				suffix = QuestionTexts.SECOND;
				service(second, true);
			});
		}
	}

	/** The {@code last} service takes the rest of the disk. */
	private void service(Template workload, boolean last) {
		String usual = workload == Template.NFS ? "files" : workload == Template.APACHE ? "web" : "db";
		Set<String> taken = NextFree.names(cluster, Literals.SERVICE);
		String name = ask.required(id("service"), taken.contains(usual) ? NextFree.name(usual, taken) : usual);
		Service service = ask.put(cluster, named(MAKE.createService(), name), id("service"));
		String address = networks.address(id("address"), networks.lan(), FLOATING_DISTANCE) + "/" + networks.lan().getSubnet().prefix();
		ServiceResource fs = fileSystem(service, device(name, last));
		switch (workload) {
			case POSTGRESQL -> server(fs, address, conventions.postgresql());
			case MARIADB -> server(fs, address, conventions.mariadb());
			case APACHE -> server(fs, address, conventions.apache());
			default -> nfs(service, fs, address);
		}
		ask.set(fs, "fstype", ask.choice(id("fstype"), conventions.fileSystem(), List.of("xfs", "ext4")), id("fstype"));
		Parameters.set(fs, "force-unmount", "yes");
	}

	private String id(String question) {
		return question + suffix;
	}

	/** The full path of the device for a service's data. */
	private String device(String service, boolean last) {
		if (storage.isShared()) {
			return storage.lun();
		}
		if (storage.hasOwnVolumes()) {
			return ask.required(id("volume"), "/dev/vg0/" + service).replaceFirst("^(?!/)", "/dev/");
		}
		return "/dev/" + (last ? storage.allocate(MAKE.createRestAmount(), "size") : storage.allocate(Elements.amount(ask.size("data-size", "200GiB")), "data-size"));
	}

	private ServiceResource fileSystem(Service service, String device) {
		List<Node> nodes = Statements.all(cluster, Node.class);
		List<Node> hosts = storage.hosts(id("peers"), ask.node(id("node"), suffix.isEmpty() ? nodes.getFirst() : nodes.getLast(), nodes));
		service.setDomain(Elements.domain(cluster, hosts));
		String name = service.getName();
		ServiceResource fs = Elements.start(storage.isReplicated() ? Elements.start(service, "drbd", name) : service, "fs", name + "_fs");
		if (storage.isReplicated()) {
			storage.resource(name, storage.hasOwnVolumes() ? device : device.substring("/dev/".length()), hosts, id(storage.hasOwnVolumes() ? "volume" : "service"));
		} else {
			ask.set(fs, "device", device, storage.isShared() ? "lun" : id("volume"));
		}
		return fs;
	}

	/** The address starts first, so that the server can bind to it. */
	private void server(ServiceResource fs, String address, Conventions.Server server) {
		Parameters.set(fs, "mountpoint", server.directory());
		ServiceResource daemon = Elements.start(floating(fs, address), server.type(), server.name());
		new TreeMap<>(server.parameters()).forEach((key, value) -> Parameters.set(daemon, key, value));
	}

	/** The address starts last and stops first; otherwise clients get stale file handles during a failover. */
	private void nfs(Service service, ServiceResource fs, String address) {
		String name = service.getName();
		String directory = ask.required(id("mountpoint"), "/srv/nfs").replaceFirst("(?<=.)/$", "");
		ask.set(fs, "mountpoint", directory, id("mountpoint"));
		List<String> clients = Interview.words(ask.required(id("clients"), networks.lan().getSubnet().toString()));
		if (Stacks.catalog(cluster).resourceAgents().of("exportfs").isEmpty()) {
			ServiceResource export = Elements.start(fs, "nfsexport", name + "_export");
			for (int i = 0; i < clients.size(); i++) {
				ServiceResource client = Elements.start(export, "nfsclient", numbered(name + "_clients", i));
				ask.set(client, "target", host(clients.get(i)), id("clients"));
				Parameters.set(client, "options", access(clients.get(i)));
			}
			floating(fs, address);
			return;
		}
		ServiceResource server = Elements.start(fs, "nfsserver", name + "_server");
		ask.comments.put(server, "The lock state fails over with the data, but stays outside the export.");
		Parameters.set(server, "nfs-shared-infodir", directory + "/state");
		Parameters.set(server, "nfs-no-notify", "true");
		String exported = ask.required(id("export"), directory + "/export").replaceFirst("(?<=.)/$", "");
		if (!exported.startsWith(directory + "/") || (exported + "/").startsWith(directory + "/state/")) {
			ask.reject(id("export"), "Enter a directory below " + directory + " other than state, which holds the server's locks");
		}
		for (int i = 0; i < clients.size(); i++) {
			ServiceResource export = Elements.start(server, "exportfs", numbered(name + "_export", i));
			ask.set(export, "directory", exported, id("export"));
			ask.set(export, "clientspec", host(clients.get(i)), id("clients"));
			Parameters.set(export, "fsid", "1");
			Parameters.set(export, "options", access(clients.get(i)));
		}
		// NFSv3 clients reclaim their locks only if the notification comes from the address that they mounted.
		Parameters.set(Elements.start(floating(server, address), "nfsnotify", name + "_notify"), "source-host", address.substring(0, address.indexOf('/')));
	}

	/** A client may end in (ro) or (rw), as in /etc/exports. */
	private static String host(String client) {
		return client.replaceFirst("(?<=.)\\(r[ow]\\)$", "");
	}

	private static String access(String client) {
		return client.endsWith("(ro)") ? "ro" : "rw,sync";
	}

	private static String numbered(String name, int index) {
		return index == 0 ? name : name + (index + 1);
	}

	private ServiceResource floating(Block parent, String address) {
		ServiceResource ip = Elements.start(parent, "ip", address);
		ask.sources.put(ip, List.of(id("address")));
		// Where corosync has another network, a node that loses the LAN stays a member and would keep the service.
		SettingSpec watch = Stacks.catalog(cluster).resourceAgents().of("ip").orElseThrow().parameters().get("monitor-link");
		if (Statements.all(cluster, Network.class).size() > 1 && !watch.defaultText().equals(Optional.of("yes"))) {
			Parameters.set(ip, watch.key(), "yes");
		}
		return ip;
	}
}
