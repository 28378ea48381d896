package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.NodeEdits;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.formats.meaning.TreeMeaning;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;

/** The statements that may own what was edited in corosync.conf. {@link TreeSearch} tries them. */
final class CorosyncOwners {
	private static final Map<String, String> SECTIONS = Map.of("totem", "totem", "quorum", "votequorum",
			"logging", "logging", "device", "qdevice", "net", "qdevice");
	private static final Map<String, NetworkRole> LINKS = Map.of("ring0_addr", NetworkRole.CLUSTER,
			"ring1_addr", NetworkRole.RING1);
	/** These follow from other statements, and the checks watch what a configure block does to them. */
	private static final Set<String> DERIVED = Set.of("version", "provider", "two_node", "expected_votes", "votes");

	private final EffectiveCluster cluster;
	private final Cluster design;
	private final List<OwnerEdit> found = new ArrayList<>();

	private CorosyncOwners(EffectiveCluster cluster) {
		this.cluster = cluster;
		design = cluster.design();
	}

	static List<OwnerEdit> of(EffectiveCluster cluster, ConfigElement generated, ConfigElement typed) {
		CorosyncOwners owners = new CorosyncOwners(cluster);
		owners.compare(generated, typed);
		return owners.found;
	}

	private void compare(ConfigElement own, ConfigElement typed) {
		TreeMeaning.differences(TreeMeaning.values(own), TreeMeaning.values(typed))
				.forEach(key -> changed(own, key, typed.value(key)));
		Map<String, ConfigElement> added = TreeMeaning.children(typed);
		List<ConfigElement> gone = new ArrayList<>();
		TreeMeaning.children(own).forEach((key, child) -> Optional.ofNullable(added.remove(key))
				.ifPresentOrElse(twin -> compare(child, twin), () -> gone.add(child)));
		// A node that gets another ID must not lose its disks.
		if (!own.tag().equals("nodelist") || gone.isEmpty() || added.isEmpty()) {
			gone.forEach(this::removed);
			added.values().forEach(this::added);
		} else {
			gone.forEach(old -> added.values().stream().filter(twin -> twin.value("name").equals(old.value("name")))
					.forEach(twin -> changed(old, "nodeid", twin.value("nodeid"))));
		}
	}

	private void changed(ConfigElement own, String key, Optional<String> value) {
		if (own.origin().element() instanceof Node node) {
			changed(node, key, value);
		} else if (key.equals("cluster_name")) {
			value.ifPresent(name -> found.add(OwnerEdit.rename(design, name)));
		} else if (value.isEmpty()) {
			OwnerEdit.unsetting(own.attributes().get(key).origin()).forEach(found::add);
		} else if (key.equals("mcastport")) {
			port(own, value.get());
		} else if (SECTIONS.containsKey(own.tag())) {
			// The address of a named host is also in /etc/hosts, where the old one must not stay.
			if (own.value(key).isPresent() && own.attributes().get(key).origin().element() instanceof Host host) {
				Address.read(value.get()).ifPresent(address -> found.add(OwnerEdit
						.of(host, "address " + address, same -> same.setAddress(address)).withConsequences()));
			}
			OwnerEdit.inSection(design, SECTIONS.get(own.tag()), key, value.get()).forEach(found::add);
			option(own.tag(), key, value.get());
		}
		if (key.equals("two_node")) {
			OwnerEdit.setting(design, "quorum", value.equals(Optional.of("1")) ? "two-node" : "majority")
					.forEach(found::add);
		}
	}

	/**
	 * A key of corosync that has no parameter goes into the same block as those that have one. Any other word is left
	 * to the configure block, whose checks find a misspelling.
	 */
	private void option(String tag, String key, String value) {
		String section = SECTIONS.get(tag);
		Vocabulary words = ConfigFile.COROSYNC.vocabulary();
		boolean isConfigured = ConfigFile.COROSYNC.block(design).stream()
				.flatMap(block -> Statements.all(block, ConfigEntry.class).stream())
				.anyMatch(entry -> tag.equals(entry.getKey()));
		if (!isConfigured && !section.equals("qdevice") && words.kind(tag).attributes().containsKey(key)
				&& cluster.catalog().spec(section, key.replace('_', '-')).isEmpty() && !DERIVED.contains(key)) {
			found.add(new OwnerEdit(section + ": option " + key + " " + value, false,
					same -> Parameters.option(Parameters.section(same, section), key, List.of(value))));
		}
	}

	private void changed(Node node, String key, Optional<String> value) {
		if (key.equals("name")) {
			value.ifPresent(name -> found.add(OwnerEdit.rename(cluster, node, name)));
		} else if (key.equals("nodeid") && value.orElse("").matches("[0-9]{1,9}")) {
			found.add(OwnerEdit.of(node, "id " + value.get(), same -> renumber(same, Long.parseLong(value.get()))));
		} else if (key.equals("quorum_votes") && value.orElse("1").matches("[0-9]{1,4}")) {
			found.add(OwnerEdit.of(node, "votes " + value.orElse("1"),
					same -> same.setVotes(value.map(Long::valueOf).orElse(null))));
		} else if (LINKS.containsKey(key) && value.isEmpty()) {
			found.add(OwnerEdit.of(design, "no network for " + key, same -> takeRole(same, LINKS.get(key))));
		} else if (LINKS.containsKey(key)) {
			value.flatMap(AddressOwners::address).ifPresent(address -> new NextFree(design).networkOf(address)
					.ifPresent(network -> link(node, network.design(), LINKS.get(key), address)));
		}
	}

	private void link(Node node, Network network, NetworkRole role, Address address) {
		if (!network.getRoles().contains(role)) {
			found.add(OwnerEdit.of(network, "role " + role.getLiteral(), same -> {
				takeRole((Cluster) same.eContainer(), role);
				same.getRoles().add(role);
			}));
		}
		int index = design.getStatements().indexOf(network);
		found.add(OwnerEdit.of(node, "address " + network.getName() + " " + address,
				same -> setAddress(same, (Network) ((Cluster) same.eContainer()).getStatements().get(index), address)));
	}

	private static void setAddress(Node node, Network network, Address address) {
		NodeAddress statement = Statements.all(node, NodeAddress.class).stream()
				.filter(old -> old.getNetwork() == network && old.getAddress().version() == address.version())
				.findFirst().orElseGet(() -> Insertions.put(node, DesignFactory.eINSTANCE.createNodeAddress()));
		statement.setNetwork(network);
		statement.setAddress(address);
	}

	/** Its addresses would follow the ID. */
	private static void renumber(Node node, long id) {
		EffectiveCluster before = Stacks.effective((Cluster) node.eContainer());
		before.networks().all().forEach(network -> before.networks().addresses(before.node(node).orElseThrow(), network)
				.forEach(address -> setAddress(node, network.design(), address.value())));
		node.setNodeId(id);
	}

	private static void takeRole(Cluster design, NetworkRole role) {
		Statements.all(design, Network.class).forEach(network -> network.getRoles().remove(role));
	}

	private void removed(ConfigElement gone) {
		EObject owner = gone.origin().element();
		// The loss of a DRBD host takes its resources along, which is for the forms to ask about.
		if (gone.tag().equals("device") && owner instanceof Section || owner instanceof Node
				&& cluster.replication().resources().stream().flatMap(resource -> resource.hosts().stream())
						.noneMatch(host -> host.node().design() == owner)) {
			found.add(OwnerEdit.of(owner, "removed", Removal::remove).withConsequences());
		}
	}

	/** The design has the port of link 0, and those of the other links follow it. */
	private void port(ConfigElement link, String port) {
		if (link.value("linknumber").or(() -> link.value("ringnumber")).orElse("0").equals("0")) {
			OwnerEdit.inSection(design, "totem", "port", port).map(OwnerEdit::withConsequences).forEach(found::add);
		}
	}

	private void added(ConfigElement typed) {
		typed.child("net").flatMap(net -> net.value("host")).ifPresent(host -> OwnerEdit
				.inSection(design, "qdevice", "host", host).map(OwnerEdit::withConsequences).forEach(found::add));
		Optional<String> id = typed.value("nodeid").filter(number -> number.matches("[0-9]{1,9}"));
		if (typed.tag().equals("node") && id.isPresent() && typed.value("name").isPresent()) {
			String name = OwnerEdit.withoutDomain(cluster, typed.value("name").get());
			found.add(new OwnerEdit("new node " + name + ", like the last one; check its BMC address and outlets", true,
					same -> addNode(same, name, Long.parseLong(id.get()))));
		}
	}

	private static void addNode(Cluster design, String name, long id) {
		Node node = NodeEdits.add(design, Optional.empty(),
				new Decisions(Map.of("wait-for-all", "Keep it", "delay", "Keep it")));
		Renames.rename(node, name);
		node.setNodeId(id);
		// Any other device would switch off the node that this one is a copy of.
		node.getStatements().removeIf(one -> one instanceof FenceMethod method
				&& Statements.all(method, FenceCall.class)
				.stream().map(FenceCall::getDevice).anyMatch(device -> !device.isPerNode() && device.getPdu() == null));
	}
}
