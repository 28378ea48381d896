package org.clusterwright.ui.wizards;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.start.Question;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;

/** Lays out questions: one or several to a line, or as a table. Controls are kept while their questions stay, so that the focus does too. */
final class AnswerForm {
	private static final int GAP = 10;
	/** Widths of table columns in digits, by the last part of the id. */
	private static final Map<String, Integer> WIDTHS = Map.of("subnet", 15, "first", 13, "vlan", 4, "mtu", 4, "cpus", 3, "mac", 16, "memory", 6, "disk", 7, "os", 8, "address", 13);
	private static final int USUAL_WIDTH = 9;
	/** How many rows of a table with one column share a line when the page is full. */
	private static final int ROWS_ABREAST = 4;
	/** Questions that start another subject get a rule above them. */
	private static final Set<String> NEW_SUBJECTS = Set.of("also", "mail");

	/** A single question, or the cells of one table. */
	private record Line(List<Control> controls, Map<String, Label> columns, Map<String, Label> rows) {
	}

	private final NewDesignModel model;
	private final ScrolledComposite scroll;
	private final Composite body;
	private final Runnable onFocus;
	private final Map<List<String>, Line> lines = new HashMap<>();
	private final Map<String, AnswerField> fields = new HashMap<>();
	private final int digit;
	private String focused = "";

	AnswerForm(Composite parent, NewDesignModel model, Runnable onFocus) {
		this.model = model;
		this.onFocus = onFocus;
		scroll = new ScrolledComposite(parent, SWT.V_SCROLL | SWT.H_SCROLL);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(scroll);
		body = new Composite(scroll, SWT.NONE);
		GridLayoutFactory.swtDefaults().numColumns(2).spacing(GAP, GAP / 2).extendedMargins(0, GAP, 0, 0).applyTo(body);
		// Overlay scroll bars would hide that there are more questions.
		scroll.setScrollbarsMode(SWT.NONE);
		scroll.setContent(body);
		scroll.setExpandHorizontal(true);
		scroll.setExpandVertical(true);
		GC gc = new GC(body);
		digit = gc.textExtent("0").x;
		gc.dispose();
	}

	/** Returns whether the questions need another amount of room now. */
	boolean show(List<Question> questions) {
		Map<List<String>, List<Question>> wanted = group(questions);
		boolean changed = !wanted.keySet().equals(lines.keySet());
		if (changed) {
			lines.entrySet().stream().filter(e -> !wanted.containsKey(e.getKey())).forEach(e -> e.getValue().controls().forEach(Control::dispose));
			lines.keySet().retainAll(wanted.keySet());
			fields.values().removeIf(f -> f.control().isDisposed());
			wanted.forEach((ids, group) -> lines.computeIfAbsent(ids, k -> group.getFirst().row().isEmpty() ? single(group.getFirst()) : table(group))
					.controls().forEach(c -> c.moveBelow(null)));
		}
		for (Map.Entry<List<String>, List<Question>> group : wanted.entrySet()) {
			Line line = lines.get(group.getKey());
			for (Question question : group.getValue()) {
				fields.get(question.id()).show(question);
				changed |= rename(line.columns().get(question.id()), question.label()) | rename(line.rows().get(question.id()), question.row());
			}
		}
		return changed;
	}

	/** The height that the questions have without scrolling. */
	int height() {
		return scroll.getSize().y;
	}

	/** Puts that many questions on each line; returns the room that they need. */
	Point arrange(int abreast) {
		int columns = 2 * abreast;
		((GridLayout) body.getLayout()).numColumns = columns;
		for (Line line : lines.values()) {
			Control first = line.controls().getFirst();
			if (first.getLayoutData() instanceof GridData data && data.horizontalSpan > 1) {
				data.horizontalSpan = columns;
			}
			if (line.columns().size() == 1 && first instanceof Composite table) {
				int cells = abreast > 1 ? 2 * Math.min(ROWS_ABREAST, line.rows().size()) : 2;
				((GridLayout) table.getLayout()).numColumns = cells;
				line.columns().values().forEach(GridDataFactory.swtDefaults().span(cells - 1, 1)::applyTo);
			}
		}
		body.layout(true, true);
		Point needed = body.computeSize(SWT.DEFAULT, SWT.DEFAULT);
		scroll.setMinSize(needed);
		return needed;
	}

	void focus(String id) {
		focused = id;
		Optional.ofNullable(fields.get(id)).ifPresent(f -> f.control().setFocus());
	}

	/** The question that last had the focus. */
	Optional<Question> current() {
		return Optional.ofNullable(fields.get(focused)).map(AnswerField::question);
	}

	private static boolean rename(Label label, String text) {
		boolean differs = label != null && !label.getText().equals(text);
		if (differs) {
			label.setText(text);
		}
		return differs;
	}

	private static Map<List<String>, List<Question>> group(List<Question> questions) {
		Map<List<String>, List<Question>> groups = new LinkedHashMap<>();
		questions.stream().collect(Collectors.groupingBy(q -> q.row().isEmpty() ? q.id() : part(q, 0) + ".", LinkedHashMap::new, Collectors.toList()))
				.values().forEach(group -> groups.put(group.stream().map(Question::id).toList(), group));
		return groups;
	}

	private static String part(Question question, int index) {
		return question.id().split("\\.")[index];
	}

	private Line single(Question question) {
		List<Control> controls = new ArrayList<>();
		if (NEW_SUBJECTS.contains(question.id())) {
			Label rule = new Label(body, SWT.SEPARATOR | SWT.HORIZONTAL);
			GridDataFactory.fillDefaults().span(2, 1).hint(SWT.DEFAULT, GAP).applyTo(rule);
			controls.add(rule);
		}
		Label label = new Label(body, SWT.NONE);
		label.setText(question.label() + ":");
		controls.addAll(List.of(label, field(body, question, 2 * USUAL_WIDTH * digit)));
		return new Line(controls, Map.of(), Map.of());
	}

	private Line table(List<Question> cells) {
		List<Question> firstRow = cells.stream().filter(q -> part(q, 1).equals(part(cells.getFirst(), 1))).toList();
		Composite table = new Composite(body, SWT.NONE);
		GridDataFactory.fillDefaults().span(2, 1).grab(true, false).applyTo(table);
		GridLayoutFactory.fillDefaults().numColumns(firstRow.size() + 1).margins(0, GAP / 2).spacing(GAP, GAP / 2).applyTo(table);
		Line line = new Line(List.of(table), new HashMap<>(), new HashMap<>());
		new Label(table, SWT.NONE).setText("");
		firstRow.forEach(q -> line.columns().put(q.id(), new Label(table, SWT.NONE)));
		for (int i = 0; i < cells.size(); i++) {
			Question cell = cells.get(i);
			if (i % firstRow.size() == 0) {
				line.rows().put(cell.id(), new Label(table, SWT.NONE));
			}
			int digits = WIDTHS.getOrDefault(cell.id().substring(cell.id().lastIndexOf('.') + 1), USUAL_WIDTH);
			field(table, cell, cell.choices().isEmpty() ? digits * digit : SWT.DEFAULT);
		}
		return line;
	}

	private Control field(Composite parent, Question question, int width) {
		AnswerField field = new AnswerField(parent, question, model);
		fields.put(question.id(), field);
		GridDataFactory.fillDefaults().align(SWT.FILL, SWT.CENTER).grab(true, false).hint(width, SWT.DEFAULT).applyTo(field.control());
		field.control().addListener(SWT.FocusIn, e -> {
			focused = question.id();
			scroll.showControl(field.control());
			onFocus.run();
		});
		return field.control();
	}
}
