package org.clusterwright.prove;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.practice.PracticeException;

/** Runs tests of the test plan on practice clusters, several side by side. A test that changes its cluster is the last one on it. */
public final class Prover {
	public static final int MOST_CLUSTERS = 8;

	/** Called from any thread. */
	public interface Listener {
		/** What one of the clusters is busy with. */
		void working(String step);

		void finished(TestResult result);
	}

	/** Tests that do the same to the cluster, and are judged from the same recording. */
	private record Job(Map<PlannedTest, Attempts> tests, Exercise exercise, long expected) {
		boolean isHarmless() {
			return exercise instanceof Exercise.Outage || exercise instanceof Exercise.Move || exercise instanceof Exercise.ColdStart;
		}

		String title() {
			PlannedTest first = tests.keySet().iterator().next();
			return first.number() + ": " + first.what();
		}
	}

	private final Subject subject;
	private final Listener listener;
	private final Map<String, Basis> bases = new LinkedHashMap<>();
	private final Map<String, TestResult> results = new ConcurrentHashMap<>();
	private final Queue<Job> doubtful = new ConcurrentLinkedQueue<>();
	/** Booting takes more processor time than anything else, and would slow down the other clusters. The first boots alone, since it may have to build the image. */
	private final Semaphore booting = new Semaphore(1, true);
	private final AtomicBoolean booted = new AtomicBoolean();

	public Prover(Subject subject, Listener listener) {
		this.subject = subject;
		this.listener = listener;
	}

	/** How many clusters this machine can run side by side. They spend most of a test waiting. */
	public int usualClusters() {
		return Math.clamp(Runtime.getRuntime().availableProcessors() * 3L / Math.max(2, subject.nodes().size()), 1, 4);
	}

	/**
	 * Returns only when all of its clusters are gone, however it ends.
	 *
	 * @throws InterruptedIOException if the thread is interrupted
	 * @throws IOException            if this machine cannot run the design
	 */
	public Proof run(List<PlannedTest> tests, int clusters) throws IOException {
		Instant begun = Instant.now();
		tests.forEach(t -> bases.put(t.number(), Basis.of(t.exercise(), subject)));
		tests.stream().filter(t -> !isProvable(t)).forEach(t -> finish(TestResult.notRun(subject, t)));
		Queue<Job> jobs = new ConcurrentLinkedQueue<>(jobs(tests.stream().filter(this::isProvable).toList()));
		try (StallWatch stalls = new StallWatch()) {
			work(jobs, Math.min(clusters, jobs.size()), stalls);
			// With the machine to themselves, as far as that is up to us.
			work(doubtful, Math.min(1, doubtful.size()), stalls);
		}
		return Proof.of(subject, begun, Duration.between(begun, Instant.now()), tests.stream().map(t -> results.get(t.number())).toList());
	}

	private boolean isProvable(PlannedTest test) {
		return bases.get(test.number()).kind() != Basis.Kind.NOT_PROVABLE;
	}

	/** Harmless ones come first, so that their clusters can be used again; then the longest. */
	private List<Job> jobs(List<PlannedTest> tests) {
		Map<Object, List<PlannedTest>> alike = new LinkedHashMap<>();
		for (PlannedTest test : tests) {
			Exercise exercise = test.exercise();
			alike.computeIfAbsent(exercise.parts().isEmpty() ? test.number() : List.of(exercise.getClass(), exercise.parts()), k -> new ArrayList<>()).add(test);
		}
		List<Job> jobs = new ArrayList<>();
		for (List<PlannedTest> group : alike.values()) {
			Map<PlannedTest, Attempts> attempts = new LinkedHashMap<>();
			group.forEach(t -> attempts.put(t, new Attempts(subject, t.exercise())));
			Exercise exercise = group.getLast().exercise();
			jobs.add(new Job(attempts, exercise, Forecast.of(subject, exercise).map(f -> f.times().total().orElse(0)).orElse(0L)));
		}
		jobs.sort(Comparator.comparing((Job j) -> !j.isHarmless()).thenComparing(j -> j.exercise() instanceof Exercise.LoneStart ? Long.MIN_VALUE : -j.expected()));
		return jobs;
	}

	private void work(Queue<Job> jobs, int clusters, StallWatch stalls) throws IOException {
		// Closing the pool waits for its threads, and so for their clusters to be gone.
		try (ExecutorService pool = Executors.newCachedThreadPool(Thread.ofPlatform().name("prove-", 1).factory())) {
			CompletionService<Void> workers = new ExecutorCompletionService<>(pool);
			for (int i = 0; i < clusters; i++) {
				workers.submit(() -> {
					while (!jobs.isEmpty()) {
						useCluster(jobs, stalls);
					}
					return null;
				});
			}
			try {
				for (int i = 0; i < clusters; i++) {
					workers.take().get();
				}
			} catch (InterruptedException e) {
				throw new InterruptedIOException("cancelled");
			} catch (ExecutionException e) {
				if (e.getCause() instanceof IOException failure) {
					throw failure;
				}
				throw new IllegalStateException("a test broke down", e.getCause());
			} finally {
				pool.shutdownNow();
			}
		}
	}

	private void useCluster(Queue<Job> jobs, StallWatch stalls) throws IOException {
		Job job = jobs.poll();
		if (job == null) {
			return;
		}
		try (Bench bench = boot(stalls)) {
			while (job != null) {
				listener.working(job.title() + (jobs == doubtful ? ", again" : ""));
				boolean settled = judge(job, bench.run(job.exercise(), job.expected()));
				job = settled && job.isHarmless() && !jobs.isEmpty() && bench.isAsBefore() ? jobs.poll() : null;
			}
		}
	}

	/** False if it has to be repeated. */
	private boolean judge(Job job, List<Recording> recordings) {
		job.tests().forEach((test, attempts) -> attempts.add(test.exercise() instanceof Exercise.Outage outage && outage.undone() ? recordings.getLast() : recordings.getFirst()));
		if (job.tests().values().stream().anyMatch(Attempts::needsAnother)) {
			doubtful.add(job);
			return false;
		}
		job.tests().forEach((test, attempts) -> finish(TestResult.of(subject, test, basis(test), attempts)));
		return true;
	}

	/** Asked again after the test, since an application can have become a stand-in when its cluster started. */
	private Basis basis(PlannedTest test) {
		synchronized (subject) {
			return Basis.of(test.exercise(), subject);
		}
	}

	private void finish(TestResult result) {
		results.put(result.test().number(), result);
		listener.finished(result);
	}

	/** Tries twice, since a busy machine can keep a sound cluster from forming. */
	private Bench boot(StallWatch stalls) throws IOException {
		try {
			booting.acquire();
		} catch (InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		}
		try {
			List<String> troubles = List.of();
			for (int i = 0; i < 2; i++) {
				Bench bench = new Bench(subject, PracticeCluster.up(subject.practice().orElseThrow(), Optional.empty(), (step, percent) -> listener.working(step)), stalls);
				boolean started = false;
				try {
					troubles = bench.troubles();
					started = bench.start();
					if (started) {
						booting.release(booted.getAndSet(true) ? 0 : Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
						return bench;
					}
				} finally {
					if (!started) {
						bench.close();
					}
				}
			}
			throw new PracticeException(("the practice cluster did not come up, so nothing can be proven. " + String.join(" ", troubles)).strip());
		} finally {
			booting.release();
		}
	}
}
