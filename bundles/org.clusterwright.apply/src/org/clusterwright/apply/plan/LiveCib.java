package org.clusterwright.apply.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMerge;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.LiveIds;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.core.practice.PracticePlan;
import org.clusterwright.core.write.SecretSource;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.stack.ManagedService;

/** The cluster's CIB beside the design's. */
public final class LiveCib {
	static final String MAINTENANCE_MODE = "maintenance-mode";
	public static final String STOP_ALL = "stop-all-resources";
	public static final String PATH = Cib.PATH.text();

	private final Draft draft;
	private final boolean isAsFound;
	private final Optional<CibElement> base;
	private final CibSecrets secrets;
	private final CibElement design;
	private final CibElement live;
	private final Map<String, String> services = new HashMap<>();

	/** Every node of the design must have answered. */
	public LiveCib(Draft draft) {
		this(draft, false);
	}

	/** For work that leaves the CIB as it is, whatever the design says. */
	public static LiveCib asFound(Draft draft) {
		return new LiveCib(draft, true);
	}

	private LiveCib(Draft draft, boolean isAsFound) {
		this.isAsFound = isAsFound;
		this.draft = draft;
		CibElement template = CibElement.parse(draft.design().text(draft.design().nodeNames().getFirst(), PATH))
				.orElseThrow();
		Optional<CibElement> earlier = earlierText(draft).flatMap(CibElement::parse);
		secrets = new CibSecrets(template, earlier);
		// Before a build, the nodes may have the CIB of Debian's sample cluster.
		Optional<CibElement> found = draft.state().cib().filter(cib -> !draft.isBuild() || draft.design().nodeNames()
				.stream().allMatch(name -> draft.node(name).hasMark(Marks.NEW) && draft.node(name).runs("pacemakerd")));
		SecretSource fallback = name -> Optional.of(PracticePlan.PASSWORD).filter(value -> draft.isSimulated());
		live = found.orElseGet(template::withoutChildren);
		if (isAsFound) {
			design = live.copy();
			design.configuration().all("rsc_location").filter(rule -> rule.id().startsWith("cli-")).toList()
					.forEach(CibElement::remove);
		} else if (draft.design().manages(ManagedPart.RESOURCES)) {
			design = withLiveIds(secrets.fill(draft.givenSecrets(), found, fallback));
			draft.needs(Secrets.namesIn(design.xml()));
		} else {
			design = live.copy();
		}
		base = isAsFound ? Optional.empty()
				: isAsImported() ? Optional.of(withoutClustersPairs(live)) : earlier.map(this::withLiveIds);
		Stream.concat(draft.previous().stream(), Stream.of(draft.design())).map(Design::cluster)
				.flatMap(cluster -> ManagedService.all(cluster).stream())
				.forEach(service -> service.ids().forEach(id -> services.put(id, service.name())));
	}

	/** The CIB of the design that the cluster had last. Only a design that manages everything leaves a copy. */
	private static Optional<String> earlierText(Draft draft) {
		if (draft.design().managesAll() && draft.previous().filter(old -> !old.managesAll()).isEmpty()) {
			return draft.currentMembers().stream().flatMap(name -> draft.node(name).activeFile(PATH).stream())
					.findFirst();
		}
		return draft.previous().filter(old -> old.manages(ManagedPart.RESOURCES) && !old.nodeNames().isEmpty())
				.map(old -> old.text(old.nodeNames().getFirst(), PATH));
	}

	/** An import's version is the CIB's epoch. While that stands, a hold that the design lacks was edited out of it. */
	private boolean isAsImported() {
		return !draft.design().managesAll() && !draft.state().knowsDesign() && !draft.isOffline()
				&& live.get("epoch").equals(String.valueOf(draft.cluster().version().value()));
	}

	private static CibElement withoutClustersPairs(CibElement cib) {
		CibElement copy = cib.copy();
		copy.configuration().all("nvpair").filter(CibMerge::isClusters).toList().forEach(CibElement::remove);
		return copy;
	}

	boolean isAsFound() {
		return isAsFound;
	}

	/** With its status. An empty one if there is no cluster yet. */
	public CibElement live() {
		return live;
	}

	/** With the values of its secrets. */
	public CibElement design() {
		return design;
	}

	public CibSecrets secrets() {
		return secrets;
	}

	/** The name of the service or guest that a resource at the top of the CIB is; otherwise its ID. */
	public String serviceName(String id) {
		return services.getOrDefault(id, id);
	}

	boolean isService(String id) {
		return services.containsKey(id);
	}

	public CibMerge merge(CibElement cib, CibElement wanted) {
		return new CibMerge(cib, withLiveIds(wanted), base);
	}

	/** On somebody else's cluster, an edited operation or constraint keeps its ID. */
	public CibElement withLiveIds(CibElement cib) {
		return draft.design().managesAll() ? cib : LiveIds.keptIn(cib, live);
	}

	/** The live CIB without what an interrupted apply has set in it. */
	public CibElement withoutOwnHolds() {
		CibElement cib = live;
		for (NodeState node : draft.state().nodes()) {
			if (node.hasMark(Marks.STANDBY)) {
				cib = CibEdits.withStandby(cib, draft.uname(node), false);
			}
		}
		cib = draft.state().hasMark(Marks.MAINTENANCE) ? CibEdits.withProperty(cib, MAINTENANCE_MODE, false) : cib;
		return draft.state().hasMark(Marks.HELD) ? CibEdits.withProperty(cib, STOP_ALL, false) : cib;
	}

	/** What operators have set. */
	public List<Hold> holds() {
		CibMerge merge = merge(withoutOwnHolds(), design);
		return isAsFound ? merge.holdsInForce() : merge.holds();
	}

	/** What a plan must reckon with. An import has taken the operators' holds of its day into the design. */
	List<Hold> holdsInForce() {
		return draft.design().managesAll() ? holds() : merge(withoutOwnHolds(), design).holdsInForce();
	}

	public boolean operatorHas(Hold.Kind kind, String subject) {
		return holdsInForce().stream().anyMatch(hold -> hold.kind() == kind && hold.subject().equals(subject));
	}

	/** Where the live configuration differs from the design's, apart from what is kept. */
	public List<CibDifference> differences() {
		CibElement cib = withoutOwnHolds();
		return CibDifference.between(cib, merge(cib, design).result(), secrets);
	}

	public Set<String> secretValues() {
		Set<String> values = new HashSet<>(secrets.values(live));
		values.addAll(secrets.values(design));
		return values;
	}
}
