package org.clusterwright.rcp;

import java.text.MessageFormat;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IMarker;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.IResourceChangeEvent;
import org.eclipse.core.resources.IResourceChangeListener;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.action.ContributionItem;
import org.eclipse.jface.action.StatusLineLayoutData;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.ui.IPageLayout;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IPartService;
import org.eclipse.ui.ISharedImages;
import org.eclipse.ui.IViewPart;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchPartReference;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.ide.ResourceUtil;

/**
 * Counts the active design's problems in the status line, and opens or closes the Problems view on a click. The view
 * never opens by itself: problems come and go while one types, and the editor would change its size each time.
 */
final class ProblemCount extends ContributionItem implements IPartListener2 {
	private static final int WIDTH_CHARACTERS = 38;

	private final IWorkbenchWindow window;
	private Label icon;
	private Link link;

	ProblemCount(IWorkbenchWindow window) {
		super("org.clusterwright.rcp.problemCount");
		this.window = window;
	}

	@Override
	public void fill(Composite parent) {
		Composite item = new Composite(parent, SWT.NONE);
		StatusLineLayoutData size = new StatusLineLayoutData();
		size.widthHint = new PixelConverter(parent).convertWidthInCharsToPixels(WIDTH_CHARACTERS);
		item.setLayoutData(size);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(item);
		icon = new Label(item, SWT.NONE);
		GridDataFactory.swtDefaults().grab(false, true).applyTo(icon);
		link = new Link(item, SWT.NONE);
		link.setData("org.clusterwright.id", "problems.count");
		link.setToolTipText(Messages.problems_tip);
		// Activating another part rebuilds the status line, and with it this link.
		Display display = parent.getDisplay();
		link.addListener(SWT.Selection, _ -> display.asyncExec(this::toggleView));
		IResourceChangeListener markers = event -> {
			if (event.findMarkerDeltas(IMarker.PROBLEM, true).length > 0 && !display.isDisposed()) {
				display.asyncExec(this::update);
			}
		};
		IPartService parts = window.getPartService();
		ResourcesPlugin.getWorkspace().addResourceChangeListener(markers, IResourceChangeEvent.POST_CHANGE);
		parts.addPartListener(this);
		item.addDisposeListener(_ -> {
			ResourcesPlugin.getWorkspace().removeResourceChangeListener(markers);
			parts.removePartListener(this);
		});
		update();
	}

	@Override
	public void update() {
		if (link == null || link.isDisposed()) {
			return;
		}
		Optional<IFile> design = Optional.ofNullable(window.getActivePage()).map(IWorkbenchPage::getActiveEditor)
				.map(editor -> ResourceUtil.getFile(editor.getEditorInput()));
		List<Integer> found = design.map(ProblemCount::severities).orElse(List.of());
		String counts = Stream.of(count(found, IMarker.SEVERITY_ERROR, Messages.problems_errors),
				count(found, IMarker.SEVERITY_WARNING, Messages.problems_warnings),
				count(found, IMarker.SEVERITY_INFO, Messages.problems_notes))
				.flatMap(Optional::stream).collect(Collectors.joining(", "));
		// Without markers, the design may just not have been checked yet, so nothing says that it is fine.
		String text = counts.isEmpty() ? "" : "<a>" + counts + "</a>";
		if (!text.equals(link.getText())) {
			link.setText(text);
			icon.setImage(found.stream().max(Integer::compare).map(this::image).orElse(null));
			link.getParent().layout();
		}
	}

	private Image image(int severity) {
		return window.getWorkbench().getSharedImages().getImage(switch (severity) {
			case IMarker.SEVERITY_ERROR -> ISharedImages.IMG_OBJS_ERROR_TSK;
			case IMarker.SEVERITY_WARNING -> ISharedImages.IMG_OBJS_WARN_TSK;
			default -> ISharedImages.IMG_OBJS_INFO_TSK;
		});
	}

	private static Optional<String> count(List<Integer> found, int severity, String pattern) {
		int count = Collections.frequency(found, severity);
		return count == 0 ? Optional.empty() : Optional.of(MessageFormat.format(pattern, count));
	}

	private static List<Integer> severities(IFile design) {
		try {
			return Stream.of(design.findMarkers(IMarker.PROBLEM, true, IResource.DEPTH_ZERO))
					.map(marker -> marker.getAttribute(IMarker.SEVERITY, IMarker.SEVERITY_INFO)).toList();
		} catch (CoreException e) {
			// The file was deleted while its editor is open.
			return List.of();
		}
	}

	private void toggleView() {
		IWorkbenchPage page = window.getActivePage();
		IViewPart view = page.findView(IPageLayout.ID_PROBLEM_VIEW);
		try {
			if (view != null && page.isPartVisible(view)) {
				page.hideView(view);
			} else {
				page.showView(IPageLayout.ID_PROBLEM_VIEW);
				// With the view active, the status line would lose the editor's fields, and this link would move.
				if (page.isEditorAreaVisible()) {
					page.activate(page.getActiveEditor());
				}
			}
		} catch (PartInitException e) {
			ILog.of(ProblemCount.class).log(e.getStatus());
		}
	}

	@Override
	public void partActivated(IWorkbenchPartReference part) {
		update();
	}

	@Override
	public void partBroughtToTop(IWorkbenchPartReference part) {
		update();
	}

	@Override
	public void partClosed(IWorkbenchPartReference part) {
		Display.getCurrent().asyncExec(this::update);
	}
}
