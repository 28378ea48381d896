package org.clusterwright.ui.editor;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.ui.preview.GeneratedPane;
import org.clusterwright.ui.preview.PaneWidth;
import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.layout.FillLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchPartReference;

/** The editor's pages on the left and the files that the design makes on the right. Whether the right side is there and how wide it is, is remembered for each design; a design never opened before gets what was last used. */
final class BesideSplit implements PaneWidth {
	private static final String BUNDLE = "org.clusterwright.ui";
	private static final String LAST = "beside";
	private static final int WHOLE = 1000;
	private static final int DEFAULT_SHARE = 380;
	/** Earlier releases stored their default as if the user had chosen it. */
	private static final int EARLIER_DEFAULT_SHARE = 488;
	private static final int LEAST_SHARE = 100;
	private static final int SASH = 4;
	/** In a narrower editor, neither side is usable. */
	private static final int ROOMY_CHARACTERS = 100;
	/** A diagram is shrunk to fit, so it needs more for its labels to be readable. */
	private static final int ROOMY_FOR_DIAGRAM = 240;

	private final DesignEditor editor;
	private final SashForm split;
	private final Composite pages;
	private final IPartListener2 activation = new IPartListener2() {
		@Override
		public void partActivated(IWorkbenchPartReference part) {
			turned(part);
		}

		@Override
		public void partBroughtToTop(IWorkbenchPartReference part) {
			turned(part);
		}

		@Override
		public void partClosed(IWorkbenchPartReference part) {
			if (suspended) {
				Display.getCurrent().asyncExec(BesideSplit.this::resume);
			}
		}

		private void turned(IWorkbenchPartReference part) {
			if (part.getPart(false) == editor) {
				ToggleBesideHandler.refresh();
			}
		}
	};
	private GeneratedPane pane;
	/** Before that the state is not the user's. */
	private boolean restored;
	/** Closed to make room for a second editor, which is not a choice to remember. */
	private boolean suspended;
	/** The user asked for the right side although the editor is narrow. */
	private boolean insisted;
	/** The user has opened the right side, so no form takes its room. */
	private boolean askedFor;
	private boolean diagram;
	/** The ID of the form in front; null for other pages. */
	private String form;
	/** The forms from whose selection no generated line comes. */
	private final Set<String> formsWithoutFiles = new HashSet<>();
	/** The right side has the whole editor, until the user turns to the design. */
	private boolean wide;
	/** The right side's share in thousandths. */
	private int share = DEFAULT_SHARE;

	BesideSplit(DesignEditor editor, Composite parent) {
		this.editor = editor;
		parent.setLayout(new FillLayout());
		split = new SashForm(parent, SWT.HORIZONTAL);
		split.setSashWidth(SASH);
		split.setData("org.clusterwright.id", "beside.split");
		Composite left = new Composite(split, SWT.NONE);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(left);
		pages = new Composite(left, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(pages);
		pages.setLayout(new FillLayout());
		editor.getSite().getPage().addPartListener(activation);
		left.addListener(SWT.Activate, e -> setWide(false));
		parent.addListener(SWT.Resize, e -> arrange());
		split.addDisposeListener(e -> {
			editor.getSite().getPage().removePartListener(activation);
			remember();
			split.getDisplay().asyncExec(ToggleBesideHandler::refresh);
		});
	}

	Composite pages() {
		return pages;
	}

	/** The right side; null while it is closed. */
	GeneratedPane pane() {
		return pane;
	}

	boolean isShown() {
		return pane != null && split.getMaximizedControl() != pages.getParent();
	}

	/** While the pages are out of sight, the editor's focus is the right side's. */
	boolean takesFocus() {
		if (wide) {
			pane.setFocus();
		}
		return wide;
	}

	@Override
	public boolean isWide() {
		return wide;
	}

	@Override
	public void setWide(boolean next) {
		if (wide != next && pane != null) {
			wide = next;
			arrange();
			if (wide && !isIn(split.getDisplay().getFocusControl())) {
				pane.setFocus();
			}
		}
	}

	@Override
	public void setNeeded(boolean needed) {
		if (needed) {
			formsWithoutFiles.remove(form);
		} else if (form != null) {
			formsWithoutFiles.add(form);
		}
		arrange();
	}

	/** @param formId null unless the page is a form */
	void pageShown(boolean isDiagram, String formId) {
		diagram = isDiagram;
		form = formId;
		arrange();
	}

	private boolean givesWay() {
		return isNarrow() && !insisted || formsWithoutFiles.contains(form) && !askedFor && !pane.isInUse();
	}

	private boolean isNarrow() {
		int width = split.getParent().getSize().x;
		return width > 0 && width < new PixelConverter(split).convertWidthInCharsToPixels(diagram ? ROOMY_FOR_DIAGRAM : ROOMY_CHARACTERS);
	}

	/** Hides the right side while the editor is narrow, as it is beside the help or with a large font, or while it has nothing to show for a form. It keeps its state and comes back by itself. */
	private void arrange() {
		Control alone = wide ? pane.control() : pane != null && givesWay() ? pages.getParent() : null;
		if (alone != split.getMaximizedControl()) {
			boolean hadFocus = alone == pages.getParent() && isIn(split.getDisplay().getFocusControl());
			// SashForm only moves the other side out of sight, where Tab would still reach it. This comes first because it lays out only what is visible.
			if (pane != null) {
				pane.control().setVisible(alone != pages.getParent());
			}
			split.setMaximizedControl(alone);
			if (hadFocus) {
				pages.setFocus();
			}
			ToggleBesideHandler.refresh();
		}
	}

	/** Opens the right side if it was open when the design was last edited; done once. */
	void restore() {
		if (restored) {
			return;
		}
		String[] words = remembered().split(" ");
		if (words.length == 2 && words[1].matches("\\d{1,4}")) {
			share = Math.max(LEAST_SHARE, Math.min(WHOLE - LEAST_SHARE, Integer.parseInt(words[1])));
			share = share == EARLIER_DEFAULT_SHARE ? DEFAULT_SHARE : share;
		}
		restored = true;
		setOpen(!words[0].equals("closed"));
	}

	void suspend() {
		restore();
		if (pane != null) {
			setOpen(false);
			suspended = true;
		}
	}

	private void resume() {
		if (suspended && !split.isDisposed() && editor.getSite().getPage().findEditors(editor.getEditorInput(), null, IWorkbenchPage.MATCH_INPUT).length == 1) {
			setOpen(true);
		}
	}

	void setOpen(boolean open) {
		suspended = false;
		if (open == (pane != null)) {
			return;
		}
		if (open) {
			pane = new GeneratedPane(split, editor.getSite(), Optional.of(this));
			split.setWeights(WHOLE - share, share);
			lastShown().ifPresent(pane::prefer);
			pane.show(editor);
		} else {
			setWide(false);
			remember();
			share = share();
			pane.control().dispose();
			pane = null;
		}
		arrange();
		split.layout();
		ToggleBesideHandler.refresh();
	}

	/** Opens or closes it because the user said so. */
	void toggle() {
		boolean open = !isShown();
		restore();
		boolean hadFocus = pane != null && isIn(split.getDisplay().getFocusControl());
		insisted = open && isNarrow();
		askedFor = open;
		setOpen(open);
		arrange();
		remember();
		if (hadFocus) {
			editor.setFocus();
		}
	}

	private boolean isIn(Control control) {
		for (Control c = control; c != null; c = c.getParent()) {
			if (c == pane.control()) {
				return true;
			}
		}
		return false;
	}

	private int share() {
		int[] weights = split.getWeights();
		return pane == null || weights.length < 2 ? share : Math.round((float) WHOLE * weights[1] / (weights[0] + weights[1]));
	}

	private static IEclipsePreferences preferences() {
		return InstanceScope.INSTANCE.getNode(BUNDLE);
	}

	private String remembered() {
		return EditorMemory.BESIDE.of(editor.getEditorInput()).orElseGet(() -> preferences().get(LAST, "open " + DEFAULT_SHARE));
	}

	/** Keeps the state for the next time that the file is opened. */
	void remember() {
		if (!restored || suspended) {
			return;
		}
		String state = (pane == null ? "closed " : "open ") + share();
		preferences().put(LAST, state);
		EditorMemory.BESIDE.put(editor.getEditorInput(), state);
		if (pane != null) {
			pane.chosen().ifPresent(f -> EditorMemory.SHOWN.put(editor.getEditorInput(), f.node() + "\n" + f.path()));
		}
	}

	private Optional<FileRef> lastShown() {
		return EditorMemory.SHOWN.of(editor.getEditorInput()).map(s -> s.split("\n")).filter(w -> w.length == 2).map(w -> new FileRef(w[0], w[1]));
	}
}
