package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.also;
import static org.clusterwright.dsl.ide.fixes.FixRule.of;
import static org.clusterwright.dsl.ide.fixes.FixRule.removing;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.Mac;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Bonds, NICs and their hardware addresses. */
final class BondFixes {
	static final List<FixRule> RULES = List.of(
			of(Code.DUPLICATE_MAC, BondFixes::nextMac),
			of(Code.BOND_WITHOUT_NICS, BondFixes::copyNics),
			of(Code.NETWORK_NIC_MISSING, BondFixes::copyNics),
			of(Code.NICS_NOT_IMPORTED, BondFixes::copyNics),
			of(Code.INTERFACE_VARIABLE_LEFT_OUT, BondFixes::writeVariables),
			removing(Code.NODE_NAME_NOT_IN_HOSTS, "Use the default names"),
			of(Code.MULTICAST_MAC, BondFixes::singleMac),
			of(Code.NIC_IN_BOND_AND_NETWORK, p -> p.change(Nic.class, "Remove the NIC from its bond", n -> {
				n.setBond(null);
				n.setLink(null);
			})),
			of(Code.DUPLICATE_LINK, p -> p.at(Nic.class).stream().flatMap(n -> {
				long link = NextFree.link((Node) n.eContainer(), n.getBond());
				return p.change(n, "Make it link " + link, x -> x.setLink(link));
			})),
			of(Code.BOND_UNUSED, p -> p.at(Bond.class).filter(b -> EObjects.all(p.cluster(), Nic.class).noneMatch(n -> n.getBond() == b)).stream()
					.flatMap(b -> p.change(b, "Remove the bond '" + b.getName() + "'", x -> {
						Bonds bonds = (Bonds) x.eContainer();
						EcoreUtil.remove(bonds.getBonds().size() == 1 ? bonds : x);
					}))),
			of(Code.CLUSTER_BOND_MODE, p -> p.change(Bonds.class, "Set 'mode active-backup'", b -> Parameters.set(b, "mode", "active-backup"))),
			of(Code.BOND_UPDELAY_ZERO, p -> p.change(Bonds.class, "Set 'updelay 120s'", b -> Parameters.set(b, "updelay", "120s"))),
			of(Code.BOND_DELAY_NOT_MULTIPLE, BondFixes::roundDelay),
			of(Code.BOND_UNMONITORED, p -> p.change(Bonds.class, "Set 'miimon 100ms'", b -> Parameters.set(b, "miimon", "100ms"))),
			of(Code.BOND_TWO_MONITORS, p -> p.change(Bonds.class, "Use miimon only", b -> {
				Parameters.unset(b, "arp-interval");
				Parameters.unset(b, "arp-ip-target");
			})),
			also(Code.BOND_TWO_MONITORS, "arp", p -> p.change(Bonds.class, "Use arp-interval only", b -> Parameters.set(b, "miimon", "0ms"))),
			removing(Code.BOND_ARP_WITHOUT_TARGET, "Remove 'arp-interval'"),
			removing(Code.BOND_PRIMARY_MISSING, "Remove 'primary-link'"));

	private BondFixes() {
	}

	/** The next of the same maker; for guests a random one, as KVM would give. */
	private static Stream<Cure> nextMac(Problem problem) {
		GuestNic guest = problem.at(GuestNic.class).orElse(null);
		if (guest != null) {
			Mac mac = problem.free().guestMac();
			return problem.change(guest, "Change to " + mac, n -> n.setMac(mac));
		}
		return problem.at(Nic.class).stream().flatMap(nic -> {
			Mac mac = problem.free().macLike(nic.getMac());
			return problem.change(nic, "Change to " + mac + " (check the NIC's real address)", n -> n.setMac(mac));
		});
	}

	private static Stream<Cure> singleMac(Problem problem) {
		GuestNic guest = problem.at(GuestNic.class).orElse(null);
		if (guest != null) {
			Mac mac = single(guest.getMac());
			return problem.change(guest, "Change to " + mac, n -> n.setMac(mac));
		}
		return problem.at(Nic.class).filter(n -> !n.getMac().text().matches("[0:]+")).stream().flatMap(nic -> {
			Mac mac = single(nic.getMac());
			return problem.change(nic, "Change to " + mac, n -> n.setMac(mac));
		});
	}

	/** Without the bit that says "group". */
	private static Mac single(Mac mac) {
		int first = Integer.parseInt(mac.text().substring(0, 2), 16) & ~1;
		return Mac.parse(String.format(Locale.ROOT, "%02X", first) + mac.text().substring(2));
	}

	private static Stream<Cure> roundDelay(Problem problem) {
		long miimon = Long.parseLong(problem.arg("miimon"));
		return problem.at(Setting.class).stream().flatMap(s -> {
			long millis = Math.ceilDiv(Duration.parse(Settings.text(s.getValues().get(0))).millis(), miimon) * miimon;
			String text = millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
			return problem.change(s, "Change to '" + text + "'", x -> Parameters.set(x, text));
		});
	}

	private static Stream<Cure> writeVariables(Problem problem) {
		List<String> variables = problem.values("variables");
		return problem.change(Setting.class, "Set " + String.join(", ", variables), setting -> {
			if (variables.containsAll(Parameters.texts(setting.getValues()))) {
				EcoreUtil.remove(setting);
			} else {
				setting.getValues().removeIf(v -> variables.contains(Settings.text(v)));
			}
		});
	}

	/** For nodes that have no NICs at all, as after importing only one node. */
	private static Stream<Cure> copyNics(Problem problem) {
		List<Node> nodes = Statements.all(problem.cluster(), Node.class);
		String bare = nodes.stream().filter(BondFixes::hasNoNics).map(Node::getName).collect(Collectors.joining(", "));
		return nodes.stream().filter(n -> !bare.isEmpty() && !hasNoNics(n)).limit(1)
				.flatMap(n -> problem.change(n, "Copy the NICs of " + n.getName() + " to " + bare + ", without MAC addresses", BondFixes::copyNicsFrom));
	}

	private static void copyNicsFrom(Node model) {
		for (Node node : Statements.all((Cluster) model.eContainer(), Node.class).stream().filter(BondFixes::hasNoNics).toList()) {
			for (Nic nic : Statements.all(model, Nic.class)) {
				Nic copy = DesignFactory.eINSTANCE.createNic();
				copy.setName(nic.getName());
				copy.setBond(nic.getBond());
				copy.setLink(nic.getLink());
				Insertions.put(node, copy);
			}
		}
	}

	private static boolean hasNoNics(Node node) {
		return Statements.first(node, Nic.class).isEmpty();
	}
}
