package org.clusterwright.model.constraints;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.text.CibValues;

/**
 * A primitive, group, clone or bundle, with what it takes from its template, its parents and the defaults. Sets of
 * values under a rule are left out, unless the rule only asks for the type of the resource.
 */
public final class CibResource {
	private final ConfigElement element;
	private final Optional<CibResource> parent;
	private final List<CibResource> children = new ArrayList<>();
	private final String agent;
	private final Map<String, Effective<String>> parameters;
	private final Map<String, Effective<String>> meta;

	CibResource(ConfigElement element, Optional<CibResource> parent, String agent,
			Map<String, Effective<String>> parameters, Map<String, Effective<String>> meta) {
		this.element = element;
		this.parent = parent;
		this.agent = agent;
		this.parameters = Collections.unmodifiableMap(parameters);
		this.meta = Collections.unmodifiableMap(meta);
		}

	void add(CibResource child) {
		children.add(child);
	}

	/** Whether Pacemaker reads a text as true. */
	public static boolean isTrue(String value) {
		return CibValues.isTrue(value);
	}

	public ConfigElement element() {
		return element;
	}

	public String id() {
		return element.id();
	}

	public Optional<CibResource> parent() {
		return parent;
	}

	public List<CibResource> children() {
		return Collections.unmodifiableList(children);
	}

	/** The outermost resource that holds this one, or this one. */
	public CibResource top() {
		return parent.map(CibResource::top).orElse(this);
	}

	/** This resource and all inside it. */
	public Stream<CibResource> all() {
		return Stream.concat(Stream.of(this), children.stream().flatMap(CibResource::all));
	}

	/** In the order in which they start. */
	public List<CibResource> primitives() {
		return all().filter(CibResource::isPrimitive).toList();
	}

	/** Whether its target-role, or one that it inherits, is Stopped. */
	public boolean isDisabled() {
		return meta("target-role").filter("Stopped"::equalsIgnoreCase).isPresent();
	}

	public boolean isPrimitive() {
		return element.tag().equals("primitive");
	}

	public boolean isGroup() {
		return element.tag().equals("group");
	}

	/** Also true for Pacemaker 1's {@code master}. */
	public boolean isClone() {
		return element.tag().equals("clone") || element.tag().equals("master");
	}

	public boolean isBundle() {
		return element.tag().equals("bundle");
	}

	/** Whether it is a clone or a bundle. */
	public boolean hasInstances() {
		return isClone() || isBundle();
	}

	/** Whether it is a promotable clone, or is inside one. */
	public boolean isPromotable() {
		CibResource top = top();
		return top.element.tag().equals("master")
				|| top.isClone() && top.meta("promotable").filter(CibResource::isTrue).isPresent();
	}

	public boolean isFenceDevice() {
		return agent.startsWith("stonith:");
	}

	/** Such as {@code ocf:heartbeat:IPaddr2}; empty unless it is a primitive. */
	public String agent() {
		return agent;
	}

	public Map<String, Effective<String>> parameters() {
		return parameters;
	}

	public AgentNeeds needs() {
		return new AgentNeeds(agent(), parameters(), element().origin());
	}

	public Optional<String> parameter(String name) {
		return Optional.ofNullable(parameters.get(name)).map(Effective::value);
	}

	/** Its own meta attributes, then its parents', then the resource defaults. */
	public Map<String, Effective<String>> meta() {
		return meta;
	}

	public Optional<String> meta(String name) {
		return Optional.ofNullable(meta.get(name)).map(Effective::value);
	}

	@Override
	public String toString() {
		return id();
	}
}
