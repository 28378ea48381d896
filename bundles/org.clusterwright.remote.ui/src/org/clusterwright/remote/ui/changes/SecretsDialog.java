package org.clusterwright.remote.ui.changes;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.apply.desk.PlanReport;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.generate.SecretFields;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Asks for the secrets that the cluster has no value for, or for new values of any. */
final class SecretsDialog extends AreaDialog {
	private final PlanReport report;
	private final List<String> names;
	private final boolean areRequired;
	private final Map<String, String> values;
	private final Map<String, Text> fields = new LinkedHashMap<>();

	/** @param areRequired whether to ask only for the missing ones, and for all of those */
	SecretsDialog(Shell parent, PlanReport report, Map<String, String> given, boolean areRequired) {
		super(parent, NLS.bind(Messages.secretsTitle, Places.name(report.place()), report.plan().cluster()), 1);
		this.report = report;
		this.areRequired = areRequired;
		names = areRequired ? report.missingSecrets() : report.secretNames();
		values = new HashMap<>(given);
	}

	Map<String, String> values() {
		return values;
	}

	@Override
	protected void fill(Composite area) {
		setTitle(areRequired ? Messages.secretsMissingTitle : Messages.secretsNewTitle);
		setMessage(areRequired ? Messages.secretsMissing : Messages.secretsNew);
		fields.putAll(SecretFields.add(area, "changes.secret.", names, values));
		new PlaceBadge(area).show(report.place());
	}

	@Override
	protected void okPressed() {
		for (Map.Entry<String, Text> field : fields.entrySet()) {
			String value = field.getValue().getText();
			boolean isMissing = areRequired && value.isEmpty();
			if (isMissing || value.chars().anyMatch(Character::isISOControl)) {
				setErrorMessage(NLS.bind(isMissing ? Messages.secretsEmpty : Messages.secretsControl, field.getKey()));
				field.getValue().setFocus();
				return;
			}
		}
		fields.forEach((name, field) -> values.put(name, field.getText()));
		values.values().removeIf(String::isEmpty);
		super.okPressed();
	}
}
