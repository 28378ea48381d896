package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.text.DataLines;

/**
 * The crash of a node takes neither this machine with it, nor our logins to the other nodes. It goes by where the nodes
 * see each login come from, since an SSH configuration does not show tunnels, NAT or routers.
 *
 * @param isOfKernel whether the node's kernel is crashed, and not the node switched off
 */
public record LoginsRemain(String name, boolean isOfKernel) implements Precondition {
	private static final String HEADING = "login-path";
	/** For the survey. */
	public static final String QUESTION = DataLines.text(LoginsRemain.class, "login-path.sh") + "ask " + HEADING
			+ " show_login_path\n";
	/** Prints the answer to that question by itself, for {@link #values(String, String)}. */
	public static final String SHOW = DataLines.text(LoginsRemain.class, "login-path.sh") + "show_login_path\n";
	private static final String ELSEWHERE = " Run the test from a machine outside the cluster, with a direct login.";

	public LoginsRemain(String name) {
		this(name, true);
	}

	/** No login uses a floating address or comes from a guest, either of which would move from under it. */
	public static Precondition whileServicesMove() {
		return Guards.of("our logins do not depend on a service", RefusalCode.UNREACHABLE, state -> {
			if (unknownPath(state).isPresent()) {
				return unknownPath(state);
			}
			for (SurveyedNode node : state.nodes()) {
				Optional<String> floating = floating(node, state);
				if (floating.isPresent()) {
					return floating;
				}
				if (!values(node, "guest").isEmpty()) {
					return Optional.of("Our login to " + node.name() + " comes from one of its guests." + ELSEWHERE);
				}
			}
			return Optional.empty();
		});
	}
	@Override
	public RefusalCode code() {
		return RefusalCode.UNREACHABLE;
	}

	@Override
	public String text() {
		return "this machine and its logins to the other nodes do not depend on " + name;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		if (state.node(name).isEmpty()) {
			return Optional.of(name + " does not answer." + NodesAreOnline.SEE_STATUS);
		}
		if (unknownPath(state).isPresent()) {
			return unknownPath(state);
		}
		SurveyedNode victim = state.node(name).get();
		if (isOfKernel && !values(victim, "container").isEmpty()) {
			return Optional.of(name + " is a container, so its host would crash. Stop the container instead.");
		}
		if (isOwnClient(victim) || !values(victim, "guest").isEmpty()) {
			return Optional.of("Our login to " + name + " comes from that node, or from one of its guests, so this "
					+ "machine may go down with it." + ELSEWHERE);
		}
		return state.nodes().stream().filter(node -> node != victim)
				.flatMap(survivor -> dependence(survivor, victim, state).stream()).findFirst();
	}

	private static Optional<String> unknownPath(ClusterState state) {
		for (SurveyedNode node : state.nodes()) {
			if (values(node, "client").isEmpty() || values(node, "address").isEmpty()) {
				String reason = node.answer(HEADING).whyUnknown().map(": "::concat).orElse("");
				return Optional.of("It is not known how our login reaches " + node.name() + reason + "." + ELSEWHERE);
			}
		}
		return Optional.empty();
	}
	private Optional<String> dependence(SurveyedNode survivor, SurveyedNode victim, ClusterState state) {
		// All nodes have some addresses in common, such as those of loopback and of libvirt's default network.
		List<String> lost = values(victim, "address").stream()
				.filter(address -> !values(survivor, "address").contains(address)).toList();
		if (lost.containsAll(values(survivor, "client"))
				|| values(survivor, "router").stream().anyMatch(lost::contains)) {
			return Optional.of("Our login to " + survivor.name() + " goes through " + name + ", so nobody could watch "
					+ "the recovery. Log in to " + survivor.name() + " directly, or through another jump host.");
		}
		return floating(survivor, state);
	}

	private static Optional<String> floating(SurveyedNode survivor, ClusterState state) {
		boolean floats = state.cib().stream().flatMap(cib -> cib.configuration().all("primitive"))
				.filter(primitive -> !primitive.isFenceDevice())
				.flatMap(primitive -> primitive.pair("instance_attributes", "ip").stream())
				.anyMatch(pair -> values(survivor, "server").contains(pair.get("value")));
		return !floats ? Optional.empty() : Optional.of("Our login to " + survivor.name() + " uses a floating address, "
				+ "which may move. Log in at the node's own address.");
	}

	private static boolean isOwnClient(SurveyedNode node) {
		return values(node, "address").containsAll(values(node, "client")) && values(node, "relayed").isEmpty();
	}

	private static List<String> values(SurveyedNode node, String key) {
		return values(node.answer(HEADING).ifKnown().orElse(""), key);
	}

	/** The rest of each line that begins with the key. */
	public static List<String> values(String answer, String key) {
		return answer.lines().filter(line -> line.startsWith(key + " "))
				.map(line -> line.substring(key.length() + 1)).toList();
	}
}
