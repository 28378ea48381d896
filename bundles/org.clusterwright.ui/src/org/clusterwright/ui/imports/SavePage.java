package org.clusterwright.ui.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.CellText;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.design.DesignFiles;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.ui.IWorkbenchPage;

/** Where the new design and its passwords go, and what is left to do in it. */
final class SavePage extends ImportPage {

	private static final String EXTENSION = "." + DesignFiles.EXTENSION;
	private static final int MOST_FINDINGS = 500;
	private static final int ICON = 36;

	private NewFile target;
	private PasswordsRow passwords;
	private Label secrets;
	private Label verdict;
	private Table findings;

	SavePage(ImportModel model) {
		super("save", Messages.save_title, Messages.save_description, model);
	}

	@Override
	void fill(Composite area) {
		Composite grid = NewFile.grid(area);
		new Label(grid, SWT.NONE).setText(Messages.save_design);
		target = new NewFile(grid, "target", () -> {
			passwords.offer(model.design().passwords(), target.file());
			validate();
		});
		passwords = new PasswordsRow(grid, this::validate);
		secrets = paragraph(area, "secrets");
		verdict = paragraph(area, "verdict");
		((GridData) verdict.getLayoutData()).verticalIndent = convertHeightInCharsToPixels(1);
		findings = table(area, SWT.SINGLE, "findings");
		column(findings, Messages.column_problem, 1);
		column(findings, Messages.column_line, 0);
		findings.getColumn(0).addListener(SWT.Resize, e -> wrapFindings());
	}

	@Override
	void enter() {
		ImportedDesign design = model.design();
		String suggested = model.suggestedFile().toString();
		target.suggest(suggested.substring(0, suggested.length() - EXTENSION.length()), EXTENSION);
		passwords.offer(design.passwords(), target.file());
		Set<String> masked = new LinkedHashSet<>(design.secrets().keySet());
		masked.removeAll(design.passwords().keySet());
		say(secrets, ImportTexts.format(Messages.save_secrets, design.passwords().size())
				+ (masked.isEmpty() ? "" : " " + NLS.bind(Messages.save_masked, String.join(", ", masked))));
		List<Finding> problems = design.findings().stream().filter(f -> f.severity() != Severity.INFO).toList();
		say(verdict, problems.isEmpty() ? Messages.save_sound : Messages.save_findings);
		findings.removeAll();
		findings.setVisible(!problems.isEmpty());
		problems.stream().sorted(Comparator.comparing(Finding::severity)).limit(MOST_FINDINGS)
				.forEach(f -> row(findings, f, f.message(), String.valueOf(f.place().line())).setImage(Icons.of(f.severity())));
		wrapFindings();
		validate();
		target.setFocus();
	}

	/** Fills in the page without showing it; returns whether it has nothing to ask or to tell. */
	boolean canBeSkipped() {
		enter();
		return isPageComplete() && model.isClean() && model.design().passwords().isEmpty()
				&& target.file().toPath().equals(model.suggestedFile());
	}

	private void validate() {
		Optional<String> problem = target.file().getName().endsWith(EXTENSION) ? target.problem().or(passwords::problem) : Optional.of(Messages.save_extension);
		setErrorMessage(problem.orElse(null));
		setPageComplete(problem.isEmpty());
	}

	/** Writes both files or neither, and opens the design. */
	boolean finish(IWorkbenchPage page) throws IOException, CoreException {
		validate();
		if (!isPageComplete()) {
			return false;
		}
		Path file = target.file().toPath();
		NewDesign.save(model.design().text(), file);
		try {
			passwords.save();
		} catch (IOException e) {
			Files.delete(file);
			throw e;
		}
		DesignFiles.showOverview(DesignFiles.open(file, page));
		return true;
	}

	private void wrapFindings() {
		GC gc = new GC(findings);
		for (TableItem item : findings.getItems()) {
			item.setText(CellText.wrapped(gc, item.getText().replace('\n', ' '), findings.getColumn(0).getWidth() - ICON));
		}
		gc.dispose();
	}
}
