package org.clusterwright.formats.setup;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.stack.pacemaker.MailAlerts;
import org.clusterwright.model.stack.pacemaker.Sbd;

/** What fence agents and alert agents need on the nodes. */
record AgentSteps(EffectiveCluster cluster, List<BuildStep> steps) {
	private static final String POSTFIX = "/etc/postfix/main.cf";
	private static final String TARGET_AGENT = "/usr/lib/ocf/resource.d/heartbeat/iSCSITarget";
	private static final String ALERTS = "Alert agents";

	void add() {
		addPasswordScripts();
		MailAlerts.of(cluster).ifPresent(this::addMail);
		addAlertAgents();
		if (Locking.isNeeded(cluster) && Distribution.of(cluster.stack().name()).pacemaker() >= 3) {
			addLockManagerAgent();
		}
		if (Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream())
				.anyMatch(AgentSteps::isTargetWithChap)) {
			addTargetAgent();
		}
		if (Sbd.isUsed(cluster)) {
			steps.add(new BuildStep(BuildSteps.SBD, Phase.SERVICES, Handling.CHECK, cluster.nodes(), "SBD")
					.withTest("systemctl --quiet is-enabled sbd 2> /dev/null || exit 1"));
		}
		if (cluster.fencing().uses("fence_kdump")) {
			steps.add(new BuildStep("kdump", Phase.SERVICES, Handling.NAME, cluster.nodes(), "Crash dumps"));
		}
	}

	private BuildStep step(String id, Handling handling, String section) {
		return new BuildStep(id, Phase.SYSTEM, handling, cluster.nodes(), section);
	}

	private void addCheck(BuildStep step, List<String> tests) {
		if (!tests.isEmpty()) {
			steps.add(step.withCommands(tests.stream().map(test -> test + " && echo ok").toArray(String[]::new))
					.withTest(String.join(" && ", tests)));
		}
	}

	/** A link, unlike another agent in dlm.conf, also takes effect while dlm_controld runs or already waits. */
	private void addLockManagerAgent() {
		steps.add(step("dlm-fencing", Handling.RUN, "Fencing for the lock manager")
				.withText("`dlm_stonith` looks for Pacemaker 3's library under the name that it had in Pacemaker 2. "
						+ "Without this link, `dlm` never learns that a lost node was fenced, and GFS2 and shared "
						+ "volume groups hang for good.")
				.withCommands("for library in /usr/lib/*/libstonithd.so.56; do [ -e \"${library%.56}.26\" ] "
						+ "|| ln -s libstonithd.so.56 \"${library%.56}.26\"; done")
				.withTest("""
						[ -f /usr/sbin/dlm_stonith ] || exit 1
						set -- /usr/lib/*/libstonithd.so.26
						[ -e "$1" ] || ! grep -qF libstonithd.so.26 /usr/sbin/dlm_stonith
						"""));
	}

	private static boolean isTargetWithChap(CibResource resource) {
		return resource.isPrimitive() && resource.agent().equals("ocf:heartbeat:iSCSITarget")
				&& resource.parameter("incoming_password").isPresent();
	}

	/** targetcli repeats the value that it has set, and ocf_run logs that, or else the command that has failed. */
	private void addTargetAgent() {
		String logged = "ocf_run \\(targetcli .* set auth password=[^ ]*\\)";
		steps.add(step("iscsi-agent", Handling.RUN, "The CHAP password")
				.withText("The agent `iSCSITarget` logs the CHAP password at every start. Correct it now, on every "
						+ "node that you add or reinstall, and after every update of `resource-agents`. This "
						+ "restarts nothing.")
				.withCommands("sed -i 's," + logged + ",\\1 > /dev/null 2>\\&1,' " + TARGET_AGENT)
				.withTest("[ -f " + TARGET_AGENT + " ] || exit 1\ngrep -q '" + logged + "' " + TARGET_AGENT
						+ " && exit 1\n[ $? = 1 ] || exit 2"));
	}

	private void addPasswordScripts() {
		addCheck(step("password-scripts", Handling.CHECK, "Password scripts").withText("The fence agents run these as "
				+ "root to get their passwords, and fencing fails if one is missing. Install them on every node, owned "
				+ "by root with mode 700. Each must print the password and nothing else."),
				CibTree.view(cluster).fenceDevices().stream()
						.flatMap(device -> Stream.of("password_script", "passwd_script", "snmp_priv_passwd_script")
								.flatMap(key -> CibView.parameter(device, key).stream()))
						.map(command -> command.strip().split("\\s+")[0]).distinct()
						.map(program -> (program.contains("/") ? "test -x " + quote(program)
								: "test -x \"$(command -v " + quote(program) + ")\"")).toList());
	}

	private void addMail(MailAlerts alerts) {
		List<String> settings = new ArrayList<>(List.of("inet_interfaces=loopback-only", "mydestination="));
		alerts.relay().ifPresent(relay -> settings.add("relayhost=" + relay.value().replaceFirst("^[^:]*", "[$0]")));
		String words = settings.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
		if (!BuildSteps.hasRaw(cluster, POSTFIX)) {
			steps.add(step("mail", Handling.RUN, "Email")
					.withText("The nodes hand Pacemaker's alerts to a local Postfix, which accepts mail only from the "
							+ "node itself.")
					.withCommands("postconf -e " + words, "systemctl restart postfix").withTest("""
							command -v postconf > /dev/null || exit 1
							differs=0
							for wanted in %s; do
								now=${wanted%%%%=*}=$(postconf -h "${wanted%%%%=*}") || exit 2
								[ "$now" = "$wanted" ] || { printf '%%s\\n' "$now"; differs=1; }
							done
							exit "$differs"
							""".formatted(words)));
		}
		steps.add(step("test-mail", Handling.NAME, "A test message")
				.withText("This message must arrive. If it does not, `mailq` shows why.")
				.withCommands("echo \"Subject: Test from $(hostname)\" | sendmail "
						+ alerts.sender().map(sender -> "-r " + quote(sender.value()) + " ").orElse("")
						+ alerts.recipients().stream().map(to -> quote(to.value())).collect(Collectors.joining(" "))));
	}

	private void addAlertAgents() {
		List<String> agents = CibTree.view(cluster).section("alerts").stream()
				.flatMap(alert -> alert.value("path").stream()).distinct().toList();
		for (String kind : List.of("file", "smtp", "snmp")) {
			String path = "/var/lib/pacemaker/alert_" + kind + ".sh";
			if (agents.contains(path)) {
				// A file that is there may be the site's own version.
				steps.add(step("alert-" + kind, Handling.RUN, ALERTS).withTest("[ -s " + path + " ]").withCommands(
						"install -m 755 /usr/share/pacemaker/alerts/alert_" + kind + ".sh.sample " + path));
			}
		}
		addCheck(step("alerts-check", Handling.CHECK, ALERTS).withText("Pacemaker runs the agents as `hacluster`, and "
				+ "sends nothing if one is missing; samples are in `/usr/share/pacemaker/alerts`. Look for their "
				+ "messages during the fence tests."
				+ (MailAlerts.of(cluster).isPresent() ? "" : " The mail agent needs a working `sendmail`.")),
				agents.stream().map(path -> "runuser -u hacluster -- test -x " + quote(path)).toList());
	}
}
