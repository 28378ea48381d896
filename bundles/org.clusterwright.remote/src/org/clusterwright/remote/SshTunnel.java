package org.clusterwright.remote;

import com.jcraft.jsch.Channel;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;

/** A local port that leads through an SSH connection, as with {@code ssh -L}. It also ends with that connection. */
public final class SshTunnel implements Closeable {
	/** The only address that a tunnel listens on. */
	public static final String ADDRESS = "127.0.0.1";

	private final Session session;
	private final int port;

	SshTunnel(Session session, SshHost host, String address, int remotePort) throws IOException {
		this.session = session;
		try {
			// A refusal would otherwise reach only the tunnel's client, as a connection that closes without a word.
			Channel trial = session.getStreamForwarder(address, remotePort);
			trial.setOutputStream(OutputStream.nullOutputStream());
			try {
				trial.connect((int) host.timeout().toMillis());
			} finally {
				trial.disconnect();
			}
			port = session.setPortForwardingL(ADDRESS, 0, address, remotePort);
		} catch (JSchException e) {
			throw new IOException(host.name() + " opens no tunnel to its port " + remotePort + " at " + address
					+ ". Check AllowTcpForwarding and PermitOpen in its sshd_config.", e);
		}
	}

	/** The local TCP port, which the system has chosen. */
	public int port() {
		return port;
	}

	/** Stops listening. */
	@Override
	public void close() {
		try {
			session.delPortForwardingL(ADDRESS, port);
		} catch (JSchException e) {
			// It has ended with its connection.
		}
	}
}
