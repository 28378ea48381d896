package org.clusterwright.ui.wizards;

import java.util.ArrayList;
import java.util.List;

import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.wizard.IWizard;
import org.eclipse.jface.wizard.IWizardPage;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Link;

/** The wizard's pages in a numbered row. All but the one that it stands on are links. */
final class StepLinks {
	private final IWizardPage page;
	private final Link links;

	StepLinks(Composite parent, IWizardPage page) {
		this.page = page;
		links = new Link(parent, SWT.NONE);
		links.setData(AnswerField.ID, "newDesign.steps." + page.getName());
		GridDataFactory.fillDefaults().grab(true, false).indent(5, 0).applyTo(links);
		links.addListener(SWT.Selection, e -> {
			IWizardPage target = page.getWizard().getPage(e.text);
			page.getWizard().getContainer().showPage(target);
			// Back leads to the step before, and not to where the link was.
			target.setPreviousPage(null);
		});
		refresh();
	}

	/** The answers decide which pages there are. */
	void refresh() {
		IWizard wizard = page.getWizard();
		List<String> steps = new ArrayList<>();
		for (IWizardPage step = wizard.getStartingPage(); step != null; step = wizard.getNextPage(step)) {
			String title = (steps.size() + 1) + ". " + step.getTitle();
			steps.add(step == page ? title : "<a href=\"" + step.getName() + "\">" + title + "</a>");
		}
		String text = String.join("     ", steps);
		if (!text.equals(links.getText())) {
			links.setText(text);
		}
	}
}
