package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.FenceDevice;
import org.clusterwright.apply.cib.FenceQuery;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.fencing.FenceEffect;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.status.ServiceState;
import org.clusterwright.status.readers.Clustat;
import org.clusterwright.status.readers.VoteCount;

/** What {@link Crash} is for Pacemaker. */
public record CmanCrash(Draft draft, Shells shells, String name) {
	private static final String SEE_RUNBOOK = " See \"Fencing fails\" in the runbook.";

	/** @param daemonsRun that every node is a member, and that the services are where they are now */
	public void add(Precondition daemonsRun) throws IOException {
		String survivor = Crash.survivors(draft, name).getFirst();
		StepBuilder step = Crash.begin(draft, name, List.of(daemonsRun,
				Guards.of("no service has failed, is changing or is frozen", RefusalCode.NOT_SETTLED,
						state -> serviceFault(state.node(survivor))),
				Guards.of("the cluster keeps quorum without " + name, RefusalCode.QUORUM_LOSS, this::quorumFault),
				Guards.of(survivor + " can fence " + name, RefusalCode.FENCING,
						state -> fenceFault(state, survivor))));
		if (draft.isRefused()) {
			return;
		}
		step.interrupts(services(draft.node(survivor)).stream()
				.filter(service -> service.nodes().contains(draft.uname(name))).map(ServiceState::shortName).toList());
		draft.warn("Not checked: which of the services of " + name + " start elsewhere. rgmanager has no simulator.");
		step.add(KernelPanic.of(draft, name));
		new CmanFencing(draft, name).addFinalCheck();
	}

	private static List<ServiceState> services(SurveyedNode node) {
		return node.answer("clustat").ifKnown().flatMap(ServiceState::ofClustat).orElse(List.of());
	}

	private static Optional<String> serviceFault(Optional<SurveyedNode> node) {
		List<String> names = new ArrayList<>(node.flatMap(one -> one.answer("clustat").ifKnown())
				.flatMap(Clustat::read).map(Clustat::frozen).stream().flatMap(frozen -> frozen.stream()).toList());
		node.map(CmanCrash::services).orElse(List.of()).stream()
				.filter(service -> !service.word().matches("started|disabled|stopped"))
				.forEach(service -> names.add(service.name()));
		return names.stream().sorted().findFirst().map(service -> "The cluster is not whole: " + service
				+ " has failed, is changing or is frozen. Put that right first.");
	}

	/** cman tells only a node's own votes. Those of a quorum disk are in the total. */
	private Optional<String> quorumFault(ClusterState state) {
		Optional<VoteCount> count = state.node(name).flatMap(node -> node.answer("cman").ifKnown())
				.flatMap(VoteCount::of).filter(own -> own.votes().size() == 1);
		if (count.isEmpty()) {
			return Optional.of("The votes cannot be read. See \"cman_tool status\" on " + name + ".");
		}
		long id = count.get().votes().keySet().iterator().next();
		return count.get().without(id) >= count.get().needed() ? Optional.empty() : Optional.of("Without " + name
				+ ", the cluster would lose quorum. Check the votes and the quorum disk with \"cman_tool status\".");
	}

	private Optional<String> fenceFault(ClusterState state, String asker) {
		List<String> faults = new ArrayList<>();
		try {
			for (List<StonithDevice> method : state.node(asker).map(this::methods).orElse(List.of())) {
				Optional<String> fault = ask(method, asker);
				if (fault.isEmpty()) {
					return fault;
				}
				faults.add(fault.get());
			}
		} catch (InterruptedIOException e) {
			Thread.currentThread().interrupt();
			return Optional.of("Canceled.");
		} catch (IOException e) {
			faults.add(e.getMessage());
		}
		return Optional.of(name + " is not seen to be fenceable: " + (faults.isEmpty()
				? "cluster.conf has no method that is known to fence it" : String.join("; ", faults)) + "."
				+ SEE_RUNBOOK);
	}

	/** Those of the node's own cluster.conf that really fence. */
	private List<List<StonithDevice>> methods(SurveyedNode node) {
		Optional<CibElement> file = node.file(draft.cluster().stack().configuration().path())
				.flatMap(CibElement::parse);
		return file.stream().flatMap(root -> root.all("clusternode"))
				.filter(member -> member.get("name").equals(draft.uname(name)))
				.flatMap(member -> member.children("fence")).flatMap(fence -> fence.children("method"))
				.map(method -> method.children("device").map(call -> device(call, file.get())).toList())
				.filter(method -> FenceEffect.of(method) == FenceEffect.FENCED).toList();
	}

	/** fenced gives an agent the attributes of the device and of the call, and no plug of its own choice. */
	private StonithDevice device(CibElement call, CibElement file) {
		Map<String, String> attributes = new HashMap<>();
		file.all("fencedevice").filter(device -> device.get("name").equals(call.get("name")))
				.forEach(device -> attributes.putAll(device.attributes()));
		attributes.putAll(call.attributes());
		attributes.putAll(Map.of("pcmk_host_list", draft.uname(name), "pcmk_host_argument", "none"));
		attributes.remove("name");
		String agent = Optional.ofNullable(attributes.remove("agent")).orElse("");
		Map<String, Effective<String>> parameters = new HashMap<>();
		attributes.forEach((key, value) -> parameters.put(key,
				Effective.derived(value, draft.cluster().design(), "as the running cluster has it")));
		return new StonithDevice(call.get("name"), agent, parameters, false);
	}

	private Optional<String> ask(List<StonithDevice> method, String asker) throws IOException {
		List<String> target = List.of(draft.uname(name));
		for (StonithDevice call : method) {
			FenceDevice device = new FenceDevice(call);
			String options = device.options().entrySet().stream()
					.map(option -> option.getKey() + "=" + option.getValue() + "\n").collect(Collectors.joining());
			FenceQuery.Verdict verdict = new FenceQuery(device, Scripts.print(options), target, target)
					.ask(asker, true, script -> shells.query(asker, script));
			if (verdict.result() != FenceQuery.Result.ON) {
				return Optional.of(verdict.text());
			}
		}
		return Optional.empty();
	}
}
