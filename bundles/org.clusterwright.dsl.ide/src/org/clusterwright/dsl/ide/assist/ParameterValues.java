package org.clusterwright.dsl.ide.assist;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/** What a parameter could be set to, where that follows from the design or from a fence agent rather than from the parameter's type alone. */
public final class ParameterValues {
	private static final Set<String> SECRET = Set.of("snmp_priv_passwd", "community", "session_auth", "shared-secret");

	private ParameterValues() {
	}

	/** The keys of the agent behind a fence call that the call does not say yet. */
	public static List<Suggestion> keys(FenceCall call) {
		return agent(call).map(a -> a.supportedParameters().stream().filter(p -> call.getParameters().stream().noneMatch(s -> p.name().equals(s.getKey())))
				.map(p -> Suggestion.of(p.name(), p.type().describe(), describe(a, p))).toList()).orElse(List.of());
	}

	private static Optional<FenceAgent> agent(FenceCall call) {
		return call.getDevice() == null ? Optional.empty() : agent(call.getDevice());
	}

	private static Optional<FenceAgent> agent(FenceDevice device) {
		return Stacks.catalog(device).fenceAgents().of(device.getAgent());
	}

	private static String describe(FenceAgent agent, FenceAgent.Parameter parameter) {
		return "Takes " + parameter.type().describe() + ".\n" + parameter.defaultText().map(d -> "Default: " + d + "\n").orElse("") + "Source: " + agent.name() + " -o metadata";
	}

	public static List<Suggestion> of(Cluster cluster, EObject owner, String key) {
		List<Suggestion> found = new ArrayList<>();
		switch (owner) {
			case FenceCall call -> fence(call, agent(call), key, found);
			case FenceDevice device -> fence(null, agent(device), key, found);
			case Node node when key.equals(Hypervisors.KEY) -> hypervisors(cluster, node, found);
			case DrbdResource r -> replica(cluster, key, found);
			case DrbdPeer p -> replica(cluster, key, found);
			case Network network when key.equals("gateway") -> Stream.of(network.getSubnet(), network.getSecondSubnet())
					.filter(s -> s != null && s.prefix() < s.version().width() - 1)
					.forEach(s -> found.add(Suggestion.of(s.usualGateway(), (s.network().isIpv6() ? "first" : "last") + " address of the subnet")));
			case Guest guest when key.equals("os-variant") -> Stacks.effective(cluster).stack().guestSystems()
					.ifPresent(systems -> systems.names().forEach(name -> found.add(Suggestion.of(name, ""))));
			case Service s when key.matches("depend|avoid") -> dependencies(cluster, found);
			case VmService s when key.matches("depend|avoid") -> dependencies(cluster, found);
			case null, default -> {
				// only what the type says
			}
		}
		if (SECRET.contains(key) || key.equals(Stacks.fenceWords(cluster).password())) {
			String name = owner instanceof FenceDevice d && d.getName() != null ? d.getName() : key.equals("shared-secret") ? "drbd" : key;
			List<String> names = Stream.concat(Stream.of(name), new HeadProposals(cluster).secrets().stream().map(Suggestion::text)).distinct().toList();
			names.forEach(n -> found.add(Suggestion.of("secret " + n, "kept outside the design")));
		}
		return found;
	}

	private static void fence(FenceCall call, Optional<FenceAgent> agent, String key, List<Suggestion> found) {
		if (key.equals("action") || key.equals("option")) {
			agent.ifPresent(a -> a.actions().forEach(x -> found.add(Suggestion.of(x, x.equals("reboot") ? "default" : ""))));
		} else if (call != null && key.equals(Stacks.fenceWords(call).plug()) && call.getDevice() != null && call.getDevice().getPdu() != null && HeadProposals.above(call, Node.class) instanceof Node node) {
			Statements.all(node, Psu.class).stream().filter(p -> p.getPdu() == call.getDevice().getPdu() && p.getOutlet() != null)
					.forEach(p -> found.add(Suggestion.of(p.getOutlet(), "outlet of " + p.getName())));
		} else if (key.equals("delay")) {
			found.add(Suggestion.of("15s", "settles a two-node fence race"));
		} else {
			agent.map(a -> a.parameters().get(key)).ifPresent(p -> {
				if (p.type() instanceof ValueType.Flag) {
					found.add(Suggestion.of("yes", ""));
					found.add(Suggestion.of("no", ""));
				} else if (p.type() instanceof ValueType.Word words) {
					words.words().forEach(w -> found.add(Suggestion.of(w, "")));
				}
			});
		}
	}

	private static void hypervisors(Cluster cluster, Node node, List<Suggestion> found) {
		Hypervisors hypervisors = Stacks.effective(cluster).hypervisors();
		// What is being typed is a hypervisor already.
		Stream<String> named = hypervisors.all().stream().filter(each -> each.design().eContainer() != node)
				.map(Hypervisors.Hypervisor::name);
		Stream.concat(hypervisors.candidates().stream(), named).distinct()
				.forEach(name -> found.add(Suggestion.of(name, "")));
	}

	private static void replica(Cluster cluster, String key, List<Suggestion> found) {
		if (key.equals("minor")) {
			found.add(Suggestion.of(new NextFree(cluster).minor(), "next free minor number"));
		} else if (key.equals("port")) {
			found.add(Suggestion.of(new NextFree(cluster).drbdPort(), "next free port"));
		}
	}

	private static void dependencies(Cluster cluster, List<Suggestion> found) {
		Stacks.effective(cluster).services().all().stream().filter(s -> !s.isVm() && !s.name().value().isEmpty()).forEach(s -> found.add(Suggestion.of(s.id(), "")));
		Statements.all(cluster, VmService.class).stream().filter(v -> v.getGuest() != null && v.getGuest().getName() != null)
				.forEach(v -> found.add(Suggestion.of("vm:" + v.getGuest().getName(), "")));
	}
}
