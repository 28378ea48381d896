package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.ParameterDigests;
import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.cib.UsualIds;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Overrides;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;

/** The CIB of a design, element for element as cib.xml has it. */
public final class CibTree {
	/** Of the resources in one stated service. Each is nested in the one before, and checks recurse. */
	public static final int MOST_TIED = 1000;

	private final EffectiveCluster cluster;
	private final Origin fixed;
	private final CibDraft cib;
	private final ConfigElement root;
	private final StorageResources storage;
	private final ServiceResources services;

	private CibTree(EffectiveCluster whole, boolean withStatements) {
		this(whole, withStatements, SbdSettings.properties(whole));
	}

	private CibTree(EffectiveCluster whole, boolean withStatements, Map<String, Effective<String>> forSbd) {
		cluster = whole.withoutStated();
		fixed = new Origin.Default(cluster.design(), "Pacemaker's schema 3.7, the first with the role Promoted");
		cib = new CibDraft(cluster, fixed);
		root = new ConfigElement("cib", fixed).set("validate-with", "pacemaker-3.7").set("crm_feature_set", "3.13.0").set("admin_epoch", "0")
				.set("epoch", cluster.version().map(String::valueOf)).set("num_updates", "0");
		ConfigElement configuration = root.add("configuration", fixed);
		root.add("status", fixed);

		NameValues properties = properties();
		forSbd.forEach(properties::put);
		ConfigElement config = configuration.add("crm_config", fixed);
		if (!properties.pairs().isEmpty()) {
			cib.pairs(config.add("cluster_property_set", fixed).set("id", cib.id("cib-bootstrap-options")), properties);
		}
		ConfigElement nodes = configuration.add("nodes", fixed);
		cluster.nodes().forEach(n -> nodes.add("node", Origin.derived(n.design(), "a node")).set("id", n.id().map(String::valueOf)).set("uname", n.uname()));
		configuration.children().addAll(List.of(cib.resources, cib.constraints));

		storage = new StorageResources(cib,
				FencingProperties.value(properties.pairs(), "stonith-enabled").filter(on -> on.value().equals("false")).isEmpty());
		services = new ServiceResources(cib, storage);
		ConfigElement topology = new ConfigElement("fencing-topology", fixed);
		new FenceResources(cib).write(topology);
		Optional<StatedCib> stated = Optional.of(cluster.design()).filter(CibStatements::isWritten).map(StatedCib::new);
		StorageServices own = services.storageServices();
		stated.ifPresent(statements -> statements.resources().forEach(own::add));
		int devices = cib.resources.children().size();
		storage.write(own);
		List<ConfigElement> forStorage = List.copyOf(cib.resources.children().subList(devices, cib.resources.children().size()));
		MountTies mounts = new MountTies(cib);
		services.write(new StatedTargets(stated.map(StatedCib::resources).orElse(List.of())), mounts);
		mounts.write(stated);
		if (!cib.addsDefaults) {
			cib.dropUnlessNeeded(forStorage);
		}
		new ReplicaTies(cib, stated).write();
		if (!topology.children().isEmpty() && (!withStatements || needsLevels(cluster.design())
				|| CibStatements.all(cluster.design()).anyMatch(s -> "fencing-level".equals(s.getKind())))) {
			configuration.children().add(topology);
		}
		defaults(configuration, "rsc_defaults", "resource-defaults");
		defaults(configuration, "op_defaults", "op-defaults");
		MailAlerts.of(cluster).ifPresent(alerts -> alerts.write(cib, configuration));
		PcsStyle.apply(cib);
		if (withStatements) {
			stated.ifPresent(statements -> statements.addTo(root).forEach(m -> cib.report(Code.CONFIG_INVALID, m.origin(), m.what(), m.why())));
			root.child("status").ifPresent(status -> Overrides.apply(ConfigFile.STATUS, cluster.design(), status));
		} else {
			UsualIds.fill(CibStyle.of(cluster.design()), root);
		}
		ParameterDigests.blank(root);
		StatedVersions.adapt(cluster, root);
	}

	/** Whether the fence methods become levels unasked. One call for each node works without them. */
	public static boolean needsLevels(Cluster design) {
		return CibStatements.addsDefaults(design) || Statements.all(design, Node.class).stream()
				.anyMatch(node -> Statements.all(node, FenceMethod.class).stream().mapToInt(method -> method.getStatements().size()).sum() > 1);
	}

	/** The tree without the statements in Pacemaker's words and the {@code configure} block. Every fence method has its level. */
	public static ConfigElement unstated(EffectiveCluster cluster) {
		return new CibTree(cluster, false).root;
	}

	/** A fresh tree, from {@code <cib>} down. */
	public static ConfigElement of(EffectiveCluster cluster) {
		ConfigElement tree = copy(cached(cluster).root);
		Overrides.apply(ConfigFile.CIB, cluster.design(), tree);
		ParameterDigests.blank(tree);
		StatedSchema.apply(tree);
		return tree;
	}

	private static ConfigElement copy(ConfigElement element) {
		ConfigElement copy = new ConfigElement(element.tag(), element.origin());
		copy.attributes().putAll(element.attributes());
		for (ConfigElement child : element.children()) {
			copy.children().add(copy(child));
		}
		return copy;
	}

	/** The same, shared by all who only read it. */
	public static CibView view(EffectiveCluster cluster) {
		return cluster.theme(CibView.class, () -> new CibView(of(cluster)));
	}

	/** Whose its values are. */
	public static CibOwnership ownership(EffectiveCluster cluster) {
		CibView cib = view(cluster);
		return cluster.theme(CibOwnership.class, () -> CibOwnership.of(cluster.design(), cib));
	}

	/** Its resources and constraints. */
	public static ResourceGraph graph(EffectiveCluster cluster) {
		CibView cib = view(cluster);
		return cluster.theme(ResourceGraph.class, () -> new ResourceGraph(cib));
	}

	/** What SBD's timeouts are derived from. */
	static ResourceGraph withoutSbdTimeouts(EffectiveCluster cluster) {
		ConfigElement tree = new CibTree(cluster, true, Map.of()).root;
		Overrides.apply(ConfigFile.CIB, cluster.design(), tree);
		return new ResourceGraph(new CibView(tree));
	}

	/** The tree without the design's {@code configure} block. */
	public static ConfigElement derived(EffectiveCluster cluster) {
		return new CibTree(cluster, true).root;
	}

	/** What can run before there is any storage: the properties, fencing and the lock manager. */
	public static ConfigElement fencingOnly(EffectiveCluster cluster) {
		ConfigElement tree = of(cluster);
		ConfigElement configuration = tree.child("configuration").orElseThrow();
		List<ConfigElement> resources = configuration.child("resources").orElseThrow().children();
		List<String> locking = Locking.resourceIds(cluster);
		resources.removeIf(r -> !r.value("class").equals(Optional.of("stonith")) && !locking.contains(r.id()));
		resources.stream().flatMap(ConfigElement::all).toList()
				.forEach(r -> r.children().removeIf(c -> c.tag().equals("primitive") && !locking.contains(c.id())));
		Set<String> kept = resources.stream().flatMap(ConfigElement::all).map(ConfigElement::id)
				.collect(Collectors.toSet());
		configuration.child("constraints").orElseThrow().children().removeIf(c -> {
			List<String> named = Stream.of("rsc", "with-rsc", "first", "then").flatMap(a -> c.value(a).stream())
					.toList();
			return named.isEmpty() || !kept.containsAll(named);
		});
		return tree;
	}

	/** The resource that runs a service or guest; absent for a service that only starts storage, which the clones do. */
	public static Optional<String> resourceId(EffectiveCluster cluster, EffectiveService service) {
		return resourceIds(cluster, service).stream().findFirst();
	}

	/** The same, followed by the groups that branch off from it. */
	public static List<String> resourceIds(EffectiveCluster cluster, EffectiveService service) {
		return service.isStated() ? StatedServices.of(cluster).ids(service) : cached(cluster).services.ids(service);
	}

	/** The clone of dlm and lvmlockd. */
	public static Optional<String> lockingId(EffectiveCluster cluster) {
		return cached(cluster).storage.lockingClone().map(CibDraft.Need::id);
	}

	public static List<Deviation> deviations(EffectiveCluster cluster) {
		return cached(cluster).cib.deviations.stream().distinct().toList();
	}

	/** Whether a service with {@code autostart no} starts anyway, because it only had to wait for its storage. */
	static boolean ignoresAutostart(EffectiveCluster cluster, EffectiveService service) {
		return !service.isStated() && cached(cluster).services.racesStorage(service);
	}

	/** The values that options and the {@code configure} block replace. */
	static List<HiddenValue> hiddenValues(EffectiveCluster cluster) {
		List<HiddenValue> hidden = new ArrayList<>(cached(cluster).cib.hidden);
		if (ConfigFile.CIB.block(cluster.design()).isPresent()) {
			hidden.addAll(OverriddenValues.in(ConfigFile.CIB, cluster, copy(cached(cluster).root)));
		}
		return hidden;
	}

	private static CibTree cached(EffectiveCluster cluster) {
		return cluster.theme(CibTree.class, () -> new CibTree(cluster, true));
	}

	static Optional<Effective<String>> frozenWithoutQuorum(EffectiveCluster cluster) {
		return Optional.of(Effective.derived("freeze", cluster.design(), "GFS2 and shared volume groups cannot be stopped without quorum")).filter(policy -> Locking.isImplied(cluster));
	}

	private NameValues properties() {
		if (!cib.addsDefaults) {
			return written("pacemaker");
		}
		boolean alone = cluster.nodes().size() == 1 && cluster.fencing().devices().isEmpty();
		NameValues properties = new NameValues(fixed).put("cluster-name", cluster.name())
				.put("stonith-enabled", Effective.derived(String.valueOf(!alone), cluster.design(), "only a single node can do without fencing"));
		frozenWithoutQuorum(cluster).ifPresent(policy -> properties.put("no-quorum-policy", policy));
		return properties.putAll(written("pacemaker"));
	}

	private void defaults(ConfigElement configuration, String tag, String section) {
		NameValues values = written(section);
		if (!values.pairs().isEmpty()) {
			cib.pairs(configuration.add(tag, fixed).add("meta_attributes", fixed).set("id", cib.id(tag + "-meta_attributes")), values);
		}
	}

	private NameValues written(String section) {
		NameValues values = new NameValues(fixed);
		cluster.daemons().written(section).forEach(p -> values.put(p.key(), p));
		return values;
	}

	/** Whether a name such as {@code service:web} stands for a resource of the CIB. */
	public static boolean canDependOn(EffectiveCluster cluster, String reference) {
		return cached(cluster).services.isKnown(reference);
	}
}
