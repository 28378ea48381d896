package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.edits.CibSlot;
import org.clusterwright.core.editing.edits.OperationSlot;
import org.clusterwright.core.editing.facts.AgentFacts;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.agents.ParameterKind;
import org.clusterwright.model.cib.AgentCatalog.Parameter;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.edit.AddressUses;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.TypedText;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.text.CibValues;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * One value of a stated resource. It is read from the finished CIB, so it is good for one state of the design; it can
 * be written to any.
 *
 * @param scope where {@link KnownAgents} has its help
 * @param value what the CIB of that state has
 */
public record CibProperty(CibSlot slot, String scope, Parameter parameter, Optional<Effective<String>> value)
		implements Property {

	@Override
	public Optional<String> written(EObject owner) {
		return value.filter(found -> !(found.origin() instanceof Origin.Default) && isOwn(found, owner))
				.map(found -> typed(found.value()));
	}

	private static boolean isOwn(Effective<String> found, EObject owner) {
		return EcoreUtil.isAncestor(owner, found.origin().element());
	}

	static String typed(String value) {
		return TypedText.of(Parameters.text(value));
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		return value.map(found -> found.map(CibProperty::typed)).or(() -> parameter.byDefault()
				.map(text -> Effective.byDefault(text, owner, scope.contains(":") ? scope : "Pacemaker")));
	}

	@Override
	public void write(EObject owner, String text) {
		String wanted = CibResourceEdits.value(parameter.name(), text);
		BiConsumer<ResourceGraph, ConfigElement> change = (graph, element) -> slot.set(graph, element, wanted);
		if (owner instanceof FenceDevice device) {
			CibResourceEdits.change(device, change);
		} else if (owner instanceof ResourceStatement resource
				&& ParameterKind.OWN_ADDRESS.includes(parameter.name())) {
			AddressUses.followingParameters((Cluster) EcoreUtil.getRootContainer(owner), resource.getName(),
					() -> CibResourceEdits.change(resource, change));
		} else {
			CibResourceEdits.change((ResourceStatement) owner, change);
		}
	}

	@Override
	public void erase(EObject owner) {
		write(owner, "");
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return complaint(parameter, text);
	}

	static Optional<String> complaint(Parameter parameter, String text) {
		if (parameter.type().equals("time") && !parameter.name().equals("pcmk_delay_base")
				&& CibValues.millis(text.replaceFirst("^-", "")).isEmpty()) {
			return Optional.of("'" + text + "' is not a time. Type one like 90s or 2min.");
		}
		if (parameter.type().equals("score") && !text.matches("[+-]?([0-9]+|INFINITY)")) {
			return Optional.of("Type a number or INFINITY.");
		}
		return CibResourceEdits.passwordComplaint(parameter.name(), text);
	}

	@Override
	public List<Region> regions(EObject owner) {
		if (slot instanceof CibSlot.Agent) {
			return Regions.of(owner, DesignPackage.Literals.RESOURCE_STATEMENT__AGENT);
		}
		return value.filter(found -> isOwn(found, owner)).map(found -> found.origin().element())
				.filter(CibPair.class::isInstance).flatMap(Regions::of).stream().toList();
	}

	@Override
	public String help(EObject owner) {
		KnownAgents known = KnownAgents.of(owner);
		if (slot instanceof CibSlot.Agent) {
			return known.help(scope).orElse("");
		}
		String suggested = slot instanceof OperationSlot op && owner instanceof ResourceStatement resource
				? known.suggestion(AgentFacts.fullName(String.valueOf(resource.getAgent())), op.action()) : "";
		return (suggested.isEmpty() ? "" : "The agent suggests " + suggested + ". ")
				+ AgentFacts.help(known, scope, parameter);
	}

	/** Agents take more words than their metadata admits, such as force_unmount=safe. */
	@Override
	public List<String> choices(EObject owner) {
		return scope.contains(":") ? List.of() : parameter.choices();
	}

	@Override
	public Set<Code> codes() {
		return parameter.required() && value.isEmpty() ? Set.of(Code.AGENT_MISUSED) : Set.of();
	}
}
