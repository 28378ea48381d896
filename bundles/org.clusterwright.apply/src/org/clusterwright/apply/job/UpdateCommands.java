package org.clusterwright.apply.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.step.Draft;
import org.clusterwright.formats.setup.SoftwareSteps;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;

/** The commands that update a node, for the package manager that it has. */
final class UpdateCommands {
	static final String HEADING = "package-manager";
	static final String QUESTION = DataLines.text(UpdateCommands.class, "package-manager.sh");
	/**
	 * zypper(8): 102 is a success that needs the reboot which follows anyway, and after 103 it has to run again. The
	 * other package managers succeed only with 0.
	 */
	private static final String RUN_ZYPPER = "run_zypper() { for _ in 1 2 3; do command \"$@\" && return; "
			+ "zypper_exit=$?; [ $zypper_exit = 103 ] || break; done; "
			+ "[ $zypper_exit = 102 ] || return $zypper_exit; }";

	private UpdateCommands() {
	}

	/** Empty if the node has no package manager that is known here. If it was not asked, its stack tells. */
	static Optional<List<String>> of(Draft draft, String node) {
		StackName stack = draft.cluster().stack().name();
		return Optional.ofNullable(switch (draft.node(node).answer(HEADING).ifKnown().orElse("").strip()) {
			case "apt-get" -> SoftwareSteps.updateUnattended(PackageFamily.DEBIAN);
			case "dnf" -> SoftwareSteps.updateUnattended(PackageFamily.EL);
			case "yum" -> List.of(SoftwareSteps.LOGIN_LOCALE, "yum clean expire-cache", "yum -y update");
			case "zypper" -> List.of(SoftwareSteps.LOGIN_LOCALE, "export ZYPP_LOCK_TIMEOUT=600", RUN_ZYPPER,
					"zypper --non-interactive refresh", "run_zypper zypper --non-interactive update");
			case "" -> stack.hasSystem() ? SoftwareSteps.updateUnattended(Distribution.of(stack)) : null;
			default -> null;
		});
	}

	/** The same commands up to the download. They meet a dead repository, a conflict, a full disk or a license. */
	static List<String> rehearsal(List<String> commands) {
		List<String> lines = new ArrayList<>(commands);
		String last = lines.removeLast();
		// With --downloadonly, dnf would end before RPM tests for room and for conflicts of files.
		lines.add(last + (last.matches("(dnf|yum) .*") ? " --setopt=tsflags=test --setopt=keepcache=1"
				: " --download-only"));
		return lines;
	}

	/** The script for the user's own command. Each zypper in it is judged by itself, so that the rest still runs. */
	static String given(String command) {
		String functions = command.contains("zypper") ? RUN_ZYPPER + "\nzypper() { run_zypper zypper \"$@\"; }\n" : "";
		return functions + SoftwareSteps.LOGIN_LOCALE + "\ncd\neval "
				+ ShellQuote.single(command.replaceFirst("^/\\S*/zypper ", "run_zypper $0"));
	}
}
