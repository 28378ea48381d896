package org.clusterwright.ui.wizards;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.editing.start.SimilarDesign;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.DesignFolder;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.FileDialog;

/** Fills the wizard from an existing design. */
final class LikeButton {
	private LikeButton() {
	}

	static void create(Composite parent, NewDesignModel model) {
		Button button = new Button(parent, SWT.PUSH);
		button.setText(Messages.like);
		button.setToolTipText(Messages.like_tip);
		button.addListener(SWT.Selection, e -> {
			FileDialog dialog = new FileDialog(button.getShell(), SWT.OPEN);
			dialog.setFilterExtensions(new String[] { "*." + DesignFiles.EXTENSION });
			dialog.setFilterPath(DesignFolder.usual().toString());
			Optional.ofNullable(dialog.open()).map(Path::of).ifPresent(file -> load(file, button, model));
		});
	}

	private static void load(Path file, Button button, NewDesignModel model) {
		Display display = button.getDisplay();
		Job.createSystem(Messages.window, monitor -> {
			Optional<Map<String, String>> answers = read(file);
			display.asyncExec(() -> {
				if (button.isDisposed()) {
					return;
				}
				answers.ifPresentOrElse(found -> {
					model.inherit(found);
					button.setText(NLS.bind(Messages.like_chosen, file.getFileName()));
					button.requestLayout();
				}, () -> MessageDialog.openError(button.getShell(), Messages.window, NLS.bind(Messages.like_unreadable, file)));
			});
			return Status.OK_STATUS;
		}).schedule();
	}

	private static Optional<Map<String, String>> read(Path file) {
		try (InputStream in = Files.newInputStream(file)) {
			return TextLimits.decode(in.readNBytes(TextLimits.MAX_BYTES + 1)) instanceof TextLimits.Decoded.Text text
					? SimilarDesign.answers(DesignServices.language().parse(text.text())) : Optional.empty();
		} catch (IOException e) {
			return Optional.empty();
		}
	}
}
