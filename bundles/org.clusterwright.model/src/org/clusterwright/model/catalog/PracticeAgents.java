package org.clusterwright.model.catalog;

import java.util.regex.Pattern;

/** The fence agents for which a practice cluster has a device, by names such as {@code fence_apc}. */
public final class PracticeAgents {
	private static final Pattern IPMI = Pattern.compile("fence_(ipmilan|ipmilanplus|idrac|imm|ilo[345])");
	private static final Pattern VIRTUAL = Pattern.compile("fence_(virsh|pve|vmware_rest|vmware_soap|sbd)");

	private PracticeAgents() {
	}

	public static boolean isSimulated(String agent) {
		return isVirtual(agent) || isIpmi(agent) || agent.equals("fence_apc");
	}

	public static boolean isIpmi(String agent) {
		return IPMI.matcher(agent).matches();
	}

	/** Whether it fences through a hypervisor or SBD. */
	public static boolean isVirtual(String agent) {
		return VIRTUAL.matcher(agent).matches();
	}
}
