package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.DOMAIN_MEMBER__NODE;
import static org.clusterwright.model.design.DesignPackage.Literals.DOMAIN_MEMBER__PRIORITY;
import static org.clusterwright.model.design.DesignPackage.Literals.FAILOVER_DOMAIN__NO_FAILBACK;
import static org.clusterwright.model.design.DesignPackage.Literals.FAILOVER_DOMAIN__ORDERED;
import static org.clusterwright.model.design.DesignPackage.Literals.FAILOVER_DOMAIN__RESTRICTED;
import static org.clusterwright.model.design.DesignPackage.Literals.GUEST_NIC__BRIDGE;
import static org.clusterwright.model.design.DesignPackage.Literals.GUEST_NIC__MAC;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.core.editing.constraints.ConstraintRow;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.edits.ServiceList;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.editing.forms.RepositoryProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.GuestDiskProperty;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Repository;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.ui.constraints.ConstraintMessages;
import org.clusterwright.ui.editor.forms.ConstraintTable;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.swt.widgets.Composite;

/** Guests, where services may run, and the services themselves. */
public final class ServicesPage extends DesignFormPage {
	private static final Set<String> GUEST_FIELDS = Set.of("memory", "cpus", "image", "install", "os-variant", "firmware", "tpm", "autostart");

	public ServicesPage(FormHost editor) {
		super(editor, FormArea.SERVICES, FormMessages.services_title);
	}

	@Override
	protected void fill(Composite body) {
		Outline outline = outline(body, this::children);
		outline.tree().fold(row -> row instanceof Guest || row instanceof FailoverDomain);
		Additions.fill(outline);
		ServiceSections services = new ServiceSections(outline);
		guests(outline);
		services.guests();
		Predicate<FormState> hasConstraints = state -> ConstraintRow.areOffered(state.effective());
		Supplier<String> resource = () -> outline.tree().selectedElement()
				.filter(row -> row instanceof ResourceStatement || row instanceof Service)
				.map(row -> ((Named) row).getName()).orElse("");
		ConstraintTable.ofSelection(outline, resource);
		ConstraintTable constraints = new ConstraintTable(outline.heading(ConstraintMessages.title).when(hasConstraints)
				.counting(state -> ConstraintRow.all(state.effective()).size())
				.holding(ConstraintStatement.class::isInstance).section().tall(), resource);
		outline.actions().addition("add-constraint", OutlineMessages.constraint, row -> state().filter(hasConstraints)
				.isPresent(), constraints::add);
		domains(outline);
		services.definitions();
		repositories(outline);
	}

	private static void repositories(Outline outline) {
		ElementColumn url = ElementColumn.of(OutlineMessages.repositoryUrl, 26, RepositoryProperty.URL);
		outline.heading(OutlineMessages.repositories, Repository.class).unlessEmpty().table("repositories",
				Additions.NAME, url);
		outline.form(OutlineMessages.repository, Repository.class).fields("repository", Additions.NAME, url,
				ElementColumn.of(OutlineMessages.repositorySuite, 14, SettingProperty.of("suite")),
				ElementColumn.of(OutlineMessages.repositoryComponents, 14, SettingProperty.of("components")),
				ElementColumn.of(OutlineMessages.repositoryPackages, 26, SettingProperty.of("packages")),
				ElementColumn.of(OutlineMessages.repositoryKey, 26, RepositoryProperty.KEY));
	}

	private List<? extends EObject> children(EObject row) {
		if (row.eContents().stream().anyMatch(ServiceList::lists)) {
			return row instanceof Service one ? ServiceList.of(state().orElseThrow().effective(), one).stream()
					.filter(resource -> CompoundRows.rowOf(resource) == resource).toList() : List.of();
		}
		return row.eContents().stream().filter(one -> one instanceof ServiceResource || one instanceof ResourceStatement
				|| one instanceof GuestDisk || one instanceof GuestNic || one instanceof DomainMember)
				.flatMap(one -> CompoundRows.rowOf(one) == one ? Stream.of(one) : children(one).stream()).toList();
	}

	private void guests(Outline outline) {
		ElementColumn memory = ElementColumn.of(FormMessages.services_columnMemory, 9, SettingProperty.of("memory"));
		ElementColumn cpus = ElementColumn.of(FormMessages.services_columnCpus, 6, SettingProperty.of("cpus"));
		new ElementActions(outline.heading(FormMessages.services_guests, Guest.class).unlessEmpty().table("guests",
				Additions.NAME, memory, cpus, ElementColumn.of(FormMessages.services_columnPrefers, 14, FormFields.PREFERRED_NODE)))
				.removable().movable();
		FormSection guest = outline.form(FormMessages.services_guest, Guest.class);
		guest(guest);
		new OptionTable(guest, "guest-parameters", 4, false, one -> ParameterRow.of((Guest) one, GUEST_FIELDS));
		FormSection disk = outline.form(OutlineMessages.guestDisk, GuestDisk.class);
		disk.choice("disk-volume", FormMessages.services_columnVolume + ":", new GuestDiskProperty());
		disk.text("disk-size", FormMessages.storage_size, FormFields.SIZE);
		disk.fact("disk-storage", OutlineMessages.storage, CompoundRows::layers);
		disk.fact("disk-device", FormMessages.volumes_device, (cluster, one) -> disk(one).map(found -> found.device()
				.map(path -> path + " → " + found.target().value())));
		outline.form(OutlineMessages.guestNic, GuestNic.class).fields("nic",
				ElementColumn.of(FormMessages.services_columnBridge, 12, ReferenceProperty.required(GUEST_NIC__BRIDGE)),
				ElementColumn.of(FormMessages.services_columnMac, 20, FeatureProperty.of(GUEST_NIC__MAC).derivedBy(ServicesPage::mac)));
	}

	private static void guest(FormSection section) {
		section.text("guest-name", FormMessages.forms_name, FeatureProperty.name());
		section.text("memory", FormMessages.services_memory, SettingProperty.of("memory"));
		section.text("cpus", FormMessages.services_cpus, SettingProperty.of("cpus"));
		section.text("guest-size", OutlineMessages.diskSize, FormFields.SIZE);
		section.fact("guest-storage", OutlineMessages.storage, CompoundRows::layers);
		section.where(ServicesPage::isOnDrbdOfOtherName).fact("guest-storage-name", "",
				(cluster, guest) -> Optional.of(Effective.derived(OutlineMessages.drbdKeepsName, guest,
						"the design's storage")));
		section.choice("prefers", FormMessages.services_prefers, FormFields.PREFERRED_NODE);
		section.text("install", FormMessages.services_install, SettingProperty.of("install"));
		section.text("image", FormMessages.services_images, SettingProperty.of("image"));
		section.text("os-variant", FormMessages.services_osVariant, SettingProperty.of("os-variant"));
		section.choice("firmware", FormMessages.services_firmware, SettingProperty.of("firmware"));
		section.choice("tpm", FormMessages.services_tpm, SettingProperty.of("tpm"));
		section.choice("guest-autostart", FormMessages.services_libvirtAutostart, SettingProperty.of("autostart"));
	}

	/** That is so after the guest was renamed. */
	private static boolean isOnDrbdOfOtherName(EObject row) {
		return row instanceof Guest guest && Statements.first(guest, GuestDisk.class).map(GuestDisk::getResource)
				.map(ElementNames::name).filter(name -> !name.contains(ElementNames.name(guest))).isPresent();
	}

	private Optional<org.clusterwright.model.effective.EffectiveGuest.Disk> disk(EObject design) {
		return state().flatMap(s -> s.effective().guests().of((Guest) design.eContainer())).flatMap(g -> g.disks().stream().filter(d -> d.design() == design).findFirst());
	}

	private static Optional<Effective<?>> mac(EffectiveCluster cluster, EObject nic) {
		return nic.eContainer() instanceof Guest guest ? cluster.guests().of(guest).flatMap(g -> g.nics().stream().filter(n -> n.design() == nic).findFirst()).map(n -> n.mac())
				: Optional.empty();
	}

	private static void domains(Outline outline) {
		outline.heading(FormMessages.services_domains, FailoverDomain.class).unlessEmpty().table("domains",
				Additions.NAME, ElementColumn.shown(FormMessages.services_columnMembers, 26, ServicesPage::members));
		ElementColumn[] member = {
				ElementColumn.of(FormMessages.services_columnNode, 18, ReferenceProperty.required(DOMAIN_MEMBER__NODE)),
				ElementColumn.of(FormMessages.services_columnPriority, 9, FeatureProperty.of(DOMAIN_MEMBER__PRIORITY)
				.derivedBy(ServicesPage::priority)) };
		FormSection domain = outline.form(FormMessages.services_domain, FailoverDomain.class);
		domain(domain);
		domain.table("members", DomainMember.class, member);
		outline.form(OutlineMessages.member, DomainMember.class).fields("member", member);
		outline.actions().move("number", FormMessages.services_number,
				row -> row.filter(FailoverDomain.class::isInstance).isPresent(),
				row -> ServiceEdits.number((FailoverDomain) row));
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

	private static Optional<Effective<?>> priority(EffectiveCluster cluster, EObject member) {
		return cluster.services().domains().stream().flatMap(d -> d.members().stream()).filter(m -> m.design() == member).findFirst().flatMap(m -> m.priority());
	}
}
