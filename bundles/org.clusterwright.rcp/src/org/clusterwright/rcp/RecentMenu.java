package org.clusterwright.rcp;

import java.util.List;
import java.util.stream.IntStream;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.RecentDesigns;
import org.eclipse.core.resources.IFile;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.actions.CompoundContributionItem;

/** File &gt; Open Recent. */
final class RecentMenu extends CompoundContributionItem {
	private static final int MOST = 9;

	private final IWorkbenchWindow window;

	RecentMenu(IWorkbenchWindow window) {
		this.window = window;
	}

	@Override
	protected IContributionItem[] getContributionItems() {
		List<IFile> designs = RecentDesigns.all();
		return IntStream.range(0, Math.min(MOST, designs.size())).mapToObj(i -> item(i + 1, designs.get(i))).toArray(IContributionItem[]::new);
	}

	private IContributionItem item(int number, IFile design) {
		String label = (design.getName() + "  (" + RecentDesigns.folder(design) + ")").replace("&", "&&");
		// Without the tab, an @ in the path would start a key binding.
		return new ActionContributionItem(new Action("&" + number + " " + label + "\t") {
			@Override
			public void run() {
				DesignFiles.edit(design, window.getActivePage());
			}
		});
	}
}
