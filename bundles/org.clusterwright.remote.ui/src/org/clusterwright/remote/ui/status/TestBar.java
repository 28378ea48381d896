package org.clusterwright.remote.ui.status;

import java.util.Optional;
import org.clusterwright.prove.trial.TestRun.Verdict;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.program.Program;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;

/** The test that is being recorded, in a line that is there only then. */
final class TestBar extends Composite {
	private static final int SECOND = 1000;

	private final Label text;
	private final Button pass;
	private final Button fail;
	private final Button finish;
	private final Button discard;
	private final Button report;
	private final Runnable tick = this::tick;
	private RunningTest test;

	TestBar(Composite parent) {
		super(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(6).margins(6, 2).spacing(6, 0).applyTo(this);
		text = new Label(this, SWT.WRAP);
		text.setData("org.clusterwright.id", "test.text");
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(100, SWT.DEFAULT).applyTo(text);
		pass = button(Messages.test_pass, () -> test.end(Optional.of(Verdict.PASSED)));
		fail = button(Messages.test_fail, () -> test.end(Optional.of(Verdict.FAILED)));
		finish = button(Messages.test_finish, () -> test.end(Optional.empty()));
		discard = button(Messages.test_discard, () -> {
			test.discard();
			show(null);
		});
		report = button(Messages.test_report, () -> {
			Program.launch(test.document().toString());
			test.forget();
			show(null);
		});
		show(null);
	}

	private Button button(String label, Runnable run) {
		Button button = new Button(this, SWT.PUSH);
		button.setText(label);
		GridDataFactory.fillDefaults().align(SWT.FILL, SWT.CENTER).applyTo(button);
		button.addListener(SWT.Selection, e -> run.run());
		return button;
	}

	/** Null for no cluster. */
	void follow(ClusterWatch watch) {
		show(watch == null ? null : RunningTest.on(watch).orElse(null));
	}

	private void show(RunningTest next) {
		boolean begins = next != null && next != test;
		test = next;
		if (getVisible() != (next != null) || ((GridData) getLayoutData() != null && ((GridData) getLayoutData()).exclude == (next != null))) {
			setVisible(next != null);
			GridDataFactory.fillDefaults().grab(true, false).exclude(next == null).applyTo(this);
			getParent().layout();
		}
		if (begins) {
			tick();
		}
	}

	private void tick() {
		if (isDisposed() || test == null) {
			return;
		}
		boolean over = test.run().isPresent();
		Controls.show(pass, !over && test.needsJudge());
		Controls.show(fail, !over && test.needsJudge());
		Controls.show(finish, !over && !test.needsJudge());
		Controls.show(discard, !over);
		Controls.show(report, over);
		text.setText(test.text().replace("&", "&&"));
		getParent().layout(new Control[] {text});
		if (!over) {
			getDisplay().timerExec(SECOND, tick);
		}
	}
}
