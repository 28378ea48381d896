package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.DOMAIN_MEMBER__NODE;
import static org.clusterwright.model.design.DesignPackage.Literals.DOMAIN_MEMBER__PRIORITY;
import static org.clusterwright.model.design.DesignPackage.Literals.FAILOVER_DOMAIN__NO_FAILBACK;
import static org.clusterwright.model.design.DesignPackage.Literals.FAILOVER_DOMAIN__ORDERED;
import static org.clusterwright.model.design.DesignPackage.Literals.FAILOVER_DOMAIN__RESTRICTED;
import static org.clusterwright.model.design.DesignPackage.Literals.GUEST_NIC__BRIDGE;
import static org.clusterwright.model.design.DesignPackage.Literals.GUEST_NIC__MAC;
import static org.clusterwright.model.design.DesignPackage.Literals.GUEST__PREFERS;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.edits.GuestEdits;
import org.clusterwright.core.edits.ServiceEdits;
import org.clusterwright.core.facts.ConfiguredResources;
import org.clusterwright.core.properties.FeatureProperty;
import org.clusterwright.core.properties.FormArea;
import org.clusterwright.core.properties.GuestDiskProperty;
import org.clusterwright.core.properties.ParameterRow;
import org.clusterwright.core.properties.Property;
import org.clusterwright.core.properties.ReferenceProperty;
import org.clusterwright.core.properties.SettingProperty;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.constraints.ConstraintMessages;
import org.clusterwright.ui.editor.forms.ConfiguredNote;
import org.clusterwright.ui.editor.forms.ConstraintTable;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.swt.widgets.Composite;

/** Guests, where services may run, and the services themselves. */
public final class ServicesPage extends DesignFormPage {
	private static final Set<String> GUEST_FIELDS = Set.of("memory", "cpus", "image", "install", "os-variant", "autostart");

	private final List<FormSection> guestSections = new ArrayList<>();
	private List<FormSection> domainSections;
	private ElementTree guests;
	private ElementTree domains;
	private ServiceSections services;
	private ResourceSections resources;

	public ServicesPage(FormHost editor) {
		super(editor, FormArea.SERVICES, FormMessages.services_title);
	}

	@Override
	protected void fill(Composite body) {
		if (state().filter(ServicesPage::leadsWithResources).isPresent()) {
			getManagedForm().getForm().setText(FormMessages.resources_heading);
			resources = new ResourceSections(this, column(body, 1), column(body, 4));
			Composite rest = continuation(body);
			constraints(rest);
			services = new ServiceSections(this, rest, rest);
			domainsAndDefinitions(rest);
			guestColumn(rest);
		} else if (state().filter(state -> !hasGuests(state)).isPresent()) {
			services = new ServiceSections(this, column(body, 1), column(body, 1));
			Composite rest = continuation(body);
			domainsAndDefinitions(rest);
			guestColumn(rest);
		} else {
			guestColumn(column(body, 1));
			Composite right = column(body, 1);
			services = new ServiceSections(this, right, right);
			domainsAndDefinitions(right);
		}
	}

	private static boolean leadsWithResources(FormState state) {
		return Statements.first(state.cluster(), ResourceStatement.class).isPresent()
				|| Stacks.resources(state.effective()).isPresent() && !hasGuests(state)
						&& state.effective().services().all().isEmpty();
	}

	private static boolean hasGuests(FormState state) {
		return Statements.first(state.cluster(), Guest.class).isPresent();
	}

	private void guestColumn(Composite column) {
		guests(section(column, FormMessages.services_guests));
		guest(guestSection(column, FormMessages.services_guest));
		disks(guestSection(column, FormMessages.services_disks));
		nics(guestSection(column, FormMessages.services_nics));
		new OptionTable(guestSection(column, FormMessages.services_guestParameters), "guest-parameters", 4, false, guest -> ParameterRow.of((Guest) guest, GUEST_FIELDS));
	}

	private void constraints(Composite column) {
		new ConstraintTable(section(column, ConstraintMessages.title), resources::selected);
	}

	private void domainsAndDefinitions(Composite column) {
		if (resources == null) {
			resources = new ResourceSections(this, column, column);
			constraints(column);
		}
		domains(section(column, FormMessages.services_domains));
		domainSections = List.of(section(column, FormMessages.services_domain, domains::selected).about(domains),
				section(column, FormMessages.services_members, domains::selected).about(domains));
		domain(domainSections.getFirst());
		members(domainSections.getLast());
		services.definitions(column);
	}

	private FormSection guestSection(Composite column, String title) {
		guestSections.add(section(column, title, () -> guests.selected()));
		return guestSections.getLast();
	}

	@Override
	protected void refreshed(FormState state) {
		services.showSections();
		resources.showSections(state);
		guestSections.forEach(section -> section.setSubject(guests.selectedElement().map(guest -> ((Guest) guest).getName())));
		if (guestSections.stream().map(section -> section.setShown(hasGuests(state))).toList().contains(true)
				| domainSections.stream().map(section -> section.setShown(domains.selected().isPresent())).toList()
						.contains(true)) {
			getManagedForm().reflow(true);
		}
	}

	private static Property prefers() {
		return ReferenceProperty.of(GUEST__PREFERS).derivedBy((c, o) -> o instanceof Guest g ? preferred(c, g).map(n -> n.map(v -> v.name().value())) : Optional.empty());
	}

	private static Optional<Effective<EffectiveNode>> preferred(EffectiveCluster cluster, Guest guest) {
		return cluster.guests().of(guest).flatMap(EffectiveGuest::preferred).or(() -> cluster.services().all().stream()
				.filter(s -> s.design() instanceof VmService vm && vm.getGuest() == guest).flatMap(s -> s.preferred().stream()).findFirst()
				.map(node -> Effective.derived(node, guest, "the first choice of its failover domain")));
	}

	private void guests(FormSection section) {
		guests = ElementTree.table(section, "guests", 6, s -> Statements.all(s.cluster(), Guest.class), ElementColumn.of(FormMessages.forms_columnName, 12, FeatureProperty.name()),
				ElementColumn.of(FormMessages.services_columnMemory, 9, SettingProperty.of("memory")), ElementColumn.of(FormMessages.services_columnCpus, 6, SettingProperty.of("cpus")),
				ElementColumn.of(FormMessages.services_columnPrefers, 14, prefers()));
		guests.whenEmpty(FormMessages.services_noGuests);
		new ConfiguredNote(guests, ConfiguredResources.Kind.GUESTS);
		new ElementActions(guests).add("add", FormMessages.forms_add, GuestEdits::add).removable().movable();
	}

	private static void guest(FormSection section) {
		section.text("guest-name", FormMessages.forms_name, FeatureProperty.name());
		section.choice("prefers", FormMessages.services_prefers, prefers());
		section.text("memory", FormMessages.services_memory, SettingProperty.of("memory"));
		section.text("cpus", FormMessages.services_cpus, SettingProperty.of("cpus"));
		section.text("image", FormMessages.services_images, SettingProperty.of("image"));
		section.text("install", FormMessages.services_install, SettingProperty.of("install"));
		section.text("os-variant", FormMessages.services_osVariant, SettingProperty.of("os-variant"));
		section.choice("guest-autostart", FormMessages.services_libvirtAutostart, SettingProperty.of("autostart"));
	}

	private void disks(FormSection section) {
		ElementTree disks = ElementTree.table(section, "disks", 3, s -> guests.selectedElement().map(g -> Statements.all((Guest) g, GuestDisk.class)).orElse(List.of()),
				ElementColumn.of(FormMessages.services_columnVolume, 16, new GuestDiskProperty()),
				ElementColumn.shown(FormMessages.services_columnDevice, 24, e -> disk(e).map(d -> d.device().value() + " → " + d.target().value()).orElse("")));
		new ElementActions(disks).addIn("add", FormMessages.forms_add, guests::selected, (g, beside) -> GuestEdits.addDisk((Guest) g, beside)).removable().movable();
	}

	private Optional<org.clusterwright.model.effective.EffectiveGuest.Disk> disk(EObject design) {
		return state().flatMap(s -> s.effective().guests().of((Guest) design.eContainer())).flatMap(g -> g.disks().stream().filter(d -> d.design() == design).findFirst());
	}

	private void nics(FormSection section) {
		ElementTree nics = ElementTree.table(section, "nics", 3, s -> guests.selectedElement().map(g -> Statements.all((Guest) g, GuestNic.class)).orElse(List.of()),
				ElementColumn.of(FormMessages.services_columnBridge, 12, ReferenceProperty.required(GUEST_NIC__BRIDGE)),
				ElementColumn.of(FormMessages.services_columnMac, 20, FeatureProperty.of(GUEST_NIC__MAC).derivedBy(ServicesPage::mac)));
		new ElementActions(nics).addIn("add", FormMessages.forms_add, guests::selected, (g, beside) -> GuestEdits.addNic((Guest) g, beside)).removable().movable();
	}

	private static Optional<Effective<?>> mac(EffectiveCluster cluster, EObject nic) {
		return nic.eContainer() instanceof Guest guest ? cluster.guests().of(guest).flatMap(g -> g.nics().stream().filter(n -> n.design() == nic).findFirst()).map(n -> n.mac())
				: Optional.empty();
	}

	private void domains(FormSection section) {
		domains = ElementTree.table(section, "domains", 5, s -> Statements.all(s.cluster(), FailoverDomain.class),
				ElementColumn.of(FormMessages.forms_columnName, 16, FeatureProperty.name()), ElementColumn.shown(FormMessages.services_columnMembers, 26, ServicesPage::members));
		new ElementActions(domains).add("add", FormMessages.forms_add, ServiceEdits::addDomain).removable().movable();
	}

	private static String members(EObject domain) {
		return String.join(", ", Statements.all((FailoverDomain) domain, DomainMember.class).stream().map(m -> ReferenceProperty.of(DOMAIN_MEMBER__NODE).written(m).orElse("?")).toList());
	}

	private static void domain(FormSection section) {
		section.text("domain-name", FormMessages.forms_name, FeatureProperty.name());
		section.check("ordered", FormMessages.services_ordered, FeatureProperty.of(FAILOVER_DOMAIN__ORDERED));
		section.check("restricted", FormMessages.services_restricted, FeatureProperty.of(FAILOVER_DOMAIN__RESTRICTED));
		section.check("no-failback", FormMessages.services_noFailback, FeatureProperty.of(FAILOVER_DOMAIN__NO_FAILBACK));
	}

	private void members(FormSection section) {
		ElementTree members = ElementTree.table(section, "members", 4, s -> domains.selectedElement().map(d -> Statements.all((FailoverDomain) d, DomainMember.class)).orElse(List.of()),
				ElementColumn.of(FormMessages.services_columnNode, 18, ReferenceProperty.required(DOMAIN_MEMBER__NODE)),
				ElementColumn.of(FormMessages.services_columnPriority, 9, FeatureProperty.of(DOMAIN_MEMBER__PRIORITY).derivedBy(ServicesPage::priority)));
		new ElementActions(members).addIn("add", FormMessages.forms_add, domains::selected, (d, beside) -> ServiceEdits.addMember((FailoverDomain) d, beside)).removable().movable()
				.button("number", FormMessages.services_number, e -> domains.selected().isPresent(), () -> domains.selected().ifPresent(p -> edit(p, d -> ServiceEdits.number((FailoverDomain) d), this::told)));
	}

	private static Optional<Effective<?>> priority(EffectiveCluster cluster, EObject member) {
		return cluster.services().domains().stream().flatMap(d -> d.members().stream()).filter(m -> m.design() == member).findFirst().flatMap(m -> m.priority());
	}
}
