package org.clusterwright.core.editing.forms;

import java.text.MessageFormat;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;

/** The problems that only say that something is not complete yet, as after adding it. Forms word them as steps. */
public final class Unfinished {
	/** The patterns take the arguments of the problem's own message. */
	private static final Map<Code, String> STEPS = Map.ofEntries(
			Map.entry(Code.NIC_WITHOUT_MAC, "enter the MAC address of {0} on {1}"),
			Map.entry(Code.BOND_UNUSED, "put a network on {0}"),
			Map.entry(Code.NETWORK_WITHOUT_DEVICE, "choose a bond or a NIC for {0}"),
			Map.entry(Code.METHOD_EMPTY, "add a call of a fence device to method {0}"),
			Map.entry(Code.UNUSED_FENCE_DEVICE, "call {0} in a fence method of each node"),
			Map.entry(Code.DISK_UNUSED, "put a DRBD resource, a volume group or a file system on {0}"),
			Map.entry(Code.DRBD_UNUSED, "put a volume group, a guest or a file system on {0}"),
			Map.entry(Code.VOLUME_GROUP_EMPTY, "add a physical volume to {0}"),
			Map.entry(Code.GFS2_UNMOUNTED, "have a service mount {0}"),
			Map.entry(Code.GUEST_WITHOUT_DISK, "add a disk to {0}"),
			Map.entry(Code.GUEST_WITHOUT_NETWORK, "add a NIC to {0}"),
			Map.entry(Code.GUEST_WITHOUT_SERVICE, "let the cluster run {0}"),
			Map.entry(Code.DOMAIN_EMPTY, "add members to {0}"),
			Map.entry(Code.EMPTY_SERVICE, "add a resource to {0}"),
			Map.entry(Code.RESOURCE_UNUSED, "have a service start {0}"));

	private Unfinished() {
	}

	/** A sentence such as "Next, add a disk to vm1."; absent for a problem that is a mistake. */
	public static Optional<String> nextStep(Finding problem) {
		return Optional.ofNullable(STEPS.get(problem.code()))
				.map(step -> "Next, " + MessageFormat.format(step, problem.args().toArray()) + ".");
	}
}
