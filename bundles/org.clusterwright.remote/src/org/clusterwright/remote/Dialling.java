package org.clusterwright.remote;

import com.jcraft.jsch.SocketFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Makes the socket of a connection, so that it can be closed while a dead host keeps it waiting. */
final class Dialling implements SocketFactory {
	private final Socket socket = new Socket();
	private final Duration timeout;
	private final UnaryOperator<InputStream> heard;

	/** @param heard gets what the host sends */
	Dialling(Duration timeout, UnaryOperator<InputStream> heard) {
		this.timeout = timeout;
		this.heard = heard;
	}

	@Override
	public Socket createSocket(String host, int port) throws IOException {
		socket.connect(new InetSocketAddress(host, port), (int) timeout.toMillis());
		socket.setTcpNoDelay(true);
		return socket;
	}

	@Override
	public InputStream getInputStream(Socket made) throws IOException {
		return heard.apply(BatchedInput.of(made.getInputStream()));
	}

	@Override
	public OutputStream getOutputStream(Socket made) throws IOException {
		return made.getOutputStream();
	}

	void cancel() {
		try {
			socket.close();
		} catch (IOException e) {
			// It is closed then, too.
		}
	}
}
