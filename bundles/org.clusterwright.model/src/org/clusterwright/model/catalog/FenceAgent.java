package org.clusterwright.model.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fence agent; {@code supported} is one that the stack has. {@code needs} are the parameters it cannot work without, each with its alternatives.
 * An agent without known actions takes any.
 */
public record FenceAgent(String name, boolean supported, List<String> actions, List<List<String>> needs, Map<String, Parameter> parameters, FenceWords words) {
	/** {@code was} is the parameter's name before fence-agents 4.1; {@code supported} whether the stack's agent knows this name. */
	public record Parameter(String name, ValueType type, boolean required, Optional<String> was, Optional<String> defaultText, boolean supported) {
	}

	public FenceAgent {
		actions = List.copyOf(actions);
		needs = List.copyOf(needs);
	}

	/** The parameters that the stack's agent knows, for proposals. */
	public List<Parameter> supportedParameters() {
		return parameters.values().stream().filter(Parameter::supported).toList();
	}

	/** Whether it reaches one machine by its address, as BMCs are reached, rather than one of several plugs. */
	public boolean isOfOneMachine() {
		return !needsPort() && needs.stream().anyMatch(n -> n.stream().allMatch(words::isAddress));
	}

	/** Whether a call must say which plug of the device it means. */
	public boolean needsPort() {
		return needs.stream().flatMap(List::stream).anyMatch(words::isPlug);
	}
}
