package org.clusterwright.ui.editor.forms;

import java.util.Optional;

import org.clusterwright.core.editing.forms.CuringAdd;
import org.clusterwright.core.editing.forms.Unfinished;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Icons;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;

/**
 * Shows the worst problem of a table's selected row below the form, with links to its field and its fixes. What is only
 * {@link Unfinished unfinished} reads as the next step.
 */
public final class SelectionError {
	private static final String FIX = "fix";

	private final ElementTree tree;
	private final Composite bar;
	private final Label icon;
	private final Link link;
	private Optional<Finding> shown = Optional.empty();

	public SelectionError(ElementTree tree) {
		this.tree = tree;
		bar = new Composite((Composite) tree.page().getPartControl(), SWT.NONE);
		bar.setVisible(false);
		GridLayoutFactory.swtDefaults().numColumns(2).margins(5, 0).extendedMargins(0, 0, 0, 5).applyTo(bar);
		GridDataFactory.fillDefaults().grab(true, false).exclude(true).applyTo(bar);
		GridDataFactory.fillDefaults().span(2, 1).applyTo(new Label(bar, SWT.SEPARATOR | SWT.HORIZONTAL));
		icon = new Label(bar, SWT.NONE);
		GridDataFactory.swtDefaults().align(SWT.BEGINNING, SWT.BEGINNING).applyTo(icon);
		link = new Link(bar, SWT.WRAP);
		link.setData("org.clusterwright.id", tree.id() + ".error");
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(link);
		link.addListener(SWT.Selection, e -> {
			if (FIX.equals(e.text)) {
				FormFixes.offer(tree.page(), link, () -> shown.stream().toList());
			} else {
				shown.ifPresent(tree.page().editor()::showProblem);
			}
		});
		tree.addRefreshListener(this::refresh);
	}

	private void refresh() {
		shown = FormFixes.ofRow(tree).stream()
				.filter(problem -> problem.severity() != Severity.INFO || Unfinished.nextStep(problem).isPresent())
				.findFirst();
		String text = shown.map(SelectionError::text).orElse("");
		if (!text.equals(link.getText())) {
			if (shown.isEmpty() && link.isFocusControl()) {
				tree.control().setFocus();
			}
			icon.setImage(shown.map(SelectionError::severity).map(Icons::of).orElse(null));
			link.setText(text);
			Controls.show(bar, shown.isPresent());
			bar.getParent().layout(new Control[] { link });
		}
	}

	private static String text(Finding problem) {
		String sentence = Unfinished.nextStep(problem).orElse(problem.message().replaceFirst("[.]?$", "."));
		boolean hasFixes = QuickFixes.mayCure(problem.code()) || CuringAdd.isKnown(problem.code())
				|| problem.canBeSilenced();
		// Most next steps are taken with the Add menu, not in a field.
		boolean isAdded = Unfinished.nextStep(problem).isPresent() || problem.code() == Code.FENCED_BY_BMC_ALONE;
		boolean hasField = !isAdded || problem.code() == Code.NIC_WITHOUT_MAC;
		return ConfiguredNote.plain(sentence) + (hasField ? " " + FormMessages.forms_showField : "")
				+ (hasFixes ? "  <a href=\"" + FIX + "\">" + OutlineMessages.quickFixLink + "</a>" : "");
	}

	private static Severity severity(Finding problem) {
		return problem.isError() || Unfinished.nextStep(problem).isEmpty() ? problem.severity() : Severity.INFO;
	}
}
