package org.clusterwright.practice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.PracticeAgents;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.SbdSetup;
import org.clusterwright.model.failure.FencePath;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.values.Address;

/** The hypervisors' fence devices and SBD in a practice cluster; {@code room/virtual.py} plays them. */
final class VirtualFencing {
	/** Those that {@code node/fencing.sh} replaces. */
	private static final Pattern DISK = Pattern.compile("/dev/[\\w.:+@/-]+");
	private static final int MOST_DISKS = 3;

	private final EffectiveCluster cluster;
	private final List<EffectiveFenceCall> calls;

	VirtualFencing(EffectiveCluster cluster) {
		this.cluster = cluster;
		calls = cluster.nodes().stream()
				.flatMap(node -> cluster.failover().methods(node)
						.orElseGet(() -> cluster.fencing().methods(node)).stream())
				.flatMap(method -> method.calls().stream())
				.filter(call -> call.device().filter(device -> PracticeAgents.isVirtual(device.agent().value()))
						.isPresent()).toList();
	}

	/** Why a device with one of these agents cannot work here, as a clause. */
	Optional<String> obstacle(Primitive device) {
		if (device.type().equals("fence_sbd")) {
			return Optional.empty();
		}
		String name = device.parameter("ip", "ipaddr").orElse("");
		return address(name).flatMap(Wiring.of(cluster)::network).isPresent() ? Optional.empty()
				: Optional.of("the design has no reachable address for " + name + ". Add 'host NAME ADDRESS'");
	}

	private Optional<Address> address(String name) {
		return AddressOwners.address(name).or(() -> cluster.addressOwners().of(name).map(AddressOwners.Owner::address));
	}

	/** The devices answer ping for as long as their hypervisor is up. Adds their addresses to {@code taken}. */
	List<RoomPlan.Host> hosts(Cabling cabling, Set<Address> taken, int most) {
		List<RoomPlan.Host> hosts = new ArrayList<>();
		for (EffectiveFenceCall call : calls) {
			call.address().flatMap(name -> address(name.value().value()))
					.filter(address -> hosts.size() < most && taken.add(address))
					.ifPresent(address -> cabling.attach(address,
							(rack, node) -> rack.reaches(node, Optional.of(address))
									&& !rack.isDown(cluster.hypervisors().under(call)))
							.ifPresent(port -> hosts.add(new RoomPlan.Host(address.toString(), port, false, 0))));
		}
		return hosts;
	}

	/** A plug with another node's name switches that node, as it would on the hypervisor. */
	List<RoomPlan.Machine> machines() {
		return calls.stream().flatMap(call -> FencePath.of(cluster, call).node().stream()
				.map(node -> machine(call, node))).toList();
	}

	private RoomPlan.Machine machine(EffectiveFenceCall call, EffectiveNode node) {
		return new RoomPlan.Machine(
				call.device().orElseThrow().name().value(), call.address().map(p -> p.value().value()).orElse(""),
				call.plug().map(p -> p.value().value()).orElse(call.victim().uname().value()), node.name().value(),
				cluster.hypervisors().of(node).filter(_ -> !call.isForSbd())
						.map(hypervisor -> Parts.of(cluster).of(hypervisor).name()).orElse(""));
	}

	/** The watchdog's timeout, as the runbook sets it; 0 without SBD. */
	long watchdogSeconds() {
		return cluster.stack().sbd(cluster).map(SbdSetup::watchdogSeconds).orElse(0L);
	}

	/** What {@code node/fencing.sh} reads. */
	String sbdNote() {
		Stream<String> disks = cluster.stack().sbd(cluster).stream().flatMap(sbd -> sbd.disks().stream())
				.filter(DISK.asMatchPredicate()).limit(MOST_DISKS);
		return watchdogSeconds() == 0 ? "" : Stream.concat(Stream.of(String.valueOf(watchdogSeconds())), disks)
				.collect(Collectors.joining("\n", "", "\n"));
	}

	/** What is real of it, in sentences. */
	List<String> sentences() {
		List<String> sentences = new ArrayList<>();
		if (calls.stream().anyMatch(call -> !call.isForSbd())) {
			sentences.add("Hypervisors are stand-ins. Their fence agents check the parameters and need the network, "
					+ "but log in nowhere, so accounts, certificates and the machines' names are not tested.");
		}
		if (watchdogSeconds() > 0) {
			sentences.add("SBD is the real daemon, with shared files as its disks and a simulated watchdog. Before "
					+ "Linux 6.6, or without Debian's package, a stand-in resets the nodes, and sbd.service "
					+ "does not run.");
		}
		return sentences;
	}
}
