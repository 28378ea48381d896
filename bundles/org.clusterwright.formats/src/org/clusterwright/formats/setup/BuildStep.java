package org.clusterwright.formats.setup;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.EffectiveNode;

/**
 * One thing that a node needs besides its files.
 *
 * @param id       unique in a design; it names the script and the item of drift
 * @param section  the heading under which the runbook has it
 * @param text     what the runbook says before the commands, in its markup; may be empty
 * @param onlyWith the systems that it is for, if not all of its stack
 * @param commands a complete shell command each, for the bundle's directory
 * @param test     a shell script that changes nothing, and may print what the node has. It exits with 0 if the step is
 *                 done, with 1 if not, and otherwise if it cannot tell. Empty if no command can tell.
 */
public record BuildStep(String id, Phase phase, Handling handling, List<EffectiveNode> nodes, String section,
		String text, Optional<String> onlyWith, List<String> commands, String test) {
	/** In the order of the build. */
	public enum Phase {
		REPOSITORIES("01"),
		PACKAGES("02"),
		/** On a new node only. */
		BEFORE_FILES("03"),
		/** On a new node only. */
		BEFORE_REBOOT("09"),
		/** After a new node's reboot, which may bring another kernel, and before any disk is touched. */
		MODULES("15"),
		SYSTEM("16"),
		/** The runbook has these in the section on their service or device. */
		SERVICES("17"),
		/** For a new cluster only. */
		HAND_OVER("70");

		private final String number;

		Phase(String number) {
			this.number = number;
		}
	}

	/** What apply does with a step. */
	public enum Handling {
		/** Runs it where it is not done. */
		RUN,
		/** Stops until a person has done it. */
		CHECK,
		/** The same, and the test must print the same text on all of its nodes. */
		COMPARE,
		/** Names it in the plan as a person's work. */
		NAME
	}

	public BuildStep {
		nodes = List.copyOf(nodes);
		commands = List.copyOf(commands);
	}

	BuildStep(String id, Phase phase, Handling handling, List<EffectiveNode> nodes, String section) {
		this(id, phase, handling, nodes, section, "", Optional.empty(), List.of(), "");
	}

	BuildStep withText(String markup) {
		return new BuildStep(id, phase, handling, nodes, section, markup, onlyWith, commands, test);
	}

	BuildStep onlyWith(String systems) {
		return new BuildStep(id, phase, handling, nodes, section, text, Optional.of(systems), commands, test);
	}

	BuildStep withCommands(String... lines) {
		return new BuildStep(id, phase, handling, nodes, section, text, onlyWith, List.of(lines), test);
	}

	BuildStep withTest(String script) {
		return new BuildStep(id, phase, handling, nodes, section, text, onlyWith, commands, script.strip());
	}

	/**
	 * Whether a released version has built working clusters without it. Such a cluster must keep an empty plan and show
	 * no drift, so there the step is only advised.
	 */
	public boolean isDueOnlyWhereNew() {
		return id.equals(PublishedPorts.STEP) || id.equals(ElSteps.LIBVIRT);
	}

	public List<String> nodeNames() {
		return nodes.stream().map(node -> node.name().value()).toList();
	}

	/** The name of its step script, which exists if it has commands. */
	public String script() {
		return phase.number + "-" + id + ".sh";
	}

	/** The command that runs that script. */
	public String call() {
		return "sh steps/" + script();
	}
}
