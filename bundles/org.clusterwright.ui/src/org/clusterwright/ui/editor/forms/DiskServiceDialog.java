package org.clusterwright.ui.editor.forms;

import org.clusterwright.ui.AreaDialog;
import org.eclipse.swt.widgets.Composite;

/** @deprecated Add > Service with Disk uses the same dialog as the other additions. */
@Deprecated
public final class DiskServiceDialog extends AreaDialog {
	private DiskServiceDialog() {
		super(null, "", 1);
	}

	/** @param services gets the new service as its selection */
	@Deprecated
	public static void open(ElementTree services) {
		services.page().outline().ifPresent(outline -> outline.actions().insert("add-with-disk"));
	}

	@Deprecated
	@Override
	protected void fill(Composite area) {
		// It has no instances. The overrides are released API.
	}

	@Deprecated
	@Override
	protected void okPressed() {
		close();
	}
}
