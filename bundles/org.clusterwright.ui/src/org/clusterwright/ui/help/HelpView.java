package org.clusterwright.ui.help;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

import org.clusterwright.core.help.HelpChapters;
import org.clusterwright.core.help.HelpPage;
import org.clusterwright.core.help.HelpValues;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.IToolBarManager;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.ISharedImages;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.part.ViewPart;

/** The help: chapters with the open design's values, the explanations of findings, and help on whatever F1 was pressed at. It needs no browser and no network. */
public final class HelpView extends ViewPart {
	public static final String ID = "org.clusterwright.ui.help";
	/** The address of a page that is not one of the help's own: what F1 showed. */
	private static final String SHOWN = "shown";
	private static final int WIDE_CHARACTERS = 120;

	/** A page one can go back to; {@code made} is there when no address leads to it. */
	private record Visit(String address, HelpPage made) {
	}

	private final Deque<Visit> back = new ArrayDeque<>();
	private final Deque<Visit> forward = new ArrayDeque<>();
	private final HelpSource source = new HelpSource(this::refresh);
	private Visit now;
	private HelpPage shown;
	private SashForm sash;
	private Tree contents;
	private Text search;
	private HelpText text;
	private Action goBack;
	private Action goForward;

	/** Shows the view with an address, like {@code quorum#Why fencing}. */
	public static Optional<HelpView> open(String address) {
		Optional<HelpView> view = open();
		view.ifPresent(v -> v.go(address));
		return view;
	}

	/** Shows the view with a page that was made for this moment. */
	public static Optional<HelpView> open(HelpPage page) {
		Optional<HelpView> view = open();
		view.ifPresent(v -> v.visit(new Visit(SHOWN, page)));
		return view;
	}

	private static Optional<HelpView> open() {
		var window = PlatformUI.getWorkbench().getActiveWorkbenchWindow();
		if (window == null || window.getActivePage() == null) {
			return Optional.empty();
		}
		try {
			IWorkbenchPage page = window.getActivePage();
			HelpView view = (HelpView) page.showView(ID, null, IWorkbenchPage.VIEW_VISIBLE);
			if (!page.isPartVisible(view)) {
				// It shares a stack with the active view.
				page.activate(view);
			}
			return Optional.of(view);
		} catch (PartInitException e) {
			org.eclipse.core.runtime.ILog.of(HelpView.class).log(e.getStatus());
			return Optional.empty();
		}
	}

	@Override
	public void createPartControl(Composite parent) {
		GridLayoutFactory.fillDefaults().spacing(0, 4).margins(0, 4).applyTo(parent);
		search = new Text(parent, SWT.SEARCH | SWT.ICON_SEARCH | SWT.ICON_CANCEL | SWT.SINGLE);
		search.setMessage(Messages.help_search);
		search.setToolTipText(Messages.help_searchTip);
		search.setData("org.clusterwright.id", "help.search");
		GridDataFactory.fillDefaults().grab(true, false).indent(4, 0).applyTo(search);
		search.addListener(SWT.DefaultSelection, e -> find());
		sash = new SashForm(parent, SWT.HORIZONTAL);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(sash);
		createContents();
		text = new HelpText(sash, this::follow, search::setFocus);
		sash.setWeights(30, 70);
		sash.setSashWidth(4);
		sash.addListener(SWT.Resize, e -> arrange());
		createActions();
		PlatformUI.getWorkbench().getHelpSystem().setHelp(parent, DesignContexts.VIEW);
		source.follow(getSite().getPage());
		go(HelpChapters.FIRST);
	}

	private void createContents() {
		contents = new Tree(sash, SWT.SINGLE | SWT.V_SCROLL | SWT.H_SCROLL);
		contents.setData("org.clusterwright.id", "help.contents");
		contents.addListener(SWT.Selection, e -> go((String) e.item.getData()));
		listChapters(Stacks.usual());
	}

	private void listChapters(Stack stack) {
		if (contents.getData() == stack) {
			return;
		}
		contents.setData(stack);
		contents.removeAll();
		for (HelpChapters.Chapter chapter : HelpChapters.all(stack)) {
			TreeItem item = new TreeItem(contents, SWT.NONE);
			item.setText(chapter.title());
			item.setData(chapter.id());
			for (String heading : chapter.headings()) {
				TreeItem part = new TreeItem(item, SWT.NONE);
				part.setText(heading);
				part.setData(chapter.id() + "#" + heading);
			}
		}
	}

	private void createActions() {
		IToolBarManager bar = getViewSite().getActionBars().getToolBarManager();
		goBack = action(Messages.help_back, ISharedImages.IMG_TOOL_BACK, this::back);
		goForward = action(Messages.help_forward, ISharedImages.IMG_TOOL_FORWARD, this::forward);
		Action home = action(Messages.help_contents, ISharedImages.IMG_ETOOL_HOME_NAV, () -> go(HelpChapters.FIRST));
		bar.add(goBack);
		bar.add(goForward);
		bar.add(home);
		getViewSite().getActionBars().setGlobalActionHandler("back", goBack);
		getViewSite().getActionBars().setGlobalActionHandler("forward", goForward);
	}

	private static Action action(String label, String image, Runnable run) {
		Action action = new Action(label) {
			@Override
			public void run() {
				run.run();
			}
		};
		action.setToolTipText(label);
		action.setImageDescriptor(PlatformUI.getWorkbench().getSharedImages().getImageDescriptor(image));
		return action;
	}

	/** The table of contents is beside the text where there is room, else above it. */
	private void arrange() {
		Point size = sash.getSize();
		int orientation = size.x >= new PixelConverter(sash).convertWidthInCharsToPixels(WIDE_CHARACTERS) ? SWT.HORIZONTAL : SWT.VERTICAL;
		if (size.x > 0 && sash.getOrientation() != orientation) {
			sash.setOrientation(orientation);
			sash.setWeights(orientation == SWT.HORIZONTAL ? new int[] {30, 70} : new int[] {22, 78});
		}
	}

	/** A link of the text. */
	private void follow(String target) {
		if (target.startsWith(HelpCommands.PREFIX)) {
			HelpCommands.run(target, getSite().getPage());
		} else {
			go(target);
		}
	}

	/** Goes to an address; an unknown one changes nothing. */
	public void go(String address) {
		visit(new Visit(address, null));
	}

	private void visit(Visit visit) {
		if (now != null && !visit.equals(now)) {
			back.push(now);
			forward.clear();
		}
		now = visit;
		show();
	}

	private void back() {
		if (!back.isEmpty()) {
			forward.push(now);
			now = back.pop();
			show();
		}
	}

	private void forward() {
		if (!forward.isEmpty()) {
			back.push(now);
			now = forward.pop();
			show();
		}
	}

	private void show() {
		goBack.setEnabled(!back.isEmpty());
		goForward.setEnabled(!forward.isEmpty());
		Optional<HelpPage> page = now.made() != null ? Optional.of(now.made()) : source.values().flatMap(v -> HelpChapters.page(now.address(), v));
		page.ifPresent(p -> {
			shown = p;
			text.show(p);
			int hash = now.address().indexOf('#');
			text.reveal(hash < 0 ? 0 : p.anchor(now.address().substring(hash + 1)).orElse(0));
			select(now.address());
		});
	}

	private void select(String address) {
		for (TreeItem chapter : contents.getItems()) {
			for (TreeItem part : chapter.getItems()) {
				if (part.getData().equals(address)) {
					contents.setSelection(part);
					return;
				}
			}
			if (chapter.getData().equals(address.replaceFirst("#.*", ""))) {
				chapter.setExpanded(true);
				contents.setSelection(chapter);
				return;
			}
		}
		contents.deselectAll();
	}

	/** The design's values changed: the page is filled in anew at the place where it is. */
	private void refresh() {
		if (sash.isDisposed() || now == null) {
			return;
		}
		source.values().ifPresent(v -> listChapters(v.stack()));
		if (shown == null) {
			show();
		} else if (now.made() == null) {
			source.values().flatMap(v -> HelpChapters.page(now.address(), v)).filter(p -> !p.text().equals(shown.text())).ifPresent(p -> {
				shown = p;
				text.replace(p);
			});
		}
	}

	/** The next place in this page; when there is none, the pages that have all the words. */
	private void find() {
		String query = search.getText().strip();
		if (query.isEmpty() || text.findNext(query)) {
			return;
		}
		HelpValues values = source.values().orElse(null);
		if (values != null) {
			visit(new Visit(SHOWN, HelpResults.page(query, HelpChapters.search(query, values))));
		}
	}

	/** What is shown. */
	public Optional<HelpPage> page() {
		return Optional.ofNullable(shown);
	}

	@Override
	public void setFocus() {
		text.setFocus();
	}

	@Override
	public void dispose() {
		source.close();
		super.dispose();
	}
}
