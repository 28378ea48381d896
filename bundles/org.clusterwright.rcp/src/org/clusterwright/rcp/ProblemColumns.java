package org.clusterwright.rcp;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.ui.CellText;
import org.eclipse.e4.ui.model.application.ui.basic.MPart;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.viewers.CellLabelProvider;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.jface.viewers.TreeViewerColumn;
import org.eclipse.jface.viewers.ViewerCell;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Font;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeColumn;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.IPageLayout;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IViewPart;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchPartConstants;
import org.eclipse.ui.IWorkbenchPartReference;
import org.eclipse.ui.IWorkbenchWindow;

/** Gives the messages in the Problems view all the room there is, and wraps them: the view is small, and its columns need no titles. */
final class ProblemColumns implements IPartListener2 {
	private static final String FOLLOWED = "org.clusterwright.fitted";
	/** Wrapping waits until a sash has stopped moving. */
	private static final int RESIZE_MILLIS = 60;
	/** For the icon, and the indent of a row in a group. */
	private static final int INDENT = 72;
	private static final Map<String, Integer> COLUMN_CHARACTERS = Map.of("Resource", 0, "Location", 11, "Path", 0, "Type", 0);

	private ProblemColumns() {
	}

	static void keep(IWorkbenchWindow window) {
		window.getPartService().addPartListener(new ProblemColumns());
		for (IWorkbenchPage page : window.getPages()) {
			follow(page.findView(IPageLayout.ID_PROBLEM_VIEW));
		}
	}

	@Override
	public void partOpened(IWorkbenchPartReference part) {
		if (part.getId().equals(IPageLayout.ID_PROBLEM_VIEW) && part.getPart(false) instanceof IViewPart view) {
			follow(view);
			Display.getCurrent().asyncExec(() -> announceEditor(view));
		}
	}

	/** The view lists the problems of the editor that it last saw become active, so at first it would list none. */
	private static void announceEditor(IViewPart view) {
		IWorkbenchPage page = view.getSite().getPage();
		if (page != null && page.getActivePart() == view && page.getActiveEditor() != null
				&& page.isEditorAreaVisible()) {
			page.activate(page.getActiveEditor());
			page.activate(view);
		}
	}

	private static void follow(IViewPart view) {
		if (view == null || !(view.getSite().getSelectionProvider() instanceof TreeViewer viewer) || viewer.getTree().getData(FOLLOWED) != null) {
			return;
		}
		Tree tree = viewer.getTree();
		tree.setData(FOLLOWED, true);
		tree.setHeaderVisible(false);
		Runnable fit = () -> widenMessage(viewer);
		tree.addListener(SWT.Resize, e -> tree.getDisplay().timerExec(RESIZE_MILLIS, fit));
		tree.getDisplay().asyncExec(fit);
		view.addPropertyListener((source, property) -> {
			if (property == IWorkbenchPartConstants.PROP_CONTENT_DESCRIPTION && !tree.isDisposed()) {
				MPart part = view.getSite().getService(MPart.class);
				tree.getDisplay().asyncExec(() -> correctSingular(part));
			}
		});
	}

	/** The platform's line above the problems has no singular. */
	private static void correctSingular(MPart part) {
		if (part.getWidget() instanceof Composite view && !view.isDisposed()) {
			for (Control child : view.getChildren()) {
				if (child instanceof Label label) {
					label.setText(label.getText().replaceFirst("\\b1 items", "1 item"));
				}
			}
		}
	}

	/** The platform cuts the message short to make room for the file, its path and the marker type; the view lists one design only. */
	private static void widenMessage(TreeViewer viewer) {
		Tree tree = viewer.getTree();
		if (tree.isDisposed() || tree.getColumnCount() == 0 || tree.getClientArea().width == 0) {
			return;
		}
		int rest = tree.getClientArea().width;
		PixelConverter pixels = new PixelConverter(tree);
		for (int i = 1; i < tree.getColumnCount(); i++) {
			TreeColumn column = tree.getColumn(i);
			Optional.ofNullable(COLUMN_CHARACTERS.get(column.getText())).map(pixels::convertWidthInCharsToPixels).ifPresent(column::setWidth);
			rest -= column.getWidth();
		}
		tree.getColumn(0).setWidth(Math.max(rest, tree.getClientArea().width * 2 / 3));
		if (!(viewer.getLabelProvider(0) instanceof Wrapping)) {
			Wrapping wrapping = new Wrapping(viewer.getLabelProvider(0), tree.getColumn(0));
			new TreeViewerColumn(viewer, tree.getColumn(0)).setLabelProvider(wrapping);
		}
		relabel(viewer, tree.getItems());
	}

	private static void relabel(TreeViewer viewer, TreeItem[] items) {
		for (TreeItem item : items) {
			if (item.getData() != null) {
				viewer.update(item.getData(), null);
				relabel(viewer, item.getItems());
			}
		}
	}

	private static final class Wrapping extends CellLabelProvider {
		private static final int MOST_KNOWN = 1000;

		private record Message(String text, int width, Font font) {
		}

		/** Each key moves the problems behind it, and the view then labels them all again. */
		private final Map<Message, String> known = new HashMap<>();
		private final CellLabelProvider platform;
		private final TreeColumn column;

		Wrapping(CellLabelProvider platform, TreeColumn column) {
			this.platform = platform;
			this.column = column;
		}

		@Override
		public void update(ViewerCell cell) {
			platform.update(cell);
			if (known.size() > MOST_KNOWN) {
				known.clear();
			}
			cell.setText(known.computeIfAbsent(new Message(cell.getText(), column.getWidth(), column.getParent().getFont()), message -> {
				GC gc = new GC(column.getParent());
				String wrapped = CellText.wrapped(gc, message.text(), message.width() - INDENT);
				gc.dispose();
				return wrapped;
			}));
		}
	}
}
