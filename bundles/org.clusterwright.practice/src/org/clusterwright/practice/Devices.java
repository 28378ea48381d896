package org.clusterwright.practice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

import org.clusterwright.model.catalog.PracticeAgents;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AddressOwners.Owner;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.text.AgentFlags;
import org.clusterwright.model.values.Address;
import org.clusterwright.practice.RoomPlan.Login;
import org.eclipse.emf.ecore.EObject;

/**
 * The BMCs, PDUs and other hosts of the practice cluster. What they switch comes from the design's {@code bmc} and {@code psu} statements alone, so a fence device with the
 * wrong address or outlet hits the wrong node. The fence devices only say which logins and ports work.
 */
final class Devices {
	private static final String STONITH = "stonith";
	/** What fits into IPMI's fields and means nothing to the simulator's configuration file. */
	private static final Pattern IPMI_USER = Pattern.compile("[!-~&&[^\"'\\\\$#]]{1,15}");
	private static final Pattern IPMI_PASSWORD = Pattern.compile("[!-~&&[^\"'\\\\$#]]{0,19}");
	/** ipmi_sim ends a value at a space, and keeps the last byte of each field for a zero. */
	private static final Pattern IPMI_SECRET = Pattern.compile("[!-~]{0,19}");
	private static final int IPMI_PORT = 623;
	private static final int TELNET_PORT = 23;
	private static final int QNETD_PORT = 5403;
	private static final int OUTLETS = 24;
	private static final int MOST_LOGINS = 10;
	/** Of PDUs, and of other hosts. */
	private static final int MOST = 32;

	final List<RoomPlan.Bmc> bmcs = new ArrayList<>();
	final List<RoomPlan.Pdu> pdus = new ArrayList<>();
	final List<RoomPlan.Host> hosts = new ArrayList<>();
	/** A sentence for each device that nothing answers for. */
	final List<String> unsimulated = new ArrayList<>();

	final List<String> absent;
	final VirtualFencing virtual;
	private final EffectiveCluster cluster;
	private final Cabling cabling;
	private final Map<Address, List<Primitive>> callers = new HashMap<>();
	private final Set<Address> taken = new HashSet<>();

	Devices(EffectiveCluster cluster, Cabling cabling, List<Primitive> resources) {
		this.cluster = cluster;
		this.cabling = cabling;
		absent = resources.stream().filter(r -> r.standard().equals(STONITH) && !PracticeAgents.isSimulated(r.type())).map(Primitive::id).toList();
		virtual = new VirtualFencing(cluster);
		resources.stream().filter(r -> r.standard().equals(STONITH)).forEach(this::addCaller);
		cluster.nodes().forEach(node -> cluster.hardware().bmc(node).filter(b -> b.getAddress() != null).ifPresent(bmc -> addBmc(node, bmc)));
		Statements.all(cluster.design(), Pdu.class).stream().filter(p -> p.getAddress() != null).limit(MOST).forEach(this::addPdu);
		cluster.quorum().disk().ifPresent(this::addQuorumHost);
		hosts.addAll(virtual.hosts(cabling, taken, MOST));
		// They answer ping, for the agents and heuristics that ask. A "host" may be a service's address, which must stay free.
		cluster.addressOwners().all().stream().filter(o -> o.kind() == AddressOwners.Kind.GATEWAY && taken.add(o.address())).limit(MOST).forEach(
				o -> cabling.attach(o.address(), (rack, node) -> rack.reaches(node, Optional.of(o.address()))).ifPresent(p -> hosts.add(new RoomPlan.Host(o.name(), p, false, 0))));
	}

	/** Why a call cannot show here what it would do to the real hardware. */
	Optional<String> obstacle(EffectiveFenceCall call) {
		Map<String, String> parameters = new HashMap<>();
		cluster.fencing().input(call).forEach((name, value) -> parameters.put(name, Secrets.PLACEHOLDER.matcher(value.value()).replaceAll(PracticePlan.PASSWORD)));
		Primitive device = new Primitive("", STONITH, "", parameters.getOrDefault("agent", ""), parameters);
		boolean unwired = !isIpmi(device) && !PracticeAgents.isVirtual(device.type())
				&& Wiring.of(cluster).supplies(call.victim()).stream().noneMatch(s -> s.getPdu() != null && s.getOutlet() != null);
		return obstacle(device).or(() -> Optional.of("the design does not say which outlets feed " + call.victim().name().value()).filter(reason -> unwired));
	}

	private Optional<String> obstacle(Primitive device) {
		if (PracticeAgents.isVirtual(device.type())) {
			return virtual.obstacle(device);
		}
		boolean ipmi = isIpmi(device);
		if (!PracticeAgents.isSimulated(device.type())) {
			return Optional.of("there is no simulated device for " + device.type() + ", only for fence_ipmilan and its aliases, fence_apc, libvirt, VMware, Proxmox and SBD");
		}
		if (!ipmi && device.parameter("ssh", "secure")
				.filter(text -> AgentFlags.isOn(AgentFlags.STONITH + device.type(), "ssh", text)).isPresent()) {
			return Optional.of("the simulated PDUs speak telnet, not SSH");
		}
		if (owner(device).filter(o -> o.kind() == (ipmi ? AddressOwners.Kind.BMC : AddressOwners.Kind.PDU)).isEmpty()) {
			return Optional.of("the design has no " + (ipmi ? "'bmc'" : "'pdu'") + " with the address " + device.parameter("ip", "ipaddr").orElse("of this device"));
		}
		if (device.parameter("password_script", "passwd_script").isPresent()) {
			return Optional.of("its password comes from a script");
		}
		boolean fits = !ipmi || fitsBmc(login(device));
		return fits ? Optional.empty() : Optional.of("the simulated BMCs need a user name of 1 to 15 and a password of up to 19 "
				+ "ASCII characters, without spaces or \" ' \\ $ or #");
	}

	/** Refuses values of secrets that a BMC would need and cannot take. */
	void check(Map<String, String> secrets) throws PracticeException {
		for (RoomPlan.Bmc bmc : bmcs) {
			if (!bmc.logins().stream().map(login -> filled(login.password(), secrets))
					.allMatch(IPMI_SECRET.asMatchPredicate())) {
				throw new PracticeException("the simulated " + bmc.name() + " cannot take its new password: it needs "
						+ "up to 19 ASCII characters without spaces. Practice with another value");
			}
		}
	}

	private static boolean fitsBmc(Login login) {
		return IPMI_USER.matcher(filled(login.user(), Map.of())).matches()
				&& IPMI_PASSWORD.matcher(filled(login.password(), Map.of())).matches();
	}

	private static String filled(String text, Map<String, String> secrets) {
		return Secrets.PLACEHOLDER.matcher(text).replaceAll(
				secret -> Matcher.quoteReplacement(secrets.getOrDefault(secret.group(1), PracticePlan.PASSWORD)));
	}

	private void addCaller(Primitive device) {
		obstacle(device).ifPresentOrElse(reason -> unsimulated.add("The fence device " + device.id() + " will fail here: " + reason + "."),
				() -> owner(device).filter(o -> !PracticeAgents.isVirtual(device.type()))
						.ifPresent(o -> callers.computeIfAbsent(o.address(), a -> new ArrayList<>()).add(device)));
	}

	private Optional<Owner> owner(Primitive device) {
		return device.parameter("ip", "ipaddr").flatMap(cluster.addressOwners()::of);
	}

	private static boolean isIpmi(Primitive device) {
		return PracticeAgents.isIpmi(device.type());
	}

	private void addBmc(EffectiveNode node, Bmc bmc) {
		Address address = bmc.getAddress();
		cabling.attach(address, (rack, from) -> rack.reaches(from, bmc)).ifPresent(
				port -> bmcs.add(new RoomPlan.Bmc(name(Part.Kind.BMC, bmc), node.name().value(), address.toString(), port, listen(address, IPMI_PORT), logins(address))));
		taken.add(address);
	}

	private void addPdu(Pdu pdu) {
		Address address = pdu.getAddress();
		LongStream used = cluster.nodes().stream().flatMap(n -> Wiring.of(cluster).supplies(n).stream()).filter(s -> s.getPdu() == pdu && s.getOutlet() != null).mapToLong(Psu::getOutlet);
		List<String> outlets = LongStream.concat(LongStream.rangeClosed(1, OUTLETS), used).distinct().sorted().mapToObj(Long::toString).toList();
		cabling.attach(address, (rack, from) -> rack.reaches(from, pdu)).ifPresent(
				port -> pdus.add(new RoomPlan.Pdu(name(Part.Kind.PDU, pdu), address.toString(), port, listen(address, TELNET_PORT), logins(address), outlets)));
		taken.add(address);
	}

	private void addQuorumHost(Section device) {
		String host = Settings.text(device, "host").map(Effective::value).orElse("");
		Optional<RoomPlan.Port> port = AddressOwners.address(host).or(() -> cluster.addressOwners().of(host).map(Owner::address)).filter(taken::add)
				.flatMap(address -> cabling.attach(address, (rack, node) -> rack.reachesQuorumDevice(node)));
		port.ifPresentOrElse(p -> hosts.add(new RoomPlan.Host(host, p, true, portNumber(Settings.text(device, "port").map(Effective::value)).orElse(QNETD_PORT))),
				() -> unsimulated.add("The quorum device will have no vote here: the design has no reachable address for " + host + ". Add 'host " + host + " ADDRESS'."));
	}

	private List<Login> logins(Address address) {
		return callers.getOrDefault(address, List.of()).stream().map(Devices::login).distinct().limit(MOST_LOGINS).toList();
	}

	private int listen(Address address, int usual) {
		return callers.getOrDefault(address, List.of()).stream().flatMap(d -> portNumber(d.parameter("ipport")).stream()).findFirst().orElse(usual);
	}

	private String name(Part.Kind kind, EObject design) {
		return Parts.of(cluster).of(kind, design).orElseThrow().name();
	}

	private static Optional<Integer> portNumber(Optional<String> text) {
		return text.filter(t -> t.matches("[1-9][0-9]{0,4}")).map(Integer::valueOf).filter(n -> n <= 0xffff);
	}

	private static Login login(Primitive device) {
		return new Login(device.parameter("username", "login").orElse(""), device.parameter("password", "passwd").orElse(""));
	}
}
