package org.clusterwright.core.editing.forms;

import static org.clusterwright.core.editing.forms.FormEdit.around;
import static org.clusterwright.core.editing.forms.FormEdit.idOf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.facts.AgentFacts;
import org.clusterwright.core.editing.forms.FormEdit.Dialog;
import org.clusterwright.core.editing.properties.CibRows;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The edits that add and arrange resources in Pacemaker's words. */
final class StatedResourceEdits {
	private static final String NAME = "Name";
	private static final String GROUP = "In group";

	private StatedResourceEdits() {
	}

	static FormEdit addition() {
		return FormEdit.of(idOf(Literals.RESOURCE_STATEMENT), "Resource", Dialog.VALUES, StatedResourceEdits::add)
				.choosing(design -> {
					Map<String, String> agents = AgentFacts.described(KnownAgents.of(design));
					agents.put(CibResourceEdits.BUNDLE, "Podman containers that can hold a resource");
					return agents;
				});
	}

	static List<FormEdit> changes() {
		return List.of(of("add-value", "Value", _ -> true, StatedResourceEdits::addValue),
				of("add-op", "Operation", resource -> resource.getKind().matches("primitive|template|remote"),
						StatedResourceEdits::addOperation),
				of("group", "Group", CibResourceEdits::canGroup, StatedResourceEdits::group),
				of("clone", "Clone", CibResourceEdits::canClone, StatedResourceEdits::wrapInClone));
	}

	private static FormEdit of(String id, String title, Predicate<ResourceStatement> applies,
			BiConsumer<ResourceStatement, Entries> change) {
		return FormEdit.of(id, title, Dialog.VALUES, (_, row, entries) -> {
			change.accept(around(row, ResourceStatement.class), entries);
			return row.orElseThrow();
		}).when((_, row) -> row.orElse(null) instanceof ResourceStatement stated && applies.test(stated));
	}

	private static EObject add(Cluster design, Optional<EObject> row, Entries entries) {
		boolean isBundle = entries.type().equals(CibResourceEdits.BUNDLE);
		String agent = isBundle ? entries.type() : AgentFacts.fullName(entries.type());
		entries.explain(agent);
		String name = entries.text(NAME, unused(design,
				agent.replaceFirst(".*:(?=.)", "").replaceAll("[^\\w.-]", "").toLowerCase(Locale.ROOT)), "");
		String unit = agent.endsWith(":") ? entries.text("Unit", "", "") : "";
		Map<String, String> values = new LinkedHashMap<>();
		(isBundle ? Map.of("image", "") : AgentFacts.required(KnownAgents.of(design), agent)).forEach(
				(key, help) -> values.put(key, entries.text(key, Secrets.isPassword(key) ? "secret " + name : "",
				help)));
		Stacks.catalog(design).resourceAgents().packagedPaths(agent)
				.forEach((key, path) -> values.put(key, entries.optional(key, path, "The agent's default")));
		values.values().removeIf(String::isEmpty);
		List<String> groups = new ArrayList<>(CibResourceEdits.parents(design));
		groups.addFirst("");
		if (row.orElse(null) instanceof Named selected && groups.remove(selected.getName())) {
			groups.addFirst(selected.getName());
		}
		String group = isBundle ? "" : entries.choice(GROUP, groups);
		entries.complete();
		return CibResourceEdits.add(design, group, name, agent + unit, values);
	}

	private static void group(ResourceStatement resource, Entries entries) {
		entries.explain("Choose a group for " + resource.getName() + ", or type the name of a new one.");
		String group = entries.text(GROUP, Stream.concat(Stream.of(unused(resource, resource.getName() + "-group")),
				CibResourceEdits.parents((Cluster) EcoreUtil.getRootContainer(resource)).stream()).toList());
		entries.complete();
		CibResourceEdits.group(resource, group);
	}

	private static void wrapInClone(ResourceStatement resource, Entries entries) {
		entries.explain("Runs " + resource.getName() + " on several nodes. A promotable clone also promotes one copy.");
		String name = entries.text(NAME, unused(resource, resource.getName() + "-clone"), "");
		String kind = entries.choice("Type", List.of("clone", "promotable"));
		entries.complete();
		CibResourceEdits.wrap(resource, kind, name);
	}

	private static void addValue(ResourceStatement resource, Entries entries) {
		entries.explain("Sets a parameter or attribute of " + resource.getName() + " that the table does not list.");
		String name = entries.text(NAME, "", "");
		String value = entries.text("Value", "", "");
		String set = entries.choice("Type", CibRows.SETS);
		entries.complete();
		CibRows.addPair(resource, set, name, value);
	}

	private static void addOperation(ResourceStatement resource, Entries entries) {
		entries.explain("Adds an operation to " + resource.getName()
				+ ". Without an interval, a monitor runs every 60s.");
		String action = entries.text("Action", List.of("monitor", "start", "stop", "promote", "demote", "notify",
				"reload", "migrate_to", "migrate_from"));
		Map<String, String> values = new LinkedHashMap<>();
		Stream.of("interval", "timeout").forEach(key -> values.put(key, entries.optional(key, "", "")));
		values.put("role", entries.choice("role", List.of("", "Promoted", "Unpromoted", "Stopped")));
		values.values().removeIf(String::isEmpty);
		entries.complete();
		CibRows.addOperation(resource, action, values);
	}

	private static String unused(EObject anywhere, String name) {
		return NextFree.unused(anywhere, Literals.RESOURCE_STATEMENT, name);
	}
}
