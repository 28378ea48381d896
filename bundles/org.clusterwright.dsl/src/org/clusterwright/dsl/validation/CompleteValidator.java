package org.clusterwright.dsl.validation;

import com.google.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FindingTexts;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.common.util.BasicDiagnostic;
import org.eclipse.emf.ecore.resource.Resource;
import org.eclipse.xtext.diagnostics.Severity;
import org.eclipse.xtext.resource.XtextResource;
import org.eclipse.xtext.util.CancelIndicator;
import org.eclipse.xtext.util.IAcceptor;
import org.eclipse.xtext.validation.CancelableDiagnostician;
import org.eclipse.xtext.validation.CheckMode;
import org.eclipse.xtext.validation.Issue;
import org.eclipse.xtext.validation.ResourceValidatorImpl;

/** Xtext logs an exception and returns the issues found up to there, so that a broken design may look valid. Here it is an error like any other. */
public class CompleteValidator extends ResourceValidatorImpl {
	@Inject
	private ClusterDslValidator rules;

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
			runRules(resource, mode, monitor, acceptor);
			if (resource instanceof XtextResource design) {
				RuleValues.of(design).release();
			}
		} catch (RuntimeException e) {
			reportFailure(e, acceptor);
		}
	}

	/** As EMF's diagnostician would, without its walk and its search for the validator of each element. */
	private void runRules(Resource resource, CheckMode mode, CancelIndicator monitor, IAcceptor<Issue> acceptor) {
		Map<Object, Object> context = new HashMap<>();
		context.put(CheckMode.KEY, mode);
		context.put(CancelableDiagnostician.CANCEL_INDICATOR, monitor);
		BasicDiagnostic found = new BasicDiagnostic();
		if (!resource.getContents().isEmpty() && resource.getContents().getFirst() instanceof Cluster design) {
			rules.runner().run(Stacks.of(design).name(), ResourceElements.of(resource), found, context,
					() -> getOperationCanceledManager().checkCanceled(monitor));
		}
		found.getChildren().forEach(diagnostic -> issueFromEValidatorDiagnostic(diagnostic, acceptor));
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
