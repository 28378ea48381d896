package org.clusterwright.core.editing.forms;

import static org.clusterwright.core.editing.forms.FormEdit.addingIn;
import static org.clusterwright.core.editing.forms.FormEdit.idOf;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

import org.clusterwright.core.editing.edits.FenceEdits;
import org.clusterwright.core.editing.edits.NetworkEdits;
import org.clusterwright.core.editing.forms.FormEdit.Dialog;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.start.NewFenceDevice;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/** The Add menu of the Fencing page. */
final class FencingPageEdits {
	private static final String PASSWORD_HINT = "\n\"secret NAME\" keeps the password out of the design. You enter "
			+ "it when you export.";

	private FencingPageEdits() {
	}

	static List<FormEdit> all() {
		return List.of(
				FormEdit.of(idOf(Literals.FENCE_DEVICE), "Fence Device", Dialog.VALUES,
						(design, _, entries) -> addDevice(design, entries.type(), pdu(design, entries), entries))
						.choosing(NewFenceDevice::agents),
				addingIn(Node.class, Literals.FENCE_METHOD, "Method", FenceEdits::addMethod),
				addingIn(Node.class, Literals.UNFENCE, "Unfencing", (node, _) -> FenceEdits.addUnfence(node)),
				addingIn(Node.class, Literals.FENCE_CALL, "Call", (_, row) -> FenceEdits.addCall(row))
						.when((_, row) -> FormArea.of(row.orElseThrow()) == FormArea.FENCING));
	}

	static FormEdit pdu() {
		return FormEdit.of(idOf(Literals.PDU), "PDU", Dialog.VALUES, FencingPageEdits::addPdu);
	}

	private static EObject addPdu(Cluster design, Optional<EObject> row, Entries entries) {
		SequencedMap<String, Optional<String>> agents = new LinkedHashMap<>();
		NewFenceDevice.agents(design).keySet().stream().filter(agent -> AgentNeeds.fencesThrough(agent, "outlet"))
				.forEach(agent -> agents.put(agent, Optional.of(agent)));
		// A second PDU is usually of the same make.
		Statements.all(design, FenceDevice.class).stream().map(FenceDevice::getAgent).filter(agents::containsKey)
				.forEach(agent -> agents.putFirst(agent, Optional.of(agent)));
		agents.put("None: it does not fence", Optional.empty());
		Optional<String> agent = entries.choice("Fence agent", agents);
		if (agent.isPresent()) {
			FenceDevice device = addDevice(design, agent.get(), Optional.empty(), entries);
			return device.getPdu() == null ? device : device.getPdu();
		}
		entries.explain("Adds a power strip. Plug the nodes' power supplies into it afterward.");
		Pdu pdu = NetworkEdits.addPdu(design, Optional.empty());
		entries.field("Name", pdu, FeatureProperty.name(), "");
		return pdu;
	}

	/** Only the user knows which PDU is meant, and only one with an address shows that it was meant to be switched. */
	private static Optional<Pdu> pdu(Cluster design, Entries entries) {
		SequencedMap<String, Optional<Pdu>> pdus = new LinkedHashMap<>();
		List<Pdu> free = AgentNeeds.fencesThrough(entries.type(), "outlet") ? NewFenceDevice.freePdus(design)
				: List.of();
		free.stream().filter(pdu -> pdu.getAddress() != null).forEach(pdu -> pdus.put(pdu.getName(), Optional.of(pdu)));
		pdus.put("A new one", Optional.empty());
		free.forEach(pdu -> pdus.putIfAbsent(pdu.getName(), Optional.of(pdu)));
		return entries.choice("PDU", pdus);
	}

	private static FenceDevice addDevice(Cluster design, String agent, Optional<Pdu> pdu, Entries entries) {
		NewFenceDevice device = new NewFenceDevice(design, agent, pdu);
		boolean hasPassword = device.inputs().stream().anyMatch(input -> Secrets.isPassword(input.label()));
		entries.explain((AgentNeeds.fencesThrough(agent, "outlet")
				? "Adds a switched PDU, the nodes' power cords, and the calls that fence them."
				: "Adds a device that is tried after a node's other ones.") + (hasPassword ? PASSWORD_HINT : ""));
		Map<String, String> values = new HashMap<>();
		// The device itself says what is missing.
		device.inputs().forEach(one -> values.put(one.label(),
				entries.optional(one.label(), one.suggested(), one.hint())));
		values.values().removeIf(String::isEmpty);
		SequencedMap<String, Optional<Switch>> switches = new LinkedHashMap<>();
		switches.put("Not known yet", Optional.empty());
		if (pdu.isEmpty() && AgentNeeds.fencesThrough(agent, "outlet")) {
			Statements.all(design, Switch.class).forEach(one -> switches.put(one.getName(), Optional.of(one)));
		}
		Optional<Switch> plugged = entries.choice("Switch", switches);
		FenceDevice made = device.complete(values);
		if (made.getPdu() != null) {
			plugged.ifPresent(made.getPdu()::setSwitch);
		}
		return made;
	}
}
