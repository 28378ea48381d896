package org.clusterwright.dsl.ide;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.values.Spelling;
import org.eclipse.xtext.nodemodel.ILeafNode;
import org.eclipse.xtext.resource.XtextResource;

/** Which findings of rules can be believed of a text that was not read whole. What seems to be missing may stand where nothing could be read; one mistake is told once. */
final class CredibleFindings {
	/** Findings that something is not there, or that what is there does not add up. */
	private static final Set<Code> ABSENCE = Set.of(Code.NO_NODES, Code.NO_CLUSTER_NETWORK, Code.NETWORK_NIC_MISSING, Code.NETWORK_WITHOUT_DEVICE, Code.BOND_WITHOUT_NICS, Code.BOND_WITH_ONE_NIC,
			Code.BOND_UNUSED, Code.BOND_ON_ONE_SWITCH, Code.BOND_ON_ONE_CARD, Code.BOND_UNMONITORED, Code.BOND_ARP_WITHOUT_TARGET, Code.BOND_PRIMARY_MISSING,
			Code.DEFAULT_ROUTE_WITHOUT_GATEWAY, Code.TWO_NODE_COUNT, Code.TWO_NODE_LOST, Code.EXPECTED_VOTES_SUM, Code.QUORUM_DISK_MISSING, Code.QUORUM_DISK_UNNAMED, Code.QUORUM_DISK_VOTES,
			Code.QUORUM_DISK_NO_HEURISTIC, Code.HEURISTIC_ALONE, Code.WWID_MISSING, Code.RING_MISSING, Code.TOKEN_DEFAULT, Code.NOT_FENCED, Code.METHOD_EMPTY, Code.NO_FENCE_AGENT, Code.UNUSED_FENCE_DEVICE,
			Code.MISSING_FENCE_PARAMETER, Code.BMC_MISSING, Code.OUTLETS_MISSED, Code.OUTLETS_LEFT_OFF, Code.OUTLETS_REBOOT, Code.NO_POWER_OFF, Code.FENCE_RACE, Code.LOGICAL_WITHOUT_EXTENDED,
			Code.RING_ON_NO_NIC, Code.RING_NAME_DIFFERS, Code.HOST_IS_NO_NODE, Code.NODE_ID_MISSING,
			Code.DEVICE_NAME_MOVES, Code.ADDRESS_NOT_STATED, Code.LINK_NAME_UNKNOWN, Code.SUBNET_WITHOUT_NODE,
			Code.NO_ROUTE_TO_PEER, Code.FLOATING_ADDRESS_ACROSS_SUBNETS, Code.FENCED_BY_HYPERVISOR_ALONE, Code.PROXY_BIND, Code.ADDRESS_PLACEHOLDER, Code.WRONG_BLOCK_DEVICE,
			Code.DRBD_LINK_MISSING, Code.DEVICE_NOT_IN_DESIGN, Code.INTERFACE_NOT_IN_DESIGN,
			Code.SERVICE_ENDPOINT_DIFFERS, Code.PORT_STAYS_BLOCKED, Code.HYPERVISOR_UNKNOWN, Code.NETPLAN_FILE_OF_OTHERS,
			Code.STORAGE_UNTIED, Code.DRBD_UNFOLLOWED, Code.COLOCATION_MISSING, Code.COLOCATION_ANY_ROLE,
			Code.ORDER_MISSING, Code.RESOURCE_NOWHERE, Code.ROLE_NEVER_TAKEN, Code.ATTRIBUTE_NEVER_SET,
			Code.NOT_PROMOTABLE, Code.NOTIFY_MISSING, Code.INTERLEAVE_MISSING, Code.CLONE_MISSING, Code.CLONE_CONFINED,
			Code.CLIENTS_MISSING, Code.NEVER_STARTS, Code.REPOSITORY_INCOMPLETE, Code.ISCSI_INCOMPLETE,
			Code.CLONE_OF_EXCLUSIVE, Code.MONITOR_MISSING, Code.STONITH_RACE, Code.FENCE_HOST_UNKNOWN,
			Code.FENCE_DEVICE_BANNED, Code.FENCE_ADDRESS_UNKNOWN, Code.AGENT_MISUSED,
			Code.PATH_UNPROVIDED, Code.PATH_LEFT_TO_USER, Code.ADDRESS_NOT_LOCAL, Code.PORT_TAKEN_TWICE,
			Code.SERVER_UNREACHABLE, Code.USUAL_PORT_CLOSED,
			Code.AGENT_PORTS_UNKNOWN, Code.AGENT_PROGRAM_MISSING, Code.ONE_COROSYNC_LINK, Code.CLOUD_TOKEN,
			Code.CLOUD_FENCE_TIMEOUT, Code.CLOUD_INSTANCE, Code.CLOUD_ADDRESS, Code.SBD_DISKS, Code.SBD_SETTING,
			Code.FENCE_BY_CHANCE, Code.DRBD_UNUSED, Code.DISK_UNUSED, Code.GUEST_WITHOUT_SERVICE, Code.DRBD_PROMOTED_APART, Code.RULE_VALUE,
			Code.NO_ROOT_PARTITION, Code.DEVICE_UNKNOWN, Code.ARRAY_MEMBERS, Code.DRBD_HOSTS, Code.DRBD_BETWEEN, Code.DRBD_NO_DISK, Code.DRBD_BOTH_PRIMARY, Code.DRBD_PEER_NOT_HOST,
			Code.DRBD_AFTER, Code.DRBD_BECOME_PRIMARY, Code.DRBD_SECRET, Code.DUAL_PRIMARY_FENCING, Code.DUAL_PRIMARY_HANDLER, Code.DUAL_PRIMARY_PROTOCOL, Code.FENCING_HANDLER,
			Code.VOLUME_GROUP_EMPTY, Code.VOLUME_GROUP_UNREACHED, Code.VOLUME_GROUP_PREFERENCE, Code.PHYSICAL_VOLUME_NOT_SHARED, Code.GFS2_UNMOUNTED, Code.GFS2_NOT_CLUSTERED,
			Code.MOUNT_WITHOUT_FILE_SYSTEM, Code.GUEST_UNDEFINED, Code.GUEST_WITHOUT_DISK, Code.GUEST_TPM_STAYS_BEHIND, Code.GUEST_UEFI_STAYS_BEHIND, Code.GUEST_WITHOUT_NETWORK, Code.GUEST_SIZE_UNSAID, Code.GUEST_INSTALL_UNSHARED, Code.GUEST_IMAGE_MIGRATION, Code.GUEST_UNREACHED, Code.DOMAIN_EMPTY,
			Code.DOMAIN_RESTRICTED_EMPTY, Code.EMPTY_SERVICE, Code.RELOCATE_NOWHERE, Code.RESOURCE_INCOMPLETE, Code.UNKNOWN_FILE_SYSTEM, Code.UNKNOWN_DEPENDENCY,
			Code.STORAGE_SERVICE_MOVES, Code.NODE_WITHOUT_STORAGE, Code.STORAGE_BY_HAND, Code.VM_BEFORE_STORAGE, Code.RUNS_WITHOUT_DISK, Code.DEPENDENCY_STAYS, Code.RESOURCE_UNUSED,
			Code.RESOURCE_DEVICE, Code.FLOATING_ADDRESS_NOWHERE, Code.LVM_NOT_STARTED, Code.LVM_SHARED_NEEDLESSLY, Code.LISTENS_ELSEWHERE, Code.QUORUM_DISK_SCORE, Code.SCSI_DEVICES_MISSED, Code.VOTES_OF_ONE_NODE,
			Code.FENCED_BY_BMC_ALONE, Code.UNFENCE_MISSING, Code.SCSI_KEY_MISSING, Code.WFC_TIMEOUT, Code.DEGR_WFC_TIMEOUT, Code.POST_JOIN_DELAY, Code.POST_JOIN_DELAY_SHORT);
	/** Of a value that may be written but could not be read. */
	private static final Set<Code> VALUE_ABSENCE = Set.of(Code.NIC_WITHOUT_MAC, Code.NO_NODE_ADDRESS, Code.NETWORK_WITHOUT_SUBNET, Code.DRBD_NO_ADDRESS, Code.DISK_SIZE_UNKNOWN,
			Code.BMC_OFF_CLUSTER_NETWORK, Code.FENCING_BEHIND_ROUTER, Code.ADDRESS_OUTSIDE_SUBNET, Code.GATEWAY_OUTSIDE_SUBNET,
			Code.FENCE_ADDRESS, Code.FENCE_BY_DNS, Code.OUTLET_OF_OTHER, Code.FENCE_DEVICE_UNREACHED, Code.SUBNET_TOO_NARROW, Code.FLOATING_ADDRESS_NOWHERE,
			Code.NETWORK_SETTING_IGNORED, Code.BMC_MISSING, Code.ADDRESS_NOT_STATED, Code.SUBNET_WITHOUT_NODE,
			Code.NO_ROUTE_TO_PEER);
	private static final Set<Code> UNREADABLE = Set.of(Code.BAD_VALUE, Code.FENCE_VALUE);
	/** True of any value, readable or not. */
	private static final Set<Code> OF_ANY_VALUE = Set.of(Code.LITERAL_PASSWORD, Code.DRBD_SECRET_LITERAL);

	private CredibleFindings() {
	}

	static List<Finding> filter(List<Finding> all, XtextResource resource) {
		// Every other rule would judge the design by a stack that was not meant.
		Predicate<Finding> ofStack = f -> f.code() == Code.BAD_VALUE && "stack".equals(f.named().get("parameter"))
				|| f.code() == Code.UNKNOWN_PARAMETER && Spelling.distance(f.args().getFirst(), "stack") <= 1;
		if (all.stream().anyMatch(ofStack)) {
			return all.stream().filter(ofStack.or(f -> f.code() == Code.SYNTAX || f.code() == Code.UNREADABLE_VALUE)).toList();
		}
		// A rule may stumble over what another error has left half read.
		boolean wrong = all.stream().anyMatch(f -> f.isMistake() && f.code() != Code.CHECK_FAILED);
		List<Finding> findings = wrong ? all.stream().filter(f -> f.code() != Code.CHECK_FAILED).toList() : all;
		boolean unreadable = findings.stream().anyMatch(f -> f.code() == Code.UNREADABLE_VALUE);
		boolean broken = findings.stream().anyMatch(f -> f.code() == Code.SYNTAX);
		Set<Place> values = findings.stream().filter(f -> f.isError() && UNREADABLE.contains(f.code()))
				.map(Finding::place).collect(Collectors.toSet());
		if (!unreadable && !broken && values.isEmpty()) {
			return findings;
		}
		boolean delay = findings.stream().anyMatch(f -> f.code() == Code.FENCE_VALUE && f.args().contains("delay"));
		Set<String> lost = broken ? lostWords(resource) : Set.of();
		return findings.stream().filter(f -> !(delay && f.code() == Code.FENCE_RACE) && !(f.code() == Code.UNSAFE_NAME && values.contains(f.place())) && !(broken && ABSENCE.contains(f.code())) && !((broken || unreadable) && VALUE_ABSENCE.contains(f.code()))
				&& !(f.code() == Code.UNRESOLVED_REFERENCE && lost.contains(f.args().get(1)))
				&& (f.isMistake() || OF_ANY_VALUE.contains(f.code()) || !values.contains(f.place()))).toList();
	}

	/** The words that the parser left out, in which anything may be defined. */
	private static Set<String> lostWords(XtextResource resource) {
		Set<String> words = new HashSet<>();
		for (ILeafNode leaf : resource.getParseResult().getRootNode().getLeafNodes()) {
			if (!leaf.isHidden() && (leaf.getGrammarElement() == null || leaf.getSyntaxErrorMessage() != null)) {
				words.add(leaf.getText().replaceAll("^\"|\"$", ""));
			}
		}
		return words;
	}
}
