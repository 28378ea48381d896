package org.clusterwright.remote.ui.cluster;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.imports.RemoteReader;
import org.eclipse.swt.widgets.Shell;

/** Reads a running node for the import wizard, with the usual questions about host keys and passwords. */
public final class SshReader implements RemoteReader {

	@Override
	public List<FoundFile> read(String url, boolean legacy, Shell parent) throws IOException {
		SshHost host = SshSource.host(url, SshConfig.ofUser());
		SshConnection connection = new SshConnection(legacy ? host.withEl6() : host, new UserQuestions(Place.SITE, () -> parent));
		// A socket ignores interrupts, so this thread waits and closes the connection when it is interrupted.
		FutureTask<List<FoundFile>> files = new FutureTask<>(() -> {
			connection.connect();
			return SshSource.read(url, connection);
		});
		try (connection) {
			Thread.ofPlatform().daemon().name(url).start(files);
			return files.get();
		} catch (ExecutionException e) {
			if (e.getCause() instanceof IOException failure) {
				throw new IOException(IoMessages.of(failure).replace("(--el6)", Messages.import_legacy), failure);
			}
			throw new IllegalStateException(e.getCause());
		} catch (InterruptedException e) {
			files.cancel(true);
			Thread.currentThread().interrupt();
			throw new InterruptedIOException();
		}
	}
}
