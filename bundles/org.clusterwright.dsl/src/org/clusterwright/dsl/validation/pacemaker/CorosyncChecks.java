package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.stack.pacemaker.Totem;
import org.eclipse.xtext.validation.Check;

/** Links, encryption and quorum of corosync; from corosync.conf(5), votequorum(5) and corosync-qdevice(8). */
@ForStack(family = StackFamily.PACEMAKER)
public class CorosyncChecks extends DslChecks {
	/** The default before corosync 3.1, which was raised because it fenced busy nodes. */
	private static final long SHORT_TOKEN = 1000;
	private static final Pattern KEY = Pattern.compile("[\\w.-]+");
	private static final Pattern VALUE = Pattern.compile("[^{\\p{Cntrl}]*");

	@Check
	public void valuesCanBeWritten(Cluster cluster) {
		CorosyncTree.derived(effective(cluster)).all().forEach(section -> section.attributes().forEach((key, value) -> {
			if (!KEY.matcher(key).matches() || !VALUE.matcher(value.value()).matches()) {
				refuse(value, "its configuration has no way to quote this; avoid braces and line breaks");
			}
		}));
	}

	@Check
	public void totemIsConsistent(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Totem totem = new Totem(effective);
		if (!totem.isKnet() && !totem.hasRings()) {
			Stream.of(totem.cipher(), totem.hash()).filter(c -> !c.value().equals("none")).forEach(c -> refuse(c, "only the knet transport encrypts" + CorosyncRefusals.AS_IN_2));
		} else if (totem.hash().value().equals("none") && !totem.cipher().value().equals("none")) {
			refuse(totem.hash(), "encryption needs a hash; also set 'crypto-cipher none'");
		}
		written(cluster, "totem", "token").filter(t -> totem.tokenMillis() > 0 && totem.tokenMillis() <= SHORT_TOKEN)
				.ifPresent(t -> reportOrigin(Code.TOKEN_SHORT, t.origin(), totem.tokenMillis()));
	}

	@Check
	public void secondLinkWorks(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Totem totem = new Totem(effective);
		List<Effective<String>> addresses = CorosyncTree.of(effective).all().map(s -> s.attributes().get("ring1_addr")).filter(Objects::nonNull).toList();
		if (addresses.isEmpty()) {
			return;
		}
		if (!totem.isKnet() && !totem.hasRings()) {
			refuse(totem.transport(), "only the knet transport supports a second link" + CorosyncRefusals.AS_IN_2);
		} else if (addresses.size() < effective.nodes().size()) {
			refuse(addresses.getFirst(), "every node needs an address on the second link");
		}
		List<EffectiveNetwork> links = totem.links();
		if (Locking.isNeeded(effective)) {
			reportOrigin(Code.TWO_LINKS_WITH_DLM, links.size() > 1 ? links.get(1).name().origin() : addresses.getFirst().origin());
		}
		if (links.size() > 1 && !links.get(0).link().value().isEmpty() && links.get(0).link().value().equals(links.get(1).link().value())) {
			report(Code.RINGS_ON_ONE_LINK, links.get(1).design(), Literals.NETWORK__ROLES, links.get(1).name().value(), links.get(0).name().value(), links.get(1).link().value());
		}
	}

	@Check
	public void loneNodeWaits(Cluster cluster) {
		Effective<Boolean> twoNode = effective(cluster).quorum().twoNode();
		if (twoNode.value() && written(cluster, "votequorum", "wait-for-all").isEmpty()) {
			reportOrigin(Code.WAITS_FOR_ALL, twoNode.origin());
		}
		effective(cluster).daemons().section("votequorum").filter(s -> twoNode.value()).flatMap(s -> Settings.flag(s, "wait-for-all")).filter(on -> !on.value())
				.ifPresent(off -> reportOrigin(Code.UNSAFE_PROPERTY, off.origin(), "wait-for-all no", "a fenced node that starts without a network fences the survivor"));
	}

	@Check
	public void quorumDeviceDecidesAlone(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		QuorumDevice.of(effective).ifPresent(device -> {
			if (effective.quorum().twoNode().value()) {
				refuse(effective.quorum().twoNode(), "a quorum device cannot be combined with two-node; remove this line");
			}
			CorosyncTree.derived(effective).child("quorum").map(q -> q.attributes().get("two_node")).filter(on -> on.value().equals("1") && !effective.quorum().twoNode().value())
					.ifPresent(on -> refuse(on, "a quorum device cannot be combined with two_node; remove this option"));
			for (String key : List.of("auto-tie-breaker", "last-man-standing")) {
				effective.daemons().section("votequorum").flatMap(s -> Settings.flag(s, key)).filter(Effective::value)
						.ifPresent(on -> refuse(on, "a quorum device cannot be combined with " + key));
			}
			effective.daemons().section("votequorum").flatMap(s -> Settings.flag(s, "wait-for-all")).filter(Effective::value)
					.ifPresent(on -> reportOrigin(Code.WAITS_DESPITE_QDEVICE, on.origin()));
			effective.nodes().stream().filter(n -> n.votes().value() != 1).forEach(n -> refuse(n.votes(), "a quorum device needs one vote per node"));
			device.host().ifPresentOrElse(host -> outside(effective, host), () -> report(Code.QDEVICE_HOST, device.design(), Literals.NAMED__NAME, "set 'host'"));
		});
	}

	private void outside(EffectiveCluster cluster, Effective<String> host) {
		String name = host.value();
		if (cluster.addressOwners().of(name).flatMap(AddressOwners.Owner::node).isPresent() || cluster.guests().all().stream().anyMatch(g -> g.name().value().equals(name))
				|| AddressOwners.address(name).filter(cluster.services().floatingAddresses()::containsValue).isPresent()) {
			reportOrigin(Code.QDEVICE_HOST, host.origin(), name + " is part of it");
		} else if (!name.matches(".*[.:].*") && cluster.addressOwners().of(name).isEmpty()) {
			reportOrigin(Code.QDEVICE_HOST_UNKNOWN, host.origin(), name);
		}
	}

	private Optional<Effective<String>> written(Cluster cluster, String section, String key) {
		return effective(cluster).daemons().value(section, key).filter(Effective::isSet);
	}

	private void refuse(Effective<?> value, String reason) {
		reportOrigin(Code.COROSYNC_REFUSES, value.origin(), reason);
	}
}
