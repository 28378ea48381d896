package org.clusterwright.apply.operate;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.Settling;
import org.clusterwright.apply.act.TemporaryConstraint;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.operate.ResourceList.Failure;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.apply.run.ApplyOutcome;
import org.clusterwright.apply.run.StepRun;
import org.clusterwright.apply.state.FailureSurvey;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Site;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.FailureCause;

/** Waits for the cluster after an action, and compares what it has become with what was asked. */
final class ReadBack implements StepRun.Verification {
	private static final Duration LONG = TemporaryConstraint.LIFETIME;
	private static final Duration SHORT = Duration.ofSeconds(40);

	private static final Set<Request.Kind> MOVES = Set.of(Request.Kind.MOVE, Request.Kind.BAN, Request.Kind.STANDBY);

	private final ActionDraft draft;
	private final Optional<SplitBrain> splitBrain;
	private final Site site;
	private final List<String> found = new ArrayList<>();
	private final List<String> problems = new ArrayList<>();
	private final Optional<String> constraint;
	private Optional<ResourceList> last = Optional.empty();
	private boolean hasLooked;

	ReadBack(ActionDraft draft, Optional<SplitBrain> splitBrain, Site site) {
		this.draft = draft;
		this.splitBrain = splitBrain;
		this.site = site;
		constraint = draft.actions().stream().filter(TemporaryConstraint.class::isInstance)
				.map(action -> ((TemporaryConstraint) action).id()).findFirst();
	}

	@Override
	public void run() throws IOException {
		look();
		if (!problems.isEmpty()) {
			throw new Refusal(RefusalCode.FAILED, problems.getFirst());
		}
	}

	/** The user needs to know how the cluster is also after a command has failed. */
	ActionResult result(ApplyOutcome outcome) {
		try {
			if (outcome.entry().outcome().equals(JournalEntry.CANCELLED)) {
				problems.add("Canceled. What the cluster has begun goes on, and nothing is undone.");
				last = constraint.isPresent() ? read() : last;
				checkConstraint(last);
			} else if (!hasLooked) {
				problems.add(outcome.failure().orElseThrow());
				if (outcome.code().orElseThrow() != RefusalCode.LOCKED) {
					// The prediction was for commands that succeed.
					draft.predicted = Optional.empty();
					if (outcome.code().orElseThrow() == RefusalCode.NOT_IN_SERVICE) {
						// The failure has said where the service is, and this would read like a second one.
						draft.goals.clear();
					}
					look();
				}
			} else if (problems.isEmpty()) {
				// The clients are asked last.
				outcome.failure().ifPresent(problems::add);
			}
		} catch (IOException e) {
			problems.add("The result is unknown: " + e.getMessage() + ".");
		}
		found.addAll(outcome.warnings());
		return new ActionResult(List.copyOf(found), List.copyOf(problems), last,
				outcome.code().orElse(RefusalCode.FAILED), outcome.clients(), Optional.empty());
	}

	private void look() throws IOException {
		if (!draft.speakers().isEmpty()) {
			last = settle();
			if (last.isPresent() && splitBrain.isEmpty()) {
				judge(last.get());
			}
		}
		if (splitBrain.isPresent()) {
			splitBrain.get().readBack(found, problems);
		}
		hasLooked = true;
	}

	private Optional<ResourceList> settle() throws IOException {
		site.log("Waiting until the cluster has settled");
		boolean hasCib = draft.list().hasCib();
		if (hasCib) {
			await();
		}
		Optional<ResourceList> after = read();
		// clustat has no command that waits. Pacemaker answers a cleanup before it has forgotten the failures, and is
		// idle while an agent chooses the next primary.
		long start = draft.shells.nanoTime();
		while (after.filter(list -> draft.shells.nanoTime() - start < grace(list).toNanos()).isPresent()) {
			draft.shells.pause(Duration.ofSeconds(1));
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

	/** Each attempt on a lost node takes many seconds. */
	private List<String> speakers() {
		return draft.speakers().stream().sorted(Comparator.comparing(site.lostNodes()::contains)).toList();
	}

	private boolean goalsHold(ResourceList list) {
		return draft.goals.values().stream().allMatch(goal -> goal.test(list));
	}

	/** How long a cluster in this state is given to become what was asked. */
	private Duration grace(ResourceList list) {
		if (site.lostNodes().stream().flatMap(node -> list.node(node).stream())
				.anyMatch(node -> !node.state().equals("offline"))) {
			// Until corosync notices, all seems to run on the dead node.
			return SHORT;
		}
		if (problems.isEmpty() && draft.predicted.stream().flatMap(predicted -> predicted.services().stream())
				.filter(service -> !service.promoted().isEmpty())
				.flatMap(service -> list.resource(service.id()).stream())
				.anyMatch(now -> now.state() == State.RUNNING && now.promoted().isEmpty())) {
			return Duration.ofSeconds(90);
		}
		if (goalsHold(list)) {
			return Duration.ZERO;
		}
		if (list.hasCib()) {
			return Duration.ofSeconds(draft.request.kind() == Request.Kind.CLEANUP ? 5 : 0);
		}
		return list.resources().stream().anyMatch(r -> r.state() == State.CHANGING) ? LONG
				: draft.hasFollowers && problems.isEmpty() ? SHORT : Duration.ZERO;
	}

	private void await() throws InterruptedIOException {
		// Pacemaker may try a dead BMC for minutes.
		String unawaited = "unawaited=$(printf '%s\\n' " + Scripts.words(draft.before().resources().stream()
				.filter(resource -> resource.is(ResourceList.Mark.FENCE_DEVICE) && !isConcerned(resource))
				.map(Resource::id).toList()) + ")\n";
		if (draft.shells.onAny(speakers(), Settling.prepared(unawaited + CibPush.SETTLE), LONG, site::log)
				.filter(NodeShell.Result::isOk).isEmpty()) {
			problems.add("The cluster was not seen to settle.");
		}
	}

	/** Whether the action was to do something with a resource at the top. Trouble with others is not its failure. */
	private boolean isConcerned(Resource top) {
		Request request = draft.request;
		return draft.predicted.isEmpty() || request.kind() == Request.Kind.CLEANUP && request.subject().isEmpty()
				|| top.withMembers().anyMatch(part -> List.of(part.id(), part.name()).contains(request.subject())
						|| draft.changes.stream()
								.anyMatch(change -> !change.isFenceDevice() && change.resource().equals(part.id())));
	}

	private void report(boolean isOwn, String trouble) {
		(isOwn ? problems : found).add(isOwn ? trouble : "Apart from this action: " + trouble);
	}

	private static List<String> constraints(ResourceList list) {
		return list.resources().stream().flatMap(resource -> resource.constraints().stream())
				.map(ResourceList.Constraint::id).toList();
	}

	private void checkConstraint(Optional<ResourceList> after) {
		if (constraint.isPresent() && after.filter(list -> !constraints(list).contains(constraint.get())).isPresent()) {
			boolean hasNoOther = constraints(draft.before()).containsAll(constraints(after.get()));
			found.add(hasNoOther ? "No constraint is left behind." : "The constraint of the move is gone.");
		} else if (constraint.isPresent()) {
			problems.add("The constraint " + constraint.get() + " may still be there. Its node deletes it when the "
					+ "cluster has settled, and it expires within " + LONG.toMinutes() + " minutes. If the list of "
					+ "resources still shows it, clear it.");
		}
	}

	private Optional<ResourceList> read() throws InterruptedIOException {
		Sections sections = new Sections();
		return draft.shells.onAny(speakers(), sections.function() + ResourceList.SCRIPT, SHORT)
				.flatMap(result -> ResourceList.of(sections.read(result.output()), draft.planned));
	}

	private void judge(ResourceList after) throws InterruptedIOException {
		draft.goals.forEach((sentence, goal) -> {
			if (goal.test(after)) {
				found.add(sentence + ".");
			} else {
				problems.add("Expected, but not so: " + sentence + ".");
			}
		});
		ResourceList before = draft.before();
		String seeLogs = ". To find out why, see " + command("logs", "--events") + ".";
		Set<String> known = before.failures().stream().map(Failure::key).collect(Collectors.toSet());
		List<Failure> failures = after.failures().stream().filter(failure -> !known.contains(failure.key())).toList();
		ClusterReadiness causes = FailureSurvey.ask(draft.shells, draft.answering().stream()
				.filter(node -> after.hasCib() && after.node(node).filter(ResourceList.Node::isOnline).isPresent())
				.toList(), failures.stream().map(Failure::resource).toList());
		for (Failure failure : failures) {
			report(after.resource(failure.resource()).map(after::top).map(this::isConcerned).orElse(true),
					"The " + failure.text() + FailureCause.of(causes.on(failure.node()), failure.resource())
							.map(cause -> ". " + cause + ".").orElse(seeLogs));
		}
		// A fencing clears the failure that led to it.
		before.nodes().stream().filter(node -> node.isOnline()
				&& after.node(node.name()).filter(now -> !now.isOnline()).isPresent())
				.forEach(node -> report(before.resources().stream().anyMatch(this::isConcerned), node.name()
						+ " has left the cluster meanwhile, and may have been fenced" + seeLogs));
		for (Resource now : after.services()) {
			Optional<Resource> expected = draft.predicted.flatMap(list -> list.resource(now.id()));
			String sentence = now.name() + " is " + now.placement();
			if (expected.filter(r -> !r.placement().equals(now.placement())).isPresent()) {
				// Agents set promotion scores as they run, which the simulator cannot know.
				boolean isHarmless = now.state() == State.RUNNING && now.nodes().size() >= expected.get().nodes().size()
						&& now.promoted().size() >= expected.get().promoted().size()
						&& draft.request.kind() != Request.Kind.DISABLE;
				String surprise = sentence + "; predicted was " + expected.get().placement() + ".";
				if (isHarmless) {
					found.add(surprise);
				} else {
					report(isConcerned(now), surprise + why(now));
				}
			} else if (isLeftDown(now, after)) {
				problems.add(now.name() + " is down: it is " + now.placement() + "." + why(now));
			} else if (before.resource(now.id()).filter(r -> r.placement().equals(now.placement())).isEmpty()
					|| draft.changes.stream().anyMatch(change -> change.service().equals(now.name()))) {
				found.add(sentence + ".");
			}
		}
	}

	/** Moving the address of a service whose server has failed is no success, even if that was predicted. */
	private boolean isLeftDown(Resource now, ResourceList after) {
		boolean isAtStake = draft.isRecheck || !draft.predicted.isEmpty() && isConcerned(now);
		if (!MOVES.contains(draft.request.kind()) || !isAtStake
				|| draft.proposal.orElseThrow().plan().isOutage()) {
			return false;
		}
		return now.withMembers().anyMatch(member -> member.state() == State.STOPPED
				&& !member.is(ResourceList.Mark.DISABLED)
				&& after.failures().stream().anyMatch(failure -> failure.resource().equals(member.id())));
	}

	private String why(Resource resource) throws InterruptedIOException {
		return draft.shells.onAny(speakers(), "cibadmin --query", SHORT)
				.flatMap(result -> CibElement.parse(result.output()))
				.map(cib -> " " + draft.why(cib, resource, Optional.empty())).orElse("");
	}
}
