package org.clusterwright.model.edit;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.agents.HostedResource;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Keeps the uses of a floating address in step with it. */
public final class AddressUses {
	private static final Pattern IPV6 = Pattern.compile("(?<![\\w:])\\p{XDigit}{0,4}+:[\\p{XDigit}:]{2,38}+(?!\\w)");

	private AddressUses() {
	}

	/** Runs the renaming of an element. If it is an {@code ip} resource or a service, what uses its address follows. */
	public static void following(EObject element, Runnable renaming) {
		Optional<Address> old = ServiceAddresses.address(element);
		String name = element instanceof Service service ? service.getName() : null;
		renaming.run();
		if (EcoreUtil.getRootContainer(element) instanceof Cluster design) {
			if (name != null) {
				String now = ServiceAddresses.placeholder(((Service) element).getName());
				rewrite(design, (_, text) -> text.replace(ServiceAddresses.placeholder(name), now));
			}
			old.filter(address -> isAbandoned(Stacks.effective(design), address)).ifPresent(
					address -> ServiceAddresses.address(element).ifPresent(now -> change(design, address, now)));
		}
	}

	/** Gives an {@code ip} resource another address, with the same prefix length. */
	public static void move(Named ip, Address address) {
		String old = ip.getName();
		following(ip, () -> ServiceAddresses.in((Block) EcoreUtil.getRootContainer(ip)).map(Named.class::cast)
				.filter(same -> same.getName().equals(old))
				.forEach(same -> same.setName(old.replaceFirst("^[^/]*", address.toString()))));
	}

	/** Whether no service, node or device has an address, so that none of its uses can mean one of those. */
	public static boolean isAbandoned(EffectiveCluster cluster, Address address) {
		return !cluster.services().floatingAddresses().containsValue(address) && cluster.addressOwners().of(address)
				.filter(owner -> owner.kind() != AddressOwners.Kind.HOST).isEmpty();
	}

	/** Changes an address in the hosts entries, resource parameters and raw texts at or below {@code scope}. */
	public static void change(EObject scope, Address old, Address now) {
		scope.eContents().stream().filter(each -> each instanceof Host host && old.equals(host.getAddress()))
				.forEach(host -> ((Host) host).setAddress(now));
		rewrite(scope, (_, text) -> replace(text, old, now));
	}

	/** Runs an edit of a primitive's parameters. If it gets another floating address, the old one's uses follow. */
	public static void followingParameters(Cluster design, String id, Runnable edit) {
		Optional<Address> old = heldAddress(design, id);
		edit.run();
		Optional<Address> now = heldAddress(design, id);
		if (old.isPresent() && now.isPresent() && isAbandoned(Stacks.effective(design), old.get())) {
			change(design, old.get(), now.get());
		}
	}

	private static Optional<Address> heldAddress(Cluster design, String id) {
		return Stacks.resources(Stacks.effective(design)).flatMap(graph -> graph.resource(id))
				.flatMap(HostedResource::heldAddress);
	}

	/** An IPv6 address has many spellings, and stands in brackets before a port. */
	private static String replace(String text, Address old, Address now) {
		String plain = text;
		if (old.isIpv6()) {
			plain = IPV6.matcher(text).replaceAll(
					word -> AddressOwners.address(word.group()).equals(Optional.of(old)) ? old.toString() : "$0");
			plain = now.isIpv6() ? plain : plain.replace("[" + old + "]", now.toString());
		} else if (now.isIpv6()) {
			plain = text.replaceAll("(?<![\\w.-])" + Pattern.quote(old.toString()) + "(?=:[0-9])", "[" + now + "]");
		}
		return replace(plain, old.toString(), now.toString());
	}

	/** Puts the placeholders of a raw text back into the edited file that it generated. */
	public static String withPlaceholders(Raw raw, String edited) {
		String text = edited;
		for (String placeholder : ServiceAddresses.placeholders(raw.getText())) {
			text = replace(text, ServiceAddresses.expand(raw, placeholder), placeholder);
		}
		return text;
	}

	/** Before an element is removed, writes its addresses out where others use them. */
	public static void release(EObject going) {
		if (going instanceof Service || going instanceof ServiceResource) {
			rewrite(EcoreUtil.getRootContainer(going), (place, text) -> ServiceAddresses.placeholders(text).stream()
					.flatMap(placeholder -> ServiceAddresses.resource(place, placeholder).stream())
					.anyMatch(ip -> EcoreUtil.isAncestor(going, ip)) ? ServiceAddresses.expand(place, text) : text);
		}
	}

	/** Before the services become statements, writes out the texts and hosts that follow from their addresses. */
	public static void spellOut(Cluster design) {
		rewrite(design, ServiceAddresses::expand);
		for (Block ip : ServiceAddresses.in(design).toList()) {
			List<String> names = Settings.list(ip, ServiceAddresses.HOST_NAME).stream().map(Effective::value).toList();
			if (!names.isEmpty()) {
				Host host = Insertions.put(design, DesignFactory.eINSTANCE.createHost());
				host.setName(names.getFirst());
				host.setAddress(ServiceAddresses.address(ip).orElseThrow());
				host.getAliases().addAll(names.subList(1, names.size()));
			}
		}
	}

	/** Not where the address is part of a longer one, or of a name. */
	private static String replace(String text, String address, String instead) {
		String inside = address.contains(":") ? "[\\w:-]" : "[\\w-]";
		return text.replaceAll("(?i)(?<!" + inside + "|\\.)" + Pattern.quote(address) + "(?!" + inside + "|\\.\\w)",
				Matcher.quoteReplacement(instead));
	}

	private static void rewrite(EObject scope, BiFunction<EObject, String, String> change) {
		if (scope instanceof Raw raw && raw.getText() != null) {
			raw.setText(change.apply(raw, raw.getText()));
		} else if (scope instanceof TextValue value && value.getText() != null && isInResource(value)) {
			value.setText(change.apply(value, value.getText()));
		}
		scope.eContents().forEach(inner -> rewrite(inner, change));
	}

	private static boolean isInResource(EObject element) {
		return element != null && (element instanceof ServiceResource || element instanceof ResourceDefinition
				|| element instanceof ResourceStatement || element instanceof ConfigEntry
				|| isInResource(element.eContainer()));
	}
}
