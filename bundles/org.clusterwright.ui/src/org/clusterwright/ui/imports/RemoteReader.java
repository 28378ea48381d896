package org.clusterwright.ui.imports;

import java.io.IOException;
import java.util.List;
import org.clusterwright.formats.imports.FoundFile;
import org.eclipse.swt.widgets.Shell;

/** Reads a running node. Contributed through the extension point {@code org.clusterwright.ui.remoteReader} by the bundle that has the SSH dialogs. */
public interface RemoteReader {

	/**
	 * Called in the background; interrupting the thread cancels.
	 *
	 * @param legacy whether to allow the algorithms of EL6's sshd
	 * @param parent for questions about host keys and passwords
	 * @throws IOException with a message for the user
	 */
	List<FoundFile> read(String url, boolean legacy, Shell parent) throws IOException;
}
