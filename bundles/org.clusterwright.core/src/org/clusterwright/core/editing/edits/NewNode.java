package org.clusterwright.core.editing.edits;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceAgents;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.cib.NameUse;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.edit.AddressUses;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.linux.OwnFiles;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** What a copy of a node must not share with the others, beyond ports and outlets. */
record NewNode(Cluster cluster, Node made, Decisions decisions) {
	/** Takes out what was true only of the node that it was copied from. */
	void forget(Node like) {
		FenceDelays.in(made).stream().filter(delay -> !isEverywhere(delay)).toList().forEach(EcoreUtil::remove);
		Stream.of("aliases", "host-name", "serial", "system-name", "ssh").forEach(key -> Parameters.unset(made, key));
		Statements.all(made, Disk.class).forEach(disk -> Parameters.unset(disk, "serial"));
		// A hypervisor's fence agent is told the machine's name.
		Pattern name = Pattern.compile("(?<![A-Za-z0-9])" + Pattern.quote(String.valueOf(like.getName()))
				+ "(?![A-Za-z0-9])");
		for (Setting parameter : EcoreUtil2.getAllContentsOfType(made, Setting.class)) {
			if (parameter.eContainer() instanceof FenceCall call && wordsOf(call).isPlug(parameter.getKey())) {
				EcoreUtil2.getAllContentsOfType(parameter, TextValue.class).forEach(value -> value.setText(
						name.matcher(value.getText()).replaceAll(Matcher.quoteReplacement(made.getName()))));
			}
		}
	}

	private FenceWords wordsOf(FenceCall call) {
		FenceAgents agents = Stacks.catalog(cluster).fenceAgents();
		return Optional.ofNullable(call.getDevice()).map(FenceDevice::getAgent).flatMap(agents::of)
				.map(FenceAgent::words).orElse(agents.words());
	}

	/** A delay that all of several nodes have, such as a random one, favors none of them. */
	private boolean isEverywhere(EObject delay) {
		List<Node> others = Statements.all(cluster, Node.class).stream().filter(node -> node != made).toList();
		return others.size() > 1 && others.stream()
				.allMatch(node -> FenceDelays.in(node).stream().anyMatch(own -> EcoreUtil.equals(own, delay)));
	}

	/** Sets a free address wherever the one that follows from the node's ID is among those taken before. */
	void avoid(Set<Address> taken) {
		NextFree free = new NextFree(cluster);
		EffectiveCluster effective = free.effective();
		Set<Address> used = new HashSet<>(free.addresses());
		EffectiveNode node = effective.node(made).orElseThrow();
		for (EffectiveNetwork network : effective.networks().all()) {
			effective.networks().addresses(node, network).stream().filter(address -> !address.isSet())
					.map(Effective::value).filter(taken::contains).forEach(clash -> network.subnet(clash.version())
							.flatMap(subnet -> NextFree.address(subnet.value(), clash, used))
							.ifPresent(address -> set(network.design(), clash, address)));
		}
	}

	/** Enters it where a resource lists all other nodes, and puts its own addresses into its copied files. */
	void join(Node like) {
		EffectiveCluster effective = Stacks.effective(cluster);
		EffectiveNode node = effective.node(made).orElseThrow();
		List<EffectiveNode> others = effective.nodes().stream().filter(other -> other.design() != made).toList();
		for (TextValue list : EcoreUtil2.getAllContentsOfType(cluster, TextValue.class)) {
			if (NameUse.isNodeList(list)) {
				join(list, node, others, one -> one.uname().value());
				join(list, node, others, one -> one.name().value());
			}
		}
		for (Raw file : Statements.all(made, Raw.class)) {
			String copied = file.getText();
			if (copied != null && OwnFiles.isOwn(file)) {
				readdress(effective, file, effective.node(like).orElseThrow(), node);
				decisions.note(made.getName() + " gets a copy of " + like.getName() + "'s " + file.getPath()
						+ (copied.equals(file.getText()) ? "" : ", with its own address")
						+ ". Check what must differ.");
			}
		}
	}

	private void join(TextValue list, EffectiveNode node, List<EffectiveNode> others,
			Function<EffectiveNode, String> naming) {
		List<NameUse> uses = NameUse.of(list);
		List<String> names = uses.stream().map(NameUse::name).toList();
		if (!names.contains(naming.apply(node)) && others.stream().map(naming).allMatch(names::contains)) {
			uses.getLast().rename(names.getLast() + (list.getText().contains("://") ? "," : " ") + naming.apply(node));
			decisions.note(made.getName() + " joins the list \"" + list.getText() + "\". Applying that restarts its "
					+ "resource. Raise clone-max and promoted-max if they count all nodes.");
		}
	}

	/** A file that has the addresses of several nodes lists the peers, and stays. */
	private static void readdress(EffectiveCluster effective, Raw file, EffectiveNode from, EffectiveNode to) {
		for (EffectiveNetwork network : effective.networks().all()) {
			for (Effective<Address> old : effective.networks().addresses(from, network)) {
				boolean listsPeers = effective.nodes().stream().filter(peer -> peer != from && peer != to)
						.flatMap(peer -> effective.networks().addresses(peer, network).stream())
						.anyMatch(peer -> file.getText().contains(peer.value().toString()));
				effective.networks().addresses(to, network).stream().map(Effective::value)
						.filter(now -> !listsPeers && now.version() == old.value().version())
						.forEach(now -> AddressUses.change(file, old.value(), now));
			}
		}
	}

	private void set(Network network, Address clash, Address address) {
		NodeAddress own = DesignFactory.eINSTANCE.createNodeAddress();
		own.setNetwork(network);
		own.setAddress(address);
		Insertions.put(made, own);
		decisions.note(made.getName() + " gets " + address + " on " + network.getName() + ", because " + clash
				+ " is in use.");
	}
}
