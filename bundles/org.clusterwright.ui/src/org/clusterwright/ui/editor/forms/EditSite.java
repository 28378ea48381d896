package org.clusterwright.ui.editor.forms;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.clusterwright.apply.offline.Baseline;
import org.clusterwright.apply.offline.EditPreview;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.design.DesignHistory;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Shell;

/** Where the user edits a design without typing its text: a form page or a diagram. Each edit is one step of Undo. */
public final class EditSite {
	/** Runs an edit of the catalog with its dialogs. */
	public interface Runner {
		void run(EditSite site, FormEdit edit, Optional<ElementPath> row, Consumer<ElementPath> done);
	}

	private final FormHost editor;
	private final Control control;
	private final NoticeBar notices;
	private final boolean resizes;

	/** @param resizes whether storage can get another size here, so that a notice should say what apply would do */
	public EditSite(FormHost editor, Control control, NoticeBar notices, boolean resizes) {
		this.editor = editor;
		this.control = control;
		this.notices = notices;
		this.resizes = resizes;
	}

	public Shell shell() {
		return control.getShell();
	}

	/** The editor can be closed while an edit is worked out. */
	public boolean isOpen() {
		return !control.isDisposed();
	}

	/** Works something out about the text, in the background. */
	public <T> void ask(Function<String, T> question, Consumer<T> done) {
		editor.session().ifPresent(session -> session.ask(question, done));
	}

	/** Changes the design. {@code step} is what the menu's Undo calls that. */
	public void edit(String step, Consumer<Cluster> change, Consumer<EditResult> done) {
		rewrite(step, text -> new ClusterEditor(DesignServices.language()).edit(text, change), done);
	}

	/** The same for a change that works out its text edits itself. */
	void rewrite(String step, Function<String, EditResult> change, Consumer<EditResult> done) {
		AtomicReference<String> before = new AtomicReference<>();
		BiFunction<String, EditResult, EditResult> sparing = editor.forms().sparingNewStorage();
		editor.session().ifPresent(session -> session.rewrite(text -> {
			before.set(text);
			return sparing.apply(text, change.apply(text));
		}, result -> {
			if (hasChanged(result)) {
				DesignHistory.name(editor.document(), step);
				if (resizes && ((EditResult.Edited) result).affected().isEmpty()) {
					tellResizing(before.get());
				}
			}
			done.accept(result);
		}));
	}

	private static boolean hasChanged(EditResult result) {
		return result instanceof EditResult.Edited edited && !edited.replacements().isEmpty();
	}

	private void tellResizing(String before) {
		Supplier<List<Baseline>> baselines = editor.forms().baselines();
		ask(text -> EditPreview.ofResizing(DesignServices.language(), baselines, before, text),
				outlook -> outlook.ifPresent(this::notice));
	}

	/** What an edit would mean for a running cluster, under a heading that says how likely it is that there is one. */
	public void askOutlook(String after, BiConsumer<String, List<String>> done) {
		Supplier<List<Baseline>> baselines = editor.forms().baselines();
		ask(text -> {
			List<Baseline> known = baselines.get();
			boolean isGuess = known.stream().allMatch(one -> one.equals(Baseline.opened(one.text())));
			return Map.entry(isGuess ? FormMessages.forms_outlookUnknown : FormMessages.forms_outlook,
					known.isEmpty() ? List.<String>of() : EditPreview.of(DesignServices.language(), text, after));
		}, found -> done.accept(found.getKey(), found.getValue()));
	}

	/** Says something below the page, until the design changes again. */
	public void notice(String text) {
		if (isOpen()) {
			notices.show(text);
			editor.formPage().flatMap(DesignFormPage::focusedField)
					.ifPresent(field -> FormWidgets.reveal(field.control()));
		}
	}

	/** Says why an edit was refused. Returns true if it was not, and the page is still there. */
	public boolean told(EditResult result) {
		if (isOpen() && result instanceof EditResult.Rejected rejected) {
			MessageDialog.openInformation(shell(), FormMessages.forms_refusedTitle, rejected.reason());
		}
		return isOpen() && result instanceof EditResult.Edited;
	}

	/** Adds something, and first asks if that reaches beyond it. {@code added} gets the new element. */
	public void add(String title, Optional<ElementPath> row, ElementActions.Addition add, Consumer<ElementPath> added) {
		AtomicReference<ElementPath> made = new AtomicReference<>();
		AtomicReference<String> name = new AtomicReference<>();
		GuidedDialog.run(this, title, FormMessages.forms_add, (design, decisions) -> {
			EObject element = add.to(design, row.flatMap(path -> path.find(design)), decisions);
			made.set(ElementPath.of(element));
			name.set(ElementNames.withPlace(element));
		}, result -> {
			if (told(result) && hasChanged(result)) {
				notice(NLS.bind(FormMessages.forms_added, name.get()));
				added.accept(made.get());
			}
		});
	}

	/** Removes an element, and first asks if that reaches beyond it. */
	public void remove(EObject element, Runnable then) {
		ElementPath path = ElementPath.of(element);
		String title = CompoundRows.title(element);
		GuidedDialog.run(this, NLS.bind(FormMessages.forms_removeAsk, title), FormMessages.forms_removeTitle,
				(design, decisions) -> Removal.remove(
						path.find(design).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone)), decisions),
				result -> {
					if (told(result)) {
						then.run();
					}
					if (hasChanged(result)) {
						notice(NLS.bind(FormMessages.forms_removed, title));
					}
				});
	}
}
