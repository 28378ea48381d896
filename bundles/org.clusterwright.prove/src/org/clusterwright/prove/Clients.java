package org.clusterwright.prove;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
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
import org.clusterwright.apply.client.ClientResult.Verdict;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.PacemakerView;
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
		Optional<CibElement> cib = CibElement.parse(query(running, "cibadmin --query"));
		Optional<ClusterMonitor> monitor = monitor(running);
		Map<ClientService, String> places = new LinkedHashMap<>();
		if (cib.isPresent() && monitor.isPresent()) {
			places = places(ClientService.all(cib.get(), monitor.get(), subject::name), monitor.get());
		}
		try (Shells shells = login(running)) {
			baseline = check(shells, running).learnAll(places, _ -> List.of());
		}
	}

	/** Has a result for each service that runs after the test. */
	List<ClientResult> ask(Snapshot after) throws IOException {
		Map<ClientService, ClientResult> asked = after.isAgreed() ? await(after) : Map.of();
		List<ClientResult> results = new ArrayList<>(asked.values());
		for (PacemakerView.Resource resource : after.services()) {
			List<String> nodes = after.nodesOf(resource.id());
			if (!nodes.isEmpty() && asked.keySet().stream().noneMatch(one -> one.isCalled(resource.id()))) {
				results.add(new ClientResult(subject.name(resource.id()), resource.id(), nodes.getFirst(),
						nodes.getFirst(), Verdict.NOT_CHECKED, -1, false, after.isAgreed()
								? "no answer from before the test is known" : "the nodes disagree on their cluster"));
			}
		}
		return results;
	}

	/** Whether a service has answered with an error before the test, and does no better now. */
	boolean isStillFaulty(ClientResult result) {
		return result.verdict() == Verdict.NOT_CHECKED && baseline.services().stream()
				.anyMatch(service -> service.id().equals(result.resource()) && baseline.wasFlawed(service));
	}

	private Map<ClientService, ClientResult> await(Snapshot after) throws IOException {
		try (Shells shells = login(after.running())) {
			ClientCheck check = check(shells, after.running());
			for (ClientService service : baseline.services()) {
				if (!after.nodesOf(service.id()).isEmpty()) {
					check.recall(baseline, service, baseline.placeOf(service).orElseThrow());
				}
			}
			long start = shells.nanoTime();
			while (!check.pending().isEmpty()) {
				Duration waited = Duration.ofNanos(shells.nanoTime() - start);
				// Pacemaker may be restarting a service that it had started.
				Map<ClientService, String> places = monitor(after.running())
						.map(monitor -> places(check.pending(), monitor)).orElse(Map.of());
				check.attempt(places, waited, _ -> true);
				for (ClientService service : check.pending()) {
					if (!places.containsKey(service) && !check.isCheckable(service)) {
						check.drop(service);
					} else if (!places.containsKey(service) && waited.compareTo(OPTIONS.patience()) >= 0) {
						check.hasNotStarted(service, after.nodesOf(service.id()).getFirst(),
								"Pacemaker no longer lists it as running");
					}
				}
				shells.pause(check.pending().isEmpty() ? Duration.ZERO : Duration.ofSeconds(1));
			}
			return check.results();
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

	private Map<ClientService, String> places(List<ClientService> services, ClusterMonitor monitor) {
		Map<ClientService, String> places = new LinkedHashMap<>();
		for (ClientService service : services) {
			service.host(monitor).ifPresent(uname -> places.put(service, subject.called(uname)));
		}
		return places;
	}

	private Optional<ClusterMonitor> monitor(List<String> running) throws IOException {
		return ClusterMonitor.parse(query(running, ClusterMonitor.COMMAND));
	}

	/** Empty if the node does not answer, since it may lose its power at any moment. */
	private String query(List<String> running, String command) throws IOException {
		try {
			return running.isEmpty() ? "" : lab.run(running.getFirst(), QUERY, "sh", "-c", command).output();
		} catch (PracticeException e) {
			return "";
		}
	}
}
