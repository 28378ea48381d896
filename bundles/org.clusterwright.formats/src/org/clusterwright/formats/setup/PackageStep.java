package org.clusterwright.formats.setup;

import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.stack.pacemaker.Trait;
import org.clusterwright.model.text.ShellQuote;

/** The script that installs packages, for a build and for a change. It prefers those of its bundle. */
public final class PackageStep {
	public static final String CALL = "sh steps/02-packages.sh";
	static final String ID = "packages";
	/** On older EL9, a package can pull in an OpenSSL with which the installed sshd refuses every login. */
	private static final String WITH_DNF = """
			refresh_lists() { :; }
			is_interrupted() { false; }
			finish_interrupted() { :; }
			install_packages() { # names
				%s
				dnf_install ${yes:+-y} "$@" || return
				if sshd -t 2>&1 | grep 'OpenSSL version mismatch'; then run_dnf -y upgrade openssh-server; fi
			}
			""".formatted(SoftwareSteps.LOGIN_LOCALE);
	private static final String WITH_APT = """
			refresh_lists() { %s; }
			apt_install() {
				DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get ${apt_conf:+-c "$apt_conf"} ${yes:+-qy} \\
					-o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confold install "$@"
			}
			has_own_policy() { grep -qs '^# Only until the packages of the cluster are installed.$' %3$s; }
			# For a subshell. A policy that a killed run has left is replaced; an administrator's stays.
			set_policy() { # names
				%2$s
				[ ! -e %3$s ] || has_own_policy || return 0
				policy=$(policy_for "$@")
				trap 'rm -f %3$s' EXIT
				trap 'exit 1' HUP INT TERM
				printf '%%s\\n' "$policy" > %3$s && chmod 755 %3$s
			}
			is_interrupted() {
				[ -n "$(ls /var/lib/dpkg/updates 2> /dev/null)" ] ||
					dpkg-query -W -f '${db:Status-Status}\\n' | grep -qvxE 'installed|not-installed|config-files' ||
					has_own_policy
			}
			# apt installs nothing else before this is done. It then judges whatever is still left.
			finish_interrupted() (
				is_interrupted || exit 0
				set_policy || exit
				DEBIAN_FRONTEND=noninteractive dpkg --force-confold --configure -a || :
				apt_install --fix-broken --no-remove || :
			)
			install_packages() ( # names
				set_policy "$@" || exit
			%4$s	apt_install "$@"
			)
			""";
	/** A bundle has no more than is needed, and its dry run was for one installation. */
	private static final String LEAN_FIRST = """
				case " $* " in
				*" pacemaker "*) [ -n "$apt_conf" ] || apt_install --no-upgrade --no-install-recommends %s || exit ;;
				esac
			""";

	private PackageStep() {
	}

	/** The command for a node that may be running: it takes only these, asks nothing and starts nothing. */
	public static String unattended(List<String> packages) {
		return CALL + " --yes " + SoftwareSteps.words(packages);
	}

	/** Shell functions for the package manager's dry run: {@code use_packages} and {@code try_packages}. */
	public static String dryRun(StackName stack) {
		boolean hasDnf = Distribution.of(stack).family() == PackageFamily.EL;
		return CopyFilesStep.body(hasDnf ? "packages-dnf.sh" : "packages-apt.sh");
	}

	/** Those, with {@code refresh_lists} and {@code install_packages}. */
	public static String functions(Distribution distribution) {
		if (distribution.family() == PackageFamily.EL) {
			return dryRun(distribution.stack()) + WITH_DNF;
		}
		List<String> lean = withoutRecommended(distribution);
		return dryRun(distribution.stack()) + WITH_APT.formatted(SoftwareSteps.APT_UPDATE,
				SoftwareSteps.LOGIN_LOCALE, SoftwareSteps.POLICY,
				lean.isEmpty() ? "" : LEAN_FIRST.formatted(SoftwareSteps.words(lean)));
	}

	/**
	 * What is installed first where Pacemaker is missing, without what it recommends. Servers and libvirt need what
	 * they recommend, and some resource agents run xmllint or netstat.
	 */
	public static List<String> withoutRecommended(Distribution distribution) {
		return distribution.has(Trait.RECOMMENDS_ALL_FENCE_AGENTS)
				? List.of("pacemaker", "pcs", "crmsh", "libxml2-utils", "net-tools") : List.of();
	}

	static String body(EffectiveCluster cluster, BuildStep step) {
		String names = cluster.packages().stream().map(RequiredPackage::name).collect(Collectors.joining(" "));
		return "required=" + ShellQuote.single(names) + "\ninstall_as_in_runbook() {\n\t" + SoftwareSteps.LOGIN_LOCALE
				+ "\n\t" + step.commands().getFirst() + "\n}\n" + functions(Distribution.of(cluster.stack().name()))
				+ CopyFilesStep.body("packages.sh");
	}
}
