package org.clusterwright.cli;

import java.io.IOException;
import java.util.List;
import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.status.console.ConsoleRefusal;
import org.clusterwright.status.console.GuestScreen;
import org.clusterwright.status.console.GuestSearch;
import org.clusterwright.status.console.RunningGuest;

/** The serial console or the screen of a guest. */
final class Console extends Verb {
	Console() {
		super("console", "open a guest's serial console or screen, on the node that runs it");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE|ssh://HOST GUEST [--screen] [--dry-run] [--json]")
				.operand(Choices.FILE)
				.text("Asks libvirt on every node where the guest runs, and opens its serial console. Ctrl+] leaves "
						+ "it. GUEST is its name in the design, the ID of its resource, or its name in libvirt.")
				.flag("--screen", "show its VNC or SPICE screen in remote-viewer or vncviewer, through an SSH tunnel")
				.flag("--dry-run", "say where it runs and what would be opened")
				.flag("--json", "with --dry-run: the same as one JSON object")
				.text(NodeLogin.ADDRESS_HELP)
				.with(NodeLogin::addOptions);
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().size() != 2 || arguments.operands().get(1).isBlank()) {
			throw new UsageException("specify a design or ssh://HOST, and a guest");
		}
		if (arguments.has("--json") && !arguments.has("--dry-run")) {
			throw new UsageException("--json needs --dry-run");
		}
		LocalTerminal terminal = new LocalTerminal(streams);
		if (!arguments.has("--screen") && !arguments.has("--dry-run") && !terminal.isInteractive()) {
			throw new UsageException("a serial console needs a terminal; run this in one, or add --dry-run");
		}
		try (RunningNodes running = RunningNodes.of(arguments.operands().get(0), arguments, call::language, streams,
				NodeLogin.answers(terminal, arguments), ConnectedCluster.Listener.NOBODY)) {
			GuestSearch.Connections connections = node ->
					(running.hasDesign() ? running.nodes().get(node).link() : running.answering(node)).connection();
			RunningGuest guest = new GuestSearch(running.design().cluster(), arguments.operands().get(1))
					.find(List.copyOf(running.nodes().keySet()), connections);
			return open(guest, connections.to(guest.node()), arguments, terminal, streams);
		} catch (ConsoleRefusal e) {
			streams.complain(e.getMessage());
			if (arguments.has("--json")) {
				new FindingReport().printJson(streams, List.of());
			}
			return FINDINGS;
		}
	}

	private static int open(RunningGuest guest, SshConnection connection, Arguments arguments, LocalTerminal terminal,
			Streams streams) throws IOException {
		if (!arguments.has("--screen")) {
			String command = guest.consoleCommand();
			print(guest, command, json -> json.name("command").value(command), arguments, streams);
			return arguments.has("--dry-run") || Ssh.run(command, true, connection, terminal, streams) == 0 ? OK
					: FAILED;
		}
		GuestScreen screen = GuestScreen.of(guest, streams.environment());
		print(guest, screen.protocol() + " at " + screen.address() + " port " + screen.port()
				+ ", through a tunnel to " + screen.viewer(),
				json -> json.name("protocol").value(screen.protocol()).name("address").value(screen.address())
						.name("port").value(screen.port()).name("viewer").value(screen.viewer().toString()),
				arguments, streams);
		if (!arguments.has("--dry-run")) {
			screen.show(connection);
		}
		return OK;
	}

	private static void print(RunningGuest guest, String text, FindingReport.JsonPart fields, Arguments arguments,
			Streams streams) {
		if (arguments.has("--json")) {
			new FindingReport().printJson(streams, json -> fields.write(json.name("guest").value(guest.name())
					.name("node").value(guest.node()).name("domain").value(guest.domain())
					.name("state").value(guest.state())));
		} else {
			String place = guest.name() + " is " + guest.state() + " on " + guest.node();
			streams.out().line(VisibleText.of(place + ": " + text));
			streams.out().flush();
		}
	}
}
