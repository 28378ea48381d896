package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.cib.UsualIds;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * An attribute of a primitive's operation. Setting it adds the operation if the primitive lacks it.
 *
 * @param index counts the operations of this action from 0
 */
public record OperationSlot(String action, int index, String name) implements CibSlot {
	/** A primitive's own operations, and those of its template that they do not replace. */
	public static List<ConfigElement> all(ResourceGraph graph, ConfigElement owner) {
		List<ConfigElement> own = owner.child("operations").map(list -> graph.referred(list).children("op"))
				.orElse(List.of());
		Stream<ConfigElement> inherited = owner.value("template").stream().flatMap(id -> graph.cib()
				.section("resources").stream().filter(other -> other.tag().equals("template") && other.id().equals(id)))
				.flatMap(template -> template.all().filter(part -> part.tag().equals("op")));
		return Stream.concat(own.stream(), inherited.filter(op -> own.stream().noneMatch(o -> key(o).equals(key(op)))))
				.toList();
	}

	/** Pacemaker replaces all of a template's operations that have the same key. */
	private static String key(ConfigElement operation) {
		return action(operation) + " "
				+ operation.value("role").filter(role -> !role.matches("Started|Slave|Unpromoted")).orElse("");
	}

	public static String action(ConfigElement operation) {
		return operation.value("name").orElse("");
	}

	public Optional<ConfigElement> find(ResourceGraph graph, ConfigElement owner) {
		return all(graph, owner).stream().filter(op -> action(op).equals(action)).skip(index).findFirst();
	}

	@Override
	public Optional<Effective<String>> value(ResourceGraph graph, ConfigElement owner) {
		ConfigElement operation = find(graph, owner).orElseGet(() -> blank(owner));
		String agent = graph.resource(owner.id()).map(CibResource::agent).orElseGet(() -> CibView.agent(owner));
		return Optional.ofNullable(operation.attributes().get(name))
				.or(() -> Optional.ofNullable(graph.values(operation, "meta_attributes").get(name)))
				.or(() -> Optional.ofNullable(graph.operationDefaults(agent, operation).get(name)));
	}

	@Override
	public void set(ResourceGraph graph, ConfigElement owner, String value) {
		ConfigElement operation = own(graph, owner);
		if (name.equals("interval")) {
			requireFree(graph, owner, operation, value);
		}
		if (name.matches("interval|role") && operation.children().isEmpty()
				&& UsualIds.in(style(owner), graph.cib().root()).contains(operation)) {
			// The usual ID is made from these. It follows, as it does when the text is edited.
			operation.set("id", "");
		}
		if (value.isEmpty()) {
			operation.attributes().remove(name);
			new CibSlot.Pair("meta_attributes", name).set(graph, operation, "");
		} else {
			operation.set(name, value);
		}
	}

	/** Adds another operation of this action, whatever the index. */
	void add(ResourceGraph graph, ConfigElement owner, Map<String, String> attributes) {
		ConfigElement operation = blank(owner);
		attributes.forEach((key, value) -> {
			if (key.equals(StatedElements.CHECK_LEVEL)) {
				operation.add("instance_attributes", owner.origin()).set("id", "").add("nvpair", owner.origin())
						.set("id", "").set("name", key).set("value", value);
			} else {
				operation.set(key, value);
			}
		});
		requireFree(graph, owner, operation, operation.value("interval").orElseThrow());
		adopt(graph, owner, operation);
		insert(owner, operation);
	}

	void remove(ResourceGraph graph, ConfigElement owner) {
		ConfigElement list = list(owner);
		if (find(graph, owner).filter(list.children()::remove).isEmpty()) {
			throw new RefusedEdit("This operation comes from the template. Remove it there.");
		}
		if (list.children().isEmpty() && list.attributes().isEmpty()) {
			owner.children().remove(list);
		}
	}

	private void requireFree(ResourceGraph graph, ConfigElement owner, ConfigElement operation, String interval) {
		long seconds = SuggestedOperations.seconds(interval);
		if (interval.isEmpty()) {
			throw new RefusedEdit("An interval is required. To do without the operation, remove it.");
		}
		if (all(graph, owner).stream().filter(other -> other != operation && action(other).equals(action))
				.map(other -> other.value("interval").orElse("0")).anyMatch(other -> other.equals(interval)
						|| seconds >= 0 && SuggestedOperations.seconds(other) == seconds)) {
			throw new RefusedEdit("Another " + action + " operation has this interval. Choose a different one.");
		}
	}

	private ConfigElement own(ResourceGraph graph, ConfigElement owner) {
		return find(graph, owner).map(found -> adopt(graph, owner, found))
				.orElseGet(() -> insert(owner, blank(owner)));
	}

	/** Copies the template's operations that this one would replace. Returns its own copy, if it is one of them. */
	private static ConfigElement adopt(ResourceGraph graph, ConfigElement owner, ConfigElement operation) {
		ConfigElement result = operation;
		for (ConfigElement other : all(graph, owner)) {
			if (key(other).equals(key(operation)) && !list(owner).children().contains(other)) {
				ConfigElement copy = insert(owner, copy(other));
				result = other == operation ? copy : result;
			}
		}
		return result;
	}

	private static ConfigElement copy(ConfigElement element) {
		ConfigElement copy = new ConfigElement(element.tag(), element.origin());
		element.attributes().forEach((key, value) -> copy.set(key, key.equals("id") ? "" : value.value()));
		element.children().forEach(child -> copy.children().add(copy(child)));
		return copy;
	}

	/** A sorted list stays sorted, which {@code op defaults} needs. */
	private static ConfigElement insert(ConfigElement owner, ConfigElement operation) {
		List<ConfigElement> list = list(owner).children();
		int at = list.size();
		while (at > 0 && action(list.get(at - 1)).compareTo(action(operation)) > 0) {
			at--;
		}
		list.add(at, operation);
		return operation;
	}

	private static ConfigElement list(ConfigElement owner) {
		ConfigElement list = owner.child("operations").orElseGet(() -> owner.add("operations", owner.origin()));
		list.value("id-ref").ifPresent(id -> {
			throw new RefusedEdit("These operations are shared. Change them in the resource that defines " + id + ".");
		});
		return list;
	}

	private ConfigElement blank(ConfigElement owner) {
		return new ConfigElement("op", owner.origin()).set("id", "").set("name", action).set("interval",
				action.equals("monitor") ? "60s" : style(owner) == CibStyle.CRM ? "0" : "0s");
	}

	private static CibStyle style(ConfigElement owner) {
		return CibStyle.of((Cluster) EcoreUtil.getRootContainer(owner.origin().element()));
	}
}
