package org.clusterwright.formats.netplan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.formats.devices.DeviceImport;
import org.clusterwright.formats.ifcfg.DeviceDescription;
import org.clusterwright.formats.ifcfg.NetworkStatements;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.netplan.FoundDevices.Device;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface.Kind;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.NicNames;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanText;
import org.clusterwright.model.netplan.YamlProblem;
import org.clusterwright.model.stack.pacemaker.Netplan;

/** Turns netplan files into NICs, bonds and networks. {@link Remainder} then adds what those do not generate. */
final class NetplanImport {
	private final DesignDraft draft;
	private final Map<FoundFile, NetplanText> texts = new LinkedHashMap<>();
	private final List<FoundDevices> nodes = new ArrayList<>();

	NetplanImport(List<FoundFile> files, DesignDraft draft) {
		this.draft = draft;
		files.forEach(file -> texts.put(file, NetplanText.ofFile(file.text())));
		Map<Node, List<FoundFile>> byNode = files.stream().filter(file -> !texts.get(file).entries().isEmpty())
				.collect(Collectors.groupingBy(draft::nodeOf, LinkedHashMap::new, Collectors.toList()));
		byNode.forEach((node, own) -> {
			Map<FoundFile, NetplanText> sorted = new LinkedHashMap<>();
			own.stream().sorted(Comparator.comparing(FoundFile::fileName))
					.forEach(file -> sorted.put(file, texts.get(file)));
			nodes.add(new FoundDevices(draft, node, sorted));
		});
	}

	void readDevices() {
		texts.forEach((file, text) -> text.problems().forEach(problem -> report(file, text, problem)));
		DeviceDescription.read(descriptions(), draft);
	}

	void read() {
		readDevices();
		for (FoundDevices node : nodes) {
			node.devices().stream().filter(device -> device.kind() == Kind.NIC).forEach(nic -> name(node, nic));
		}
	}

	private void report(FoundFile file, NetplanText text, YamlProblem problem) {
		draft.note(file, problem.offset(), problem.length(), ImportNote.Kind.LEFT_OUT,
				problem.message() + (text.isYaml() ? "" : "; nothing in this file was read"));
		if (text.entries().isEmpty() && Statements.all(draft.design(), Node.class).isEmpty()) {
			Place place = Place.in(file.text(), problem.offset(), problem.length());
			draft.refuse(file.name() + ":" + place.line() + ":" + place.column() + ": " + problem.message());
		}
	}

	Map<Node, List<DeviceDescription>> descriptions() {
		Map<Node, List<DeviceDescription>> descriptions = new LinkedHashMap<>();
		nodes.forEach(node -> descriptions.put(node.node(), node.devices().stream().map(Device::description).toList()));
		return descriptions;
	}

	/** A NIC keeps its name, its ID and the spelling of its MAC address. */
	private static void name(FoundDevices node, Device device) {
		NetworkStatements.findNic(node.node(), device.name()).ifPresent(nic -> {
			Parameters.unset(nic, "as-written");
			if (nic.getMac() != null
					&& (NicNames.hasKernelName(nic) || !nic.getMac().text().equals(nic.getMac().lowerCase()))) {
				Parameters.set(nic, "as-written", "yes");
			}
			if (!device.name().equals(device.path().getLast())) {
				Parameters.set(nic, NetplanDevice.ID, device.path().getLast());
			}
		});
	}

	void finish() {
		if (nodes.isEmpty()) {
			return;
		}
		DeviceDescription.addIpv6(descriptions(), draft);
		List<EffectiveNetwork> networks = draft.effective().networks().all();
		networks.forEach(this::network);
		sort(draft.design(), Network.class, inOrder(networks)::indexOf);
		sort(draft.design(), Bonds.class, bonds -> rank(bonds.getBonds().getFirst().getName()));
		for (FoundDevices node : nodes) {
			List<String> names = node.devices().stream().map(Device::name).toList();
			sort(node.node(), Nic.class, nic -> names.indexOf(nic.getName()));
		}
		shared(node -> node.config().text(List.of(), "renderer")).filter(r -> r.matches("networkd|NetworkManager"))
				.ifPresent(renderer -> Parameters.set(draft.design(), Netplan.RENDERER, renderer));
		chooseFile();
	}

	/** Only the services tell which devices the design generates {@code critical} for. */
	void complete() {
		if (nodes.isEmpty()) {
			return;
		}
		new Remainder(draft, nodes).keep();
		keepComments();
		DeviceDescription.mergeBonds(draft);
	}

	private int rank(String name) {
		return nodes.stream().flatMap(node -> device(node, name).map(node.devices()::indexOf).stream()).findFirst()
				.orElse(0);
	}

	/** An order in which both the VLANs and the bridges stay as they are in the files, if there is one. */
	private List<Network> inOrder(List<EffectiveNetwork> networks) {
		List<EffectiveNetwork> order = new ArrayList<>(networks.stream()
				.filter(network -> network.design().getBridge() == null || network.design().getVlan() != null)
				.sorted(Comparator.comparing(network -> rank(network.carrier().value()))).toList());
		int place = order.size();
		for (EffectiveNetwork bridged : networks.stream().filter(network -> network.design().getBridge() != null)
				.sorted(Comparator.comparing(network -> -rank(network.device().value()))).toList()) {
			if (!order.contains(bridged)) {
				order.add(place, bridged);
			}
			place = order.indexOf(bridged);
		}
		// Without a role, the cluster takes the first network, and that needs IPv4.
		order.stream().filter(network -> network.subnet().isPresent()).findFirst()
				.filter(_ -> order.getFirst().subnet().isEmpty() && !order.getFirst().subnets().isEmpty())
				.ifPresent(first -> order.addFirst(order.remove(order.indexOf(first))));
		return order.stream().map(EffectiveNetwork::design).toList();
	}

	/** Above the statement of their device, or else of their node. */
	private void keepComments() {
		EffectiveCluster cluster = draft.effective();
		Map<Statement, Set<String>> comments = new LinkedHashMap<>();
		for (FoundDevices node : nodes) {
			NodeEntries made = new NodeEntries(cluster, cluster.node(node.node()).orElseThrow());
			node.comments().forEach((path, own) -> comments.computeIfAbsent(
					made.device(path).map(device -> (Statement) device.design()).orElse(node.node()),
					_ -> new LinkedHashSet<>()).addAll(own));
		}
		comments.forEach((statement, own) -> draft.comment(statement, List.copyOf(own)));
	}

	/** What all nodes agree on. */
	private <T> Optional<T> shared(Function<FoundDevices, Optional<T>> value) {
		List<Optional<T>> values = nodes.stream().map(value).distinct().toList();
		return values.size() == 1 ? values.getFirst() : Optional.empty();
	}

	private static Optional<Device> device(FoundDevices node, String name) {
		return node.devices().stream().filter(device -> device.name().equals(name)).findFirst();
	}

	private void network(EffectiveNetwork network) {
		Network design = network.design();
		for (FoundDevices node : nodes.reversed()) {
			device(node, network.carrier().value()).ifPresent(link -> {
				if (link.kind() == Kind.VLAN && !link.name().equals(link.path().getLast())) {
					Parameters.set(design, Networks.VLAN_DEVICE, link.path().getLast());
				}
			});
		}
		List<FoundRoutes> routes = nodes.stream().flatMap(node -> device(node, network.device().value())
				.flatMap(holder -> node.routes(holder.path().getLast())).stream()).toList();
		if (!routes.isEmpty()) {
			routes(network, routes);
		}
	}

	private static void routes(EffectiveNetwork network, List<FoundRoutes> found) {
		Network design = network.design();
		FoundRoutes first = found.getFirst();
		Optional<? extends Statement> gateway = Settings.find(design, "gateway");
		if (gateway.isPresent() && !first.syntax().equals(Netplan.TO_DEFAULT)) {
			Parameters.set(design, Netplan.GATEWAY_SYNTAX, first.syntax());
		}
		List<Statement> statements = design.getStatements();
		int gateways = first.leading().indexOf(FoundRoutes.GATEWAY);
		for (int i = 0; i < first.leading().size(); i++) {
			String text = first.leading().get(i);
			Optional<Route> route = DeviceImport.route(text);
			if (!found.stream().allMatch(other -> other.leading().contains(text))
					|| route.filter(r -> network.subnet(r.getGateway().version()).isEmpty()).isPresent()) {
				break;
			}
			int place = i < gateways && gateway.isPresent() ? statements.indexOf(gateway.get()) : statements.size();
			route.ifPresent(statement -> statements.add(place, statement));
		}
	}

	/** The file lists devices in the order of their statements. */
	private static <T extends Statement> void sort(Block block, Class<T> kind, Function<T, Integer> rank) {
		List<T> all = Statements.all(block, kind);
		List<Integer> places = all.stream().map(block.getStatements()::indexOf).toList();
		List<T> sorted = all.stream().sorted(Comparator.comparing(rank)).toList();
		block.getStatements().removeAll(all);
		for (int i = 0; i < sorted.size(); i++) {
			block.getStatements().add(places.get(i), sorted.get(i));
		}
	}

	/** The generated file replaces the largest source, so that netplan does not merge the two. */
	private void chooseFile() {
		List<FoundFile> files = texts.keySet().stream().filter(file -> !texts.get(file).entries().isEmpty()).toList();
		FoundFile largest = Collections.max(files, Comparator.comparing(file -> texts.get(file).entries().size()));
		// With a network that is left to others, cloud-init stays on, and would write its file again.
		boolean shared = Statements.all(draft.design(), Network.class).stream().anyMatch(NetworkOwner::isExternal);
		if (Netplan.FILES.matcher(path(largest)).matches() && !(shared && path(largest).equals(Netplan.CLOUD_INIT_FILE))
				&& !path(largest).equals(NetplanFile.path(draft.effective()).text())) {
			Parameters.set(draft.design(), Netplan.FILE, path(largest));
		}
		String target = NetplanFile.path(draft.effective()).text();
		files.stream().filter(file -> !path(file).equals(target)).forEach(file -> draft.note(file, 0, 0,
				ImportNote.Kind.ADDED, "the design generates all interfaces in " + target
						+ "; remove this file when you install that one"));
		if (!shared) {
			draft.note(largest, 0, 0, ImportNote.Kind.ADDED, "the design also generates " + NetplanFile.CLOUD_INIT
					+ ", so that cloud-init does not write a netplan file of its own");
		}
	}

	private static String path(FoundFile file) {
		return NetplanDevice.DIRECTORY + "/" + file.fileName();
	}
}
