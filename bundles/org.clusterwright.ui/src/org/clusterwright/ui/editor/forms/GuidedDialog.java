package org.clusterwright.ui.editor.forms;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.Question;
import org.clusterwright.core.editing.facts.MissingMacs;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.DropDowns;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Asks the questions of an edit, and shows what the answers lead to before anything changes. */
final class GuidedDialog extends Dialog {
	/** More answers than this are a drop-down list. */
	private static final int MOST_BUTTONS = 3;
	private static final int MOST_ITEMS = 100;
	private static final int CHARACTERS = 84;
	private static final int LABEL_LENGTH = 28;

	private final EditSite site;
	private final String title;
	private final String action;
	private final BiConsumer<Cluster, Decisions> change;
	private final Map<String, String> answers = new HashMap<>();
	private GuidedEdit edit;
	private ScrolledComposite scroller;
	private Composite questions;
	private Label effects;
	private Composite outlook;

	/** @param action the label of the button that makes the edit */
	private GuidedDialog(EditSite site, String title, String action, BiConsumer<Cluster, Decisions> change,
			GuidedEdit edit) {
		super(site.shell());
		this.site = site;
		this.title = title;
		this.action = action;
		this.change = change;
		this.edit = edit;
		answers.putAll(edit.answers());
	}

	/** Makes an edit as one step; first asks if it reaches beyond its element. */
	static void run(EditSite site, String title, String action, BiConsumer<Cluster, Decisions> change,
			Consumer<EditResult> done) {
		site.ask(text -> GuidedEdit.suggested(DesignServices.language(), text, change), edit -> {
			if (!site.told(edit.result())) {
				return;
			}
			GuidedDialog dialog = new GuidedDialog(site, title, action, change, edit);
			if (edit.isPlain() || dialog.open() == OK) {
				Map<String, String> chosen = Map.copyOf(dialog.answers);
				site.rewrite(action, text -> GuidedEdit.edit(DesignServices.language(), text, new Decisions(chosen),
						change), done);
			}
		});
	}

	@Override
	protected boolean isResizable() {
		return true;
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(action);
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		scroller = new ScrolledComposite(parent, SWT.V_SCROLL);
		// An overlay scroll bar would hide that the consequences go on below.
		scroller.setScrollbarsMode(SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(scroller);
		Composite area = new Composite(scroller, SWT.NONE);
		GridLayoutFactory.fillDefaults().margins(14, 12).spacing(0, 12).applyTo(area);
		scroller.setContent(area);
		scroller.setExpandHorizontal(true);
		scroller.setExpandVertical(true);
		scroller.setShowFocusedControl(true);
		scroller.addListener(SWT.Resize, _ -> arrange());
		heading(area, title);
		questions = new Composite(area, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(questions);
		GridLayoutFactory.fillDefaults().spacing(0, 8).applyTo(questions);
		effects = Controls.paragraph(area, "", 1);
		effects.setData("org.clusterwright.id", "guided.effects");
		outlook = new Composite(area, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(outlook);
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(6, 4).applyTo(outlook);
		outlook.setData("org.clusterwright.id", "guided.outlook");
		return scroller;
	}

	private static Label heading(Composite parent, String text) {
		Label heading = Controls.paragraph(parent, text, 1);
		heading.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
		return heading;
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, OK, action, true);
		createButton(parent, CANCEL, FormMessages.forms_removeCancel, false);
		show(edit);
		if (edit.questions().stream().anyMatch(question -> question.answers().isEmpty())) {
			questions.setFocus();
		}
	}

	@Override
	protected Point getInitialSize() {
		int width = Math.min(convertWidthInCharsToPixels(CHARACTERS), room().width);
		// The outlook comes later, and takes about three lines.
		return new Point(width, Math.min(room().height, height(width) + convertHeightInCharsToPixels(3)));
	}

	private Rectangle room() {
		Rectangle screen = getShell().getMonitor().getClientArea();
		return new Rectangle(0, 0, screen.width * 9 / 10, screen.height * 9 / 10);
	}

	private int height(int width) {
		return getShell().computeTrim(0, 0, width, scroller.getContent().computeSize(width, SWT.DEFAULT).y
				+ getButtonBar().computeSize(SWT.DEFAULT, SWT.DEFAULT).y).height;
	}

	private void arrange() {
		Composite area = (Composite) scroller.getContent();
		area.layout(true, true);
		scroller.setMinHeight(area.computeSize(scroller.getClientArea().width, SWT.DEFAULT).y);
	}

	private void grow() {
		if (getShell().isVisible()) {
			Rectangle bounds = getShell().getBounds();
			bounds.height = Math.max(bounds.height, Math.min(room().height, height(bounds.width)));
			getShell().setBounds(getConstrainedShellBounds(bounds));
		}
		arrange();
	}

	private void show(GuidedEdit next) {
		edit = next;
		showQuestions();
		String refusal = edit.result() instanceof EditResult.Rejected rejected ? rejected.reason() : "";
		effects.setText(Stream.of(refusal, list(FormMessages.forms_removeGone, edit.gone()),
				list(FormMessages.forms_removeChanged, edit.changed()), String.join("\n\n", edit.notes()),
				list(FormMessages.forms_errorsLeft, edit.errors())).filter(part -> !part.isEmpty())
				.collect(Collectors.joining("\n\n")).replace("&", "&&"));
		getButton(OK).setEnabled(refusal.isEmpty());
		boolean removesMore = action.equals(FormMessages.forms_removeTitle) && !edit.gone().isEmpty();
		getButton(OK).setText(removesMore ? FormMessages.forms_removeAll : action);
		setButtonLayoutData(getButton(OK));
		getButton(OK).requestLayout();
		Stream.of(outlook.getChildren()).forEach(Control::dispose);
		String known = effects.getText();
		showEffects(known, OutlineMessages.estimating);
		site.ask(text -> warnings(text, next), found -> site.askOutlook(next.text(), (heading, sentences) -> {
			if (!outlook.isDisposed() && edit == next) {
				showEffects(known, list(OutlineMessages.newWarnings, found));
				if (!sentences.isEmpty()) {
					showOutlook(heading, sentences);
				}
			}
		}));
	}

	private static List<String> warnings(String before, GuidedEdit edit) {
		List<Finding> found = GuidedEdit.newProblems(DesignServices.language(), before, edit.text());
		// A new node lacks the address of each of its NICs, and one line says so.
		return Stream.concat(found.stream()
				.filter(problem -> problem.severity() == Severity.WARNING && problem.code() != Code.NIC_WITHOUT_MAC)
				.map(Finding::message), MissingMacs.in(found).map(MissingMacs::message).stream()).toList();
	}

	private void showEffects(String known, String more) {
		effects.setText((known + "\n\n" + more.replace("&", "&&")).strip());
		((GridData) effects.getLayoutData()).exclude = effects.getText().isEmpty();
		grow();
	}

	private void showOutlook(String condition, List<String> found) {
		Label heading = heading(outlook, condition);
		((GridData) heading.getLayoutData()).horizontalSpan = 2;
		for (String sentence : found) {
			Label bullet = new Label(outlook, SWT.NONE);
			bullet.setText("\u2022");
			GridDataFactory.swtDefaults().align(SWT.BEGINNING, SWT.BEGINNING).applyTo(bullet);
			Controls.paragraph(outlook, sentence, 1);
		}
		grow();
	}

	private static String list(String heading, List<String> items) {
		String more = items.size() > MOST_ITEMS
				? "\n" + NLS.bind(FormMessages.forms_removeMore, items.size() - MOST_ITEMS) : "";
		return items.isEmpty() ? "" : heading + items.stream().limit(MOST_ITEMS).map(item -> "\n\u2022 " + item)
				.collect(Collectors.joining()) + more;
	}

	/** An answer can raise or settle later questions. Those before it keep their controls, and so the focus. */
	private void showQuestions() {
		List<Control> shown = List.of(questions.getChildren());
		List<Question> asked = edit.questions();
		int same = 0;
		while (same < Math.min(shown.size(), asked.size()) && shown.get(same).getData().equals(key(asked.get(same)))) {
			same++;
		}
		shown.subList(same, shown.size()).forEach(Control::dispose);
		asked.subList(same, asked.size()).forEach(this::add);
		((GridData) questions.getLayoutData()).exclude = asked.isEmpty();
	}

	private static Object key(Question question) {
		return List.of(question.id(), question.text(), question.answers());
	}

	private void add(Question question) {
		Composite group = new Composite(questions, SWT.NONE);
		group.setData(key(question));
		GridDataFactory.fillDefaults().grab(true, false).applyTo(group);
		if (question.answers().isEmpty()) {
			addText(group, question);
			return;
		}
		GridLayoutFactory.fillDefaults().spacing(0, 2).applyTo(group);
		Controls.paragraph(group, question.text(), 1);
		if (question.answers().size() > MOST_BUTTONS) {
			Combo list = new Combo(group, SWT.READ_ONLY);
			question.answers().forEach(list::add);
			list.select(question.answers().indexOf(question.chosen()));
			DropDowns.adapt(list);
			list.addListener(SWT.Modify, _ -> answer(question, list.getText()));
			return;
		}
		for (String answer : question.answers()) {
			Button button = new Button(group, SWT.RADIO | SWT.WRAP);
			button.setText(answer.replace("&", "&&"));
			button.setSelection(answer.equals(question.chosen()));
			GridDataFactory.fillDefaults().grab(true, false).indent(12, 0).hint(1, SWT.DEFAULT).applyTo(button);
			button.addListener(SWT.Selection, _ -> {
				if (button.getSelection()) {
					answer(question, answer);
				}
			});
		}
	}

	private void addText(Composite group, Question question) {
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(group);
		Label label = new Label(group, SWT.NONE);
		label.setText(question.text().replace("&", "&&") + ":");
		int width = Math.max(label.computeSize(SWT.DEFAULT, SWT.DEFAULT).x, convertWidthInCharsToPixels(LABEL_LENGTH));
		GridDataFactory.swtDefaults().hint(width, SWT.DEFAULT).applyTo(label);
		Text text = new Text(group, SWT.BORDER);
		text.setText(question.chosen());
		text.setData("org.clusterwright.id", "guided." + question.id());
		GridDataFactory.fillDefaults().grab(true, false).applyTo(text);
		text.addListener(SWT.FocusIn, _ -> text.selectAll());
		text.addListener(SWT.Modify, _ -> answer(question, text.getText()));
	}

	private void answer(Question question, String answer) {
		answers.put(question.id(), answer);
		Map<String, String> given = Map.copyOf(answers);
		// Nothing is agreed to before its consequences are shown.
		getButton(OK).setEnabled(false);
		site.ask(text -> GuidedEdit.of(DesignServices.language(), text, given, change), next -> {
			if (!scroller.isDisposed() && given.equals(answers)) {
				show(next);
			}
		});
	}
}
