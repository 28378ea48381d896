package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.editing.edits.Identities;
import org.clusterwright.core.editing.edits.NewServerData;
import org.clusterwright.core.editing.properties.CibRows;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.data.ReplicatedDatabase;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.ServiceSetup;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.DataServers;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ServicePrograms;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/**
 * Completes what an edit has added, so that it neither loses nor exposes data, and shares no identity with another
 * cluster. It goes by the result, because many edits can bring in a database or a guest.
 */
final class SafeAddition {
	private static final String CLIENTS = "Clients";
	private static final String LOST_WRITES = "A failover may lose writes";
	private static final String LEFT_DATA = "A failover leaves its data behind";
	private static final String PORTS = "TCP ports";
	private static final String TCP_PORTS = "tcp-ports";
	private static final String ACCEPTED = "Accept that";

	private final Cluster design;
	private final Entries entries;
	private final Set<EObject> old;
	private final List<String> replicated;

	/** Notes what the design has before the edit. */
	SafeAddition(Cluster design, Entries entries) {
		this.design = design;
		this.entries = entries;
		old = new HashSet<>(EcoreUtil2.eAllContentsAsList(design));
		replicated = ReplicatedDatabase.all(Stacks.effective(design)).stream().map(one -> one.primitive().id())
				.toList();
	}

	/** @throws RefusedEdit if a new database would fail over without its data */
	void complete() {
		EffectiveCluster cluster = Stacks.effective(design);
		Set<EObject> seen = new HashSet<>();
		List<Runnable> changes = new ArrayList<>();
		Optional<String> refusal = Optional.empty();
		for (EffectiveService service : cluster.services().all()) {
			if (seen.add(service.design())) {
				List<AgentNeeds> added = cluster.services().agents(service).stream()
						.filter(agent -> isNew(agent.origin())).toList();
				admitClients(cluster, service, added).ifPresent(changes::add);
				added.stream().filter(SafeAddition::lacksSerial).forEach(unit -> changes.add(() -> setSerial(unit)));
				openPorts(cluster, service, added).ifPresent(changes::add);
				refusal = refusal.or(() -> whyStranded(cluster, service, added, changes));
			}
		}
		for (ReplicatedDatabase database : ReplicatedDatabase.all(cluster)) {
			if (!replicated.contains(database.primitive().id())) {
				decideOnWrites(database).ifPresent(changes::add);
			}
		}
		if (refusal.isPresent()) {
			throw new RefusedEdit(refusal.get());
		}
		// The effective values read the model lazily, so it changes only now.
		changes.forEach(Runnable::run);
		identifyGuests();
	}

	private boolean isNew(Origin origin) {
		return !old.contains(origin.element()) && origin.element() != design;
	}

	/** @param changes gets the statement that the data may stay behind, if the user accepts that */
	private Optional<String> whyStranded(EffectiveCluster cluster, EffectiveService service, List<AgentNeeds> added,
			List<Runnable> changes) {
		// An agent with roles replicates by itself once it is in a promotable clone, which is the next edit.
		if (service.design() instanceof ResourceStatement stated && stated.getKind().equals("primitive")
				&& added.stream().anyMatch(agent -> agent.has("roles", "may", "always"))) {
			return Optional.empty();
		}
		String advice = service.isStated() ? "First mount a file system there, and add it to that one's group."
				: old.contains(service.design()) ? "First add a volume there, with Add > Volume."
						: "Add it as a Service with Disk, with that mount point.";
		Optional<String> stranded = NewServerData.mountPoint(cluster, service,
				place -> place.isCertain() && isNew(place.path().origin()));
		if (stranded.isPresent() && isAccepted(LEFT_DATA)) {
			List<String> paths = new ArrayList<>();
			service.setup(SetupClause.LOCAL_PATH).forEach(path -> paths.add(path.value()));
			paths.add(stranded.get());
			changes.add(() -> ServiceSetup.set(service.design(), SetupClause.LOCAL_PATH, paths));
			return Optional.empty();
		}
		return stranded.map(directory -> "Its data in " + directory + " would stay behind in a failover. " + advice);
	}

	private boolean isAccepted(String loss) {
		return entries.choice(loss, List.of("Do not accept that", ACCEPTED)).equals(ACCEPTED);
	}

	/** For a unit whose ports the stack does not open by itself. Without an address, it may be a back end. */
	private Optional<Runnable> openPorts(EffectiveCluster cluster, EffectiveService service, List<AgentNeeds> added) {
		List<String> usual = new ArrayList<>();
		for (AgentNeeds agent : added) {
			if (agent.agent().startsWith("systemd:")
					&& Stacks.catalog(design).resourceAgents().program(agent.type()).tcp().isEmpty()) {
				usual.addAll(DataServers.usualPorts(agent.type()));
			}
		}
		if (usual.isEmpty() || service.addresses().isEmpty() || !service.setup(TCP_PORTS).isEmpty()
				|| !cluster.firewall().listeners(service).stream().allMatch(used -> isNew(used.origin()))
				|| !cluster.manages(ManagedPart.FIREWALL)) {
			return Optional.empty();
		}
		List<String> ports = words(entries.optional(PORTS, String.join(", ", usual), "The ports to open for clients"));
		return Optional.of(() -> {
			for (String port : ports) {
				if (!ValueType.PORTS.accepts(port)) {
					throw new RefusedEdit(PORTS + ": '" + port + "' is not a port or a range of ports.");
				}
			}
			ServiceSetup.set(service.design(), TCP_PORTS, ports);
		});
	}

	private static List<String> words(String typed) {
		return List.of(typed.split("[,\\s]+")).stream().filter(word -> !word.isEmpty()).toList();
	}

	private Optional<Runnable> admitClients(EffectiveCluster cluster, EffectiveService service,
			List<AgentNeeds> added) {
		boolean isFirst = cluster.services().agents(service).stream()
				.noneMatch(agent -> !isNew(agent.origin()) && DataServers.isAgent(agent.agent()));
		if (added.stream().noneMatch(agent -> DataServers.isAgent(agent.agent())) || !isFirst
				|| !service.clients().isEmpty() || !cluster.manages(ManagedPart.FIREWALL)) {
			return Optional.empty();
		}
		// A back end whose port stays closed needs none, and they would shut out those of the server before it.
		List<ServicePrograms.Used> listeners = cluster.firewall().listeners(service);
		if (!listeners.isEmpty() && listeners.stream().noneMatch(used -> isNew(used.origin()))) {
			return Optional.empty();
		}
		String typed = entries.optional(CLIENTS, String.join(", ", lan(cluster, service)),
				"The subnets that may connect to any port of the service");
		List<String> clients = words(typed);
		return Optional.of(() -> {
			for (String client : clients) {
				if (!ValueType.SUBNET.accepts(client)) {
					throw new RefusedEdit(CLIENTS + ": '" + client + "' is not an address or a subnet.");
				}
			}
			ServiceSetup.set(service.design(), "clients", clients);
		});
	}

	/** The subnets of the service's addresses, or else that of the network with the gateway. */
	private static List<String> lan(EffectiveCluster cluster, EffectiveService service) {
		List<String> subnets = new ArrayList<>();
		for (Effective<String> text : service.addresses()) {
			Optional<Address> address = AddressOwners.address(text.value());
			for (EffectiveNetwork network : cluster.networks().all()) {
				address.flatMap(own -> cluster.subnets().containing(network, own))
						.ifPresent(subnet -> subnets.add(subnet.value().toString()));
			}
		}
		if (subnets.isEmpty()) {
			cluster.networks().all().stream()
					.min(Comparator.comparing(network -> cluster.networks().gateways(network).isEmpty()))
					.map(network -> network.design().getSubnet()).ifPresent(subnet -> subnets.add(subnet.toString()));
		}
		return subnets.stream().distinct().toList();
	}

	private Optional<Runnable> decideOnWrites(ReplicatedDatabase database) {
		if (database.loss() != ReplicatedDatabase.Loss.UNACCEPTED || database.service().isEmpty()) {
			return Optional.empty();
		}
		Block service = database.service().get().design();
		if (database.canBeMadeSynchronous()) {
			return Optional.of(() -> ServiceSetup.setMayLoseWrites(service, false));
		}
		// Unless the user accepts the loss, the dialog shows the error that names the other ways.
		if (isAccepted(LOST_WRITES)) {
			return Optional.of(() -> ServiceSetup.setMayLoseWrites(service, true));
		}
		return Optional.empty();
	}

	/** The agent would derive one from the resource's name. */
	private static boolean lacksSerial(AgentNeeds agent) {
		return agent.type().equals("iSCSILogicalUnit") && agent.parameter("scsi_sn").isEmpty();
	}

	private void setSerial(AgentNeeds unit) {
		EObject element = unit.origin().element();
		if (element instanceof ResourceStatement stated) {
			CibRows.addPair(stated, "params", "scsi_sn", entries.identities().serial(subject(stated)));
		} else if (element instanceof ServiceResource resource) {
			Parameters.set(resource, "scsi-sn", entries.identities().serial(subject(resource)));
		}
	}

	private void identifyGuests() {
		Identities identities = entries.identities();
		for (Guest guest : EcoreUtil2.getAllContentsOfType(design, Guest.class)) {
			if (!old.contains(guest)) {
				identities.give(guest, subject(guest));
			}
			for (GuestNic nic : EcoreUtil2.getAllContentsOfType(guest, GuestNic.class)) {
				if (!old.contains(nic) && nic.getMac() == null) {
					identities.give(nic, subject(guest), Identities.macs(design));
				}
			}
		}
	}

	/** The size of the design tells it from an earlier thing of the same name and seed, which may have been renamed. */
	private String subject(Named thing) {
		return thing.getName() + " " + old.size();
	}
}
