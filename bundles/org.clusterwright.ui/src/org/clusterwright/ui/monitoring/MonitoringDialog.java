package org.clusterwright.ui.monitoring;

import java.net.URI;
import java.util.Optional;

import org.clusterwright.core.runbook.monitoring.MonitoringFile;
import org.clusterwright.ui.AreaDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Asks which of the files for Prometheus is wanted, and where the runbook is published. */
final class MonitoringDialog extends AreaDialog {
	private MonitoringFile file = MonitoringFile.RULES;
	private URI url = URI.create("runbook.html");
	private Text address;

	MonitoringDialog(Shell parent) {
		super(parent, Messages.title, 2);
	}

	@Override
	protected void fill(Composite area) {
		setTitle(Messages.title);
		setMessage(Messages.message);
		choice(area, MonitoringFile.RULES, Messages.rules);
		choice(area, MonitoringFile.SCRAPE_CONFIG, Messages.scrape);
		choice(area, MonitoringFile.LINK_SCRIPT, Messages.links);
		new Label(area, SWT.NONE).setText(Messages.url);
		address = new Text(area, SWT.BORDER | SWT.SINGLE);
		address.setText(url.toString());
		address.setData("org.clusterwright.id", "monitoring.url");
		address.addListener(SWT.Modify, _ -> setErrorMessage(null));
		GridDataFactory.fillDefaults().grab(true, false).applyTo(address);
	}

	private void choice(Composite area, MonitoringFile value, String title) {
		Button button = new Button(area, SWT.RADIO);
		button.setText(title);
		button.setSelection(value == file);
		button.addListener(SWT.Selection, _ -> {
			if (button.getSelection()) {
				file = value;
				address.setEnabled(value == MonitoringFile.RULES);
			}
		});
		GridDataFactory.swtDefaults().span(2, 1).applyTo(button);
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		super.createButtonsForButtonBar(parent);
		getButton(OK).setText(Messages.next);
	}

	@Override
	protected void okPressed() {
		Optional<URI> typed = MonitoringFile.runbookUrl(address.getText().strip());
		if (typed.isEmpty() && file == MonitoringFile.RULES) {
			setErrorMessage(Messages.badUrl);
			return;
		}
		url = typed.orElse(url);
		super.okPressed();
	}

	MonitoringFile file() {
		return file;
	}

	URI url() {
		return url;
	}
}
