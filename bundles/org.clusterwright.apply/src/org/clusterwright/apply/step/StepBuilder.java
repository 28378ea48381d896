package org.clusterwright.apply.step;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CrmDifference;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;

/** Collects the parts of a {@link Step}. {@link Draft#step} makes one. */
public final class StepBuilder {
	private static final int MOST_LINES = 8;

	private final Draft draft;
	private final String title;
	private final StepKind kind;
	private final Set<String> subjects = new LinkedHashSet<>();
	private final Set<String> replicas = new LinkedHashSet<>();
	private final Map<String, String> edits = new LinkedHashMap<>();
	private Effect effect = Effect.NONE;
	private Risk total = Risk.NONE;
	private boolean isOutage;
	private boolean isUnpredicted;
	private boolean formatsBlankSpace;
	private final Set<String> services = new LinkedHashSet<>();
	private final List<ResourceChange> changes = new ArrayList<>();
	private final StringBuilder diff = new StringBuilder();
	private final StringBuilder shortDiff = new StringBuilder();
	private final StringBuilder crmDiff = new StringBuilder();
	private final Set<String> deletedServices = new LinkedHashSet<>();
	private final Set<String> deletedParts = new LinkedHashSet<>();
	private final Set<String> started = new LinkedHashSet<>();
	private final Set<String> promoted = new LinkedHashSet<>();
	private final Set<String> rebooted = new LinkedHashSet<>();
	private final Set<String> lasting = new LinkedHashSet<>();
	private final Set<String> redefined = new LinkedHashSet<>();
	private final Set<String> overwritten = new LinkedHashSet<>();
	private final Set<Step.DesignLine> lines = new TreeSet<>(Comparator.comparing(Step.DesignLine::number));
	private final Set<String> notes = new LinkedHashSet<>();
	private final List<String> irreversible = new ArrayList<>();
	private final List<Action> actions = new ArrayList<>();
	private final List<StepTransition> transitions = new ArrayList<>();

	StepBuilder(Draft draft, StepKind kind, String title) {
		this.draft = draft;
		this.title = title;
		this.kind = kind;
	}

	public StepBuilder add(Action action) {
		actions.add(action);
		// A node that is in no cluster yet has nothing to disturb.
		boolean isApart = !action.nodes().isEmpty() && draft.newNodes().containsAll(action.nodes());
		return risks(isApart ? new Risk(action.risk().subjects(), List.of()) : action.risk()).atLeast(action.effect());
	}

	/** Says what the actions so far have done to the cluster. */
	public StepBuilder leadsTo(StepTransition transition) {
		transitions.add(transition);
		return this;
	}

	List<StepTransition> transitions() {
		return List.copyOf(transitions);
	}

	/** For bookkeeping, which has no risk and no effect. */
	public void addFirst(Action action) {
		actions.addFirst(action);
	}

	public int actionCount() {
		return actions.size();
	}

	/** Makes the actions from this index on the parts of one. */
	public void join(int first, Function<List<Action>, Action> whole) {
		List<Action> parts = actions.subList(first, actions.size());
		Action joined = whole.apply(List.copyOf(parts));
		parts.clear();
		actions.add(joined);
	}

	public List<String> nodes() {
		return build().nodes();
	}

	/** For what Pacemaker does in answer to its actions. */
	public StepBuilder risks(Risk more) {
		total = total.and(more);
		more.gaps().forEach(gap -> note(gap.sentence()));
		return this;
	}

	/** Names the nodes that it is about, where they are not those of its actions. */
	public StepBuilder about(Collection<String> nodes) {
		subjects.addAll(nodes);
		return this;
	}

	public StepBuilder aboutReplicas(Collection<String> resources) {
		replicas.addAll(resources);
		return this;
	}

	/** Has the actions that follow wait for a {@link Check}. */
	public StepBuilder requires(Precondition precondition) {
		List<Precondition> all = new ArrayList<>();
		if (!actions.isEmpty() && actions.getLast() instanceof Check earlier) {
			all.addAll(earlier.preconditions());
			actions.removeLast();
		}
		all.add(precondition);
		return add(new Check(all.stream().distinct().toList()));
	}

	/** Runs commands that make a daemon or the kernel take new settings. */
	public StepBuilder reload(Risk risk, List<String> nodes, String... commands) {
		return nodes.isEmpty() ? this
				: add(new ShellActions.Run(risk, nodes, String.join("\n", commands), Effect.RELOAD));
	}

	/** See {@link ShellActions.Run}. */
	public StepBuilder run(Risk risk, List<String> nodes, String... commands) {
		return nodes.isEmpty() ? this : add(new ShellActions.Run(risk, nodes, String.join("\n", commands)));
	}

	/** See {@link ShellActions.Await}. */
	public StepBuilder await(List<String> nodes, String test, String what, Duration patience) {
		return nodes.isEmpty() ? this : add(new ShellActions.Await(nodes, test, what, patience));
	}

	/** See {@link ShellActions.Require}. */
	public StepBuilder require(List<String> nodes, String test, String advice) {
		return nodes.isEmpty() ? this : add(new ShellActions.Require(nodes, test, advice));
	}

	/**
	 * Shows the files' diffs and installs them. They stay pending until {@link #activated}.
	 *
	 * @param options further options of install.sh
	 */
	public StepBuilder install(List<FileChange> files, String... options) {
		return show(files).installAgain(files, options);
	}

	/** The same for files whose diffs an earlier step has shown. */
	public StepBuilder installAgain(List<FileChange> files, String... options) {
		files.forEach(file -> leadsTo(new StepTransition.Written(file.node(), file.path(), file.after())));
		return files.isEmpty() ? this : add(new Install(files, draft.installOptions(options)));
	}

	/** Adds lines to a file that this step has installed. It stays pending until a later one installs it again. */
	public StepBuilder keep(FileChange file, List<String> lines) {
		List<String> all = new ArrayList<>(List.of(FileChange.KEPT));
		all.addAll(lines);
		run(Risk.NONE, List.of(file.node()), all.stream()
				.map(line -> "echo " + ShellQuote.single(line) + " >> " + file.path()).toArray(String[]::new));
		return leadsTo(new StepTransition.Written(file.node(), file.path(),
				file.after().map(text -> text + String.join("\n", all) + "\n")));
	}

	/** Notes on the nodes that these files are in effect now. */
	public StepBuilder activated(List<FileChange> files) {
		files.forEach(file -> leadsTo(new StepTransition.InEffect(file.node(), file.kind())));
		return files.isEmpty() ? this : add(new Install.Activated(files));
	}

	/** Adds the diffs of files, and the design's lines behind them. */
	public StepBuilder show(List<FileChange> files) {
		String text = text(files, file -> "\n" + file.diff());
		diff.append(text);
		crmDiff.append(text);
		shortDiff.append(text(files, this::shortForm));
		files.forEach(file -> lines.addAll(draft.trace().of(file)));
		// A new node gets all of its files, whatever its packages have put there meanwhile.
		files.forEach(file -> edit(file.toString(), kind == StepKind.ADD_NODE ? "" : file.diff()));
		return this;
	}

	/** Nodes with the same text share it. */
	private static String text(List<FileChange> files, Function<FileChange, String> form) {
		Map<List<String>, List<String>> nodes = new LinkedHashMap<>();
		files.forEach(file -> nodes.computeIfAbsent(List.of(file.path(), form.apply(file)), _ -> new ArrayList<>())
				.add(file.node()));
		StringBuilder text = new StringBuilder();
		nodes.forEach((file, where) -> text.append("--- " + file.get(0) + " on " + WordList.of(where) + file.get(1)));
		return text.toString();
	}

	/** What a node has before it is in a cluster is only what its installer left there. */
	private String shortForm(FileChange file) {
		if (file.isRemoved()) {
			return " (removed)\n";
		}
		if (file.before().isEmpty()) {
			return " (new)\n";
		}
		return draft.newNodes().contains(file.node()) ? " (changed)\n" : "\n" + file.diff();
	}

	public StepBuilder show(List<CibDifference> differences, String path) {
		diff.append(CibDifference.text(differences));
		crmDiff.append(CrmDifference.text(differences));
		shortDiff.append(CibDifference.shortText(differences, draft.isBuild()));
		differences.stream().filter(difference -> !CibEdits.isTemporary(difference.id())).forEach(
				difference -> edit(difference.owner() + " in the CIB",
						difference.before() + "\n" + difference.after()));
		differences.forEach(difference -> draft.trace().of(difference, path).ifPresent(lines::add));
		return this;
	}

	/** A change of something that is not a file, such as a size. Either text may be empty. */
	public StepBuilder show(String what, String before, String after) {
		if (!before.isEmpty()) {
			edit(what, before + "\n" + after);
		}
		String text = "--- " + what + "\n" + (before.isEmpty() ? "" : "-" + before + "\n")
				+ (after.isEmpty() ? "" : "+" + after + "\n");
		diff.append(text);
		crmDiff.append(text);
		shortDiff.append(text);
		return this;
	}

	private void edit(String subject, String shown) {
		edits.put(Sha256.of((subject + "\n" + shown).getBytes(StandardCharsets.UTF_8)).substring(0, 16), subject);
	}

	/** Names the line of an element of the design as a reason for the step. */
	public StepBuilder because(EObject element) {
		draft.trace().of(element).ifPresent(lines::add);
		return this;
	}

	/** Adds what Pacemaker will do, and raises the effect to match. */
	public StepBuilder causes(List<ResourceChange> more) {
		changes.addAll(more);
		more.stream().filter(change -> !change.promoted().isEmpty()).forEach(change -> promotes(change.service()));
		interrupts(ResourceChange.interruptedServices(more));
		return atLeast(more.stream().anyMatch(change -> change.kind() != ResourceChange.Kind.START
				&& change.kind() != ResourceChange.Kind.PROMOTE) ? Effect.RELOAD : Effect.NONE);
	}

	public StepBuilder interrupts(Collection<String> more) {
		services.addAll(more);
		return atLeast(more.isEmpty() ? Effect.NONE : Effect.RESTARTS);
	}

	/** For a service or guest that leaves the cluster's configuration. */
	public StepBuilder deletes(String service) {
		deletedServices.add(service);
		return this;
	}

	/** For a fence device, or a resource of a service that stays. */
	public StepBuilder deletesPart(String resource) {
		deletedParts.add(resource);
		return this;
	}

	public StepBuilder starts(String service) {
		started.add(service);
		return this;
	}

	public StepBuilder promotes(String service) {
		promoted.add(service);
		return this;
	}

	public StepBuilder reboots(Collection<String> nodes) {
		rebooted.addAll(nodes);
		return leadsTo(new StepTransition.Rebooted(List.copyOf(nodes)));
	}

	/** For a change whose effect on the services cannot be predicted. */
	public StepBuilder mayRestart() {
		isUnpredicted = true;
		return atLeast(Effect.RESTARTS);
	}

	private StepBuilder atLeast(Effect least) {
		effect = least.compareTo(effect) > 0 ? least : effect;
		return this;
	}

	public StepBuilder formatsBlankSpace() {
		formatsBlankSpace = true;
		return this;
	}

	public StepBuilder destroysData() {
		return atLeast(Effect.DESTROYS_DATA);
	}

	/** For a disk that has an older state of the data which is copied to it. */
	public StepBuilder overwrites(String disk) {
		overwritten.add(disk);
		return destroysData().irreversible("writing over the older state on " + disk);
	}

	public StepBuilder outage() {
		isOutage = true;
		return this;
	}

	public StepBuilder note(String sentence) {
		notes.add(sentence);
		return this;
	}

	/** @param what a phrase such as "growing /dev/drbd0" */
	public StepBuilder irreversible(String what) {
		irreversible.add(what);
		return this;
	}

	/** @param what a phrase such as "the installed packages" */
	public StepBuilder outlastsRollback(String what) {
		lasting.add(what);
		return draft.isBuild() ? this : note("A rollback keeps " + what + ".");
	}

	/** The service or guest gets a file that it reads only when it starts. */
	public StepBuilder leavesRestartPending(String service) {
		redefined.add(service);
		return this;
	}

	Step build() {
		List<String> nodes = subjects.isEmpty()
				? actions.stream().flatMap(action -> action.nodes().stream()).distinct().toList()
				: List.copyOf(subjects);
		return new Step(kind, title, nodes, List.copyOf(replicas), effect, List.copyOf(services), List.copyOf(changes),
				isOutage || effect == Effect.FULL_STOP, isUnpredicted, diff.toString(),
				Collections.unmodifiableMap(edits), lines.stream().limit(MOST_LINES).toList(), List.copyOf(notes),
				List.copyOf(irreversible), List.copyOf(actions),
				new StepConsequences(List.copyOf(deletedServices), List.copyOf(deletedParts), List.copyOf(started),
						List.copyOf(promoted), List.copyOf(rebooted), List.copyOf(lasting), List.copyOf(redefined),
						List.copyOf(overwritten), formatsBlankSpace),
				shortDiff.toString(), crmDiff.toString(), total);
	}
}
