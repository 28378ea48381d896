package org.clusterwright.ui.preferences;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.ui.PathField;
import org.clusterwright.ui.Preferences;
import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.preference.PreferencePage;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.IWorkbenchPreferencePage;

/** Preferences &gt; Clusterwright: defaults for new designs, folders, secrets and saving. */
public final class GeneralPage extends PreferencePage implements IWorkbenchPreferencePage {
	private static final Pattern DOMAIN = Pattern.compile("((?!-)[A-Za-z0-9-]{1,63}(?<!-)(\\.(?!$)|$)){0,20}");

	private final Map<String, PathField> paths = new LinkedHashMap<>();
	private Combo stack;
	private Text domain;
	private Button format;

	@Override
	public void init(IWorkbench workbench) {
		// The values are read when the page is shown.
	}

	@Override
	protected Control createContents(Composite parent) {
		Composite page = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(page);
		GridDataFactory rest = GridDataFactory.fillDefaults().span(2, 1);
		heading(page, Messages.general_new);
		new Label(page, SWT.NONE).setText(Messages.general_stack);
		stack = new Combo(page, SWT.READ_ONLY);
		stack.setItems(StackName.all());
		stack.add(Messages.general_noStack, 0);
		stack.select(Preferences.stack().map(name -> stack.indexOf(name.toString())).orElse(0));
		rest.applyTo(stack);
		new Label(page, SWT.NONE).setText(Messages.general_domain);
		domain = new Text(page, SWT.BORDER);
		domain.setText(stored(Preferences.DOMAIN));
		domain.addListener(SWT.Modify, e -> check());
		rest.applyTo(domain);
		path(page, Messages.general_designs, Preferences.DESIGN_FOLDER, "");
		heading(page, Messages.general_results);
		path(page, Messages.general_output, Preferences.OUTPUT_FOLDER, Messages.general_outputHint);
		path(page, Messages.general_secrets, Preferences.SECRETS_FILE, Messages.general_secretsHint);
		heading(page, Messages.general_editor);
		format = new Button(page, SWT.CHECK);
		format.setText(Messages.general_format);
		format.setData("org.clusterwright.id", Preferences.FORMAT_ON_SAVE);
		format.setSelection(Preferences.formatOnSave());
		rest.span(3, 1).applyTo(format);
		return page;
	}

	private static void heading(Composite page, String text) {
		Label label = new Label(page, SWT.NONE);
		label.setText(text);
		label.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
		GridDataFactory.fillDefaults().span(3, 1).indent(0, page.getChildren().length == 1 ? 0 : 12).applyTo(label);
	}

	private void path(Composite page, String label, String key, String hint) {
		PathField field = key.equals(Preferences.SECRETS_FILE) ? PathField.file(page, label, key, stored(key)) : PathField.directory(page, label, key, stored(key));
		field.text().setMessage(hint);
		field.text().addListener(SWT.Modify, e -> check());
		paths.put(key, field);
	}

	private static String stored(String key) {
		return Preferences.node().get(key, "");
	}

	private void check() {
		Optional<String> problem = paths.get(Preferences.DESIGN_FOLDER).complaintOfDirectory()
				.or(paths.get(Preferences.OUTPUT_FOLDER)::complaintOfDirectory)
				.or(paths.get(Preferences.SECRETS_FILE)::complaintOfFile)
				.or(() -> DOMAIN.matcher(domain.getText().strip()).matches() ? Optional.empty() : Optional.of(Messages.general_badDomain));
		setErrorMessage(problem.orElse(null));
		setValid(problem.isEmpty());
	}

	@Override
	protected void performDefaults() {
		stack.select(0);
		domain.setText("");
		paths.values().forEach(field -> field.text().setText(""));
		format.setSelection(false);
	}

	@Override
	public boolean performOk() {
		IEclipsePreferences node = Preferences.node();
		node.put(Preferences.STACK, stack.getSelectionIndex() == 0 ? "" : stack.getText());
		node.put(Preferences.DOMAIN, domain.getText().strip());
		paths.forEach((key, field) -> node.put(key, field.path().map(path -> path.toAbsolutePath().toString()).orElse("")));
		node.putBoolean(Preferences.FORMAT_ON_SAVE, format.getSelection());
		Preferences.save();
		return true;
	}
}
