package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** Networks that DHCP, cloud-init or something else configures. */
@ForStack(family = StackFamily.PACEMAKER)
public class ExternalNetworkChecks extends DslChecks {
	/** They only ever go into interface files. */
	private static final Set<String> FOR_FILES = Set.of("dns", "leave-out", "file-suffix");

	@Check
	public void leasesAreReserved(Network network) {
		if (NetworkOwner.of(network) == NetworkOwner.DHCP && network.getSubnet() != null) {
			report(Code.DHCP_NEEDS_RESERVATION, Settings.find(network, NetworkOwner.KEY).orElseThrow(),
					DesignPackage.Literals.SETTING__VALUES, network.getName());
		}
	}

	/** The subnet plus the node ID is a fine address to assign, but a poor guess at one that others assign. */
	@Check
	public void addressesAreStated(Network design) {
		EffectiveCluster cluster = effective(design);
		cluster.networks().of(design).filter(_ -> NetworkOwner.isExternal(design)).ifPresent(network -> {
			for (EffectiveNode node : cluster.nodes()) {
				cluster.networks().addresses(node, network).stream().filter(address -> !address.isSet()
						&& cluster.networks().addressRule(network, address.value().version()).isEmpty())
						.forEach(address -> report(Code.ADDRESS_NOT_STATED, node.design(),
								DesignPackage.Literals.NAMED__NAME, node.name().value(), design.getName(),
								address.value(), NetworkOwner.of(design).title()));
			}
		});
	}

	@Check
	public void nothingIsWrittenInVain(Network network) {
		if (!NetworkOwner.isExternal(network)) {
			return;
		}
		String why = "this network is configured by " + NetworkOwner.of(network).title();
		for (Statement statement : network.getStatements()) {
			if (statement instanceof Setting setting && FOR_FILES.contains(String.valueOf(setting.getKey()))) {
				report(Code.NETWORK_SETTING_IGNORED, setting, DesignPackage.Literals.SETTING__KEY,
						"'" + setting.getKey() + "'", why);
			} else if (statement instanceof Option || statement instanceof Raw || statement instanceof Section) {
				report(Code.NETWORK_SETTING_IGNORED, statement, null, "This statement", why);
			}
		}
	}

	/** The file for a NIC or bond would replace the configuration of every network on it. */
	@Check
	public void aLinkHasOneOwner(Cluster design) {
		List<EffectiveNetwork> networks = effective(design).networks().all();
		Map<String, EffectiveNetwork> ours = new HashMap<>();
		networks.stream().filter(n -> !NetworkOwner.isExternal(n.design()) && !n.link().value().isEmpty())
				.forEach(n -> ours.putIfAbsent(n.link().value(), n));
		networks.stream().filter(n -> NetworkOwner.isExternal(n.design()) && ours.containsKey(n.link().value()))
				.forEach(n -> report(Code.LINK_HAS_TWO_OWNERS, n.design(), DesignPackage.Literals.NAMED__NAME,
						n.name().value(), ours.get(n.link().value()).name().value(), n.link().value()));
	}
}
