package org.clusterwright.formats.firewalls;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.ServiceSetup;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Firewall;

/** A rule for a service's floating address that was added with a source, or has gained one. */
final class NewClient {
	private NewClient() {
	}

	/** {@code syntax} has the groups {@code client} and {@code address}. */
	static Optional<List<DesignChange>> in(NativeDiff difference, Pattern syntax, EffectiveCluster cluster) {
		boolean added = difference instanceof NativeDiff.Added;
		if (difference instanceof NativeDiff.Changed line && syntax.matcher(line.before().key()).matches()) {
			return Optional.empty();
		}
		return difference.newLine().map(line -> syntax.matcher(line.key())).filter(Matcher::matches).filter(rule -> ValueType.SUBNET.accepts(rule.group("client")))
				.flatMap(rule -> cluster.services().all().stream().filter(s -> has(cluster, s, rule.group("address"))).findFirst()
						// Adding a rule must not shut out those who can connect now.
						.filter(s -> !added || !s.clients().isEmpty()).map(s -> List.of(admit(s, rule.group("client")))));
	}

	/** No change unless there are some, and all are valid. */
	static List<DesignChange> ofSsh(EffectiveCluster cluster, List<String> clients) {
		return clients.isEmpty() || !clients.stream().allMatch(ValueType.SUBNET::accepts) ? List.of()
				: List.of(new DesignChange(Reach.HERE, "firewall: " + Firewall.SSH_CLIENTS + " " + String.join(", ", clients), () -> Parameters.set(
						Parameters.section(cluster.design(), "firewall"), Firewall.SSH_CLIENTS, clients.stream().map(Parameters::text).toList())));
	}

	private static boolean has(EffectiveCluster cluster, EffectiveService service, String address) {
		return cluster.servicePrograms().of(service).stream().flatMap(u -> u.addresses().stream()).anyMatch(a -> a.value().equals(address));
	}

	private static DesignChange admit(EffectiveService service, String client) {
		return new DesignChange(Reach.HERE, DesignWords.title(service.design()) + ": clients " + client, () -> ServiceSetup.set(service.design(), "clients",
				Stream.concat(service.clients().stream().map(Effective::value), Stream.of(client)).distinct().toList()));
	}
}
