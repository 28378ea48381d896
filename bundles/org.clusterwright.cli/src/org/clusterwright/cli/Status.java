package org.clusterwright.cli;

import java.io.IOException;

import org.clusterwright.model.findings.Severity;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.FailoverOutlook.Reply;
import org.clusterwright.status.live.Place;

/** Says how the running cluster of a design is. */
final class Status extends Verb {
	Status() {
		super("status", "tell whether the services would fail over, and what is wrong; needs no design");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE|ssh://HOST... [--watch] [--json]")
				.operands(Choices.FILE)
				.text("Queries all nodes of a design over SSH: membership and quorum, services and guests, DRBD, "
						+ "bonds. The answers are compared with each other and with the design. The report says what "
						+ "is wrong: each cause once, with its effects and what to do. Nothing is installed or "
						+ "changed on the nodes.")
				.text("It begins with the services that are down, or that answer no client at their floating address. "
						+ "Then it says whether services would fail over if a node died now: yes, no or unknown. For "
						+ "that, each node is asked whether it could start the resources that it may get. That "
						+ "changes nothing there. It also summarizes what \"drift\" would find. It needs root or "
						+ "sudo, and reports whatever it may not read as unknown.")
				.text("With ssh://[user@]host[:port] in place of a design, it finds the other nodes from that one, "
						+ "and has no design to compare with. On a terminal, it first lists what runs where. If you "
						+ "name several clusters, each gets one line, the worst first, and drift is not checked.")
				.flag("--watch", "keep running and print the status whenever it changes, until Ctrl+C")
				.flag("--json", "one JSON object: that answer, nodes, services and judgements, each with its "
						+ "severity, summary, meaning and what to do")
				.text("The exit code is 1 if there is an error or the answer is no, and otherwise 2 if the answer is "
						+ "unknown or something could not be read. That a cluster of one node cannot fail over does "
						+ "not count.")
				.with(NodeLogin::addOptions);
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().isEmpty() || arguments.has("--watch") && arguments.operands().size() > 1) {
			throw new UsageException("specify one design, or ssh://HOST");
		}
		if (arguments.has("--watch") && arguments.has("--json")) {
			throw new UsageException("--json cannot be combined with --watch");
		}
		LocalTerminal terminal = new LocalTerminal(streams);
		if (arguments.operands().size() > 1) {
			return new StatusOverview(arguments, call.language(), streams, terminal).run();
		}
		String operand = arguments.operands().getFirst();
		FirstTable table = new FirstTable(streams.out(), terminal);
		// A script finds the verdict in the first line.
		if (!Boolean.getBoolean("clusterwright.screen") || arguments.has("--json")) {
			table.cancel();
		}
		try (StatusReading reading = StatusReading.of(operand, arguments, call::language, streams, terminal, table::ask);
				DriftCheck drift = new DriftCheck(reading.running.design().language(), reading.running.design().text(),
						arguments.has("--practice") ? Place.PRACTICE : Place.SITE, reading.running.nodes())) {
			RunningNodes running = reading.running;
			if (running.hasDesign()) {
				drift.start();
			}
			ClusterStatus first = reading.first();
			table.cancel();
			DriftVerdict verdict = running.hasDesign() ? drift.await() : DriftVerdict.notChecked("there is no design");
			int exit = exit(first, verdict, streams);
			StatusPrinter printer = new StatusPrinter(streams.out(), new PastedCommands(operand, arguments, streams.environment()));
			if (arguments.has("--json")) {
				new FindingReport().printJson(streams, json -> printer.json(first, verdict, json));
			} else {
				printer.print(first, verdict);
			}
			if (arguments.has("--watch")) {
				boolean screen = terminal.isInteractive();
				while (!streams.out().isClosed()) {
					printer.printChanges(reading.next(), running.hasDesign() ? drift.latest() : verdict, screen);
				}
			}
			return exit;
		} catch (InterruptedException e) {
			throw new IOException("cancelled", e);
		} finally {
			table.cancel();
		}
	}

	private static int exit(ClusterStatus status, DriftVerdict drift, Streams streams) {
		boolean isBlind = status.isBlind();
		if (!isBlind && (status.expectedFailover() == Reply.NO || StatusPrinter.judgements(status, drift).stream()
				.anyMatch(judgement -> judgement.severity() == Severity.ERROR))) {
			return FINDINGS;
		}
		if (isBlind || status.isPartlyUnread()) {
			streams.complain((isBlind ? "the" : "part of the") + " cluster's state could not be read");
			return FAILED;
		}
		if (status.expectedFailover() == Reply.UNKNOWN) {
			streams.complain("it is not known whether the services would fail over");
			return FAILED;
		}
		return OK;
	}
}
