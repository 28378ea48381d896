package org.clusterwright.core.editing.forms;

import java.util.Locale;
import java.util.Map;
import java.util.Set;

import org.clusterwright.core.editing.properties.AmountProperty;
import org.clusterwright.core.editing.properties.CallParameterProperty;
import org.clusterwright.core.editing.properties.ChildProperty;
import org.clusterwright.core.editing.properties.ContainedNameProperty;
import org.clusterwright.core.editing.properties.DiskSizeProperty;
import org.clusterwright.core.editing.properties.DualPrimaryProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.ReferencesProperty;
import org.clusterwright.core.editing.properties.RoleProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.core.editing.properties.WordProperty;
import org.clusterwright.core.editing.properties.WordsProperty;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;

/** The few fields that matter for each kind of element. Its form shows them whether they are set or not. */
public final class KeyFields {
	/** Features by their names in the model, and parameters by their keys. A required field needs no entry. */
	private static final Map<EClass, Set<String>> BY_KIND = Map.ofEntries(
			kind(Literals.NODE, "nodeId", "bmc"),
			kind(Literals.NIC, "mac", "bond", "switch"),
			kind(Literals.PSU, "pdu", "outlet"),
			kind(Literals.NETWORK, "subnet", "bond", "nic", "bridge", "roles", "gateway"),
			kind(Literals.BONDS, "mode"),
			kind(Literals.SWITCH, "address"),
			kind(Literals.SWITCH_PORT, "peer", "vlans"),
			kind(Literals.PDU, "address", "switch"),
			kind(Literals.HOST, "aliases"),
			kind(Literals.FENCE_DEVICE, "perNode", "pdu"),
			kind(Literals.FENCE_CALL, "port", "action"),
			kind(Literals.DISK, "size", "label", "shared"),
			kind(Literals.ISCSI_TARGET, "target", "portals", "username", "password"),
			kind(Literals.RAID_ARRAY, "members", "mountPoint", "fileSystem"),
			kind(Literals.PARTITION, "amount", "mountPoint", "fileSystem"),
			kind(Literals.DRBD, "version", "protocol", "rate", "dual-primary"),
			kind(Literals.DRBD_RESOURCE, "disk", "network", "hosts", "dual-primary", "port", "device"),
			kind(Literals.VOLUME_GROUP, "local", "clustered"),
			kind(Literals.LOGICAL_VOLUME, "amount", "gfs2", "fileSystem", "mountPoint"),
			kind(Literals.GUEST, "memory", "cpus", "size", "prefers", "install"),
			kind(Literals.GUEST_DISK, "size"),
			kind(Literals.GUEST_NIC, "mac"),
			kind(Literals.VM_SERVICE, "domain", "migrate"),
			kind(Literals.SERVICE, "domain", "clients", "depend"),
			kind(Literals.SERVICE_RESOURCE, "size"),
			kind(Literals.FAILOVER_DOMAIN, "ordered", "restricted", "noFailback"),
			kind(Literals.DOMAIN_MEMBER, "priority"),
			kind(Literals.REPOSITORY, "suite", "packages"));

	private KeyFields() {
	}

	private static Map.Entry<EClass, Set<String>> kind(EClass kind, String... fields) {
		return Map.entry(kind, Set.of(fields));
	}

	/** The words of a kind's key fields; none if the kind has only required fields, or none that stands out. */
	public static Set<String> of(EClass kind) {
		return BY_KIND.getOrDefault(kind, Set.of());
	}

	/**
	 * Whether a form shows a field although the design does not set it.
	 *
	 * @param isDerived whether its value follows from the rest of the design
	 */
	public static boolean matters(EObject element, Property field, boolean isDerived) {
		if (field instanceof RowProperty) {
			// It would have no field if it did not matter.
			return true;
		}
		Set<String> words = of(element.eClass());
		if (words.isEmpty()) {
			return !field.isOptional() || isDerived;
		}
		return !field.isOptional() || words.contains(word(field));
	}

	/** What the table calls a field. */
	public static String word(Property field) {
		return switch (field) {
			case FeatureProperty value -> value.feature().getName();
			case ReferenceProperty reference -> reference.feature().getName();
			case ReferencesProperty references -> references.feature().getName();
			case ContainedNameProperty name -> name.feature().getName();
			case WordsProperty words -> words.feature().getName();
			case AmountProperty amount -> amount.feature().getName();
			case SettingProperty setting -> setting.key();
			case CallParameterProperty parameter -> parameter.key();
			case RoleProperty _ -> "roles";
			case DualPrimaryProperty _ -> "dual-primary";
			case ReplicaNetworkProperty _ -> "network";
			case DiskSizeProperty _ -> "size";
			case ChildProperty child -> child.essential() ? child.kind().getName().toLowerCase(Locale.ROOT) : "";
			case WordProperty choice -> word(choice.feature());
			case PartProperty part -> part == FormFields.SIZE ? "size" : word(part.property());
			default -> "";
		};
	}
}
