package org.clusterwright.formats.setup;

import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.text.ShellQuote;

/** The script that installs collected updates on a node. It travels in their folder, and the rolling update runs it. */
public final class UpdateScript {
	public static final String NAME = "update.sh";

	private UpdateScript() {
	}

	/** The command that saves what a node has installed, for the collector. */
	public static String listCommand(StackName stack) {
		return (hasDnf(stack) ? "rpm -qa" : "cat /var/lib/dpkg/status") + " > \"$(uname -n).txt\"";
	}

	public static String text(StackName stack) {
		return CopyFilesStep.body("update-head.sh") + SoftwareSteps.LOGIN_LOCALE
				+ "\n# shellcheck disable=SC2016 # It is only shown.\nlist_command="
				+ ShellQuote.single(listCommand(stack)) + "\n" + PackageStep.dryRun(stack)
				+ CopyFilesStep.body(hasDnf(stack) ? "update-dnf.sh" : "update-apt.sh")
				+ CopyFilesStep.body("update.sh");
	}

	private static boolean hasDnf(StackName stack) {
		return Distribution.of(stack).family() == PackageFamily.EL;
	}
}
