package org.clusterwright.ui.editor.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.compare.DesignMerge;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;

/** Another program changed the file of a design that has unsaved changes: asks what the text shall be. Whatever is answered, both versions can be had again: one by undo, the other from the disk or the local history. */
public record OutsideChange(String name, String base, String mine, String theirs) {
	/** What to do then. */
	public sealed interface Answer {
		/** The editor gets this text, and the file on the disk counts as read. */
		record Take(String text) implements Answer {
		}

		/** The file gets what is in the editor. */
		record Overwrite() implements Answer {
		}

		/** Nothing changes; saving asks again. */
		record Later() implements Answer {
		}
	}

	private static final String MERGE = "outside.merge";
	private static final String COMPARE = "outside.compare";
	private static final String THEIRS = "outside.theirs";
	private static final String OVERWRITE = "outside.overwrite";
	private static final String LATER = "outside.later";

	/** @param saving whether the user wants to save, rather than having come back to the editor */
	public Answer ask(Shell shell, boolean saving) {
		if (mine.equals(theirs) || mine.equals(base)) {
			return new Answer.Take(theirs);
		}
		Optional<String> merged = TextLines.merge(base, mine, theirs);
		List<DecisionDialog.Answer> answers = new ArrayList<>();
		if (merged.isPresent()) {
			answers.add(new DecisionDialog.Answer(MERGE, Messages.outside_merge));
		}
		answers.add(new DecisionDialog.Answer(COMPARE, Messages.outside_compare));
		answers.add(saving ? new DecisionDialog.Answer(OVERWRITE, Messages.outside_overwrite) : new DecisionDialog.Answer(THEIRS, Messages.outside_theirs));
		answers.add(new DecisionDialog.Answer(LATER, saving ? Messages.outside_cancel : Messages.outside_later));
		String message = NLS.bind(Messages.outside_what, name) + "\n\n" + (merged.isPresent() ? Messages.outside_apart : Messages.outside_conflict);
		return switch (DecisionDialog.ask(shell, MessageDialog.WARNING, Messages.outside_title, message, answers.toArray(DecisionDialog.Answer[]::new))) {
			case MERGE -> new Answer.Take(merged.orElseThrow());
			case COMPARE -> DesignMerge.open(name, base, merged.orElse(mine), theirs).<Answer>map(Answer.Take::new).orElseGet(() -> ask(shell, saving));
			case THEIRS -> new Answer.Take(theirs);
			case OVERWRITE -> new Answer.Overwrite();
			default -> new Answer.Later();
		};
	}
}
