package org.clusterwright.remote.ui.logs;

import java.util.function.Consumer;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.IAction;
import org.eclipse.jface.action.IMenuManager;
import org.eclipse.jface.action.IToolBarManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IActionBars;
import org.eclipse.ui.actions.ActionFactory;
import org.eclipse.ui.plugin.AbstractUIPlugin;

/** The tools of the view, and what the workbench's own commands do in it. */
final class LogsToolBar {
	private final LogsPanel panel;
	private final LogWays ways;

	LogsToolBar(LogsPanel panel, LogWays ways) {
		this.panel = panel;
		this.ways = ways;
	}

	void fill(IActionBars bars) {
		LineCommands commands = panel.commands();
		IToolBarManager tools = bars.getToolBarManager();
		IAction live = action(Messages.tool_nodes, "log-live", ways::followNodes);
		IAction open = action(Messages.tool_open, "log-open", ways::openFiles);
		IAction next = action(Messages.tool_nextProblem, "log-next", () -> commands.nextProblem(1));
		IAction previous = action(Messages.tool_previousProblem, "log-previous", () -> commands.nextProblem(-1));
		IAction follow = toggle(Messages.tool_follow, "log-follow", () -> panel.list().setFollows(!panel.list().follows()));
		IAction wrap = toggle(Messages.tool_wrap, "log-wrap", () -> panel.setWraps(!panel.list().wraps()));
		follow.setChecked(true);
		wrap.setChecked(panel.list().wraps());
		panel.list().onFollow(() -> follow.setChecked(panel.list().follows()));
		panel.list().onWrap(() -> wrap.setChecked(panel.list().wraps()));
		tools.add(live);
		tools.add(open);
		tools.add(new Separator());
		tools.add(previous);
		tools.add(next);
		tools.add(new Separator());
		tools.add(wrap);
		tools.add(follow);
		IMenuManager menu = bars.getMenuManager();
		menu.add(live);
		menu.add(open);
		menu.add(action(Messages.tool_folder, null, ways::openFolder));
		menu.add(action(Messages.tool_paste, null, ways::paste));
		menu.add(new Separator());
		menu.add(action(Messages.page_switch, null, panel.pages()::toggle));
		menu.add(action(Messages.tool_export, null, commands::export));
		menu.add(action(Messages.menu_collect, null, commands::collect));
		menu.add(new Separator());
		menu.add(action(Messages.tool_stop, null, panel::stopFollowing));
		menu.add(action(Messages.tool_close, null, ways::closeAll));
		bars.setGlobalActionHandler(ActionFactory.COPY.getId(), action(Messages.menu_copy, null, () -> inField(Text::copy, StyledText::copy, () -> commands.copy(false))));
		bars.setGlobalActionHandler(ActionFactory.PASTE.getId(), action(Messages.tool_paste, null, () -> inField(Text::paste, story -> ways.paste(), ways::paste)));
		bars.setGlobalActionHandler(ActionFactory.SELECT_ALL.getId(), action(Messages.tool_all, null, () -> inField(Text::selectAll, StyledText::selectAll, panel.list()::selectAll)));
		bars.setGlobalActionHandler(ActionFactory.FIND.getId(), action(Messages.tool_find, null, panel::search));
		bars.setGlobalActionHandler(ActionFactory.NEXT.getId(), next);
		bars.setGlobalActionHandler(ActionFactory.PREVIOUS.getId(), previous);
	}

	/** These keys belong to a text field that has the focus. */
	private void inField(Consumer<Text> field, Consumer<StyledText> story, Runnable lines) {
		if (panel.getDisplay().getFocusControl() instanceof Text text) {
			field.accept(text);
		} else if (panel.getDisplay().getFocusControl() instanceof StyledText text) {
			story.accept(text);
		} else {
			lines.run();
		}
	}

	private static IAction action(String text, String icon, Runnable work) {
		return action(text, IAction.AS_PUSH_BUTTON, icon, work);
	}

	private static IAction toggle(String text, String icon, Runnable work) {
		return action(text, IAction.AS_CHECK_BOX, icon, work);
	}

	private static IAction action(String text, int style, String icon, Runnable work) {
		IAction action = new Action(text, style) {
			@Override
			public void run() {
				work.run();
			}
		};
		if (icon != null) {
			action.setImageDescriptor(AbstractUIPlugin.imageDescriptorFromPlugin("org.clusterwright.remote.ui", "icons/" + icon + ".svg"));
		}
		return action;
	}
}
