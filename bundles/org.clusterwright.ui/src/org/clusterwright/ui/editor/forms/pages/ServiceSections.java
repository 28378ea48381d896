package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.SERVICE__DOMAIN;
import static org.clusterwright.model.design.DesignPackage.Literals.SERVICE__PATTERN;
import static org.clusterwright.model.design.DesignPackage.Literals.SERVICE__PER_NODE;
import static org.clusterwright.model.design.DesignPackage.Literals.VM_SERVICE__DOMAIN;
import static org.clusterwright.model.design.DesignPackage.Literals.VM_SERVICE__GUEST;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.edits.ServiceList;
import org.clusterwright.core.editing.facts.AgentFacts;
import org.clusterwright.core.editing.facts.ResourceOutline;
import org.clusterwright.core.editing.facts.ResourceTitles;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.NodePattern;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;

/** Services with their resources in start order, guests that the cluster runs, and stated and shared resources. */
final class ServiceSections {
	/** Parameters that services and guests have fields for. */
	private static final List<String> FIELDS = List.of("autostart", "depend", "depend-mode", "runs-with", "avoid", "recovery", "max-restarts", "restart-expire-time", "exclusive");

	private final DesignFormPage page;
	private final ElementTree tree;
	private final Outline outline;
	private FormState listed;
	private ResourceOutline resources;

	ServiceSections(Outline outline) {
		this.outline = outline;
		tree = outline.tree();
		page = tree.page();
		outline.labels(this::title);
		outline.heading(OutlineMessages.services, this::roots).section().note(OutlineMessages.servicesNote);
		menus();
		FormSection volume = outline.form(OutlineMessages.volumeTitle, row -> Optional.of(row).filter(CompoundRows::isVolume))
				.about(tree, row -> row.map(CompoundRows::namesake));
		volume.text("volume-name", FormMessages.forms_name, FormFields.NAME);
		volume.text("volume-size", FormMessages.storage_size, FormFields.SIZE);
		volume.fact("volume-storage", OutlineMessages.storage, CompoundRows::layers);
		volume.note(OutlineMessages.volumeNote);
		ResourceForm.fill(outline, FormMessages.services_resource);
		FormSection configured = outline.form(FormMessages.services_resource, row -> resources.source(row)
				.map(source -> row));
		configured.note(OutlineMessages.configured);
		configured.button("resource-source", FormMessages.resources_show, this::showSource);
		FormSection service = outline.form(FormMessages.services_service, Service.class);
		service.text("service-name", FormMessages.forms_name, FeatureProperty.name());
		service.choice("service-domain", FormMessages.services_inDomain, ReferenceProperty.of(SERVICE__DOMAIN));
		service.check("service-per-node", FormMessages.services_perNode, FeatureProperty.of(SERVICE__PER_NODE));
		service.text("service-pattern", FormMessages.services_pattern, FeatureProperty.of(SERVICE__PATTERN).derivedBy((c, o) -> pattern((Service) o)));
		service.text("service-clients", FormMessages.services_clients, SettingProperty.of("clients"));
		service.text("service-tcp-ports", FormMessages.services_tcpPorts, SettingProperty.of("tcp-ports"));
		service.text("service-udp-ports", FormMessages.services_udpPorts, SettingProperty.of("udp-ports"));
		service.text("service-packages", FormMessages.services_packages, SettingProperty.of("packages"));
		common(service, "service");
		new OptionTable(service, "service-parameters", 4, true, one -> ParameterRow.of((Block) one,
				fields("clients", "tcp-ports", "udp-ports", "packages")));
	}

	/** How the cluster runs a guest, below the guest's own fields. */
	void guests() {
		FormSection vm = outline.form(FormMessages.services_vm,
				row -> CompoundRows.parts(row).stream().filter(VmService.class::isInstance).findFirst()).about(tree, row -> row);
		vm.where(one -> CompoundRows.rowOf(one) == one).choice("vm-guest", FormMessages.services_vmGuest, ReferenceProperty.required(VM_SERVICE__GUEST));
		vm.choice("vm-domain", FormMessages.services_inDomain, ReferenceProperty.of(VM_SERVICE__DOMAIN));
		common(vm, "vm");
		vm.choice("vm-migrate", FormMessages.services_migrate, SettingProperty.of("migrate"));
		vm.text("vm-stop-timeout", FormMessages.services_stopTimeout, SettingProperty.of("stop-timeout"));
		new OptionTable(vm, "vm-parameters", 4, true, one -> ParameterRow.of((Block) one,
				fields("migrate", "stop-timeout")));
	}

	private void menus() {
		Predicate<EObject> inTree = row -> row instanceof ServiceResource && !ServiceList.lists(row);
		outline.actions()
				.move("nest", FormMessages.services_nest, row -> row.filter(inTree).isPresent(),
				row -> ServiceEdits.nest((ServiceResource) row))
				.move("unnest", FormMessages.services_unnest, row -> row.map(EObject::eContainer).filter(inTree)
				.isPresent(), row -> ServiceEdits.unnest((ServiceResource) row))
				.button("choose-agent", FormMessages.resources_agent,
				row -> row.orElse(null) instanceof ServiceResource one && "agent".equals(one.getType()),
				this::chooseAgent);
	}

	private void showSource() {
		tree.selectedElement().flatMap(resources::source).flatMap(source -> ElementsInText.place(source,
				listed.snapshot().design().text())).ifPresent(page::reveal);
	}

	private void chooseAgent() {
		TypeDialog.askOrType(tree.control().getShell(), FormMessages.resources_agentTitle, agents())
				.ifPresent(agent -> page.edit(tree.selected().orElseThrow(),
						child -> SettingProperty.of("type").write(child, agent), page::told));
	}

	private Map<String, String> agents() {
		Map<String, String> agents = AgentFacts.described(KnownAgents.of(page.state().orElseThrow().effective()));
		agents.keySet().removeIf(agent -> agent.endsWith(":"));
		return agents;
	}

	private static Set<String> fields(String... own) {
		return Stream.concat(FIELDS.stream(), Stream.of(own)).collect(Collectors.toSet());
	}

	/** What a service or a fence device generates has no row of its own. */
	private List<EObject> roots(FormState state) {
		if (state != listed) {
			listed = state;
			resources = new ResourceOutline(state.effective());
		}
		return Stream.<EObject>concat(state.cluster().getStatements().stream().filter(one -> one instanceof Service
				|| one instanceof VmService && CompoundRows.rowOf(one) == one),
				resources.roots().stream().filter(row -> resources.source(row).map(ServiceSections::isConfigured)
				.orElse(!FormArea.isFenceDevice(row)))).toList();
	}

	private static boolean isConfigured(EObject source) {
		return FormArea.of(source) == FormArea.OVERVIEW && !(source instanceof Cluster);
	}

	private static Optional<Effective<?>> pattern(Service service) {
		if (service.getPattern() != null) {
			return Optional.of(Effective.set(service.getPattern(), service, SERVICE__PATTERN));
		}
		return Optional.of(service).filter(Service::isPerNode).map(s -> Effective.derived(NodePattern.usual(s.getName()), s, "the service's name and the node's short name"));
	}

	private String title(EObject row) {
		return switch (row) {
			case ServiceResource mount when CompoundRows.isVolume(mount) -> CompoundRows.title(mount);
			case ServiceResource started -> ResourceTitles.of(listed.effective(), started);
			case ResourceStatement stated -> (stated.getAgent() == null ? stated.getKind() + " " : "")
					+ ResourceTitles.of(listed.effective(), stated);
			case ResourceDefinition shared -> ElementNames.own(shared);
			default -> "";
		};
	}

	private static void common(FormSection section, String prefix) {
		section.choice(prefix + "-autostart", FormMessages.services_autostart, SettingProperty.of("autostart"));
		section.choice(prefix + "-depend", FormMessages.services_depend, FormFields.DEPEND);
		section.choice(prefix + "-depend-mode", FormMessages.services_dependMode, SettingProperty.of("depend-mode"));
		section.choice(prefix + "-runs-with", FormMessages.services_runsWith, FormFields.RUNS_WITH);
		section.choice(prefix + "-avoid", FormMessages.services_avoid, FormFields.AVOID);
		section.choice(prefix + "-avoid-mode", FormMessages.services_avoidMode, SettingProperty.of("avoid-mode"));
		section.text(prefix + "-ping", FormMessages.services_ping, SettingProperty.of("ping"));
		section.choice(prefix + "-recovery", FormMessages.services_recovery, SettingProperty.of("recovery"));
		section.text(prefix + "-max-restarts", FormMessages.services_maxRestarts, SettingProperty.of("max-restarts"));
		section.text(prefix + "-restart-expire-time", FormMessages.services_restartExpire, SettingProperty.of("restart-expire-time"));
		section.choice(prefix + "-exclusive", FormMessages.services_exclusive, SettingProperty.of("exclusive"));
	}

	void definitions() {
		outline.heading(FormMessages.services_definitions, ResourceDefinition.class).unlessEmpty()
				.table("definitions", Additions.NAME, ElementColumn.shown(FormMessages.services_columnType, 12,
				row -> String.valueOf(((ResourceDefinition) row).getType())));
	}
}
