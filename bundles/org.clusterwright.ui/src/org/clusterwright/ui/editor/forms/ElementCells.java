package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.properties.PlacedFindings;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Icons;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.preference.JFacePreferences;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.viewers.CellEditor;
import org.eclipse.jface.viewers.CellLabelProvider;
import org.eclipse.jface.viewers.DecorationOverlayIcon;
import org.eclipse.jface.viewers.EditingSupport;
import org.eclipse.jface.viewers.IDecoration;
import org.eclipse.jface.viewers.StyledCellLabelProvider;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.jface.viewers.ViewerCell;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.widgets.Text;

/** What the cells of one column show and how they are edited. Derived values are grey; what was refused stays in its cell until it is mended or taken back. */
final class ElementCells {
	private final ElementTree tree;
	private final CellKeys keys;
	private final ElementColumn column;
	private final boolean first;

	ElementCells(ElementTree tree, CellKeys keys, ElementColumn column, boolean first) {
		this.tree = tree;
		this.keys = keys;
		this.column = column;
		this.first = first;
	}

	private Optional<EObject> element(Object row) {
		return tree.element(((ElementRow) row).path());
	}

	private Optional<Effective<String>> effective(EObject element) {
		return column.property().flatMap(p -> tree.page().state().flatMap(s -> p.effective(s.effective(), element)));
	}

	private List<Finding> findings(EObject element) {
		FormState state = tree.page().state().orElse(null);
		if (state == null) {
			return List.of();
		}
		if (!first) {
			return column.property().map(property -> state.findings().of(element, property)).orElse(List.of());
		}
		// A node is on several pages, and each marks it only for what can be fixed there.
		return CompoundRows.parts(element).stream().flatMap(part -> state.findings().in(part).stream())
				.filter(problem -> !(element instanceof Node) || state.findings().area(problem) == tree.page().area())
				.filter(problem -> !isOfLaterResource(state, element, problem)).toList();
	}

	/** A resource that starts later is nested in the source, but has a row of its own. */
	private static boolean isOfLaterResource(FormState state, EObject row, Finding problem) {
		return row instanceof ServiceResource resource && Statements.all(resource, ServiceResource.class).stream()
				.anyMatch(later -> state.findings().in(later).contains(problem));
	}

	/** All that can be seen of a cell, to know whether it has to be painted anew. */
	String signature(ElementRow row) {
		Labels labels = new Labels();
		return labels.getText(row) + "|" + labels.isGrey(row) + "|" + severity(row).map(Severity::label).orElse("");
	}

	private Optional<Severity> severity(ElementRow row) {
		return typed(row).flatMap(Typed::reason).isPresent() ? Optional.of(Severity.ERROR) : element(row).flatMap(e -> PlacedFindings.worst(findings(e)));
	}

	/** What was typed into a cell and is not in the text. */
	private Optional<Typed> typed(Object row) {
		return tree.typing().at(column.title(), ((ElementRow) row).path());
	}

	boolean isOf(String cell) {
		return column.title().equals(cell);
	}

	CellLabelProvider labels() {
		return new Labels();
	}

	EditingSupport editing(TreeViewer viewer) {
		return new Editing(viewer);
	}

	private final class Labels extends StyledCellLabelProvider {
		@Override
		public void update(ViewerCell cell) {
			Object row = cell.getElement();
			String text = getText(row);
			Color grey = JFaceResources.getColorRegistry().get(JFacePreferences.QUALIFIER_COLOR);
			cell.setText(text);
			boolean isHeading = element(row).filter(Outline::isHeading).isPresent();
			cell.setImage(isHeading ? null : getImage(row));
			cell.setFont(isHeading ? JFaceResources.getFontRegistry().getBold(JFaceResources.DEFAULT_FONT) : null);
			cell.setStyleRanges(isGrey(row) && !isHeading ? new StyleRange[] { new StyleRange(0, text.length(), grey,
					null) } : null);
			super.update(cell);
		}

		String getText(Object row) {
			return typed(row).map(Typed::text).or(() -> element(row).map(this::text)).orElse("");
		}

		private String text(EObject element) {
			String label = column.label().apply(element);
			if (column.property().isEmpty() || !label.isEmpty()) {
				return label;
			}
			return column.property().get().written(element).or(() -> effective(element).map(Effective::value)).orElse("");
		}

		boolean isGrey(Object row) {
			return !tree.page().isWritable() || element(row).filter(ElementColumn::isStandIn).isPresent()
					|| column.property().isPresent() && typed(row).isEmpty()
					&& element(row).flatMap(column.property().get()::written).isEmpty()
					&& element(row).map(column.label()).orElse("").isEmpty();
		}

		private Image getImage(Object row) {
			Optional<Severity> severity = severity((ElementRow) row);
			Optional<EObject> element = element(row);
			if (!first || element.isEmpty()) {
				return severity.map(Icons::of).orElse(null);
			}
			Image base = Icons.ofKind(element.get().eClass().getName(), tree.page().images());
			return severity.filter(s -> s != Severity.INFO).map(s -> tree.page().images().create(new DecorationOverlayIcon(base, Icons.overlay(s), IDecoration.BOTTOM_LEFT))).orElse(base);
		}

		@Override
		public String getToolTipText(Object row) {
			Optional<EObject> element = element(row);
			if (element.isEmpty() || tree.page().state().isEmpty()) {
				return null;
			}
			Stream<String> refusal = typed(row).flatMap(Typed::reason).stream();
			Stream<String> wrong = findings(element.get()).stream().limit(5).map(FormTexts::finding);
			Stream<String> help = column.property().map(p -> p.help(element.get())).stream();
			String text = tree.page().state().get().snapshot().design().text();
			Stream<String> why = effective(element.get()).map(e -> ElementsInText.why(e.origin(), text)).stream();
			// An outline only selects; the form beside it explains.
			String tip = Stream.of(refusal, wrong, help, why).limit(tree.columns().size() > 1 ? 4 : 2).flatMap(s -> s)
					.filter(s -> !s.isEmpty()).collect(Collectors.joining("\n\n"));
			return tip.isEmpty() ? null : tip;
		}
	}

	private final class Editing extends EditingSupport {
		private final TreeViewer viewer;
		private List<String> choices = List.of();

		Editing(TreeViewer viewer) {
			super(viewer);
			this.viewer = viewer;
		}

		private Property property() {
			return column.property().orElseThrow();
		}

		@Override
		protected boolean canEdit(Object row) {
			return column.property().isPresent() && tree.page().isWritable() && element(row).filter(column::isEditable).isPresent();
		}

		@Override
		protected CellEditor getCellEditor(Object row) {
			List<String> offered = element(row).map(property()::choices).orElse(List.of());
			if (offered.isEmpty()) {
				choices = List.of();
				CellEditor editor = tree.typing().editor(viewer.getTree(), column.title(), ((ElementRow) row).path(),
						() -> tree.edit((ElementRow) row, ElementCells.this));
				keys.adapt((Text) editor.getControl(), ((ElementRow) row).path(), column);
				return editor;
			}
			choices = new ArrayList<>(offered);
			if (property().isOptional()) {
				choices.add(0, "");
			}
			String now = written(row);
			if (!choices.contains(now)) {
				choices.add(now);
			}
			return new ChoiceCell(viewer.getTree(), choices);
		}

		private String written(Object row) {
			return typed(row).map(Typed::text).or(() -> element(row).flatMap(property()::written)).orElse("");
		}

		@Override
		protected Object getValue(Object row) {
			return choices.isEmpty() ? written(row) : Integer.valueOf(choices.indexOf(written(row)));
		}

		@Override
		protected void setValue(Object row, Object value) {
			String text = value instanceof Integer index ? index < 0 ? "" : choices.get(index) : String.valueOf(value).strip();
			apply((ElementRow) row, text);
		}
	}

	/** Brings a text into the design; refused, it stays in the cell with the reason. */
	void apply(ElementRow row, String text) {
		Property property = column.property().orElseThrow();
		EObject element = element(row).orElse(null);
		if (element == null || Objects.equals(text, property.written(element).orElse(""))) {
			tree.typing().release(column.title(), row.path());
			return;
		}
		Optional<String> complaint = text.isEmpty() ? property.isOptional() ? Optional.empty() : Optional.of(FormMessages.forms_required)
				: property.complaint(element, text);
		if (complaint.isPresent()) {
			tree.typing().refuse(column.title(), row.path(), text, complaint.get());
			return;
		}
		tree.page().edit(NLS.bind(FormMessages.step_set, column.title()), row.path(), e -> {
			if (text.isEmpty()) {
				property.erase(e);
			} else {
				property.write(e, text);
			}
		}, result -> {
			if (result instanceof EditResult.Rejected rejected) {
				tree.typing().refuse(column.title(), row.path(), text, rejected.reason());
			} else {
				tree.typing().release(column.title(), row.path());
			}
		});
	}
}
