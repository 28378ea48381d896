package org.clusterwright.dsl.validation;

import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** A placeholder for a floating address that would reach a file as it is written. */
public class AddressPlaceholderChecks extends DslChecks {
	private static final String MISPLACED = "it only works in the resources of a service and in 'raw PATH at file'";

	@Check
	public void inValue(TextValue value) {
		if (value.getText() != null && value.getText().contains("@ADDRESS")) {
			EObject owner = value.eContainer().eContainer();
			boolean works = owner instanceof ServiceResource || owner instanceof ResourceDefinition;
			ServiceAddresses.placeholders(works ? ServiceAddresses.expand(value, value.getText()) : value.getText())
					.forEach(left -> report(Code.ADDRESS_PLACEHOLDER, value, Literals.TEXT_VALUE__TEXT, left,
							works ? "name a service that starts an ip" : MISPLACED));
		}
	}

	/** A file is in no service, so a placeholder without a name is its own text. */
	@Check
	public void inRawText(Raw raw) {
		if (raw.getText() != null && raw.getText().contains("@ADDRESS(")) {
			boolean works = WholeTexts.isWhole(effective(raw).files(), raw);
			ServiceAddresses.placeholders(works ? ServiceAddresses.expand(raw, raw.getText()) : raw.getText())
					.forEach(left -> report(Code.ADDRESS_PLACEHOLDER, raw, Literals.RAW__PATH, left,
							works ? "name a service that starts an ip" : MISPLACED));
		}
	}
}
