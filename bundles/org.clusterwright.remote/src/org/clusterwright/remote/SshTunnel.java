package org.clusterwright.remote;

import com.jcraft.jsch.Channel;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

import org.clusterwright.remote.local.LocalMachine;

/**
 * A local port that leads through an SSH connection, as with {@code ssh -L}, but only for the user's own programs. It
 * also ends with that connection.
 */
public final class SshTunnel implements Closeable {
	/** The only address that a tunnel listens on. */
	public static final String ADDRESS = "127.0.0.1";

	/** What lies behind a tunnel may have no password, since it trusts whoever can log in to its host. */
	private static final class OwnPort extends ServerSocket {
		OwnPort(int port, int backlog, InetAddress address) throws IOException {
			super(port, backlog, address);
		}

		@Override
		public Socket accept() throws IOException {
			while (true) {
				Socket client = super.accept();
				if (isOwn(client)) {
					return client;
				}
				client.close();
			}
		}

		private static boolean isOwn(Socket client) {
			try {
				return LocalMachine.current().isOwnClient(client);
			} catch (IOException e) {
				// Whoever cannot be told from another user stays outside.
				return false;
			}
		}
	}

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
			port = session.setPortForwardingL(ADDRESS, 0, address, remotePort, OwnPort::new);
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
