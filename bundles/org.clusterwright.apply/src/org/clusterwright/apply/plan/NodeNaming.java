package org.clusterwright.apply.plan;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.guard.NodeIsBlank;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveNode;

/** Names the new machines that their installer has left without a host name. A name that somebody chose stays. */
record NodeNaming(Draft draft) {
	private static final Pattern NO_NAME = Pattern.compile("localhost[46]?(\\..*)?|\\(none\\)");

	static boolean hasName(EffectiveNode node, SurveyedNode state) {
		String name = node.systemName().value();
		return List.of(name, name.split("\\.")[0], state.name()).contains(state.fact("uname"));
	}

	void check() {
		misnamed().filter(node -> !mayName(node)).forEach(node -> draft.refuse(RefusalCode.WRONG_MACHINE,
				"The machine that answers for " + node + " is " + found(node) + ", not " + wanted(node)
				+ ". Check the address and your SSH configuration. If it is the right machine, run there: "
				+ "hostnamectl set-hostname " + ShellWords.quote(wanted(node))));
	}

	/** Before the packages, some of which write the name into their settings. */
	void addSteps() {
		misnamed().filter(this::mayName).forEach(node -> draft.step(StepKind.SYSTEM, "Name " + node)
				.requires(new NodeIsBlank(node, draft.isBuild())).outlastsRollback("the host names")
				.show("host name of " + node, found(node), wanted(node))
				.run(Risk.NONE, List.of(node), command(ShellWords.quote(wanted(node)))));
	}

	/** NetworkManager and DHCP clients replace a name unless it is static. A minimal Debian has no hostnamed. */
	private static String command(String name) {
		return "hostnamectl set-hostname " + name + " || { echo " + name + " > /etc/hostname && hostname " + name
				+ "; }";
	}

	private Stream<String> misnamed() {
		return draft.newNodes().stream().filter(node -> !hasName(designed(node), draft.node(node)));
	}

	/** Only a MAC address tells such machines apart, and only the design's file makes the name last. */
	private boolean mayName(String node) {
		return NO_NAME.matcher(found(node)).matches() && draft.design().file(node, "/etc/hostname").isPresent()
				&& draft.cluster().hardware().nics(designed(node)).stream().flatMap(nic -> nic.mac().stream())
						.anyMatch(mac -> draft.node(node).lines("macs").contains(mac.value().lowerCase()));
	}

	private String found(String node) {
		return draft.node(node).fact("uname");
	}

	private String wanted(String node) {
		return designed(node).systemName().value();
	}

	private EffectiveNode designed(String node) {
		return draft.design().node(node).orElseThrow();
	}
}
