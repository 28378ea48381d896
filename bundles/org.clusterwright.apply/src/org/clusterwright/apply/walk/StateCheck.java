package org.clusterwright.apply.walk;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.state.OpenPort;
import org.clusterwright.apply.walk.WalkedNode.DrbdEnd;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.PortRange;

/**
 * Finds what does not work in one state of a cluster. Each fault is a clause that names no address of a node, so that
 * the same fault has the same words in every state.
 */
final class StateCheck {
	private static final int COROSYNC_PORT = 5405;

	private final List<WalkedNode> members;
	private final ResourceNeeds needs;
	private final Set<String> faults = new LinkedHashSet<>();

	StateCheck(List<WalkedNode> members, ResourceNeeds needs) {
		this.members = members;
		this.needs = needs;
	}

	Set<String> faults() {
		return faults;
	}

	/** Checks what a member needs by itself, and its connections with the others in both directions. */
	void check(WalkedNode node, boolean alsoToIt, boolean runsResources) {
		checkQuorumDevice(node);
		if (runsResources) {
			checkAddresses(node);
		}
		for (WalkedNode peer : members) {
			if (!peer.name().equals(node.name())) {
				checkPair(node, peer, runsResources);
				if (alsoToIt) {
					checkPair(peer, node, runsResources);
				}
			}
		}
	}

	private void checkQuorumDevice(WalkedNode node) {
		String key = "quorum.device.net.host";
		if (!node.corosync().get(key).isEmpty() && node.corosyncAddress(key).filter(node::reaches).isEmpty()) {
			faults.add(node.name() + " could not reach the quorum device");
		}
	}

	private void checkAddresses(WalkedNode node) {
		for (Address address : needs.floating()) {
			if (!node.network().isNear(address)) {
				faults.add(node.name() + " would have no network for the address " + address);
			}
		}
		needs.fenceDevices().forEach((id, host) -> {
			if (node.hosts().resolve(host).filter(node::reaches).isEmpty()) {
				faults.add(node.name() + " could not reach the fence device " + id);
			}
		});
	}

	private void checkPair(WalkedNode caller, WalkedNode listener, boolean runsResources) {
		checkCorosync(caller, listener);
		if (!runsResources) {
			return;
		}
		checkDrbd(caller, listener);
		for (ResourceNeeds.Calls calls : needs.calls()) {
			Optional<Address> target = caller.hosts().resolve(calls.host().apply(listener.designed()));
			if (target.isEmpty() || !passes(caller, caller.network().source(target.get()), listener, target.get(),
					calls.protocol(), calls.port())) {
				faults.add(caller.name() + " could not reach " + listener.name() + " for " + calls.purpose());
			}
		}
	}

	private void checkCorosync(WalkedNode caller, WalkedNode listener) {
		for (int link = 0; link < 8; link++) {
			String key = linkKey(listener, link);
			if (caller.corosync().get(key).isEmpty()) {
				continue;
			}
			Optional<Address> target = caller.corosyncAddress(key);
			Optional<Address> source = caller.corosyncAddress(linkKey(caller, link));
			String port = listener.corosync().get("totem.interface." + link + ".mcastport");
			if (target.isEmpty() || source.isEmpty() || !target.equals(listener.corosyncAddress(key))
					|| !passes(caller, source, listener, target.get(), "udp",
							ValueType.PORTS.accepts(port) ? PortRange.parse(port).first() : COROSYNC_PORT + link)) {
				faults.add("corosync on " + caller.name() + " could not reach " + listener.name() + " over link "
						+ link);
			}
		}
	}

	private static String linkKey(WalkedNode node, int link) {
		return "nodelist.node." + node.designed().id().value() + ".ring" + link + "_addr";
	}

	private void checkDrbd(WalkedNode caller, WalkedNode listener) {
		for (Map.Entry<String, List<DrbdEnd>> resource : caller.drbd().entrySet()) {
			Optional<DrbdEnd> own = end(resource.getValue(), caller);
			Optional<DrbdEnd> peer = own.flatMap(_ -> end(resource.getValue(), listener));
			if (peer.isPresent() && !passes(caller, own.map(DrbdEnd::address), listener, peer.get().address(), "tcp",
					peer.get().port())) {
				faults.add("DRBD on " + caller.name() + " could not reach " + listener.name() + " for "
						+ resource.getKey());
			}
		}
	}

	private static Optional<DrbdEnd> end(List<DrbdEnd> ends, WalkedNode node) {
		for (DrbdEnd end : ends) {
			if (end.host().equals(node.designed().systemName().value())) {
				return Optional.of(end);
			}
		}
		return Optional.empty();
	}

	/**
	 * The generated firewalls filter only what comes in, and let every reply in.
	 *
	 * @param source empty if it is not known, as on a routed network
	 */
	private static boolean passes(WalkedNode caller, Optional<Address> source, WalkedNode listener, Address target,
			String protocol, int port) {
		if (!listener.network().holds(target) || !caller.reaches(target)
				|| !caller.network().sharesVlan(listener.network(), target)) {
			return false;
		}
		if (source.isEmpty()) {
			return true;
		}
		OpenPort call = new OpenPort(source.get().toString(), target.toString(), protocol, new PortRange(port, port));
		return caller.network().holds(source.get()) && listener.reaches(source.get())
				&& listener.firewall().map(rules -> rules.admits(call)).orElse(true);
	}
}
