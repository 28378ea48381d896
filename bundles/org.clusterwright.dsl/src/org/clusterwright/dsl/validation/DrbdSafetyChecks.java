package org.clusterwright.dsl.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.DrbdOption;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Settings of DRBD that can lose what was written, above all when a service moves to the other node. {@link DrbdOptionChecks} has the stricter rules for two primaries. */
public class DrbdSafetyChecks extends DslChecks {
	private static final String ALWAYS = "always-asbp";
	private static final String AFTER_SB = "after-sb-";
	private static final String OVERWRITES = "can overwrite data that a primary is using";
	private static final String DISCARDS = "automatically discards one node's writes";
	private static final String REBOOTS = "may reboot a primary and discard its data";
	private static final Map<String, String> RISKS = Map.of("violently-as0p", OVERWRITES, "violently", OVERWRITES, "call-pri-lost-after-sb", REBOOTS, "call-pri-lost", REBOOTS,
			"discard-younger-primary", DISCARDS, "discard-older-primary", DISCARDS, "discard-least-changes", DISCARDS, "discard-local", DISCARDS, "discard-remote", DISCARDS);

	@Check
	public void nothingWrittenIsLost(Drbd drbd) {
		EffectiveCluster cluster = effective(drbd);
		Replication replication = cluster.replication();
		if (replication.design().orElse(null) != drbd) {
			return;
		}
		Set<List<Object>> reported = new HashSet<>();
		for (ReplicatedResource resource : replication.resources()) {
			Findings findings = new Findings(resource, reported);
			if (!replication.isDualPrimary(resource)) {
				failover(cluster, resource, findings);
			}
			leftOut(cluster, resource, findings);
			for (String policy : List.of("after-sb-0pri", "after-sb-1pri", "after-sb-2pri", "rr-conflict")) {
				replication.option(resource, "net", policy).filter(p -> RISKS.containsKey(p.value())).filter(p -> !(policy.startsWith(AFTER_SB) && replication.isDualPrimary(resource)))
						.ifPresent(p -> findings.add(Code.DRBD_POLICY, p.value().startsWith("violently") ? Severity.ERROR : Severity.WARNING, p, Arg.of("parameter", written(p, policy)), p.value(), RISKS.get(p.value()), "use " + written(p, policy) + " disconnect"));
			}
			set(replication, resource, "net", ALWAYS)
					.ifPresent(o -> findings.add(Code.DRBD_POLICY, Severity.WARNING, o.text(), Arg.of("parameter", ALWAYS), "yes", "applies the recovery policies even to unrelated data", "remove it"));
			disk(replication, resource, findings);
		}
	}

	/** What an imported configuration lacks. With two primaries or a service that moves, other rules make missing fencing an error. */
	private static void leftOut(EffectiveCluster cluster, ReplicatedResource resource, Findings findings) {
		Replication replication = cluster.replication();
		replication.leftOut("protocol").filter(word -> !replication.dialect().hasNetProtocol())
				.filter(word -> !replication.protocol(resource).isSet() && set(replication, resource, "net", "protocol").isEmpty())
				.ifPresent(word -> findings.add(Code.DRBD_NO_PROTOCOL, Severity.ERROR, word, resource.name().value()));
		replication.leftOut("fencing").filter(word -> replication.option(resource, "disk", "fencing").orElseThrow().origin().equals(word.origin()) && !replication.hasQuorum(resource))
				.filter(word -> !replication.isDualPrimary(resource) && moving(cluster, r -> r == resource).isEmpty())
				.ifPresent(word -> findings.add(Code.DRBD_UNFENCED, Severity.WARNING, word, resource.name().value()));
	}

	/** As the design calls it: the policies after a split brain have names of their own there. */
	private static String written(Effective<String> value, String option) {
		return value.origin().element() instanceof Setting setting ? setting.getKey() : option;
	}

	private static void failover(EffectiveCluster cluster, ReplicatedResource resource, Findings findings) {
		Replication replication = cluster.replication();
		if (moving(cluster, r -> r == resource).isEmpty()) {
			return;
		}
		replication.option(resource, "startup", "become-primary-on").filter(b -> !b.value().equals("both"))
				.ifPresent(b -> findings.add(Code.DRBD_PRIMARY_AT_BOOT, Severity.ERROR, b, "'" + resource.name().value() + "'", Wording.list(moving(cluster, r -> r == resource))));
		Effective<String> protocol = replication.protocol(resource);
		if (!protocol.value().equals("C")) {
			boolean sent = protocol.value().equals("B");
			findings.add(Code.FAILOVER_PROTOCOL, sent ? Severity.WARNING : Severity.ERROR, protocol, protocol.value(), sent ? "both nodes lose power" : "a node fails",
					Wording.list(moving(cluster, r -> replication.protocol(r).origin().element() == protocol.origin().element())));
		}
		Effective<String> fencing = replication.option(resource, "disk", "fencing").orElseThrow();
		if (fencing.value().equals("dont-care") && !replication.hasQuorum(resource)) {
			findings.add(Code.FAILOVER_FENCING, Severity.ERROR, fencing,
					Wording.list(moving(cluster, r -> replication.option(r, "disk", "fencing").orElseThrow().origin().element() == fencing.origin().element())));
		}
	}

	/** The services and guests with data on such resources that can run on both hosts. */
	private static List<String> moving(EffectiveCluster cluster, Predicate<ReplicatedResource> which) {
		return cluster.services().all().stream().filter(s -> cluster.storageStart().replicasOf(s).stream().filter(which).anyMatch(r -> s.nodes().stream().filter(r::isOn).count() > 1))
				.map(s -> "'" + s.name().value() + "'").distinct().toList();
	}

	private static void disk(Replication replication, ReplicatedResource resource, Findings findings) {
		set(replication, resource, "disk", "no-disk-drain").ifPresent(o -> findings.add(Code.DISK_ORDER, Severity.ERROR, o.text()));
		for (String flush : List.of("no-disk-flushes", "no-md-flushes")) {
			set(replication, resource, "disk", flush).ifPresent(o -> findings.add(Code.DISK_FLUSHES, Severity.WARNING, o.text(), written(o.text(), flush).equals(flush) ? flush : flush.substring("no-".length()) + " no"));
		}
	}

	private static Optional<DrbdOption> set(Replication replication, ReplicatedResource resource, String section, String option) {
		return resource.options().find(section, option).or(() -> replication.common().find(section, option)).filter(o -> !o.text().value().equals("no"));
	}

	/** What is written once for all resources is reported once. */
	private final class Findings {
		private final ReplicatedResource resource;
		private final Set<List<Object>> reported;

		Findings(ReplicatedResource resource, Set<List<Object>> reported) {
			this.resource = resource;
			this.reported = reported;
		}

		void add(Code code, Severity severity, Effective<String> value, Object... args) {
			EObject place = value.origin().element();
			if (reported.add(List.of(code, place))) {
				reportValue(code, severity, value, resource.design(), args);
			}
		}
	}
}
