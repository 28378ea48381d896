package org.clusterwright.formats.stacks;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.stack.pacemaker.Vendor;

/** What configuration files give away about the system that they come from. */
final class StackSigns {
	/** In XML, and as crm and pcs print it. */
	private static final Pattern DC_VERSION = Pattern.compile(
			"dc-version(?:[\"']\\s++value)?\\s*+[=:]\\s*+[\"']?([0-9][\\w.+~-]{2,80})");
	/** As the status, the package and the programs show it. A schema's name has only two numbers. */
	private static final Pattern SHOWN_VERSION = Pattern.compile("(?m)(?:Current DC: .{1,200}\\(version "
			+ "|Current DC: .{1,200}\\nVersion: |^pacemaker-|^Pacemaker )([1-3]\\.[0-9]\\.[0-9][\\w.+~-]{0,80})");
	private static final Pattern RPM_RELEASE = Pattern.compile("\\.(?:el([0-9]{1,2})|fc[0-9])");
	private static final Pattern HANDLER = Pattern.compile("(?m)^[^#\\n]{0,200}/crm-(?:un)?fence-peer[.-]");
	private static final Pattern HANDLER_8 = Pattern.compile("(?m)^[^#\\n]{0,200}/crm-(?:un)?fence-peer\\.sh");
	private static final Pattern SINCE_EL7 = Pattern.compile(
			"(?m)^(?:PROXY_METHOD=|IPV6_ADDR_GEN_MODE=|DEVICE=[\"']?en[ops][0-9])");
	private static final Pattern FENCING_PROPERTY = Pattern.compile("\\sname=[\"'](fencing-[a-z-]++)");
	private static final Pattern NOT_ON_EL10 = Pattern.compile("[\"'](?:controld|lvmlockd|gfs2)[\"']|<master\\s");

	private StackSigns() {
	}

	static Optional<String> pacemakerVersion(List<FoundFile> files) {
		return files.stream().flatMap(file -> DC_VERSION.matcher(file.text()).results()).map(m -> m.group(1))
				.findFirst().or(() -> files.stream().filter(file -> !NamedSystem.FILES.contains(file.path()))
						.flatMap(file -> SHOWN_VERSION.matcher(file.text()).results()).map(m -> m.group(1))
						.findFirst());
	}

	/** RPM builds carry their release, as in 2.1.6-3.el9-6fdc9deea29. Debian 12's is 2.1.5-a3f44794f94. */
	static Optional<StackName> builtFor(String version) {
		Matcher rpm = RPM_RELEASE.matcher(version);
		if (rpm.find()) {
			return Optional.of(NamedSystem.nearest(Vendor.EL, Optional.ofNullable(rpm.group(1))).stack());
		}
		if (!version.startsWith("3.") && !version.matches("[0-9.]++-[0-9a-f]{7,12}")) {
			return Optional.empty();
		}
		List<Distribution> debians = Stream.of(Distribution.values())
				.filter(distribution -> distribution.family() == PackageFamily.DEBIAN).toList();
		int major = version.startsWith("3.") ? 3 : 2;
		return Stream.concat(debians.stream().filter(debian -> version.startsWith(debian.pacemakerVersion() + "-")),
				debians.stream().filter(debian -> debian.pacemaker() == major)).map(Distribution::stack).findFirst();
	}

	/** Whether a CIB has properties of Pacemaker 3.0.2, and nothing that the only stack with that version lacks. */
	static boolean needsEl10(FoundFile file) {
		return file.text().contains("fencing-") && FENCING_PROPERTY.matcher(file.text()).results()
				.map(found -> found.group(1)).anyMatch(name -> !FencingProperties.oldName(name).equals(name))
				&& !NOT_ON_EL10.matcher(file.text()).find();
	}

	static boolean callsPacemaker(FoundFile file) {
		return file.text().contains("fence-peer") && HANDLER.matcher(file.text()).find();
	}

	/** The handlers for DRBD 9 end in .9.sh. */
	static boolean hasHandlersOfDrbd8(FoundFile file) {
		return file.text().contains("fence-peer") && HANDLER_8.matcher(file.text()).find();
	}

	static boolean isIfcfgOfEl7OrLater(FoundFile file) {
		return SINCE_EL7.matcher(file.text()).find();
	}
}
