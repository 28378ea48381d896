package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.NodeSections;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.setup.BuildSteps;

/**
 * Lets root log in between the nodes, which live migration needs. The host keys come over apply's own connections, so
 * none is accepted on first sight.
 *
 * @param names by node, all that it may be called; the first is the cluster's
 * @param added the new machines, whose earlier host keys are void
 */
record MigrationLogins(Map<String, List<String>> names, List<String> added) implements Action {
	private static final String KEY = "/root/.ssh/id_rsa";
	private static final String KNOWN_HOSTS = "/root/.ssh/known_hosts";
	private static final String CREATE = "test -f " + KEY + " || ssh-keygen -q -t rsa -N '' -f " + KEY;
	private static final String APPEND = """
			umask 077
			append() { # file, line
				! grep -qsF -e "$2" "$1" || return 0
				[ -z "$(tail -c 1 "$1" 2> /dev/null)" ] || echo >> "$1"
				printf '%s\\n' "$2" >> "$1"
			}
			""";

	/**
	 * Adds the step if the nodes get names that their known_hosts cannot have. With new nodes or the first guests, the
	 * plan has the step already.
	 */
	static void addForNewNames(Draft draft, Design earlier) {
		if (draft.newNodes().isEmpty() && earlier.nodeNames().containsAll(draft.nodes())
				&& !draft.state().skips(Skip.SYSTEM) && draft.design().buildSteps().find(BuildSteps.SSH).isPresent()
				&& BuildSteps.of(earlier.cluster()).find(BuildSteps.SSH).isPresent()
				&& !allNames(earlier).containsAll(allNames(draft.design()))) {
			add(draft);
		}
	}

	private static List<String> allNames(Design design) {
		RunbookCluster site = Manuals.site(design.cluster(), design.generated());
		return site.nodes().stream().flatMap(node -> NodeSections.migrationNames(site, node).stream()).toList();
	}

	static void add(Draft draft) {
		RunbookCluster site = Manuals.site(draft.cluster(), draft.design().generated());
		Map<String, List<String>> names = new LinkedHashMap<>();
		draft.nodes().forEach(node -> names.put(node, Stream.concat(Stream.of(draft.uname(node)),
				NodeSections.migrationNames(site, draft.design().node(node).orElseThrow()).stream()).distinct()
				.toList()));
		draft.step(StepKind.SYSTEM, "Let root log in between the nodes, for live migration")
				.run(Risk.NONE, draft.nodes(), "mkdir -p -m 700 /root/.ssh", CREATE)
				.add(new MigrationLogins(names, draft.newNodes()))
				.note("Each node's " + KEY + ".pub is added to root's authorized_keys on all nodes, and its host keys "
						+ "to root's known_hosts.")
				.outlastsRollback("root's logins between the nodes");
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		String lines = String.join("", Shells.inParallel(names.keySet(), node -> admit(site, node)).values());
		new ShellActions.Quiet(Risk.NONE, List.copyOf(names.keySet()), APPEND + lines
				+ "! command -v restorecon > /dev/null || restorecon -R /root/.ssh\nsync").perform(site);
		Shells.inParallel(names.keySet(), node -> {
			for (String other : names.keySet().stream().filter(name -> !name.equals(node)).toList()) {
				NodeShell.Result login = site.query(node, "ssh -o BatchMode=yes -o ConnectTimeout=30 "
						+ quote("root@" + names.get(other).getFirst()) + " true");
				if (!login.isOk()) {
					site.warn("Guests cannot migrate live, because root on " + node + " cannot log in to " + other
							+ " (" + login.lastWords() + "). See \"SSH between the nodes\" in the runbook.");
				}
			}
			return node;
		});
	}

	/** The commands that make a node accept this one. */
	private String admit(Site site, String node) throws IOException {
		NodeShell.Result keys = site.query(node, "awk 'FNR == 1 { print $1, $2 }' " + KEY
				+ ".pub /etc/ssh/ssh_host_*_key.pub");
		List<String> lines = keys.output().lines().toList();
		if (!keys.isOk() || lines.size() < 2) {
			throw new CommandFailure(node, keys);
		}
		StringBuilder script = new StringBuilder("append /root/.ssh/authorized_keys " + quote(lines.getFirst()) + "\n");
		if (added.contains(node)) {
			script.append("[ ! -f " + KNOWN_HOSTS + " ] || for name in " + Scripts.words(names.get(node))
					+ "; do ssh-keygen -f " + KNOWN_HOSTS + " -R \"$name\" > /dev/null 2>&1 || :; done\n");
		}
		lines.stream().skip(1).forEach(key -> script
				.append("append " + KNOWN_HOSTS + " " + quote(String.join(",", names.get(node)) + " " + key) + "\n"));
		return script.toString();
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.run(Action.on(List.copyOf(names.keySet())), "for name in "
				+ Scripts.words(names.values().stream().flatMap(List::stream).toList()) + "; do ssh-copy-id -i " + KEY
				+ ".pub root@$name; done");
	}
}
