package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.model.text.DataLines;

/**
 * Has a program of Debian 13 judge what the node has, and stops the upgrade if it objects.
 *
 * @param script  prints "ok", or a line that starts with "Not checked", or fails
 * @param oldNode a member with Debian 12, if the script needs the live CIB and the old scheduler's answer to it
 */
record NewProgramCheck(List<String> nodes, String what, String script, Optional<String> oldNode, String advice)
		implements Action {
	private static final String NOT_CHECKED = "Not checked";
	private static final String QUERY = "cibadmin --query";
	private static final String OLD_ANSWER = "CIB_shadow_dir=$work crm_simulate --run --xml-file \"$work/cib\"";
	/** Where a person keeps the CIB, which may have passwords. */
	private static final String BY_HAND = "/root/scheduler-check";

	/** After the download, while nothing is installed. */
	static Action ofDownloadedSshd(List<String> nodes) {
		return sshd(nodes, downloaded("sshd", "/usr/sbin/sshd", "-V openssh-server"));
	}

	static Action ofInstalledSshd(String node) {
		return sshd(List.of(node), "sshd=/usr/sbin/sshd\n");
	}

	/** After the download, on a member that thus has both schedulers. */
	static Action ofDownloadedScheduler(String node) {
		return scheduler(node, node,
				downloaded("simulate", "/usr/sbin/crm_simulate", "--version pacemaker-cli-utils pacemaker-common"));
	}

	/** The upgraded node need not be a member, so it is asked before it could become the DC. */
	static Action ofInstalledScheduler(String node, String oldNode) {
		return scheduler(node, oldNode, "simulate=crm_simulate\n");
	}

	private static String downloaded(String variable, String program, String optionAndPackages) {
		return "trial=" + DebianUpgrade.TRIAL + "\n" + DataLines.text(NewProgramCheck.class, "downloaded.sh")
				+ "prepare " + program + " " + optionAndPackages + "\n" + variable + "='downloaded " + program + "'\n";
	}

	private static Action sshd(List<String> nodes, String start) {
		return new NewProgramCheck(nodes, "the new sshd accepts the configuration",
				start + DataLines.text(NewProgramCheck.class, "new-sshd.sh"), Optional.empty(),
				"Correct sshd's configuration first, or the node will lock you out.");
	}

	private static Action scheduler(String node, String oldNode, String start) {
		return new NewProgramCheck(List.of(node), "the new scheduler leaves the resources alone",
				start + DataLines.text(NewProgramCheck.class, "new-scheduler.sh"), Optional.of(oldNode),
				"Keep the cluster running on " + oldNode + ". Change the CIB and the design so that Pacemaker 2 and 3 "
						+ "read them alike.");
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		site.log("Checking that " + what);
		// In a subshell, because both parts have a directory to remove at their exit.
		String whole = oldNode.isEmpty() ? script : oldFiles(site) + "(\n" + script + ")\n";
		for (String node : nodes) {
			NodeShell.Result result = site.query(node, whole);
			if (!result.isOk()) {
				throw new Refusal(RefusalCode.NOT_READY, "on " + node + ", the check that " + what + " has failed: "
						+ result.lastWords() + "\n" + advice);
			}
			if (result.output().contains(NOT_CHECKED)) {
				site.warn(node + ": " + result.mask().apply(result.output().strip()));
			}
		}
	}

	/** Commands that fill $work. Both schedulers get the same copy, since the live CIB may change between them. */
	private String oldFiles(Site site) throws IOException {
		String cib = Scripts.WORK_DIRECTORY + Scripts.print(askOldNode(site, QUERY)) + " > \"$work/cib\"\n";
		return cib + Scripts.print(askOldNode(site, cib + OLD_ANSWER)) + " > \"$work/old\"\n";
	}

	private String askOldNode(Site site, String question) throws IOException {
		String node = oldNode.orElseThrow();
		NodeShell.Result result = site.query(node, question);
		if (!result.isOk()) {
			throw new Refusal(RefusalCode.UNSEEN, "it is not checked that " + what + ", because Pacemaker on " + node
					+ " does not answer: " + result.lastWords());
		}
		return result.output();
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("Check that " + what + ".");
		if (oldNode.isEmpty()) {
			out.run(Action.on(nodes), forPasting(script));
		} else {
			String work = "work=" + BY_HAND + "\n";
			out.run(Action.on(List.of(oldNode.get())), work + "mkdir -p -m 700 \"$work\"\n" + QUERY
					+ " > \"$work/cib\"\n" + OLD_ANSWER + " > \"$work/old\"");
			if (!nodes.contains(oldNode.get())) {
				out.text("Move the directory `" + BY_HAND + "` to the same place on " + RichText.value(nodes.getFirst())
						+ ". It may hold passwords.");
			}
			out.run(Action.on(nodes), forPasting(work + script) + "\nrm -r " + BY_HAND);
		}
		out.text("The last line must be `ok`" + (script.contains(NOT_CHECKED) ? ", or say `" + NOT_CHECKED + "`" : "")
				+ ". Otherwise, do not go on. " + RichText.plain(advice));
	}

	/** A script in a shell of its own, without the tabs that a terminal would complete. */
	static String forPasting(String script) {
		return "sh << 'END'\n" + script.replaceAll("(?m)^\t*#.*\n", "").replace("\t", "  ") + "END";
	}
}
