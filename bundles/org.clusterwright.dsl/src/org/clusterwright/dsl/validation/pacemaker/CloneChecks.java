package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterwright.dsl.validation.CibRepair;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** Resources of the finished CIB that are cloned in a way that their agents do not support, or are not cloned. */
@ForStack(family = StackFamily.PACEMAKER)
public class CloneChecks extends ResultChecks {
	/** Those that the Filesystem agent refuses in a clone, and their like. */
	private static final Set<String> LOCAL_FILE_SYSTEMS = Set.of("ext2", "ext3", "ext4", "xfs", "jfs", "reiserfs",
			"btrfs", "vfat");

	static boolean isMeantToBePromoted(CibResource primitive) {
		String type = Purpose.type(primitive);
		CibResource top = primitive.top();
		boolean replicates = primitive.parameter("rep_mode").filter(mode -> !mode.equals("none")).isPresent()
				|| type.equals("mysql") && primitive.parameter("replication_user").isPresent();
		boolean counted = top.meta("promoted-max").or(() -> top.meta("master-max")).isPresent();
		return primitive.agent().startsWith("ocf:") && (primitive.needs().has("roles", "always") || replicates
				|| top.isClone() && (primitive.needs().has("replicates", "yes") && mayBeConfigured(top)
						|| (counted || Instances.isOn(primitive, "promotable")) && canBePromoted(primitive)));
	}

	/** An OCF agent that the table lacks gets the benefit of the doubt. */
	private static boolean canBePromoted(CibResource primitive) {
		return primitive.agent().startsWith("ocf:")
				&& KnownAgents.of(primitive.element().origin().element()).agent(primitive.agent())
						.map(AgentCatalog.Agent::promotable).orElse(true);
	}

	@Check
	public void clonesSuitTheirAgents(Cluster design) {
		boolean severalNodes = effective(design).nodes().size() > 1;
		boolean configured = CibStatements.isWritten(design);
		for (CibResource top : graph(design).tops()) {
			if (Instances.isBundle(top)) {
				continue;
			}
			roles(top);
			for (CibResource primitive : top.primitives()) {
				if (severalNodes && Instances.areSeveral(top)) {
					// The design's own resource types have checks of their own.
					exclusive(primitive).filter(_ -> configured || CibNameChecks.isUntyped(primitive))
							.ifPresent(why -> unlessStopped(Code.CLONE_OF_EXCLUSIVE, top, why.origin(), primitive.id(),
									why.value()));
				} else if (severalNodes && !top.isClone() && primitive.agent().startsWith("ocf:")
						&& primitive.needs().has("everywhere", "yes")
						&& (top.isPrimitive() || Purpose.of(primitive) == Purpose.LOCKING)) {
					at(Code.CLONE_MISSING, primitive.element().origin(), primitive.id(), Purpose.type(primitive));
				}
			}
		}
	}

	private void roles(CibResource top) {
		Origin origin = Optional.ofNullable(top.meta().get("promotable")).map(Effective::origin)
				.orElse(top.element().origin());
		List<CibResource> primitives = top.primitives();
		if (!top.isPromotable()) {
			primitives.stream().filter(CloneChecks::isMeantToBePromoted).findFirst()
					.ifPresent(primitive -> unlessStopped(Code.NOT_PROMOTABLE, top, origin, top.id(),
							Purpose.type(primitive),
							top.isClone() ? "set the clone's meta attribute promotable to true"
									: "put it in a clone with the meta attribute promotable",
							top.isClone() ? CibRepair.pair(top, "meta", "promotable", "true") : CibRepair.none()));
		} else if (origin instanceof Origin.Set && !primitives.isEmpty()
				&& primitives.stream().noneMatch(CloneChecks::canBePromoted)) {
			unlessStopped(Code.PROMOTE_UNSUPPORTED, top, origin, top.id(), primitives.getFirst().agent());
		} else if (!Instances.isOn(top, "notify")) {
			// A DRBD clone that turns notify off is an unsafe-property.
			primitives.stream().filter(primitive -> primitive.needs().has("notify", "yes")
					&& primitive.needs().has("roles", "always"))
					.filter(primitive -> top.meta("notify").isEmpty() || Purpose.of(primitive) != Purpose.DRBD)
					.filter(primitive -> primitive.parameter("ignore_missing_notifications")
							.filter(CibResource::isTrue).isEmpty())
					.findFirst().ifPresent(primitive -> at(Code.NOTIFY_MISSING, top.element().origin(), top.id(),
							Purpose.type(primitive), CibRepair.pair(top, "meta", "notify", "true")));
		}
	}

	/** Why only one node can have it, at the parameter that says so. */
	private static Optional<Effective<String>> exclusive(CibResource primitive) {
		Function<String, Optional<Effective<String>>> parameter = name -> Optional
				.ofNullable(primitive.parameters().get(name));
		return switch (Purpose.type(primitive)) {
			case "Filesystem" -> parameter.apply("fstype").filter(type -> LOCAL_FILE_SYSTEMS.contains(type.value())
					&& primitive.parameter("force_clones").filter(CibResource::isTrue).isEmpty()
					&& Stream.of(primitive.parameter("options").orElse("").split(",")).noneMatch("ro"::equals))
					.map(type -> type.map(name -> name + " is not a cluster file system"));
			case "LVM-activate" -> parameter.apply("vg_access_mode")
					.filter(_ -> primitive.parameter("activation_mode").filter("shared"::equals).isEmpty())
					.map(mode -> mode.map(_ -> "unless activation_mode is shared, only one node can activate it"));
			case "IPaddr2", "IPaddr" -> parameter.apply("ip")
					.filter(_ -> !Instances.isOn(primitive, "globally-unique")
							&& primitive.parameter("clusterip_hash").isEmpty()
							&& primitive.parameter("nic").filter(nic -> nic.matches("lo|dummy.*")).isEmpty())
					.map(ip -> ip.map(address -> "every node would answer at " + address));
			case "VirtualDomain" -> parameter.apply("config")
					.map(file -> file.map(name -> "every node would start the guest in " + name));
			default -> Optional.of(new Effective<>(Purpose.type(primitive) + " must run on only one node at a time",
					primitive.element().origin())).filter(_ -> primitive.needs().has("twice", "no"));
		};
	}

	/** Without interleave, a clone waits for all instances of the one below it, and restarts with any of them. */
	@Check
	public void sharedStorageIsInterleaved(Cluster design) {
		for (Ordering ordering : graph(design).orderings()) {
			CibResource then = ordering.then().top();
			CibResource first = ordering.first().top();
			if (ordering.mandatory() && ordering.thenAction().equals("start") && then != first && then.isClone()
					&& first.isClone() && !Instances.isOn(then, "interleave")
					&& then.primitives().stream().anyMatch(CloneChecks::isSharedStorage)) {
				Origin origin = Optional.ofNullable(then.meta().get("interleave")).map(Effective::origin)
						.orElse(then.element().origin());
				at(Code.INTERLEAVE_MISSING, origin, then.id(), CibRepair.pair(then, "meta", "interleave", "true"));
			}
		}
	}

	private static boolean isSharedStorage(CibResource primitive) {
		return Purpose.isClusterFileSystem(primitive) || Set.of("lvmlockd", "clvm", "LVM-activate")
				.contains(Purpose.type(primitive));
	}
}
