package org.clusterwright.ui.wizards;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.core.editing.start.RareQuestions;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.diagram.StillDiagram;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.wizard.WizardPage;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;

/** The questions of one topic, help on the current one, and the diagram beside them. Errors never block Next: their cure may be on a later page. */
final class AnswerPage extends WizardPage {
	/** Narrower pages, in characters, need all their room for the questions. */
	private static final int PREVIEW_FROM = 140;
	private static final int FORM_PERCENT = 62;
	private static final int MOST_ABREAST = 3;
	private static final Set<Question.Topic> ABOUT_NETWORK = Set.of(Question.Topic.NETWORKS, Question.Topic.NICS,
			Question.Topic.FENCING);

	private final Question.Topic topic;
	private final NewDesignModel model;
	private SashForm sash;
	private Composite left;
	private AnswerForm form;
	private StillDiagram preview;
	private Label help;
	private StepLinks steps;
	private Button more;
	private boolean shown;

	AnswerPage(Question.Topic topic, NewDesignModel model) {
		super(topic.id(), topic.title(), null);
		this.topic = topic;
		this.model = model;
		setDescription(topic.description());
	}

	@Override
	public void createControl(Composite parent) {
		initializeDialogUnits(parent);
		Composite page = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().applyTo(page);
		steps = new StepLinks(page, this);
		sash = new SashForm(page, SWT.HORIZONTAL);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(sash);
		left = new Composite(sash, SWT.NONE);
		GridLayoutFactory.fillDefaults().applyTo(left);
		form = new AnswerForm(left, model, this::explain);
		preview = new StillDiagram(sash);
		preview.control().setData(AnswerField.ID, "newDesign.diagram." + topic.id());
		sash.setWeights(FORM_PERCENT, 100 - FORM_PERCENT);
		sash.setTabList(new Control[] { left });
		sash.addListener(SWT.Resize, e -> fit());
		if (topic == Question.Topic.CLUSTER) {
			Composite buttons = new Composite(left, SWT.NONE);
			GridLayoutFactory.fillDefaults().numColumns(2).extendedMargins(5, 0, 0, 0).applyTo(buttons);
			MachinesDialog.addButton(buttons, model);
			LikeButton.create(buttons, model);
		}
		Composite foot = new Composite(page, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).margins(5, 0).spacing(20, 0).applyTo(foot);
		GridDataFactory.fillDefaults().applyTo(foot);
		more = new Button(foot, SWT.CHECK);
		more.setText(Messages.more);
		more.setData(AnswerField.ID, "newDesign.more." + topic.id());
		GridDataFactory.swtDefaults().align(SWT.BEGINNING, SWT.BEGINNING).applyTo(more);
		more.addListener(SWT.Selection, e -> refresh());
		help = new Label(foot, SWT.WRAP);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, convertHeightInCharsToPixels(2) + 2).applyTo(help);
		setControl(page);
		model.onChange(this::refresh);
	}

	/** Before the questions would scroll, they take the room of the diagram beside them, and share lines. */
	private void fit() {
		sash.layout();
		int width = sash.getSize().x;
		int abreast = 1;
		Point needed = form.arrange(abreast);
		while (needed.y > form.height() && abreast < MOST_ABREAST) {
			Point wider = form.arrange(abreast + 1);
			if (wider.x > width) {
				form.arrange(abreast);
				break;
			}
			needed = wider;
			abreast++;
		}
		boolean full = abreast > 1 || needed.x > width * FORM_PERCENT / 100 - sash.getSashWidth();
		sash.setMaximizedControl(full || width < convertWidthInCharsToPixels(PREVIEW_FROM) ? left : null);
	}

	@Override
	public void setVisible(boolean visible) {
		super.setVisible(visible);
		shown = visible;
		if (visible) {
			refresh();
			unfolded().stream().findFirst().ifPresent(first -> focus(first.id()));
			// The dialog moves the focus when it opens.
			getShell().getDisplay().asyncExec(() -> form.current().filter(q -> shown && !help.isDisposed()).ifPresent(q -> focus(q.id())));
		}
	}

	/** Virtual machines whose networks the design does not configure have no NICs to ask about. */
	boolean isEmpty() {
		return questions().isEmpty();
	}

	void focus(String id) {
		if (unfolded().stream().noneMatch(question -> question.id().equals(id))) {
			more.setSelection(true);
			refresh();
		}
		form.focus(id);
		explain();
	}

	private List<Question> questions() {
		return model.draft().questions().stream().filter(q -> q.topic() == topic).toList();
	}

	private List<Question> unfolded() {
		List<Question> folded = more.getSelection() ? List.of() : RareQuestions.of(model.draft(), model.remarks());
		return questions().stream().filter(question -> !folded.contains(question)).toList();
	}

	private void refresh() {
		if (!shown) {
			return;
		}
		steps.refresh();
		List<Question> unfolded = unfolded();
		more.setEnabled(more.getSelection() || unfolded.size() < questions().size());
		if (form.show(AddressColumns.split(model.draft(), unfolded))) {
			fit();
		}
		preview.show(ABOUT_NETWORK.contains(topic) ? model.diagrams().network() : model.diagrams().main());
		explain();
		// An error on any page disables Finish here.
		Optional<NewDesignReview.Remark> worst = remark(Severity.ERROR, t -> t == topic)
				.or(() -> remark(Severity.ERROR, t -> true))
				.or(() -> remark(Severity.WARNING, t -> t == topic));
		String message = worst.map(r -> r.severity() == Severity.ERROR ? r.withPath() : r.message()).orElse(null);
		// Each message makes the dialog lay out all its pages.
		if (!Objects.equals(message, getMessage())) {
			setMessage(message, worst.map(r -> r.severity() == Severity.ERROR ? ERROR : WARNING).orElse(NONE));
		}
	}

	private Optional<NewDesignReview.Remark> remark(Severity severity, Predicate<Question.Topic> where) {
		return model.remarks().stream().filter(r -> r.severity() == severity && r.question().map(Question::topic).filter(where).isPresent()).findFirst();
	}

	private void explain() {
		String text = form.current().map(Question::help).orElse("");
		if (!text.equals(help.getText())) {
			help.setText(text);
		}
	}
}
