package org.clusterwright.ui.editor.forms.pages;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.editing.facts.AgentFacts;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;

/** Asks for the type of a new resource, from a list that says what each is. */
final class TypeDialog extends AreaDialog {
	private static final int ROWS = 10;

	private final String title;
	private final String message;
	private final Map<String, String> types;
	private Table table;
	private String chosen;
	private boolean takesAny;

	private TypeDialog(Shell parent, String window, String title, String message, Map<String, String> types) {
		super(parent, window, 1);
		this.title = title;
		this.message = message;
		this.types = types;
	}

	/**
	 * @param title says where it is added
	 * @param types descriptions by type, in the order to show them
	 */
	static Optional<String> ask(Shell parent, String window, String title, String message, Map<String, String> types) {
		TypeDialog dialog = new TypeDialog(parent, window, title, message, types);
		return dialog.open() == OK ? Optional.of(dialog.chosen) : Optional.empty();
	}

	/** Asks for an agent, which need not be one of the list. */
	static Optional<String> askOrType(Shell parent, String title, Map<String, String> agents) {
		TypeDialog dialog = new TypeDialog(parent, title, title, FormMessages.resources_agentAsk, agents);
		dialog.takesAny = true;
		return dialog.open() == OK ? Optional.of(dialog.chosen) : Optional.empty();
	}

	@Override
	protected void fill(Composite area) {
		setTitle(title);
		setMessage(message);
		Text filter = new Text(area, SWT.BORDER);
		filter.setMessage(FormMessages.services_typeFilter);
		filter.setData("org.clusterwright.id", "type.filter");
		GridDataFactory.fillDefaults().grab(true, false).applyTo(filter);
		table = new Table(area, SWT.BORDER | SWT.SINGLE | SWT.FULL_SELECTION);
		table.setData("org.clusterwright.id", "type.list");
		new TableColumn(table, SWT.NONE);
		new TableColumn(table, SWT.NONE);
		show("");
		Stream.of(table.getColumns()).forEach(TableColumn::pack);
		int height = Math.min(ROWS * table.getItemHeight(), area.getMonitor().getClientArea().height * 2 / 5);
		GridDataFactory.fillDefaults().grab(true, true).hint(SWT.DEFAULT, height).applyTo(table);
		filter.addListener(SWT.Modify, _ -> {
			show(filter.getText().strip());
			getButton(OK).setEnabled(table.getItemCount() > 0);
		});
		filter.addListener(SWT.KeyDown, e -> {
			int step = e.keyCode == SWT.ARROW_DOWN ? 1 : e.keyCode == SWT.ARROW_UP ? -1 : 0;
			if (step != 0 && table.getItemCount() > 0) {
				table.setSelection(Math.clamp(table.getSelectionIndex() + step, 0, table.getItemCount() - 1));
				e.doit = false;
			}
		});
		table.addListener(SWT.DefaultSelection, _ -> okPressed());
	}

	/** The type of that very name comes first, then those that begin so, then any that have all its words. */
	private void show(String typed) {
		String part = typed.toLowerCase(Locale.ROOT);
		table.removeAll();
		types.keySet().stream().filter(type -> Stream.of(part.split("\\s+"))
				.allMatch((type + " " + types.get(type)).toLowerCase(Locale.ROOT)::contains))
				.sorted(Comparator.comparing(type -> type.equalsIgnoreCase(part) || bare(type).equals(part) ? 0
						: bare(type).startsWith(part) ? 1 : 2))
				.forEach(type -> new TableItem(table, SWT.NONE).setText(new String[] { type, types.get(type) }));
		if (takesAny && typed.matches("\\S*[^\\s:]") && !types.containsKey(AgentFacts.fullName(typed))
				&& (typed.contains(":") || table.getItemCount() == 0)) {
			new TableItem(table, SWT.NONE)
					.setText(new String[] { AgentFacts.fullName(typed), FormMessages.resources_typed });
		}
		table.setSelection(0);
	}

	private static String bare(String type) {
		return type.replaceFirst(".*:(?=.)", "").toLowerCase(Locale.ROOT);
	}

	@Override
	protected void okPressed() {
		if (table.getSelectionCount() > 0) {
			chosen = table.getSelection()[0].getText();
			super.okPressed();
		}
	}
}
