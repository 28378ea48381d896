package org.clusterwright.ui.wizards;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.clusterwright.core.imports.machines.Machine;
import org.eclipse.swt.widgets.Shell;

/**
 * Reads new machines. Contributed through the extension point {@code org.clusterwright.ui.machineLogin} by the bundle
 * that has the SSH dialogs.
 */
public interface MachineLogin {
	/**
	 * Called in the background; interrupting the thread cancels.
	 *
	 * @param legacy whether to allow the algorithms of EL6's sshd
	 * @param parent for questions about host keys and passwords
	 * @param done is told of each machine that has answered
	 * @throws IOException with a message for the user
	 */
	List<Machine> read(List<String> urls, boolean legacy, Shell parent, Consumer<Machine> done) throws IOException;
}
