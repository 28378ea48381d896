package org.clusterwright.ui.constraints;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.clusterwright.core.editing.constraints.ConstraintDraft;
import org.clusterwright.core.editing.constraints.ConstraintKind;
import org.clusterwright.core.editing.constraints.ConstraintRow;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.design.DesignHistory;
import org.clusterwright.ui.design.EditedDesign;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.viewers.LabelProvider;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.dialogs.ElementListSelectionDialog;

/** Add, Edit and Remove for the constraints of one state of a design. Each is one step in the editor's history. */
public record ConstraintCommands(Shell shell, EditedDesign design, ClusterSnapshot snapshot,
		BiConsumer<EObject, Place> show) {
	EffectiveCluster cluster() {
		return snapshot.effective().orElseThrow();
	}

	/** @param resource the one to preset; may be empty */
	public void add(String resource) {
		new ConstraintDialog(this, ConstraintDraft.create(cluster().design(), ConstraintKind.ORDER, resource)).open();
	}

	/** A generated constraint leads to its source. */
	public void edit(ConstraintRow row) {
		if (row.generator().isEmpty()) {
			new ConstraintDialog(this, row.draft()).open();
			return;
		}
		ElementsInText.place(row.source(), snapshot.design().text()).ifPresent(at -> show.accept(row.source(), at));
	}

	public void remove(ConstraintRow row) {
		String title = ConstraintMessages.removeLong;
		ConstraintDraft draft = row.draft();
		if (row.generator().isPresent()) {
			String question = NLS.bind(ConstraintMessages.generatedQuestion, row.generator().get(), draft.sentence());
			if (DecisionDialog.confirms(shell, title, question, ConstraintMessages.goTo)) {
				edit(row);
			}
		} else if (DecisionDialog.confirms(shell, title, NLS.bind(ConstraintMessages.removeQuestion, draft.sentence()),
				ConstraintMessages.remove)) {
			change(title, draft::delete,
					refusal -> refusal.ifPresent(why -> MessageDialog.openInformation(shell, title, why)));
		}
	}

	/** Asks only if there are several. */
	public Optional<ConstraintRow> choose(List<ConstraintRow> rows) {
		if (rows.size() < 2) {
			return rows.stream().findFirst();
		}
		ElementListSelectionDialog dialog = new ElementListSelectionDialog(shell,
				LabelProvider.createTextProvider(row -> ((ConstraintRow) row).draft().sentence()));
		dialog.setTitle(ConstraintMessages.title);
		dialog.setMessage(ConstraintMessages.which);
		dialog.setElements(rows.toArray());
		dialog.open();
		return Optional.ofNullable((ConstraintRow) dialog.getFirstResult());
	}

	/** {@code done} gets the first warning or error that only the change would bring. */
	void judge(Consumer<Cluster> change, Consumer<Optional<Finding>> done) {
		ClusterLanguage language = DesignServices.language();
		design.session().ifPresent(session -> session.ask(text -> {
			if (!(new ClusterEditor(language).edit(text, change) instanceof EditResult.Edited edited)) {
				return Optional.<Finding>empty();
			}
			return GuidedEdit.newProblems(language, text, Replacement.apply(text, edited.replacements())).stream()
					.filter(problem -> problem.severity() != Severity.INFO).findFirst();
		}, done));
	}

	/** {@code done} gets the reason if the change was refused. */
	void change(String step, Consumer<Cluster> change, Consumer<Optional<String>> done) {
		ClusterEditor editor = new ClusterEditor(DesignServices.language());
		design.session().ifPresent(session -> session.rewrite(text -> editor.edit(text, change), result -> {
			if (result instanceof EditResult.Edited edited && !edited.replacements().isEmpty()) {
				DesignHistory.name(design.document(), step);
			}
			done.accept(result instanceof EditResult.Rejected no ? Optional.of(no.reason()) : Optional.empty());
		}));
	}
}
