package org.clusterwright.ui.editor.forms;

import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Icons;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.text.DocumentEvent;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.IDocumentListener;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchPartReference;

/** Says what the last edit in a form did. It sits below the form, so that neither fields nor tabs shift. */
public final class NoticeBar {
	private final Composite parent;
	private final FormHost editor;
	private Composite bar;

	/** @param parent holds the form, in a grid of one column */
	public NoticeBar(Composite parent, FormHost editor) {
		this.parent = parent;
		this.editor = editor;
		editor.part().addPageChangedListener(_ -> hide());
	}

	/** Shows a text until the design changes again, or the user turns to another page or view. */
	void show(String text) {
		hide();
		bar = new Composite(parent, SWT.NONE);
		GridLayoutFactory.swtDefaults().numColumns(3).margins(5, 0).extendedMargins(0, 0, 0, 5).applyTo(bar);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(bar);
		// Without a line, the form's last row seems to run into the text.
		GridDataFactory.fillDefaults().span(3, 1).applyTo(new Label(bar, SWT.SEPARATOR | SWT.HORIZONTAL));
		new Label(bar, SWT.NONE).setImage(Icons.of(Severity.INFO));
		Text notice = new Text(bar, SWT.READ_ONLY | SWT.MULTI | SWT.WRAP | SWT.V_SCROLL);
		// An overlay scroll bar would hide that the text goes on.
		notice.setScrollbarsMode(SWT.NONE);
		notice.setText(text);
		notice.setBackground(bar.getBackground());
		notice.setData("org.clusterwright.id", "notice.text");
		GridDataFactory.fillDefaults().grab(true, false).hint(1, notice.getLineHeight()).applyTo(notice);
		Link close = new Link(bar, SWT.NONE);
		close.setText(FormMessages.forms_noticeClose);
		close.addListener(SWT.Selection, _ -> hide());
		hideOnChange(editor.document());
		hideOnLeaving(editor.part().getSite().getPage());
		parent.layout();
		// With a large font, the rest scrolls and the page keeps its room.
		int width = notice.getClientArea().width;
		int needed = notice.computeSize(width, SWT.DEFAULT).y - notice.computeTrim(0, 0, 0, 0).height;
		int room = Math.max(1, parent.getSize().y / 3 / notice.getLineHeight()) * notice.getLineHeight();
		((GridData) notice.getLayoutData()).heightHint = Math.min(room, needed);
		notice.getVerticalBar().setVisible(needed > room);
		parent.layout(true, true);
	}

	private void hideOnChange(IDocument document) {
		IDocumentListener listener = new IDocumentListener() {
			@Override
			public void documentAboutToBeChanged(DocumentEvent event) {
				// Only a change that has happened outdates the notice.
			}

			@Override
			public void documentChanged(DocumentEvent event) {
				hide();
			}
		};
		document.addDocumentListener(listener);
		bar.addDisposeListener(_ -> document.removeDocumentListener(listener));
	}

	/** A notice may say what an apply would do, which is untrue once another view has run it. */
	private void hideOnLeaving(IWorkbenchPage page) {
		IPartListener2 listener = new IPartListener2() {
			@Override
			public void partDeactivated(IWorkbenchPartReference part) {
				if (part.getPart(false) == editor.part()) {
					hide();
				}
			}
		};
		page.addPartListener(listener);
		bar.addDisposeListener(_ -> page.removePartListener(listener));
	}

	private void hide() {
		if (bar != null && !bar.isDisposed()) {
			bar.dispose();
			parent.layout();
		}
	}
}
