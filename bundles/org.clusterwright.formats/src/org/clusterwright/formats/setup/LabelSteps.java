package org.clusterwright.formats.setup;

import java.util.List;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.SelinuxLabels;

/** Gives directories and ports their SELinux labels. Whatever a site has labeled itself stays as it is. */
record LabelSteps(EffectiveCluster cluster, List<BuildStep> steps) {
	private static final String SECTION = "SELinux and the servers";
	/** What a file has while nobody has chosen a type for it. */
	private static final String GENERIC = "var_t var_lib_t default_t mnt_t unlabeled_t user_home_t virt_var_lib_t";
	/** Finds a rule for the directory or inside it, or one above it with a type of the same server. */
	private static final String HAS_RULE = """
			cat /etc/selinux/*/contexts/files/file_contexts.local 2> /dev/null | own=%s awk '
				$1 !~ "^/" { next }
				{ path = $1; sub("[(]/.*|/?[.][*].*", "", path); sub("/?$", "/", path); gsub(/\\[|]|\\\\/, "", path) }
				index(path, ENVIRON["own"]) == 1 || index(ENVIRON["own"], path) == 1 && /:%s_/ { found = 1 }
				END { exit !found }'
			""";

	void add() {
		SelinuxLabels labels = SelinuxLabels.of(cluster);
		int first = steps.size();
		labels.directories().forEach((directory, type) -> {
			if (!type.equals("virt_etc_t") || !hasLabelOfImages(directory)) {
				addDirectory("selinux-files-" + (steps.size() - first + 1), directory, type);
			}
		});
		labels.ports().forEach((port, type) -> steps.add(step("selinux-port-" + port)
				.withText("SELinux lets a server listen only on ports that are labeled for it. Label " + port + ":")
				.withCommands(addOrModify("port", "-t " + type + " -p tcp " + port))
				.withTest(ElSteps.UNLESS_DISABLED + "grep -qs '^portcon tcp " + port + " ' " + ElSteps.STORE
						+ "/ports.local || exit 1")));
	}

	/** The guests' own file systems and directories have a label that virsh reads. */
	private boolean hasLabelOfImages(String directory) {
		return cluster.volumes().all().stream().filter(one -> one.gfs2().isPresent())
				.flatMap(one -> one.mount().stream()).anyMatch(mount -> mount.holds(directory + "/"))
				|| WorkloadSteps.imageDirectories(cluster).stream()
						.anyMatch(images -> AgentNeeds.isWithin(directory, images));
	}

	private void addDirectory(String id, String directory, String type) {
		// semanage takes a regular expression without spaces.
		String plain = directory.replaceAll("[^\\w/.+@:,=-]", ".");
		String rule = plain.equals(directory) ? plain.replaceAll("[.+]", "[$0]") : plain.replace("+", "[+]");
		String path = ShellWords.quote(directory);
		steps.add(step(id).withText("SELinux keeps a server out of a directory that is not labeled for it:")
				.withCommands(addOrModify("fcontext", "-t " + type + " " + ShellWords.quote(rule + "(/.*)?")),
						"for type in " + GENERIC + "; do [ ! -e " + path + " ] || find " + path
								+ " -context \"*:$type:*\" -exec restorecon {} +; done")
				.withTest(ElSteps.UNLESS_DISABLED
						+ HAS_RULE.formatted(ShellWords.quote(plain + "/"), type.split("_")[0])));
	}

	/** Before version 3.7, -a fails for what the policy defines already. */
	private static String addOrModify(String kind, String words) {
		return "semanage %1$s -a %2$s || semanage %1$s -m %2$s".formatted(kind, words);
	}

	private BuildStep step(String id) {
		return new BuildStep(id, BuildStep.Phase.SYSTEM, BuildStep.Handling.RUN, cluster.nodes(), SECTION);
	}
}
