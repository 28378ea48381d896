package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Overrides;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.fencing.HostLists;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Compares each override in the CIB and corosync.conf with the value that it hides. */
final class OverriddenValues {
	/** Pacemaker reads any text that begins with digits as a time, even an address. */
	private static final Pattern TIME = Pattern.compile("[0-9]{1,9} ?(?:m?s(?:ec)?|m(?:in)?|hr?)?|PT?[0-9DTHMS]+");
	/** Only a node can tell which device has such a name. */
	private static final Pattern DEVICE_ALIAS = Pattern
			.compile("(?:/dev/(?:disk|drbd)/by-|(?:PART)?(?:UUID|LABEL)=|-[UL]|--(?:uuid|label)).+");

	private OverriddenValues() {
	}

	static List<HiddenValue> all(EffectiveCluster cluster) {
		List<HiddenValue> hidden = new ArrayList<>(HostMaps.hiddenPlugs(cluster));
		// Each edit asks, and most designs have no reason to build their CIB for that.
		if (ConfigFile.CIB.block(cluster.design()).isPresent() || hasOptionsInServices(cluster)) {
			hidden.addAll(CibTree.hiddenValues(cluster));
		}
		if (ConfigFile.COROSYNC.block(cluster.design()).isPresent()) {
			hidden.addAll(in(ConfigFile.COROSYNC, cluster, CorosyncTree.derived(cluster)));
		}
		return hidden;
	}

	private static boolean hasOptionsInServices(EffectiveCluster cluster) {
		return cluster.withoutStated().services().all().stream().anyMatch(service ->
				!Parameter.options(service.design()).isEmpty() || service.all().stream()
						.map(cluster.services()::definition).flatMap(resource -> resource.parameters().stream())
						.anyMatch(Parameter::isOption));
	}

	/** @param tree the file without the design's block, which is then applied to it */
	static List<HiddenValue> in(ConfigFile file, EffectiveCluster cluster, ConfigElement tree) {
		List<HiddenValue> hidden = new ArrayList<>();
		for (Overrides.Replaced replaced : Overrides.replacedIn(file, cluster.design(), tree)) {
			String name = replaced.entry().getKey();
			boolean isIdentity = replaced.owner().tag().equals("instance_attributes")
					|| name.matches("node|target|ring[0-7]_addr");
			if (!name.matches("id|epoch|validate-with|crm_feature_set")) {
				of(replaced.entry(), name, replaced.owner().id().replaceFirst("-\\w+_attributes$", ""), replaced.old(),
						replaced.value(), isIdentity).ifPresent(hidden::add);
			}
		}
		return hidden;
	}

	/** An option that spells a parameter is that parameter, and so may replace what would be derived without it. */
	static Optional<HiddenValue> ofOption(EffectiveCluster cluster, String name, String owner, Effective<String> old,
			Effective<String> value) {
		if (!(value.origin().element() instanceof Option option) || old.origin().element() == option
				|| !old.isSet() && cluster.catalog().spec((Block) option.eContainer(), name.replace('_', '-'))
						.isPresent()) {
			return Optional.empty();
		}
		// Pacemaker's own meta attributes have hyphens, and only tune.
		return of(option, name, owner, old, value.value(), !name.contains("-")).filter(HiddenValue::isContradiction);
	}

	/** @param isIdentity whether the value names a thing, so that any other than the derived one is wrong */
	private static Optional<HiddenValue> of(Statement override, String name, String owner, Effective<String> old,
			String value, boolean isIdentity) {
		boolean isStated = isStated(old);
		boolean hasInputs = old.origin() instanceof Origin.Derived derived && !derived.inputs().isEmpty();
		if (!isStated && !hasInputs || meansTheSame(name, old.value(), value)) {
			return Optional.empty();
		}
		boolean isContradiction = (isStated || isIdentity && restsOnStatement(old.origin()))
				&& !Secrets.mayBePassword(name);
		return Optional.of(new HiddenValue(override, owner.isEmpty() ? name : name + " of " + owner, old,
				isContradiction, () -> remove(override)));
	}

	/** A constant may have the origin of the name of the thing that it is generated for. */
	private static boolean isStated(Effective<String> value) {
		if (value.isSet() && value.origin().element() instanceof Named named && named.getName() != null
				&& ((Origin.Set) value.origin()).feature().getName().equals("name")) {
			return named.getName().contains(value.value()) || value.value().contains(named.getName());
		}
		return value.isSet();
	}

	private static boolean restsOnStatement(Origin origin) {
		return origin instanceof Origin.Set || origin instanceof Origin.Derived derived
				&& derived.inputs().stream().anyMatch(OverriddenValues::restsOnStatement);
	}

	private static boolean meansTheSame(String name, String old, String value) {
		if (name.matches("ring[0-7]_addr")) {
			// A name may well resolve to the designed address, and the node may have one of each family.
			Optional<Address> designed = AddressOwners.address(old);
			return designed.isEmpty() || AddressOwners.address(value).filter(address -> !address.equals(designed.get())
					&& address.version() == designed.get().version()).isEmpty();
		} else if (DEVICE_ALIAS.matcher(old).matches() || DEVICE_ALIAS.matcher(value).matches()) {
			return true;
		} else if (name.equals("pcmk_host_map")) {
			return HostLists.plugs(value).entrySet().containsAll(HostLists.plugs(old).entrySet());
		} else if (name.equals("pcmk_host_list")) {
			return HostLists.names(value).containsAll(HostLists.names(old));
		} else if (CibValues.isFlag(old) && CibValues.isFlag(value)) {
			return CibValues.isTrue(old) == CibValues.isTrue(value);
		} else if (TIME.matcher(old).matches() && TIME.matcher(value).matches()) {
			return CibValues.millis(old).equals(CibValues.millis(value));
		}
		return plain(name, old).equalsIgnoreCase(plain(name, value));
	}

	private static String plain(String name, String value) {
		if (name.equals("agent")) {
			return value.replaceFirst(".*:", "").replaceFirst("\\.service$", "");
		} else if (name.equals("cidr_netmask") && value.contains(".")) {
			int bits = 0;
			for (String part : value.split("\\.")) {
				bits += part.matches("[0-9]{1,3}") ? Integer.bitCount(Integer.parseInt(part)) : 0;
			}
			return String.valueOf(bits);
		}
		return StatedVersions.OLD_ROLES.getOrDefault(value, value).strip().replaceFirst("(?<=.)/+$", "")
				.replaceFirst("^/dev/mapper/((?:[^-]|--)+)-(?!-)", "/dev/$1/").replace("--", "-");
	}

	/** Takes along the entries that only led to it. */
	private static void remove(Statement override) {
		Statement gone = override;
		while ((gone.eContainer() instanceof ConfigEntry || gone.eContainer() instanceof Configure)
				&& ((Block) gone.eContainer()).getStatements().size() == 1) {
			gone = (Statement) gone.eContainer();
		}
		EcoreUtil.remove(gone);
	}
}
