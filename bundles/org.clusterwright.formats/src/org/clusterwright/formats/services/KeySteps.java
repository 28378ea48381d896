package org.clusterwright.formats.services;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.KeyFile;
import org.clusterwright.model.effective.Origin;

/** The step that makes the cluster's random keys and brings them to all nodes. The first node does it. */
public final class KeySteps implements NativeFormat {
	private static final String KEY = """
			# shellcheck disable=SC2029  # the name of the file is known here
			sum_on() { # host, file; prints nothing if the file is missing
				ssh "root@$1" "test ! -s '$2' || cksum < '$2'"
			}
			key() { # file, bytes
				for host in $others; do
					sum=$(sum_on "$host" "$1")
					if [ -n "$sum" ] && [ ! -s "$1" ]; then
						scp -pq "root@$host:$1" "$1"
						say "$1: copied from $host"
					fi
				done
				if [ ! -s "$1" ]; then
					(umask 077 && dd if=/dev/urandom of="$1.new" bs="$2" count=1 2>/dev/null)
					mv "$1.new" "$1"
					say "$1: created"
				fi
				for host in $others; do
					sum=$(sum_on "$host" "$1")
					[ -n "$sum" ] || scp -pq "$1" "root@$host:$1"
					[ "${sum:-$(cksum < "$1")}" = "$(cksum < "$1")" ] ||
						die "$host has a different $1, which is left alone. Stop the cluster, remove the wrong one, and run this again"
					say "$1: $host has it"
				done
			}
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return of(cluster);
	}

	static List<NativeFile> of(EffectiveCluster cluster) {
		List<KeyFile> keys = cluster.keyFiles();
		if (keys.isEmpty() || cluster.nodes().isEmpty()) {
			return List.of();
		}
		Origin fixed = new Origin.Default(cluster.design(), "random keys that no package provides");
		EffectiveNode first = cluster.nodes().get(0);
		List<String> what = new ArrayList<>(List.of("Creates the cluster's key files and copies them to the other nodes over SSH as root. Existing keys are never replaced."));
		keys.stream().filter(KeyFile::outside).forEach(k -> what.add("A machine outside the cluster also needs " + k.path().value() + ". If it has one, copy that here first; otherwise copy this one there."));
		StepScript script = new StepScript(first, fixed, what, "");
		script.out().put(fixed, "others='");
		for (EffectiveNode node : cluster.nodes().subList(1, cluster.nodes().size())) {
			script.out().put(fixed, node == cluster.nodes().get(1) ? "" : " ").put(node.hostName().origin(), node.hostName().value().replaceAll("[^A-Za-z0-9._-]", ""));
		}
		script.line("'").out().put(fixed, KEY);
		for (KeyFile key : keys) {
			script.line("# " + key.purpose() + ".");
			String directory = key.path().value().replaceFirst("[^/]*$", "");
			if (!directory.equals("/etc/corosync/") && !cluster.stack().configuration().path().startsWith(directory)) {
				String mkdir = "mkdir -p " + ShellWords.quote(directory);
				script.line(mkdir).line("for host in $others; do ssh \"root@$host\" " + ShellWords.quote(mkdir) + "; done");
			}
			script.out().put(fixed, "key ").put(key.path().origin(), ShellWords.quote(key.path().value())).line(fixed, " " + key.bytes());
		}
		return List.of(script.finish(Procedure.KEYS));
	}
}
