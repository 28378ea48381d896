package org.clusterwright.remote.ui.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.core.imports.machines.Machine;
import org.clusterwright.core.imports.machines.MachineReader;
import org.clusterwright.remote.SharedAnswers;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.wizards.MachineLogin;
import org.eclipse.swt.widgets.Shell;

/** Reads new machines for the wizard, with the usual questions about host keys and passwords. */
public final class SshMachines implements MachineLogin {
	@Override
	public List<Machine> read(List<String> urls, boolean legacy, Shell parent, Consumer<Machine> done)
			throws IOException {
		List<SshHost> hosts = new ArrayList<>();
		for (String url : urls) {
			SshHost host = SshSource.host(url, SshConfig.ofUser());
			hosts.add(legacy ? host.withEl6() : host);
		}
		try {
			return MachineReader.read(hosts, new SharedAnswers(new UserQuestions(Place.SITE, () -> parent)), done);
		} catch (IOException e) {
			throw new IOException(IoMessages.of(e).replace("(--el6)", Messages.import_legacy), e);
		}
	}
}
