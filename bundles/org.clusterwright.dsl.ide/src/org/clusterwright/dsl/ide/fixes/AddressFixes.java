package org.clusterwright.dsl.ide.fixes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.AddressUses;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Address;

/** Uses of a floating address that were left behind when it changed. */
final class AddressFixes {
	static final List<FixRule> RULES = List.of(FixRule.of(Code.SERVICE_ENDPOINT_DIFFERS, AddressFixes::follow),
			FixRule.of(Code.PROXY_BIND, AddressFixes::follow),
			FixRule.of(Code.NOTIFY_ADDRESS_UNNAMED, AddressFixes::name));

	private AddressFixes() {
	}

	private static Stream<Cure> follow(Problem problem) {
		return addresses(problem, "old").flatMap(old -> addresses(problem, "floating").flatMap(now -> {
			String title = "Change " + old + " to " + now;
			return AddressUses.isAbandoned(problem.effective(), old)
					? problem.change(Cluster.class, title + " in all resources, hosts and raw text",
							design -> AddressUses.change(design, old, now))
					: problem.change(Statement.class, title, here -> AddressUses.change(here, old, now));
		}));
	}

	private static Stream<Address> addresses(Problem problem, String name) {
		return problem.values(name).stream().flatMap(text -> AddressOwners.address(text).stream());
	}

	/** A host that is called like the service is the entry that was left behind. */
	private static Stream<Cure> name(Problem problem) {
		Address address = Address.parseAny(problem.arg("address"));
		return problem.at(Service.class).stream().flatMap(service -> {
			String name = String.valueOf(service.getName()).replace('_', '-');
			Optional<Host> host = Statements.all(problem.cluster(), Host.class).stream()
					.filter(each -> name.equals(each.getName())).findFirst();
			return ServiceAddresses.in(problem.cluster())
					.filter(ip -> ServiceAddresses.address(ip).equals(Optional.of(address))).limit(1)
					.flatMap(ip -> host.isPresent()
							? problem.change(host.get(), "Change the host '" + name + "' to " + address,
									entry -> entry.setAddress(address))
							: problem.change(ip, "Give the address 'host-name " + name + "'",
									block -> Parameters.set(block, ServiceAddresses.HOST_NAME, name)));
		});
	}
}
