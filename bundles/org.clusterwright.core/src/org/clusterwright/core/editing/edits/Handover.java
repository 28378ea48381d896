package org.clusterwright.core.editing.edits;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.IncomingReferences.Use;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.UsesByValue;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bridge;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Before an element is removed, offers to move what uses it to another of its kind. What is not moved goes with it. */
record Handover(Cluster cluster, Decisions decisions) {
	private static final int MOST_NAMES = 4;

	void from(EObject element) {
		switch (element) {
			case Node node -> new NodeHandover(cluster, node, decisions).run();
			case Network network -> network(network);
			case Bond bond -> bond(bond);
			case FailoverDomain domain -> domain(domain);
			case FenceDevice device when device.getPdu() != null -> methods(device);
			case FenceDevice device -> redirect(device, others(device, FenceDevice.class).stream()
					.filter(other -> Objects.equals(other.getAgent(), device.getAgent())).toList(), "Remove the calls");
			case Switch networkSwitch -> cables(networkSwitch);
			case Pdu pdu -> cords(pdu);
			case DrbdResource resource -> drbd(resource);
			case LogicalVolume volume -> {
				redirect(volume, unused(volume, LogicalVolume.class).stream()
						.filter(other -> other.getGfs2() == null && other.getFileSystem() == null).toList(),
						"Remove what uses it");
				Leftovers.offerSpace(volume, List.of(), decisions);
			}
			case Partition partition -> {
				partitions(List.of(partition));
				Leftovers.offerSpace(partition, decisions);
			}
			case Disk disk -> partitions(Statements.all(disk, Partition.class));
			case RaidArray array -> partitions(Statements.all(array, Partition.class));
			case ServiceResource resource -> nested(resource);
			default -> {
				// Nothing can take its place.
			}
		}
	}

	/** "Used by a, b, c and 5 more." */
	static String usedBy(Stream<? extends EObject> users) {
		List<String> names = users.map(ElementNames::of).distinct().toList();
		return "Used by " + (names.size() <= MOST_NAMES ? WordList.of(names)
				: String.join(", ", names.subList(0, MOST_NAMES - 1)) + " and " + (names.size() - MOST_NAMES + 1)
						+ " more") + ".";
	}

	private <T extends EObject> List<T> others(T element, Class<T> kind) {
		return EcoreUtil2.getAllContentsOfType(cluster, kind).stream().filter(other -> other != element).toList();
	}

	private <T extends EObject> List<T> unused(T element, Class<T> kind) {
		Set<EObject> all = Set.copyOf(EcoreUtil2.getAllContentsOfType(cluster, kind));
		Set<EObject> used = IncomingReferences.to(all).stream().map(Use::to).collect(Collectors.toSet());
		return others(element, kind).stream().filter(other -> !used.contains(other) && UsesByValue.of(other).isEmpty()
				&& UsesByValue.replicating(other).isEmpty()).toList();
	}

	private static List<Use> uses(EObject element) {
		return IncomingReferences.to(Set.of(element));
	}

	private <T extends Named> Optional<T> ask(String id, Stream<? extends EObject> users, List<T> candidates,
			String none) {
		List<? extends EObject> all = users.toList();
		return all.isEmpty() ? Optional.empty() : decisions.pick(id, usedBy(all.stream()), candidates,
				other -> "Use " + other.getName() + " instead", none, true);
	}

	private <T extends Named> void redirect(T element, List<T> candidates, String none) {
		List<Use> uses = uses(element);
		ask("users", uses.stream().map(Use::from), candidates, none).ifPresent(other -> point(uses, other));
	}

	private static void point(List<Use> uses, EObject other) {
		uses.forEach(use -> use.from().eSet(use.feature(), other));
	}

	private void domain(FailoverDomain domain) {
		List<Use> uses = uses(domain);
		if (!uses.isEmpty()) {
			SequencedMap<String, Runnable> answers = new LinkedHashMap<>();
			answers.put("Use no failover domain: any node will do", () -> uses.forEach(Use::drop));
			others(domain, FailoverDomain.class)
					.forEach(other -> answers.put("Use " + other.getName() + " instead", () -> point(uses, other)));
			if (domain.isRestricted()) {
				answers.put("Remove what uses it", () -> { });
			}
			decisions.choose("users", usedBy(uses.stream().map(Use::from)), answers).run();
		}
	}

	private void bond(Bond bond) {
		List<Use> uses = uses(bond);
		List<Network> networks = uses.stream().map(Use::from).filter(Network.class::isInstance)
				.map(Network.class::cast).toList();
		if (networks.isEmpty()) {
			return;
		}
		SequencedMap<String, Consumer<Network>> answers = new LinkedHashMap<>();
		NetworkLinks.firstNic(cluster, bond).ifPresent(nic -> answers.put("Use " + nic + " alone", network -> {
			network.setBond(null);
			network.setNic(nic);
		}));
		answers.put("Remove what uses it", network -> {
			decisions.removes(ElementNames.of(network));
			Removal.removeAfterHandover(network, cluster, decisions);
		});
		for (Bond other : others(bond, Bond.class)) {
			answers.put("Use " + other.getName() + " instead", network -> network.setBond(other));
		}
		networks.forEach(decisions.choose("bond", usedBy(networks.stream()), answers));
	}

	private void network(Network network) {
		EffectiveCluster effective = Stacks.effective(cluster);
		if (effective.networks().clusterNetwork().filter(n -> n.design() == network).isPresent()) {
			role(network, NetworkRole.CLUSTER, "It carries the cluster traffic.");
		}
		effective = Stacks.effective(cluster);
		if (!effective.replication().resources().isEmpty()
				&& effective.networks().replicationNetwork().filter(n -> n.design() == network).isPresent()) {
			role(network, NetworkRole.REPLICATION, "DRBD replicates over it.");
		}
		if (network.getRoles().contains(NetworkRole.RING1)) {
			decisions.changes("corosync loses its second link, over " + network.getName());
		}
		if (network.getBridge() != null) {
			List<Use> uses = uses(network.getBridge());
			ask("bridge", uses.stream().map(Use::from), others(network.getBridge(), Bridge.class), "Remove these NICs")
					.ifPresent(other -> point(uses, other));
		}
		floatingAddresses(network);
	}

	private void role(Network network, NetworkRole role, String text) {
		SequencedMap<String, Network> answers = new LinkedHashMap<>();
		others(network, Network.class).stream().filter(other -> other.getSubnet() != null)
				// A network with a gateway is the clients'.
				.sorted(Comparator.<Network, Boolean>comparing(other -> Settings.find(other, "gateway").isPresent())
						.thenComparing(other -> other.getRoles().isEmpty()))
				.forEach(other -> answers.put("Use " + other.getName() + " instead", other));
		if (answers.isEmpty()) {
			throw new RefusedEdit(text + " Add another network first.");
		}
		Network other = decisions.choose(role.getLiteral(), text, answers);
		network.getRoles().remove(role);
		if (role == NetworkRole.CLUSTER) {
			other.getRoles().remove(NetworkRole.RING1);
		}
		other.getRoles().add(role);
		decisions.changes("network " + other.getName() + " gets the " + role.getLiteral() + " role");
	}

	private void floatingAddresses(Network network) {
		List<ServiceResource> addresses = EcoreUtil2.getAllContentsOfType(cluster, ServiceResource.class).stream()
				.filter(r -> "ip".equals(r.getType()) && AddressOwners.address(r.getName().replaceFirst("/.*", ""))
						.filter(address -> Stream.of(network.getSubnet(), network.getSecondSubnet())
								.anyMatch(subnet -> subnet != null && subnet.contains(address))).isPresent())
				.toList();
		if (!addresses.isEmpty() && decisions.agrees("addresses", usedBy(addresses.stream()),
				"Remove these addresses", "Keep them; I will change them", true)) {
			for (ServiceResource address : addresses) {
				NamedUses.keepNested(address, List.of());
				EcoreUtil.remove(address);
			}
		}
	}

	private void cables(Switch networkSwitch) {
		List<Plugged> plugs = uses(networkSwitch).stream().map(Use::from).filter(Plugged.class::isInstance)
				.map(Plugged.class::cast).toList();
		ask("users", plugs.stream(), others(networkSwitch, Switch.class), "Leave them unplugged")
				.ifPresent(other -> plugs.forEach(plug -> {
					if (plug.getSwitchPort() != null) {
						plug.setSwitchPort(new NextFree(cluster).port(other).map(String::valueOf).orElse(null));
					}
					plug.setSwitch(other);
				}));
	}

	private void cords(Pdu pdu) {
		List<Psu> supplies = uses(pdu).stream().map(Use::from).filter(Psu.class::isInstance).map(Psu.class::cast)
				.toList();
		ask("users", supplies.stream(), others(pdu, Pdu.class), "Leave them unplugged")
				.ifPresent(other -> supplies.forEach(supply -> replug(supply, other)));
	}

	/** The calls that switched the old outlet follow the cord. */
	private void replug(Psu supply, Pdu other) {
		Optional<Long> outlet = new NextFree(cluster).outlet(other);
		Optional<FenceDevice> device = Statements.all(cluster, FenceDevice.class).stream()
				.filter(candidate -> candidate.getPdu() == other).findFirst();
		for (FenceCall call : EcoreUtil2.getAllContentsOfType(supply.eContainer(), FenceCall.class)) {
			if (device.isPresent() && outlet.isPresent() && call.getDevice() != null
					&& call.getDevice().getPdu() == supply.getPdu()) {
				call.getParameters().stream().filter(p -> Stacks.fenceWords(cluster).isPlug(p.getKey())
						&& Parameters.texts(p.getValues()).equals(List.of(String.valueOf(supply.getOutlet()))))
						.findFirst().ifPresent(parameter -> {
							Parameters.set(parameter, String.valueOf(outlet.get()));
							call.setDevice(device.get());
						});
			}
		}
		decisions.changes(ElementNames.of(supply) + " moves to " + other.getName()
				+ outlet.map(number -> ", outlet " + number).orElse(""));
		supply.setOutlet(outlet.orElse(null));
		supply.setPdu(other);
	}

	/** A method that leaves one power supply on would report success with the node still running. */
	private void methods(FenceDevice device) {
		uses(device).stream().map(use -> use.from().eContainer()).filter(FenceMethod.class::isInstance).distinct()
				.forEach(method -> {
					decisions.removes(ElementNames.of(method));
					EcoreUtil.remove(method);
				});
	}

	private void drbd(DrbdResource resource) {
		List<Use> uses = uses(resource);
		List<ServiceResource> started = NamedUses.starting(resource);
		ask("users", Stream.concat(uses.stream().map(Use::from), started.stream()),
				unused(resource, DrbdResource.class).stream().filter(r -> NamedUses.starting(r).isEmpty()).toList(),
				"Remove what uses it").ifPresent(other -> {
					point(uses, other);
					started.forEach(start -> start.setName(other.getName()));
					decisions.note("The data of " + resource.getName() + " is not copied to " + other.getName() + ".");
				});
	}

	private void partitions(List<Partition> going) {
		List<String> devices = going.stream().filter(partition -> partition.getNumber() != null)
				.map(p -> new DeviceReferences((Block) p.eContainer()).device(p.getNumber())).toList();
		for (String device : devices) {
			DeviceReferences references = new DeviceReferences((Block) going.getFirst().eContainer());
			List<EObject> users = references.of(Set.of(device));
			if (!users.isEmpty()) {
				List<String> free = new NextFree(cluster).partitions().stream().map(DeviceReferences::bare)
						.filter(other -> !devices.contains(other)).toList();
				decisions.pick(device, device + ": " + usedBy(users.stream()), free,
						other -> "Use " + other + " instead", "Remove what uses it", true).ifPresent(other -> {
							references.rename(Map.of(device, other));
							decisions.note("The data on " + device + " is not copied to " + other + ".");
						});
			}
		}
	}

	private void nested(ServiceResource resource) {
		List<ServiceResource> layers = NamedUses.layers(resource);
		List<ServiceResource> nested = EcoreUtil2.getAllContentsOfType(resource, ServiceResource.class);
		boolean keeps = !layers.containsAll(nested) && decisions.agrees("nested",
				"Other resources are nested in it, and start after it.", "Keep them, in its place", "Remove them too",
				true);
		nested.stream().filter(inner -> !keeps || layers.contains(inner))
				.forEach(inner -> decisions.removes(ElementNames.of(inner)));
		if (keeps) {
			NamedUses.keepNested(resource, layers);
		}
	}
}
