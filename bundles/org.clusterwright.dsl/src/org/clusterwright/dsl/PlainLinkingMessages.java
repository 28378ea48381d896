package org.clusterwright.dsl;

import java.util.List;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FindingTexts;
import org.clusterwright.model.findings.FixArg;
import org.eclipse.xtext.diagnostics.DiagnosticMessage;
import org.eclipse.xtext.diagnostics.Severity;
import org.eclipse.xtext.linking.ILinkingDiagnosticMessageProvider;

/** Says a reference to nothing in the field's words. */
public class PlainLinkingMessages implements ILinkingDiagnosticMessageProvider {

	@Override
	public DiagnosticMessage getUnresolvedProxyMessage(ILinkingDiagnosticContext context) {
		String kind = Wording.kind(context.getReference().getEReferenceType());
		String name = context.getLinkText() == null ? "" : context.getLinkText();
		String hint = context.getContext() instanceof PhysicalVolume && name.matches("(sd|vd|xvd|hd|nvme|md|mapper/|disk/).*") ? "; for a disk or partition, write /dev/" + name : "";
		return new DiagnosticMessage(FindingTexts.message(Code.UNRESOLVED_REFERENCE, List.of(kind, name, hint)), Severity.ERROR, Code.UNRESOLVED_REFERENCE.id(),
				kind, Arg.packed(Arg.of("name", name)), hint,
				Arg.packed(FixArg.of("type", List.of(context.getReference().getEReferenceType().getName()))));
	}
}
