package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.drill.DrillOutcome;
import org.clusterwright.apply.drill.DrillReport;
import org.clusterwright.apply.drill.DrillScope;
import org.clusterwright.apply.job.FolderUpdate;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ActionResult;
import org.clusterwright.apply.operate.ClusterActions;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.model.text.WordList;

/** Lists what runs where, and carries out an operator's actions. */
final class OperateCommand extends Verb {
	private static final String YES = "--yes";
	private static final String DRY_RUN = "--dry-run";
	private static final String DISCARD = "--discard";
	private static final String ALLOW_OUTAGE = "--allow-outage";
	private static final String DESTROY_DATA = "--destroy-data";
	private static final String BREAK_LOCK = "--break-lock";
	private static final String COMMAND = "--command";
	private static final String PACKAGES = "--packages";
	private static final String PARTIAL = "--partial";
	private static final String ALONE = "--alone";
	private static final String NODE_IS_OFF = "--node-is-off";
	private static final String OUTPUT = "-o";

	OperateCommand() {
		super("operate", "list, move and restart services; update, stop, start and fence nodes");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE|ssh://HOST [ACTION] [--dry-run] [--yes] [--allow-outage] [--json]")
				.operand(Choices.FILE).operand(Choices.oneOf())
				.sequel("maintenance", "on off").sequel("read-only", "on off")
				.text("Without an action, lists the nodes, services and resources. With one, it shows the commands "
						+ "and their predicted effect, asks you, runs them, and checks the result. See "
						+ "docs/run/maintenance.md. With ssh://[user@]host[:port] in place of a design, it finds the "
						+ "other nodes from that one.")
				.action("move", "SERVICE [NODE]", "move or live-migrate a service, and leave no constraint (also: "
						+ "migrate)")
				.action("standby", "NODE", "put a node in standby, which moves its services away")
				.action("unstandby", "NODE", "take a node out of standby")
				.action("maintenance", "on|off [NAME]", "set maintenance mode for the cluster, a node or a service")
				.action("enable", "SERVICE", "allow a service to start")
				.action("disable", "SERVICE", "stop a service, and keep it stopped")
				.action("restart", "SERVICE", "restart a service and everything that depends on it")
				.action("ban", "SERVICE [NODE]", "keep a service off a node until you clear the ban")
				.action("cleanup", "[NAME]", "clear the failures of the cluster, a node or a service")
				.action("clear", "SERVICE", "remove the constraints that moves and bans have left")
				.action("check-fencing", "[DEVICE]", "ask the fence devices for the power status; no node is fenced")
				.action("split-brain", "RESOURCE", "compare the copies of a DRBD resource; with --discard, recover")
				.action("read-only", "[on|off]", "keep yourself from changing this cluster by accident")
				.text("The following actions are called jobs. While one runs, nobody else can change the cluster with "
						+ "Clusterwright. If a job is interrupted, run it again to finish it.")
				.action("update", "[NODE]", "install package updates and reboot, one node at a time")
				.action("reboot", "NODE", "move a node's services away, reboot it, and let it rejoin")
				.action("stop", "[NODE]", "stop the cluster on one node, or on all nodes")
				.action("start", "[NODE]", "start the cluster on one node, or on all nodes")
				.action("fence", "NODE", "have the cluster fence a node")
				.action("confirm-fenced", "NODE", "tell the cluster that you have powered off a node yourself")
				.action("crash", "NODE", "crash a healthy node's kernel, to test fencing and failover")
				.action("drill", "", "fence each node, try each service on each node, and write a report")
				.text("A SERVICE is a service or guest of the design, or the ID of any resource.")
				.with(OperateCommand::addOptions);
	}

	private static void addOptions(Syntax syntax) {
		syntax.flag("--dry-run", "only show the commands and the prediction")
				.flag("--yes", "do not ask for confirmation. The next four options must still be given where needed.")
				.flag("--allow-outage", "allow the action to stop other services, or to fence a node")
				.flag("--destroy-data", "accept losing the changes on the node that --discard names")
				.flag("--alone", "start without the nodes that are down, although their data may be newer")
				.flag("--node-is-off", "confirm that you have powered off the missing nodes")
				.option("--command", "TEXT", "the command that \"update\" runs on each node as root, instead of "
						+ "apt-get, dnf or zypper")
				.option("--packages", "DIR", "update from this folder, which collect --updates has filled, and use no "
						+ "repository")
				.flag("--partial", "use that folder although it may lack some of a node's updates")
				.repeatable("--without", "LIST", "run a job although these nodes or fence devices are down; separate "
						+ "them by commas")
				.option("--discard", "NODE", "resolve a split brain by discarding the changes on this node")
				.option("--break-lock", "ID", "first remove the lock that a crashed apply or job has left")
				.option("--skip", "LIST", "do not check macs (the nodes' MAC addresses), readiness (that a node could "
						+ "start what it gets), clients (that a service answers after it has moved), or replicas "
						+ "(that one which cannot be asked is current, since you have checked it)")
				.flag("--moves-only", "in a drill, only move the services, and fence no node")
				.option("--switch", "SERVICE", "at the end of a drill, switch over this database, which it would "
						+ "leave out")
				.option("-o", "DIR", "where a drill writes its report (default: beside the design, or here)")
				.with(ChangeSession::addClientOptions)
				.flag("--json", "print one JSON object; the log goes to standard error")
				.text("Exit codes: 0 done, or nothing to do; 1 refused or failed; 2 usage or I/O error; 4 a drill is "
						+ "incomplete, or the job has to be run again after this machine's reboot.")
				.with(ChangeSession::addLoginOptions);
	}

	@Override
	int run(Invocation call) throws IOException {
		if (call.operands().isEmpty()) {
			throw call.usageError("specify a file, or ssh://HOST");
		}
		String file = call.operands().getFirst();
		List<String> words = call.operands().subList(1, call.operands().size());
		if (call.value(DISCARD).isPresent() && words.indexOf(Kind.SPLIT_BRAIN.word()) != 0) {
			throw call.usageError(DISCARD + " is only for split-brain");
		}
		if (call.value(COMMAND).filter(text -> text.isBlank() || words.indexOf(Kind.UPDATE.word()) != 0).isPresent()) {
			throw call.usageError(COMMAND + " is only for update, and must not be empty");
		}
		if (call.value(PACKAGES).filter(folder -> folder.isEmpty() || words.indexOf(Kind.UPDATE.word()) != 0
				|| call.value(COMMAND).isPresent()).isPresent()) {
			throw call.usageError(PACKAGES + " takes a folder, and is only for update without " + COMMAND);
		}
		if (call.has(PARTIAL) && call.value(PACKAGES).isEmpty()) {
			throw call.usageError(PARTIAL + " is only for update " + PACKAGES);
		}
		if (words.indexOf(Kind.DRILL.word()) != 0 && (call.has(DrillScope.MOVES_ONLY)
				|| call.value(DrillScope.SWITCH).isPresent() || call.value(OUTPUT).isPresent())) {
			throw call.usageError(DrillScope.MOVES_ONLY + ", " + DrillScope.SWITCH + " and -o are only for drill");
		}
		ChangeSession.Work work;
		if (words.isEmpty() || words.equals(List.of("list"))) {
			work = session -> {
				new OperatePrinter(session).list(actions(session).list());
				return OK;
			};
		} else if (words.getFirst().equals("read-only")) {
			if (!String.join(" ", words).matches("read-only( on| off)?")) {
				throw call.usageError("read-only takes on or off");
			}
			work = session -> readOnly(session, words);
		} else {
			Request request = request(call, words);
			work = session -> act(session, withFolder(session, request));
		}
		return ChangeSession.runDespiteErrors(call, file, work);
	}

	private static ClusterActions actions(ChangeSession session) throws IOException {
		ClusterActions actions = new ClusterActions(session.changes().shells(), session.design(),
				session.readOnlyMark(), ChangeSession.skipped(session.call()));
		actions.checkClients(ChangeSession.clientOptions(session.call()));
		if (SshSource.isRemote(session.call().operands().getFirst())) {
			actions.trustIdentities();
		}
		return actions;
	}

	private static Request request(Invocation call, List<String> words) throws IOException {
		int length = words.getFirst().equals("maintenance") ? Math.min(2, words.size()) : 1;
		String action = String.join(" ", words.subList(0, length));
		Kind kind = Stream.of(Kind.values()).filter(k -> k.word().equals(action.equals("migrate") ? "move" : action))
				.findFirst().orElseThrow(() -> call.usageError(words.getFirst().equals("maintenance")
						? "maintenance takes on or off" : "unknown action " + action));
		List<String> names = words.subList(length, words.size());
		if (kind == Kind.DRILL) {
			if (!names.isEmpty()) {
				throw call.usageError("unexpected " + names.getFirst() + " after " + action);
			}
			return new Request(kind, "", "", "", ChangeSession.without(call),
					new DrillScope(call.has(DrillScope.MOVES_ONLY), call.value(DrillScope.SWITCH).orElse("")));
		}
		boolean isForNode = kind.isForNode();
		boolean needsName = !Set.of(Kind.MAINTENANCE_ON, Kind.MAINTENANCE_OFF, Kind.CLEANUP, Kind.CHECK_FENCING,
				Kind.UPDATE, Kind.STOP, Kind.START).contains(kind);
		// An empty shell variable must not turn an action on one service into one on the whole cluster.
		if (needsName && names.isEmpty() || names.contains("")) {
			throw call.usageError(action + " needs the name of a "
					+ (isForNode ? "node" : kind == Kind.SPLIT_BRAIN ? "DRBD resource" : "service"));
		}
		if (names.size() > (kind == Kind.MOVE || kind == Kind.BAN ? 2 : 1)) {
			throw call.usageError("unexpected " + names.getLast() + " after " + action);
		}
		String first = names.isEmpty() ? "" : names.getFirst();
		return isForNode ? new Request(kind, "", first, call.value(COMMAND).orElse(""), ChangeSession.without(call))
				: new Request(kind, first, names.size() > 1 ? names.get(1) : call.value(DISCARD).orElse(""));
	}

	private static Request withFolder(ChangeSession session, Request request) throws IOException {
		Invocation call = session.call();
		if (call.value(PACKAGES).isEmpty()) {
			return request;
		}
		Path folder = Path.of(call.value(PACKAGES).get());
		return request.from(FolderUpdate.read(folder, session.design(), call.has(PARTIAL)));
	}

	private static int readOnly(ChangeSession session, List<String> words) throws IOException {
		if (words.size() > 1 && !session.call().has(DRY_RUN)) {
			session.readOnlyMark().set(words.get(1).equals("on"));
		}
		new OperatePrinter(session).readOnly();
		return OK;
	}

	private static int act(ChangeSession session, Request request) throws IOException {
		Invocation call = session.call();
		OperatePrinter printer = new OperatePrinter(session);
		if (Set.of(Kind.UPDATE, Kind.REBOOT, Kind.CRASH, Kind.DRILL).contains(request.kind())) {
			session.expectReboots();
		}
		// Looking at the copies of a split brain changes nothing.
		if (!call.has(DRY_RUN) && !(request.kind() == Kind.SPLIT_BRAIN && request.node().isEmpty())) {
			session.readOnlyMark().check();
			if (call.value(BREAK_LOCK).isPresent()) {
				session.changes().breakLock(session.design(), call.value(BREAK_LOCK).get());
			}
		}
		ClusterActions actions = actions(session);
		ActionPlan plan = plan(session, actions, request);
		// Whoever is asked must see the plan, also with --json.
		printer.plan(plan, call.has(YES) || call.has(DRY_RUN) ? session::say : call::print);
		if (!plan.obstacles().isEmpty()) {
			throw new Refusal(Refusal.of(plan.refusals()).code(),
					String.join("\n", plan.obstacles()) + (plan.destroysData() && request.node().isEmpty()
					&& !plan.facts().isEmpty() ? "\nTo recover, name that node with " + DISCARD + " NODE." : ""));
		}
		if (!plan.canRun() || call.has(DRY_RUN)) {
			return OK;
		}
		Path folder = call.value(OUTPUT).map(Path::of).or(() -> session.file().map(Path::getParent))
				.orElse(Path.of(""));
		if (request.kind() == Kind.DRILL) {
			DrillReport.prepare(folder.toAbsolutePath());
		}
		confirm(session, plan);
		call.interruptOnSignal();
		call.print("");
		ActionResult result = actions.run(plan, line -> {
			// The preview has shown the commands, except in JSON.
			if (call.has("--json") || !plan.commandLines().contains(line.strip())) {
				call.print(line);
			}
		});
		printer.result(result);
		if (result.drill().isPresent()) {
			DrillReport report = new DrillReport(session.design(), session.file().isPresent(), result.drill().get(),
					session.place());
			printer.drill(report, report.write(folder));
			if (result.isOk() && report.outcome() != DrillOutcome.PASSED) {
				return report.outcome() == DrillOutcome.INCOMPLETE ? INCOMPLETE : REFUSED;
			}
		}
		if (result.isOk()) {
			return OK;
		}
		return result.code() == RefusalCode.HAND_OVER ? INCOMPLETE : REFUSED;
	}

	private static ActionPlan plan(ChangeSession session, ClusterActions actions, Request request) throws IOException {
		ActionPlan plan = actions.plan(request);
		boolean isLocked = !session.call().has(DRY_RUN) && plan.refusals().containsValue(RefusalCode.LOCKED);
		return isLocked && session.breakLockOfKilledRun(plan.lock()) ? actions.plan(request) : plan;
	}

	private static void confirm(ChangeSession session, ActionPlan plan) throws Refusal {
		Invocation call = session.call();
		List<String> lacking = Stream.of(plan.isOutage() ? ALLOW_OUTAGE : "", plan.destroysData() ? DESTROY_DATA : "",
				plan.startsAlone() ? ALONE : "").filter(flag -> !flag.isEmpty() && !call.has(flag)).toList();
		String node = String.join(",", plan.offConsent().seenOff());
		if (plan.confirmsFencing() && !call.has(NODE_IS_OFF)) {
			if (call.ask("If you have seen that " + node + " has no power, type " + node + ": ", false)
					.filter(name -> name.strip().equals(node)).isEmpty()) {
				throw new Refusal(RefusalCode.CONSENT, "this needs " + WordList.of(Stream
						.concat(lacking.stream(), Stream.of(NODE_IS_OFF)).toList())
						+ ", or the node's name typed. Nothing was changed");
			}
		} else if (!lacking.isEmpty()) {
			String what = plan.destroysData() ? "destroys data"
					: plan.startsAlone() ? "starts without all nodes" : "is an outage";
			if (call.ask("This " + what + " on " + session.place() + ". To go on, type the cluster's name: ", false)
					.filter(name -> name.strip().equals(plan.cluster())).isEmpty()) {
				throw new Refusal(RefusalCode.CONSENT, "this " + what + ", which needs " + String.join(" and ", lacking)
						+ ", or the cluster's name typed. Nothing was changed");
			}
		} else if (!call.has(YES)) {
			Optional<String> typed = call.ask("Do this on " + session.place() + " " + plan.cluster() + "? (yes/no) ",
					false);
			if (typed.filter(answer -> answer.strip().matches("(?i)y|yes")).isEmpty()) {
				throw new Refusal(RefusalCode.CONSENT,
						(typed.isEmpty() ? "there is no terminal to ask at; use --yes. " : "")
						+ "Nothing was changed");
			}
		}
	}
}
