package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;
import static org.clusterwright.core.editing.start.Elements.named;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.NewServerData;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.ServiceProgram;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Conventions;
import org.clusterwright.model.effective.DataServers;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.PortRange;

/** One or two active/passive services, each with a file system, a server and a floating address. */
final class ServiceQuestions {
	private static final int FLOATING_DISTANCE = 39;
	private static final String NONE = "none";
	private static final String STATELESS = "stateless";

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
		if (workload == Template.HAPROXY) {
			proxy();
			return;
		}
		if (storage.isNone()) {
			addressAndUnit();
			return;
		}
		Map<String, Template> others = new LinkedHashMap<>();
		Stream.of(Template.values()).filter(t -> t.isWorkload() && !t.hasGuests() && t.isAvailable(Stacks.catalog(cluster)) && (t != workload || t == Template.CUSTOM))
				.filter(t -> t.hasStorage() && (t != Template.ISCSI || !storage.isShared()))
				.forEach(t -> others.put(t.id(), t));
		List<String> choices = Stream.of(Stream.of(NONE), others.keySet().stream(), Stream.of(Template.HAPROXY.id(), STATELESS).filter(s -> others.containsValue(Template.CUSTOM))).flatMap(s -> s).toList();
		service(workload, storage.isShared() || !others.containsKey(ask.peek("also")) || !ask.peek("other-disk").isEmpty());
		String second = ask.choice("also", NONE, choices);
		suffix = QuestionTexts.SECOND;
		if (second.equals(STATELESS)) {
			stateless();
		} else if (second.equals(Template.HAPROXY.id())) {
			proxy();
		} else if (others.containsKey(second)) {
			storage.offerOtherDisk();
			ask.postpone("data-size");
			service(others.get(second), true);
		}
		List<Service> both = Statements.all(cluster, Service.class);
		if (both.size() == 2 && ask.flag("after", false)) {
			ask.set(both.getLast(), "depend", "service:" + both.getFirst().getName(), "after");
			Parameters.set(both.getLast(), "depend-mode", "soft");
		}
	}

	private Service newService(String usual) {
		Set<String> taken = NextFree.names(cluster, Literals.SERVICE);
		return ask.put(cluster, named(MAKE.createService(), ask.required(id("service"), taken.contains(usual) ? NextFree.name(usual, taken) : usual)), id("service"));
	}

	private String address() {
		return networks.address(id("address"), networks.lan(), FLOATING_DISTANCE) + "/" + networks.lan().getSubnet().prefix();
	}

	private Node home() {
		List<Node> nodes = Statements.all(cluster, Node.class);
		return ask.node(id("node"), suffix.isEmpty() ? nodes.getFirst() : nodes.getLast(), nodes);
	}

	private void stateless() {
		Service service = newService("app");
		String address = address();
		service.setDomain(Elements.domain(cluster, Elements.from(home(), Statements.all(cluster, Node.class))));
		ServerUnit server = unit(service, service, address);
		withoutDisk(service, server, "Choose " + Template.CUSTOM.id() + " as the second service, which gives it a disk");
	}

	/** A whole cluster's workload. A stack without systemd has no words for a service's ports and packages. */
	private void addressAndUnit() {
		ResourceAgents agents = Stacks.catalog(cluster).resourceAgents();
		boolean hasSystemd = agents.types().contains("systemd");
		String unit = ask.required("unit", hasSystemd ? "nginx" : "httpd").replaceFirst("(?<=.)\\.service$", "");
		String address = networks.floatingAddress("address", FLOATING_DISTANCE);
		Service service = newService("app");
		ServerUnit server = ServerUnit.of(cluster, unit);
		ask.sources.put(server.start(floating(service, address), hasSystemd ? "systemd" : "script"), List.of("unit"));
		if (hasSystemd) {
			ServiceProgram program = server.program();
			for (String key : List.of("tcp-ports", "udp-ports", "packages")) {
				List<String> given = Interview.words(ask.text(key, key.equals("tcp-ports") ? server.usualPorts() : ""));
				ask.setAll(service, key, key.equals("tcp-ports") ? server.tcpPorts(given) : given, key);
				if (!program.tcp().isEmpty() || !program.udp().isEmpty()) {
					ask.rare.add(key);
				}
			}
		} else {
			ask.relabel("unit", QuestionTexts.text("unit.script"));
		}
		service.setDomain(Elements.domain(cluster, Elements.from(home(), Statements.all(cluster, Node.class))));
		withoutDisk(service, server, ask.questions.containsKey("storage")
				? "Choose drbd or san as the storage"
				: "Start from a template with a disk: mariadb, postgresql" + (hasSystemd ? ", or custom" : ""));
		boolean isPrivate = isPrivate(service, server);
		admit(service, address, isPrivate);
		ask.rare.addAll(isPrivate ? List.of("node") : List.of("node", "allowed"));
	}

	private void proxy() {
		Service service = newService("proxy");
		String address = address();
		service.setDomain(Elements.domain(cluster, Elements.from(home(), Statements.all(cluster, Node.class))));
		new ProxyQuestions(ask, cluster, networks.lan(), suffix).build(service, floating(service, address));
		admit(service, address, hasDataPort(service));
	}

	private void target(boolean last) {
		Service service = newService("iscsi");
		String name = service.getName();
		String address = address();
		String device = device(name, last);
		List<Node> hosts = storage.hosts(id("peers"), home());
		service.setDomain(Elements.domain(cluster, hosts));
		admit(service, address, true);
		Block parent = service;
		if (storage.isReplicated()) {
			parent = Elements.start(service, "drbd", name);
			device = "/dev/drbd" + Settings.text(replica(name, device, hosts), "minor").orElseThrow().value();
		}
		new IscsiQuestions(ask, cluster, suffix, block -> floating(block, address)).build(service, parent, device);
	}

	private DrbdResource replica(String name, String device, List<Node> hosts) {
		return storage.resource(name, storage.hasOwnVolumes() ? device : device.substring("/dev/".length()), hosts, id(storage.hasOwnVolumes() ? "volume" : "service"));
	}

	/** The {@code last} service takes the rest of the disk. */
	private void service(Template workload, boolean last) {
		if (workload == Template.ISCSI) {
			target(last);
			return;
		}
		Service service = newService(workload == Template.NFS ? "files" : workload == Template.APACHE ? "web" : workload == Template.CUSTOM ? "app" : "db");
		String address = address();
		ServiceResource fs = fileSystem(service, device(service.getName(), last));
		if (workload != Template.NFS && workload != Template.CUSTOM) {
			admit(service, address, workload != Template.APACHE);
		}
		switch (workload) {
			case POSTGRESQL -> server(fs, address, conventions.postgresql());
			case MARIADB -> server(fs, address, conventions.mariadb());
			case APACHE -> server(fs, address, conventions.apache());
			case CUSTOM -> {
				unit(service, fs, address);
				mountPoint(service, fs);
			}
			default -> new FileServerQuestions(ask, cluster, networks.lan(), suffix, parent -> floating(parent, address)).build(service, fs);
		}
		ask.set(fs, "fstype", ask.choice(id("fstype"), conventions.fileSystem(), List.of("xfs", "ext4")), id("fstype"));
		ask.set(fs, "options", ask.text(id("mount-options"), ""), id("mount-options"));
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
		return "/dev/" + (last ? storage.allocate(MAKE.createRestAmount(), "size") : storage.allocate(StorageEdits.amount(ask.size("data-size", "200GiB")), "data-size"));
	}

	private ServiceResource fileSystem(Service service, String device) {
		List<Node> hosts = storage.hosts(id("peers"), home());
		service.setDomain(Elements.domain(cluster, hosts));
		String name = service.getName();
		if (storage.usesHaLvm()) {
			return onVolumeGroup(service, device);
		}
		ServiceResource fs = Elements.start(storage.isReplicated() ? Elements.start(service, "drbd", name) : service, "fs", name + "_fs");
		if (storage.isReplicated()) {
			replica(name, device, hosts);
		} else {
			ask.set(fs, "device", device, storage.isShared() ? id("lun") : id("volume"));
		}
		return fs;
	}

	private ServiceResource onVolumeGroup(Service service, String lun) {
		String name = service.getName();
		VolumeGroup group = ask.put(cluster, named(MAKE.createVolumeGroup(), ask.required(id("service-group"), "vg_" + name)), id("service-group"));
		group.getPhysicalVolumes().add(MAKE.createPhysicalVolume());
		group.getPhysicalVolumes().getFirst().setDevice(Names.isSafe(group, lun.substring(lun.lastIndexOf('/') + 1)) ? lun : "/dev/mapper/data");
		LogicalVolume volume = ask.put(group, Elements.volume(ask.required(id("service-volume"), "lv_" + name), MAKE.createRestAmount()), id("service-volume"));
		ServiceResource lvm = Elements.start(service, "lvm", name + "_lvm");
		ask.set(lvm, "vg-name", group.getName(), id("service-group"));
		ServiceResource fs = Elements.start(lvm, "fs", name + "_fs");
		ask.set(fs, "device", "/dev/" + group.getName() + "/" + volume.getName(), id("service-volume"));
		return fs;
	}

	/** A database gets its disk where it keeps its data. */
	private void mountPoint(Service service, ServiceResource fs) {
		String point = ask.required(id("mountpoint"),
				NewServerData.advisedMount(service).orElse("/srv/" + service.getName()));
		ask.set(fs, "mountpoint", point.replaceFirst("(?<=.)/$", ""), id("mountpoint"));
		NewServerData.missingMount(service).ifPresent(directory -> ask.reject(id("mountpoint"),
				"The server's data would stay behind in a failover. Enter " + directory));
	}

	/** A server that stores data may go without a disk only if the user says what becomes of that data. */
	private void withoutDisk(Service service, ServerUnit server, String advice) {
		if (NewServerData.advisedMount(service).isPresent()) {
			for (String key : List.of(SetupClause.LOCAL_PATH, SetupClause.SHARED_PATH)) {
				ask.setAll(service, key, Interview.words(ask.text(id(key), "")), id(key));
			}
		} else if (server.isUnknown() && !DataServers.isUnit(server.name())) {
			ask.comments.put(service, "It has no storage. If it writes files, a failover leaves them behind.");
		}
		NewServerData.missingMount(service).ifPresent(directory -> ask.reject(id("unit"),
				"Its data in " + directory + " would stay behind in a failover. " + advice
						+ ". If that may happen, as with a cache, answer " + id(SetupClause.LOCAL_PATH) + "="
						+ directory));
	}

	/** A server that nobody knows may well hand out data. */
	private boolean isPrivate(Service service, ServerUnit server) {
		return DataServers.isUnit(server.name()) || hasDataPort(service) || server.isUnknown()
				&& Stream.of("tcp-ports", "udp-ports").anyMatch(key -> Settings.find(service, key).isPresent());
	}

	private static boolean hasDataPort(Service service) {
		return Settings.list(service, "tcp-ports").stream().map(Effective::value).filter(ValueType.PORTS::accepts)
				.map(PortRange::parse).anyMatch(DataServers::hasUsualPort);
	}

	/**
	 * The stack may have no word for this.
	 *
	 * @param isPrivate whether it is only for the LAN unless the user says otherwise; a web server is for anyone
	 */
	private void admit(Service service, String address, boolean isPrivate) {
		if (canLimitClients()) {
			Cidr lan = address.contains(":") ? networks.lan().getSecondSubnet() : networks.lan().getSubnet();
			String clients = isPrivate ? ask.required(id("allowed"), lan.toString()) : ask.text(id("allowed"), "");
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

	private ServerUnit unit(Service service, Block parent, String address) {
		String unit = ask.required(id("unit"), service.getName()).replaceFirst("(?<=.)\\.service$", "");
		ServerUnit server = ServerUnit.of(cluster, unit);
		ask.sources.put(server.start(floating(parent, address), "systemd"), List.of(id("unit")));
		String proposal = server.isUnknown() && server.usualPorts().isEmpty() ? "8080" : server.usualPorts();
		List<String> ports = Interview.words(ask.text(id("tcp-ports"), proposal));
		ask.setAll(service, "tcp-ports", server.tcpPorts(ports), id("tcp-ports"));
		ask.setAll(service, "packages", Interview.words(ask.text(id("packages"), "")), id("packages"));
		admit(service, address, isPrivate(service, server));
		return server;
	}

	private ServiceResource floating(Block parent, String address) {
		ServiceResource ip = Elements.start(parent, "ip", address);
		ask.sources.put(ip, List.of(id("address")));
		ServiceEdits.watchLink(cluster, ip);
		return ip;
	}
}
