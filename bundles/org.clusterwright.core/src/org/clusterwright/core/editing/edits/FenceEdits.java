package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.facts.FenceFacts;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.validation.StorageFenceChecks;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Unfence;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/** New fence devices, methods and calls, with what the design already tells of them. */
public final class FenceEdits {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	private static final List<String> MANAGEMENT = List.of("ipmi", "ilo", "drac", "idrac", "imm", "rsa", "rsb");

	private FenceEdits() {
	}

	/**
	 * Adds a fence device of an agent. An agent of management controllers gets one device for each node; one of a PDU the first PDU that no device
	 * is at. Credentials that the agent needs are secrets by the device's name.
	 */
	public static FenceDevice addDevice(Cluster cluster, String agent, Optional<EObject> beside) {
		FenceDevice device = MAKE.createFenceDevice();
		String stem = agent.replaceFirst("^fence_", "");
		boolean perNode = isOfBmc(cluster, agent);
		Optional<Pdu> pdu = perNode || !isPdu(agent) ? Optional.empty() : freePdu(cluster);
		String wanted = pdu.map(Pdu::getName).orElse(perNode && stem.startsWith("ipmi") ? "ipmi" : stem);
		var taken = NextFree.names(cluster, DesignPackage.Literals.FENCE_DEVICE);
		device.setName(taken.contains(wanted) ? NextFree.name(wanted, taken) : wanted);
		device.setAgent(agent);
		device.setPerNode(perNode);
		pdu.ifPresent(device::setPdu);
		FenceWords words = Stacks.fenceWords(cluster);
		boolean password = Stacks.catalog(cluster).fenceAgents().of(agent).filter(a -> a.needs().stream().anyMatch(n -> n.contains(a.words().password())) || a.parameters().containsKey(words.password()) && perNode).isPresent();
		if (password) {
			if (Stacks.catalog(cluster).fenceAgents().of(agent).orElseThrow().parameters().containsKey(words.user())) {
				Parameters.set(device, words.user(), stem.startsWith("apc") ? "apc" : "root");
			}
			Parameters.set(device, words.password(), Parameters.secret(device.getName()));
		}
		return Insertions.put(cluster, beside, device);
	}

	/** Whether each node has its own device of this agent. */
	public static boolean isOfBmc(Cluster cluster, String agent) {
		return MANAGEMENT.stream().anyMatch(agent.replaceFirst("^fence_", "")::startsWith)
				&& !AgentNeeds.fencesThrough(agent, "device")
				|| AgentNeeds.fencesThrough(agent, "bmc");
	}

	private static boolean isPdu(String agent) {
		return AgentNeeds.fencesThrough(agent, "outlet");
	}

	private static Optional<Pdu> freePdu(Cluster cluster) {
		List<Pdu> used = Statements.all(cluster, FenceDevice.class).stream().map(FenceDevice::getPdu).toList();
		return Statements.all(cluster, Pdu.class).stream().filter(p -> !used.contains(p)).findFirst();
	}

	/** Adds a method that calls the first device that the node does not call yet. */
	public static FenceMethod addMethod(Node node, Optional<EObject> beside) {
		List<FenceMethod> methods = Statements.all(node, FenceMethod.class);
		List<FenceDevice> called = methods.stream().flatMap(m -> Statements.all(m, FenceCall.class).stream()).map(FenceCall::getDevice).toList();
		List<FenceDevice> devices = Statements.all((Cluster) node.eContainer(), FenceDevice.class);
		List<FenceDevice> foreign = ofOtherNodes(node);
		Optional<FenceDevice> next = devices.stream().filter(d -> !called.contains(d) && !foreign.contains(d)).findFirst();
		if (next.isEmpty() && !foreign.isEmpty()) {
			throw new RefusedEdit("No other device can fence " + node.getName()
					+ ". Add a fence device first, such as fence_sbd.");
		}
		return addMethod(node, beside, next.or(() -> devices.stream().findFirst()));
	}

	/** Adds a method that calls this device, if one is given. */
	public static FenceMethod addMethod(Node node, Optional<EObject> beside, Optional<FenceDevice> next) {
		List<FenceMethod> methods = Statements.all(node, FenceMethod.class);
		FenceMethod method = MAKE.createFenceMethod();
		var taken = methods.stream().map(FenceMethod::getName).collect(Collectors.toSet());
		String wanted = next.map(FenceDevice::getName).orElse("method1");
		method.setName(taken.contains(wanted) ? NextFree.name(wanted, taken) : wanted);
		next.ifPresent(d -> method.getStatements().add(call(node, d)));
		return Insertions.put(node, beside, method);
	}

	private static List<FenceDevice> reaching(Node node) {
		List<FenceDevice> foreign = ofOtherNodes(node);
		return Statements.all((Cluster) node.eContainer(), FenceDevice.class).stream().filter(d -> !foreign.contains(d)).toList();
	}

	/** The devices that cannot fence a node. An import has one for each BMC or plug, which only its own node calls. */
	private static List<FenceDevice> ofOtherNodes(Node node) {
		Cluster cluster = (Cluster) node.eContainer();
		List<FenceDevice> foreign = new ArrayList<>(onOtherHypervisors(node));
		List<FenceDevice> own = EcoreUtil2.getAllContentsOfType(node, FenceCall.class).stream()
				.map(FenceCall::getDevice).toList();
		for (FenceCall call : EcoreUtil2.getAllContentsOfType(cluster, FenceCall.class)) {
			FenceDevice device = call.getDevice();
			if (device != null && !device.isPerNode() && !own.contains(device) && device.getAgent() != null
					&& (isOfBmc(cluster, device.getAgent())
							|| Settings.find(device, Stacks.fenceWords(device).plug()).isPresent())) {
				foreign.add(device);
			}
		}
		return foreign;
	}

	/** The plug with which the node already calls a device. One of several would switch off only a part of it. */
	private static Optional<String> knownPlug(Node node, FenceDevice device) {
		List<String> plugs = EcoreUtil2.getAllContentsOfType(node, FenceCall.class).stream().filter(call -> call.getDevice() == device).flatMap(call -> call.getParameters().stream())
				.filter(p -> Stacks.fenceWords(device).isPlug(p.getKey())).flatMap(p -> Parameters.texts(p.getValues()).stream()).distinct().toList();
		return plugs.stream().filter(plug -> plugs.size() == 1).findFirst();
	}

	/** Unlike vCenter or Proxmox, virsh knows only the machines of the hypervisor that it logs in to. */
	private static List<FenceDevice> onOtherHypervisors(Node node) {
		Optional<String> own = Settings.text(node, Hypervisors.KEY).map(Effective::value);
		return Statements.all((Cluster) node.eContainer(), Node.class).stream()
				.filter(other -> own.isPresent() && !Settings.text(other, Hypervisors.KEY).map(Effective::value).equals(own))
				.flatMap(other -> Statements.all(other, FenceMethod.class).stream())
				.flatMap(method -> Statements.all(method, FenceCall.class).stream()).map(FenceCall::getDevice)
				.filter(device -> device != null && !device.isPerNode() && "fence_virsh".equals(device.getAgent())).toList();
	}

	/** Adds a call to the method (or unfencing) that is selected or that holds the selected call. */
	public static FenceCall addCall(Optional<EObject> selected) {
		EObject owner = selected.map(e -> e instanceof FenceCall ? e.eContainer() : e).filter(e -> e instanceof FenceMethod || e instanceof Unfence)
				.orElseThrow(() -> new RefusedEdit("Select the method to add the call to."));
		org.clusterwright.model.design.Block method = (org.clusterwright.model.design.Block) owner;
		Node node = (Node) method.eContainer();
		List<FenceDevice> devices = Statements.all((Cluster) node.eContainer(), FenceDevice.class);
		if (devices.isEmpty()) {
			throw new RefusedEdit("Add a fence device first.");
		}
		List<FenceDevice> called = Statements.all(method, FenceCall.class).stream().map(FenceCall::getDevice).toList();
		List<FenceDevice> reaching = reaching(node);
		FenceCall call = call(node, reaching.stream().filter(d -> !called.contains(d)).findFirst().orElse(reaching.isEmpty() ? devices.get(0) : reaching.get(0)));
		if (method instanceof Unfence) {
			Parameters.set(call, "action", "on");
		}
		return Insertions.put(method, selected, call);
	}

	/** A call of a device: with the node's outlet where the device is at a PDU that feeds it. */
	private static FenceCall call(Node node, FenceDevice device) {
		FenceCall call = MAKE.createFenceCall();
		call.setDevice(device);
		Optional<FenceAgent> agent = FenceFacts.agent(device);
		if (agent.filter(FenceAgent::needsPort).isPresent() && Settings.find(device, Stacks.fenceWords(device).plug()).isEmpty()) {
			outlet(node, device).ifPresent(p -> Parameters.set(call, Stacks.fenceWords(device).plug(), p));
		}
		// A switch port has to stay off until the node is unfenced.
		if (agent.filter(a -> a.actions().contains("reboot") && !StorageFenceChecks.disablesPort(a.name())).isPresent()) {
			Parameters.set(call, "action", "reboot");
		}
		return call;
	}

	private static Optional<String> outlet(Node node, FenceDevice device) {
		if (device.getPdu() == null) {
			return knownPlug(node, device);
		}
		return Statements.all(node, Psu.class).stream().filter(p -> p.getPdu() == device.getPdu() && p.getOutlet() != null).map(p -> String.valueOf(p.getOutlet())).findFirst()
				.or(() -> new NextFree((Cluster) node.eContainer()).outlet(device.getPdu()).map(String::valueOf));
	}

	/** Adds what lets a node back in, for devices that cut it off rather than reboot it. */
	public static Unfence addUnfence(Node node) {
		Optional<Unfence> there = Statements.first(node, Unfence.class);
		if (there.isPresent()) {
			throw new RefusedEdit("The node already has an unfence block.");
		}
		Unfence unfence = Insertions.put(node, MAKE.createUnfence());
		reaching(node).stream().findFirst().ifPresent(d -> {
			FenceCall call = MAKE.createFenceCall();
			call.setDevice(d);
			knownPlug(node, d).ifPresent(plug -> Parameters.set(call, Stacks.fenceWords(d).plug(), plug));
			Parameters.set(call, "action", "on");
			unfence.getStatements().add(call);
		});
		return unfence;
	}
}
