package org.clusterwright.formats.firewalls;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.edit.ServiceSetup;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;

/**
 * Finds a service's {@code clients} in the rules for its addresses, or else for its ports. Without them its ports would
 * open to everybody.
 */
record ClientsImport(ImportableFormat format, DesignDraft draft, NativePath path, FoundFile file) {
	private static final Pattern ADDRESS = Pattern.compile("(?<![\\w.:])[0-9a-f]*[.:][0-9a-f.:]+(?:/[0-9]+)?");

	void read() {
		List<List<String>> rules = file.text().lines().map(ClientsImport::addresses).toList();
		EffectiveCluster cluster = draft.effective();
		List<Block> limited = new ArrayList<>();
		long before = additions();
		for (EffectiveService service : cluster.services().all()) {
			List<String> own = service.addresses().stream().map(Effective::value).toList();
			List<String> clients = own.isEmpty() ? clientsOfPorts(cluster, service)
					: rules.stream().filter(rule -> !Collections.disjoint(rule, own)).flatMap(List::stream)
							.filter(address -> !own.contains(address)).distinct().toList();
			if (!clients.isEmpty() && service.clients().isEmpty()) {
				ServiceSetup.set(service.design(), "clients", clients);
				limited.add(service.design());
			}
		}
		if (!limited.isEmpty() && additions() >= before) {
			limited.forEach(service -> ServiceSetup.set(service, "clients", List.of()));
		}
	}

	private static List<String> addresses(String rule) {
		return ADDRESS.matcher(rule).results().map(MatchResult::group).filter(ValueType.SUBNET::accepts).toList();
	}

	/** The nodes get rules for such a service too, without being among its clients. */
	private List<String> clientsOfPorts(EffectiveCluster cluster, EffectiveService service) {
		List<Pattern> ports = Stream.concat(
				cluster.firewall().listeners(service).stream().flatMap(used -> used.program().tcp().stream()),
				cluster.services().agents(service).stream().flatMap(agent -> agent.clientPorts().stream())
						.map(port -> port.range().value()))
				.map(port -> Pattern.compile("port[ =].*(?<![\\w.-])" + port + "(?![\\w.-])")).toList();
		Set<String> floating = cluster.services().all().stream().flatMap(other -> other.addresses().stream())
				.map(Effective::value).collect(Collectors.toSet());
		return file.text().lines().filter(rule -> ports.stream().anyMatch(port -> port.matcher(rule).find()))
				.map(ClientsImport::addresses).filter(addresses -> addresses.size() == 1).map(List::getFirst)
				.filter(source -> !floating.contains(source) && cluster.addressOwners().of(source)
						.filter(owner -> owner.kind() == AddressOwners.Kind.NODE).isEmpty())
				.distinct().toList();
	}

	/** How many rules the design generates that the file does not have. */
	private long additions() {
		Set<String> found = format.facts(path.text(), file.text()).stream().map(NativeFact::key)
				.collect(Collectors.toSet());
		return format.file(draft.effective(), draft.nodeOf(file).getName(), path).stream()
				.flatMap(own -> format.facts(path.text(), own.content().text()).stream())
				.filter(fact -> !found.contains(fact.key())).count();
	}
}
