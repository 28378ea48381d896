package org.clusterwright.remote.ui.changes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Lock;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.DecisionDialog;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.dialogs.ListSelectionDialog;

/** The ways past a lock and past parts that are down, for plans and jobs alike. */
public final class Obstacles {
	private Obstacles() {
	}

	static String holder(Lock lock) {
		return VisibleText.of(NLS.bind(Messages.lockHeld, new Object[] {lock.holder(),
			Widgets.localTime(lock.since()), Widgets.localTime(lock.lastActive()), lock.id()}));
	}

	public static boolean confirmsBreaking(Shell shell, Place place, String cluster, Lock lock) {
		return DecisionDialog.confirms(shell, NLS.bind(Messages.lockTitle, Places.name(place), cluster),
				holder(lock).replace("&", "&&") + "\n\n" + Messages.lockAsk, Messages.lockBreak);
	}

	/** Which of the parts to go without. Empty if the user cancels. */
	public static Optional<List<String>> askWithout(Shell shell, List<String> parts, List<String> checked) {
		ListSelectionDialog dialog = ListSelectionDialog.of(parts).title(Messages.withoutName)
				.message(Messages.withoutAsk).preselect(checked.toArray()).create(shell);
		dialog.setHelpAvailable(false);
		return dialog.open() == Window.OK ? Optional.of(Stream.of(dialog.getResult()).map(String::valueOf).toList())
				: Optional.empty();
	}
}
