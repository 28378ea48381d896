package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.eclipse.emf.ecore.EObject;

/** The PDUs, or the BMC, that can switch a node off. */
public record FenceSwitches(EffectiveCluster cluster, EffectiveNode node, List<? extends EObject> feeding) {
	/**
	 * The arguments of {@link Code#FENCE_ADDRESS_UNKNOWN}, if a device's address is certainly none of them. Unless it
	 * is {@code configured} in a native block, an address of other equipment has an error of its own.
	 */
	public Optional<Object[]> missedBy(String device, String address, boolean configured) {
		Optional<AddressOwners.Owner> owner = cluster.addressOwners().of(address);
		// DNS may know a name that the design does not.
		if (feeding.isEmpty() || owner.isEmpty() && AddressOwners.address(address).isEmpty()
				|| owner.filter(known -> feeding.contains(known.element()) || known.kind() == AddressOwners.Kind.BMC
						&& feeding.getFirst() instanceof Bmc || !configured && known.kind() != AddressOwners.Kind.HOST)
						.isPresent()) {
			return Optional.empty();
		}
		List<AddressOwners.Owner> right = cluster.addressOwners().all().stream()
				.filter(known -> feeding.contains(known.element())).toList();
		if (right.size() != feeding.size()) {
			return Optional.empty();
		}
		return Optional.of(new Object[] { device, address, node.name().value(),
				Wording.list(right.stream().map(known -> known + " at " + known.address()).toList()),
				FixArg.of("meant", right.size() == 1 ? List.of(right.getFirst().address()) : List.of()) });
	}
}
