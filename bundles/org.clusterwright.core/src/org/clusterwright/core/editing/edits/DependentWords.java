package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Network;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;

/** Words of a head that can only be said with, or only without, others: a port behind its switch, a bond or a NIC but not both. */
public final class DependentWords {
	/** {@code dependent} is written behind {@code needed}; {@code reason} is for who writes it alone. */
	private record Behind(EStructuralFeature needed, EStructuralFeature dependent, String reason) {
	}

	private static final List<Behind> BEHIND = List.of(
			new Behind(DesignPackage.Literals.NETWORK__SUBNET, DesignPackage.Literals.NETWORK__SECOND_SUBNET, "Enter the first subnet before the second."),
			new Behind(DesignPackage.Literals.SERVICE__PER_NODE, DesignPackage.Literals.SERVICE__PATTERN, "Only a per-node service has a name pattern."),
			new Behind(DesignPackage.Literals.PLUGGED__SWITCH, DesignPackage.Literals.PLUGGED__SWITCH_PORT, "Choose the switch first, then the port."),
			new Behind(DesignPackage.Literals.NIC__BOND, DesignPackage.Literals.NIC__LINK, "Choose the bond first, then the link."),
			new Behind(DesignPackage.Literals.FENCE_DEVICE__PER_NODE, DesignPackage.Literals.FENCE_DEVICE__PATTERN, "Only a per-node device has a name pattern. Select \"One per node\" first."),
			new Behind(DesignPackage.Literals.PSU__PDU, DesignPackage.Literals.PSU__OUTLET, "Choose the PDU first, then the outlet."));

	private DependentWords() {
	}

	/** Why a feature cannot be written now. */
	public static Optional<String> missing(EObject owner, EStructuralFeature feature) {
		if (feature == DesignPackage.Literals.DISK__SECTOR_SIZE && owner instanceof Disk disk && disk.getSectors() == null && disk.getSize() == null) {
			return Optional.of("Enter the disk size first, then the sector size.");
		}
		return BEHIND.stream().filter(b -> b.dependent() == feature && b.needed().getEContainingClass().isInstance(owner) && !owner.eIsSet(b.needed())).map(Behind::reason).findFirst();
	}

	/** After a feature was written: what excludes it goes. */
	public static void written(EObject owner, EStructuralFeature feature) {
		if (feature == DesignPackage.Literals.NETWORK__BOND) {
			owner.eUnset(DesignPackage.Literals.NETWORK__NIC);
		} else if (feature == DesignPackage.Literals.NETWORK__NIC) {
			owner.eUnset(DesignPackage.Literals.NETWORK__BOND);
		} else if (feature == DesignPackage.Literals.SERVICE__PER_NODE && owner.eIsSet(feature)) {
			owner.eUnset(DesignPackage.Literals.SERVICE__DOMAIN);
		} else if (feature == DesignPackage.Literals.SERVICE__DOMAIN) {
			owner.eUnset(DesignPackage.Literals.SERVICE__PER_NODE);
			owner.eUnset(DesignPackage.Literals.SERVICE__PATTERN);
		} else if (feature == DesignPackage.Literals.LOGICAL_VOLUME__FILE_SYSTEM) {
			owner.eUnset(DesignPackage.Literals.LOGICAL_VOLUME__GFS2);
		} else if (feature == DesignPackage.Literals.LOGICAL_VOLUME__GFS2) {
			owner.eUnset(DesignPackage.Literals.LOGICAL_VOLUME__FILE_SYSTEM);
		}
	}

	/** After a feature was erased: what is said only behind it goes. */
	public static void erased(EObject owner, EStructuralFeature feature) {
		if (feature == DesignPackage.Literals.NETWORK__SUBNET && owner instanceof Network network) {
			network.setSubnet(network.getSecondSubnet());
		}
		BEHIND.stream().filter(b -> b.needed() == feature && b.dependent().getEContainingClass().isInstance(owner)).forEach(b -> owner.eUnset(b.dependent()));
	}
}
