package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.ifcfg.IfcfgTree.Assignment;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Secrets;

/**
 * Makes a draft generate exactly the variables of the imported files. A variable that a file lacks is left out, one that the draft lacks becomes an
 * option, and one that differs between the nodes sharing a device becomes a raw line of each node.
 */
final class IfcfgDifferences {
	/** These identify one machine and must not spread to nodes whose files are unknown. */
	private static final Pattern OF_ONE_NODE = Pattern.compile("UUID|HWADDR|MACADDR|SRCADDR|DHCP_HOSTNAME|DHCP_CLIENT_ID|IPADDR.*|IPV6ADDR.*");

	/** An imported file and what the draft generates in its place. */
	private record Pair(Node node, FoundDevice found, EffectiveInterface device, ShellVariables made) {
		Optional<String> value(String variable) {
			return found.variables().literal(variable);
		}
	}

	private final DesignDraft draft;
	private final EffectiveCluster cluster;

	IfcfgDifferences(DesignDraft draft) {
		this.draft = draft;
		this.cluster = draft.effective();
	}

	void settle(Map<Node, List<FoundDevice>> nodes) {
		Map<List<Object>, List<Pair>> byStatement = new LinkedHashMap<>();
		nodes.forEach((node, devices) -> pairs(node, devices)
				.forEach(p -> byStatement.computeIfAbsent(List.of(p.device().design(), p.device().kind()), k -> new ArrayList<>()).add(p)));
		byStatement.values().forEach(this::settle);
		BondImport.merge(draft);
	}

	private List<Pair> pairs(Node node, List<FoundDevice> devices) {
		EffectiveNode effective = cluster.node(node).orElseThrow();
		Map<String, EffectiveInterface> open = new HashMap<>();
		cluster.interfaces().unattached().forEach(d -> open.put(d.device().value(), d));
		cluster.interfaces().of(effective).reversed().forEach(d -> open.put(d.device().value(), d));
		List<Pair> pairs = new ArrayList<>();
		for (FoundDevice found : devices) {
			EffectiveInterface device = found.hasStatement() ? open.remove(found.name()) : null;
			if (device == null) {
				draft.whole(node, found.path(), found.file());
			} else {
				TracedWriter out = new TracedWriter();
				new IfcfgPrinter(cluster, effective).print(device, out);
				pairs.add(new Pair(node, found, device, ShellVariables.of(out.finish().text())));
			}
		}
		return pairs;
	}

	private void settle(List<Pair> pairs) {
		Pair first = pairs.getFirst();
		if (!first.found().suffix().equals(first.found().name())) {
			Parameters.set(block(first), "file-suffix", first.found().suffix());
		}
		List<String> leftOut = pairs.stream().flatMap(p -> p.made().assignments().keySet().stream().filter(v -> !p.found().has(v))).distinct().toList();
		if (!leftOut.isEmpty()) {
			Parameters.set(block(first), "leave-out", leftOut.stream().map(Parameters::text).toList());
		}
		List<String> options = differing(first, leftOut).filter(v -> isOption(v, pairs)).toList();
		options.forEach(v -> option(first, v));
		pairs.forEach(p -> keepRaw(p, first, differing(p, leftOut).filter(v -> !options.contains(v)).toList()));
		Statement statement = (Statement) first.device().design();
		draft.comment(statement, pairs.stream().flatMap(p -> p.found().variables().comments().stream().filter(c -> !p.made().comments().contains(c)))
				.distinct().filter(c -> !draft.comments(statement).contains(c)).toList());
		if (statement instanceof Nic nic && nic.getMac() == null && !EffectiveNic.isNamedBySlot(nic.getName())) {
			draft.note(first.found().file(), 0, 0, ImportNote.Kind.MISSING, "no HWADDR: add the MAC address of " + nic.getName() + " to the design");
		}
	}

	private static Stream<String> differing(Pair pair, List<String> leftOut) {
		return pair.found().variables().assignments().keySet().stream()
				.filter(v -> leftOut.contains(v) || pair.value(v).isEmpty() || !pair.value(v).equals(pair.made().literal(v)));
	}

	private boolean isOption(String variable, List<Pair> pairs) {
		EffectiveInterface device = pairs.getFirst().device();
		Optional<String> value = pairs.getFirst().value(variable).filter(v -> cluster.files().isInterfaceVariable(variable, v));
		boolean spreads = device.nic().isEmpty() && pairs.size() < cluster.nodes().size() && OF_ONE_NODE.matcher(variable).matches();
		// The options of a bridged network go to its bridge, not to the VLAN below it.
		boolean misses = device.kind() == EffectiveInterface.Kind.VLAN && device.bridge().isPresent();
		return value.isPresent() && !spreads && !misses && pairs.stream().allMatch(p -> p.value(variable).equals(value));
	}

	private void option(Pair pair, String variable) {
		Option option = Insertions.put(block(pair), DesignFactory.eINSTANCE.createOption());
		option.setKey(variable);
		option.getValues().add(draft.value(variable, pair.value(variable).orElseThrow(), pair.found().name() + "_" + variable.toLowerCase(Locale.ROOT)));
	}

	private void keepRaw(Pair pair, Pair first, List<String> variables) {
		StringBuilder text = new StringBuilder();
		for (String variable : variables) {
			Assignment assignment = pair.found().variables().assignments().get(variable);
			text.append(assignment.indent().stripLeading()).append(variable).append('=').append(assignment.raw()).append('\n');
			first.value(variable).filter(v -> !v.equals(assignment.value()) && !OF_ONE_NODE.matcher(variable).matches() && !Secrets.isPassword(variable))
					.ifPresent(v -> draft.note(pair.found().file(), assignment.offset(), assignment.raw().length(), ImportNote.Kind.CONTRADICTED,
							variable + " is \"" + assignment.value() + "\" here but \"" + v + "\" on " + first.node().getName() + "; each node keeps its value"));
		}
		if (!text.isEmpty()) {
			draft.raw(pair.device().design() instanceof Nic nic ? nic : pair.node(), first.found().path(), Optional.empty(), "\n" + text);
		}
	}

	private static Block block(Pair pair) {
		return pair.device().kind() == EffectiveInterface.Kind.BRIDGE ? Parameters.section(pair.device().design(), "bridge") : pair.device().design();
	}
}
