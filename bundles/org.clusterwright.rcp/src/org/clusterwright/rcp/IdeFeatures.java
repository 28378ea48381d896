package org.clusterwright.rcp;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.Command;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.expressions.EvaluationResult;
import org.eclipse.core.expressions.Expression;
import org.eclipse.core.expressions.ExpressionInfo;
import org.eclipse.core.expressions.IEvaluationContext;
import org.eclipse.jface.action.IMenuManager;
import org.eclipse.ui.ISources;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.handlers.IHandlerService;

/**
 * Removes what the platform's bundles offer to programmers: projects, builds, working sets, version control. Views, wizards and preference pages
 * are hidden by an activity in plugin.xml; commands and action sets do not obey it.
 */
final class IdeFeatures {
	private static final List<String> ACTION_SETS = List.of("org.eclipse.ui.actionSet.openFiles", "org.eclipse.search.searchActionSet",
			"org.eclipse.ui.edit.text.actionSet.annotationNavigation", "org.eclipse.ui.edit.text.actionSet.navigation",
			"org.eclipse.ui.edit.text.actionSet.convertLineDelimitersTo");
	private static final List<String> MENUS = List.of("org.eclipse.search.menu", "file/converLineDelimitersTo");
	private static final Pattern COMMANDS = Pattern.compile("""
			AnsiConsole.* | org.eclipse.(
				(team | ltk | debug | quickdiff | e4.ui.importer | compare.compareWithOther | search.ui.(open | perform)).*
			  | ui.(project | navigator | editors.revisions | editors.quickdiff | edit.text.delimiter | views.properties).*
			  | ui.navigate.(.*WorkingSets? | .*Resource.* | showIn.*)
			  | ui.file.(import | export | properties | openWorkspace | newQuickMenu)
			  | ui.edit.(addTask | addBookmark | move | text.openLocalFile | text.toMultiSelection)
			  | ui.ide.(copyBuildIdCommand | OpenMarkersView | showInSystemExplorer)
			  | ui.window.(spy | splitEditor | (customize | save | close)Perspective | closeAllPerspectives)
			  | ui.(activeContextInfo | help.tipsAndTricksAction))
			""", Pattern.COMMENTS);

	private IdeFeatures() {
	}

	static void hideActionSets(IWorkbenchPage page, IMenuManager menuBar) {
		ACTION_SETS.forEach(page::hideActionSet);
		// Ctrl+3 looks into hidden menus too.
		MENUS.stream().map(menuBar::findMenuUsingPath).filter(Objects::nonNull).forEach(IMenuManager::removeAll);
	}

	/** Ctrl+3 lists every command that is enabled. Undefining them instead would break the platform's menus that name them. */
	static void disableCommands(IWorkbenchWindow window) {
		for (Command command : window.getService(ICommandService.class).getDefinedCommands()) {
			if (COMMANDS.matcher(command.getId()).matches()) {
				window.getService(IHandlerService.class).activateHandler(command.getId(), new Disabled(), new Always());
			}
		}
	}

	private static final class Disabled extends AbstractHandler {
		Disabled() {
			setBaseEnabled(false);
		}

		@Override
		public Object execute(ExecutionEvent event) {
			return null;
		}
	}

	/** Of several handlers, the one whose condition names the most specific variable wins. */
	private static final class Always extends Expression {
		@Override
		public EvaluationResult evaluate(IEvaluationContext context) {
			return EvaluationResult.TRUE;
		}

		@Override
		public void collectExpressionInfo(ExpressionInfo info) {
			info.addVariableNameAccess(ISources.ACTIVE_MENU_NAME);
		}
	}
}
