package org.clusterwright.dsl.validation;

import java.util.List;
import org.clusterwright.dsl.ClusterResource;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FindingTexts;
import org.eclipse.emf.ecore.resource.Resource;
import org.eclipse.xtext.diagnostics.Severity;
import org.eclipse.xtext.util.CancelIndicator;
import org.eclipse.xtext.util.IAcceptor;
import org.eclipse.xtext.validation.CheckMode;
import org.eclipse.xtext.validation.Issue;
import org.eclipse.xtext.validation.ResourceValidatorImpl;

/** Xtext logs an exception and returns the issues found up to there, so that a broken design may look valid. Here it is an error like any other. */
public class CompleteValidator extends ResourceValidatorImpl {

	@Override
	protected void collectResourceDiagnostics(Resource resource, CancelIndicator monitor, IAcceptor<Issue> acceptor) {
		try {
			super.collectResourceDiagnostics(resource, monitor, acceptor);
		} catch (RuntimeException e) {
			reportFailure(e, acceptor);
		}
	}

	@Override
	protected void validate(Resource resource, CheckMode mode, CancelIndicator monitor, IAcceptor<Issue> acceptor) {
		try {
			super.validate(resource, mode, monitor, acceptor);
			if (resource instanceof ClusterResource design) {
				design.rulesFinished();
			}
		} catch (RuntimeException e) {
			reportFailure(e, acceptor);
		}
	}

	private void reportFailure(RuntimeException e, IAcceptor<Issue> acceptor) {
		getOperationCanceledManager().propagateAsErrorIfCancelException(e);
		Issue.IssueImpl issue = new Issue.IssueImpl();
		issue.setSeverity(Severity.ERROR);
		issue.setOffset(0);
		issue.setLength(0);
		issue.setCode(Code.CHECK_FAILED.id());
		issue.setData(new String[] { e.getClass().getSimpleName() });
		issue.setMessage(FindingTexts.message(Code.CHECK_FAILED, List.of(e.getClass().getSimpleName())));
		acceptor.accept(issue);
	}
}
