package org.clusterwright.dsl.validation;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.edit.HiddenValues;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;
import org.eclipse.xtext.validation.Check;

/** A value has one truth, so no override may contradict what it hides. */
public class OverrideChecks extends DslChecks {
	@Check
	public void overridesAgreeWithTheDesign(Cluster design) {
		for (HiddenValue value : HiddenValues.in(effective(design))) {
			if (value.isContradiction()) {
				report(Code.OVERRIDE_CONTRADICTS, value.override(), value.override().eClass()
						.getEStructuralFeature(value.override() instanceof Raw ? "text" : "values"), value.subject(),
						line(value.hidden().origin()));
			}
		}
	}

	private static int line(Origin origin) {
		INode text = NodeModelUtils.findActualNodeFor(origin.element());
		return text == null ? 1 : text.getStartLine();
	}
}
