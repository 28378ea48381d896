package org.clusterwright.ui.generate;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** A button for typing the passwords of a design instead of reading them from a file. They last only as long as the dialog that has the button. */
public final class TypedSecrets {
	private final Set<String> names = new TreeSet<>();
	private final Map<String, String> values = new HashMap<>();
	private final Button button;

	/** Adds a row to a grid of three columns. */
	public TypedSecrets(Composite area, Plan plan) {
		plan.trees().forEach(tree -> tree.files().forEach(file -> names.addAll(Secrets.namesIn(file.content().text()))));
		new Label(area, SWT.NONE);
		button = new Button(area, SWT.PUSH);
		button.setText(Messages.passwords_enter);
		button.setEnabled(!names.isEmpty());
		button.setData("org.clusterwright.id", "passwords.enter");
		button.addListener(SWT.Selection, e -> new Prompt().open());
		GridDataFactory.swtDefaults().span(2, 1).applyTo(button);
	}

	public SecretSource source() {
		Map<String, String> now = Map.copyOf(values);
		return name -> Optional.ofNullable(now.get(name));
	}

	private final class Prompt extends AreaDialog {
		private final Map<String, Text> fields = new HashMap<>();

		Prompt() {
			super(button.getShell(), Messages.passwords_title, 1);
		}

		@Override
		protected void fill(Composite area) {
			setTitle(Messages.passwords_title);
			setMessage(Messages.passwords_message);
			fields.putAll(SecretFields.add(area, "passwords.value.", names, values));
		}

		@Override
		protected void okPressed() {
			Optional<String> broken = names.stream().filter(name -> fields.get(name).getText().chars().anyMatch(Character::isISOControl)).findFirst();
			if (broken.isPresent()) {
				setErrorMessage(NLS.bind(Messages.passwords_control, broken.get()));
				return;
			}
			fields.forEach((name, field) -> values.put(name, field.getText()));
			values.values().removeIf(String::isEmpty);
			button.setText(NLS.bind(Messages.passwords_entered, values.size(), names.size()));
			button.requestLayout();
			super.okPressed();
		}
	}
}
