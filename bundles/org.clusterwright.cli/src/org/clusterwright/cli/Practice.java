package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Part.Kind;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.remote.local.LocalMachine;

/** Boots a design on this machine, and breaks it. */
final class Practice extends Verb {
	private static final String ACTIONS = "up, status, crash, unplug, cut, fail, heal, wait or down";
	private static final Duration WAIT = Duration.ofMinutes(3);

	Practice() {
		super("practice", "boot the design as a live cluster on this machine, and break it");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE up|status|crash NODE|unplug NODE|cut NODE NETWORK|fail PART|heal|wait|down")
				.operand(Choices.DESIGN).operand(Choices.oneOf())
				.text("Runs 1 to 4 nodes with real systemd, corosync, Pacemaker and fence agents, without root and "
						+ "cut off from this machine's files and networks. Hardware and storage are simulated. The "
						+ "first start builds the nodes' image, which needs a Debian mirror. Your secrets are not "
						+ "read: every password is \"practice\".")
				.action("up", "", "boot the nodes and wait for the resources; the cluster runs until \"down\"")
				.action("status", "", "power, broken parts, guests, what the hardware did last, and Pacemaker's view")
				.action("crash", "NODE", "hang its kernel; its BMC still answers")
				.action("unplug", "NODE", "pull its power cords; its BMC goes dark too")
				.action("cut", "NODE NETWORK", "disconnect a node from one network")
				.action("fail", "PART...", "simulate a failure of a switch, a PDU, a NIC (NODE/eth0), a BMC "
						+ "(NODE/bmc) or other hardware")
				.action("heal", "[PART...]", "repair these parts or this node; without any, repair everything and "
						+ "boot all nodes")
				.action("wait", "", "wait until failed nodes are fenced and Pacemaker has nothing left to do, for up "
						+ "to 3 minutes")
				.action("down", "", "stop it and remove everything but the image")
				.option("--since", "OLD", "with \"up\": boot the design OLD instead, to rehearse the change to FILE "
						+ "with \"apply --practice\"")
				.flag("--json", "with \"status\": print one JSON object")
				.text("To reach its nodes, add --practice to \"ssh\", \"logs\" or \"status\". For a design whose "
						+ "stack cannot run here, choose another one, as in \"up --stack el9\".")
				.text("The exit code is 1 if the cluster came up with failures, did not settle, or a guest ran twice.");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		List<String> operands = arguments.operands();
		if (operands.size() < 2 || operands.getFirst().equals(DesignInput.STANDARD_INPUT)) {
			throw new UsageException("specify a design file and what to do: " + ACTIONS);
		}
		String file = operands.getFirst();
		String action = operands.get(1);
		List<String> names = operands.subList(2, operands.size());
		check(action, names, arguments.has("--json"));
		if (action.equals("up")) {
			return up(file, arguments.value("--since").orElse(file), call.language(), streams);
		}
		if (arguments.value("--since").isPresent()) {
			throw new UsageException("--since is only for up");
		}
		if (action.equals("down")) {
			streams.out().line(PracticeCluster.down(Path.of(file)) ? "The practice cluster is down." : "No practice cluster of " + file + " is running.");
			return OK;
		}
		PracticeCluster cluster = attach(file, call::language);
		PracticePrinter printer = new PracticePrinter(cluster, file, streams);
		switch (action) {
			case "status" -> printer.status(arguments.has("--json"));
			case "wait" -> {
				streams.note("waiting up to " + WAIT.toMinutes() + " minutes for quorum, fencing and resource moves");
				boolean settled = cluster.awaitRecovery(WAIT);
				printer.status(false);
				if (!settled) {
					streams.complain("the cluster did not settle within " + WAIT.toMinutes() + " minutes");
					return FINDINGS;
				}
			}
			default -> {
				change(cluster, action, names, printer);
				return OK;
			}
		}
		return cluster.state().ranTwice().isEmpty() ? OK : FINDINGS;
	}

	/** The practice cluster that runs for a design. */
	static PracticeCluster attach(String file, Supplier<ClusterLanguage> language) throws IOException {
		Optional<PracticeCluster> cluster = PracticeCluster.of(Path.of(file), language);
		if (cluster.isEmpty()) {
			throw notRunning(file);
		}
		return cluster.get();
	}

	static PracticeException notRunning(String file) throws IOException {
		Optional<String> other = OtherReader.inPlaceOfDesign(Path.of(file));
		if (other.isPresent()) {
			return new PracticeException(other.get());
		}
		if (PracticeCluster.exists(Path.of(file))) {
			return new PracticeException("the practice cluster of " + file + " is still starting");
		}
		return new PracticeException("no practice cluster of " + file
				+ " is running; start one with \"clusterwright practice " + LocalMachine.current().quote(file)
				+ " up\"");
	}

	private static void check(String action, List<String> names, boolean json) throws UsageException {
		String wrong = switch (action) {
			case "up", "status", "wait", "down" -> names.isEmpty() ? null : "nothing more";
			case "crash", "unplug" -> names.size() == 1 ? null : "one node";
			case "cut" -> names.size() == 2 ? null : "a node and a network";
			case "fail" -> names.isEmpty() ? "a switch, a PDU or another part" : null;
			case "heal" -> null;
			default -> throw new UsageException("unknown action " + action + "; specify the design first, then " + ACTIONS);
		};
		if (wrong != null) {
			throw new UsageException(action + " takes " + wrong);
		}
		if (json && !action.equals("status")) {
			throw new UsageException("--json is only for status");
		}
	}

	private int up(String file, String booted, ClusterLanguage language, Streams streams) throws IOException {
		ParsedDesign design = DesignInput.read(booted, streams).validate(language);
		if (!design.isWhole()) {
			streams.complain(booted + " has syntax errors or unknown names; run \"clusterwright validate\" for details");
			return FINDINGS;
		}
		if (!PracticePlan.runs(Stacks.of(design.root().orElseThrow()))) {
			String word = LocalMachine.current().quote(file);
			throw new PracticeException(PracticePlan.obstacle(Stacks.effective(design.root().orElseThrow()))
					.orElseThrow() + ":\n  clusterwright practice " + word + " up --stack "
					+ PracticePlan.stacks().getFirst()
					+ "\nTo see what a failure would do on its own stack:\n  clusterwright what-if " + word);
		}
		PracticePlan plan = PracticePlan.of(design);
		long errors = design.findings().stream().filter(Finding::isError).count();
		if (errors > 0) {
			streams.warn("the design has " + errors + (errors == 1 ? " error" : " errors") + " and is booted anyway; run \"clusterwright validate\" for details");
		}
		plan.unsimulated().forEach(streams::warn);
		try (PracticeCluster cluster = start(plan, file, streams)) {
			cluster.keep();
			new PracticePrinter(cluster, file, streams).started();
			return cluster.troubles().isEmpty() ? OK : FINDINGS;
		}
	}

	private static PracticeCluster start(PracticePlan plan, String file, Streams streams) throws IOException {
		try (ProgressLine progress = new ProgressLine(streams)) {
			return PracticeCluster.up(plan, Optional.of(Path.of(file)), progress);
		}
	}

	private static void change(PracticeCluster cluster, String action, List<String> names, PracticePrinter printer) throws UsageException, IOException {
		int before = cluster.journal().size();
		switch (action) {
			case "crash" -> cluster.fail(node(cluster, names.getFirst()));
			case "unplug" -> cluster.fail(cluster.parts().of(Kind.POWER, node(cluster, names.getFirst()).design()).orElseThrow());
			case "cut" -> cluster.fail(connection(cluster, names.get(0), names.get(1)));
			case "fail" -> cluster.fail(parts(cluster, names).toArray(Part[]::new));
			default -> heal(cluster, names);
		}
		printer.changed(before);
	}

	private static void heal(PracticeCluster cluster, List<String> names) throws UsageException, IOException {
		if (names.isEmpty()) {
			cluster.restore();
		} else if (names.size() == 2 && cluster.plan().nodes().contains(names.get(0)) && cluster.parts().named(names.get(1)).filter(p -> p.kind() == Kind.NETWORK).isPresent()) {
			cluster.heal(connection(cluster, names.get(0), names.get(1)));
		} else {
			for (Part part : parts(cluster, names)) {
				if (part.kind() == Kind.NODE) {
					cluster.restore(part.name());
				} else {
					cluster.heal(part);
				}
			}
		}
	}

	private static Part node(PracticeCluster cluster, String name) throws UsageException {
		return cluster.parts().named(name).filter(p -> p.kind() == Kind.NODE)
				.orElseThrow(() -> new UsageException("there is no node " + name + "; the nodes are " + String.join(", ", cluster.plan().nodes())));
	}

	private static Part connection(PracticeCluster cluster, String node, String network) throws UsageException {
		Part of = node(cluster, node);
		return cluster.plan().cluster().networks().all().stream().filter(n -> n.name().value().equals(network)).findFirst().flatMap(n -> cluster.parts().network(of.node().orElseThrow(), n))
				.orElseThrow(() -> new UsageException("there is no network " + network + "; the networks are "
						+ String.join(", ", cluster.plan().cluster().networks().all().stream().map(n -> n.name().value()).toList())));
	}

	private static List<Part> parts(PracticeCluster cluster, List<String> names) throws UsageException {
		List<Part> parts = new ArrayList<>();
		for (String name : names) {
			parts.add(cluster.parts().named(name).orElseThrow(() -> new UsageException("there is no part " + name + "; " + candidates(cluster, name))));
		}
		return parts;
	}

	/** The parts of the node that the name starts with, else those that belong to no node. */
	private static String candidates(PracticeCluster cluster, String name) {
		String owner = name.split("/", 2)[0];
		boolean ofNode = cluster.plan().nodes().contains(owner);
		List<String> found = cluster.parts().all().stream().filter(PracticePlan::canFail).filter(p -> p.node().map(n -> n.name().value().equals(owner)).orElse(!ofNode)).map(Part::name).toList();
		return "try " + String.join(", ", found) + (ofNode ? "" : " or NODE/PART");
	}
}
