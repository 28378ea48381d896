package org.clusterwright.dsl.validation.pacemaker;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.agents.ParameterKind;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.values.Spelling;
import org.eclipse.xtext.validation.Check;

/** Looks up in the design the network interfaces that resources name, by "nic" in agent-needs.txt. */
@ForStack(family = StackFamily.PACEMAKER)
public class NamedInterfaceChecks extends ResultChecks {
	/** The kernel, a VPN or a container engine makes these, and a design has no statement for them. */
	private static final Pattern OF_OTHERS = Pattern.compile("lo|dummy.*|(?:tun|tap|wg|virbr|docker|podman)[0-9]+");
	private static final int MOST_FIXES = 4;

	@Check
	public void interfacesAreInTheDesign(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (!describesInterfaces(cluster)) {
			return;
		}
		Collection<CibResource> resources = graph(design).resources();
		Set<String> known = interfaces(cluster);
		resources.forEach(resource -> known.addAll(resource.needs().filled("makes-nic")));
		for (CibResource user : resources) {
			for (Effective<String> list : ParameterKind.INTERFACE.of(user.needs()).values()) {
				for (String word : list.value().strip().split("[\\s,]+")) {
					// What follows a colon is the label of an address.
					String name = word.split(":", 2)[0];
					if (isMissing(cluster, name, known)) {
						List<String> devices = cluster.networks().all().stream().map(net -> net.device().value())
								.toList();
						at(Code.INTERFACE_NOT_IN_DESIGN, list.origin(), user.id(), Arg.of("name", name),
								String.join(", ", devices),
								FixArg.of("instead", Spelling.nearestOrAny(name, devices, MOST_FIXES)));
					}
				}
			}
		}
	}

	private static boolean isMissing(EffectiveCluster cluster, String name, Set<String> known) {
		String parent = name.substring(0, name.lastIndexOf('.') + 1);
		if (name.isEmpty() || known.contains(name) || !parent.isEmpty() && known.contains(parent)
				|| OF_OTHERS.matcher(name).matches()) {
			return false;
		}
		// Raw text can define any interface.
		Pattern word = Pattern.compile("(?<![\\w.])" + Pattern.quote(name) + "(?!\\w)");
		return Contents.all(cluster, Raw.class).stream()
				.noneMatch(raw -> word.matcher(raw.getPath() + " " + raw.getText()).find());
	}

	/** A network that others configure need not say which interface it is on. */
	private static boolean describesInterfaces(EffectiveCluster cluster) {
		List<EffectiveNetwork> networks = cluster.networks().all();
		return cluster.manages(ManagedPart.NETWORK) && !cluster.lacks(Unimported.NICS) && !networks.isEmpty()
				&& networks.stream().noneMatch(network -> network.link().value().isEmpty())
				&& cluster.nodes().stream().noneMatch(node -> cluster.hardware().nics(node).isEmpty());
	}

	private static Set<String> interfaces(EffectiveCluster cluster) {
		Set<String> names = new HashSet<>();
		for (EffectiveNetwork network : cluster.networks().all()) {
			names.addAll(List.of(network.link().value(), network.carrier().value(), network.device().value()));
		}
		for (EffectiveNode node : cluster.nodes()) {
			cluster.hardware().nics(node).forEach(nic -> names.add(cluster.nicNames().device(nic.design()).value()));
			cluster.interfaces().of(node).forEach(device -> names.add(device.device().value()));
		}
		return names;
	}
}
