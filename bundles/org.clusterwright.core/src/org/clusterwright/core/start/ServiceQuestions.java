package org.clusterwright.core.start;

import static org.clusterwright.core.start.Elements.MAKE;
import static org.clusterwright.core.start.Elements.named;

import java.util.List;
import java.util.TreeMap;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Conventions;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;

/** An active/passive service: a file system, a server and a floating address. */
final class ServiceQuestions {
	private static final int FLOATING_DISTANCE = 39;

	private final Interview ask;
	private final Cluster cluster;
	private final NetworkQuestions networks;
	private final StorageQuestions storage;
	private final Conventions conventions;

	ServiceQuestions(Interview ask, Cluster cluster, NetworkQuestions networks, StorageQuestions storage) {
		this.ask = ask;
		this.cluster = cluster;
		this.networks = networks;
		this.storage = storage;
		conventions = Stacks.of(cluster).conventions();
	}

	void build(Template workload) {
		ask.topic(Question.Topic.WORKLOAD);
		String name = ask.required("service", workload == Template.NFS ? "files" : workload == Template.APACHE ? "web" : "db");
		Service service = ask.put(cluster, named(MAKE.createService(), name), "service");
		String address = networks.address("address", networks.lan(), FLOATING_DISTANCE) + "/" + networks.lan().getSubnet().prefix();
		ServiceResource fs = fileSystem(service);
		switch (workload) {
			case POSTGRESQL -> server(fs, address, conventions.postgresql());
			case MARIADB -> server(fs, address, conventions.mariadb());
			case APACHE -> server(fs, address, conventions.apache());
			default -> nfs(service, fs, address);
		}
		ask.set(fs, "fstype", ask.choice("fstype", conventions.fileSystem(), List.of("xfs", "ext4")), "fstype");
		Parameters.set(fs, "force-unmount", "yes");
	}

	private ServiceResource fileSystem(Service service) {
		List<Node> nodes = Statements.all(cluster, Node.class);
		List<Node> hosts = storage.hosts("peers", ask.node("node", nodes.getFirst(), nodes));
		service.setDomain(Elements.domain(cluster, hosts));
		String name = service.getName();
		ServiceResource fs = Elements.start(storage.isReplicated() ? Elements.start(service, "drbd", name) : service, "fs", name + "_fs");
		if (storage.isReplicated()) {
			storage.resource(name, storage.allocate(MAKE.createRestAmount(), "size"), hosts, "service");
		} else {
			ask.set(fs, "device", storage.wholeDevice(), "lun");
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
		String directory = ask.required("mountpoint", "/srv/nfs").replaceFirst("(?<=.)/$", "");
		ask.set(fs, "mountpoint", directory, "mountpoint");
		String clients = ask.required("clients", networks.lan().getSubnet().toString());
		if (Interview.words(clients).size() > 1) {
			ask.reject("clients", "Enter one subnet or host; you can add more exports in the design");
		}
		if (Stacks.catalog(cluster).resourceAgents().of("exportfs").isEmpty()) {
			ServiceResource client = Elements.start(Elements.start(fs, "nfsexport", name + "_export"), "nfsclient", name + "_clients");
			ask.set(client, "target", clients, "clients");
			Parameters.set(client, "options", "rw,sync");
			floating(fs, address);
			return;
		}
		ServiceResource server = Elements.start(fs, "nfsserver", name + "_server");
		ask.comments.put(server, "The lock state fails over with the data, but stays outside the export.");
		Parameters.set(server, "nfs-shared-infodir", directory + "/state");
		Parameters.set(server, "nfs-no-notify", "true");
		ServiceResource export = Elements.start(server, "exportfs", name + "_export");
		Parameters.set(export, "directory", directory + "/export");
		ask.set(export, "clientspec", clients, "clients");
		Parameters.set(export, "fsid", "1");
		Parameters.set(export, "options", "rw,sync");
		// NFSv3 clients reclaim their locks only if the notification comes from the address that they mounted.
		Parameters.set(Elements.start(floating(server, address), "nfsnotify", name + "_notify"), "source-host", address.substring(0, address.indexOf('/')));
	}

	private ServiceResource floating(Block parent, String address) {
		ServiceResource ip = Elements.start(parent, "ip", address);
		ask.sources.put(ip, List.of("address"));
		return ip;
	}
}
