package org.clusterwright.status.console;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshTunnel;
import org.clusterwright.remote.local.LocalMachine;

/**
 * A guest's screen, and the local program that shows it.
 *
 * @param protocol {@code vnc} or {@code spice}
 * @param address  as the guest's node reaches it
 */
public record GuestScreen(RunningGuest guest, String protocol, String address, int port, Path viewer) {
	private static final String REMOTE_VIEWER = "remote-viewer";

	/** The first screen for which the environment's PATH has a viewer. */
	public static GuestScreen of(RunningGuest guest, Map<String, String> environment) throws ConsoleRefusal {
		for (Element graphics : guest.screens()) {
			String protocol = graphics.attribute("type").orElseThrow();
			Optional<Path> viewer = installed(REMOTE_VIEWER, environment)
					.or(() -> protocol.equals("vnc") ? installed("vncviewer", environment) : Optional.empty());
			if (viewer.isPresent()) {
				return new GuestScreen(guest, protocol, address(graphics),
						Integer.parseInt(graphics.attribute("port").orElseThrow()), viewer.get());
			}
		}
		throw new ConsoleRefusal("This computer has no viewer for the screen of " + guest.name()
				+ ". Install the package virt-viewer, which has remote-viewer.");
	}

	private static Optional<Path> installed(String program, Map<String, String> environment) {
		return LocalMachine.current().program(program, environment);
	}

	private static String address(Element graphics) {
		String listen = graphics.attribute("listen").orElse("0.0.0.0");
		return listen.equals("0.0.0.0") ? "127.0.0.1" : listen.equals("::") ? "::1" : listen;
	}

	/** Returns when the viewer has ended, and the tunnel with it. {@code connection} is to the guest's node. */
	public void show(SshConnection connection) throws IOException {
		try (SshTunnel tunnel = connection.tunnel(address, port)) {
			Process process = new ProcessBuilder(command(tunnel.port())).redirectErrorStream(true).start();
			process.getOutputStream().close();
			try (BufferedReader output = process.inputReader()) {
				String last = output.lines().filter(line -> !line.isBlank()).reduce("", (_, later) -> later);
				int exit = process.onExit().join().exitValue();
				if (exit != 0) {
					throw new IOException(viewer.getFileName() + " failed with exit code " + exit
							+ (last.isEmpty() ? "" : ": " + last.strip()));
				}
			}
		}
	}

	private List<String> command(int localPort) {
		// For vncviewer, one colon would give the number of a display.
		return viewer.getFileName().toString().startsWith(REMOTE_VIEWER)
				? List.of(viewer.toString(), "--title=" + guest.name() + " on " + guest.node(),
						protocol + "://" + SshTunnel.ADDRESS + ":" + localPort)
				: List.of(viewer.toString(), SshTunnel.ADDRESS + "::" + localPort);
	}
}
