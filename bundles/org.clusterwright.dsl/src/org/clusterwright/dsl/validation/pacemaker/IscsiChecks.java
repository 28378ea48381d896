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
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Repository;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Trait;
import org.clusterwright.model.values.IscsiNames;
import org.eclipse.xtext.validation.Check;

/** An iSCSI service can repeat its names and its port in several resources. These checks keep the copies alike. */
@ForStack(family = StackFamily.PACEMAKER)
public class IscsiChecks extends ResultChecks {
	private static final String TARGET = "ocf:heartbeat:iSCSITarget";
	private static final String UNIT = "ocf:heartbeat:iSCSILogicalUnit";
	private static final String BLOCK = "ocf:heartbeat:portblock";
	private static final String USUAL_PORT = "3260";
	private static final Pattern PORTAL = Pattern.compile("\\[?([0-9.]+|(?<=\\[)[^]]+)]?(?::([0-9]{1,5}))?");

	@Check
	public void resourcesAgree(Cluster design) {
		List<CibResource> all = graph(design).resources().stream().filter(CibResource::isPrimitive).toList();
		List<CibResource> blocks = all.stream().filter(resource -> resource.agent().equals(BLOCK)).toList();
		List<CibResource> targets = all.stream().filter(resource -> resource.agent().equals(TARGET)).toList();
		if (blocks.isEmpty() && targets.isEmpty()) {
			return;
		}
		pairs(blocks);
		Distribution system = Distribution.of(effective(design).stack().name());
		// A corrected agent may come from elsewhere, unless the design says where all packages come from.
		Severity severity = effective(design).manages(ManagedPart.PACKAGES)
				&& Statements.all(design, Repository.class).isEmpty() ? Severity.ERROR : Severity.WARNING;
		blocks.stream().filter(_ -> system.has(Trait.PORTBLOCK_BUG))
				.forEach(block -> at(Code.PORTBLOCK_BROKEN, severity, place(block, "action"), block.id(),
						system.title(), FixArg.of("blocks", blocks.stream().map(CibResource::id).toList())));
		targets.stream().map(CibResource::top).distinct().forEach(this::blockedPorts);
		all.stream().filter(resource -> resource.agent().equals(TARGET) || resource.agent().equals(UNIT))
				.forEach(this::names);
	}

	private static Stream<Matcher> portals(CibResource target) {
		return Stream.of(target.parameter("portals").orElse("0.0.0.0").strip().split("\\s+")).map(PORTAL::matcher)
				.filter(Matcher::matches);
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
				.forEach(block -> at(Code.PORT_STAYS_BLOCKED, place(block, "action"), Arg.of("block", block.id()),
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
