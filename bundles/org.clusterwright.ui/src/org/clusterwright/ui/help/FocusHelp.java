package org.clusterwright.ui.help;

import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.help.CaretHelp;
import org.clusterwright.core.help.FieldHelp;
import org.clusterwright.core.help.HelpChapters;
import org.clusterwright.core.help.HelpPage;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.SelectedRegion;
import org.clusterwright.ui.editor.forms.Field;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.PlatformUI;

/** What F1 shows for the id of the widget that has the focus: a page made for this moment, or the address of one. */
final class FocusHelp {
	static final String CODE = "org.clusterwright.ui.code_";
	private static final String OURS = "org.clusterwright.ui.";
	private static final String OPERATE = "org.clusterwright.remote.ui.";
	private static final String MISSING = "org.eclipse.ui.missing";

	private FocusHelp() {
	}

	/** Whether there is help on the id; F1 where nothing else has any counts. */
	static boolean knows(String id) {
		return id.startsWith(CODE) ? Code.of(id.substring(CODE.length())).isPresent() : id.startsWith(OURS) || id.startsWith(OPERATE) || id.equals(MISSING);
	}

	/** The word at the caret, or a field of a form. */
	static Optional<HelpPage> page(String id) {
		return id.equals(DesignContexts.SOURCE) ? atCaret() : id.startsWith(OURS) ? FieldHelp.of(stack(), id.substring(OURS.length()), ownHelp()) : Optional.empty();
	}

	/** What a form's field says of itself and of the value that it shows. */
	private static String ownHelp() {
		Control focus = Display.getCurrent().getFocusControl();
		return focus != null && focus.getData(Field.HELP) instanceof Supplier<?> help ? String.valueOf(help.get()) : "";
	}

	static String address(String id) {
		if (id.startsWith(CODE)) {
			return Code.of(id.substring(CODE.length())).map(HelpChapters::address).orElse(HelpChapters.FINDINGS);
		}
		return switch (id) {
			case DesignContexts.SOURCE -> "language";
			case OURS + "generated" -> "files";
			case OURS + "import_sources" -> "import#Sources";
			case OURS + "import_files" -> "import#Files";
			case OURS + "import_review" -> "import#Review";
			case OURS + "import_save" -> "import#Saving";
			case OURS + "import_differences" -> "import#Differences";
			case "org.eclipse.ui.problem_view_context" -> HelpChapters.FINDINGS;
			case OPERATE + "terminals" -> "running#Terminals";
			case OURS + "whatIf" -> "what-if";
			case OPERATE + "logs" -> "running#Logs";
			case OPERATE + "runbook" -> "running#Runbook";
			case OPERATE + "status" -> "running#Status";
			default -> id.startsWith(OPERATE) ? "running" : HelpChapters.FIRST;
		};
	}

	/** Of the design that is edited; a wizard makes one for the usual stack. */
	private static Stack stack() {
		return design().flatMap(EditedDesign::session).flatMap(ClusterSession::lastReadable).flatMap(ClusterSnapshot::effective).map(EffectiveCluster::stack).orElseGet(Stacks::usual);
	}

	private static Optional<EditedDesign> design() {
		var window = PlatformUI.getWorkbench().getActiveWorkbenchWindow();
		return window == null || window.getActivePage() == null ? Optional.empty() : EditedDesign.of(window.getActivePage().getActiveEditor());
	}

	private static Optional<HelpPage> atCaret() {
		Optional<EditedDesign> design = design();
		int caret = design.flatMap(EditedDesign::selectedRegion).map(SelectedRegion::caret).orElse(0);
		return design.flatMap(EditedDesign::session).flatMap(ClusterSession::current).flatMap(s -> CaretHelp.at(s.design(), Math.min(caret, s.design().text().length())));
	}
}
