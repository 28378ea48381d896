package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.clusterwright.core.help.FieldHelp;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CLabel;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.CTabItem;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Group;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.ToolBar;
import org.eclipse.swt.widgets.ToolItem;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeColumn;
import org.eclipse.ui.forms.widgets.ScrolledForm;
import org.junit.jupiter.api.Test;

/** What holds for every field of every form page: help of its own, room for its texts, a place in the order of the keyboard. */
class EveryFieldTest {
	private static final int WIDTH = 1280;
	private static final int HEIGHT = 800;
	/** Beside the text of a list of choices. */
	private static final int ARROW = 36;

	/** What is wrong on any page, seen in one walk for all tests. */
	private static final class Walk {
		final Set<String> fields = new TreeSet<>();
		final Set<String> help = new TreeSet<>();
		final Set<String> cut = new TreeSet<>();
		final Set<String> letters = new TreeSet<>();
		final Set<String> order = new TreeSet<>();
		final Set<String> moved = new TreeSet<>();

		static Walk at(int factor) throws Exception {
			Walk walk = new Walk();
			FormWalk.with(WIDTH, HEIGHT, factor, () -> walk.go(factor));
			return walk;
		}

		private void go(int factor) {
			DesignEditor editor;
			try {
				editor = FormWalk.open(FormWalk.trio());
			} catch (Exception e) {
				throw new AssertionError(e);
			}
			for (String page : FormWalk.PAGES) {
				Composite form = FormWalk.show(editor, page);
				List<Control> reached = new ArrayList<>();
				List<String> columns = columns(form);
				Consumer<String> look = s -> {
					reached.addAll(order(page, form.getParent()));
					if (!columns(form).equals(columns)) {
						moved.add(s + ": " + columns + " became " + columns(form));
					}
					Workbench.all(Control.class, form).stream().filter(FormWalk::isShown).forEach(c -> cut(c).ifPresent(w -> cut.add(page + ": " + w)));
					if (factor == 1) {
						Workbench.all(Control.class, form).forEach(this::help);
						Workbench.all(Control.class, Workbench.window().getShell()).stream().filter(c -> said(c).replace("&&", "").contains("&"))
								.forEach(c -> letters.add(page + ": " + c.getClass().getSimpleName() + " " + said(c)));
					}
				};
				if (factor == 1) {
					FormWalk.eachSelection(form, look);
				} else {
					FormWalk.sampleOfSelections(page, form, look);
				}
				assertTrue(Set.copyOf(reached).size() > 10, page);
				Workbench.picture("fit-" + factor + "-" + page);
			}
		}

		private static List<String> columns(Composite form) {
			return Arrays.stream(((ScrolledForm) form).getBody().getChildren()).map(Control::getBounds).map(b -> b.x + "+" + b.width).toList();
		}

		private void help(Control c) {
			if (!c.isVisible() || !c.isEnabled() && !(c instanceof Text t && !t.getEditable()) || !(c.getData("org.clusterwright.help") instanceof Supplier<?> said)
					|| c instanceof Table t && t.getSelectionCount() == 0) {
				return;
			}
			String id = (String) c.getData("org.clusterwright.id");
			fields.add(id);
			String text = String.valueOf(said.get());
			boolean isTree = c instanceof Tree;
			if (!isTree && (text.lines().findFirst().orElse("").length() < 2 || !text.contains("Takes ") && text.length() < 40)) {
				help.add(id + ": '" + text + "'");
			}
			if (!text.isEmpty()) {
				String shown = FieldHelp.of(Stacks.usual(), id.replace('.', '_'), text).orElseThrow(() -> new AssertionError("no help for " + id)).text();
				if (!shown.contains(text.lines().filter(l -> l.length() > 3 && !l.startsWith("Takes ") && !l.startsWith("Source: ") && !l.startsWith("Default: ")).findFirst().orElse(""))) {
					help.add(id + " is not said: " + shown);
				}
			}
		}

		private List<Control> order(String page, Composite form) {
			List<Control> controls = new ArrayList<>();
			tabs(form, controls);
			for (int i = 1; i < controls.size(); i++) {
				Point before = controls.get(i - 1).toDisplay(0, 0);
				Point next = controls.get(i).toDisplay(0, 0);
				if (next.y < before.y - controls.get(i).getSize().y && next.x <= before.x) {
					order.add(page + ": " + controls.get(i - 1).getData("org.clusterwright.id") + " is before " + controls.get(i).getData("org.clusterwright.id"));
				}
			}
			return controls;
		}
	}

	private static Walk walk;

	private static Walk walk() throws Exception {
		if (walk == null) {
			walk = Walk.at(1);
		}
		return walk;
	}

	@Test
	void everyFieldHasHelpOfItsOwn() throws Exception {
		assertEquals("", String.join("\n", walk().help));
		assertTrue(walk().fields.size() > 150, () -> walk.fields.size() + " " + walk.fields);
	}

	@Test
	void nothingIsCutOffInASmallWindow() throws Exception {
		assertEquals("", String.join("\n", walk().cut));
	}

	@Test
	void nothingIsCutOffWithLettersOfDoubleSize() throws Exception {
		assertEquals("", String.join("\n", Walk.at(2).cut));
	}

	@Test
	void selectingARowMovesNoColumn() throws Exception {
		assertEquals("", String.join("\n", walk().moved));
	}

	/** The order of the Tab key is that of reading: down a column, then the next. */
	@Test
	void theTabKeyGoesAsOneReads() throws Exception {
		assertEquals("", String.join("\n", walk().order));
	}

	/** Alt and a letter opens a menu. A widget with that letter would take it, out of sight, and change the design. */
	@Test
	void noWidgetTakesALetterFromTheMenus() throws Exception {
		assertEquals("", String.join("\n", walk().letters));
	}

	private static Optional<String> cut(Control control) {
		Point size = control.getSize();
		Rectangle parent = control.getParent().getClientArea();
		String text = switch (control) {
			case Label l -> l.getText();
			case Button b -> b.getText();
			case Link l -> l.getText();
			case Combo c -> c.getText();
			case Tree t -> Arrays.stream(t.getColumns()).filter(c -> tooNarrow(t, c)).map(TreeColumn::getText).reduce("", (a, b) -> a + " column " + b);
			default -> "";
		};
		if (text.isEmpty()) {
			return Optional.empty();
		}
		if (control instanceof Tree) {
			return Optional.of(control.getData("org.clusterwright.id") + text);
		}
		boolean wraps = (control.getStyle() & SWT.WRAP) != 0 || control instanceof Link;
		Point wanted = control.computeSize(wraps ? size.x : SWT.DEFAULT, SWT.DEFAULT);
		if (control instanceof Combo combo) {
			// A list prefers the width of its longest word; what is chosen must be readable.
			return extent(combo, text) + ARROW > size.x ? Optional.of("Combo '" + text + "' has " + size) : Optional.empty();
		}
		boolean outside = control.getLocation().x + size.x > parent.width + 1;
		boolean cut = wraps ? wanted.y > size.y + 1 : wanted.x > size.x + 1 || wanted.y > size.y + 1;
		return cut || outside ? Optional.of(control.getClass().getSimpleName() + " '" + text + "' has " + size + " and wants " + wanted + (outside ? " outside" : "")) : Optional.empty();
	}

	private static boolean tooNarrow(Tree tree, TreeColumn column) {
		return extent(tree, column.getText()) > column.getWidth();
	}

	private static int extent(Control control, String text) {
		GC gc = new GC(control);
		try {
			gc.setFont(control.getFont());
			return gc.textExtent(text).x;
		} finally {
			gc.dispose();
		}
	}

	private static String said(Control control) {
		return switch (control) {
			case Label l -> l.getText();
			case Button b -> b.getText();
			case Link l -> l.getText();
			case CLabel l -> l.getText();
			case Group g -> g.getText();
			case ToolBar t -> Arrays.stream(t.getItems()).map(ToolItem::getText).reduce("", String::concat);
			case CTabFolder f -> Arrays.stream(f.getItems()).map(CTabItem::getText).reduce("", String::concat);
			default -> "";
		};
	}

	private static void tabs(Composite composite, List<Control> order) {
		for (Control control : composite.getTabList()) {
			if (!control.isVisible()) {
				continue;
			}
			if (control.getData("org.clusterwright.id") != null && !(control instanceof Composite c && c.getData("org.clusterwright.id").toString().endsWith(".form"))) {
				order.add(control);
			} else if (control instanceof Composite inner) {
				tabs(inner, order);
			}
		}
	}
}
