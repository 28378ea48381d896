package org.clusterwright.ui.editor.forms;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.ui.forms.widgets.ScrolledForm;

/**
 * Postpones the layout of a new form until the form has a size. While a page is filled, each of its tables selects a
 * row and asks for a layout, and none of those would be seen.
 */
final class FirstLayout implements Listener {
	private static final String POSTPONED = FirstLayout.class.getName();

	private final ScrolledForm form;

	private FirstLayout(ScrolledForm form) {
		this.form = form;
	}

	static void postpone(ScrolledForm form) {
		form.getBody().setData(POSTPONED, true);
		form.getBody().setLayoutDeferred(true);
		form.addListener(SWT.Resize, new FirstLayout(form));
	}

	static boolean isPostponed(Composite body) {
		return body.getData(POSTPONED) != null;
	}

	@Override
	public void handleEvent(Event resize) {
		form.removeListener(SWT.Resize, this);
		form.getBody().setData(POSTPONED, null);
		form.getBody().layout(true, true);
		form.reflow(true);
		form.getBody().setLayoutDeferred(false);
	}
}
