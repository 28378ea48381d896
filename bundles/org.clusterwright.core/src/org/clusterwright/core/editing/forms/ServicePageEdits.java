package org.clusterwright.core.editing.forms;

import static org.clusterwright.core.editing.forms.FormEdit.adding;
import static org.clusterwright.core.editing.forms.FormEdit.addingIn;
import static org.clusterwright.core.editing.forms.FormEdit.around;
import static org.clusterwright.core.editing.forms.FormEdit.idOf;
import static org.clusterwright.core.editing.forms.StoragePageEdits.place;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.GuestEdits;
import org.clusterwright.core.editing.edits.NewGuest;
import org.clusterwright.core.editing.edits.NewStorage;
import org.clusterwright.core.editing.edits.NewVolume;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.edits.ServiceList;
import org.clusterwright.core.editing.facts.AgentFacts;
import org.clusterwright.core.editing.facts.ResourceTypes;
import org.clusterwright.core.editing.forms.FormEdit.Dialog;
import org.clusterwright.core.editing.properties.Entered;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ResourceRows;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.core.editing.properties.SizeInput;
import org.clusterwright.core.editing.start.DiskService;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Repository;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.StateDisks;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.GuestEndpoint;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.repository.VendorRepository;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/** The Add menu of the page of guests and services. */
final class ServicePageEdits {
	private static final String SIZE = "20GiB";
	private static final String INSTALL = "Installation file";
	private static final String GUEST_ADDRESS = "Address to check";
	private static final String GUEST_PORTS = "Ports to check";
	private static final String SERVER = "Server";
	private static final String ANY_SERVER = " The server is any systemd unit or init script, or none.";

	private ServicePageEdits() {
	}

	static List<FormEdit> all() {
		return List.of(
				FormEdit.of(idOf(Literals.SERVICE_RESOURCE), "Resource", Dialog.VALUES, ServicePageEdits::addResource)
						.in(Service.class).choosing(ServicePageEdits::types),
				StatedResourceEdits.addition().when((design, row) -> hasCib(design) && service(row).isEmpty()),
				FormEdit.of("add-volume", "Volume", Dialog.VALUES, ServicePageEdits::addVolume)
						.when((design, row) -> !volumeOwners(design, row).isEmpty()),
				FormEdit.of(idOf(Literals.SERVICE), "Service", Dialog.VALUES, ServicePageEdits::addService),
				FormEdit.of("add-with-disk", "Service with Disk", Dialog.VALUES, ServicePageEdits::addServiceWithDisk),
				FormEdit.of(idOf(Literals.GUEST), "Guest", Dialog.VALUES, ServicePageEdits::addGuest),
				FormEdit.of(idOf(Literals.GUEST_DISK), "Guest Disk", Dialog.VALUES, ServicePageEdits::addGuestDisk)
						.in(Guest.class),
				FormEdit.of("add-state-disk", "Storage for UEFI and TPM", Dialog.VALUES, ServicePageEdits::addStateDisk)
						.in(Guest.class).when((_, row) -> StateDisks.lacks(around(row, Guest.class))),
				addingIn(Guest.class, Literals.GUEST_NIC, "Guest NIC", GuestEdits::addNic),
				addingIn(Guest.class, Literals.VM_SERVICE, "Service for This Guest",
						(guest, _) -> GuestServices.add(guest).getGuest()).when((design, row) -> GuestServices
								.vm(around(row, Guest.class)).isEmpty() && !CibStatements.isWritten(design)),
				adding(Literals.FAILOVER_DOMAIN, "Failover Domain", ServiceEdits::addDomain),
				addingIn(FailoverDomain.class, Literals.DOMAIN_MEMBER, "Domain Member", ServiceEdits::addMember)
						.when((design, row) -> !pinsStorage(design, around(row, FailoverDomain.class))),
				adding(Literals.RESOURCE_DEFINITION, "Shared Resource", ServiceEdits::addDefinition),
				FormEdit.of(idOf(Literals.REPOSITORY), "Package Repository", Dialog.VALUES,
						ServicePageEdits::addRepository)
						.when((design, _) -> VendorRepository.isSupported(Stacks.catalog(design))));
	}

	private static EObject addRepository(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds a vendor's repository to every node. Paste its public key, or enter the full path of "
				+ "the key's file.");
		Repository repository = DesignFactory.eINSTANCE.createRepository();
		repository.setName(NextFree.first("vendor", NextFree.names(design, Literals.REPOSITORY)));
		Insertions.put(design, repository);
		entries.field("Name", repository, FeatureProperty.name(), "");
		entries.field("URL", repository, RepositoryProperty.URL, "");
		if (SettingProperty.of("suite").isOffered(repository)) {
			entries.optionalField("Suite", repository, SettingProperty.of("suite"), "None for a flat repository");
		}
		entries.optionalField("Packages", repository, SettingProperty.of("packages"), "Separated by commas");
		entries.field("Key", repository, RepositoryProperty.KEY, "");
		return repository;
	}

	/** Every node needs its own instance of a service that starts shared storage. */
	private static boolean pinsStorage(Cluster design, FailoverDomain domain) {
		return Statements.all(design, Service.class).stream()
				.anyMatch(service -> service.getDomain() == domain && !NewVolume.canMount(service));
	}

	private static boolean hasCib(Cluster design) {
		return Stacks.of(design).configurable().contains("cib");
	}

	private static Optional<Service> service(Optional<EObject> row) {
		return row.map(element -> EcoreUtil2.getContainerOfType(element, Service.class));
	}

	private static Map<String, String> types(Cluster design) {
		Set<String> types = Stacks.catalog(design).resourceAgents().types();
		Map<String, String> described = ResourceTypes.described(types);
		if (types.contains("agent")) {
			described.putAll(AgentFacts.described(KnownAgents.of(design)));
			described.keySet().removeIf(agent -> agent.endsWith(":"));
		}
		return described;
	}

	private static EObject addResource(Cluster design, Optional<EObject> row, Entries entries) {
		ServiceResource made = ServiceEdits.addOf(entries.type(), kind -> hasCib(design)
				? ServiceList.add(around(row, Block.class), kind) : ServiceEdits.addChild(row, kind));
		entries.explain("Adds " + ElementNames.withPlace(made) + ".");
		entries.field(FormFields.nameLabel(made), made,
				made.getType().equals("drbd") ? FormFields.DRBD_RESOURCE : FeatureProperty.name(), "");
		ResourceRows.missing(made).forEach(needed -> entries.field(needed.key(), made, needed.property(), ""));
		Map<String, String> paths = Stacks.catalog(design).resourceAgents().packagedPaths(entries.type());
		for (ParameterRow parameter : ResourceRows.all(Stacks.effective(design), made)) {
			if (paths.containsKey(parameter.key())) {
				entries.field(parameter.key(), made, parameter.property(), paths.get(parameter.key()));
			}
		}
		return made;
	}

	/** The selected service, or else all that can have a volume. */
	private static SequencedMap<String, Service> volumeOwners(Cluster design, Optional<EObject> row) {
		SequencedMap<String, Service> owners = new LinkedHashMap<>();
		service(row).map(List::of).orElseGet(() -> Statements.all(design, Service.class)).stream()
				.filter(NewVolume::canMount).forEach(service -> owners.put(service.getName(), service));
		return owners;
	}

	private static EObject addVolume(Cluster design, Optional<EObject> row, Entries entries) {
		Service service = entries.choice("Service", volumeOwners(design, row));
		entries.explain("Adds a file system to service " + service.getName()
				+ ". It is mounted before the servers start,\nand they do not run without it.");
		NewVolume volume = new NewVolume(service, row);
		String point = entries.text("Mount point", NextFree.first("/srv/data", EcoreUtil2
				.getAllContentsOfType(design, TextValue.class).stream().map(value -> String.valueOf(value.getText()))
				.collect(Collectors.toSet())), "");
		String place = place(entries, volume.places(), volume::setNewDisk);
		String size = size(entries, "Size", place);
		entries.complete();
		return volume.add(place, SizeInput.ofStorage(size), point);
	}

	/** Storage that is taken as it is ignores the size. */
	private static String size(Entries entries, String label, String place) {
		return NewVolume.hasSize(place) ? SIZE : entries.text(label, SIZE, StoragePageEdits.SIZE_HINT);
	}

	private static EObject addService(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds a floating address and a server, which fail over together." + ANY_SERVER);
		DiskService usual = DiskService.suggested(design);
		DiskService service = new DiskService(entries.text("Name", usual.name(), ""), "", "", "", "",
				entries.optional("Address", usual.address(), "None"),
				entries.optional(SERVER, new ServerChoices(design).withoutData()));
		entries.complete();
		return service.addWithoutDisk(design);
	}

	private static EObject addServiceWithDisk(Cluster design, Optional<EObject> row, Entries entries) {
		DiskService usual = DiskService.suggested(design);
		NewStorage storage = new NewStorage(design, row);
		String name = entries.text("Name", usual.name(), "");
		ServerChoices servers = new ServerChoices(design);
		String server = entries.optional(SERVER, servers.names());
		String address = entries.optional("Address", usual.address(), "None");
		Optional<String> data = servers.freeDirectory(server);
		// Where a database's own directory may be in use, no other is safe to suggest.
		Optional<String> taken = data.isPresent() ? Optional.empty() : servers.dataDirectory(server);
		String point = entries.text("Mount point", data.orElse(taken.isEmpty() ? DiskService.mountPointOf(name) : ""),
				taken.map(directory -> "Usually " + directory + ", unless something else uses that").orElse(""));
		entries.explain("Adds a DRBD resource, and a service that mounts it." + (server.isEmpty() ? ANY_SERVER
				: data.or(() -> taken).equals(Optional.of(point))
						? " It gets the data of " + server + ", in " + point + "."
				: point.isEmpty() ? " Enter where " + server + " keeps its data."
				: " Configure " + server + " to keep its data in " + point + ", or that stays on one node."));
		List<String> places = new ArrayList<>(storage.resourcePlaces());
		if (row.filter(Partition.class::isInstance).isEmpty()) {
			// A partition that the design does not use may hold data all the same.
			places.sort(Comparator.comparing(NewVolume::hasSize));
		}
		String place = entries.choice("Space from", places);
		boolean isNewDisk = NewVolume.isNewDisk(place);
		DiskService service = new DiskService(name, isNewDisk ? entries.text("Disk", usual.disk(), "") : "",
				isNewDisk ? entries.text("Size", "", StoragePageEdits.DISK_HINT) : size(entries, "Size", place),
				point, entries.text("File system", usual.fileSystem(), ""), address, server);
		entries.complete();
		return isNewDisk ? service.addTo(design) : service.addTo(design, () -> {
			String own = NextFree.unused(design, Literals.DRBD_RESOURCE, name);
			DrbdResource replica = storage.addResource(own, place, Optional.of(SizeInput.ofStorage(service.size())),
					false);
			replica.setName(own);
			return replica;
		});
	}

	private static EObject addGuest(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds a guest, its disk, and the service that recovers it when its node fails.");
		NewGuest adding = new NewGuest(design, row);
		Guest guest = adding.begin();
		entries.field("Name", guest, FeatureProperty.name(), "");
		entries.field("Memory", guest, SettingProperty.of("memory"), "2GiB");
		entries.field("CPUs", guest, SettingProperty.of("cpus"), "2");
		String node = entries.choice("Preferred node", adding.nodes());
		String place = place(entries, adding.places(node), adding::setNewDisk);
		String size = size(entries, "Disk size", place);
		SequencedMap<String, Optional<String>> networks = new LinkedHashMap<>();
		adding.networksToBridge().forEach(name -> networks.put(name + ", through a new bridge", Optional.of(name)));
		networks.put("None", Optional.empty());
		Optional<String> network = entries.choice("Network", networks);
		Property install = SettingProperty.of("install");
		String source = entries.optional(INSTALL, install.written(guest).orElse(""),
				"An ISO image or a URL; empty if you copy an existing disk onto it");
		boolean isChecked = Stacks.catalog(design).spec("vmservice", GuestEndpoint.ADDRESS).isPresent();
		String address = !isChecked ? ""
				: entries.optional(GUEST_ADDRESS, "", "The guest's own, to check after a move; may be empty");
		String ports = !isChecked ? "" : entries.optional(GUEST_PORTS, "", "TCP ports of the guest; empty for 22");
		entries.complete();
		if (source.isEmpty()) {
			install.erase(guest);
		} else {
			Entered.write(INSTALL, guest, install, source);
		}
		network.ifPresent(name -> adding.connect(guest, name));
		adding.complete(guest, node, place, SizeInput.ofStorage(size));
		if (!address.isEmpty() || !ports.isEmpty()) {
			EObject vm = GuestServices.vm(guest).orElseThrow();
			Entered.write(GUEST_ADDRESS, vm, SettingProperty.of(GuestEndpoint.ADDRESS), address);
			if (!ports.isEmpty()) {
				Entered.write(GUEST_PORTS, vm, SettingProperty.of(GuestEndpoint.PORTS), ports);
			}
		}
		return guest;
	}

	private static EObject addGuestDisk(Cluster design, Optional<EObject> row, Entries entries) {
		Guest guest = around(row, Guest.class);
		entries.explain("Adds a disk to guest " + guest.getName() + ", with its storage.");
		NewGuest adding = new NewGuest(design, Optional.of(guest));
		String node = home(design, guest, adding);
		String place = place(entries, adding.places(node), adding::setNewDisk);
		String size = size(entries, "Size", place);
		entries.complete();
		List<GuestDisk> before = Statements.all(guest, GuestDisk.class);
		adding.addDisk(guest, node, place, SizeInput.ofStorage(size));
		return Statements.all(guest, GuestDisk.class).stream().filter(disk -> !before.contains(disk))
				.map(EObject.class::cast).findFirst().orElse(guest);
	}

	private static EObject addStateDisk(Cluster design, Optional<EObject> row, Entries entries) {
		Guest guest = around(row, Guest.class);
		entries.explain("Adds " + StateDisks.SIZE.text() + " of storage, on which the UEFI variables and the TPM of "
				+ guest.getName() + " follow it to other nodes.");
		NewGuest adding = new NewGuest(design, Optional.of(guest));
		String node = home(design, guest, adding);
		String place = place(entries, adding.statePlaces(node), adding::setNewDisk);
		entries.complete();
		return adding.addStateDisk(guest, node, place);
	}

	private static String home(Cluster design, Guest guest, NewGuest adding) {
		return FormFields.PREFERRED_NODE.effective(Stacks.effective(design), guest).map(Effective::value)
				.or(() -> adding.nodes().stream().findFirst()).orElse("");
	}
}
