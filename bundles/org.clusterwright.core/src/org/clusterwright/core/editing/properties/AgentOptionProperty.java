package org.clusterwright.core.editing.properties;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.facts.AgentFacts;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.cib.AgentCatalog.Parameter;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.TypedText;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** A parameter of the agent that a service starts by its name. The text has it as an {@code option}. */
record AgentOptionProperty(String agent, Parameter parameter, Set<Code> codes) implements Property {
	static Stream<ParameterRow> rows(EffectiveCluster cluster, Block resource) {
		String agent = Settings.text(resource, "type").map(Effective::value).orElse("");
		Map<String, Parameter> all = new LinkedHashMap<>();
		AgentFacts.parameters(cluster, agent).forEach(parameter -> all.put(parameter.name(), parameter));
		List<String> written = Statements.all(resource, Option.class).stream().map(Option::getKey).toList();
		written.forEach(name -> all.computeIfAbsent(name, Parameter::unknown));
		return all.values().stream().map(one -> new ParameterRow("option", one.name(), new AgentOptionProperty(agent,
				one, one.required() && !written.contains(one.name()) ? Set.of(Code.AGENT_MISUSED) : Set.of()),
				one.required()));
	}

	/** The options that a fence device has. */
	static Stream<ParameterRow> rows(FenceDevice device) {
		return Statements.all(device, Option.class).stream().map(Option::getKey).filter(Objects::nonNull)
				.map(key -> new ParameterRow("", key, new AgentOptionProperty("stonith:" + device.getAgent(),
						Parameter.unknown(key), Set.of()), true));
	}

	private Optional<Option> option(EObject owner) {
		return Statements.all((Block) owner, Option.class).stream()
				.filter(option -> parameter.name().equals(option.getKey())).findFirst();
	}

	@Override
	public Optional<String> written(EObject owner) {
		return option(owner).map(option -> String.join(",", option.getValues().stream().map(TypedText::of).toList()));
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		return written(owner)
				.map(text -> Effective.set(text, option(owner).orElseThrow(), DesignPackage.Literals.OPTION__VALUES))
				.or(() -> parameter.byDefault().map(text -> Effective.byDefault(text, owner, agent)));
	}

	@Override
	public void write(EObject owner, String text) {
		Parameters.option((Block) owner, parameter.name(), List.of(CibResourceEdits.value(parameter.name(), text)));
	}

	@Override
	public void erase(EObject owner) {
		option(owner).ifPresent(EcoreUtil::remove);
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return CibProperty.complaint(parameter, text);
	}

	@Override
	public List<Region> regions(EObject owner) {
		return option(owner).flatMap(Regions::of).stream().toList();
	}

	@Override
	public String help(EObject owner) {
		return AgentFacts.help(KnownAgents.of(owner), agent, parameter);
	}
}
