package org.clusterwright.rcp;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.ui.imports.ImportHandler;
import org.eclipse.jface.action.GroupMarker;
import org.eclipse.jface.action.ICoolBarManager;
import org.eclipse.jface.action.IMenuManager;
import org.eclipse.jface.action.IStatusLineManager;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.jface.action.StatusLineManager;
import org.eclipse.jface.action.ToolBarContributionItem;
import org.eclipse.jface.action.ToolBarManager;
import org.eclipse.ui.IPerspectiveDescriptor;
import org.eclipse.ui.IWorkbenchActionConstants;
import org.eclipse.ui.IWorkbenchCommandConstants;
import org.eclipse.ui.IWorkbenchPreferenceConstants;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.actions.ActionFactory;
import org.eclipse.ui.actions.ContributionItemFactory;
import org.eclipse.ui.application.ActionBarAdvisor;
import org.eclipse.ui.application.IActionBarConfigurer;
import org.eclipse.ui.menus.CommandContributionItem;
import org.eclipse.ui.menus.CommandContributionItemParameter;

/** The workbench's own menus and tool bar. Ours come by plugin.xml; editors and views fill the groups that are left for them. */
final class Menus extends ActionBarAdvisor {
	private static final ActionFactory[] ACTIONS = { ActionFactory.CLOSE, ActionFactory.CLOSE_ALL, ActionFactory.SAVE, ActionFactory.SAVE_AS, ActionFactory.SAVE_ALL,
			ActionFactory.REVERT, ActionFactory.UNDO, ActionFactory.REDO, ActionFactory.CUT,
			ActionFactory.COPY, ActionFactory.PASTE, ActionFactory.DELETE, ActionFactory.SELECT_ALL, ActionFactory.FIND, ActionFactory.NEXT, ActionFactory.PREVIOUS,
			ActionFactory.BACKWARD_HISTORY, ActionFactory.FORWARD_HISTORY, ActionFactory.RESET_PERSPECTIVE, ActionFactory.INTRO, ActionFactory.HELP_CONTENTS, ActionFactory.ABOUT };

	private static final String NEW = "org.clusterwright.ui.createDesign";
	private static final String SEARCH = "org.clusterwright.ui.search";

	private IWorkbenchWindow window;

	Menus(IActionBarConfigurer configurer) {
		super(configurer);
	}

	@Override
	protected void makeActions(IWorkbenchWindow theWindow) {
		window = theWindow;
		for (ActionFactory action : ACTIONS) {
			register(action.create(window));
		}
	}

	@Override
	protected void fillMenuBar(IMenuManager bar) {
		bar.add(file());
		bar.add(edit());
		bar.add(navigate());
		bar.add(new GroupMarker(IWorkbenchActionConstants.MB_ADDITIONS));
		bar.add(window());
		bar.add(help());
	}

	private MenuManager file() {
		MenuManager menu = new MenuManager(Messages.menu_file, IWorkbenchActionConstants.M_FILE);
		menu.add(new GroupMarker(IWorkbenchActionConstants.FILE_START));
		menu.add(command(NEW, "N"));
		CommandContributionItemParameter example = new CommandContributionItemParameter(window, null, IWorkbenchCommandConstants.FILE_NEW, CommandContributionItem.STYLE_PUSH);
		example.parameters = Map.of(IWorkbenchCommandConstants.FILE_NEW_PARM_WIZARDID, "org.clusterwright.ui.newExample");
		example.mnemonic = "m";
		menu.add(new CommandContributionItem(example));
		menu.add(command("org.clusterwright.rcp.openFile", "O"));
		MenuManager recent = new MenuManager(Messages.menu_recent, "recent");
		recent.add(new RecentMenu(window));
		menu.add(recent);
		menu.add(new GroupMarker(IWorkbenchActionConstants.NEW_EXT));
		add(menu, ActionFactory.CLOSE);
		menu.add(new GroupMarker(IWorkbenchActionConstants.CLOSE_EXT));
		add(menu, ActionFactory.SAVE, ActionFactory.SAVE_AS, ActionFactory.SAVE_ALL, ActionFactory.REVERT);
		menu.add(new GroupMarker(IWorkbenchActionConstants.SAVE_EXT));
		menu.add(new Separator());
		menu.add(command(ImportHandler.COMMAND, "I"));
		menu.add(command("org.clusterwright.ui.exportBundles", "B"));
		menu.add(new GroupMarker(IWorkbenchActionConstants.MB_ADDITIONS));
		menu.add(new GroupMarker(IWorkbenchActionConstants.MRU));
		menu.add(new Separator());
		menu.add(command("org.eclipse.ui.file.exit"));
		menu.add(new GroupMarker(IWorkbenchActionConstants.FILE_END));
		return menu;
	}

	private MenuManager edit() {
		MenuManager menu = new MenuManager(Messages.menu_edit, IWorkbenchActionConstants.M_EDIT);
		menu.add(new GroupMarker(IWorkbenchActionConstants.EDIT_START));
		for (ActionFactory history : List.of(ActionFactory.UNDO, ActionFactory.REDO)) {
			HistoryItem item = new HistoryItem(getAction(history.getId()), window);
			menu.add(item);
			menu.addMenuListener(shown -> item.refresh());
		}
		menu.add(new GroupMarker(IWorkbenchActionConstants.UNDO_EXT));
		addForFocus(menu, ActionFactory.CUT, ActionFactory.COPY, ActionFactory.PASTE);
		menu.add(new GroupMarker(IWorkbenchActionConstants.CUT_EXT));
		addForFocus(menu, ActionFactory.DELETE, ActionFactory.SELECT_ALL);
		addForFocus(menu, ActionFactory.FIND);
		menu.add(command(SEARCH, "S"));
		menu.add(new GroupMarker(IWorkbenchActionConstants.FIND_EXT));
		menu.add(new Separator(IWorkbenchActionConstants.ADD_EXT));
		menu.add(command(IWorkbenchCommandConstants.EDIT_CONTENT_ASSIST));
		menu.add(command("org.eclipse.jdt.ui.edit.text.java.correction.assist.proposals"));
		menu.add(new GroupMarker(IWorkbenchActionConstants.EDIT_END));
		menu.add(new Separator(IWorkbenchActionConstants.MB_ADDITIONS));
		return menu;
	}

	private MenuManager navigate() {
		MenuManager menu = new MenuManager(Messages.menu_navigate, IWorkbenchActionConstants.M_NAVIGATE);
		menu.add(new GroupMarker(IWorkbenchActionConstants.NAV_START));
		menu.add(new GroupMarker(IWorkbenchActionConstants.OPEN_EXT));
		menu.add(new GroupMarker(IWorkbenchActionConstants.SHOW_EXT));
		add(menu, ActionFactory.NEXT, ActionFactory.PREVIOUS);
		menu.add(new Separator(IWorkbenchActionConstants.MB_ADDITIONS));
		menu.add(new GroupMarker(IWorkbenchActionConstants.NAV_END));
		add(menu, ActionFactory.BACKWARD_HISTORY, ActionFactory.FORWARD_HISTORY);
		return menu;
	}

	private MenuManager window() {
		MenuManager menu = new MenuManager(Messages.menu_window, IWorkbenchActionConstants.M_WINDOW);
		for (String id : PlatformUI.getPreferenceStore().getString(IWorkbenchPreferenceConstants.PERSPECTIVE_BAR_EXTRAS).split(",")) {
			Optional.ofNullable(window.getWorkbench().getPerspectiveRegistry().findPerspectiveWithId(id)).map(this::show).ifPresent(menu::add);
		}
		menu.add(new Separator());
		MenuManager views = new MenuManager(Messages.menu_showView, "showView");
		views.add(ContributionItemFactory.VIEWS_SHORTLIST.create(window));
		menu.add(views);
		menu.add(command("org.clusterwright.rcp.sideBySide", "S"));
		menu.add(command(IWorkbenchCommandConstants.WINDOW_MAXIMIZE_ACTIVE_VIEW_OR_EDITOR, "M"));
		add(menu, ActionFactory.RESET_PERSPECTIVE);
		menu.add(new Separator(IWorkbenchActionConstants.MB_ADDITIONS));
		menu.add(new Separator());
		menu.add(command(IWorkbenchCommandConstants.WINDOW_PREFERENCES, "P"));
		return menu;
	}

	private CommandContributionItem show(IPerspectiveDescriptor perspective) {
		CommandContributionItemParameter item = new CommandContributionItemParameter(window, null, IWorkbenchCommandConstants.PERSPECTIVES_SHOW_PERSPECTIVE, CommandContributionItem.STYLE_PUSH);
		item.parameters = Map.of(IWorkbenchCommandConstants.PERSPECTIVES_SHOW_PERSPECTIVE_PARM_ID, perspective.getId());
		item.label = perspective.getLabel();
		item.icon = perspective.getImageDescriptor();
		return new CommandContributionItem(item);
	}

	private MenuManager help() {
		MenuManager menu = new MenuManager(Messages.menu_help, IWorkbenchActionConstants.M_HELP);
		add(menu, ActionFactory.INTRO, ActionFactory.HELP_CONTENTS);
		menu.add(command("org.clusterwright.ui.startTour", "o"));
		menu.add(new GroupMarker(IWorkbenchActionConstants.HELP_START));
		menu.add(new GroupMarker(IWorkbenchActionConstants.MB_ADDITIONS));
		menu.add(new GroupMarker(IWorkbenchActionConstants.HELP_END));
		add(menu, ActionFactory.ABOUT);
		return menu;
	}

	private void add(IMenuManager menu, ActionFactory... actions) {
		menu.add(new Separator());
		for (ActionFactory action : actions) {
			menu.add(getAction(action.getId()));
		}
	}

	/** An action reaches only the active editor or view. Its command reaches the field that has the focus, as its key does. */
	private void addForFocus(IMenuManager menu, ActionFactory... actions) {
		menu.add(new Separator());
		for (ActionFactory action : actions) {
			CommandContributionItemParameter item = new CommandContributionItemParameter(window, action.getId(), action.getCommandId(), CommandContributionItem.STYLE_PUSH);
			item.label = getAction(action.getId()).getText();
			menu.add(new CommandContributionItem(item));
		}
	}

	private CommandContributionItem command(String id) {
		return command(id, null);
	}

	private CommandContributionItem command(String id, String mnemonic) {
		CommandContributionItemParameter item = new CommandContributionItemParameter(window, null, id, CommandContributionItem.STYLE_PUSH);
		item.mnemonic = mnemonic;
		return new CommandContributionItem(item);
	}

	@Override
	protected void fillStatusLine(IStatusLineManager line) {
		line.appendToGroup(StatusLineManager.BEGIN_GROUP, new ProblemCount(window));
	}

	@Override
	protected void fillCoolBar(ICoolBarManager bar) {
		ToolBarManager file = new ToolBarManager();
		file.add(command(NEW));
		file.add(getAction(ActionFactory.SAVE.getId()));
		file.add(getAction(ActionFactory.SAVE_ALL.getId()));
		bar.add(new ToolBarContributionItem(file, IWorkbenchActionConstants.TOOLBAR_FILE));
		bar.add(new GroupMarker(IWorkbenchActionConstants.MB_ADDITIONS));
		ToolBarManager navigate = new ToolBarManager();
		navigate.add(command(SEARCH));
		navigate.add(getAction(ActionFactory.BACKWARD_HISTORY.getId()));
		navigate.add(getAction(ActionFactory.FORWARD_HISTORY.getId()));
		bar.add(new ToolBarContributionItem(navigate, IWorkbenchActionConstants.TOOLBAR_NAVIGATE));
	}
}
