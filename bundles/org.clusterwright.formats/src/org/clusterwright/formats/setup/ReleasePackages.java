package org.clusterwright.formats.setup;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Vendor;

/** The packages whose version tells a system's release. */
public final class ReleasePackages {
	private static final Pattern RELEASE = Pattern.compile("glibc .*\\.el(\\d+).*|base-files (\\d+).*");

	private ReleasePackages() {
	}

	/** @param installed the name and version of any package, with a space between them */
	public static boolean isOfOtherSystem(String installed, StackName stack) {
		Matcher release = RELEASE.matcher(installed);
		if (!release.matches()) {
			return false;
		}
		// Ubuntu's base-files has the number of the Debian release that it comes from.
		Distribution distribution = Distribution.of(stack);
		boolean isUbuntu = distribution.vendor() == Vendor.UBUNTU;
		if (isUbuntu || installed.contains("ubuntu")) {
			return isUbuntu != installed.contains("ubuntu");
		}
		return !distribution.release().equals(release.group(release.group(1) == null ? 2 : 1));
	}
}
