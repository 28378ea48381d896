import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.runbook.RunbookSection;
import org.clusterwright.core.runbook.RunbookStep;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.values.Address;

/**
 * Prints the hardware and the runbook's commands of a design as JSON, for design.py. The arguments are the design,
 * which must have no errors, and optionally a stack.
 */
public final class DescribeRack {
	record Site(String name, String stack, List<String> packages, List<Network> networks, List<Node> nodes,
			List<Device> pdus, List<Section> runbook, List<Device> arbiters, long watchdogSeconds,
			List<Target> targets) {
	}

	/** An iSCSI target. The name of each portal is its port. */
	record Target(String name, String iqn, List<Device> portals, List<String> initiators, String user,
			List<Disk> luns) {
	}

	/** Networks with the same {@code link} share their cables. */
	record Network(String name, String link, long vlan, String subnet, String gateway, boolean replication,
			boolean corosync) {
	}

	record Node(String name, String hostName, List<String> addresses, List<Nic> nics, List<Disk> disks,
			List<Device> bmcs, List<Supply> supplies) {
	}

	/** {@code position} counts the links of a bond from 1, and is 0 for a NIC in no bond. */
	record Nic(String name, String mac, String link, long position, String via) {
	}

	record Disk(String name, long sectors, long sectorSize, String label, boolean shared, String wwid,
			List<Partition> installed) {
	}

	/** A partition that the operating system's installer creates. */
	record Partition(long number, long start, long sectors, String kind, boolean root) {
	}

	record Device(String name, String address, String network, String via) {
	}

	record Supply(String pdu, String outlet) {
	}

	record Section(String chapter, String title, List<Step> steps) {
	}

	record Step(String caption, List<String> lines, List<String> nodes, boolean onEach, boolean inProgram) {
	}

	private final EffectiveCluster cluster;
	private final Wiring wiring;

	private DescribeRack(EffectiveCluster cluster) {
		this.cluster = cluster;
		wiring = Wiring.of(cluster);
	}

	public static void main(String[] args) throws IOException {
		ClusterLanguage language = new ClusterLanguage();
		if (args.length > 1) {
			language = language.on(StackName.of(args[1]).orElseThrow());
		}
		String text = Files.readString(Path.of(args[0]));
		DescribeRack rack = new DescribeRack(Stacks.effective(language.parse(text).root().orElseThrow()));
		System.out.println(new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(rack.site()));
	}

	private Site site() {
		List<Device> pdus = Statements.all(cluster.design(), Pdu.class).stream().filter(p -> p.getAddress() != null)
				.map(p -> device(p.getName(), p.getAddress(), p)).toList();
		return new Site(cluster.name().value(), cluster.stack().name().toString(),
				cluster.packages().stream().map(RequiredPackage::name).toList(),
				cluster.networks().all().stream().map(this::network).toList(),
				cluster.nodes().stream().map(this::node).toList(), pdus, runbook(),
				QuorumDevice.of(cluster).map(this::arbiter).stream().toList(),
				cluster.stack().sbd(cluster).map(sbd -> sbd.watchdogSeconds()).orElse(0L),
				cluster.iscsi().all().stream().map(this::target).toList());
	}

	private Target target(EffectiveTarget target) {
		List<Device> portals = target.portals().stream().map(Effective::value)
				.map(portal -> new Device(String.valueOf(portal.port()), portal.address().toString(),
						text(wiring.network(portal.address()).map(EffectiveNetwork::name)), "")).toList();
		return new Target(target.name(), text(target.iqn()), portals,
				cluster.nodes().stream().map(node -> cluster.iscsi().initiator(node).value()).toList(),
				text(Settings.text(target.design(), "username")),
				target.disks().stream().map(disk -> disk(disk, cluster.partitions().common())).toList());
	}

	private Device arbiter(QuorumDevice device) {
		String address = text(device.host());
		return new Device(text(Settings.text(device.design(), "host")), address,
				text(AddressOwners.address(address).flatMap(wiring::network).map(EffectiveNetwork::name)), "");
	}

	private Network network(EffectiveNetwork network) {
		Long vlan = network.design().getVlan();
		return new Network(network.name().value(), network.link().value(), vlan == null ? 0 : vlan,
				text(network.subnet()), text(cluster.networks().gateway(network)),
				cluster.networks().replicationNetwork().filter(n -> n.design() == network.design()).isPresent(),
				cluster.networks().isRing(network));
	}

	private Node node(EffectiveNode node) {
		StorageLayout layout = cluster.partitions().of(node);
		String name = node.name().value();
		List<Device> bmcs = cluster.hardware().bmc(node).filter(b -> b.getAddress() != null)
				.map(b -> device(name, b.getAddress(), b)).stream().toList();
		List<Supply> supplies = wiring.supplies(node).stream().map(s -> new Supply(
				s.getPdu() == null ? "" : s.getPdu().getName(), s.getOutlet() == null ? "" : s.getOutlet().toString()))
				.toList();
		return new Node(name, node.uname().value(),
				cluster.networks().all().stream().map(n -> text(cluster.networks().address(node, n))).toList(),
				cluster.hardware().nics(node).stream().map(DescribeRack::nic).toList(),
				layout.disks().stream().filter(d -> cluster.iscsi().of(d).isEmpty()).map(d -> disk(d, layout)).toList(),
				bmcs, supplies);
	}

	private static Nic nic(EffectiveNic nic) {
		// A network knows a NIC without a bond by the name that the bundle gives it.
		String link = nic.bond().map(b -> b.name().value())
				.or(() -> nic.networks().stream().findFirst().map(n -> n.link().value())).orElse(nic.name().value());
		long position = nic.bond().isEmpty() ? 0 : nic.link().map(Effective::value).orElse(1L);
		return new Nic(nic.name().value(), text(nic.mac()), link, position, via(nic.design()));
	}

	private static Disk disk(PlannedDisk disk, StorageLayout layout) {
		List<Partition> installed = disk.partitions().stream().filter(p -> layout.system().isOn(p) && p.isPlaced())
				.map(p -> new Partition(p.number(), p.start().orElseThrow().value(), p.sectors(), p.kind().toString(),
						"/".equals(p.design().getMountPoint())))
				.toList();
		return new Disk(disk.name(), disk.sectors().map(Effective::value).orElse(0L), disk.sectorSize().value(),
				disk.isGpt() ? "gpt" : "dos", disk.shared().value(), text(disk.wwid()), installed);
	}

	private Device device(String name, Address address, Plugged plugged) {
		return new Device(name, address.toString(), wiring.network(address).map(n -> n.name().value()).orElse(""),
				via(plugged));
	}

	private List<Section> runbook() {
		Plan plan = (Plan) new Planner().plan(cluster, List.of());
		Document runbook = Manuals.runbook(cluster, plan, Optional.empty());
		List<String> nodes = cluster.nodes().stream().map(n -> n.name().value()).toList();
		return RunbookSection.of(runbook, nodes).stream().map(DescribeRack::section).toList();
	}

	private static Section section(RunbookSection section) {
		Iterator<RunbookStep> steps = section.steps().iterator();
		return new Section(section.chapter(), section.title(), section.blocks().stream()
				.filter(Block.Commands.class::isInstance).map(b -> step((Block.Commands) b, steps.next())).toList());
	}

	private static Step step(Block.Commands commands, RunbookStep step) {
		return new Step(commands.where().text(), step.lines(), step.nodes(), step.onEach(), step.inProgram());
	}

	private static String via(Plugged plugged) {
		return plugged.getSwitch() == null ? "" : plugged.getSwitch().getName();
	}

	private static String text(Optional<? extends Effective<?>> value) {
		return value.map(v -> v.value().toString()).orElse("");
	}
}
