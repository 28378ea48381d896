package org.clusterwright.remote.ui.changes;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.apply.desk.PlanReport;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.ui.AreaDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Asks for the secrets that the cluster has no value for, or for new values of any. */
final class SecretsDialog extends AreaDialog {
	private static final int VISIBLE_ROWS = 6;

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
		ScrolledComposite scroll = new ScrolledComposite(area, SWT.V_SCROLL);
		Composite rows = new Composite(scroll, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(rows);
		for (String name : names) {
			new Label(rows, SWT.NONE).setText(name + ":");
			Text field = new Text(rows, SWT.BORDER | SWT.PASSWORD);
			field.setText(values.getOrDefault(name, ""));
			Widgets.identify(field, "changes.secret." + name, name);
			GridDataFactory.fillDefaults().grab(true, false).applyTo(field);
			fields.put(name, field);
		}
		rows.pack();
		scroll.setContent(rows);
		scroll.setExpandHorizontal(true);
		scroll.setShowFocusedControl(true);
		int height = rows.getSize().y * Math.min(VISIBLE_ROWS, names.size()) / names.size();
		GridDataFactory.fillDefaults().grab(true, true).hint(SWT.DEFAULT, height).applyTo(scroll);
		Button show = new Button(area, SWT.CHECK);
		show.setText(Messages.secretsShow);
		show.addListener(SWT.Selection,
				_ -> fields.values().forEach(field -> field.setEchoChar(show.getSelection() ? '\0' : '\u25cf')));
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
