package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import org.clusterwright.core.edits.CibResourceEdits;
import org.clusterwright.core.facts.AgentFacts;
import org.clusterwright.core.properties.CibRows;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.eclipse.osgi.util.NLS;

/** The dialogs that add and arrange resources in Pacemaker's words. */
record ResourceDialogs(ElementTree tree) {
	/** No agent has a parameter of these names. */
	private static final String NAME = "#name";
	private static final String PARENT = "#parent";

	void add() {
		Map<String, String> agents = AgentFacts.described(KnownAgents.of(design()));
		agents.put(CibResourceEdits.BUNDLE, FormMessages.resources_bundle);
		TypeDialog.askOrType(tree.control().getShell(), FormMessages.resources_agentTitle, agents).ifPresent(this::add);
	}

	private void add(String chosen) {
		boolean isBundle = chosen.equals(CibResourceEdits.BUNDLE);
		String agent = isBundle ? chosen : AgentFacts.fullName(chosen);
		String name = free(agent.replaceFirst(".*:(?=.)", "").replaceAll("[^\\w.-]", "").toLowerCase(Locale.ROOT));
		ValuesDialog dialog = new ValuesDialog(tree, FormMessages.resources_addTitle, agent)
				.text(NAME, FormMessages.forms_name, name, "");
		if (agent.endsWith(":")) {
			dialog.text("unit", FormMessages.services_unit, "", "");
		}
		(isBundle ? Map.of("image", "") : AgentFacts.required(KnownAgents.of(design()), agent))
				.forEach((key, help) -> dialog.text(key, key, Secrets.isPassword(key) ? "secret " + name : "", help));
		if (!isBundle) {
			dialog.choice(PARENT, FormMessages.resources_parent, parents(), true).optional();
		}
		dialog.run((design, values) -> CibResourceEdits.add(design, Objects.toString(values.remove(PARENT), ""),
				values.remove(NAME), agent.endsWith(":") ? agent + values.remove("unit") : agent, values));
	}

	void group() {
		run(dialog(FormMessages.resources_group, FormMessages.resources_groupAsk).choice(NAME,
				FormMessages.resources_parent, parentsAfter(free(selected() + "-group")), false),
				(resource, values) -> CibResourceEdits.group(resource, values.get(NAME)));
	}

	void wrapInClone() {
		run(dialog(FormMessages.resources_clone, FormMessages.resources_cloneAsk)
				.text(NAME, FormMessages.forms_name, free(selected() + "-clone"), "")
				.choice("kind", FormMessages.services_type, List.of("clone", "promotable"), true),
				(resource, values) -> CibResourceEdits.wrap(resource, values.get("kind"), values.get(NAME)));
	}

	void addValue() {
		run(dialog(FormMessages.resources_addValue, FormMessages.resources_addValueAsk)
				.text(NAME, FormMessages.forms_name, "", "").text("value", FormMessages.forms_columnValue, "", "")
				.choice("set", FormMessages.services_type, CibRows.SETS, true), (resource, values) -> CibRows
						.addPair(resource, values.get("set"), values.get(NAME), values.get("value")));
	}

	void addOperation() {
		run(dialog(FormMessages.resources_addOperation, FormMessages.resources_addOperationAsk)
				.choice(NAME, FormMessages.resources_action, List.of("monitor", "start", "stop", "promote", "demote",
						"notify", "reload", "migrate_to", "migrate_from"), false)
				.text("interval", "interval", "", "").optional().text("timeout", "timeout", "", "").optional()
				.choice("role", "role", List.of("", "Promoted", "Unpromoted", "Stopped"), true).optional(),
				(resource, values) -> CibRows.addOperation(resource, values.remove(NAME), values));
	}

	private ValuesDialog dialog(String button, String message) {
		return new ValuesDialog(tree, button, NLS.bind(message, selected()));
	}

	private void run(ValuesDialog dialog, BiConsumer<ResourceStatement, Map<String, String>> change) {
		String name = selected();
		dialog.run((design, values) -> {
			ResourceStatement resource = CibResourceEdits.find(design, name)
					.orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone));
			change.accept(resource, values);
			return resource;
		});
	}

	/** The name of the selected resource, or empty. */
	String selected() {
		return tree.selectedElement().filter(row -> row instanceof ResourceStatement || row instanceof Service)
				.map(row -> ((Named) row).getName()).orElse("");
	}

	/** The selected group is first. */
	private List<String> parents() {
		List<String> all = parentsAfter("");
		return Stream.concat(Stream.of(selected()).filter(all::contains), all.stream()).distinct().toList();
	}

	private List<String> parentsAfter(String first) {
		return Stream.concat(Stream.of(first), CibResourceEdits.parents(design()).stream()).toList();
	}

	private String free(String name) {
		Set<String> taken = NextFree.names(design(), DesignPackage.Literals.RESOURCE_STATEMENT);
		return taken.contains(name) ? NextFree.name(name, taken) : name;
	}

	private Cluster design() {
		return tree.page().state().orElseThrow().cluster();
	}
}
