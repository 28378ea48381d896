package org.clusterwright.apply.job;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.guard.IdleServices;
import org.clusterwright.apply.guard.NodeIsGone;
import org.clusterwright.apply.guard.ServicesRun;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.run.Journal;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepKind;

/** A job while it is planned, on a Pacemaker cluster. */
final class JobDraft {
	/** By the next patch day, the nodes that a broken-off update has finished need one again. */
	static final Duration RESUMABLE = Duration.ofHours(24);

	final Job job;
	final Draft draft;
	final LiveCib cib;
	final PredictedCluster forecast;

	JobDraft(Job job, Draft draft, Shells shells) {
		this.job = job;
		this.draft = draft;
		forecast = PredictedCluster.asFound(draft, shells);
		cib = forecast.live();
	}

	/** The node that the job names, or all that answer. */
	List<String> targets() {
		return job.node().isEmpty() ? draft.members() : List.of(job.node());
	}

	boolean runs(String node) {
		return draft.node(node).runs("pacemakerd");
	}

	List<String> running() {
		return draft.members().stream().filter(this::runs).toList();
	}

	/** The nodes of the cluster that are not asked. The design may have more than the cluster. */
	List<String> absent() {
		return draft.absentNodes().stream().filter(name -> unames().isEmpty() || unames().contains(draft.uname(name)))
				.toList();
	}

	/** Of the nodes that the cluster has. */
	List<String> unames() {
		return cib.live().configuration().section("nodes").children("node")
				.filter(node -> !node.get("type").equals("remote")).map(node -> node.get("uname")).toList();
	}

	/** The last job, if it is the same one and has not finished. */
	Optional<JournalEntry> unfinished() throws Refusal {
		String limit = Instant.now().minus(RESUMABLE).toString();
		return draft.state().lastJob().filter(last -> !last.isComplete() && last.job().equals(job.words())
				&& last.started().compareTo(limit) > 0 && Journal.hasRun(draft.state(), last, job.argument()));
	}

	void refuseUnlessLeftOut() {
		for (String node : absent().stream().filter(name -> !job.without().contains(name)).toList()) {
			draft.refuse(RefusalCode.UNREACHABLE, JobPlanner.silence(draft.state(), node)
					+ " If it is booting, wait for it. If it is down, use " + AdvisedOption.WITHOUT.with(node) + ".");
		}
	}

	/** Pacemaker waits for the fencing of a lost node before it does anything else. */
	void requireAbsentNodesGone() {
		absent().forEach(name -> draft.check(new NodeIsGone(name, draft.uname(name))));
	}

	/** The last step of every job that leaves the cluster running. */
	void addFinalCheck() throws IOException {
		Set<String> excused = new HashSet<>();
		Optional<ClusterMonitor> monitor = draft.state().quorateMonitor();
		if (monitor.isPresent() && job.kind() != Job.Kind.START && !job.isFencing() && !draft.hasNodeOut()) {
			for (IdleServices.Idle idle : new IdleServices(cib, monitor.get()).find(forecast)) {
				excused.add(idle.service());
				draft.warn(idle.sentence());
			}
		}
		if (job.kind() == Job.Kind.STOP) {
			// The plan has said that these have no other node.
			monitor.orElseThrow().lostBy(forecast.monitor().orElseThrow()).values()
					.forEach(top -> excused.add(cib.serviceName(top)));
		}
		draft.step(StepKind.CHECK, "Check the services").add(new ServicesRun(forecast, excused));
	}
}
