package org.clusterwright.dsl.validation;

import java.util.HashSet;
import java.util.Set;

import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.validation.Check;

/** Where IPv6 may be used, and that addresses have a subnet of their own IP version. */
public class IpVersionChecks extends DslChecks {
	@Check
	public void clusterTrafficUsesIpv4(Network design) {
		Networks networks = effective(design).networks();
		networks.of(design).ifPresent(network -> network.subnet(IpVersion.V6).ifPresent(subnet -> {
			boolean byDefault = network.subnet().isEmpty() && networks.isRing(network);
			boolean isSupported = effective(design).stack().name().family() == StackFamily.PACEMAKER
					&& (network.subnet().isPresent() || !effective(design).firewall().managed().value() || !effective(design).stack().name().hasSystem());
			if (!isSupported && (byDefault || !design.getRoles().isEmpty())) {
				String role = describe(design.getRoles().isEmpty() ? NetworkRole.CLUSTER : design.getRoles().get(0));
				reportValue(Code.IPV6_NOT_SUPPORTED, Severity.ERROR, subnet, design, "the " + role + " network '" + design.getName() + "'", subnet.value() + remedy(design, network.subnet().isPresent()));
			}
		}));
	}

	private String remedy(Network design, boolean hasIpv4) {
		return effective(design).stack().name().family() == StackFamily.PACEMAKER ? ", add an IPv4 subnet beside it, or set 'firewall { manage no }'"
				: hasIpv4 ? "; the network has IPv4 already, so remove this subnet" : "";
	}

	private static String describe(NetworkRole role) {
		return switch (role) {
			case UNSET, CLUSTER -> "cluster";
			case RING1 -> "ring1";
			case REPLICATION -> "DRBD replication";
			case MIGRATION -> "live migration";
		};
	}

	@Check
	public void bmcUsesIpv4(Bmc bmc) {
		if (bmc.getAddress() != null && bmc.getAddress().isIpv6() && bmc.eContainer() instanceof Node node) {
			report(Code.IPV6_NOT_SUPPORTED, bmc, Literals.BMC__ADDRESS, "the BMC of '" + node.getName() + "'", bmc.getAddress());
		}
	}

	@Check
	public void pduUsesIpv4(Pdu pdu) {
		if (pdu.getAddress() != null && pdu.getAddress().isIpv6()) {
			report(Code.IPV6_NOT_SUPPORTED, pdu, Literals.PDU__ADDRESS, "the PDU '" + pdu.getName() + "'", pdu.getAddress());
		}
	}

	@Check
	public void oneOfEachVersion(Network network) {
		if (network.getSubnet() != null && network.getSecondSubnet() != null && network.getSubnet().version() == network.getSecondSubnet().version()) {
			report(Code.IP_VERSION_TWICE, network, Literals.NETWORK__SECOND_SUBNET, network.getName(), network.getSubnet().version(), "subnet");
		}
		oneOfEachVersion(network, "gateway", "gateway");
		oneOfEachVersion(network, "addresses", "address rule");
	}

	private void oneOfEachVersion(Network network, String key, String what) {
		Set<IpVersion> seen = new HashSet<>();
		for (Effective<String> value : Settings.list(network, key)) {
			// A routed network has a gateway in each subnet.
			boolean routed = key.equals("gateway") && effective(network).networks().of(network)
					.filter(n -> effective(network).subnets().isRouted(n, IpVersion.of(value.value()))).isPresent();
			if (!seen.add(IpVersion.of(value.value())) && !routed) {
				reportValue(Code.IP_VERSION_TWICE, Severity.ERROR, value, network, network.getName(), IpVersion.of(value.value()), what);
			}
			needsSubnet(network, value.value(), value.origin().element(), Literals.SETTING__VALUES);
		}
	}

	@Check
	public void addressHasASubnet(NodeAddress address) {
		if (address.getNetwork() != null && address.getAddress() != null) {
			needsSubnet(address.getNetwork(), address.getAddress().toString(), address, Literals.NODE_ADDRESS__ADDRESS);
		}
	}

	@Check
	public void routeHasOneVersion(Route route) {
		if (route.getDestination() == null || route.getGateway() == null) {
			return;
		}
		if (route.getDestination().version() != route.getGateway().version()) {
			report(Code.IP_VERSION_MISMATCH, route, Literals.ROUTE__GATEWAY, route.getGateway(), route.getGateway().version(), route.getDestination() + " is not");
		} else if (route.eContainer() instanceof Network network) {
			needsSubnet(network, route.getGateway().toString(), route, Literals.ROUTE__GATEWAY);
		}
	}

	/** An unnumbered network may still have IPv4, from DHCP or from options. */
	private void needsSubnet(Network network, String address, EObject element, EStructuralFeature feature) {
		IpVersion version = IpVersion.of(address);
		effective(element).networks().of(network).filter(n -> n.subnet(version).isEmpty() && (version == IpVersion.V6 || !n.subnets().isEmpty()))
				.ifPresent(n -> report(Code.IP_VERSION_MISMATCH, element, feature, address, version, "the network '" + network.getName() + "' has no " + version + " subnet"));
	}
}
