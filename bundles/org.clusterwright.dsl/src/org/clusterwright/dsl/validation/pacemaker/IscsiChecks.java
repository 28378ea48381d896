package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Trait;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.IscsiNames;
import org.eclipse.xtext.validation.Check;

/** An iSCSI or NFS service can repeat its address and port in several resources. These checks keep the copies alike. */
@ForStack(family = StackFamily.PACEMAKER)
public class IscsiChecks extends ResultChecks {
	private static final String TARGET = "ocf:heartbeat:iSCSITarget";
	private static final String UNIT = "ocf:heartbeat:iSCSILogicalUnit";
	private static final String BLOCK = "ocf:heartbeat:portblock";
	private static final String NOTIFY = "ocf:heartbeat:nfsnotify";
	private static final String USUAL_PORT = "3260";
	private static final Pattern PORTAL = Pattern.compile("\\[?([0-9.]+|(?<=\\[)[^]]+)]?(?::([0-9]{1,5}))?");

	@Check
	public void resourcesAgree(Cluster design) {
		List<CibResource> all = graph(design).resources().stream().filter(CibResource::isPrimitive).toList();
		List<CibResource> blocks = all.stream().filter(resource -> resource.agent().equals(BLOCK)).toList();
		List<CibResource> targets = all.stream().filter(resource -> resource.agent().equals(TARGET)).toList();
		List<CibResource> notifiers = all.stream().filter(resource -> resource.agent().equals(NOTIFY)
				&& resource.top().all().flatMap(IscsiChecks::floating).findAny().isPresent()).toList();
		if (blocks.isEmpty() && targets.isEmpty() && notifiers.isEmpty()) {
			return;
		}
		Set<Address> known = all.stream().flatMap(IscsiChecks::floating).collect(Collectors.toSet());
		EffectiveCluster cluster = effective(design);
		cluster.networks().all().forEach(network -> cluster.nodes().forEach(
				node -> cluster.networks().addresses(node, network).forEach(address -> known.add(address.value()))));
		targets.forEach(target -> portals(target, known));
		blocks.forEach(block -> blockedAddress(block, known));
		notifiers.forEach(notifier -> Stream.of(notifier.parameter("source_host").orElse("").split(","))
				.flatMap(IscsiChecks::address).filter(address -> !known.contains(address))
				.forEach(address -> judge(notifier, "source_host", address, known)));
		pairs(blocks);
		Distribution system = Distribution.of(cluster.stack().name());
		blocks.stream().filter(block -> system.has(Trait.PORTBLOCK_BUG))
				.forEach(block -> at(Code.PORTBLOCK_BROKEN, place(block, "action"), system.title(), block.id()));
		targets.stream().map(CibResource::top).distinct().forEach(this::blockedPorts);
		all.stream().filter(resource -> resource.agent().equals(TARGET) || resource.agent().equals(UNIT))
				.forEach(this::names);
	}

	private static Stream<Address> floating(CibResource resource) {
		return resource.agent().matches("ocf:heartbeat:IP(?:v6)?addr2?")
				? resource.parameter("ip").or(() -> resource.parameter("ipv6addr")).stream()
						.flatMap(IscsiChecks::address)
				: Stream.empty();
	}

	/** Names, subnets and the wildcards are not judged. */
	private static Stream<Address> address(String text) {
		try {
			return Stream.of(Address.parseAny(text)).filter(address -> !text.matches("0\\.0\\.0\\.0|::0?|127\\..*"));
		} catch (IllegalArgumentException e) {
			return Stream.empty();
		}
	}

	private static Stream<Matcher> portals(CibResource target) {
		return Stream.of(target.parameter("portals").orElse("0.0.0.0").strip().split("\\s+")).map(PORTAL::matcher)
				.filter(Matcher::matches);
	}

	private void portals(CibResource target, Set<Address> known) {
		portals(target).flatMap(portal -> address(portal.group(1)))
				.forEach(address -> judge(target, "portals", address, known));
	}

	private void blockedAddress(CibResource block, Set<Address> known) {
		block.parameter("ip").stream().flatMap(IscsiChecks::address)
				.forEach(address -> judge(block, "ip", address, known));
	}

	/** A resource in a group with floating addresses is there for those. Elsewhere, constraints may tie it to any. */
	private void judge(CibResource resource, String parameter, Address address, Set<Address> known) {
		List<Address> own = resource.top().all().flatMap(IscsiChecks::floating).toList();
		if (!(own.isEmpty() ? known : own).contains(address)) {
			at(Code.SERVICE_ENDPOINT_DIFFERS, resource.parameters().get(parameter).origin(), resource.id(), address,
					own.isEmpty() ? "no service or node has that address"
							: "its service has " + own.stream().map(String::valueOf).collect(Collectors.joining(", ")),
					FixArg.of("old", List.of(address)), FixArg.of("floating", own));
		}
	}

	private void blockedPorts(CibResource group) {
		Set<String> ports = group.all().filter(resource -> resource.agent().equals(TARGET))
				.flatMap(IscsiChecks::portals).map(portal -> Objects.toString(portal.group(2), USUAL_PORT))
				.collect(Collectors.toCollection(TreeSet::new));
		List<CibResource> blocks = group.all().filter(resource -> resource.agent().equals(BLOCK)).toList();
		// The agent also takes lists, ranges and names of services.
		List<String> blocked = blocks.stream().flatMap(block -> block.parameter("portno").stream())
				.flatMap(list -> Stream.of(list.split(","))).toList();
		if (!blocked.isEmpty() && !ports.isEmpty() && blocked.stream().allMatch(port -> port.matches("[0-9]+"))
				&& !blocked.containsAll(ports)) {
			at(Code.SERVICE_ENDPOINT_DIFFERS, place(blocks.getFirst(), "portno"), blocks.getFirst().id(),
					"port " + blocked.getFirst(), "the target listens on " + String.join(", ", ports));
		}
	}

	/** An unblock alone is a way to close a port while a service is stopped. */
	private void pairs(List<CibResource> blocks) {
		Set<List<String>> lifted = blocks.stream().filter(block -> does(block, "unblock")).map(IscsiChecks::rule)
				.collect(Collectors.toSet());
		blocks.stream().filter(block -> does(block, "block") && !lifted.contains(rule(block)))
				.filter(block -> block.top().primitives().size() > 1)
				.forEach(block -> at(Code.PORT_STAYS_BLOCKED, place(block, "action"), block.id(),
						block.parameter("portno").orElse("?")));
	}

	private static boolean does(CibResource block, String action) {
		return block.parameter("action").equals(Optional.of(action));
	}

	/** The agent removes only the very rule that it is given. */
	private static List<String> rule(CibResource block) {
		return List.of(block.parameter("protocol").orElse(""), block.parameter("portno").orElse(""),
				block.parameter("ip").orElse("0.0.0.0/0"));
	}

	private static Origin place(CibResource resource, String parameter) {
		return resource.parameters().containsKey(parameter) ? resource.parameters().get(parameter).origin()
				: resource.element().origin();
	}

	private void names(CibResource resource) {
		// The other implementations admit initiators by their addresses, and without the parameter the agent chooses.
		boolean lio = resource.parameter("implementation").filter(name -> name.startsWith("lio")).isPresent();
		for (String parameter : lio ? List.of("iqn", "allowed_initiators") : List.of("iqn")) {
			resource.parameter(parameter).stream().flatMap(list -> Stream.of(list.strip().split("\\s+")))
					.filter(name -> !name.isEmpty() && !IscsiNames.isValid(name))
					.forEach(name -> at(Code.ISCSI_NAME, place(resource, parameter), name));
		}
	}
}
