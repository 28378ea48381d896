package org.clusterwright.core.start;

import static org.clusterwright.core.start.Elements.MAKE;
import static org.clusterwright.core.start.Elements.named;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Conventions;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.WholeTexts;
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
		if (workload != Template.NFS) {
			admit(service, workload != Template.APACHE);
		}
		switch (workload) {
			case POSTGRESQL -> server(fs, address, conventions.postgresql());
			case MARIADB -> server(fs, address, conventions.mariadb());
			case APACHE -> server(fs, address, conventions.apache());
			default -> files(service, fs, address);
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
		if (storage.usesHaLvm()) {
			return onVolumeGroup(service, device);
		}
		ServiceResource fs = Elements.start(storage.isReplicated() ? Elements.start(service, "drbd", name) : service, "fs", name + "_fs");
		if (storage.isReplicated()) {
			storage.resource(name, storage.hasOwnVolumes() ? device : device.substring("/dev/".length()), hosts, id(storage.hasOwnVolumes() ? "volume" : "service"));
		} else {
			ask.set(fs, "device", device, storage.isShared() ? "lun" : id("volume"));
		}
		return fs;
	}

	private ServiceResource onVolumeGroup(Service service, String lun) {
		String name = service.getName();
		VolumeGroup group = ask.put(cluster, named(MAKE.createVolumeGroup(), ask.required("service-group", "vg_" + name)), "service-group");
		group.getPhysicalVolumes().add(MAKE.createPhysicalVolume());
		group.getPhysicalVolumes().getFirst().setDevice(Names.isSafe(group, lun.substring(lun.lastIndexOf('/') + 1)) ? lun : "/dev/mapper/data");
		LogicalVolume volume = ask.put(group, Elements.volume(ask.required("service-volume", "lv_" + name), MAKE.createRestAmount()), "service-volume");
		ServiceResource lvm = Elements.start(service, "lvm", name + "_lvm");
		ask.set(lvm, "vg-name", group.getName(), "service-group");
		ServiceResource fs = Elements.start(lvm, "fs", name + "_fs");
		ask.set(fs, "device", "/dev/" + group.getName() + "/" + volume.getName(), "service-volume");
		return fs;
	}

	/** The stack may have no word for this. A database has to be told who its clients are; other servers are open to anyone by default. */
	private void admit(Service service, boolean required) {
		if (canLimitClients()) {
			String clients = required ? ask.required(id("allowed"), networks.lan().getSubnet().toString()) : ask.text(id("allowed"), "");
			ask.setAll(service, "clients", Interview.words(clients), id("allowed"));
		}
	}

	private boolean canLimitClients() {
		return Stacks.catalog(cluster).spec("service", "clients").isPresent();
	}

	/** The address starts first, so that the server can bind to it. */
	private void server(ServiceResource fs, String address, Conventions.Server server) {
		Parameters.set(fs, "mountpoint", server.directory());
		ServiceResource daemon = Elements.start(floating(fs, address), server.type(), server.name());
		new TreeMap<>(server.parameters()).forEach((key, value) -> Parameters.set(daemon, key, value));
	}

	private void files(Service service, ServiceResource fs, String address) {
		String protocols = ask.choice(id("protocols"), "nfs", List.of("nfs", "smb", "both"));
		String directory = ask.required(id("mountpoint"), protocols.equals("nfs") ? "/srv/nfs" : "/srv/files").replaceFirst("(?<=.)/$", "");
		ask.set(fs, "mountpoint", directory, id("mountpoint"));
		List<String> clients = Interview.words(ask.required(id("clients"), networks.lan().getSubnet().toString()));
		List<String> hosts = clients.stream().map(ServiceQuestions::host).distinct().toList();
		if (canLimitClients() && hosts.stream().allMatch(ValueType.SUBNET::accepts)) {
			ask.setAll(service, "clients", hosts, id("clients"));
		}
		boolean exportfs = Stacks.catalog(cluster).resourceAgents().of("exportfs").isPresent();
		String exported = exportfs || !protocols.equals("nfs") ? exported(directory) : directory;
		ServiceResource ip = protocols.equals("smb") ? floating(fs, address)
				: exportfs ? nfs(service.getName(), fs, directory, exported, clients, address) : nfsByExportTree(service.getName(), fs, clients, address);
		if (!protocols.equals("nfs")) {
			Elements.start(ip, "script", "smb");
			samba(service, directory, exported, clients);
		}
	}

	private String exported(String directory) {
		String exported = ask.required(id("export"), directory + "/export").replaceFirst("(?<=.)/$", "");
		if (!exported.startsWith(directory + "/") || (exported + "/").startsWith(directory + "/state/")) {
			ask.reject(id("export"), "Enter a directory below " + directory + " other than state, which holds the server's locks");
		}
		return exported;
	}

	/** Returns the address, which starts last and stops first; otherwise clients get stale file handles during a failover. */
	private ServiceResource nfs(String name, ServiceResource fs, String directory, String exported, List<String> clients, String address) {
		ServiceResource server = Elements.start(fs, "nfsserver", name + "_server");
		ask.comments.put(server, "The lock state fails over with the data, but stays outside the export.");
		Parameters.set(server, "nfs-shared-infodir", directory + "/state");
		Parameters.set(server, "nfs-no-notify", "true");
		for (int i = 0; i < clients.size(); i++) {
			ServiceResource export = Elements.start(server, "exportfs", numbered(name + "_export", i));
			ask.set(export, "directory", exported, id("export"));
			ask.set(export, "clientspec", host(clients.get(i)), id("clients"));
			Parameters.set(export, "fsid", "1");
			Parameters.set(export, "options", access(clients.get(i)));
		}
		ServiceResource ip = floating(server, address);
		// NFSv3 clients reclaim their locks only if the notification comes from the address that they mounted.
		Parameters.set(Elements.start(ip, "nfsnotify", name + "_notify"), "source-host", address.substring(0, address.indexOf('/')));
		return ip;
	}

	private ServiceResource nfsByExportTree(String name, ServiceResource fs, List<String> clients, String address) {
		ServiceResource export = Elements.start(fs, "nfsexport", name + "_export");
		for (int i = 0; i < clients.size(); i++) {
			ServiceResource client = Elements.start(export, "nfsclient", numbered(name + "_clients", i));
			ask.set(client, "target", host(clients.get(i)), id("clients"));
			Parameters.set(client, "options", access(clients.get(i)));
		}
		return floating(fs, address);
	}

	/** A standalone server whose accounts and identity fail over with the data. */
	private void samba(Service service, String directory, String exported, List<String> clients) {
		String share = ask.required(id("share"), service.getName());
		if (!share.matches("(?!(?i:global|homes|printers)$)[\\w$.-]{1,80}")) {
			ask.reject(id("share"), "Use letters, digits, '_', '-' and '.', and not one of Samba's own sections");
		}
		if (clients.stream().anyMatch(c -> c.endsWith("(ro)")) && ask.peek(id("protocols")).equals("smb")) {
			ask.reject(id("clients"), "Samba grants write access by account, not by host; remove (ro)");
		}
		String netbios = service.getName().replaceAll("[^A-Za-z0-9]", "-").replaceFirst("(?<=^.{15}).*", "").toUpperCase(Locale.ROOT);
		// Where the firewall cannot tell the clients apart, Samba does.
		String allowed = Settings.find(service, "clients").isPresent() ? ""
				: clients.stream().map(c -> host(c).replaceFirst("^\\*$", "ALL").replaceFirst("^\\*\\.", ".")).collect(Collectors.joining(" ", "hosts allow = 127.0.0.1 ", "\n"));
		Raw file = ask.put(cluster, MAKE.createRaw(), id("share"));
		file.setPath("/etc/samba/smb.conf");
		file.setAnchor(WholeTexts.ANCHOR);
		file.setText("""

				[global]
				netbios name = %1$s
				security = user
				%2$sprivate dir = %3$s/samba/private
				state directory = %3$s/samba/state

				[%4$s]
				path = %5$s
				read only = no
				""".formatted(netbios, allowed, directory, share, exported));
		if ((exported + "/").startsWith(directory + "/samba/")) {
			ask.reject(id("export"), "Enter another directory: Samba keeps its accounts in " + directory + "/samba");
		}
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
