package org.clusterwright.dsl.validation;

import org.eclipse.emf.common.util.Diagnostic;
import org.eclipse.emf.ecore.resource.Resource;
import org.eclipse.xtext.diagnostics.AbstractDiagnostic;
import org.eclipse.xtext.diagnostics.Severity;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.resource.XtextSyntaxDiagnostic;
import org.eclipse.xtext.util.IAcceptor;
import org.eclipse.xtext.util.ITextRegion;
import org.eclipse.xtext.validation.CheckType;
import org.eclipse.xtext.validation.DiagnosticConverterImpl;
import org.eclipse.xtext.validation.Issue;

/** Issues with offsets, but no lines: Xtext counts lines anew for each issue, and throws on a text that ends in a carriage return. */
public class OffsetIssues extends DiagnosticConverterImpl {

	@Override
	public void convertResourceDiagnostic(Resource.Diagnostic diagnostic, Severity severity, IAcceptor<Issue> acceptor) {
		Issue.IssueImpl issue = new Issue.IssueImpl();
		issue.setSyntaxError(diagnostic instanceof XtextSyntaxDiagnostic);
		issue.setSeverity(severity);
		issue.setMessage(diagnostic.getMessage());
		issue.setType(CheckType.FAST);
		if (diagnostic instanceof AbstractDiagnostic located) {
			issue.setOffset(located.getOffset());
			issue.setLength(located.getLength());
			issue.setCode(located.getCode());
			issue.setData(located.getData());
		}
		acceptor.accept(issue);
	}

	/** Without the element's URI, which is slow to make and which nobody reads. */
	@Override
	public void convertValidatorDiagnostic(Diagnostic diagnostic, IAcceptor<Issue> acceptor) {
		Issue.IssueImpl issue = new Issue.IssueImpl();
		issue.setSeverity(getSeverity(diagnostic));
		issue.setMessage(diagnostic.getMessage());
		issue.setType(getIssueType(diagnostic));
		issue.setCode(getIssueCode(diagnostic));
		issue.setData(getIssueData(diagnostic));
		IssueLocation location = getLocationData(diagnostic);
		if (location != null) {
			issue.setOffset(location.offset);
			issue.setLength(location.length);
		}
		if (issue.getSeverity() != null) {
			acceptor.accept(issue);
		}
	}

	@Override
	protected IssueLocation getLocationForNode(INode node) {
		ITextRegion region = node.getTextRegion();
		return getLocationForNode(node, region.getOffset(), region.getLength());
	}

	@Override
	protected IssueLocation getLocationForNode(INode node, int offset, int length) {
		IssueLocation location = new IssueLocation();
		location.offset = offset;
		location.length = length;
		return location;
	}
}
