package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.guard.LoginsRemain;
import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.values.Address;

/**
 * Makes sure, before anything stops, that a node can be found again after its addresses have changed. The node is asked
 * at which address our login has arrived, since names, jump hosts and the SSH configuration hide that from us.
 *
 * @param moves the addresses that the node loses, each with its successor
 */
record FollowLogins(String node, Map<Address, Optional<Address>> moves) implements Action {
	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		NodeShell.Result result = site.query(node, LoginsRemain.SHOW_SERVER);
		if (!result.isOk()) {
			throw new CommandFailure(node, result);
		}
		Optional<Address> used = AddressOwners.address(result.output().strip()).filter(moves::containsKey);
		if (used.isEmpty()) {
			return;
		}
		Optional<Address> next = moves.get(used.get());
		if (next.isEmpty()) {
			throw new Refusal(RefusalCode.CANNOT_RETURN, node + " was not stopped, because our login uses its address "
					+ used.get() + ", which this change takes away. Log in at an address that stays, and run this again");
		}
		site.shells().alsoTry(node, next.get().toString());
		site.warn("After its reboot, " + node + " is at " + next.get() + " instead of " + used.get()
				+ ". Log in there from then on.");
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("If your login to " + node + " uses an address that changes, use the new one after the reboot.");
	}
}
