package org.clusterwright.apply.act;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.client.ClientBaseline;
import org.clusterwright.apply.client.ClientCheck;
import org.clusterwright.apply.client.ClientProbe;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.client.OwnCheck;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Site;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readiness.ServedRecord;

/** Finds the services in a sighting of the cluster, and makes the checks that ask them. */
final class ClientSurvey {
	private static final Duration LIMIT = Duration.ofSeconds(20);

	private final Site site;
	private final Draft draft;
	private final UnaryOperator<String> called;
	private final Map<String, String> names;

	ClientSurvey(Site site, Draft draft) {
		this.site = site;
		this.draft = draft;
		called = PlannedCluster.of(draft.cluster())::called;
		names = LiveCib.serviceNames(draft);
		if (!draft.isSimulated()) {
			site.clients().expectServers(PlannedCluster.portsOf(draft.cluster()));
		}
	}

	/** The design's name for a node. */
	String called(String uname) {
		return called.apply(uname);
	}

	/** A node that is out of the cluster may be rebooting, so it plays no client. */
	private List<String> members(QuickStatus now) {
		return logins(now).stream().filter(node -> !site.lostNodes().contains(node)).toList();
	}

	/** The members that have answered when the command began. */
	List<String> logins(QuickStatus now) {
		return draft.nodes().stream().filter(node -> draft.state().node(node).isPresent()
				&& now.monitor().online().contains(draft.uname(node))).toList();
	}

	/** Leaves the answers on the nodes. A full disk is a reason to move a service, and does not prevent that. */
	void keep(QuickStatus now, JournalEntry entry, ClientBaseline baseline) throws IOException {
		note(now, "keep_first_answers " + ShellQuote.single(label(entry) + baseline.json()));
	}

	/** Runs commands of served.sh on every member. */
	void note(QuickStatus now, String commands) throws IOException {
		Shells.inParallel(members(now),
				node -> site.shells().onAny(List.of(node), ServedRecord.FUNCTIONS + commands, LIMIT));
	}

	/** What one of these commands has left, unless another has run since. After a day, an answer may well differ. */
	Optional<String> kept(QuickStatus now, List<JournalEntry> unfinished) throws IOException {
		String earliest = Instant.now().minus(Duration.ofDays(1)).toString();
		List<String> labels = unfinished.stream().filter(entry -> entry.started().compareTo(earliest) > 0)
				.map(ClientSurvey::label).toList();
		String script = ServedRecord.FUNCTIONS + "show_first_answers";
		// A node that was out has an earlier command's.
		String latest = Shells.inParallel(labels.isEmpty() ? List.<String>of() : members(now),
				node -> site.shells().onAny(List.of(node), script, LIMIT)).values().stream().flatMap(Optional::stream)
				.map(NodeShell.Result::output).max(Comparator.naturalOrder()).orElse("");
		return labels.stream().filter(latest::startsWith).findFirst().map(label -> latest.substring(label.length()));
	}

	private static String label(JournalEntry entry) {
		return entry.started() + " " + entry.number() + " ";
	}

	ClientCheck check(QuickStatus now, boolean isHurried) {
		List<String> nodes = members(now);
		ClientProbe probe = new ClientProbe(site.shells(), draft.unames(draft.nodes()), AwaitClients.WATCH_FOLDER);
		return new ClientCheck(site.shells(), isHurried ? probe.hurried() : probe, site.clients(), nodes)
				.withGuestsOf(draft.cluster());
	}

	/** The node of each service that runs. */
	Map<ClientService, String> places(QuickStatus now) {
		Map<ClientService, String> places = new LinkedHashMap<>();
		for (ClientService service : ClientService.all(now.cib(), now.monitor(), id -> names.getOrDefault(id, id))) {
			service.host(now.monitor()).ifPresent(uname -> places.put(service, called(uname)));
		}
		return places;
	}

	List<OwnCheck> ownChecks(ClientService service) {
		return OwnCheck.of(service, site.clients().options(), draft.cluster());
	}

	StandingFaults standingFaults(QuickStatus now, boolean runsOwnChecks) {
		return new StandingFaults(site, () -> check(now, false), places(now), logins(now), this::ownChecks,
				service -> !OwnCheck.designed(service, draft.cluster()).isEmpty(), runsOwnChecks);
	}
}
