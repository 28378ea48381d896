package org.clusterwright.practice;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.runbook.NodeDatabase;
import org.clusterwright.core.runbook.RunbookStep;
import org.clusterwright.core.runbook.ServiceDisk;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.LogDirectorySteps;
import org.clusterwright.practice.PracticeCluster.Result;

/** Prepares the real applications on freshly booted nodes, before the cluster has any resources. */
final class ApplicationSetup {
	private static final Duration PATIENCE = Duration.ofMinutes(5);
	/** The exit code of {@code applications.sh} if something is missing. */
	private static final int MISSING = 3;

	private final PracticeCluster cluster;
	private final Applications applications;
	private final List<String> troubles = new ArrayList<>();

	ApplicationSetup(PracticeCluster cluster) {
		this.cluster = cluster;
		applications = cluster.plan().applications();
	}

	/**
	 * Returns what went wrong, in sentences. An application whose data could not be prepared stays real, and fails.
	 */
	List<String> run() throws IOException {
		List<RealAgent> candidates = applications.real();
		Set<String> devices = new HashSet<>();
		for (RealAgent application : candidates) {
			for (ServiceDisk disk : application.disks()) {
				if (devices.add(disk.device())) {
					fill(disk);
				}
			}
		}
		for (RealAgent application : candidates) {
			check(application);
		}
		for (RealAgent application : applications.real()) {
			checkConfiguration(application);
		}
		createLogDirectories();
		for (RealAgent application : applications.real()) {
			for (NodeDatabase database : application.databases()) {
				create(database);
			}
		}
		List<RealAgent> started = cluster.plan().firstReal();
		for (String node : started.isEmpty() ? List.<String>of() : cluster.plan().nodes()) {
			Stream<String> replaced = started.stream().map(RealAgent::agent).filter(a -> !applications.isReal(a));
			require(node, script(node, "finish", replaced.toList()));
		}
		return troubles;
	}

	/** Nothing is replicated, so every node does what the runbook does on one. */
	private void fill(ServiceDisk disk) throws IOException {
		for (String node : cluster.plan().nodes()) {
			Result result = script(node, "fill",
					Stream.concat(Stream.of(disk.device(), disk.type()), disk.commands().stream()).toList());
			if (result.exit() != 0) {
				troubles.add("The runbook's commands for " + disk.mountPoint() + " failed on " + node + ": "
						+ lastLine(result));
			}
		}
	}

	/** Like a reader of the runbook, this stops at the first step that fails. */
	private void create(NodeDatabase database) throws IOException {
		for (String node : cluster.plan().nodes()) {
			if (database.mountPoint().isPresent()) {
				require(node, script(node, "volume", List.of(database.mountPoint().get())));
			}
			if (database.replicationUser().isPresent()) {
				require(node, script(node, "pgpass", List.of(database.replicationUser().get())));
			}
		}
		for (RunbookStep step : database.steps()) {
			for (String node : step.nodes()) {
				Result result = script(node, "type", step.lines());
				if (result.exit() != 0) {
					troubles.add("The runbook's commands for PostgreSQL failed on " + node + ": " + lastLine(result));
					return;
				}
			}
		}
	}

	private void check(RealAgent application) throws IOException {
		Optional<String> unit = Optional.of(application.agent().replaceFirst("^systemd:", "") + ".service")
				.filter(_ -> application.server().isEmpty());
		if (unit.isEmpty() && application.paths().isEmpty()) {
			return;
		}
		replaceIfMissing(application, "check", Stream.concat(unit.stream(), application.paths().stream()).toList());
	}

	/** The site's nodes may have settings, modules or host names that are not in the design. */
	private void checkConfiguration(RealAgent application) throws IOException {
		if (application.server().equals(Optional.of(Server.NGINX))) {
			replaceIfMissing(application, "nginx", application.configurations("/etc/nginx/nginx.conf"));
		} else if (application.agent().equals(Server.GALERA)) {
			replaceIfMissing(application, "galera", application.configurations("/etc/mysql/my.cnf"));
		}
	}

	private void createLogDirectories() throws IOException {
		for (BuildStep step : LogDirectorySteps.of(cluster.plan().cluster(), applications::isReal)) {
			for (String node : step.nodeNames()) {
				Result result = script(node, "type", step.commands());
				if (result.exit() != 0) {
					troubles.add("The runbook's command for a log failed on " + node + ": " + lastLine(result));
				}
			}
		}
	}

	private void replaceIfMissing(RealAgent application, String action, List<String> arguments) throws IOException {
		for (String node : cluster.plan().nodes()) {
			Result result = script(node, action, arguments);
			if (result.exit() == MISSING) {
				applications.replace(application.agent(), node + " does not have " + lastLine(result));
			} else {
				require(node, result);
			}
		}
	}

	private Result script(String node, String action, List<String> arguments) throws IOException {
		return cluster.run(node, PATIENCE, Stream.concat(Stream.of("bash", "/etc/practice/applications.sh", action),
				arguments.stream()).toArray(String[]::new));
	}

	private static void require(String node, Result result) throws PracticeException {
		if (result.exit() != 0) {
			throw new PracticeException("the applications could not be set up on " + node + ": " + lastLine(result));
		}
	}

	private static String lastLine(Result result) {
		return result.output().lines().filter(line -> !line.isBlank()).reduce((_, second) -> second)
				.orElse("exit code " + result.exit());
	}
}
