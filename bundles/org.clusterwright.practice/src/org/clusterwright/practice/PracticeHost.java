package org.clusterwright.practice;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.remote.local.LocalMachine;

/** What a practice cluster needs of the machine that it runs on. */
public final class PracticeHost {
	/** This machine cannot run a practice cluster until somebody does what the message says. */
	public static final class Unfit extends PracticeException {
		private static final long serialVersionUID = 1L;

		Unfit(List<String> obstacles) {
			super("this machine cannot run a practice cluster yet:\n" + String.join("\n", obstacles));
		}

		Unfit(String reason) {
			super(reason);
		}
	}

	private PracticeHost() {
	}

	/** Why no practice cluster can run here, whatever is installed, as a sentence. Does no I/O. */
	public static Optional<String> whyImpossible() {
		return LocalMachine.current().whyNoPractice();
	}

	/** What is missing and how to get it, in sentences; empty if nothing is. */
	public static List<String> obstacles() throws IOException {
		if (whyImpossible().isPresent()) {
			return List.of(whyImpossible().get());
		}
		LabDirectory lab = LabDirectory.create(Optional.empty());
		try {
			return obstacles(lab);
		} finally {
			lab.remove();
		}
	}

	/** Whether the next start has to build the nodes' image first. */
	public static boolean needsImage() throws IOException {
		return !NodeImage.ofUser().exists();
	}

	static List<String> obstacles(LabDirectory lab) throws IOException {
		return explain(lab.start("check.sh", needsImage() ? List.of("--image") : List.of()).finish().lines().toList());
	}

	/** @param findings the lines of {@code check.sh} */
	static List<String> explain(List<String> findings) {
		List<String> sentences = new ArrayList<>();
		List<String> packages = findings.stream().filter(f -> f.startsWith("package ")).map(f -> f.substring("package ".length())).distinct().toList();
		if (!packages.isEmpty()) {
			sentences.add("Packages are missing. On Debian and Ubuntu: sudo apt install " + String.join(" ", packages));
		}
		findings.stream().filter(f -> !f.startsWith("package ")).map(PracticeHost::explain).forEach(sentences::add);
		return sentences;
	}

	private static String explain(String finding) {
		String[] words = (finding + " ").split(" ", 2);
		String detail = words[1].strip();
		return switch (words[0]) {
			case "kernel" -> "It needs Linux 5.14 or newer.";
			case "ids" -> "You need 65536 subordinate user and group IDs. Choose a range that is free in /etc/subuid and /etc/subgid, for example: "
					+ "sudo usermod --add-subuids 1000000-1065535 --add-subgids 1000000-1065535 $USER";
			case "apparmor" -> "AppArmor restricts user namespaces, as it does since Ubuntu 23.10. Install Clusterwright from its .deb, which has a profile that allows them, "
					+ "or add the profile from docs/test/practice.md.";
			case "namespaces" -> "User namespaces are not permitted (" + detail + "). Check the sysctls user.max_user_namespaces and kernel.unprivileged_userns_clone; "
					+ "a container must be privileged.";
			case "cgroup2" -> "cgroup v2 is not mounted; the nodes' systemd needs it.";
			case "delegation" -> "The nodes' systemd needs a cgroup that you may write to. Log in on the desktop or through SSH rather than with su, so that 'systemd-run --user' works. "
					+ "Without systemd, run this in a terminal, and start Clusterwright from there: "
					+ "sudo sh -c \"cd " + detail
					+ " && mkdir -p $USER && chown -R $USER $USER && echo $$ > $USER/cgroup.procs\"";
			default -> finding;
		};
	}
}
