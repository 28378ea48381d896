package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.design.FenceCall;

/** One call of a device when a node is fenced or unfenced; {@code device} is absent while the design names none. */
public record EffectiveFenceCall(FenceCall design, EffectiveNode victim, Optional<EffectiveFenceDevice> device, List<Parameter> parameters, FenceWords words) {
	public EffectiveFenceCall {
		parameters = List.copyOf(parameters);
		// An agent may have more older names than those that all of the stack's agents share.
		words = device.flatMap(EffectiveFenceDevice::metadata).map(FenceAgent::words).orElse(words);
	}

	/** What the catalogue knows of the device's agent. */
	public Optional<FenceAgent> metadata() {
		return device.flatMap(EffectiveFenceDevice::metadata);
	}

	/** Where the device is. */
	public Optional<Parameter> address() {
		return parameter(words.address());
	}

	/** Which plug of the device is meant: an outlet, or a name. */
	public Optional<Parameter> plug() {
		return parameter(words.plug());
	}

	/** Whether the agent talks to a BMC, or to something else that stands for one machine. */
	public boolean isForBmc() {
		return metadata().map(FenceAgent::isOfOneMachine).orElseGet(() -> goesThrough("bmc"));
	}

	/** Whether the call writes to the node's slot on an SBD disk. The slot has the node's name, so the call needs no plug. */
	public boolean isForSbd() {
		return goesThrough("sbd");
	}

	/** Whether it takes away the node's disks, and leaves the node running. */
	public boolean cutsStorage() {
		return device.isPresent() && AgentNeeds.facts(device.get().agent().value(), "effect").contains("storage");
	}

	/** See {@link AgentNeeds#fencesThrough}. */
	public boolean goesThrough(String way) {
		return device.isPresent() && AgentNeeds.fencesThrough(device.get().agent().value(), way);
	}

	/** The action: set, or the agent's own, which is reboot for nearly all. */
	public String action() {
		return parameter("action").or(() -> parameter("option")).map(p -> p.value().value())
				.orElseGet(() -> metadata().map(a -> a.parameters().get("action")).flatMap(FenceAgent.Parameter::defaultText).orElse("reboot"));
	}

	/** A parameter of the call, else of its device. */
	public Optional<Parameter> parameter(String key) {
		return find(parameters, key).or(() -> device.flatMap(d -> find(d.parameters(), key)));
	}

	private Optional<Parameter> find(List<Parameter> parameters, String key) {
		String current = words.current(key);
		for (Parameter parameter : parameters) {
			if (words.current(parameter.key()).equals(current)) {
				return Optional.of(parameter);
			}
		}
		return Optional.empty();
	}
}
