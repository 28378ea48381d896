package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.core.bundle.BundleSigner;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.PathField;
import org.clusterwright.ui.work.SlowWork;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** The key that signs the bundles, if one does, and its passphrase. */
final class SignatureFields {
	private final PathField key;
	private final Text passphrase;

	SignatureFields(Composite page, Optional<Path> lastKey, Runnable check) {
		Composite fields = new Composite(page, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(fields);
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(fields);
		key = PathField.file(fields, Messages.export_signKey, "export.sign.key", lastKey.map(Path::toString).orElse(""));
		key.text().setMessage(Messages.export_signKeyHint);
		key.text().setToolTipText(Messages.export_signKeyTip);
		new Label(fields, SWT.NONE).setText(Messages.export_signPassphrase);
		passphrase = new Text(fields, SWT.BORDER | SWT.PASSWORD);
		passphrase.setData("org.clusterwright.id", "export.sign.passphrase");
		GridDataFactory.fillDefaults().grab(true, false).span(2, 1).applyTo(passphrase);
		key.text().addListener(SWT.Modify, e -> check.run());
		passphrase.addListener(SWT.Modify, e -> check.run());
		passphrase.setEnabled(false);
	}

	Optional<Path> key() {
		return key.path();
	}

	Optional<String> complaint() {
		passphrase.setEnabled(!key.text().getText().isBlank());
		return key.complaintOfFile();
	}

	/**
	 * Empty without a key, and if the user gives up waiting.
	 *
	 * @throws IOException with a message for the user when the key cannot be used
	 */
	Optional<BundleSigner> signer() throws IOException {
		Optional<Path> file = key.path();
		String word = passphrase.getText();
		return file.isEmpty() ? Optional.empty() : SlowWork.await(ExportMessages.readingKey, () -> {
			try {
				return BundleSigner.of(SecretFile.text(file.get()), word);
			} catch (IllegalArgumentException e) {
				throw new IOException(e.getMessage(), e);
			}
		});
	}
}
