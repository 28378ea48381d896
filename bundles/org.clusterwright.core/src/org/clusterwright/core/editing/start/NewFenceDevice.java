package org.clusterwright.core.editing.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.edits.FenceEdits;
import org.clusterwright.core.editing.edits.NetworkEdits;
import org.clusterwright.core.editing.edits.NodeEdits;
import org.clusterwright.core.editing.edits.OperationSlot;
import org.clusterwright.core.editing.properties.CallParameterProperty;
import org.clusterwright.core.editing.properties.ChildProperty;
import org.clusterwright.core.editing.properties.Entered;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.fixes.FenceMethodFixes;
import org.clusterwright.dsl.validation.StorageFenceChecks;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** A fence device with what its agent requires, and its calls for each node that it reaches. */
public final class NewFenceDevice {
	/** A value to ask for. Its label is also its key. */
	public record Input(String label, String suggested, String hint) {
	}

	private static final String NAME = "Name";
	private static final String ADDRESS = "Address";
	/** A node's reservation key on shared disks. */
	private static final String KEY = "key";
	/** The password of SNMP. */
	private static final String COMMUNITY = "community";
	private static final String UNREACHED = "Empty if it cannot fence this node";
	private static final Property BMC_ADDRESS = new ChildProperty(Literals.BMC,
			FeatureProperty.required(Literals.BMC__ADDRESS), true);
	private static final Map<String, String> KINDS = Map.of("outlet", "PDU (switched power strip)", "hypervisor",
			"Hypervisor of virtual nodes", "cloud", "Cloud", "sbd", "SBD: a shared disk and a watchdog", "keys",
			"Reservations on a shared disk", "nothing", "Waits only; it switches nothing off");

	private final Cluster design;
	private final FenceAgent agent;
	private final FenceDevice device;
	private final List<Node> nodes;

	/** @param pdu the one that an agent for outlets switches; empty for a new one */
	public NewFenceDevice(Cluster design, String agent, Optional<Pdu> pdu) {
		this.design = design;
		this.agent = Stacks.catalog(design).fenceAgents().of(agent).orElseThrow(() -> new RefusedEdit(agent
				+ " is not a known fence agent."));
		device = FenceEdits.addDevice(design, agent, Optional.empty());
		nodes = Statements.all(design, Node.class);
		if (AgentNeeds.fencesThrough(agent, "outlet")) {
			device.setPdu(pdu.orElse(null));
			device.setName(null);
			Set<String> taken = NextFree.names(design, Literals.PDU);
			taken.addAll(NextFree.names(design, Literals.FENCE_DEVICE));
			device.setName(pdu.map(own -> NextFree.unused(design, Literals.FENCE_DEVICE, own.getName()))
					.orElseGet(() -> NextFree.first("pdu", taken)));
			EcoreUtil2.getAllContentsOfType(device, SecretValue.class).forEach(one -> one.setSecret(device.getName()));
		}
	}

	/** The PDUs that no fence device switches. */
	public static List<Pdu> freePdus(Cluster design) {
		List<Pdu> used = Statements.all(design, FenceDevice.class).stream().map(FenceDevice::getPdu).toList();
		return Statements.all(design, Pdu.class).stream().filter(pdu -> !used.contains(pdu)).toList();
	}

	/** What each of the stack's agents is for. */
	public static Map<String, String> agents(Cluster design) {
		Map<String, String> agents = new LinkedHashMap<>();
		for (String name : Stacks.catalog(design).fenceAgents().names()) {
			agents.put(name, AgentNeeds.facts(name, "through").stream().filter(KINDS::containsKey).map(KINDS::get)
					.findFirst()
					.orElseGet(() -> FenceEdits.isOfBmc(design, name) ? "BMC of each node" : ""));
		}
		return agents;
	}

	public List<Input> inputs() {
		List<Input> inputs = new ArrayList<>();
		for (String key : required()) {
			Optional<String> known = agent.words().isAddress(key) ? Optional.ofNullable(device.getPdu())
					.map(Pdu::getAddress).map(String::valueOf) : SettingProperty.of(key).written(device);
			inputs.add(new Input(label(key), known.orElse(""), ""));
		}
		alternatives().forEach(key -> inputs.add(new Input(key, "",
				key.equals(COMMUNITY) ? "Empty for the agent's default" : "Empty if you log in another way")));
		for (Node node : nodes) {
			if (device.isPerNode()) {
				if (BMC_ADDRESS.written(node).isEmpty()) {
					inputs.add(new Input(label(node), "", ""));
				}
			} else if (hasPlugs()) {
				boolean isKey = plug().equals(KEY) && node.getNodeId() != null && node.getNodeId() > 0;
				inputs.add(new Input(label(node), isKey ? Long.toHexString(node.getNodeId()) : outlet(node),
						UNREACHED));
			}
		}
		inputs.add(new Input(NAME, device.getName(), ""));
		return inputs;
	}

	/** Whether each call says which node it means. Some agents read a plug although their metadata requires none. */
	private boolean hasPlugs() {
		return agent.needsPort() || plug().equals(KEY) || agent.parameters().containsKey(plug())
				&& (AgentNeeds.fencesThrough(agent.name(), "device")
						|| AgentNeeds.fencesThrough(agent.name(), "hypervisor") && agent.isOfOneMachine());
	}

	private String plug() {
		return agent.needs().contains(List.of(KEY)) ? KEY : agent.words().plug();
	}

	/** The parameters of an agent's several ways to log in. The checks say which of them go together. */
	private List<String> alternatives() {
		Stream<String> ways = AgentNeeds.facts(agent.name(), "requires").stream()
				.flatMap(any -> Stream.of(any.split("\\|")));
		return Stream.concat(ways, Stream.of(COMMUNITY).filter(agent.parameters()::containsKey))
				.map(agent.words()::current).distinct().filter(key -> !required().contains(key)).toList();
	}

	/** Only a cabled outlet is suggested: a guessed one would switch off another machine. */
	private String outlet(Node node) {
		return Statements.all(node, Psu.class).stream().filter(psu -> psu.getPdu() != null
				&& psu.getPdu() == device.getPdu())
				.map(psu -> Objects.toString(psu.getOutlet(), "")).findFirst().orElse("");
	}

	/** The address is first. */
	private List<String> required() {
		FenceWords words = agent.words();
		Stream<String> needed = agent.needs().stream().filter(any -> any.stream().noneMatch(words::isPlug))
				.map(any -> any.contains(words.password()) ? words.password() : any.getFirst())
				.filter(key -> !key.equals(plug()));
		if (AgentNeeds.fencesThrough(agent.name(), "device") && agent.parameters().containsKey(words.address())) {
			// fence_lpar would otherwise ask localhost.
			needed = Stream.concat(needed, Stream.of(words.address()));
		}
		return Stream.concat(needed, Statements.all(device, Setting.class).stream().map(Setting::getKey)).distinct()
				.filter(key -> !device.isPerNode() || !words.isAddress(key))
				.sorted(Comparator.comparing(key -> !words.isAddress(key))).toList();
	}

	private String label(String key) {
		return agent.words().isAddress(key) ? ADDRESS : key;
	}

	private String label(Node node) {
		return (device.isPerNode() ? "BMC address of " : AgentNeeds.fencesThrough(agent.name(), "outlet")
				? "Outlet of " : plug().equals(KEY) ? "Key of " : "Plug or machine of ") + node.getName();
	}

	/** @param values those that are not empty, by the labels of {@link #inputs} */
	public FenceDevice complete(Map<String, String> values) {
		Entered.write(NAME, device, FeatureProperty.name(), values.getOrDefault(NAME, ""));
		// A new PDU's name is in no /etc/hosts yet, and never will be if the design does not manage that file.
		List<Pdu> named = Statements.all(design, Pdu.class).stream().filter(pdu -> pdu.getAddress() != null).toList();
		device.setPdu(pduAt(values.getOrDefault(ADDRESS, "")).orElse(null));
		List<String> keys = new ArrayList<>(required());
		alternatives().stream().filter(values::containsKey).forEach(keys::add);
		for (String key : keys) {
			String text = values.getOrDefault(label(key), "");
			CibResourceEdits.passwordComplaint(key, text).ifPresent(reason -> {
				throw new RefusedEdit(reason);
			});
			if (named.stream().noneMatch(pdu -> pdu == device.getPdu()) || !agent.words().isAddress(key)) {
				Entered.write(label(key), device, SettingProperty.of(key), text);
			}
		}
		boolean hasPlugs = !device.isPerNode() && hasPlugs();
		List<Node> reached = nodes.stream().filter(node -> !hasPlugs || values.containsKey(label(node))).toList();
		if (reached.isEmpty() && !nodes.isEmpty()) {
			throw new RefusedEdit(label(nodes.getFirst()) + ": Enter one for at least one node.");
		}
		Set<String> taken = new HashSet<>();
		EffectiveCluster before = Stacks.effective(design);
		Map<Node, Optional<EffectiveFenceMethod>> switching = before.nodes().stream()
				.collect(Collectors.toMap(EffectiveNode::design, node -> outletMethod(before, node, values)));
		for (Node node : reached) {
			FenceMethod method = FenceEdits.addMethod(node, Optional.empty(), Optional.of(device));
			if (AgentNeeds.fencesThrough(agent.name(), "outlet")
					&& Statements.all(node, FenceMethod.class).stream().noneMatch(one -> "pdu".equals(one.getName()))) {
				// A second PDU will join this method, so it is not named after the first.
				method.setName("pdu");
			}
			String own = values.get(label(node));
			if (own != null && !taken.add(own)) {
				throw new RefusedEdit(label(node) + ": Another node has " + own + ". Fencing would hit the wrong one.");
			} else if (hasPlugs) {
				Entered.write(label(node), method.getStatements().getFirst(), CallParameterProperty.of(plug()), own);
				plugIn(node, own, switching.get(node).isPresent());
			} else if (device.isPerNode() && BMC_ADDRESS.written(node).isEmpty()) {
				Entered.write(label(node), node, BMC_ADDRESS, Objects.toString(own, ""));
			}
			if (needsUnfenceCall()) {
				FenceMethodFixes.unfence((FenceCall) method.getStatements().getFirst());
			}
			switching.get(node).ifPresent(other -> join(method, other));
		}
		if (!CibStatements.addsDefaults(design)) {
			// Without a monitor, a dead device is noticed only when it has to fence.
			CibResourceEdits.change(device,
					(graph, resource) -> new OperationSlot("monitor", 0, "interval").set(graph, resource, "60s"));
		}
		return device;
	}

	/** The PDU with this address. For an agent that switches outlets, the design gets one if it has none. */
	private Optional<Pdu> pduAt(String text) {
		List<Pdu> pdus = Statements.all(design, Pdu.class);
		Optional<Address> address = AddressOwners.address(text);
		Pdu pdu = device.getPdu();
		Optional<Pdu> known = pdus.stream().filter(one -> address.isPresent() && address.get().equals(one.getAddress()))
				.findFirst();
		// The suggested outlets are the chosen PDU's, and would be other machines on another.
		if (pdu != null && pdu.getAddress() != null && !text.isEmpty() && known.orElse(null) != pdu) {
			throw new RefusedEdit(ADDRESS + ": " + pdu.getName() + " has the address " + pdu.getAddress()
					+ ". For another PDU, choose a new one.");
		}
		if (pdu != null && known.filter(other -> other != pdu).isPresent()) {
			throw new RefusedEdit(ADDRESS + ": That is the address of " + known.get().getName() + ".");
		}
		if (known.isPresent() || address.isEmpty() || !AgentNeeds.fencesThrough(agent.name(), "outlet")) {
			return known;
		}
		Pdu own = pdu == null ? NetworkEdits.addPdu(design, Optional.empty()) : pdu;
		if (pdu == null && pdus.stream().noneMatch(other -> device.getName().equals(other.getName()))) {
			own.setName(device.getName());
		}
		own.setAddress(address.get());
		return Optional.of(own);
	}

	/** For Pacemaker, a device with keys is generated with its unfencing. */
	private boolean needsUnfenceCall() {
		return StorageFenceChecks.disablesPort(agent.name())
				|| AgentNeeds.fencesThrough(agent.name(), "keys") && !Stacks.of(design).configurable().contains("cib");
	}

	/** The outlet that fences a node also feeds it. */
	private void plugIn(Node node, String outlet, boolean hasOtherPdus) {
		List<Psu> supplies = Statements.all(node, Psu.class);
		// Cords that only the other fence calls imply would be forgotten once the node lists one.
		boolean isKnown = !supplies.isEmpty() || !hasOtherPdus;
		if (device.getPdu() != null && isKnown && outlet(node).isEmpty() && outlet.matches("[0-9]{1,6}")) {
			Psu supply = supplies.stream().filter(one -> one.getPdu() == null || one.getPdu() == device.getPdu())
					.findFirst().orElseGet(() -> NodeEdits.addPsu(node, Optional.empty()));
			supply.setPdu(device.getPdu());
			supply.setOutlet(Long.valueOf(outlet));
		}
	}

	/** The method that switches the node's outlets on other PDUs, if the new device is a PDU too. */
	private Optional<EffectiveFenceMethod> outletMethod(EffectiveCluster cluster, EffectiveNode node,
			Map<String, String> values) {
		return cluster.fencing().allMethods(node).stream()
				.filter(method -> AgentNeeds.fencesThrough(agent.name(), "outlet") && !method.calls().isEmpty())
				.filter(method -> method.calls().stream().allMatch(call -> call.goesThrough("outlet") && call.address()
						.filter(address -> address.value().value().equals(values.get(ADDRESS))).isEmpty()))
				.findFirst();
	}

	/** A node on two PDUs is off only while both outlets are. A method for each would report success too early. */
	private static void join(FenceMethod added, EffectiveFenceMethod other) {
		if (StandIn.is(other.design())) {
			throw new RefusedEdit("The other PDU is a resource. Add this one as a resource too, in the same level.");
		}
		EcoreUtil.remove(added);
		other.design().getStatements().addAll(List.copyOf(added.getStatements()));
		FenceMethodFixes.switchTogether(other.design());
	}
}
