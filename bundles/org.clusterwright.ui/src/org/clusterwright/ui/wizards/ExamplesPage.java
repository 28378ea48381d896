package org.clusterwright.ui.wizards;

import java.util.List;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.wizard.WizardPage;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.ui.PlatformUI;

/** One example of several, and where to save the copy. */
final class ExamplesPage extends WizardPage {
	private final List<ExampleDesign> examples = ExampleDesign.all();
	private ExampleDesign example;
	private Table list;
	private Label description;
	private DesignLocation location;

	ExamplesPage() {
		super("examples", Messages.example_title, null);
		setDescription(Messages.example_description);
	}

	@Override
	public void createControl(Composite parent) {
		initializeDialogUnits(parent);
		Composite page = new Composite(parent, SWT.NONE);
		GridLayoutFactory.swtDefaults().applyTo(page);
		list = new Table(page, SWT.SINGLE | SWT.FULL_SELECTION | SWT.BORDER);
		list.setData(AnswerField.ID, "examples.list");
		GridDataFactory.fillDefaults().grab(true, true).hint(SWT.DEFAULT, convertHeightInCharsToPixels(14))
				.applyTo(list);
		for (ExampleDesign each : examples) {
			new TableItem(list, SWT.NONE).setText(each.title());
		}
		list.addListener(SWT.Selection, e -> choose());
		description = new Label(page, SWT.WRAP);
		GridDataFactory.fillDefaults().hint(convertWidthInCharsToPixels(70), convertHeightInCharsToPixels(3)).applyTo(description);
		location = new DesignLocation(page, "examples.file", () -> {
			setErrorMessage(location.problem().orElse(null));
			setPageComplete(getErrorMessage() == null);
		});
		PlatformUI.getWorkbench().getHelpSystem().setHelp(page, "org.clusterwright.ui.wizard_examples");
		setControl(page);
		list.setSelection(0);
		choose();
	}

	@Override
	public void setVisible(boolean visible) {
		super.setVisible(visible);
		list.setFocus();
	}

	private void choose() {
		example = examples.get(Math.max(0, list.getSelectionIndex()));
		description.setText(example.description());
		location.suggest(example.id());
	}

	boolean finish() {
		return location.create(example.text());
	}
}
