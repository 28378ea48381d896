package org.clusterwright.ui.editor.forms;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.forms.ResourceFields;
import org.clusterwright.core.editing.forms.RowProperty;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Block;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;

/**
 * The parameters of a resource or fence device: fields for those that {@link ResourceFields} chooses, and below them a
 * table of the others. A field is made when it is first needed.
 */
public final class ParameterFields {
	private static final int LINES = 10;

	private final FormSection section;
	private final Map<String, FieldFrame> frames = new HashMap<>();
	/** Is never shown. The fields are placed above it. */
	private final Label end;
	/** The button for a secret, after the blanks that put it below the password. */
	private final Control[] secret;
	private final OptionTable table;
	/** Edits read it in the background. */
	private volatile ResourceFields shown;
	private List<Object> subject = List.of();
	private List<ParameterRow> fields = List.of();
	private List<String> names = List.of();

	public ParameterFields(FormSection section, String id) {
		this.section = section;
		Button button = section.button("password-secret", FormMessages.forms_optionSecret, this::useSecret);
		List<Control> all = List.of(section.grid().getChildren());
		secret = all.subList(all.size() - 3, all.size()).toArray(Control[]::new);
		GridDataFactory.swtDefaults().applyTo(secret[0]);
		GridDataFactory.swtDefaults().applyTo(secret[1]);
		button.setToolTipText(OutlineMessages.secretTip);
		end = new Label(section.grid(), SWT.NONE);
		end.setVisible(false);
		GridDataFactory.swtDefaults().exclude(true).applyTo(end);
		table = new OptionTable(section, id, LINES, true, this::turnTo);
		table.showHelp();
		table.leaveOut(row -> shown.isName(row) || fields.stream().anyMatch(field -> field.id().equals(row.id())));
	}

	public OptionTable table() {
		return table;
	}

	/** Those of the fields and of the table. */
	public List<ParameterRow> rows() {
		return shown == null ? List.of() : shown.rows();
	}

	/** The table calls it at each refresh, which comes before that of the fields. */
	private List<ParameterRow> turnTo(EObject resource) {
		shown = new ResourceFields(section.page().state().orElseThrow().effective(), (Block) resource);
		List<Object> next = List.of(ElementPath.of(resource),
				shown.row("agent").flatMap(row -> row.property().written(resource)));
		// No value moves between a field and the table while the user works on the form.
		Set<String> kept = fields.stream().map(ParameterRow::id).collect(Collectors.toSet());
		fields = next.equals(subject) ? shown.fields(kept) : shown.fields();
		subject = next;
		List<String> wanted = fields.stream().map(this::name).toList();
		if (!wanted.equals(names)) {
			names = wanted;
			arrange();
		}
		return shown.table();
	}

	/** A parameter may have choices with one agent and none with another, and then needs two fields. */
	private String name(ParameterRow row) {
		return (hasChoices(row) ? "choice-" : "value-") + row.id().replaceAll("[ .]", "-");
	}

	private boolean hasChoices(ParameterRow row) {
		return !row.property().choices(shown.resource()).isEmpty();
	}

	private void arrange() {
		for (ParameterRow row : fields) {
			if (!frames.containsKey(name(row))) {
				create(row);
			}
			frames.get(name(row)).moveAbove(end);
			if (isPassword(row)) {
				List.of(secret).forEach(control -> control.moveAbove(end));
			}
		}
		section.showRow(fields.stream().anyMatch(ParameterFields::isPassword), secret);
		section.page().rowsChanged();
	}

	private void create(ParameterRow row) {
		String name = name(row);
		FieldFrame frame = new FieldFrame(section.where(_ -> names.contains(name)), name,
				ResourceFields.label(row).replace("&", "&&") + ":", new RowProperty(row.id(), () -> shown));
		frames.put(name, frame);
		if (hasChoices(row)) {
			new ChoiceField(frame, section.target());
		} else {
			new TextField(frame, section.target(), 1);
		}
	}

	private static boolean isPassword(ParameterRow row) {
		return ResourceFields.label(row).equals("Password");
	}

	private void useSecret() {
		Optional<ParameterRow> password = fields.stream().filter(ParameterFields::isPassword).findFirst();
		password.ifPresent(table::useSecret);
	}
}
