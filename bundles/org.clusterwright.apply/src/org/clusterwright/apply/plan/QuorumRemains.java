package org.clusterwright.apply.plan;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;

/** There are enough votes without a node. Every node is asked, because each has its own link to a quorum device. */
public record QuorumRemains(String uname) implements Precondition {
	private static final Pattern VOTES = Pattern.compile("Total votes:\\s+(\\d+)\\s+Quorum:\\s+(\\d+)");

	@Override
	public String text() {
		return "the cluster keeps quorum without " + uname;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		return state.nodes().stream().map(node -> node.answer("quorum"))
				.flatMap(answer -> answer.whyUnknown().map(reason -> "The votes are not known: " + reason + ".")
						.or(() -> answer.ifKnown().flatMap(this::fault)).stream()).findFirst();
	}

	private Optional<String> fault(String quorum) {
		Matcher votes = VOTES.matcher(quorum);
		Matcher own = Pattern.compile("(?m)^\\s+\\d+\\s+(\\d+) (?:.* )?" + Pattern.quote(uname) + "(?: |$)")
				.matcher(quorum);
		if (!votes.find()) {
			return Optional.of("The votes cannot be read. See \"corosync-quorumtool -s\".");
		}
		// A node without a name in corosync.conf is listed by its address.
		long lost = own.find() ? Long.parseLong(own.group(1)) : 1;
		if (Long.parseLong(votes.group(1)) - lost < Long.parseLong(votes.group(2))) {
			return Optional.of("This change has to take " + uname + " out, and without it the cluster would lose "
					+ "quorum. Check the votes, and the quorum device if there is one. Two nodes alone need two_node "
					+ "in corosync.conf; no-quorum-policy=ignore is not enough.");
		}
		return Optional.empty();
	}
}
