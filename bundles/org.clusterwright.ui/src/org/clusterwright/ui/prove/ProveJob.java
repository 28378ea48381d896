package org.clusterwright.ui.prove;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.files.OutputFile;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.ProofReport;
import org.clusterwright.prove.Prover;
import org.clusterwright.prove.Subject;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.IStatus;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.osgi.util.NLS;

/** Runs tests and writes their report. What goes wrong is for the dialog to say, so the job itself never fails. */
final class ProveJob extends Job {
	private final Prover prover;
	private final List<PlannedTest> tests;
	private final Path report;
	private volatile Proof proof;
	private volatile String problem = Messages.cancelled;

	ProveJob(Subject subject, List<PlannedTest> tests, Path report, Prover.Listener listener) {
		super(Messages.title);
		this.prover = new Prover(subject, listener);
		this.tests = tests;
		this.report = report;
	}

	@Override
	protected IStatus run(IProgressMonitor monitor) {
		try {
			Proof done = prover.run(tests, prover.usualClusters());
			OutputFile.write(report, ProofReport.of(done, Optional.empty()).html().getBytes(StandardCharsets.UTF_8));
			proof = done;
		} catch (InterruptedIOException e) {
			return Status.CANCEL_STATUS;
		} catch (IOException e) {
			problem = NLS.bind(Messages.broken, IoMessages.of(e));
		}
		return Status.OK_STATUS;
	}

	@Override
	protected void canceling() {
		Optional.ofNullable(getThread()).ifPresent(Thread::interrupt);
	}

	/** Present once the report is written. */
	Optional<Proof> proof() {
		return Optional.ofNullable(proof);
	}

	/** Why there is no proof. */
	String problem() {
		return problem;
	}
}
