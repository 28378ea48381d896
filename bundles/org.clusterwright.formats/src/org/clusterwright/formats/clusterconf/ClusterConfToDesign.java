package org.clusterwright.formats.clusterconf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.formats.xml.XmlTree.Attribute;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.Unfence;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;

/** From the elements of a cluster.conf to statements: all that it says is written, also what would follow by itself. */
final class ClusterConfToDesign {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	/** Elements that are a section of the design each. */
	private static final Map<String, String> SECTIONS = Map.of("cman", "cman", "totem", "totem", "fence_daemon", "fencing", "quorumd", "quorumd", "logging", "logging", "dlm", "dlm",
			"gfs_controld", "gfs", "group", "groupd");

	private final ElementToDesign elements;
	private final Cluster cluster;
	private final Map<String, FenceDevice> devices = new HashMap<>();
	private final Map<String, Node> nodes = new HashMap<>();
	private final Set<String> seen = new HashSet<>();
	/** Whether all nodes without a method have the element for it nevertheless; else it is raw text where it is. */
	private boolean emptyFences;

	ClusterConfToDesign(ElementToDesign elements) {
		this.elements = elements;
		this.cluster = elements.draft().design();
	}

	void read(Element root) {
		cluster.setName(root.attribute("name").orElse("cluster"));
		Set<String> said = new HashSet<>(Set.of("name"));
		number(root, "config_version").ifPresent(v -> {
			cluster.setVersion(v);
			said.add("config_version");
		});
		elements.attributes(cluster, root, said, "cluster");
		// Fence devices come first, since the nodes call them.
		root.element("fencedevices").ifPresent(this::fenceDevices);
		elements.elements(root, cluster, Optional.empty(), e -> element(root, e));
	}

	/** Adds one element to a design that is there: {@code block} makes its parent. Says whether the language has words for it. */
	boolean add(Element parent, Block block, Element element) {
		EffectiveCluster there = elements.draft().effective();
		there.fencing().devices().forEach(d -> devices.put(d.name().value(), d.design()));
		there.nodes().forEach(n -> nodes.put(n.hostName().value(), n.design()));
		return switch (parent.name()) {
			case "method" -> block instanceof FenceMethod method && call(element).map(method.getStatements()::add).orElse(false);
			case "fence" -> block instanceof Node node && fence(node, new Element(0, "fence", "<fence>", List.of(), List.of(element), "</fence>"));
			case "fencedevices" -> fenceDevice(parent, element);
			case "clusternodes" -> {
				String end = there.domain().map(d -> "." + d.value()).orElse("");
				Optional<String> name = element.attribute("name").filter(n -> n.endsWith(end) && !nodes.containsKey(n));
				name.ifPresent(n -> node(parent, element, n, n.substring(0, n.length() - end.length())));
				yield name.isPresent();
			}
			case "clusternode" -> block instanceof Node node && switch (element.name()) {
				case "altname" -> secondRing(there, node, element) || ring1Name(node, element);
				case "fence" -> fence(node, element);
				case "unfence" -> unfence(node, element);
				default -> false;
			};
			case "cman" -> element.name().matches("(alt)?multicast") && multicast(Parameters.section(there.design(), "cman"), element);
			case "logging" -> element.name().equals("logging_daemon") && daemon(Parameters.section(there.design(), "logging"), element);
			case "quorumd" -> element.name().equals("heuristic") && heuristic(Parameters.section(there.design(), "quorumd"), parent, element);
			case "cluster" -> !nodes.isEmpty() && SECTIONS.containsKey(element.name()) && element(parent, element);
			default -> new ServicesToDesign(elements, nodes).add(there, parent, block, element);
		};
	}

	/** If the name is the node's on a network, that network is the second ring. */
	private static boolean secondRing(EffectiveCluster there, Node node, Element altname) {
		Optional<EffectiveNetwork> ring = there.networks().all().stream().filter(n -> altname.attributes().size() == 1
				&& there.node(node).map(own -> there.hostNames().name(own, n).value()).equals(altname.attribute("name"))).findFirst();
		ring.map(n -> n.design().getRoles()).filter(roles -> !roles.contains(NetworkRole.RING1)).ifPresent(roles -> roles.add(NetworkRole.RING1));
		return ring.isPresent();
	}

	private boolean element(Element root, Element element) {
		if (element.hasText() || !seen.add(element.name())) {
			return false;
		}
		switch (element.name()) {
			case "clusternodes" -> nodes(element);
			case "fencedevices" -> {
				return element.attributes().isEmpty();
			}
			case "rm" -> new ServicesToDesign(elements, nodes).read(element);
			default -> {
				String name = SECTIONS.get(element.name());
				if (name == null) {
					return false;
				}
				section(root, element, name);
			}
		}
		return true;
	}

	private void section(Element root, Element element, String name) {
		if (element.attributes().isEmpty() && element.elements().isEmpty() && !name.equals("quorumd")) {
			return;
		}
		Section section = MAKE.createSection();
		section.setName(name);
		Insertions.put(cluster, section);
		elements.commented(root, element, section);
		elements.attributes(section, element, Set.of(), name);
		Set<String> children = new HashSet<>();
		elements.elements(element, section, Optional.empty(), e -> switch (e.name()) {
			case "multicast", "altmulticast" -> name.equals("cman") && children.add(e.name()) && multicast(section, e);
			case "heuristic" -> name.equals("quorumd") && heuristic(section, element, e);
			case "logging_daemon" -> name.equals("logging") && daemon(section, e);
			default -> false;
		});
	}

	private static boolean multicast(Section section, Element element) {
		Optional<String> address = element.attribute("addr").filter(a -> element.attributes().size() == 1 && element.body().isEmpty() && isAddress(a));
		address.ifPresent(a -> Parameters.set(section, element.name().equals("multicast") ? "multicast" : "alt-multicast", a));
		return address.isPresent();
	}

	private static boolean isAddress(String text) {
		try {
			return Address.parse(text).toString().equals(text);
		} catch (IllegalArgumentException e) {
			return false;
		}
	}

	private boolean heuristic(Section section, Element parent, Element element) {
		Optional<String> program = element.attribute("program").filter(p -> element.elements().isEmpty() && !element.hasText());
		program.ifPresent(p -> {
			Heuristic heuristic = MAKE.createHeuristic();
			heuristic.setProgram(elements.draft().withPlaceholders(p));
			section.getStatements().add(heuristic);
			elements.commented(parent, element, heuristic);
			elements.attributes(heuristic, element, Set.of("program"), "heuristic");
		});
		return program.isPresent();
	}

	/** A daemon with debugging on is a word in a list; any other has no word. */
	private static boolean daemon(Section section, Element element) {
		Optional<String> name = element.attribute("name").filter(n -> element.attributes().size() == 2 && element.attribute("debug").filter("on"::equals).isPresent() && element.body().isEmpty());
		Optional<SettingSpec> spec = Stacks.catalog(section).spec(section, "debug-daemons");
		if (name.isEmpty() || spec.isEmpty() || AttributeNames.designText("logging", spec.get(), name.get()).isEmpty()) {
			return false;
		}
		List<String> all = new ArrayList<>(org.clusterwright.model.effective.Settings.find(section, "debug-daemons").map(s -> Parameters.texts(s.getValues())).orElse(List.of()));
		all.add(name.get());
		Parameters.set(section, "debug-daemons", all.stream().map(Parameters::text).toList());
		return true;
	}

	private void fenceDevices(Element parent) {
		elements.elements(parent, cluster, Optional.of("fencedevices"), e -> fenceDevice(parent, e));
	}

	private boolean fenceDevice(Element parent, Element element) {
		Optional<String> name = element.attribute("name").filter(n -> element.name().equals("fencedevice") && !n.isEmpty() && element.elements().isEmpty() && !element.hasText() && !devices.containsKey(n));
		Optional<String> agent = element.attribute("agent").filter(a -> !a.isEmpty());
		if (name.isEmpty() || agent.isEmpty()) {
			return false;
		}
		FenceDevice device = MAKE.createFenceDevice();
		device.setName(name.get());
		device.setAgent(agent.get());
		Insertions.put(cluster, device);
		elements.commented(parent, element, device);
		elements.attributes(device, element, Set.of("name", "agent"), secret(agent.get()));
		devices.put(name.get(), device);
		return true;
	}

	/** Devices of one kind mostly share a password: {@code ipmilan}, {@code apc}. */
	private static String secret(String agent) {
		return agent.replaceFirst("^fence_", "");
	}

	private void nodes(Element parent) {
		List<String> names = parent.elements("clusternode").stream().flatMap(n -> n.attribute("name").stream()).toList();
		Optional<String> domain = domain(names);
		domain.ifPresent(d -> Parameters.set(cluster, "domain", d));
		emptyFences = parent.elements("clusternode").stream().allMatch(n -> n.elements("fence").size() == 1);
		elements.elements(parent, cluster, Optional.of("clusternodes"), e -> {
			Optional<String> name = e.attribute("name").filter(n -> e.name().equals("clusternode") && !n.isEmpty() && !e.hasText() && !nodes.containsKey(n));
			name.ifPresent(n -> node(parent, e, n, domain.map(d -> n.substring(0, n.length() - d.length() - 1)).orElse(n)));
			return name.isPresent();
		});
	}

	/** What the names of all nodes have behind their first dot. */
	private static Optional<String> domain(List<String> names) {
		Set<String> domains = new HashSet<>();
		names.forEach(n -> domains.add(n.matches("[0-9.]+") || n.indexOf('.') <= 0 ? "" : n.substring(n.indexOf('.') + 1)));
		return domains.size() == 1 ? domains.stream().findFirst().filter(d -> !d.isEmpty()) : Optional.empty();
	}

	private void node(Element parent, Element element, String hostName, String name) {
		Node node = MAKE.createNode();
		node.setName(name);
		Insertions.put(cluster, node);
		elements.commented(parent, element, node);
		Set<String> said = new HashSet<>(Set.of("name"));
		number(element, "nodeid").ifPresent(i -> {
			node.setNodeId(i);
			said.add("nodeid");
		});
		number(element, "votes").ifPresent(v -> {
			node.setVotes(v);
			said.add("votes");
		});
		elements.attributes(node, element, said, name);
		nodes.put(hostName, node);
		Set<String> children = new HashSet<>();
		elements.elements(element, node, Optional.empty(), e -> children.add(e.name()) && !e.hasText() && (e.attributes().isEmpty() || e.name().equals("altname")) && switch (e.name()) {
			case "altname" -> ring1Name(node, e);
			case "fence" -> fence(node, e);
			case "unfence" -> unfence(node, e);
			default -> false;
		});
	}

	private static boolean ring1Name(Node node, Element element) {
		Optional<String> name = element.attribute("name").filter(n -> element.attributes().size() == 1 && element.elements().isEmpty());
		name.ifPresent(n -> Parameters.set(node, "ring1-name", n));
		return name.isPresent();
	}

	/** All methods, or none: the order in which they are tried counts. */
	private boolean fence(Node node, Element fence) {
		if (fence.elements().isEmpty() && !emptyFences) {
			return false;
		}
		List<Statement> methods = new ArrayList<>();
		for (Element element : fence.elements()) {
			Optional<String> name = element.attribute("name").filter(n -> element.name().equals("method") && !n.isEmpty() && element.attributes().size() == 1 && !element.hasText());
			Optional<List<FenceCall>> calls = calls(element);
			if (name.isEmpty() || calls.isEmpty()) {
				return false;
			}
			FenceMethod method = MAKE.createFenceMethod();
			method.setName(name.get());
			method.getStatements().addAll(calls.get());
			methods.add(elements.commented(fence, element, method));
		}
		node.getStatements().addAll(methods);
		return true;
	}

	private boolean unfence(Node node, Element element) {
		Optional<List<FenceCall>> calls = calls(element).filter(c -> !c.isEmpty());
		calls.ifPresent(c -> {
			Unfence unfence = MAKE.createUnfence();
			unfence.getStatements().addAll(c);
			node.getStatements().add(unfence);
		});
		return calls.isPresent();
	}

	private Optional<List<FenceCall>> calls(Element parent) {
		List<Optional<FenceCall>> calls = parent.elements().stream().map(this::call).toList();
		return calls.stream().allMatch(Optional::isPresent) ? Optional.of(calls.stream().flatMap(Optional::stream).toList()) : Optional.empty();
	}

	private Optional<FenceCall> call(Element element) {
		Optional<FenceDevice> device = element.attribute("name").map(devices::get).filter(d -> element.name().equals("device") && element.elements().isEmpty() && !element.hasText());
		FenceCall call = MAKE.createFenceCall();
		device.ifPresent(call::setDevice);
		return device.isPresent() && element.attributes().stream().allMatch(a -> a.name().equals("name") || parameter(call, a)) ? Optional.of(call) : Optional.empty();
	}

	/** A call has no options: what has no word keeps the whole fencing of the node as it is. */
	private boolean parameter(FenceCall call, Attribute attribute) {
		if (!elements.draft().isParameterName(attribute.name())) {
			return false;
		}
		Optional<SettingSpec> spec = Stacks.catalog(cluster).spec(call.getDevice(), attribute.name());
		Optional<String> text = spec.isEmpty() ? Optional.of(attribute.value())
				: AttributeNames.designText("device", spec.get(), attribute.value()).or(() -> Optional.of(attribute.value()).filter(v -> spec.get().type().nativeText(v, "1", "0").equals(v)));
		text.ifPresent(t -> call.getParameters().add(Parameters.setting(attribute.name(), List.of(elements.draft().value(attribute.name(), t, secret(call.getDevice().getAgent()))))));
		return text.isPresent();
	}

	private static Optional<Long> number(Element element, String attribute) {
		return element.attribute(attribute).flatMap(t -> {
			try {
				long value = Counts.parse(t);
				return String.valueOf(value).equals(t) ? Optional.of(value) : Optional.empty();
			} catch (IllegalArgumentException e) {
				return Optional.empty();
			}
		});
	}
}
