package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.of;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Spelling;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Resources of services: their order, devices and addresses. */
final class ResourceFixes {
	private static final int MOST = 4;

	static final List<FixRule> RULES = List.of(
			of(Code.STARTS_TOO_EARLY, ResourceFixes::reorder),
			of(Code.NEVER_PRIMARY, p -> p.change(ServiceResource.class, "Nest it in 'start drbd " + p.arg("resource") + "'", r -> wrap(r, p.arg("resource")))),
			of(Code.LVM_SHARED_NEEDLESSLY, p -> p.change(Service.class, "Add 'start lvm " + p.arg("group") + "' to the service", s -> activate(s, p.arg("group")))),
			of(Code.ADDRESS_BEFORE_EXPORT, p -> p.change(ServiceResource.class, "Start it after the exports", ResourceFixes::behindExports)),
			of(Code.RESOURCE_UNUSED, p -> p.change(ResourceDefinition.class, "Remove the definition", EcoreUtil::remove)),
			of(Code.RESOURCE_DEVICE, p -> Spelling.nearestOrAny(p.arg("device"), devices(p.effective()), MOST).stream()
					.flatMap(d -> p.change(Setting.class, "Change to " + d, s -> Parameters.set(s, d)))),
			of(Code.DRBD_LINK_MISSING, ResourceFixes::otherName),
			of(Code.INTERFACE_NOT_IN_DESIGN, ResourceFixes::otherName),
			of(Code.RESOURCE_FILE_SYSTEM, p -> p.change(Setting.class, "Change to " + p.arg("type"), s -> Parameters.set(s, p.arg("type")))),
			of(Code.FLOATING_ADDRESS_TAKEN, ResourceFixes::nextAddress));

	private ResourceFixes() {
	}

	/** The name may stand in quotes, or in a list. */
	private static Stream<Cure> otherName(Problem problem) {
		Matcher name = Pattern.compile("(?<![\\w./-])" + Pattern.quote(problem.arg("name")) + "(?![\\w./-])").matcher(problem.written());
		return !name.find() ? Stream.empty()
				: problem.values("instead").stream().flatMap(other -> problem.replace("Change to " + other, name.replaceFirst(Matcher.quoteReplacement(other))));
	}

	static Stream<Cure> reorder(Problem problem) {
		List<String> types = problem.values("types");
		if (types.isEmpty()) {
			return Stream.empty();
		}
		List<String> names = problem.values("names");
		List<String> order = IntStream.range(0, types.size()).mapToObj(i -> types.get(i) + " " + names.get(i)).toList();
		return problem.change(ServiceResource.class, "Set '" + Wording.nested(order) + "'", r -> nest(r, types, names));
	}

	/** Puts resources of one service into each other in the order given, where the first of them in the text stands. What else they hold stays with them. */
	private static void nest(ServiceResource resource, List<String> types, List<String> names) {
		List<ServiceResource> all = Stream.of(EObjects.above(resource, Service.class)).flatMap(ResourceFixes::resources).toList();
		List<ServiceResource> chain = IntStream.range(0, types.size()).boxed().flatMap(i -> all.stream()
				.filter(r -> types.get(i).equals(r.getType()) && names.get(i).equals(r.getName())).limit(1))
				.collect(Collectors.toList());
		// A mount takes its device from the DRBD resource around it, so that has to come along.
		boolean hasSeveralVolumes = all.stream().filter(r -> "drbd".equals(r.getType())).count() > 1;
		for (ServiceResource member : hasSeveralVolumes ? List.copyOf(chain) : List.<ServiceResource>of()) {
			Stream.iterate(member.eContainer(), ServiceResource.class::isInstance, EObject::eContainer)
					.map(ServiceResource.class::cast).filter(around -> "drbd".equals(around.getType())).findFirst()
					.filter(around -> "fs".equals(member.getType()) && !chain.contains(around))
					.ifPresent(around -> chain.add(chain.indexOf(member), around));
		}
		Block top = (Block) all.stream().filter(chain::contains).findFirst().orElseThrow().eContainer();
		int at = top.getStatements().indexOf(all.stream().filter(chain::contains).findFirst().orElseThrow());
		chain.forEach(EcoreUtil::remove);
		top.getStatements().add(Math.min(at, top.getStatements().size()), chain.get(0));
		for (int i = 1; i < chain.size(); i++) {
			// What has waited for the first volume now waits for the second one too.
			List<ServiceResource> users = Statements.all(chain.get(i - 1), ServiceResource.class).stream()
					.filter(user -> hasSeveralVolumes && Stream.concat(Stream.of(user), resources(user))
							.noneMatch(inner -> "fs".equals(inner.getType()))).toList();
			chain.get(i - 1).getStatements().add(chain.get(i));
			if ("fs".equals(chain.getLast().getType())) {
				chain.getLast().getStatements().addAll(users);
			}
		}
	}

	/** Directly in the service, where it starts before every file system. */
	private static void activate(Service service, String group) {
		ServiceResource lvm = DesignFactory.eINSTANCE.createServiceResource();
		lvm.setType("lvm");
		lvm.setName(group);
		Parameters.set(lvm, "vg-name", group);
		service.getStatements().add(service.getStatements().indexOf(resources(service).findFirst().orElseThrow()), lvm);
	}

	private static void wrap(ServiceResource resource, String drbd) {
		ServiceResource promotion = DesignFactory.eINSTANCE.createServiceResource();
		promotion.setType("drbd");
		promotion.setName(drbd);
		Block parent = (Block) resource.eContainer();
		parent.getStatements().set(parent.getStatements().indexOf(resource), promotion);
		promotion.getStatements().add(resource);
	}

	private static Stream<ServiceResource> resources(Block block) {
		return Statements.all(block, ServiceResource.class).stream().flatMap(r -> Stream.concat(Stream.of(r), resources(r)));
	}

	private static void behindExports(ServiceResource ip) {
		Service service = EObjects.above(ip, Service.class);
		Statements.all(service, ServiceResource.class).stream().filter(r -> resources(r).anyMatch(x -> "nfsexport".equals(x.getType()) || "nfsclient".equals(x.getType()))).findFirst()
				.ifPresent(r -> r.getStatements().add(ip));
	}

	/** Those that no resource mounts yet. */
	private static List<String> devices(EffectiveCluster cluster) {
		Set<String> used = cluster.services().defined().stream().flatMap(r -> r.parameter("device").stream()).map(p -> p.value().value()).collect(Collectors.toSet());
		return Stream.concat(cluster.volumes().all().stream().map(v -> v.device().value()), cluster.replication().resources().stream().map(r -> r.volume().device().value()))
				.filter(d -> !used.contains(d)).toList();
	}

	/** The next free address of the network, wherever the design names the old one as this resource. What listens there follows it. */
	private static Stream<Cure> nextAddress(Problem problem) {
		Address taken = Address.parseAny(problem.arg("address"));
		String name = problem.at(Named.class).map(Named::getName).orElse("");
		return problem.free().networkOf(taken).flatMap(n -> problem.free().address(n.subnet(taken.version()).get().value(), taken)).stream().flatMap(a -> problem.change(problem.cluster(), "Change to " + a, c -> {
			addresses(c).filter(r -> name.equals(r.getName())).toList().forEach(r -> r.setName(name.replaceFirst("^[^/]*", a.toString())));
			if (addresses(c).noneMatch(r -> r.getName().replaceFirst("/.*", "").equals(taken.toString()))) {
				EObjects.all(c, Setting.class).filter(s -> "listen-address".equals(s.getKey()) && s.getValues().size() == 1 && taken.toString().equals(Settings.text(s.getValues().get(0)))).toList()
						.forEach(s -> Parameters.set(s, a.toString()));
			}
		}));
	}

	private static Stream<Named> addresses(Cluster cluster) {
		return EObjects.all(cluster, Named.class).filter(n -> "ip".equals(type(n)) && n.getName() != null);
	}

	private static String type(EObject element) {
		return switch (element) {
			case ServiceResource r -> r.getType();
			case ResourceDefinition d -> d.getType();
			default -> "";
		};
	}
}
