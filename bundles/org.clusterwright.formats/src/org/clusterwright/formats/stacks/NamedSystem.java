package org.clusterwright.formats.stacks;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.osrelease.OsRelease;
import org.clusterwright.formats.setup.DebianSuites;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Vendor;

/**
 * The system that os-release, debian_version or a crm report's sysinfo.txt names.
 *
 * @param release as the vendor numbers it, such as 9, 13 or 24.04; empty if the file does not say
 */
record NamedSystem(FoundFile file, Vendor vendor, Optional<String> release) {
	/** Most reliable first. Ubuntu has a debian_version too, with a Debian code name in it. */
	static final List<String> FILES = List.of("/etc/os-release", StackDetection.SYSINFO, "/etc/debian_version");

	private static final Pattern RED_HAT = Pattern.compile("rhel|red ?hat|fedora|centos|alma|rocky");
	private static final Pattern RELEASE = Pattern.compile("\\A\\D{0,80}([0-9]{1,2})(?![0-9])(\\.[0-9]{1,2})?");
	/** lsb_release prints no number for a release that is still being tested. */

	static Optional<NamedSystem> in(List<FoundFile> files) {
		return FILES.stream().flatMap(path -> files.stream().filter(file -> file.path().equals(path)))
				.flatMap(file -> of(file).stream()).findFirst();
	}

	private static Optional<NamedSystem> of(FoundFile file) {
		if (file.fileName().equals("os-release")) {
			OsRelease system = OsRelease.read(file.text());
			return system.distribution().map(own -> new NamedSystem(file, own.vendor(), Optional.of(own.release())))
					.or(() -> of(file, system.get("ID") + " " + system.get("ID_LIKE"), system.get("VERSION_ID")));
		}
		if (file.fileName().equals("debian_version")) {
			// A code name here is that of testing, from which Ubuntu is made.
			return of(file, "debian", file.text().replaceFirst("(?s)\\A\\D.*", ""));
		}
		return file.text().lines().filter(line -> line.startsWith("Distribution:"))
				.flatMap(line -> of(file, line, line).stream()).findFirst();
	}

	private static Optional<NamedSystem> of(FoundFile file, String names, String version) {
		return vendor(names.toLowerCase(Locale.ROOT)).map(v -> new NamedSystem(file, v, release(version, v)));
	}

	private static Optional<Vendor> vendor(String names) {
		if (names.contains("ubuntu")) {
			return Optional.of(Vendor.UBUNTU);
		}
		if (names.contains("debian")) {
			return Optional.of(Vendor.DEBIAN);
		}
		return Optional.of(Vendor.EL).filter(_ -> RED_HAT.matcher(names).find());
	}

	private static Optional<String> release(String version, Vendor vendor) {
		return RELEASE.matcher(version).results()
				.map(match -> match.group(1) + (vendor == Vendor.UBUNTU ? Objects.toString(match.group(2), "") : ""))
				.findFirst()
				.or(() -> DebianSuites.RELEASES.keySet().stream().filter(version::contains)
						.map(DebianSuites.RELEASES::get).findFirst());
	}

	/** The vendor's newest release that is not newer than the named one, or else its oldest. */
	static Distribution nearest(Vendor vendor, Optional<String> release) {
		double named = release.map(Double::parseDouble).orElse(0.0);
		return vendor.releases().stream().filter(known -> Double.parseDouble(known.release()) <= named)
				.reduce((_, newer) -> newer).orElse(vendor.releases().getFirst());
	}

	Distribution nearest() {
		return nearest(vendor, release);
	}

	/** Whether a stack is made for this very release. */
	boolean hasStack() {
		return release.filter(nearest().release()::equals).isPresent();
	}
}
