package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.xtext.EcoreUtil2;

/** Asks for what a copy of a node can only guess. A wrong BMC or outlet would switch off another machine. */
final class NodeValues {
	private static final String NAME = "Name";
	private static final String BMC = "BMC address";

	private NodeValues() {
	}

	/** Call it before anything else has taken over the node's name. */
	static void ask(Node made, Decisions decisions) {
		String name = decisions.text(NAME, made.getName());
		List<Runnable> writes = new ArrayList<>();
		Statements.first(made, Bmc.class).filter(bmc -> bmc.getAddress() != null).ifPresent(bmc -> {
			String address = decisions.text(BMC, bmc.getAddress().toString());
			writes.add(() -> bmc.setAddress(AddressOwners.address(address)
					.orElseThrow(() -> new RefusedEdit(BMC + ": Enter an IP address."))));
		});
		for (Psu supply : Statements.all(made, Psu.class)) {
			if (supply.getPdu() != null && supply.getOutlet() != null) {
				String label = "Outlet of " + supply.getName() + " on " + supply.getPdu().getName();
				String outlet = decisions.text(label, supply.getOutlet().toString());
				List<TextValue> plugs = plugsOf(supply);
				writes.add(() -> move(supply, plugs, label, outlet));
			}
		}
		// All values are asked before any is refused, so that their fields stay.
		if (!name.equals(made.getName())) {
			Renames.complaint(made, name).ifPresent(reason -> {
				throw new RefusedEdit(NAME + ": " + reason);
			});
			made.setName(name);
		}
		writes.forEach(Runnable::run);
	}

	private static List<TextValue> plugsOf(Psu supply) {
		return EcoreUtil2.getAllContentsOfType(supply.eContainer(), FenceCall.class).stream()
				.filter(call -> call.getDevice() != null && call.getDevice().getPdu() == supply.getPdu())
				.flatMap(call -> call.getParameters().stream())
				.filter(setting -> Stacks.fenceWords(supply).isPlug(setting.getKey()))
				.flatMap(setting -> EcoreUtil2.getAllContentsOfType(setting, TextValue.class).stream())
				.filter(plug -> supply.getOutlet().toString().equals(plug.getText())).toList();
	}

	private static void move(Psu supply, List<TextValue> plugs, String label, String outlet) {
		if (!outlet.matches("[0-9]{1,6}")) {
			throw new RefusedEdit(label + ": Enter its number.");
		}
		supply.setOutlet(Long.valueOf(outlet));
		plugs.forEach(plug -> plug.setText(supply.getOutlet().toString()));
	}
}
