package org.clusterwright.core.editing.edits;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.clusterwright.dsl.ide.Renaming;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** Moves a network to another IPv4 subnet, with the addresses that the design has in it. Each keeps its host part. */
public final class Renumbering {
	/** An address, or a rule such as 10.0.0.1{id}. */
	private static final Pattern ADDRESS = Pattern.compile("((?:[0-9]{1,3}\\.){3})([0-9{][\\w{}+]*)(/[0-9]+)?");

	private final Cidr from;
	private final Cidr to;

	private Renumbering(Cidr from, Cidr to) {
		this.from = from;
		this.to = to;
	}

	/** Call it before the network gets the subnet. What cannot follow stays, and the checks name it. */
	public static void follow(Network network, Cidr to) {
		Cidr from = network.getSubnet();
		// A network that was just added has no addresses, whatever its suggested subnet covers.
		if (from == null || from.version() != IpVersion.V4 || to.version() != IpVersion.V4
				|| NodeModelUtils.getNode(network) == null || Statements.all((Cluster) network.eContainer(),
				Network.class)
						.stream().anyMatch(other -> other != network && other.getSubnet() != null
								&& (other.getSubnet().overlaps(from) || other.getSubnet().overlaps(to)))) {
			return;
		}
		EcoreUtil2.eAllContentsAsList(network.eContainer()).forEach(new Renumbering(from, to)::move);
	}

	private void move(EObject element) {
		if (element instanceof TextValue value) {
			moved(value.getText()).ifPresent(value::setText);
		} else if (element instanceof ServiceResource address && "ip".equals(address.getType())) {
			moved(address.getName()).ifPresent(name -> Renaming.rename(address, name));
		} else {
			element.eClass().getEAllAttributes().stream().filter(feature -> element.eGet(feature) instanceof Address)
					.forEach(feature -> moved(element.eGet(feature).toString())
							.ifPresent(text -> element.eSet(feature, Address.parseAny(text))));
		}
	}

	private Optional<String> moved(String text) {
		Matcher parts = ADDRESS.matcher(String.valueOf(text));
		if (!parts.matches()) {
			return Optional.empty();
		}
		boolean isRule = !parts.group(2).matches("[0-9]+");
		String host = isRule ? "0" : parts.group(2);
		String length = Objects.toString(parts.group(3), "");
		if (!length.isEmpty() && !length.equals("/" + from.prefix())) {
			return Optional.empty();
		} else if (text.equals(from.toString())) {
			return Optional.of(to.toString());
		}
		return AddressOwners.address(parts.group(1) + host).filter(from::contains)
				.map(old -> to.contains(old) ? old : withNewNetwork(old)).filter(to::contains).map(Address::toString)
				.map(now -> (isRule ? now.replaceFirst("0$", "") + parts.group(2) : now)
						+ (length.isEmpty() ? "" : "/" + to.prefix()))
				.filter(now -> !now.equals(text) && (!isRule || to.prefix() <= 24));
	}

	private Address withNewNetwork(Address old) {
		return Address.parseAny(IntStream.range(0, 4)
				.mapToObj(i -> String.valueOf(octet(to.network(), i) | octet(old, i) - octet(from.network(), i)))
				.collect(Collectors.joining(".")));
	}

	private static int octet(Address address, int index) {
		return Integer.parseInt(address.toString().split("\\.")[index]);
	}
}
