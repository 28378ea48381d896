package org.clusterwright.remote.ui.changes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.text.Diff;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.jface.text.BadLocationException;
import org.eclipse.jface.text.Document;
import org.eclipse.jface.text.IRegion;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CLabel;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.CTabItem;
import org.eclipse.swt.custom.StackLayout;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.WorkbenchException;
import org.eclipse.ui.part.ViewPart;

/** Changes the running cluster of the window's design: plan, progress, drift and history. */
public final class ChangesView extends ViewPart {
	public static final String ID = "org.clusterwright.remote.ui.changes";
	static final int SPACING = 4;
	private static final String OPERATE = "org.clusterwright.rcp.operate";
	private static final String DESIGN = "org.clusterwright.rcp.cluster";

	private final Runnable listener = this::update;
	private final List<ChangesPage> pages = new ArrayList<>();
	private Composite area;
	private Label empty;
	private Composite content;
	private PlaceBadge badge;
	private CLabel title;
	private Button cancel;
	private CTabFolder tabs;
	private ChangesPage planPage;
	private ChangesPage progressPage;
	private ChangesPage driftPage;
	private ChangesPage historyPage;
	/** Null while the window has no design with a file. */
	private Changes changes;
	private boolean isPlanWanted;
	private Runnable leave = () -> { };

	@Override
	public void createPartControl(Composite parent) {
		area = new Composite(parent, SWT.NONE);
		area.setLayout(new StackLayout());
		empty = new Label(area, SWT.WRAP);
		empty.setText(Messages.noDesign);
		content = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(content);
		Composite header = new Composite(content, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(header);
		badge = new PlaceBadge(header);
		badge.setData("org.clusterwright.id", "changes.place");
		title = new CLabel(header, SWT.NONE);
		Composite buttons = new Composite(header, SWT.NONE);
		RowLayoutFactory.fillDefaults().spacing(SPACING).applyTo(buttons);
		header.setLayout(new HeaderLayout(badge, title, buttons));
		tabs = new CTabFolder(content, SWT.BOTTOM | SWT.FLAT);
		tabs.setData("org.clusterwright.id", "changes.tabs");
		GridDataFactory.fillDefaults().grab(true, true).applyTo(tabs);
		planPage = add(Messages.tabPlan, new PlanPage(this, tabs, buttons));
		progressPage = add(Messages.tabProgress, new ProgressPage(this, tabs, buttons));
		driftPage = add(Messages.tabDrift, new DriftPage(this, tabs, buttons));
		historyPage = add(Messages.tabHistory, new HistoryPage(this, tabs, buttons));
		cancel = Widgets.button(buttons, "changes.cancel", Messages.buttonCancel, () -> changes.cancel());
		tabs.setSelection(0);
		tabs.addListener(SWT.Selection, _ -> update());
		leave = LiveClusters.follow(getSite().getPage(), this::turnTo, _ -> update());
	}

	private ChangesPage add(String name, ChangesPage page) {
		CTabItem tab = new CTabItem(tabs, SWT.NONE);
		tab.setText(name);
		tab.setControl(page.control());
		pages.add(page);
		return page;
	}

	private void turnTo(Optional<LiveCluster> cluster) {
		if (changes != null) {
			changes.removeListener(listener);
		}
		changes = cluster.map(Changes::of).orElse(null);
		if (changes != null) {
			changes.addListener(listener);
		}
		update();
	}

	Changes changes() {
		return changes;
	}

	OpenDesign design() {
		return ActiveDesign.in(getSite().getPage()).orElseThrow();
	}

	Optional<String> designText() {
		return ActiveDesign.in(getSite().getPage()).flatMap(Changes::textOf);
	}

	void update() {
		if (area.isDisposed()) {
			return;
		}
		Optional<String> text = changes == null ? Optional.empty() : designText();
		Control top = text.isPresent() ? content : empty;
		if (((StackLayout) area.getLayout()).topControl != top) {
			((StackLayout) area.getLayout()).topControl = top;
			area.layout();
		}
		if (text.isEmpty()) {
			return;
		}
		boolean wasCancelFocused = cancel.isFocusControl();
		updateHeader();
		pages.forEach(page -> Widgets.setShown(page.buttons, page == front()));
		front().update(changes, text.get());
		if (wasCancelFocused && !changes.canCancel()) {
			front().setFocus();
		}
		if (isPlanWanted) {
			plan();
		} else if (!changes.isBusy() && changes.isConnected()) {
			front().load(changes, text.get());
		}
	}

	private void updateHeader() {
		badge.show(changes.cluster().place());
		String activity = changes.isBusy() ? ": " + changes.activity() : "";
		title.setText(changes.cluster().name().replace("&", "&&") + activity);
		Widgets.setShown(cancel, changes.isBusy());
		cancel.setEnabled(changes.canCancel());
		boolean isSecondTime = changes.isApplying() && changes.run().orElseThrow().isCancelled();
		String label = isSecondTime ? Messages.buttonCancelNow : Messages.buttonCancel;
		if (!cancel.getText().equals(label)) {
			cancel.setText(label);
			cancel.requestLayout();
		}
	}

	private ChangesPage front() {
		return pages.get(tabs.getSelectionIndex());
	}

	/** Plans toward the design, as soon as that has been read. If other work runs, this only shows it. */
	public void plan() {
		ActiveDesign.in(getSite().getPage()).flatMap(OpenDesign::edited).ifPresent(EditedDesign::commitTyping);
		Optional<String> text = designText();
		isPlanWanted = changes != null && text.isEmpty();
		if (changes != null && text.isPresent()) {
			if (!changes.isBusy()) {
				changes.makePlan(text.get());
			}
			show(changes.isApplying() ? progressPage : planPage);
		}
	}

	void showPlan() {
		show(planPage);
	}

	void showProgress() {
		show(progressPage);
	}

	void showDrift() {
		show(driftPage);
	}

	public void showHistory() {
		show(historyPage);
	}

	private void show(ChangesPage page) {
		if (!area.isDisposed()) {
			tabs.setSelection(pages.indexOf(page));
			update();
			page.setFocus();
		}
	}

	/**
	 * Selects a line in the design's editor. False if the design does not have that line any more.
	 *
	 * @param planned the text in which the number counts
	 */
	boolean openLine(String planned, int number) {
		String now = designText().orElseThrow();
		int[] partners = Diff.partners(planned.lines().toList(), now.lines().toList(), String::equals);
		if (number > partners.length || partners[number - 1] == Diff.NONE) {
			return false;
		}
		try {
			IRegion line = new Document(now).getLineInformation(partners[number - 1]);
			edit().ifPresent(editor -> editor.reveal(Place.in(now, line.getOffset(), line.getLength())));
			return true;
		} catch (BadLocationException e) {
			return false;
		}
	}

	/** Opens the design's editor. Operate has no room for it, so the window turns to Design, and this view with it. */
	Optional<EditedDesign> edit() {
		IWorkbenchPage page = getSite().getPage();
		Optional<IFile> file = design().file();
		if (page.getPerspective().getId().equals(OPERATE)) {
			try {
				getSite().getWorkbenchWindow().getWorkbench().showPerspective(DESIGN, page.getWorkbenchWindow())
						.showView(ID, null, IWorkbenchPage.VIEW_VISIBLE);
			} catch (WorkbenchException e) {
				ILog.of(ChangesView.class).log(e.getStatus());
			}
		}
		return file.flatMap(found -> DesignFiles.edit(found, page));
	}

	@Override
	public void setFocus() {
		if (!content.getVisible()) {
			area.setFocus();
		} else {
			front().setFocus();
		}
	}

	@Override
	public void dispose() {
		leave.run();
		if (changes != null) {
			changes.removeListener(listener);
		}
		super.dispose();
	}
}
