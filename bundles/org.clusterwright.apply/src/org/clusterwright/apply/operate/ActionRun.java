package org.clusterwright.apply.operate;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.operate.ActionPlan.Step;
import org.clusterwright.apply.operate.ResourceList.Failure;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.formats.Passwords;
import org.clusterwright.model.text.ShellQuote;

/** Runs the steps of an action, waits for the cluster, and compares what it has become with what was asked. */
final class ActionRun {
	private static final Duration LONG = Duration.ofMinutes(PacemakerCommands.WAIT_MINUTES + 5);
	private static final Duration SHORT = Duration.ofSeconds(40);
	private static final int NOT_STARTED = 75;

	private final ActionDraft draft;
	private final Consumer<String> log;
	private final List<String> found = new ArrayList<>();
	private final List<String> problems = new ArrayList<>();
	/** The nodes to ask, with those last that have failed to answer. */
	private final List<String> speakers;
	/** The step's constraint, from when it may exist. */
	private Optional<String> constraint = Optional.empty();
	private boolean hasStarted;

	ActionRun(ActionDraft draft, Consumer<String> log) {
		this.draft = draft;
		this.log = log;
		speakers = new ArrayList<>(draft.speakers());
	}

	ActionResult run(Optional<SplitBrain> splitBrain) throws IOException {
		Optional<ResourceList> after = Optional.empty();
		try {
			for (int i = 0; i < draft.steps.size() && problems.isEmpty(); i++) {
				run(draft.steps.get(i));
			}
			if (hasStarted && !speakers.isEmpty()) {
				after = settle();
				if (splitBrain.isEmpty()) {
					after.ifPresent(this::judge);
				}
			}
			if (hasStarted && splitBrain.isPresent()) {
				splitBrain.get().readBack(found, problems);
			}
		} catch (InterruptedIOException e) {
			Thread.interrupted();
			problems.add("Canceled. What the cluster has begun goes on, and nothing is undone.");
			if (constraint.isPresent()) {
				deleteConstraint();
				after = read();
				checkConstraint(after);
			}
		} catch (IOException e) {
			problems.add("The result is unknown: " + e.getMessage() + ".");
		}
		return new ActionResult(List.copyOf(found), List.copyOf(problems), after);
	}

	private void run(Step step) throws InterruptedIOException {
		step.allCommands().forEach(command -> log.accept(step.node() + "# " + command));
		String script = "state=" + Scripts.STATE + "\nreleased="
				+ ShellQuote.single(String.join(" ", draft.state.releasedLocks())) + "\ntask() {\n"
				+ String.join(" &&\n", step.commands()) + "\n}\nfinish() {\n"
				+ step.constraint().map(PacemakerCommands::deleteConstraint).orElse(":") + "\n}\n"
				+ Scripts.resource(ActionRun.class, "run.sh");
		constraint = step.constraint();
		try {
			NodeShell.Result result = draft.shells.of(step.node()).run(script, LONG, line -> { });
			if (result.exit() == NOT_STARTED) {
				// A constraint of that name would be somebody else's.
				constraint = Optional.empty();
				problems.add("Nothing was run on " + step.node() + ": " + result.lastWords() + ".");
				return;
			}
			if (!result.isOk()) {
				problems.add("A command failed on " + step.node() + ": " + Passwords.masked(result.lastWords()));
			}
		} catch (IOException e) {
			giveUpOn(step.node(), e);
			problems.add("The commands on " + step.node() + " did not report back: " + e.getMessage() + ".");
		}
		hasStarted = true;
	}

	private void giveUpOn(String node, IOException failure) throws InterruptedIOException {
		if (failure instanceof InterruptedIOException canceled) {
			throw canceled;
		}
		if (speakers.remove(node)) {
			speakers.add(node);
		}
	}

	private Optional<ResourceList> settle() throws IOException {
		log.accept("Waiting until the cluster has settled");
		boolean hasCib = draft.list().hasCib();
		if (hasCib) {
			await();
		}
		Optional<ResourceList> after = read();
		if (after.filter(this::hasConstraint).isPresent()) {
			deleteConstraint();
			await();
			after = read();
		}
		// clustat has no command that waits. Pacemaker answers a cleanup before it has forgotten the failures.
		Duration grace = !hasCib ? LONG : Duration.ofSeconds(draft.request.kind() == Request.Kind.CLEANUP ? 5 : 0);
		long deadline = System.nanoTime() + grace.toNanos();
		long begunBy = System.nanoTime() + (draft.hasFollowers && problems.isEmpty() ? SHORT.toNanos() : 0);
		while (after.filter(list -> hasCib || System.nanoTime() - begunBy < 0 ? !goalsHold(list) : isChanging(list))
				.isPresent()
				&& System.nanoTime() - deadline < 0) {
			pause();
			if (hasCib) {
				await();
			}
			after = read();
		}
		if (after.isEmpty()) {
			problems.add("The result is unknown, because no node says how the cluster is.");
		}
		checkConstraint(after);
		return after;
	}

	private boolean goalsHold(ResourceList list) {
		return draft.goals.values().stream().allMatch(goal -> goal.test(list));
	}

	private boolean isChanging(ResourceList list) {
		return !goalsHold(list) && list.resources().stream().anyMatch(r -> r.state() == State.CHANGING);
	}

	private static void pause() throws InterruptedIOException {
		try {
			Thread.sleep(Duration.ofSeconds(1));
		} catch (InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		}
	}

	private void await() throws InterruptedIOException {
		if (onAnyNode(PacemakerCommands.WAIT, LONG).filter(NodeShell.Result::isOk).isEmpty()) {
			problems.add("The cluster was not seen to settle.");
		}
	}

	private void deleteConstraint() throws InterruptedIOException {
		log.accept("Deleting the constraint " + constraint.orElseThrow());
		onAnyNode(PacemakerCommands.deleteConstraint(constraint.orElseThrow()), SHORT);
	}

	private boolean hasConstraint(ResourceList list) {
		return list.resources().stream().flatMap(resource -> resource.constraints().stream())
				.anyMatch(other -> constraint.equals(Optional.of(other.id())));
	}

	private void checkConstraint(Optional<ResourceList> after) {
		if (constraint.isPresent() && after.filter(list -> !hasConstraint(list)).isPresent()) {
			found.add("No constraint is left behind.");
		} else if (constraint.isPresent()) {
			problems.add("The constraint " + constraint.get() + " may still be there. Its node deletes it when the "
					+ "cluster has settled, and it expires within " + LONG.toMinutes() + " minutes. If the list of "
					+ "resources still shows it, clear it.");
		}
	}

	private Optional<ResourceList> read() throws InterruptedIOException {
		Sections sections = new Sections();
		return onAnyNode(sections.function() + ResourceList.SCRIPT, SHORT)
				.flatMap(result -> ResourceList.of(sections.read(result.output()), draft.planned));
	}

	private Optional<NodeShell.Result> onAnyNode(String script, Duration patience) throws InterruptedIOException {
		for (String node : List.copyOf(speakers)) {
			try {
				return Optional.of(draft.shells.of(node).run(script, patience, line -> { }));
			} catch (IOException e) {
				giveUpOn(node, e);
			}
		}
		return Optional.empty();
	}

	private void judge(ResourceList after) {
		draft.goals.forEach((sentence, goal) -> {
			if (goal.test(after)) {
				found.add(sentence + ".");
			} else {
				problems.add("Expected, but not so: " + sentence + ".");
			}
		});
		ResourceList before = draft.before();
		Set<String> known = before.failures().stream().map(Failure::key).collect(Collectors.toSet());
		after.failures().stream().filter(failure -> !known.contains(failure.key()))
				.forEach(failure -> problems.add("The " + failure.text() + "."));
		// A fencing clears the failure that led to it.
		before.nodes().stream().filter(node -> node.isOnline()
				&& after.node(node.name()).filter(now -> !now.isOnline()).isPresent())
				.forEach(node -> problems.add(node.name()
				+ " has left the cluster meanwhile, and may have been fenced. \"clusterwright logs FILE --events\" "
				+ "says why."));
		for (Resource now : after.services()) {
			Optional<Resource> expected = draft.predicted.flatMap(list -> list.resource(now.id()));
			String sentence = now.name() + " is " + now.placement();
			if (expected.filter(r -> !r.placement().equals(now.placement())).isPresent()) {
				// Agents set promotion scores as they run, which the simulator cannot know.
				boolean isHarmless = now.state() == State.RUNNING && now.nodes().size() >= expected.get().nodes().size()
						&& now.promoted().size() >= expected.get().promoted().size()
						&& draft.request.kind() != Request.Kind.DISABLE;
				(isHarmless ? found : problems).add(sentence + "; predicted was " + expected.get().placement() + ".");
			} else if (before.resource(now.id()).filter(r -> r.placement().equals(now.placement())).isEmpty()
					|| draft.changes.stream().anyMatch(change -> change.service().equals(now.name()))) {
				found.add(sentence + ".");
			}
		}
	}
}
