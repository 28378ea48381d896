package org.clusterwright.remote.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The owners of this machine's TCP sockets, by the tables of proc_net(5). */
final class LinuxSockets {
	private static final Path IPV4 = Path.of("/proc/net/tcp");
	private static final Path IPV6 = Path.of("/proc/net/tcp6");
	private static final int LOCAL = 1;
	private static final int REMOTE = 2;
	private static final int UID = 7;
	private static final int INODE = 9;

	private LinuxSockets() {
	}

	/** Whether both ends of a connection within this machine belong to one account. */
	static boolean haveOneOwner(Socket socket) throws IOException {
		List<String> rows = new ArrayList<>(Files.readAllLines(IPV4));
		if (Files.exists(IPV6)) {
			rows.addAll(Files.readAllLines(IPV6));
		}
		Optional<String> own = owner(rows, socket.getLocalSocketAddress(), socket.getRemoteSocketAddress());
		return own.isPresent()
				&& own.equals(owner(rows, socket.getRemoteSocketAddress(), socket.getLocalSocketAddress()));
	}

	private static Optional<String> owner(List<String> rows, SocketAddress local, SocketAddress remote)
			throws IOException {
		for (String row : rows) {
			String[] fields = row.strip().split(" +");
			// A socket that its program has closed has no inode, and may be listed as root's.
			if (fields[0].endsWith(":") && !fields[INODE].equals("0") && address(fields[LOCAL]).equals(local)
					&& address(fields[REMOTE]).equals(remote)) {
				return Optional.of(fields[UID]);
			}
		}
		return Optional.empty();
	}

	/** The kernel prints an address as words of 32 bits in the processor's byte order. */
	private static SocketAddress address(String field) throws IOException {
		int colon = field.indexOf(':');
		ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
		for (int at = 0; at < colon; at += 8) {
			bytes.putInt(Integer.parseUnsignedInt(field, at, at + 8, 16));
		}
		return new InetSocketAddress(InetAddress.getByAddress(bytes.array()),
				Integer.parseInt(field.substring(colon + 1), 16));
	}
}
