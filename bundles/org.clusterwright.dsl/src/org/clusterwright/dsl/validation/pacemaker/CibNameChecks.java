package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.cib.AgentCatalog.Parameter;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.StatedVersions;
import org.clusterwright.model.stack.pacemaker.Trait;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.text.WordList;
import org.eclipse.xtext.validation.Check;

/**
 * Parameters, meta attributes and properties that nothing reads, because they are misspelled or in the wrong set.
 * Pacemaker accepts any name, and newer versions have more, so an unknown name alone is only a note.
 */
@ForStack(family = StackFamily.PACEMAKER)
public class CibNameChecks extends ResultChecks {
	/** Properties that Pacemaker 2.0 dropped, by its ChangeLog, and what took their place. */
	private static final Map<String, String> DROPPED = Map.of(
			"default-resource-stickiness", "Pacemaker 2 dropped it; set resource-stickiness in the resource defaults",
			"default-action-timeout", "Pacemaker 2 dropped it; set timeout in the operation defaults",
			"is-managed-default", "Pacemaker 2 dropped it; set is-managed in the resource defaults");
	private static final Set<String> FLAGS = Set.of("promotable", "notify", "interleave", "globally-unique",
			"is-managed", "maintenance", "allow-migrate", "stonith-enabled", "symmetric-cluster", "maintenance-mode",
			"startup-fencing", "start-failure-is-fatal");
	/** The shell functions that the agents share read these. */
	private static final Set<String> OF_ANY_AGENT = Set.of("trace_ra", "trace_file", "trace_dir", "OCF_CHECK_LEVEL");
	private static final Set<String> SCORES = Set.of("resource-stickiness", "migration-threshold", "priority");
	private static final Map<String, String> CHOICES = Map.of(
			"target-role", "Started Stopped Promoted Unpromoted Master Slave",
			"no-quorum-policy", "stop freeze ignore demote fence suicide", "stonith-action", "reboot off poweroff");

	@Check
	public void resourcesUseKnownNames(Cluster design) {
		for (CibResource resource : graph(design).resources()) {
			Map<String, Effective<String>> parameters = free(resource.parameters());
			Map<String, Effective<String>> meta = free(resource.meta());
			boolean untyped = resource.isPrimitive() && isUntyped(resource);
			if (parameters.isEmpty() && meta.isEmpty() && !untyped) {
				continue;
			}
			Optional<Set<String>> known = known(effective(design), resource);
			Set<String> explained = new HashSet<>();
			// A group's parameters are meant for some of its members.
			Set<String> inherited = resource.parent().map(owner -> owner.parameters().keySet()).orElse(Set.of());
			parameters.forEach((name, value) -> {
				if (!inherited.contains(name)) {
					parameter(design, resource, name, value, known).ifPresent(explained::add);
				}
			});
			KnownAgents.of(effective(design)).ownParameters(resource.agent()).values().stream()
					.filter(described -> parameters.containsKey(described.name()))
					.forEach(described -> type(resource, described, parameters.get(described.name())));
			meta.forEach(this::value);
			meta.forEach((name, value) -> meta(resource, name, value, known).ifPresent(explained::add));
			if (untyped && !hasRules(resource)) {
				required(effective(design), resource, explained);
			}
		}
	}

	/** Only a note, because agents often take more than their metadata admits. */
	private void type(CibResource resource, Parameter parameter, Effective<String> value) {
		String text = value.value();
		boolean fits = switch (parameter.type()) {
			case "integer" -> text.matches("[+-]?[0-9]+");
			case "boolean" -> CibValues.isFlag(text);
			default -> parameter.choices().isEmpty() || parameter.choices().contains(text);
		};
		if (!fits && !text.isEmpty() && !text.contains("@")) {
			at(Code.AGENT_MISUSED, Severity.INFO, value.origin(), resource.agent(), "expects "
					+ (parameter.choices().isEmpty() ? "an integer" : String.join(" or ", parameter.choices()))
					+ " for " + parameter.name());
		}
	}

	/** Returns the parameter that was meant. */
	private Optional<String> parameter(Cluster design, CibResource resource, String name, Effective<String> value,
			Optional<Set<String>> known) {
		boolean unread = known.map(names -> !names.contains(name))
				.orElse(!resource.isPrimitive() || resource.agent().matches("(?:systemd|service|lsb):.*"));
		// Older fence agents had a timeout, and Pacemaker 1 read a device's priority from its parameters.
		if (unread && AgentCatalog.metaAttributes().contains(name)
				&& (!resource.isFenceDevice() || name.contains("-"))) {
			amongParameters(StatedVersions.of(effective(design)), name, value);
			return Optional.empty();
		}
		Optional<String> meant = known.flatMap(names -> AgentCatalog.meant(name, names))
				.or(() -> resource.isFenceDevice() && name.startsWith("pcmk")
						? AgentCatalog.meant(name, AgentCatalog.fencerParameters()) : Optional.empty())
				.filter(other -> !resource.parameters().containsKey(other))
				// Fence agents take a hyphen for an underscore, but Pacemaker does not.
				.filter(other -> !resource.isFenceDevice() || other.startsWith("pcmk")
						|| !other.replace('-', '_').equals(name.replace('-', '_')));
		meant.ifPresent(other -> misspelled(value, name, "a parameter of " + resource.agent(), other));
		if (meant.isEmpty() && known.isPresent() && unread && !OF_ANY_AGENT.contains(name)
				&& !(resource.isFenceDevice() && known.get().contains(name.replace('-', '_')))) {
			at(Code.PARAMETER_UNCHECKED, key(value), name, resource.agent());
		}
		return meant;
	}

	/**
	 * Up to 1.1.12, get_meta_attributes in complex.c also reads the parameters. Later releases of 1.1 do so only below
	 * feature set 3.0.9, and their DC raises the CIB's to its own, which is higher.
	 */
	private void amongParameters(ClusterVersions versions, String name, Effective<String> value) {
		if (name.matches("interval|timeout|on-fail|start-delay")) {
			at(Code.NAME_MISPLACED, key(value), name, "it belongs to an operation, not to the parameters");
		} else if (!versions.pacemakerIsBefore("1.1.13")) {
			at(Code.NAME_MISPLACED, key(value), name, "it belongs to the meta attributes, not to the parameters"
					+ (versions.pacemakerIsBefore("2") ? ", since Pacemaker 1.1.13" : ""), VersionChecks.OF_PACEMAKER);
		}
	}

	private Optional<String> meta(CibResource resource, String name, Effective<String> value,
			Optional<Set<String>> known) {
		if (AgentCatalog.metaAttributes().contains(name) || name.equals("provides")) {
			return Optional.empty();
		}
		if (known.filter(names -> names.contains(name)).isPresent() && !resource.parameters().containsKey(name)) {
			at(Code.NAME_MISPLACED, key(value), name, "it belongs to the parameters, not to the meta attributes");
			return Optional.of(name);
		}
		metaName(name, value);
		return Optional.empty();
	}

	private void metaName(String name, Effective<String> value) {
		if (AgentCatalog.properties().contains(name) && !AgentCatalog.metaAttributes().contains(name)) {
			at(Code.NAME_MISPLACED, key(value), name, "it is a cluster property, not a meta attribute");
		} else {
			Optional.of("resource-stickiness").filter(_ -> name.equals("stickiness"))
					.or(() -> AgentCatalog.meant(name, AgentCatalog.metaAttributes()))
					.ifPresent(meant -> misspelled(value, name, "a meta attribute", meant));
		}
	}

	private void required(EffectiveCluster cluster, CibResource resource, Set<String> explained) {
		FenceWords words = fenceAgent(cluster, resource).map(FenceAgent::words)
				.orElse(cluster.catalog().fenceAgents().words());
		Set<String> present = Stream.concat(resource.parameters().keySet().stream(), explained.stream())
				.map(name -> resource.isFenceDevice() ? words.current(name) : name).collect(Collectors.toSet());
		// Pacemaker supplies the plug, which can stand for the address, and a script or key can log in.
		Stream<String> required = fenceAgent(cluster, resource).map(agent -> agent.needs().stream()
				.filter(any -> any.size() == 1).map(any -> words.current(any.getFirst()))
				.filter(name -> name.equals("devices") || words.isAddress(name) && !present.contains("port_as_ip")))
				.orElseGet(() -> Distribution.of(cluster.stack().name()).requiredParameters(resource.agent()).stream());
		// fence_sbd falls back on the devices in SBD's own configuration.
		List<String> missing = Stream.concat(required, KnownAgents.of(cluster).ownParameters(resource.agent()).values()
				.stream().filter(Parameter::required).map(Parameter::name)
				.map(name -> resource.isFenceDevice() ? words.current(name) : name)).distinct()
				.filter(name -> !present.contains(name) && !Purpose.type(resource).equals("fence_sbd")).toList();
		if (!missing.isEmpty()) {
			at(Code.AGENT_MISUSED, origin(resource.element(), "type"), resource.agent(),
					"needs the " + (isConfigured(resource.element().origin()) ? "parameter" : "option")
							+ (missing.size() > 1 ? "s " : " ") + WordList.of(missing));
		}
	}

	@Check
	public void clusterUsesKnownNames(Cluster design) {
		CibView cib = graph(design).cib();
		Stream.of("rsc_defaults", "op_defaults").forEach(set -> free(cib.settings(set)).forEach(this::metaName));
		free(cib.settings("crm_config")).forEach((name, value) -> {
			value(name, value);
			if (DROPPED.containsKey(name)) {
				if (!StatedVersions.of(effective(design)).pacemakerIsBefore("2")) {
					at(Code.NAME_MISPLACED, key(value), name, DROPPED.get(name), VersionChecks.OF_PACEMAKER);
				}
			} else if (!FencingProperties.oldName(name).equals(name)
					&& !Distribution.of(effective(design).stack().name()).has(Trait.NEW_FENCING_NAMES)
					&& StatedVersions.of(effective(design)).pacemakerIsBefore("3.0.2")) {
				String old = FencingProperties.oldName(name);
				Optional<String> inForce = Optional.ofNullable(cib.settings("crm_config").get(old))
						.map(Effective::value).or(() -> Optional.ofNullable(AgentCatalog
								.parameters(AgentCatalog.PROPERTY).get(old)).flatMap(known -> known.byDefault()));
				at(Code.NAME_MISPLACED, inForce.equals(Optional.of(value.value())) ? Severity.INFO : Severity.WARNING,
						key(value), name, "it needs Pacemaker 3.0.2; use " + old, VersionChecks.OF_PACEMAKER);
			} else if (AgentCatalog.metaAttributes().contains(name) && !AgentCatalog.properties().contains(name)) {
				at(Code.NAME_MISPLACED, key(value), name, "it belongs to the resource or operation defaults, "
						+ "not to the cluster properties");
			} else {
				AgentCatalog.meant(name, AgentCatalog.properties())
						.ifPresent(meant -> misspelled(value, name, "a cluster property", meant));
			}
		});
	}

	/** An import by an earlier release must still generate its files, so it gets a warning. */
	@Check
	public void nodesHaveTheirNamesInTheCib(Cluster design) {
		List<String> others = graph(design).cib().section("nodes").stream()
				.filter(node -> !node.value("type").orElse("").matches("remote|ping"))
				.flatMap(node -> node.value("uname").stream()).collect(Collectors.toCollection(ArrayList::new));
		List<EffectiveNode> absent = new ArrayList<>(effective(design).nodes());
		absent.removeIf(node -> others.removeIf(node.uname().value()::equalsIgnoreCase));
		if (!absent.isEmpty() && !others.isEmpty()) {
			at(Code.NODES_UNPAIRED, CibStatements.addsDefaults(design) ? Severity.WARNING : Severity.ERROR,
					absent.getFirst().name().origin(), WordList.of(others),
					WordList.of(absent.stream().map(node -> node.uname().value()).toList()));
		} else if (!others.isEmpty() && !effective(design).nodes().isEmpty()) {
			for (ConfigElement node : graph(design).cib().section("nodes")) {
				node.value("uname").filter(others::contains)
						.ifPresent(name -> at(Code.NODE_NOT_MEMBER, origin(node, "uname"), name));
			}
		}
	}

	private void value(String name, Effective<String> value) {
		String text = value.value();
		if (text.isEmpty() || text.matches("#?default")) {
			return;
		}
		String known = FencingProperties.oldName(name);
		if (FLAGS.contains(known) && !CibValues.isFlag(text)) {
			at(Code.VALUE_IGNORED, value.origin(), name, text, "true or false");
		} else if (SCORES.contains(name) && !text.matches("(?i)[+-]?(?:[0-9].*|INFINITY)")) {
			at(Code.VALUE_IGNORED, value.origin(), name, text, "a number or INFINITY");
		} else if (CHOICES.containsKey(known)
				&& Stream.of(CHOICES.get(known).split(" ")).noneMatch(text::equalsIgnoreCase)) {
			at(Code.VALUE_IGNORED, value.origin(), name, text, "one of " + CHOICES.get(known).replace(" ", ", "));
		}
	}

	private void misspelled(Effective<String> value, String name, String kind, String meant) {
		at(Code.NAME_MISSPELLED, key(value), Arg.of("name", name), kind, meant, FixArg.of("meant", List.of(meant)));
	}

	private static Optional<Set<String>> known(EffectiveCluster cluster, CibResource resource) {
		KnownAgents agents = KnownAgents.of(cluster);
		Optional<Set<String>> own = fenceAgent(cluster, resource).map(agent -> Stream
				.concat(agent.parameters().keySet().stream(), agents.ownParameters(resource.agent()).keySet().stream())
				.collect(Collectors.toSet()))
				.or(() -> agents.agent(resource.agent()).map(AgentCatalog.Agent::parameters));
		return !resource.isFenceDevice() ? own : own.map(names -> Stream
				.concat(names.stream(), AgentCatalog.fencerParameters().stream()).collect(Collectors.toSet()));
	}

	private static Optional<FenceAgent> fenceAgent(EffectiveCluster cluster, CibResource resource) {
		return resource.isFenceDevice() ? cluster.catalog().fenceAgents().of(Purpose.type(resource)) : Optional.empty();
	}

	/** The values whose names the author chose. The catalog has checked the others. */
	private static Map<String, Effective<String>> free(Map<String, Effective<String>> values) {
		Map<String, Effective<String>> free = new LinkedHashMap<>(values);
		free.values().removeIf(value -> !isConfigured(value.origin()) && !(value.origin().element() instanceof Option));
		return free;
	}

	/** Whether the design names the agent itself, so that no resource type has asked for its parameters. */
	static boolean isUntyped(CibResource primitive) {
		Origin agent = origin(primitive.element(), "type");
		return isConfigured(agent) || agent.element() instanceof Setting setting && "type".equals(setting.getKey());
	}

	private static boolean hasRules(CibResource resource) {
		return resource.element().children("instance_attributes").stream()
				.anyMatch(set -> set.child("rule").isPresent()) || resource.element().value("template").isPresent()
				|| resource.parent().filter(CibNameChecks::hasRules).isPresent();
	}

	private static Origin key(Effective<String> value) {
		return new Origin.Set(value.origin().element(), Literals.CONFIG_ENTRY__KEY);
	}
}
