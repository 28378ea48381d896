package org.clusterwright.model.cibedit;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.cib.UsualIds;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigDiff;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.AddressUses;
import org.clusterwright.model.edit.ConfigBlocks;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.ServiceSetup;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.eclipse.emf.common.util.EList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * Changes a design so that it generates exactly a wanted CIB. Import, the forms, quick fixes and {@code drift --adopt}
 * all go this way. Statements in Pacemaker's words change in place, and new elements become such statements. Whatever
 * is left, such as a change inside what a service generates, goes into the {@code configure} block.
 */
public final class CibRewrite {
	private CibRewrite() {
	}

	/** {@code change} gets a fresh tree of the CIB. A new element with an empty ID gets the usual one. */
	public static void edit(Cluster design, Consumer<CibView> change) {
		ConfigElement wanted = CibTree.of(Stacks.effective(design));
		change.accept(new CibView(wanted));
		UsualIds.fill(CibStyle.of(design), wanted);
		to(design, wanted);
	}

	public static void to(Cluster design, ConfigElement wanted) {
		EffectiveCluster cluster = Stacks.effective(design);
		List<ConfigDiff.Entry> before = ConfigDiff.between(ConfigFile.CIB, CibTree.derived(cluster),
				CibTree.of(cluster));
		state(design, wanted);
		List<ConfigDiff.Entry> after = remainder(design, wanted);
		if (!before.isEmpty() || !after.isEmpty()) {
			new ConfigBlocks().update(design, ConfigFile.CIB, before, after);
		}
	}

	/** Turns a resource of the {@code configure} block into a statement. The CIB stays the same. */
	public static void stateResource(Cluster design, String id) {
		EffectiveCluster cluster = Stacks.effective(design);
		ConfigElement wanted = CibTree.of(cluster);
		if (CibTree.graph(cluster).resource(id).orElseThrow().element().origin()
				.element() instanceof ConfigEntry entry) {
			EcoreUtil.remove(entry);
			to(design, wanted);
		}
	}

	/** What the {@code configure} block has to say. */
	private static List<ConfigDiff.Entry> remainder(Cluster design, ConfigElement wanted) {
		return ConfigDiff.between(ConfigFile.CIB, CibTree.derived(Stacks.effective(design)), wanted);
	}

	/** Only changes the statements. Returns the wanted element that each new one stands for. */
	public static Map<Statement, ConfigElement> state(Cluster design, ConfigElement wanted) {
		if (!CibStatements.addsDefaults(design)) {
			DeviceParameters.arrange(design, new CibView(wanted));
		}
		EffectiveCluster cluster = Stacks.effective(design);
		CibView current = CibTree.view(cluster);
		Set<String> elsewhere = new HashSet<>();
		Map<EObject, String> ids = new HashMap<>();
		current.root().child("configuration").stream().flatMap(all -> all.children().stream())
				.filter(section -> !section.tag().equals("nodes")).flatMap(section -> section.children().stream())
				.forEach(element -> {
					if (CibStatements.isStated(element.origin())) {
						ids.put(element.origin().element(), element.id());
					} else {
						elsewhere.add(element.id());
					}
				});
		CibView generated = new CibView(CibTree.unstated(cluster));
		LiftedCib before = new LiftedCib(design, generated, current, element -> elsewhere.contains(element.id()));
		LiftedCib after = new LiftedCib(design, generated, new CibView(wanted), e -> elsewhere.contains(e.id()));
		List.of(before, after).forEach(lifted -> lifted.sources.forEach((s, source) -> ids.put(s, source.id())));
		after.statements.forEach((block, statements) -> StatementMerge.run(block,
				before.statements.getOrDefault(block, List.of()), statements, ids::get));
		if (!CibStatements.addsDefaults(design)) {
			sortResources(design, generated, new CibView(wanted));
		}
		return after.sources;
	}

	/** Fence devices and resources come into the CIB in the order of the text. */
	private static void sortResources(Cluster design, CibView generated, CibView wanted) {
		Map<String, Statement> byId = new HashMap<>();
		generated.section("resources").forEach(e -> StatedCib.owner(e).ifPresent(device -> byId.put(e.id(), device)));
		Statements.all(design, ResourceStatement.class).forEach(resource -> byId.put(resource.getName(), resource));
		EList<Statement> all = design.getStatements();
		int previous = 0;
		for (Statement statement : wanted.section("resources").stream().map(e -> byId.get(e.id()))
				.filter(Objects::nonNull).distinct().toList()) {
			int now = all.indexOf(statement);
			previous = Math.max(previous, now);
			all.move(previous, now);
		}
	}

	/** Turns the services and the {@code configure} block into statements, as an import of the CIB would. */
	public static void convert(Cluster design) {
		EffectiveCluster before = Stacks.effective(design);
		ConfigElement wanted = CibTree.of(before);
		Map<String, EffectiveService> services = new HashMap<>();
		before.withoutStated().services().all()
				.forEach(service -> CibTree.resourceId(before, service).ifPresent(id -> services.put(id, service)));
		AddressUses.spellOut(design);
		ConfigFile.CIB.block(design).ifPresent(EcoreUtil::remove);
		design.getStatements().removeIf(statement -> statement instanceof Service || statement instanceof VmService
				|| statement instanceof ResourceDefinition || statement instanceof FailoverDomain
				|| statement instanceof Section section && StatedCib.SECTIONS.containsValue(section.getName()));
		Statements.all(design, Drbd.class).stream().flatMap(drbd -> Statements.all(drbd, DrbdResource.class).stream())
				.forEach(resource -> List.of("id", "clone-id").forEach(key -> Parameters.unset(resource, key)));
		addNothing(design, wanted);
		wanted.child("status").ifPresent(status -> keepStatus(design, status));
		to(design, wanted);
		for (ResourceStatement resource : Statements.all(design, ResourceStatement.class)) {
			Optional.ofNullable(services.get(resource.getName())).ifPresent(service -> SetupClause.KEYS.forEach(key ->
					ServiceSetup.set(resource, key, service.setup(key).stream().map(Effective::value).toList())));
		}
	}

	/** Puts the state of a saved CIB into a block of its own, which can be deleted as a whole. */
	public static void keepStatus(Cluster design, ConfigElement status) {
		new ConfigBlocks().update(design, ConfigFile.STATUS, List.of(),
				ConfigDiff.between(ConfigFile.STATUS, new ConfigElement("status", status.origin()), status));
	}

	/** Switches a design's defaults off, and gives it the style that derives the most IDs of a CIB. */
	public static void addNothing(Cluster design, ConfigElement cib) {
		Map<CibStyle, Integer> derived = new EnumMap<>(CibStyle.class);
		Stream.of(CibStyle.values()).forEach(style -> derived.put(style, UsualIds.in(style, cib).size()));
		// That style would also sort the parameters of fence devices.
		new CibView(cib).fenceDevices().stream().map(device -> List.copyOf(CibView.parameters(device).keySet()))
				.filter(names -> !names.equals(names.stream().sorted().toList())).findAny()
				.ifPresent(_ -> derived.merge(CibStyle.PCS, -1, Integer::sum));
		CibStyle best = Collections.max(List.of(CibStyle.PCS, CibStyle.CRM, CibStyle.PLAIN),
				Comparator.comparing(derived::get));
		Parameters.set(design, CibStyle.KEY, best.word());
		Parameters.set(design, CibStatements.DEFAULTS, "no");
	}
}
