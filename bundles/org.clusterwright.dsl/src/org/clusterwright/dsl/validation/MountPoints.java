package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Where a file system may be mounted, whoever mounts it. */
final class MountPoints {
	private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9_+:@%=-][A-Za-z0-9_.+:@%=-]{0,99}){1,16}");
	private static final List<String> TAKEN = List.of("/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/proc", "/root", "/sbin", "/sys", "/tmp", "/usr", "/var");
	/** A disk of the node's own may well hold one of these, if it is there from the start. */
	private static final Pattern RUNNING = Pattern.compile("/(bin|boot|dev|lib|lib64|proc|sbin|sys)/.*|/(run|selinux)|/usr/(bin|include|lib|lib64|libexec|sbin|share)|/var/(cache|db|empty|lib|lock|log|run|spool|tmp)"
			+ "|/etc/(cluster|drbd\\.d|init\\.d|lvm|pam\\.d|rc\\.d|ssh|sysconfig)(/.*)?|/var/lib/rpm|/var/(lock|run)/.*");

	private MountPoints() {
	}

	/** Whether the operating system needs the directory and may have a file system of its own for it. */
	static boolean isOfSystem(String point) {
		return point.equals("/") || TAKEN.contains(point) || RUNNING.matcher(point).matches();
	}

	/** Why nothing can be mounted there; {@code local} is a disk of the node's own that stays mounted. */
	static Optional<String> complaint(String point, boolean local) {
		if (point.equals("/") || TAKEN.contains(point) || !local && RUNNING.matcher(point).matches()) {
			return Optional.of("that is a system directory");
		}
		return PATH.matcher(point).matches() ? Optional.empty()
				: Optional.of("use an absolute path made of letters, digits and _ . + : @ % = -, with no component that starts with a dot");
	}

	static String shown(String point) {
		return point.replaceAll("[\\x00-\\x1f\\x7f]", "?");
	}
}
