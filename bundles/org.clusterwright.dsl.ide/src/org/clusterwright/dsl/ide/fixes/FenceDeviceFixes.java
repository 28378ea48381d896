package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.also;
import static org.clusterwright.dsl.ide.fixes.FixRule.of;
import static org.clusterwright.dsl.ide.fixes.FixRule.removing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Spelling;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Fence devices, their agents and parameters. */
final class FenceDeviceFixes {
	private static final int MOST = 4;
	private static final List<String> FOR_BMCS = List.of("fence_ipmilan", "fence_ilo", "fence_drac5");
	private static final List<String> FOR_PDUS = List.of("fence_apc_snmp", "fence_apc", "fence_eaton_snmp");

	static final List<FixRule> RULES = List.of(
			of(Code.NO_FENCE_AGENT, p -> p.at(FenceDevice.class).stream().flatMap(d -> (d.isPerNode() ? FOR_BMCS : FOR_PDUS).stream()
					.flatMap(a -> p.change(d, "Use the agent " + a, x -> x.setAgent(a))))),
			of(Code.UNKNOWN_FENCE_AGENT, FenceDeviceFixes::agent),
			of(Code.FENCE_AGENT_NOT_ON_EL6, FenceDeviceFixes::agent),
			of(Code.FENCE_DEVICE_NAME, FenceDeviceFixes::name),
			of(Code.DUPLICATE_FENCE_DEVICE, p -> p.change(FenceDevice.class, "Use the name pattern \"{name}_{short}\"", d -> d.setPattern("{name}_{short}"))),
			removing(Code.UNUSED_FENCE_DEVICE, "Remove this fence device"),
			of(Code.UNKNOWN_FENCE_PARAMETER, FenceDeviceFixes::parameter),
			also(Code.UNKNOWN_FENCE_PARAMETER, "remove", p -> p.change(Setting.class, "Remove '" + p.arg("parameter") + "'", EcoreUtil::remove)),
			of(Code.MODERN_FENCE_PARAMETER, p -> p.change(Setting.class, "Change to '" + p.arg("before") + "'", s -> s.setKey(p.arg("before")))),
			of(Code.NEWER_FENCE_PARAMETER, p -> p.change(Setting.class, "Remove '" + p.arg("parameter") + "'", EcoreUtil::remove)),
			of(Code.MISSING_FENCE_PARAMETER, FenceDeviceFixes::missing),
			of(Code.FENCE_VALUE, FenceDeviceFixes::value),
			of(Code.UNKNOWN_FENCE_ACTION, FenceDeviceFixes::action),
			of(Code.LITERAL_PASSWORD, p -> secret(p)));

	private FenceDeviceFixes() {
	}

	private static Stream<Cure> agent(Problem problem) {
		String written = problem.arg("agent").startsWith("fence_") ? problem.arg("agent") : "fence_" + problem.arg("agent").replaceFirst("^fence-?", "");
		return Spelling.nearest(written, problem.catalog().fenceAgents().names(), MOST).stream().flatMap(a -> problem.change(FenceDevice.class, "Change to '" + a + "'", d -> d.setAgent(a)));
	}

	/** None where the name is right as it is written: what is wrong comes from a node's name then. */
	private static Stream<Cure> name(Problem problem) {
		FenceDevice device = problem.at(FenceDevice.class).orElse(null);
		String written = device == null ? null : device.getPattern() != null ? device.getPattern() : device.getName();
		if (written == null || xmlId(written).equals(written)) {
			return Stream.empty();
		}
		return device.getPattern() != null ? problem.change(device, "Use the name pattern \"" + xmlId(written) + "\"", d -> d.setPattern(xmlId(written))) : NameFixes.renameTo(problem, device, xmlId(written));
	}

	/** cluster.rng: an XML ID. */
	private static String xmlId(String name) {
		String plain = name.replaceAll("[^A-Za-z0-9_.{}-]+", "_");
		return plain.matches("[A-Za-z_{].*") ? plain : "fence_" + plain;
	}

	private static Optional<FenceDevice> device(Setting setting) {
		return switch (setting.eContainer()) {
			case FenceDevice d -> Optional.of(d);
			case FenceCall c -> Optional.ofNullable(c.getDevice());
			case null, default -> Optional.empty();
		};
	}

	private static Optional<FenceAgent> agentOf(Setting setting) {
		return device(setting).map(FenceDevice::getAgent).flatMap(Stacks.catalog(setting).fenceAgents()::of);
	}

	private static Stream<Cure> parameter(Problem problem) {
		return problem.at(Setting.class).stream()
				.flatMap(s -> agentOf(s).stream().flatMap(a -> ParameterFixes.rename(problem, s, a.supportedParameters().stream().map(FenceAgent.Parameter::name).toList())));
	}

	private static Stream<Cure> value(Problem problem) {
		return problem.at(Setting.class).stream().flatMap(s -> agentOf(s).map(a -> a.parameters().get(s.getKey())).stream()
				.flatMap(p -> s.getValues().stream().filter(TextValue.class::isInstance).map(TextValue.class::cast)
						.flatMap(v -> ParameterFixes.repaired(problem, v, ValueRepair.of(p.type(), v.getText())))));
	}

	/** What takes a node away comes first. */
	private static Stream<Cure> action(Problem problem) {
		return problem.at(Setting.class).stream().flatMap(s -> agentOf(s).stream().flatMap(a -> {
			List<String> order = new ArrayList<>(Spelling.nearest(problem.arg("action"), a.actions(), 2));
			Stream.of("reboot", "off").filter(x -> a.actions().contains(x) && !order.contains(x)).forEach(order::add);
			return order.stream().flatMap(x -> problem.change(s, "Change to '" + x + "'", y -> Parameters.set(y, x)));
		}));
	}

	private static Stream<Cure> missing(Problem problem) {
		String parameter = problem.arg("parameter");
		FenceCall call = problem.at(FenceCall.class).orElse(null);
		if (call != null) {
			return port(problem, call).map(p -> problem.change(call, "Set '" + parameter + " " + p + "'", c -> Parameters.set(c, parameter, p))).orElse(Stream.empty());
		}
		FenceDevice device = problem.at(FenceDevice.class).orElse(null);
		FenceWords words = problem.catalog().fenceAgents().words();
		if (device == null) {
			return Stream.empty();
		}
		if (parameter.equals(words.password()) || parameter.equals("community")) {
			return problem.change(device, "Set '" + parameter + " secret " + device.getName() + "'", d -> Parameters.set(d, parameter, Parameters.secret(NameFixes.safe(d.getName()))));
		}
		if (parameter.equals(words.user())) {
			return problem.change(device, "Set '" + parameter + " root'", d -> Parameters.set(d, parameter, "root"));
		}
		return !parameter.equals(words.address()) ? Stream.empty() : pdus(problem, device).flatMap(p -> problem.change(device, "Use PDU '" + p.getName() + "': add 'at " + p.getName() + "'",
				d -> d.setPdu(EObjects.all(EObjects.above(d, org.clusterwright.model.design.Cluster.class), Pdu.class).filter(x -> p.getName().equals(x.getName())).findFirst().orElseThrow())));
	}

	/** Those that no device stands for yet; the one of the device's name first. */
	private static Stream<Pdu> pdus(Problem problem, FenceDevice device) {
		List<Pdu> taken = EObjects.all(problem.cluster(), FenceDevice.class).map(FenceDevice::getPdu).toList();
		return Statements.all(problem.cluster(), Pdu.class).stream().filter(p -> p.getName() != null && !taken.contains(p))
				.sorted(java.util.Comparator.comparing((Named p) -> !p.getName().equals(device.getName())));
	}

	/** The outlet that the node's own supply has on the device's PDU, else the next that nobody has. */
	static Optional<String> port(Problem problem, FenceCall call) {
		Pdu pdu = call.getDevice() == null ? null : call.getDevice().getPdu();
		Node node = EObjects.above(call, Node.class);
		return pdu == null || node == null ? Optional.empty()
				: Statements.all(node, Psu.class).stream().filter(p -> p.getPdu() == pdu && p.getOutlet() != null).map(p -> String.valueOf(p.getOutlet())).findFirst()
						.or(() -> problem.free().outlet(pdu).map(String::valueOf));
	}

	static Stream<Cure> secret(Problem problem) {
		return problem.at(Setting.class).stream().flatMap(s -> {
			Named owner = EObjects.above(s, Named.class);
			String name = NameFixes.safe(device(s).map(Named::getName).orElseGet(() -> owner == null || owner.getName() == null ? s.getKey() : owner.getName()));
			return problem.change(s, "Replace with '" + s.getKey() + " secret " + name + "'", x -> Parameters.set(x, Parameters.secret(name)));
		});
	}
}
