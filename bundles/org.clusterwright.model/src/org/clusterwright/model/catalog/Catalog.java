package org.clusterwright.model.catalog;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;

/**
 * What designs for a stack can say: the parameters that each block knows, one list of the type of block, or of the section, and the agents with parameters of their own. Rules, proposals,
 * hovers and the effective values read it; a parameter is added in its theme's class and nowhere else.
 */
public final class Catalog {
	private static final Map<EClass, String> KIND_NAMES = new ConcurrentHashMap<>();

	private final Map<String, Map<String, SettingSpec>> blocks;
	private final List<String> sections;
	private final FenceAgents fenceAgents;
	private final Map<String, Map<String, SettingSpec>> fenceParameters = new ConcurrentHashMap<>();
	private final ResourceAgents resourceAgents;
	private final MountOptions mountOptions;
	private final RetiredWords retired;

	/** {@code sections} are the kinds of block, of those in {@code themes}, that are a word and braces. */
	public Catalog(Stream<Map<String, List<SettingSpec>>> themes, List<String> sections, FenceAgents fenceAgents, ResourceAgents resourceAgents, MountOptions mountOptions,
			RetiredWords retired) {
		this.retired = retired;
		this.blocks = gather(themes);
		blocks.forEach((block, specs) -> specs.keySet().removeIf(key -> retired.advice(block, key).isPresent()));
		this.sections = List.copyOf(sections);
		this.fenceAgents = fenceAgents;
		this.resourceAgents = resourceAgents;
		this.mountOptions = mountOptions;
	}

	/** Advice for a parameter that an older stack has and this one lacks; the key {@code *} asks about a whole section. */
	public Optional<String> retired(String blockName, String key) {
		return retired.advice(blockName, key);
	}

	public FenceAgents fenceAgents() {
		return fenceAgents;
	}

	public ResourceAgents resourceAgents() {
		return resourceAgents;
	}

	public MountOptions mountOptions() {
		return mountOptions;
	}

	/**
	 * The name of a kind of block: the model's class in lower case ({@code network}, {@code drbdresource}), for sections the section's name
	 * behind that of its owner where the owner is not the cluster ({@code totem}, {@code network.bridge}, {@code drbd.net}; the sections of a
	 * DRBD resource are those of drbd).
	 */
	public static String blockName(Block block) {
		if (block instanceof Section section) {
			return sectionName(block.eContainer(), String.valueOf(section.getName()));
		}
		return switch (block) {
			case ServiceResource r -> "resource." + r.getType();
			case ResourceDefinition d -> "resource." + d.getType();
			default -> KIND_NAMES.computeIfAbsent(block.eClass(), type -> type.getName().toLowerCase(java.util.Locale.ROOT));
		};
	}

	/** The name of the kind of block that a section of an owner is, also of one that is not written. */
	public static String sectionName(EObject owner, String section) {
		return switch (owner) {
			case Cluster c -> section;
			case Drbd d -> "drbd." + section;
			case DrbdResource r -> "drbd." + section;
			case Network n -> "network." + section;
			case null -> section;
			case EObject other -> other.eClass().getName().toLowerCase(java.util.Locale.ROOT) + "." + section;
		};
	}

	/** Whether the block's parameters are listed here at all; a fence device's, say, come from its agent's metadata. */
	public boolean knows(Block block) {
		return switch (block) {
			case ServiceResource r -> resourceAgents.of(r.getType()).isPresent();
			case ResourceDefinition d -> resourceAgents.of(d.getType()).isPresent();
			default -> Silences.isSection(block) || AgentSection.isSection(block) || blocks.containsKey(blockName(block));
		};
	}

	public Optional<SettingSpec> spec(Block block, String key) {
		return AgentSection.isSection(block) ? AgentSection.spec(key) : Optional.ofNullable(parameters(block).get(key));
	}

	/** The parameter of a kind of block by the kind's name: {@code totem}, {@code service}. */
	public Optional<SettingSpec> spec(String blockName, String key) {
		return Optional.ofNullable(blocks.getOrDefault(blockName, Map.of()).get(key));
	}

	/** The number that a parameter is where it is not written. */
	public long defaultNumber(String blockName, String key) {
		return Counts.parse(spec(blockName, key).flatMap(SettingSpec::defaultText).orElseThrow());
	}

	/** The names of all kinds of block that have parameters of their own, sorted. */
	public List<String> blocks() {
		return blocks.keySet().stream().sorted().toList();
	}

	/** All parameters of a kind of block. */
	public Collection<SettingSpec> named(String block) {
		return blocks.getOrDefault(block, Map.of()).values();
	}

	public Collection<SettingSpec> specs(Block block) {
		return parameters(block).values();
	}

	private Map<String, SettingSpec> parameters(Block block) {
		return switch (block) {
			case ServiceResource r -> resourceAgents.of(r.getType()).map(ResourceAgents.ResourceAgent::parameters).orElse(Map.of());
			case ResourceDefinition d -> resourceAgents.of(d.getType()).map(ResourceAgents.ResourceAgent::parameters).orElse(Map.of());
			case FenceDevice d -> d.getAgent() == null ? Map.of() : fenceAgents.of(d.getAgent())
					.map(agent -> fenceParameters.computeIfAbsent(agent.name(), name -> parameters(agent))).orElse(Map.of());
			default -> Silences.isSection(block) ? Silences.parameters() : blocks.getOrDefault(blockName(block), Map.of());
		};
	}

	/** The sections that may stand in a block, by the names of their kinds: "" for the cluster's own, "drbd.", "network.". */
	public List<String> sections(String prefix) {
		return sections.stream().filter(k -> k.startsWith(prefix)).map(k -> k.substring(prefix.length())).filter(k -> !k.contains(".")).toList();
	}

	/** What the stack's agent knows. */
	private static Map<String, SettingSpec> parameters(FenceAgent agent) {
		Map<String, SettingSpec> specs = new LinkedHashMap<>();
		for (FenceAgent.Parameter p : agent.supportedParameters()) {
			String doc = FenceParameterHelp.of(p.name()).orElse("See " + agent.name() + "(8)") + (p.required() ? ". Required" : "");
			specs.put(p.name(), new SettingSpec(p.name(), p.type(), false, p.defaultText(), doc, agent.name() + "(8), metadata"));
		}
		return Collections.unmodifiableMap(specs);
	}

	private static Map<String, Map<String, SettingSpec>> gather(Stream<Map<String, List<SettingSpec>>> themes) {
		Map<String, Map<String, SettingSpec>> all = new LinkedHashMap<>();
		themes.forEach(theme -> theme.forEach((block, specs) -> specs.forEach(s -> all.computeIfAbsent(block, k -> new LinkedHashMap<>()).put(s.key(), s))));
		return all;
	}
}
