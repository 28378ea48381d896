package org.clusterwright.remote.local;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

import com.sun.jna.Memory;
import com.sun.jna.platform.win32.IPHlpAPI;
import com.sun.jna.platform.win32.IPHlpAPI.MIB_TCPROW_OWNER_PID;
import com.sun.jna.platform.win32.IPHlpAPI.MIB_TCPTABLE_OWNER_PID;
import com.sun.jna.platform.win32.WinError;
import com.sun.jna.ptr.IntByReference;

/** The owners of this machine's TCP sockets over IPv4, by GetExtendedTcpTable. */
final class WindowsSockets {
	private static final int FIRST_SIZE = 65536;

	private WindowsSockets() {
	}

	static boolean isOwnClient(Socket accepted) throws IOException {
		int address = ByteBuffer.wrap(accepted.getInetAddress().getAddress()).order(ByteOrder.nativeOrder()).getInt();
		int server = ByteBuffer.wrap(accepted.getLocalAddress().getAddress()).order(ByteOrder.nativeOrder()).getInt();
		for (MIB_TCPROW_OWNER_PID row : connections()) {
			if (row.dwLocalAddr == address && port(row.dwLocalPort) == accepted.getPort()
					&& row.dwRemoteAddr == server && port(row.dwRemotePort) == accepted.getLocalPort()) {
				Optional<String> user = ProcessHandle.of(Integer.toUnsignedLong(row.dwOwningPid))
						.flatMap(process -> process.info().user());
				return user.isPresent() && user.equals(ProcessHandle.current().info().user());
			}
		}
		return false;
	}

	/** The table has ports in the network's byte order. */
	private static int port(int field) {
		return Short.toUnsignedInt(Short.reverseBytes((short) field));
	}

	private static MIB_TCPROW_OWNER_PID[] connections() throws IOException {
		IntByReference size = new IntByReference(FIRST_SIZE);
		while (true) {
			try (Memory table = new Memory(size.getValue())) {
				int error = IPHlpAPI.INSTANCE.GetExtendedTcpTable(table, size, false, IPHlpAPI.AF_INET,
						IPHlpAPI.TCP_TABLE_CLASS.TCP_TABLE_OWNER_PID_ALL, 0);
				if (error == WinError.NO_ERROR) {
					return new MIB_TCPTABLE_OWNER_PID(table).table;
				}
				if (error != WinError.ERROR_INSUFFICIENT_BUFFER) {
					throw new IOException("GetExtendedTcpTable has failed with error " + error);
				}
			}
		}
	}
}
