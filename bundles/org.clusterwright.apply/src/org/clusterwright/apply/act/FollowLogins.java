package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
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
 * Makes sure, before anything stops, that the nodes can be found again after their addresses have changed. Each is
 * asked how our login has arrived, since names, jump hosts and the SSH configuration hide that from us.
 *
 * @param moves for each node, the addresses that it loses, each with its successor
 */
record FollowLogins(Map<String, Map<Address, Optional<Address>>> moves) implements Action {
	/** @param addresses all that the node has now */
	private record Login(List<String> client, List<String> server, List<String> port, List<String> addresses) {
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		Map<String, Login> logins = new LinkedHashMap<>();
		for (String node : moves.keySet()) {
			logins.put(node, ask(site, node));
		}
		List<String> sentences = new ArrayList<>();
		for (String node : moves.keySet()) {
			Optional<Address> used = AddressOwners.address(logins.get(node).server().getFirst());
			if (used.isPresent() && moves.get(node).containsKey(used.get())) {
				sentences.add(follow(site, node, used.get(), logins));
			}
		}
		sentences.forEach(site::warn);
	}

	private static Login ask(Site site, String node) throws IOException {
		NodeShell.Result result = site.query(node, LoginsRemain.SHOW);
		if (!result.isOk()) {
			throw new CommandFailure(node, result);
		}
		return new Login(LoginsRemain.values(result.output(), "client"), LoginsRemain.values(result.output(), "server"),
				LoginsRemain.values(result.output(), "port"), LoginsRemain.values(result.output(), "address"));
	}

	private String follow(Site site, String node, Address used, Map<String, Login> logins) throws IOException {
		Optional<Address> next = moves.get(node).get(used);
		if (next.isEmpty()) {
			throw refusal(node, used, "");
		}
		for (Map.Entry<String, Login> other : logins.entrySet()) {
			if (logins.get(node).addresses().containsAll(other.getValue().client())
					&& !other.getValue().addresses().containsAll(other.getValue().client())) {
				throw refusal(node, used, ", and " + node + " is the jump host for " + other.getKey());
			}
		}
		int port = Integer.parseInt(logins.get(node).port().getFirst());
		if (!site.shells().follow(node, used.toString(), port, next.get().toString())) {
			throw refusal(node, used, ", and a tunnel or a router forwards it there");
		}
		return "After its reboot, " + node + " is at " + next.get() + " instead of " + used
				+ ". Log in there from then on.";
	}

	private static Refusal refusal(String node, Address used, String more) {
		return new Refusal(RefusalCode.CANNOT_RETURN, "No node was stopped, because our login to " + node + " uses "
				+ used + ", which this change takes away" + more + ". Log in at an address that stays, and run this "
				+ "again");
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("If your login uses an address that changes, use the new one after the reboot.");
	}
}
