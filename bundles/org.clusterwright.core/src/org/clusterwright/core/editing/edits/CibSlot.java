package org.clusterwright.core.editing.edits;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.Effective;

/** The place of one value in a resource of the CIB, or in a section such as {@code rsc_defaults}. */
public interface CibSlot {
	/** The value in force, wherever in the CIB it is set. */
	Optional<Effective<String>> value(ResourceGraph graph, ConfigElement owner);

	/** An empty value removes the owner's own. The graph is that of the tree before the change. */
	void set(ResourceGraph graph, ConfigElement owner, String value);

	/** A pair in the sets with this tag. */
	record Pair(String tag, String name) implements CibSlot {
		/** All pairs in force, including the inherited ones. */
		public static Map<String, Effective<String>> all(ResourceGraph graph, ConfigElement owner, String tag) {
			return graph.resource(owner.id()).filter(_ -> !tag.equals("utilization"))
					.map(resource -> tag.equals("meta_attributes") ? resource.meta() : resource.parameters())
					.orElseGet(() -> graph.values(owner, tag));
		}

		@Override
		public Optional<Effective<String>> value(ResourceGraph graph, ConfigElement owner) {
			return Optional.ofNullable(all(graph, owner, tag).get(name));
		}

		@Override
		public void set(ResourceGraph graph, ConfigElement owner, String value) {
			List<ConfigElement> sets = owner.children(tag).stream().filter(set -> set.child("rule").isEmpty()).toList();
			Predicate<ConfigElement> named = pair -> pair.value("name").or(() -> graph.referred(pair).value("name"))
					.equals(Optional.of(name));
			if (value.isEmpty()) {
				for (ConfigElement set : sets) {
					if (set.children().stream().filter(named).anyMatch(pair -> isShared(graph, pair))) {
						throw new RefusedEdit("Another resource refers to " + name + ". Change that one first.");
					}
					if (set.children().removeIf(named) && set.children().isEmpty() && set.value("score").isEmpty()
							&& !isShared(graph, set)) {
						owner.children().remove(set);
					}
				}
				return;
			}
			Effective<String> now = graph.values(owner, tag).get(name);
			ConfigElement pair = sets.stream().flatMap(set -> set.children().stream()).filter(named)
					.min(Comparator.comparing(one -> graph.referred(one).attributes().get("value") != now))
					.orElseGet(() -> StatedElements.plainSet(owner, tag)
							.orElseGet(() -> owner.add(tag, owner.origin()).set("id", ""))
							.add(Vocabulary.PAIR, owner.origin()));
			// A pair that only referred to another gets its own value, and leaves that other alone.
			pair.attributes().remove("id-ref");
			pair.set("id", pair.id()).set("name", name).set("value", value);
			if (!graph.values(owner, tag).get(name).value().equals(value)) {
				throw new RefusedEdit("A shared set of values overrides " + name + ". Change it in the source.");
			}
		}

		private static boolean isShared(ResourceGraph graph, ConfigElement element) {
			return graph.cib().root().all().anyMatch(other -> other != element && graph.referred(other) == element);
		}
	}

	/** An attribute of the resource itself, or of a part such as a bundle's second {@code storage-mapping}. */
	record Attribute(String tag, int index, String name) implements CibSlot {
		private Optional<ConfigElement> part(ConfigElement owner) {
			return owner.all().filter(part -> part.tag().equals(tag)).skip(index).findFirst();
		}

		@Override
		public Optional<Effective<String>> value(ResourceGraph graph, ConfigElement owner) {
			return part(owner).map(part -> part.attributes().get(name));
		}

		@Override
		public void set(ResourceGraph graph, ConfigElement owner, String value) {
			if (value.isEmpty()) {
				part(owner).ifPresent(part -> part.attributes().remove(name));
			} else {
				part(owner).orElseGet(() -> owner.add(tag, owner.origin())).set(name, value);
			}
		}
	}

	/** A primitive's class, provider and type. Its operations stay as they are. */
	record Agent() implements CibSlot {
		@Override
		public Optional<Effective<String>> value(ResourceGraph graph, ConfigElement owner) {
			return Optional.ofNullable(owner.attributes().get("type")).map(type -> type.map(_ -> CibView.agent(owner)))
					.or(() -> Optional.ofNullable(owner.attributes().get("template")).map(id -> id.map("@"::concat)));
		}

		@Override
		public void set(ResourceGraph graph, ConfigElement owner, String value) {
			if (value.isEmpty()) {
				throw new RefusedEdit("An agent is required.");
			}
			List.of("class", "provider", "type", "template").forEach(owner.attributes()::remove);
			StatedElements.agent(owner, new Effective<>(value, owner.origin()));
		}
	}
}
