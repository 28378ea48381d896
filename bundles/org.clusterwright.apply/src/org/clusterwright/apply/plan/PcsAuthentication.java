package org.clusterwright.apply.plan;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/**
 * Lets pcs reach new nodes, which the runbook's commands rely on. pcs keeps a token, so the password is needed once.
 *
 * @param unames those of the new nodes
 */
record PcsAuthentication(List<String> added, List<String> all, List<String> unames) implements Action {
	private static final String TOKENS = "/var/lib/pcsd/known-hosts";
	private static final List<String> CHARACTER_CLASSES = List.of("ABCDEFGHJKLMNPQRSTUVWXYZ", "23456789",
			"abcdefghijkmnpqrstuvwxyz", "%+,-.=_");
	private static final int PASSWORD_LENGTH = 64;

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		String password = password();
		new ShellActions.Quiet(Risk.NONE, added, "systemctl start pcsd\n"
				+ Scripts.print("hacluster:" + password + "\n")
				+ " | chpasswd")
				.perform(site);
		// A node that is in the cluster already has the tokens of the others.
		String first = all.stream().filter(node -> !added.contains(node)).findFirst().orElse(all.getFirst());
		site.log(first + "# " + command());
		site.run(first, Scripts.print(password + "\n") + " | " + command());
		new NodeCopy(TOKENS, first, all.stream().filter(node -> !node.equals(first)).toList()).perform(site);
	}

	/** The classes take turns, so that pam_pwquality finds enough of each, and no repetition, sequence or word. */
	private static String password() {
		SecureRandom random = new SecureRandom();
		StringBuilder password = new StringBuilder();
		for (int i = 0; i < PASSWORD_LENGTH; i++) {
			String characters = CHARACTER_CLASSES.get(i % CHARACTER_CLASSES.size());
			password.append(characters.charAt(random.nextInt(characters.length())));
		}
		return password.toString();
	}

	private String command() {
		return "pcs host auth " + Scripts.words(unames) + " -u hacluster";
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.run(Action.on(added), "systemctl start pcsd\npasswd hacluster");
		out.run(Action.on(all), command());
	}
}
