package org.clusterwright.ui.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.core.output.write.TreeRequest.Edited;
import org.clusterwright.core.output.write.TreeUpdate;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;

/** Asks before files are written where that is more than writing them anew: it names what was edited by hand, what would be removed, and what a running cluster would trip over. */
record TreeQuestion(TreeUpdate.Changes changes, List<String> warnings) {
	private static final int MOST_NAMED = 8;
	private static final String KEEP = "generate.keep";
	private static final String REPLACE = "generate.replace";
	private static final String WRITE = "generate.write";
	private static final String CANCEL = "generate.cancel";

	/** What becomes of edited files; absent when nothing is to be written. */
	Optional<Edited> ask(Shell shell) {
		List<String> parts = new ArrayList<>();
		if (!changes.kept().isEmpty()) {
			parts.add(NLS.bind(Messages.generate_edited, names(changes.kept())));
		}
		if (!changes.removed().isEmpty()) {
			parts.add(NLS.bind(Messages.generate_removed, names(changes.removed())));
		}
		parts.addAll(warnings);
		if (parts.isEmpty()) {
			return Optional.of(Edited.KEEP);
		}
		DecisionDialog.Answer cancel = new DecisionDialog.Answer(CANCEL, Messages.generate_cancel);
		DecisionDialog.Answer[] answers = changes.kept().isEmpty() ? new DecisionDialog.Answer[] { new DecisionDialog.Answer(WRITE, Messages.generate_ok), cancel }
				: new DecisionDialog.Answer[] { new DecisionDialog.Answer(KEEP, Messages.generate_keep), new DecisionDialog.Answer(REPLACE, Messages.generate_replace), cancel };
		return switch (DecisionDialog.ask(shell, MessageDialog.WARNING, Messages.generate_window, String.join("\n\n", parts), answers)) {
			case KEEP, WRITE -> Optional.of(Edited.KEEP);
			case REPLACE -> Optional.of(Edited.PUT_ASIDE);
			default -> Optional.empty();
		};
	}

	private static String names(List<String> paths) {
		return paths.stream().limit(MOST_NAMED).map(p -> "\u2022 " + p).collect(Collectors.joining("\n")) + (paths.size() > MOST_NAMED ? "\n" + NLS.bind(Messages.generate_more, paths.size() - MOST_NAMED) : "");
	}
}
