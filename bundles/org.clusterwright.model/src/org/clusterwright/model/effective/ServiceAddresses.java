package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;

/**
 * Lets a floating address be written once. In a resource's parameters, {@code @ADDRESS@} is the address that the
 * resource is nested in, or else the first of its service. There and in whole raw files, {@code @ADDRESS(NAME)@} is the
 * first address of the service NAME.
 */
public final class ServiceAddresses {
	/** The parameter of an {@code ip} resource that puts it into /etc/hosts. */
	public static final String HOST_NAME = "host-name";
	public static final String OWN = "@ADDRESS@";
	private static final Pattern PLACEHOLDER = Pattern.compile("@ADDRESS(?:\\(([^()\\s]++)\\))?@(?=(:[0-9])?)");

	private ServiceAddresses() {
	}

	public static String placeholder(String service) {
		return "@ADDRESS(" + service + ")@";
	}

	public static List<String> placeholders(String text) {
		return PLACEHOLDER.matcher(text).results().map(MatchResult::group).distinct().toList();
	}

	/** Replaces the placeholders in a text that stands at {@code place}. Those that mean nothing there stay. */
	public static String expand(EObject place, String text) {
		return !text.contains("@ADDRESS") ? text : PLACEHOLDER.matcher(text).replaceAll(found -> Matcher
				.quoteReplacement(meant(place, found.group(1)).flatMap(ServiceAddresses::address)
						.map(ip -> ip.isIpv6() && found.group(2) != null ? "[" + ip + "]" : ip.toString())
						.orElse(found.group())));
	}

	/** The {@code ip} resource that a placeholder stands for. */
	public static Optional<EObject> resource(EObject place, String placeholder) {
		return PLACEHOLDER.matcher(placeholder).results().findFirst().flatMap(found -> meant(place, found.group(1)));
	}

	private static Optional<EObject> meant(EObject place, String service) {
		for (EObject around = place; around != null; around = around.eContainer()) {
			if (service == null && (around instanceof Service || address(around).isPresent())) {
				return in((Block) around).map(EObject.class::cast).findFirst();
			} else if (service != null && around instanceof Cluster cluster) {
				return Statements.all(cluster, Service.class).stream().filter(each -> service.equals(each.getName()))
						.flatMap(ServiceAddresses::in).map(EObject.class::cast).findFirst();
			}
		}
		return Optional.empty();
	}

	/** The {@code ip} resources, in the order of the text. */
	public static Stream<Block> in(Block block) {
		return Stream.concat(Stream.of(block).filter(own -> address(own).isPresent()), block.getStatements().stream()
				.filter(s -> s instanceof Service || s instanceof ServiceResource || s instanceof ResourceDefinition)
				.flatMap(inner -> in((Block) inner)));
	}

	/** Absent unless the element is an {@code ip} resource. */
	public static Optional<Address> address(EObject element) {
		boolean isIp = element instanceof ServiceResource started && "ip".equals(started.getType())
				|| element instanceof ResourceDefinition defined && "ip".equals(defined.getType());
		return !isIp ? Optional.empty() : Optional.ofNullable(((Named) element).getName())
				.flatMap(name -> AddressOwners.address(name.replaceFirst("/.*", "")));
	}
}
