package org.clusterwright.model.stack.linux;

import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds what a node would run as root in text for files that are more than data: those that the network scripts source, modprobe's and udev's. */
public final class RootCommands {
	private static final String SCRIPTS = "/etc/sysconfig/network-scripts/";
	private static final Pattern CONTINUED = Pattern.compile("\\\\\r?\n");
	/** A variable and a value in which the shell expands and runs nothing. */
	private static final Pattern ASSIGNMENT = Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)=(\"[^\"$`\\\\]*\"|'[^']*'|[^\\s\"'$`\\\\;&|<>()#]*)(?:\\s+#.*)?");
	private static final Pattern NETWORK = Pattern.compile("NETWORKING|NETWORKING_IPV6|HOSTNAME|NISDOMAIN|FORWARD_IPV4|NETWORKDELAY|NETWORKWAIT|IPX[A-Z]*");
	private static final Pattern ROUTE = Pattern.compile("(?:ADDRESS|NETMASK|GATEWAY)[0-9]+");
	/** ifup-routes sources a file with such a line, and hands each line of another one to ip. */
	private static final Pattern SOURCED_ROUTES = Pattern.compile("(?m)^\\s*ADDRESS[0-9]+=");
	private static final Pattern NFS = Pattern.compile("\\w+PORT|RPCNFSDCOUNT|MOUNTD_NFS_V[1-3]|SECURE_NFS|NFSD_V4_(?:GRACE|LEASE)");
	/** Settings that name a program for the kernel to run. */
	private static final Pattern KERNEL_HELPER = Pattern.compile("core_pattern\\s*=\\s*\\||(?:modprobe|hotplug|poweroff_cmd|register)\\s*=");
	private static final Pattern MODPROBE = Pattern.compile("(?:install|remove)\\s.*");
	private static final Pattern UDEV = Pattern.compile(".*\\b(?:RUN|PROGRAM|IMPORT\\s*\\{\\s*program\\s*\\})(?:\\{\\w+\\})?\\s*[+:!]?=.*");

	private RootCommands() {
	}

	/** The first line of a text for the file that is a command to root, or may change what root runs. */
	public static Optional<String> first(String path, String text) {
		Predicate<String> harmless;
		if (path.startsWith(SCRIPTS + "ifcfg-")) {
			harmless = l -> assigns(l, InterfaceVariables::isHarmless);
		} else if (path.equals("/etc/sysconfig/network")) {
			harmless = l -> assigns(l, (n, v) -> InterfaceVariables.isHarmless(n, v) || NETWORK.matcher(n).matches());
		} else if (path.startsWith(SCRIPTS + "route-") && SOURCED_ROUTES.matcher(text).find()) {
			harmless = l -> assigns(l, (n, v) -> ROUTE.matcher(n).matches());
		} else if (path.equals("/etc/sysconfig/nfs")) {
			harmless = l -> assigns(l, (n, v) -> NFS.matcher(n).matches() && v.matches("\\w*"));
		} else if (path.equals("/etc/sysctl.conf")) {
			harmless = l -> !KERNEL_HELPER.matcher(l).find();
		} else if (path.startsWith("/etc/modprobe.d/")) {
			harmless = l -> !MODPROBE.matcher(l).matches();
		} else if (path.startsWith("/etc/udev/rules.d/")) {
			harmless = l -> !UDEV.matcher(l).matches();
		} else {
			return Optional.empty();
		}
		return CONTINUED.matcher(text).replaceAll(" ").lines().map(String::strip).filter(l -> !l.isEmpty() && !l.startsWith("#") && !harmless.test(l)).findFirst();
	}

	private static boolean assigns(String line, BiPredicate<String, String> known) {
		Matcher assignment = ASSIGNMENT.matcher(line);
		return assignment.matches() && known.test(assignment.group(1), assignment.group(2).replaceAll("[\"']", ""));
	}
}
