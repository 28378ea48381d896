package org.clusterwright.apply.step;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.model.effective.EffectiveCluster;

/** A plan in the making, and all that it is made from. For one thread. */
public final class Draft {
	private static final Pattern DEBIANS_SAMPLE = Pattern
			.compile("(?s)cluster_name:\\s*debian\\s.*ring0_addr:\\s*127\\.0\\.0\\.1\\s");
	private static final Pattern NAME = Pattern
			.compile("(?m)^\\s*cluster_name\\s*:\\s*(\\S+)|<cluster\\s[^>]*\\bname=\"([^\"]*)\"");

	/**
	 * @param previous   the design that the nodes had last, if they know it
	 * @param isOffline  whether {@code state} is only what {@code previous} generates, and no node was asked
	 * @param isRollback whether the design may be older than the nodes'
	 * @param isReadBack whether all steps of this change have just run
	 * @param leftFiles  the paths whose files the services may go on without
	 * @param isEstimate whether an offline plan stands for an apply, and not for a change without SSH
	 * @param collected      the folder from which the nodes get packages, images and files
	 * @param renewing   the change for which that folder also replaces the user's own files
	 * @param restoring  the backup that the design is from
	 */
	public record Inputs(Design design, Optional<Design> previous, ClusterState state, SecretSource secrets,
			boolean isOffline, boolean isRollback, boolean isReadBack, List<String> leftFiles, boolean isEstimate,
			Optional<CollectedItems> collected, Optional<Renewal> renewing, Optional<Backup> restoring) {
		public Inputs(Design design, Optional<Design> previous, ClusterState state, SecretSource secrets,
				boolean isOffline, boolean isRollback) {
			this(design, previous, state, secrets, isOffline, isRollback, false, List.of(), false, Optional.empty(),
					Optional.empty(), Optional.empty());
		}

		/** For work that goes by the cluster as it runs, and applies nothing of the design. */
		public static Inputs asFound(Design design, ClusterState state) {
			return new Inputs(design, Optional.empty(), state, SecretSource.NONE, false, false);
		}

		public Inputs asReadBack() {
			return new Inputs(design, previous, state, secrets, isOffline, isRollback, true, leftFiles, isEstimate,
					collected, renewing, restoring);
		}

		public Inputs leavingFiles(List<String> paths) {
			return new Inputs(design, previous, state, secrets, isOffline, isRollback, isReadBack, paths, isEstimate,
					collected, renewing, restoring);
		}

		public Inputs asEstimate() {
			return new Inputs(design, previous, state, secrets, isOffline, isRollback, isReadBack, leftFiles, true,
					collected, renewing, restoring);
		}

		public Inputs with(Optional<CollectedItems> folder, Optional<Renewal> renewed) {
			return new Inputs(design, previous, state, secrets, isOffline, isRollback, isReadBack, leftFiles,
					isEstimate, folder, renewed, restoring);
		}

		/** The backup also gives the secrets that have no new value. */
		public Inputs from(Backup backup) {
			SecretSource all = secrets.or(name -> Optional.ofNullable(backup.secrets().get(name)));
			return new Inputs(design, previous, state, all, isOffline, isRollback, isReadBack, leftFiles, isEstimate,
					collected, renewing, Optional.of(backup));
		}
	}

	/** The two designs of a change that an export carries, whichever way it goes now. */
	public record Renewal(Design earlier, Design later) {
	}

	private final Inputs inputs;
	private final DesignTrace trace;
	private final List<FileChange> files = new ArrayList<>();
	private final Set<FileChange> taken = new HashSet<>();
	private final List<StepBuilder> steps = new ArrayList<>();
	private final Map<String, RefusalCode> obstacles = new LinkedHashMap<>();
	private final Set<String> siteObstacles = new LinkedHashSet<>();
	private final List<String> siteWork = new ArrayList<>();
	private final Set<String> notes = new LinkedHashSet<>();
	private final Set<String> secrets = new TreeSet<>();
	private final Set<String> fullStopReasons = new LinkedHashSet<>();
	private final Set<String> warnings = new LinkedHashSet<>();
	private final Set<String> returning = new HashSet<>();
	private boolean isSettling;
	private boolean isConfigured;

	public Draft(Inputs inputs) {
		this.inputs = inputs;
		trace = new DesignTrace(design());
		FileComparison comparison = new FileComparison(design(), previous(), inputs.secrets(), !inputs.isOffline());
		design().nodeNames().forEach(name -> state().node(name)
				.ifPresent(node -> files.addAll(comparison.of(node, isNew(node)))));
		// Pacemaker never reads the copy, so somebody else's machines get none. A procedure loads the CIB from it.
		files.removeIf(file -> file.kind() == FileKind.CIB && !design().managesAll() && !isOffline()
				&& clusterName(node(file.node())).isPresent() && !node(file.node()).isPending(file.path()));
		files.forEach(file -> needs(file.missingSecrets()));
	}

	public Design design() {
		return inputs.design();
	}

	public EffectiveCluster cluster() {
		return design().cluster();
	}

	public Optional<Design> previous() {
		return inputs.previous();
	}

	/**
	 * For work that no answer of a node shows as done, so that only the two designs tell of it. It is due until its
	 * step has run, and not when the result is read back.
	 */
	public boolean isNewWork(Predicate<Design> lacksIt) {
		return !inputs.isReadBack() && previous().filter(lacksIt).isPresent();
	}

	public Optional<CollectedItems> collected() {
		return inputs.collected();
	}

	public Optional<Renewal> renewal() {
		return inputs.renewing();
	}

	/** Empty once all steps have run, since the result has to be a cluster like any other. */
	public Optional<Backup> restoring() {
		return inputs.restoring().filter(_ -> !inputs.isReadBack());
	}

	public ClusterState state() {
		return inputs.state();
	}

	/** Of one of the {@link #nodes}; all of those have answered before steps are planned. */
	public SurveyedNode node(String name) {
		return state().node(name).orElseThrow();
	}

	public SecretSource givenSecrets() {
		return inputs.secrets();
	}

	public List<String> leftFiles() {
		return inputs.leftFiles();
	}

	public boolean isOffline() {
		return inputs.isOffline();
	}

	public boolean isEstimate() {
		return inputs.isEstimate();
	}

	boolean isReadBack() {
		return inputs.isReadBack();
	}

	public boolean isRollback() {
		return inputs.isRollback();
	}

	/** Whether this is a practice cluster, which has no packages to install, no disks and no DRBD. */
	public boolean isSimulated() {
		return design().practice().isPresent();
	}

	public DesignTrace trace() {
		return trace;
	}

	/** The nodes of the design, but for those that the work goes without. */
	public List<String> nodes() {
		return design().nodeNames().stream().filter(name -> !state().without().contains(name)).toList();
	}

	/** The nodes of the design that the work goes without. */
	public List<String> absentNodes() {
		return design().nodeNames().stream().filter(state().without()::contains).toList();
	}

	/** If the cluster runs without this member, the plan is to start it there once the node is up to date. */
	public void bringBack(String name) {
		if (members().contains(name) && !node(name).runs("pacemakerd") && state().quorateMonitor().isPresent()) {
			returning.add(name);
		}
	}

	/** Whether the plan has to start the cluster on a member. */
	public boolean isOut(String name) {
		return node(name).hasMark(Marks.OUT) || returning.contains(name);
	}

	/** Whether a member has the release before the design's, or is on its way from that. */
	public boolean needsUpgrade(String name) {
		Optional<String> stack = isOffline() ? previous().map(old -> old.cluster().stack().name().toString())
				: node(name).stack();
		return !isSimulated() && !isNew(node(name)) && (node(name).hasMark(Marks.UPGRADE)
				? DebianUpgrade.endsAt(cluster().stack().name().toString())
				: stack.filter(found -> DebianUpgrade.leads(found, cluster().stack().name().toString())).isPresent());
	}

	/** Whether a node is out, or in a standby that is not an operator's. */
	public boolean hasNodeOut() {
		return !returning.isEmpty() || state().hasMark(Marks.OUT) || state().hasMark(Marks.STANDBY);
	}

	/** The members that have had the last apply. */
	public List<String> currentMembers() {
		List<String> behind = state().behind();
		return members().stream().filter(name -> !behind.contains(name)).toList();
	}

	/** The nodes of the design that are in no cluster yet. */
	public List<String> newNodes() {
		return nodes().stream().filter(name -> isNew(node(name))).toList();
	}

	/** Whether it is in no cluster yet. */
	public boolean isNew(SurveyedNode node) {
		return node.hasMark(Marks.NEW) || clusterName(node).isEmpty();
	}

	/** The nodes of the design that are in the cluster already. */
	public List<String> members() {
		List<String> added = newNodes();
		return nodes().stream().filter(name -> !added.contains(name)).toList();
	}

	/** The names that the cluster has for these nodes of the design. */
	public List<String> unames(List<String> nodes) {
		return nodes.stream().map(this::uname).toList();
	}

	public String uname(String node) {
		return design().node(node).orElseThrow().uname().value();
	}

	/** The name that the cluster has for a node, which may have left the design. */
	public String uname(SurveyedNode node) {
		return design().node(node.name()).or(() -> previous().flatMap(old -> old.node(node.name())))
				.filter(known -> isNew(node) || !known.systemName().value().equals(known.uname().value()))
				.map(known -> known.uname().value()).orElseGet(() -> node.fact("uname"));
	}

	/** Whether the whole cluster is still to be built. */
	public boolean isBuild() {
		return members().isEmpty();
	}

	/** The cluster that a node's files put it in. Debian's package brings a sample file, which counts as none. */
	public Optional<String> clusterName(SurveyedNode node) {
		Optional<String> file = design().software().namingFiles().stream().flatMap(path -> node.file(path).stream())
				.filter(text -> !DEBIANS_SAMPLE.matcher(text).find()).findFirst();
		// A corosync.conf needs no cluster_name. If the design's has none either, only the nodes' names tell.
		Supplier<String> nameless = () -> design().software().hasCib() && !NAME.matcher(design().text(node.name(),
				design().software().namingFiles().getFirst())).find() ? design().name() : "without a name";
		return file.filter(text -> !text.isBlank())
				.map(text -> NAME.matcher(text).results().map(m -> m.group(m.group(1) == null ? 2 : 1)).findFirst()
						.orElseGet(nameless));
	}

	/** The changed files, whether or not a step has taken them. */
	public List<FileChange> allFiles() {
		return List.copyOf(files);
	}

	/** The changed files that no step has taken yet. */
	public List<FileChange> files(Predicate<FileChange> wanted) {
		return files.stream().filter(file -> !taken.contains(file)).filter(wanted).toList();
	}

	/** The same, and from now on it is the caller's job to install them. */
	public List<FileChange> take(Predicate<FileChange> wanted) {
		List<FileChange> found = files(wanted);
		taken.addAll(found);
		return found;
	}

	/** Appends a step. */
	public StepBuilder step(StepKind kind, String title) {
		return insert(steps.size(), kind, title);
	}

	public StepBuilder insert(int index, StepKind kind, String title) {
		StepBuilder step = new StepBuilder(this, kind, title);
		steps.add(index, step);
		return step;
	}

	public StepBuilder lastStep() {
		return steps.getLast();
	}

	/** As they stand now. */
	public List<Step> steps() {
		return steps.stream().map(StepBuilder::build).toList();
	}

	/** What each step so far does to the cluster. */
	public List<List<StepTransition>> transitions() {
		return steps.stream().map(StepBuilder::transitions).toList();
	}

	public Optional<StepBuilder> firstStep(StepKind kind) {
		return steps.stream().filter(step -> step.build().kind() == kind).findFirst();
	}

	public int stepCount() {
		return steps.size();
	}

	/** @param sentences what is wrong, then what to do */
	public void refuse(RefusalCode code, String sentences) {
		obstacles.put(sentences, code);
	}

	/** Empty if the fact is absent, or after refusing because it is unknown. */
	public <T> Optional<T> known(Fact<T> fact) {
		fact.whyUnknown().ifPresent(reason -> refuse(RefusalCode.UNSEEN, "Apply acts only on what it has seen, and "
				+ reason + ". Correct that, and plan again."));
		return fact.ifKnown();
	}

	/** Refuses now what a step would refuse later. Only for a precondition that no earlier step brings about. */
	public void check(Precondition precondition) {
		if (!isOffline()) {
			precondition.violation(state()).ifPresent(sentences -> refuse(precondition.code(), sentences));
		}
	}

	/** Called once all steps are there. From then on, obstacles are about the cluster's health. */
	public void markCompared() {
		isConfigured = steps.isEmpty() && obstacles.isEmpty();
	}

	/** Notes that the cluster is busy, so that a later plan may not be refused. */
	public void expectSettling() {
		isSettling = true;
	}

	public boolean isSettling() {
		return isSettling;
	}

	/** A note that keeps the cluster from being called "as designed". */
	public void warn(String sentences) {
		warnings.add(sentences);
		note(sentences);
	}

	/** For what a practice cluster leaves out, because it has no disks. */
	public void noteWorkOnRealNodes(List<String> phrases) {
		siteWork.addAll(phrases);
		note("A practice cluster has no disks, so it leaves out this work: " + String.join("; ", phrases) + ".");
	}

	/** For what a practice cluster can do only because it simulates it. */
	public void refuseOnRealNodes(String sentences) {
		if (isSimulated()) {
			siteObstacles.add(sentences);
		} else {
			refuse(RefusalCode.UNSUPPORTED, sentences);
		}
	}

	public boolean isRefused() {
		return !obstacles.isEmpty();
	}

	public void note(String sentences) {
		notes.add(sentences);
	}

	/** Notes secrets that have no value on the nodes. */
	public void needs(Collection<String> names) {
		names.stream().filter(name -> !isSimulated() && inputs.secrets().value(name).isEmpty()).forEach(secrets::add);
	}

	/** @param reason completes "The cluster must stop because" */
	public void requireFullStop(String reason) {
		fullStopReasons.add(reason);
	}

	public List<String> fullStopReasons() {
		return List.copyOf(fullStopReasons);
	}

	public List<String> installOptions(String... more) {
		List<String> options = new ArrayList<>(List.of("--live"));
		options.addAll(List.of(more));
		if (isSimulated()) {
			options.addAll(List.of("--force-host", "--force-os"));
		} else if (state().skips(Skip.MACS)) {
			options.add("--force-host");
		}
		if (isRollback()) {
			options.add("--older");
		}
		return options;
	}

	public ChangePlan build(List<Hold> holds) {
		List<Step> all = steps();
		new OwnMachine(this).check(all);
		return new ChangePlan(design().name(), all, new LinkedHashMap<>(obstacles),
				holds, List.copyOf(notes), List.copyOf(secrets), List.copyOf(siteObstacles),
				List.copyOf(siteWork), List.copyOf(warnings), isConfigured && isRefused(), Review.NONE);
	}
}
