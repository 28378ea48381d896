package org.clusterwright.ui.wizards;

import java.util.Optional;

import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.ui.CellText;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.diagram.StillDiagram;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.wizard.WizardPage;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.TabFolder;
import org.eclipse.swt.widgets.TabItem;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.ui.PlatformUI;

/** The diagram beside the design's summary or source, its problems, and where to save it. */
final class ReviewPage extends WizardPage {
	private static final int ICON = 36;

	private final NewDesignModel model;
	private DesignLocation location;
	private StillDiagram diagram;
	private ReviewSummary summary;
	private DesignPreview preview;
	private SashForm sash;
	private Table problems;
	private StepLinks steps;

	ReviewPage(NewDesignModel model) {
		super("review", Messages.review_title, null);
		this.model = model;
		setDescription(Messages.review_description);
	}

	@Override
	public void createControl(Composite parent) {
		Composite page = new Composite(parent, SWT.NONE);
		GridLayoutFactory.swtDefaults().applyTo(page);
		steps = new StepLinks(page, this);
		location = new DesignLocation(page, "newDesign.file", this::validate);
		sash = new SashForm(page, SWT.VERTICAL);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(sash);
		SashForm sides = new SashForm(sash, SWT.HORIZONTAL);
		diagram = new StillDiagram(sides);
		diagram.control().setData(AnswerField.ID, "newDesign.diagram");
		TabFolder tabs = new TabFolder(sides, SWT.NONE);
		summary = new ReviewSummary(tabs);
		addTab(tabs, Messages.review_summary, summary.control());
		preview = new DesignPreview(tabs, "preview");
		addTab(tabs, Messages.review_source, preview.control());
		problems = new Table(sash, SWT.SINGLE | SWT.FULL_SELECTION | SWT.BORDER);
		problems.setData(AnswerField.ID, "newDesign.findings");
		problems.addListener(SWT.Selection, e -> remark(e).finding().ifPresent(f -> preview.reveal(f.place().offset())));
		problems.addListener(SWT.DefaultSelection, e -> remark(e).question().ifPresent(this::goTo));
		// Enter goes to the field instead of pressing Finish.
		problems.addListener(SWT.Traverse, e -> e.doit &= e.detail != SWT.TRAVERSE_RETURN);
		problems.addListener(SWT.Resize, e -> wrap());
		sash.setWeights(80, 20);
		PlatformUI.getWorkbench().getHelpSystem().setHelp(page, "org.clusterwright.ui.wizard_review");
		setControl(page);
		model.onChange(() -> {
			if (isCurrentPage()) {
				refresh();
			} else if (getContainer().getCurrentPage() != null) {
				if (model.isSound()) {
					suggestFile();
				}
				getContainer().updateButtons();
			}
		});
	}

	private static void addTab(TabFolder tabs, String title, Control content) {
		TabItem item = new TabItem(tabs, SWT.NONE);
		item.setText(title);
		item.setControl(content);
	}

	private static NewDesignReview.Remark remark(Event event) {
		return (NewDesignReview.Remark) event.item.getData();
	}

	private void goTo(Question question) {
		AnswerPage page = (AnswerPage) getWizard().getPage(question.topic().id());
		getContainer().showPage(page);
		page.setPreviousPage(null);
		page.focus(question.id());
	}

	@Override
	public void setVisible(boolean visible) {
		super.setVisible(visible);
		if (visible) {
			refresh();
			location.setFocus();
		}
	}

	private void suggestFile() {
		location.suggest(model.draft().question("name").orElseThrow().value());
	}

	private void refresh() {
		steps.refresh();
		suggestFile();
		diagram.show(model.diagrams().main());
		summary.show(model.diagrams().summary());
		model.review().ifPresent(r -> preview.show(r.text()));
		setMessage(model.draft().untested().orElse(null), INFORMATION);
		problems.removeAll();
		for (NewDesignReview.Remark remark : model.remarks()) {
			TableItem item = new TableItem(problems, SWT.NONE);
			item.setImage(Icons.of(remark.severity()));
			item.setData(remark);
		}
		problems.setVisible(problems.getItemCount() > 0);
		sash.layout();
		wrap();
		validate();
	}

	private void wrap() {
		GC gc = new GC(problems);
		for (TableItem item : problems.getItems()) {
			item.setText(CellText.wrapped(gc, ((NewDesignReview.Remark) item.getData()).withPath(), problems.getClientArea().width - ICON));
		}
		gc.dispose();
	}

	private void validate() {
		Optional<String> problem = model.review().filter(NewDesignReview::hasErrors).map(r -> Messages.review_errors).or(location::problem);
		setErrorMessage(problem.orElse(null));
		setPageComplete(problem.isEmpty() && model.isSound());
	}

	boolean canFinish() {
		return model.isSound() && location.problem().isEmpty();
	}

	boolean finish() {
		return model.isSound() && location.create(model.review().orElseThrow().text());
	}
}
