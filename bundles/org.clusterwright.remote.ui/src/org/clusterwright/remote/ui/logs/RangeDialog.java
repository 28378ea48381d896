package org.clusterwright.remote.ui.logs;

import java.util.Optional;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.ui.AreaDialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Asks from when to when lines are wanted, as people write it. */
final class RangeDialog extends AreaDialog {
	private final LogFilter before;
	private final long last;
	private Text since;
	private Text until;
	private LogFilter wanted;

	/** @param last time of the last line, from which what is left out is completed */
	RangeDialog(Shell parent, LogFilter before, long last) {
		super(parent, Messages.range_title, 2);
		this.before = before;
		this.last = last;
		this.wanted = before;
	}

	LogFilter wanted() {
		return wanted;
	}

	@Override
	protected void fill(Composite area) {
		since = field(area, Messages.range_since, before.since() == Long.MIN_VALUE ? "" : LogMoment.text(before.since()));
		until = field(area, Messages.range_until, before.until() == Long.MAX_VALUE ? "" : LogMoment.text(before.until()));
	}

	private Text field(Composite area, String name, String value) {
		new Label(area, SWT.NONE).setText(name);
		Text text = new Text(area, SWT.BORDER);
		text.setText(value);
		text.addListener(SWT.Modify, e -> check());
		GridDataFactory.fillDefaults().grab(true, false).applyTo(text);
		return text;
	}

	@Override
	public void create() {
		super.create();
		setTitle(Messages.range_title);
		setMessage(Messages.range_message);
	}

	private void check() {
		Optional<Long> from = moment(since, Long.MIN_VALUE);
		Optional<Long> to = moment(until, Long.MAX_VALUE);
		String problem = from.isEmpty() ? NLS.bind(Messages.range_unknown, since.getText()) : to.isEmpty() ? NLS.bind(Messages.range_unknown, until.getText()) : from.get() > to.get() ? Messages.range_order : null;
		setErrorMessage(problem);
		getButton(IDialogConstants.OK_ID).setEnabled(problem == null);
		if (problem == null) {
			wanted = before.between(from.get(), to.get());
		}
	}

	private Optional<Long> moment(Text field, long none) {
		return field.getText().isBlank() ? Optional.of(none) : LogMoment.of(field.getText(), last);
	}
}
