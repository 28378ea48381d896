package org.clusterwright.tests.failure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.RemoteNode;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.tests.Tool;

/** Asks Pacemaker's own scheduler. A place is {@code resource@node}, with a {@code *} if it is promoted there. */
final class CrmSimulate {
	static final String UNMANAGING = "name=\"(is-managed|maintenance|maintenance-mode)\"";

	private final Path folder;
	private final SortedSet<String> started;
	private final List<String> remoteNodes = new ArrayList<>();

	/** Brings all nodes up. What is unmanaged becomes so only after it has started. */
	CrmSimulate(Path folder, String cib) throws IOException {
		Tool.require("crm_simulate");
		this.folder = folder;
		ResourceGraph graph = Cibs.graph(cib);
		ConfigElement root = graph.cib().root();
		root.children().removeAll(root.children("status"));
		ConfigElement status = root.add("status", root.origin());
		graph.implied().nodes().forEach(node -> remoteNodes.add(node.name()));
		remoteNodes.forEach(name -> status.add("node_state", root.origin()).set("id", name).set("uname", name)
				.set("remote_node", "true"));
		List<String> events = new ArrayList<>(List.of("-O", "up.xml"));
		members(graph).forEach(node -> events.add("--node-up=" + node));
		root.all().flatMap(element -> element.value("ticket").stream()).distinct()
				.forEach(ticket -> events.add("--ticket-grant=" + ticket));
		AgentAttributes.addTo(graph);
		Files.writeString(folder.resolve("cib.xml"), Cibs.text(root).replaceAll(UNMANAGING, "name=\"later-$1\""));
		started = finish(run("cib.xml", "1", events).orElseThrow(), "up.xml", "1");
		Path up = folder.resolve("up.xml");
		Files.writeString(up, Files.readString(up).replace("name=\"later-", "name=\""));
	}

	SortedSet<String> started() {
		return started;
	}

	/**
	 * Absent where Pacemaker rejects its own transition. A promoted instance that has to restart is promoted again
	 * only in the next transition, so the promotions are taken from that if it changes nothing else.
	 */
	Optional<SortedSet<String>> without(String node, boolean quorum) {
		String votes = quorum ? "1" : "0";
		return run(inputWithout(node), votes, List.of("--node-fail=" + node, "-O", "down.xml")).map(begun -> {
			SortedSet<String> first = finish(begun, "down.xml", votes);
			SortedSet<String> places = promotions(first) >= promotions(started) ? first
					: run("down.xml", votes, List.of()).filter(next -> promotions(next) > promotions(first)
							&& withoutRoles(next).equals(withoutRoles(first))).orElse(first);
			places.removeIf(place -> place.replace("*", "").endsWith("@" + node));
			return places;
		});
	}

	/**
	 * A replica that restarts elsewhere has lost its promotion score, as its agent set that on the lost node. A lost DC
	 * gets a successor, because crm_simulate holds no election.
	 */
	private String inputWithout(String lost) {
		try {
			ResourceGraph graph = Cibs.graph(Files.readString(folder.resolve("up.xml")));
			List<ConfigElement> survivors = graph.cib().section("nodes").stream().filter(node -> node.value("uname")
					.filter(name -> !name.equals(lost) && !remoteNodes.contains(name)).isPresent()).toList();
			if (!survivors.isEmpty() && graph.cib().root().value("dc-uuid")
					.filter(dc -> survivors.stream().noneMatch(node -> node.id().equals(dc))).isPresent()) {
				graph.cib().root().set("dc-uuid", survivors.getLast().id());
			}
			graph.cib().section("nodes").stream().filter(node -> node.value("uname").orElseThrow().equals(lost)
					|| started.contains(node.id() + "@" + lost)
							&& graph.implied().node(node.id()).filter(RemoteNode::isOfBundle).isPresent())
					.flatMap(ConfigElement::all).filter(pair -> pair.value("name").orElse("").startsWith("master-"))
					.filter(_ -> !remoteNodes.isEmpty()).forEach(pair -> pair.set("value", "1"));
			return Files.writeString(folder.resolve("lost.xml"), Cibs.text(graph.cib().root())).toString();
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	/** Where everything runs after a change to the started cluster's CIB, once nothing moves any more. */
	SortedSet<String> after(Consumer<ConfigElement> change) throws IOException {
		ConfigElement cib = Cibs.tree(Files.readString(folder.resolve("up.xml")));
		change.accept(cib);
		Files.writeString(folder.resolve("changed.xml"), Cibs.text(cib));
		SortedSet<String> places = started;
		for (int transitions = 0; transitions < 5; transitions++) {
			SortedSet<String> next = run("changed.xml", "1", List.of("-O", "changed.xml")).orElseThrow();
			if (next.equals(places)) {
				return places;
			}
			places = next;
		}
		throw new AssertionError("it does not settle: " + places);
	}

	/** The cluster nodes. */
	static List<String> members(ResourceGraph graph) {
		return graph.cib().section("nodes").stream().filter(node -> !node.value("type").orElse("").equals("remote"))
				.map(node -> node.value("uname").orElseThrow()).toList();
	}

	/** What waits for a connection to a remote node may start only in a later transition. */
	private SortedSet<String> finish(SortedSet<String> places, String file, String votes) {
		if (remoteNodes.isEmpty() || run(file, votes, List.of())
				.filter(next -> next.size() + promotions(next) > places.size() + promotions(places)).isEmpty()) {
			return places;
		}
		return finish(run(file, votes, List.of("-O", file)).orElseThrow(), file, votes);
	}

	private static long promotions(SortedSet<String> places) {
		return places.stream().filter(place -> place.endsWith("*")).count();
	}

	private static List<String> withoutRoles(SortedSet<String> places) {
		return places.stream().map(place -> place.replace("*", "")).sorted().toList();
	}

	private Optional<SortedSet<String>> run(String file, String votes, List<String> events) {
		String[] command = Stream.concat(Stream.of("crm_simulate", "-S", "--output-as=xml", "-x", file, "-q", votes),
				events.stream()).toArray(String[]::new);
		Tool.Result result = Tool.run(folder, Map.of("CIB_shadow_dir", folder.toString()), "", command);
		if (result.output().contains("An invalid transition was produced")) {
			return Optional.empty();
		}
		String output = result.assertOk().output();
		// After events for nodes, Pacemaker 3.0.0 leaves the result out of its XML. It is in the saved CIB.
		boolean isRevised = output.contains("<revised_cluster_status");
		String shown = isRevised ? output : Tool.run(folder, Map.of("CIB_shadow_dir", folder.toString()), "",
				"crm_simulate", "--output-as=xml", "-x", events.get(events.indexOf("-O") + 1)).output();
		String tag = isRevised ? "revised_cluster_status" : "cluster_status";
		ConfigElement status = Cibs.tree(shown.substring(shown.indexOf("<" + tag), shown.indexOf("</" + tag))
				+ "</" + tag + ">");
		SortedSet<String> places = new TreeSet<>();
		status.children("resources").stream().flatMap(ConfigElement::all).filter(e -> e.tag().equals("resource"))
				.forEach(resource -> resource.children("node").forEach(node -> places.add(
						resource.id().replaceFirst(":[0-9]+$", "") + "@" + node.value("name").orElseThrow()
								+ (resource.value("role").orElseThrow().matches("Promoted|Master") ? "*" : ""))));
		forgetImpliedStops(places, output);
		return Optional.of(places);
	}

	/** The controller erases the history of a remote node that was fenced, but crm_simulate keeps it. */
	private void forgetImpliedStops(SortedSet<String> places, String output) {
		remoteNodes.stream().filter(node -> places.stream().noneMatch(place -> place.startsWith(node + "@")))
				.forEach(node -> places.removeIf(place -> place.replace("*", "").endsWith("@" + node)));
		Pattern.compile("<rsc_action [^>]*/>").matcher(remoteNodes.isEmpty() ? "" : output).results()
				.map(match -> Cibs.tree(match.group())).filter(action -> action.value("dest").isPresent()
						&& !action.value("dest").equals(action.value("source")))
				.forEach(move -> move.value("source").filter(remoteNodes::contains)
						.ifPresent(node -> places.remove(move.value("resource").orElseThrow() + "@" + node)));
	}
}
