package org.clusterwright.prove;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.client.ClientBaseline;
import org.clusterwright.apply.client.ClientCheck;
import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.client.ClientProbe;
import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.live.DesignNode;

/** The client check of one test: the services must answer after it as they did before it. For one thread. */
final class Clients {
	private static final ClientOptions OPTIONS = new ClientOptions(Map.of(), Duration.ofSeconds(45));
	private static final Duration QUERY = Duration.ofSeconds(30);

	private final Subject subject;
	private final PracticeCluster lab;
	private final ClientLog log = new ClientLog(OPTIONS, false);
	private final ClientBaseline baseline;

	/** Learns how the services answer now. */
	Clients(Subject subject, PracticeCluster lab, List<String> running) throws IOException {
		this.subject = subject;
		this.lab = lab;
		try (Shells shells = login(running)) {
			baseline = check(shells, running).learnAll(places(running), _ -> List.of());
		}
	}

	/** Has a result for each service that ran before and runs now. */
	List<ClientResult> ask(List<String> running) throws IOException {
		Map<ClientService, String> places = places(running);
		try (Shells shells = login(running)) {
			ClientCheck check = check(shells, running);
			for (ClientService service : places.keySet()) {
				baseline.placeOf(service).ifPresent(node -> check.recall(baseline, service, node));
			}
			long start = shells.nanoTime();
			check.attempt(places, Duration.ZERO, _ -> true);
			while (!check.pending().isEmpty()) {
				shells.pause(Duration.ofSeconds(1));
				check.attempt(places, Duration.ofNanos(shells.nanoTime() - start), _ -> true);
			}
			return List.copyOf(check.results().values());
		}
	}

	/** No connection outlasts a test, since its node may have lost its power. */
	private Shells login(List<String> nodes) throws IOException {
		SshConfig config = SshConfig.alone(lab.sshConfig());
		SshHost.Known root = new SshHost.Known(Optional.empty(), "root");
		Shells shells = new Shells(
				node -> new SshShell(SshHost.of(node.name(), root, config), SshQuestions.NOBODY, Optional::empty));
		for (String node : nodes) {
			shells.add(new DesignNode(node, Optional.empty(), Map.of()));
		}
		return shells;
	}

	private ClientCheck check(Shells shells, List<String> nodes) {
		List<String> unames = subject.nodes().stream().map(subject::uname).toList();
		return new ClientCheck(shells, new ClientProbe(shells, unames, "/run"), log, nodes);
	}

	/** Empty if Pacemaker does not answer, which the test is judged for anyway. */
	private Map<ClientService, String> places(List<String> running) throws IOException {
		Map<ClientService, String> places = new LinkedHashMap<>();
		Optional<CibElement> cib = CibElement.parse(query(running, "cibadmin --query"));
		Optional<ClusterMonitor> monitor = ClusterMonitor.parse(query(running, ClusterMonitor.COMMAND));
		if (cib.isPresent() && monitor.isPresent()) {
			for (ClientService service : ClientService.all(cib.get(), monitor.get(), subject::name)) {
				service.host(monitor.get()).ifPresent(uname -> places.put(service, subject.called(uname)));
			}
		}
		return places;
	}

	private String query(List<String> running, String command) throws IOException {
		return running.isEmpty() ? "" : lab.run(running.getFirst(), QUERY, "sh", "-c", command).output();
	}
}
