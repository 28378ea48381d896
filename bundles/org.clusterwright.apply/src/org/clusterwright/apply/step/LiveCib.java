package org.clusterwright.apply.step;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMerge;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.LiveIds;
import org.clusterwright.apply.cib.MergeRules;
import org.clusterwright.apply.cib.MergeRules.Purpose;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.PairPlace;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.config.CibSchema;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.stack.ManagedService;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.StatedVersions;
import org.clusterwright.model.text.WordList;
import org.clusterwright.practice.PracticePlan;

/** The cluster's CIB beside the design's. */
public final class LiveCib {
	public static final String MAINTENANCE_MODE = "maintenance-mode";
	public static final String STOP_ALL = "stop-all-resources";
	public static final String PATH = Cib.PATH.text();

	private final Draft draft;
	private final boolean isAsFound;
	private final Optional<CibElement> base;
	private final MergeRules rules;
	private final CibSecrets secrets;
	private final CibElement design;
	private final CibElement live;
	private final Map<String, String> services = new HashMap<>();
	private List<Hold> holdsInForce;

	/** Every node of the design must have answered. */
	public LiveCib(Draft draft) {
		this(draft, false, Optional.empty());
	}

	/** @param restores whether designed values that others have changed count as differences; see {@link #restores} */
	public static LiveCib compared(Draft draft, boolean restores) {
		return new LiveCib(draft, false, Optional.of(restores));
	}

	/** For work that leaves the CIB as it is, whatever the design says. */
	public static LiveCib asFound(Draft draft) {
		return new LiveCib(draft, true, Optional.of(true));
	}

	private LiveCib(Draft draft, boolean isAsFound, Optional<Boolean> restores) {
		this.isAsFound = isAsFound;
		this.draft = draft;
		CibElement template = CibElement.parse(draft.design().text(draft.design().nodeNames().getFirst(), PATH))
				.orElseThrow();
		Optional<CibElement> earlier = earlierText(draft).flatMap(CibElement::parse);
		secrets = new CibSecrets(template, earlier);
		// Before a build, the nodes may have the CIB of Debian's sample cluster.
		Optional<CibElement> found = draft.state().cib().filter(_ -> !draft.isBuild() || draft.design().nodeNames()
				.stream().allMatch(name -> draft.node(name).hasMark(Marks.NEW) && draft.node(name).runs("pacemakerd")));
		SecretSource fallback = _ -> Optional.of(PracticePlan.PASSWORD).filter(_ -> draft.isSimulated());
		live = found.orElseGet(template::withoutChildren);
		if (!isAsFound && draft.design().manages(ManagedPart.RESOURCES)) {
			design = withLiveIds(secrets.fill(draft.givenSecrets(), found, fallback));
			draft.needs(Secrets.namesIn(design.xml()));
			draft.restoring().ifPresent(backup -> new RestoredRoles(draft, backup).setIn(design, live));
		} else {
			design = live.copy();
		}
		base = isAsFound ? Optional.empty()
				: isAsImported() ? Optional.of(withoutClustersPairs(live)) : earlier.map(this::withLiveIds);
		// Without a history, the previous design has been made from the cluster, and tells nothing of the user's edits.
		boolean knowsBase = base.isPresent() && (isAsImported() || draft.state().knowsDesign() || draft.isOffline()
				|| draft.design().managesAll());
		CibOwnership ownership = CibTree.ownership(draft.cluster());
		MergeRules changing = new MergeRules(ownership,
				draft.previous().map(LiveCib::ownership).orElse(ownership),
				draft.isBuild() ? Purpose.BUILD : draft.isRollback() ? Purpose.ROLLBACK : Purpose.CHANGE, knowsBase,
				!CibStatements.addsDefaults(draft.cluster().design()),
				restores.isPresent() ? List.of() : draft.unames(draft.newNodes()));
		rules = restores.orElseGet(() -> isOnlyRestoring(changing)) ? changing.with(Purpose.RESTORE) : changing;
		services.putAll(serviceNames(draft));
	}

	/**
	 * Nothing tells whether a colleague or a script has changed an attribute. So it is never put back on the side, but
	 * only by an apply, on the whole cluster, that has no change of its own to make.
	 */
	private boolean isOnlyRestoring(MergeRules changing) {
		if (changing.purpose() != Purpose.CHANGE || draft.isReadBack() || !draft.state().without().isEmpty()
				|| !draft.state().behind().isEmpty() || !draft.newNodes().isEmpty()) {
			return false;
		}
		CibElement cib = withoutOwnHolds();
		CibMerge merge = new CibMerge(cib, design, base, changing);
		if (merge.unrestored().isEmpty()) {
			return false;
		}
		List<CibDifference> handEdits = base.filter(_ -> changing.knowsBase()).map(old -> CibDifference.between(cib,
				new CibMerge(cib, old, base, changing).result(), secrets)).orElse(List.of());
		return handEdits.containsAll(CibDifference.between(cib, merge.result(), secrets)) && draft.allFiles().stream()
				.filter(file -> file.kind() != FileKind.CIB && !file.isCosmetic())
				.allMatch(file -> changing.knowsBase() && draft.previous().filter(old -> old.text(file.node(),
						file.path()).equals(draft.design().text(file.node(), file.path()))).isPresent());
	}

	/** Whether the plan puts back designed attributes and properties that others have changed. */
	public boolean restores() {
		return rules.purpose() == Purpose.RESTORE;
	}

	public CibOwnership ownership() {
		return rules.ownership();
	}

	/** Says which designed values stay as the cluster has them. */
	public Optional<String> unrestored() {
		return Optional.of(merge(withoutOwnHolds(), design).unrestored()).filter(names -> !names.isEmpty())
				.map(names -> "The cluster differs from the design in " + WordList.of(names) + ". That stays so, "
						+ "because an agent or an operator may have set it. To put it back, apply the design once "
						+ "more, unchanged and on all nodes.");
	}

	/** Has the plan say which designed values it leaves as they are, and refuse to lose DRBD's ban. */
	public void reportMerge() {
		CibMerge merge = merge(withoutOwnHolds(), design);
		unrestored().ifPresent(draft::note);
		if (!merge.ignoredEdits().isEmpty()) {
			draft.note("The edit of " + WordList.of(merge.ignoredEdits()) + " is not applied, because that is taken "
					+ "for the cluster's own state. See '" + CibOwnership.KEY + "'.");
		}
		merge.lostBans().forEach(resource -> draft.refuse(RefusalCode.NOT_IN_SYNC, "DRBD keeps an outdated copy from "
				+ "being promoted, with a ban that would go away with " + resource
				+ ". Make this change when DRBD is in sync again."));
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

	/** An import's version is the CIB's epoch. While that stands, the live CIB is what the design was made from. */
	private boolean isAsImported() {
		return !draft.design().managesAll() && !draft.state().knowsDesign() && !draft.isOffline()
				&& live.get("epoch").equals(String.valueOf(draft.cluster().version().value()));
	}

	/** An attribute that the design lacks may be an agent's, whether the import or the user has left it out. */
	private CibElement withoutClustersPairs(CibElement cib) {
		Set<PairPlace> stated = design.configuration().all("nvpair").map(CibElement::place).collect(Collectors.toSet());
		CibElement copy = cib.copy();
		copy.configuration().all("nvpair").filter(pair -> !stated.contains(pair.place())
				&& CibOwnership.BUILT_IN.of(pair.place()) == ValueOwner.DESIGN_IF_STATED).forEach(CibElement::remove);
		return copy;
	}

	public boolean isAsFound() {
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

	/** By the IDs of resources, the names of their services in the design, or else in the previous one. */
	public static Map<String, String> serviceNames(Draft draft) {
		Map<String, String> names = new LinkedHashMap<>();
		Stream.concat(draft.previous().stream(), Stream.of(draft.design())).map(Design::cluster)
				.flatMap(cluster -> ManagedService.all(cluster).stream())
				.forEach(service -> service.ids().forEach(id -> names.put(id, service.name())));
		return names;
	}

	public boolean isService(String id) {
		return services.containsKey(id);
	}

	public CibMerge merge(CibElement cib, CibElement wanted) {
		return new CibMerge(cib, withLiveIds(wanted), base, rules);
	}

	/** On somebody else's cluster, an edited operation or constraint keeps its ID. */
	public CibElement withLiveIds(CibElement cib) {
		return withLiveRoles(draft.design().managesAll() ? cib : LiveIds.keptIn(cib, live));
	}

	/** A design may not know the cluster's schema, as after an import of text. Roles are no reason to raise it. */
	private CibElement withLiveRoles(CibElement cib) {
		if (CibSchema.parse(live.get(CibSchema.KEY)).filter(own -> own.isBefore(CibSchema.NEW_ROLES)).isEmpty()) {
			return cib;
		}
		CibElement renamed = cib.copy();
		for (CibElement element : renamed.all()) {
			Map.copyOf(element.attributes()).forEach((name, role) -> {
				if (CibSchema.checksRolesOf(element.tag()) && name.endsWith("role")) {
					element.set(name, StatedVersions.OLD_ROLES.getOrDefault(role, role));
				}
			});
		}
		return renamed;
	}

	/** The live CIB without what an interrupted apply has set in it. */
	public CibElement withoutOwnHolds() {
		CibElement cib = live;
		for (SurveyedNode node : draft.state().nodes()) {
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

	/** What a plan must reckon with. An imported design may have holds of its own. */
	public List<Hold> holdsInForce() {
		// A plan asks for each node and each step, and every answer would cost a whole merge.
		if (holdsInForce == null) {
			holdsInForce = List.copyOf(draft.design().managesAll() ? holds()
					: merge(withoutOwnHolds(), design).holdsInForce());
		}
		return holdsInForce;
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

	public static CibOwnership ownership(Design design) {
		return CibTree.ownership(design.cluster());
	}

	/** The parts of a design's CIB that another design, or the same one, leaves to operators and the cluster. */
	public static List<ConfigElement> stateIn(Design design, Design judge) {
		return ownership(judge).stateIn(CibTree.view(design.cluster()));
	}
}
