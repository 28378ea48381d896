package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.DRBD_RESOURCE;
import static org.clusterwright.model.design.DesignPackage.Literals.RESOURCE_DEFINITION__TYPE;
import static org.clusterwright.model.design.DesignPackage.Literals.SERVICE_RESOURCE__TYPE;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.edits.ElementNames;
import org.clusterwright.core.edits.ServiceEdits;
import org.clusterwright.core.facts.AgentFacts;
import org.clusterwright.core.facts.ResourceTypes;
import org.clusterwright.core.properties.ByKindProperty;
import org.clusterwright.core.properties.FeatureProperty;
import org.clusterwright.core.properties.ParameterRow;
import org.clusterwright.core.properties.Property;
import org.clusterwright.core.properties.ReferenceProperty;
import org.clusterwright.core.properties.ResourceRows;
import org.clusterwright.core.properties.SettingProperty;
import org.clusterwright.core.properties.WordProperty;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.NodePattern;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.DiskServiceDialog;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.editor.forms.SelectionError;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;

/** Services as trees of what starts after what, guests under rgmanager, and resources that several services share. */
final class ServiceSections {
	/** Parameters that services and guests have fields for. */
	private static final List<String> FIELDS = List.of("autostart", "depend", "depend-mode", "runs-with", "avoid", "recovery", "max-restarts", "restart-expire-time", "exclusive");

	private final DesignFormPage page;
	private final ElementTree tree;
	private final FormSection service;
	private final FormSection vm;
	private final FormSection resource;
	private final FormSection parameters;
	private final Button chooseAgent;
	private FormSection definitionParameters;

	ServiceSections(DesignFormPage page, Composite list, Composite details) {
		this.page = page;
		FormSection all = page.section(list, FormMessages.services_services);
		Property name = new ByKindProperty(Map.of(DesignPackage.Literals.SERVICE, FeatureProperty.name(), DesignPackage.Literals.SERVICE_RESOURCE, FeatureProperty.name()));
		tree = ElementTree.tree(all, "services", 10, s -> roots(s.cluster()), e -> Statements.all((Block) e, ServiceResource.class),
				new ElementColumn(FormMessages.services_columnService, 24, Optional.of(name), ServiceSections::title), ElementColumn.shown(FormMessages.services_columnDomain, 14, ServiceSections::domain));
		new SelectionError(tree);
		new ElementActions(tree).add("add", FormMessages.services_addService, ServiceEdits::addService)
				.button("add-with-disk", FormMessages.services_addWithDisk, e -> true, () -> DiskServiceDialog.open(tree))
				.add("add-vm", FormMessages.services_addVm, ServiceEdits::addVm)
				.addAsking("add-child", FormMessages.services_addChild, e -> e.filter(o -> !(o instanceof VmService)).isPresent(),
						() -> askForType(FormMessages.services_addInto).map(type -> (c, parent) -> ServiceEdits
								.addOf(type, kind -> ServiceEdits.addChild(parent, kind))))
				.addAsking("add-sibling", FormMessages.services_addSibling, e -> e.filter(ServiceResource.class::isInstance).isPresent(),
						() -> askForType(FormMessages.services_addBeside).map(type -> (c, beside) -> ServiceEdits
								.addOf(type, kind -> ServiceEdits.addSibling(beside, kind)))).removable()
				.movable().move("nest", FormMessages.services_nest, e -> e.filter(ServiceResource.class::isInstance).isPresent(), e -> ServiceEdits.nest((ServiceResource) e))
				.move("unnest", FormMessages.services_unnest, e -> e.filter(o -> o.eContainer() instanceof ServiceResource).isPresent(), e -> ServiceEdits.unnest((ServiceResource) e));
		service = page.section(details, FormMessages.services_service, only(Service.class)).about(tree);
		service.text("service-name", FormMessages.forms_name, FeatureProperty.name());
		service.choice("service-domain", FormMessages.services_inDomain, ReferenceProperty.of(SERVICE__DOMAIN));
		service.check("service-per-node", FormMessages.services_perNode, FeatureProperty.of(SERVICE__PER_NODE));
		service.text("service-pattern", FormMessages.services_pattern, FeatureProperty.of(SERVICE__PATTERN).derivedBy((c, o) -> pattern((Service) o)));
		service.text("service-clients", FormMessages.services_clients, SettingProperty.of("clients"));
		service.text("service-tcp-ports", FormMessages.services_tcpPorts, SettingProperty.of("tcp-ports"));
		service.text("service-udp-ports", FormMessages.services_udpPorts, SettingProperty.of("udp-ports"));
		service.text("service-packages", FormMessages.services_packages, SettingProperty.of("packages"));
		common(service, "service");
		vm = page.section(details, FormMessages.services_vm, only(VmService.class));
		vm.choice("vm-guest", FormMessages.services_vmGuest, ReferenceProperty.required(VM_SERVICE__GUEST));
		vm.choice("vm-domain", FormMessages.services_inDomain, ReferenceProperty.of(VM_SERVICE__DOMAIN));
		common(vm, "vm");
		vm.choice("vm-migrate", FormMessages.services_migrate, SettingProperty.of("migrate"));
		vm.text("vm-stop-timeout", FormMessages.services_stopTimeout, SettingProperty.of("stop-timeout"));
		resource = page.section(details, FormMessages.services_resource, only(ServiceResource.class));
		resource.choice("resource-type", FormMessages.services_type, type(FeatureProperty.required(SERVICE_RESOURCE__TYPE)));
		names(resource);
		parameters = page.section(details, FormMessages.services_parameters, tree::selected);
		new OptionTable(parameters, "parameters", 7, true, this::parameters);
		chooseAgent = resource.button("choose-agent", FormMessages.resources_agent, this::chooseAgent);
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

	/** The name of some resources says what they run. */
	private static void names(FormSection section) {
		Predicate<EObject> address = r -> ((ServiceResource) r).getType().equals("ip");
		Predicate<EObject> drbd = namedAfter("drbd", "resource");
		Predicate<EObject> unit = namedAfter("systemd", "unit");
		section.where(address.or(drbd).or(unit).negate()).text("resource-name", FormMessages.forms_name, FeatureProperty.name());
		section.where(address).text("resource-address", FormMessages.services_address, FeatureProperty.name());
		section.where(unit).text("resource-unit", FormMessages.services_unit, FeatureProperty.name());
		section.where(drbd).choice("resource-drbd", FormMessages.forms_name,
				new WordProperty(FeatureProperty.name(), r -> NextFree.names(r, DRBD_RESOURCE).stream().sorted().toList()));
	}

	private static Predicate<EObject> namedAfter(String type, String key) {
		return r -> r instanceof ServiceResource resource && resource.getType().equals(type) && Settings.find(resource, key).isEmpty();
	}

	private List<ParameterRow> parameters(EObject element) {
		return switch (element) {
			case Service s -> ParameterRow.of(s, fields("clients", "tcp-ports", "udp-ports", "packages"));
			case VmService v -> ParameterRow.of(v, fields("migrate", "stop-timeout"));
			default -> ResourceRows.of(page.state().orElseThrow().effective(), (Block) element);
		};
	}

	private static Set<String> fields(String... own) {
		return Stream.concat(FIELDS.stream(), Stream.of(own)).collect(Collectors.toSet());
	}

	/** @param where a message with the selected element's name */
	private Optional<String> askForType(String where) {
		Set<String> types = page.state().map(s -> s.effective().catalog().resourceAgents().types()).orElse(Set.of());
		Map<String, String> described = ResourceTypes.described(types);
		if (types.contains("agent")) {
			described.putAll(agents());
		}
		return tree.selectedElement().flatMap(selected -> TypeDialog.ask(tree.control().getShell(), FormMessages.services_addTitle, NLS.bind(where, ElementNames.of(selected)),
				NLS.bind(FormMessages.services_addAsk, types.contains("systemd") ? "systemd" : "script"), described));
	}

	private static List<Statement> roots(Cluster cluster) {
		return cluster.getStatements().stream().filter(s -> s instanceof Service || s instanceof VmService).toList();
	}

	private static Optional<Effective<?>> pattern(Service service) {
		if (service.getPattern() != null) {
			return Optional.of(Effective.set(service.getPattern(), service, SERVICE__PATTERN));
		}
		return Optional.of(service).filter(Service::isPerNode).map(s -> Effective.derived(NodePattern.usual(s.getName()), s, "the service's name and the node's short name"));
	}

	private static Property type(FeatureProperty feature) {
		return new WordProperty(feature, o -> List.copyOf(Stacks.catalog(o).resourceAgents().types()));
	}

	private static String title(EObject element) {
		return switch (element) {
			case ServiceResource r -> r.getType() + " " + r.getName();
			case VmService v -> "vm " + ReferenceProperty.of(VM_SERVICE__GUEST).written(v).orElse("?");
			default -> ElementsInText.title(element);
		};
	}

	private static String domain(EObject element) {
		return switch (element) {
			case Service s when s.isPerNode() -> FormMessages.services_everyNode;
			case Service s -> ReferenceProperty.of(SERVICE__DOMAIN).written(s).orElse("");
			case VmService v -> ReferenceProperty.of(VM_SERVICE__DOMAIN).written(v).orElse("");
			default -> "";
		};
	}

	private Supplier<Optional<ElementPath>> only(Class<? extends EObject> kind) {
		return () -> tree.selectedElement().filter(kind::isInstance).map(ElementPath::of);
	}

	private static void common(FormSection section, String prefix) {
		section.choice(prefix + "-autostart", FormMessages.services_autostart, SettingProperty.of("autostart"));
		section.choice(prefix + "-depend", FormMessages.services_depend, new WordProperty(SettingProperty.of("depend"), ServiceEdits::dependencies));
		section.choice(prefix + "-depend-mode", FormMessages.services_dependMode, SettingProperty.of("depend-mode"));
		section.choice(prefix + "-runs-with", FormMessages.services_runsWith, new WordProperty(SettingProperty.of("runs-with"), ServiceEdits::companions));
		section.choice(prefix + "-avoid", FormMessages.services_avoid, new WordProperty(SettingProperty.of("avoid"), ServiceEdits::dependencies));
		section.choice(prefix + "-avoid-mode", FormMessages.services_avoidMode, SettingProperty.of("avoid-mode"));
		section.text(prefix + "-ping", FormMessages.services_ping, SettingProperty.of("ping"));
		section.choice(prefix + "-recovery", FormMessages.services_recovery, SettingProperty.of("recovery"));
		section.text(prefix + "-max-restarts", FormMessages.services_maxRestarts, SettingProperty.of("max-restarts"));
		section.text(prefix + "-restart-expire-time", FormMessages.services_restartExpire, SettingProperty.of("restart-expire-time"));
		section.choice(prefix + "-exclusive", FormMessages.services_exclusive, SettingProperty.of("exclusive"));
	}

	/** Shows the sections of the selected kind only. */
	void showSections() {
		chooseAgent.setVisible(tree.selectedElement().orElse(null) instanceof ServiceResource child
				&& "agent".equals(child.getType()));
		resource.setSubject(tree.selectedElement().map(ServiceSections::title));
		parameters.setSubject(tree.selectedElement().map(ServiceSections::title));
		vm.setSubject(tree.selectedElement().filter(VmService.class::isInstance).flatMap(ReferenceProperty.of(VM_SERVICE__GUEST)::written));
		boolean changed = service.setShown(service.target().get().isPresent()) | vm.setShown(vm.target().get().isPresent()) | resource.setShown(resource.target().get().isPresent())
				| parameters.setShown(tree.selected().isPresent()) | definitionParameters.setShown(definitionParameters.target().get().isPresent());
		if (changed) {
			page.getManagedForm().reflow(true);
		}
	}

	void definitions(Composite column) {
		FormSection section = page.section(column, FormMessages.services_definitions);
		ElementTree definitions = ElementTree.table(section, "definitions", 3, s -> Statements.all(s.cluster(), ResourceDefinition.class),
				ElementColumn.of(FormMessages.services_columnType, 12, type(FeatureProperty.required(RESOURCE_DEFINITION__TYPE))),
				ElementColumn.of(FormMessages.forms_columnName, 18, FeatureProperty.name()));
		new ElementActions(definitions).add("add", FormMessages.forms_add, ServiceEdits::addDefinition).removable().movable();
		definitionParameters = page.section(column, FormMessages.services_definitionParameters, definitions::selected)
				.about(definitions);
		new OptionTable(definitionParameters, "definition-parameters", 4, true, this::parameters);
	}
}
