package org.clusterwright.ui.export;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.PathField;
import org.clusterwright.ui.design.ExportChoices;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** The collected folder, and what else the script that fills it is told. */
final class CollectFields {
	private final Composite area;
	private final PathField folder;
	private final PathField sources;
	private final Text also;
	/** The labels and fields that most users never need. */
	private final List<Control> rare;

	CollectFields(Composite page, ExportChoices last) {
		area = new Composite(page, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(area);
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(area);
		folder = PathField.directory(area, Messages.export_packages, "export.packages", "");
		folder.text().setMessage(Messages.export_packagesHint);
		folder.text().setToolTipText(Messages.export_packagesTip);
		int usual = area.getChildren().length;
		sources = PathField.file(area, ExportMessages.sources, "export.sources",
				last.sources().map(Path::toString).orElse(""));
		sources.text().setMessage(ExportMessages.sourcesHint);
		new Label(area, SWT.NONE).setText(ExportMessages.also);
		also = new Text(area, SWT.BORDER | SWT.SINGLE);
		also.setText(last.also());
		also.setMessage(ExportMessages.alsoHint);
		also.setData("org.clusterwright.id", "export.also");
		GridDataFactory.fillDefaults().grab(true, false).span(2, 1).applyTo(also);
		rare = List.of(area.getChildren()).subList(usual, area.getChildren().length);
		for (Control control : rare) {
			if (control.getLayoutData() == null) {
				GridDataFactory.swtDefaults().applyTo(control);
			}
		}
		showRare(last.sources().isPresent() || !last.also().isBlank());
	}

	Control control() {
		return area;
	}

	boolean showsRare() {
		return also.getVisible();
	}

	void showRare(boolean isShown) {
		for (Control control : rare) {
			Controls.show(control, isShown);
		}
		area.getParent().layout(true, true);
	}

	Text folderText() {
		return folder.text();
	}

	void setEnabled(boolean isEnabled) {
		for (Control control : area.getChildren()) {
			control.setEnabled(isEnabled);
		}
	}

	/** Why what is typed can be no collected folder. It need not exist yet. */
	Optional<String> complaintOfFolder() {
		return folder.text().getText().isBlank() ? Optional.empty() : folder.complaintOfTarget();
	}

	Optional<String> complaintOfSources() {
		return sources.complaintOfFile();
	}

	Optional<Path> folder() {
		return complaintOfFolder().isPresent() ? Optional.empty() : folder.path();
	}

	Optional<Path> sources() {
		return complaintOfSources().isPresent() ? Optional.empty() : sources.path();
	}

	String also() {
		return also.getText().strip();
	}
}
