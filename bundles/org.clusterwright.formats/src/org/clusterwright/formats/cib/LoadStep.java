package org.clusterwright.formats.cib;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** The step that fills the secrets into cib.xml and hands it to Pacemaker. */
final class LoadStep {
	private static final String SCRIPT = """
			usage="usage: $0 [fencing | --replace] [< SECRETS]"
			[ $# -le 1 ] || die "$usage"
			mode=${1:-}
			case $mode in '' | fencing | --replace) ;; *) die "$usage" ;; esac
			[ -r "$cib" ] || die "$cib is missing; install the bundle first"
			cibadmin --query > /dev/null || die "Pacemaker is not running on this node"

			early="@class='stonith' or @id='$locking'"
			late="/cib/configuration/resources/*[not($early)]"
			has() {
				cibadmin --query --xpath "$1" > /dev/null 2>&1
			}
			! has "//rsc_location[starts-with(@id,'drbd-fence-by-handler')]" ||
				die "DRBD has fenced a peer, and loading would let its outdated data be promoted. Wait for the resync to finish"
			[ "$mode" = --replace ] || ! has "$late" ||
				die "the cluster has resources already. Run this with --replace to discard every change made with pcs or crm, including standby and bans"

			work=$(mktemp -d)
			trap 'rm -rf "$work"; [ ! -t 0 ] || stty echo' EXIT
			trap 'exit 130' INT TERM HUP
			cp "$cib" "$work/cib.xml"
			# Pacemaker writes these itself, but only when it elects a controller.
			for name in dc-version cluster-infrastructure have-watchdog; do
				if value=$(crm_attribute --query --quiet --name "$name" 2> /dev/null); then
					CIB_file=$work/cib.xml crm_attribute --name "$name" --update "$value"
				fi
			done
			if [ "$mode" = fencing ]; then
				for path in "//constraints/*[not(self::rsc_location and @rsc=//resources/*[$early]/@id)]" //tags //acls "$late"; do
					CIB_file=$work/cib.xml cibadmin --delete-all --force --xpath "$path"
				done
			fi

			# Secrets pass through pipes only: never through a file, an argument or the environment.
			placeholder='@SECRET[(][A-Za-z0-9_.-]+[)]@'
			names=$(grep -oE "$placeholder" "$work/cib.xml" | sed 's/.*(//; s/).*//' | sort -u)
			secrets() {
				if [ -t 0 ]; then
					for name in $names; do
						stty -echo
						printf 'Secret %s: ' "$name" >&2
						IFS= read -r value || value=
						echo >&2
						printf '%s=%s\\n' "$name" "$value"
					done
				elif [ -n "$names" ]; then
					cat
				fi
			}
			xml=$(secrets | tr -d '\\r' | sed 's/&/\\&amp;/g; s/</\\&lt;/g; s/>/\\&gt;/g; s/"/\\&quot;/g; s/\\t/\\&#9;/g' | awk -v cib="$work/cib.xml" -v placeholder="$placeholder" '
				{
					name = substr($0, 1, index($0, "=") - 1)
					gsub(/ /, "", name)
					value[name] = substr($0, index($0, "=") + 1)
				}
				END {
					while ((getline line < cib) > 0) {
						while (match(line, placeholder)) {
							name = substr(line, RSTART + 8, RLENGTH - 10)
							if (value[name] == "") {
								print "no value for the secret " name | "cat >&2"
								exit 1
							}
							printf "%s%s", substr(line, 1, RSTART - 1), value[name]
							line = substr(line, RSTART + RLENGTH)
						}
						print line
					}
				}') || die "nothing was loaded"

			# In one step: loaded section by section, resources would start before their constraints exist.
			printf '%s\\n' "$xml" | cibadmin --replace --scope configuration --xml-pipe > /dev/null || die "Pacemaker refused the configuration"
			say "Loaded. Watch it start with crm_mon."
			""";

	private LoadStep() {
	}

	static NativeFile of(EffectiveCluster cluster) {
		Origin fixed = new Origin.Default(cluster.design(), "cibadmin(8)");
		StepScript script = StepScript.forNodes(Optional.empty(), cluster.nodes(), fixed, List.of(
				"Loads cib.xml into the running cluster. Run it on one node only.",
				"With \"fencing\" it loads only what needs no storage: the properties, fencing and the lock manager.",
				"With \"--replace\" it replaces a configuration that has resources already.",
				"It prompts for the secrets, or reads lines of name=value from standard input."), "");
		script.line("cib=" + ShellWords.quote(Cib.PATH.text())).line("locking=" + ShellWords.quote(CibTree.lockingId(cluster).orElse(""))).out().put(fixed, SCRIPT);
		return script.finish(Procedure.LOAD_CIB);
	}
}
