package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.swt.widgets.Widget;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.handlers.IHandlerService;

/** What hands do in a workbench: presses buttons, selects rows, answers dialogs that come later. */
final class Clicks {
	private Clicks() {
	}

	/** A command can still be disabled just after a dialog has closed. */
	static void undo() throws Exception {
		String id = "org.eclipse.ui.edit.undo";
		Workbench.await(Workbench.window().getService(ICommandService.class).getCommand(id)::isEnabled, "no undo");
		run(id);
	}

	static void run(String command) throws Exception {
		Workbench.window().getService(IHandlerService.class).executeCommand(command, null);
	}

	/** Presses a button, or chooses an item of a list's Add or Edit menu. */
	static void press(String id) {
		Workbench.await(() -> pressable(id).isPresent(), id + " is disabled");
		pressable(id).orElseThrow().notifyListeners(SWT.Selection, new Event());
	}

	static Optional<? extends Widget> pressable(String id) {
		Optional<Button> button = Workbench.look(Button.class, id);
		if (button.isPresent()) {
			return button.filter(Button::isEnabled);
		}
		String list = id.substring(0, id.lastIndexOf('.'));
		return Stream.of(list, list + ".add-menu").flatMap(owner -> Workbench.look(Control.class, owner).stream())
				.flatMap(Clicks::menu)
				.filter(item -> id.equals(item.getData("org.clusterwright.id"))).findFirst();
	}

	/** Checks each box that hides unset fields. */
	static void showUnsetFields(Composite form) {
		for (Button box : Workbench.all(Button.class, form)) {
			if (String.valueOf(box.getData("org.clusterwright.id")).endsWith(".unset") && !box.getSelection()) {
				box.setSelection(true);
				box.notifyListeners(SWT.Selection, new Event());
			}
		}
	}

	static Stream<MenuItem> menu(Control owner) {
		owner.getMenu().notifyListeners(SWT.Show, new Event());
		return Stream.of(owner.getMenu().getItems());
	}

	static TreeItem item(String id, String... names) {
		Tree tree = Workbench.find(Tree.class, id);
		TreeItem[] items = tree.getItems();
		TreeItem found = null;
		for (String name : names) {
			TreeItem[] among = items;
			found = Arrays.stream(items).filter(i -> i.getText().equals(name)).findFirst().orElseThrow(() -> new AssertionError(name + " is not among " + Arrays.toString(among)));
			items = found.getItems();
		}
		return found;
	}

	static void select(String id, String... names) {
		select(item(id, names));
	}

	static void select(TreeItem item) {
		item.getParent().setFocus();
		item.getParent().setSelection(item);
		Event event = new Event();
		event.item = item;
		item.getParent().notifyListeners(SWT.Selection, event);
		Workbench.settle();
	}

	/** Types into a field of a form and leaves it by Enter. */
	static void enter(String id, String text) {
		Text field = Workbench.find(Text.class, id);
		assertTrue(Workbench.until(field::isEnabled), id + " is disabled");
		field.setFocus();
		field.setText(text);
		field.notifyListeners(SWT.DefaultSelection, new Event());
	}

	/** Does one step after another in dialogs that are not there yet; a step is done when it says so. Where one fails or never is, the dialogs go, since nobody else would close them. */
	@SafeVarargs
	static List<String> dialogs(Predicate<List<Shell>>... steps) {
		List<String> done = new ArrayList<>();
		nextStep(List.of(steps), List.of(Display.getCurrent().getShells()), done);
		return done;
	}

	private static void nextStep(List<Predicate<List<Shell>>> steps, List<Shell> there, List<String> done) {
		Display display = Display.getCurrent();
		DialogWait.when("step " + (done.size() + 1) + " in the dialogs", () -> {
			List<Shell> fresh = Arrays.stream(display.getShells())
					.filter(s -> !there.contains(s) && s.isVisible() && !s.getText().isEmpty()).toList();
			String title = fresh.isEmpty() ? "" : fresh.get(0).getText();
			return steps.get(done.size()).test(fresh) ? Optional.of(title) : Optional.<String>empty();
		}, title -> {
			done.add(title);
			if (done.size() < steps.size()) {
				// Behind what the step has queued, or a busy machine takes the next one first.
				display.asyncExec(() -> nextStep(steps, there, done));
			}
		});
	}

	/** Presses a button of a dialog by its text. */
	static Predicate<List<Shell>> button(String text) {
		return shells -> shells.stream().flatMap(s -> Workbench.all(Button.class, s).stream()).filter(b -> b.isEnabled() && b.getText().replace("&", "").equals(text)).findFirst().map(b -> {
			b.getDisplay().asyncExec(() -> b.notifyListeners(SWT.Selection, new Event()));
			return true;
		}).orElse(false);
	}

	static Predicate<List<Shell>> type(String text) {
		return shells -> shells.stream().flatMap(s -> Workbench.all(Text.class, s).stream()).filter(Text::getEditable).findFirst().map(t -> {
			t.setText(text);
			return true;
		}).orElse(false);
	}

	static Predicate<List<Shell>> fill(String id, String text) {
		return shells -> {
			Optional<Text> field = Workbench.look(Text.class, id);
			field.ifPresent(found -> found.setText(text));
			return field.isPresent();
		};
	}

	/** Waits until the list of a dialog begins with an entry. */
	static Predicate<List<Shell>> listed(String entry) {
		return shells -> shells.stream().flatMap(s -> Workbench.all(Table.class, s).stream()).anyMatch(t -> t.getItemCount() == 1 && t.getItem(0).getText().startsWith(entry));
	}
}
