package org.clusterwright.model.stack.linux;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * The variables that ifcfg files of EL6 can have: those of its network scripts and their sysconfig.txt (initscripts 9.03) for all but modems and ISDN, and those that its NetworkManager,
 * dhclient-script, rdma and s390utils read there. The scripts source these files as root, so any other name may change what they run: {@code PATH}, {@code LD_PRELOAD}, {@code BASH_ENV}.
 */
public final class InterfaceVariables {
	/** {@code DHCLIENTARGS} and {@code DHCPV6C_OPTIONS} are left out: dhclient can be told which programs to run. */
	private static final Set<String> NAMES = Set.of("AGEING", "ALLMULTI", "ARP", "ARPING_WAIT", "BOOTPROTO", "BRIDGE", "BRIDGING_OPTS", "BONDING_OPTS", "BROADCAST", "CHANNEL", "CONNECTED_MODE", "CTCPROT",
			"DEFAULTKEY", "DEFROUTE", "DELAY", "DEVICE", "DEVICETYPE", "DHCLIENT_IGNORE_GATEWAY", "DHCPRELEASE", "DHCPV6C", "DHCP_CLIENT_ID", "DHCP_HOSTNAME", "DOMAIN", "ESSID", "ETHTOOL_DELAY",
			"ETHTOOL_OPTS", "FRAG", "FREQ", "GATEWAYDEV", "HOTPLUG", "HWADDR", "ISALIAS", "IWCONFIG", "IWPRIV", "KEY_MGMT", "LAST_CONNECT", "LAYER2", "LINKDELAY", "MACADDR", "MASTER", "METRIC", "MODE",
			"MTU", "NAME", "NETTYPE", "NETWORK", "NICKNAME", "NM_CONTROLLED", "NOZEROCONF", "NO_ALIASROUTING", "NWID", "ONBOOT", "ONPARENT", "OPTIONS", "PEERDNS", "PEERNTP", "PEERROUTES",
			"PERSISTENT_DHCLIENT", "PHYSDEV", "PKEY", "PKEY_ID", "PORTNAME", "PORTNO", "PROMISC", "RATE", "REORDER_HDR", "RES_OPTIONS", "RTS", "SCOPE", "SEARCH", "SECURITYMODE", "SENS", "SLAVE", "SPYIPS",
			"SRCADDR", "STP", "SUBCHANNELS", "TTL", "TYPE", "USERCTL", "UUID", "VID", "VLAN", "WINDOW", "WIRELESS_ENC_KEY", "WOWLAN");
	/** Numbered ones, ranges of aliases, tunnels, IPv6, and NetworkManager's for wireless networks. */
	private static final Pattern FAMILIES = Pattern.compile("(?:IPADDR|NETMASK|PREFIX|GATEWAY|BROADCAST|ARPCHECK|ARPUPDATE|DNS|KEY)[0-9]{0,2}|(?:IPADDR|CLONENUM)_(?:START|END)|IPV[46]_[A-Z0-9_]+"
			+ "|IPV6(?:INIT|FORWARDING|ADDR|ADDR_SECONDARIES|TO4[A-Z0-9_]*|TUNNELIPV4(?:LOCAL)?)|(?:MY|PEER)_(?:INNER|OUTER)_IPADDR|WPA_[A-Z0-9_]+");
	/** ifup-aliases evaluates addresses. */
	private static final Pattern ADDRESS = Pattern.compile("[0-9A-Fa-f.:/]*");
	/** Names of files below /sys and what root writes into them. */
	private static final Pattern DRIVER_OPTIONS = Pattern.compile("\\s*(?:[a-z][a-z0-9_]*=[A-Za-z0-9_.,:+-]*(?:\\s+|$))*+");
	/** Names of people's choice and passwords are arguments at most; any other value may end up in the shell's arithmetic, which runs what it finds in brackets. */
	private static final Pattern FREE_TEXT = Pattern.compile("NAME|NICKNAME|ESSID|DEFAULTKEY|KEY[0-9]*|WIRELESS_ENC_KEY|WPA_[A-Z0-9_]+");
	private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9\\s_.,:;/+=%@#~^-]*");

	private InterfaceVariables() {
	}

	private static boolean has(String name) {
		return NAMES.contains(name) || FAMILIES.matcher(name).matches();
	}

	/**
	 * Whether the scripts run and write nothing else for a value. Options of bonds and bridges are names of files below /sys, and dhclient gets the host name with its other
	 * arguments.
	 */
	public static boolean isHarmless(String name, String value) {
		return has(name) && !value.contains("..") && (FREE_TEXT.matcher(name).matches() || PLAIN.matcher(value).matches()) && switch (name) {
			case "BONDING_OPTS", "BRIDGING_OPTS" -> DRIVER_OPTIONS.matcher(value).matches();
			case "DHCP_HOSTNAME" -> value.matches("[A-Za-z0-9.-]*");
			default -> !name.startsWith("IPADDR") || ADDRESS.matcher(value).matches();
		};
	}
}
