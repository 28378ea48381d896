package org.clusterwright.ui.diagram;

import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.editor.forms.EditSite;
import org.clusterwright.ui.editor.forms.FormHost;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.ui.forms.IManagedForm;
import org.eclipse.ui.forms.editor.FormEditor;
import org.eclipse.ui.forms.editor.FormPage;

/** The diagram as a page of the editor. */
public final class PicturePage extends FormPage {
	public static final String ID = "org.clusterwright.ui.picture";

	private final OpenDesign design;
	/** Null if the diagram only shows the design. */
	private EditSite.Runner runner;
	private DiagramPanel panel;

	public PicturePage(FormEditor editor, OpenDesign design) {
		super(editor, ID, Messages.diagram_page);
		this.design = design;
	}

	/** A diagram whose boxes can be edited. */
	public PicturePage(FormHost editor, EditSite.Runner runner) {
		this(editor.part(), editor);
		this.runner = runner;
	}

	@Override
	protected void createFormContent(IManagedForm form) {
		GridLayoutFactory.fillDefaults().applyTo(form.getForm().getBody());
		panel = new DiagramPanel(form.getForm().getBody(), "page");
		PictureSelection.publish(getEditor(), panel.canvas);
		// Otherwise the form scrolls where it is narrower than the toolbar, and cuts off the diagram.
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(panel);
		if (runner != null && design instanceof FormHost editor) {
			panel.offer(new DiagramEdits(editor, panel, runner));
		}
		panel.follow(design);
	}

	/** Comes to the front with the diagram that Overview shows for this state of the design. */
	public void showMain(ClusterSnapshot snapshot) {
		getEditor().setActivePage(ID);
		panel.showMain(snapshot);
	}

	/** A click on the tab leaves the focus elsewhere, and the arrow keys would not reach the diagram. */
	@Override
	public void setActive(boolean active) {
		super.setActive(active);
		if (active && getSite().getPage().getActivePart() == getEditor()) {
			setFocus();
		}
	}

	@Override
	public void setFocus() {
		if (panel != null) {
			panel.setFocus();
		}
	}
}
