package org.clusterwright.apply.guard;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.NoAnswer;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.status.live.DesignNode;

/**
 * A node answers on no path: neither this machine, nor any other node at any of its addresses. That does not prove that
 * it is off. Only a fence device or a person can.
 *
 * @param login     empty for a remote node
 * @param isVouched whether the user has seen that it is off. Then nobody needs a link to it: a direct cable has none
 *                  while its other end is off.
 */
public record NodeIsSilent(Shells shells, String name, Optional<DesignNode> login, Set<String> addresses,
		boolean isVouched) implements Precondition {
	private static final String NO_LINK = "no link";
	private static final String END = "end";

	/** @param isBlind whether no node has a link on which it could have answered */
	public record Hearing(Optional<String> violation, boolean isBlind) {
	}

	public static NodeIsSilent of(Draft draft, Shells shells, String name) {
		Optional<DesignNode> login = DesignNode.of(draft.cluster()).stream().filter(one -> one.name().equals(name))
				.findFirst();
		String uname = login.isPresent() ? draft.uname(name) : name;
		Set<String> addresses = new TreeSet<>(Set.of(uname));
		login.ifPresent(node -> addresses.addAll(node.addresses().values()));
		for (SurveyedNode other : draft.state().nodes()) {
			CmapSettings file = CmapSettings.parse(other.file(CmapSettings.PATH).orElse(""));
			draft.design().node(name).ifPresent(node -> file.links().forEach(link -> addresses
					.add(file.get("nodelist.node." + node.id().value() + ".ring" + link + "_addr"))));
		}
		draft.state().cib().stream().flatMap(cib -> cib.configuration().all("primitive"))
				.flatMap(primitive -> remoteAddress(primitive, uname).stream()).forEach(addresses::add);
		return new NodeIsSilent(shells, name, login, addresses, false);
	}

	private static Optional<String> remoteAddress(CibElement primitive, String uname) {
		return (primitive.id().equals(uname) ? primitive.pair("instance_attributes", "server")
				: primitive.pair("meta_attributes", "remote-node").filter(pair -> pair.get("value").equals(uname))
						.flatMap(_ -> primitive.pair("meta_attributes", "remote-addr")))
				.map(pair -> pair.get("value"));
	}

	public NodeIsSilent vouchedFor() {
		return new NodeIsSilent(shells, name, login, addresses, true);
	}

	@Override
	public RefusalCode code() {
		return RefusalCode.NODE_NOT_OFF;
	}

	@Override
	public String text() {
		return name + " answers on no path";
	}

	@Override
	public int looks() {
		return 1;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		Hearing hearing = listen(state);
		if (hearing.violation().isEmpty() && hearing.isBlind() && !isVouched) {
			return Optional.of(blindness());
		}
		return hearing.violation();
	}
	public String blindness() {
		return "No node that answers has a link toward " + name + ", so its silence says nothing.";
	}

	public Hearing listen(ClusterState state) {
		List<String> askers = state.nodes().stream().map(SurveyedNode::name).toList();
		Map<String, String> heard;
		try {
			heard = Shells.inParallel(Stream.concat(Stream.of(name), askers.stream()).toList(),
					asker -> asker.equals(name) ? overSsh() : from(asker));
		} catch (IOException e) {
			return new Hearing(Optional.of("It is not known whether " + name + " answers: " + e.getMessage() + "."),
					false);
		}
		boolean isBlind = askers.stream().map(heard::get).allMatch(NO_LINK::equals);
		for (Map.Entry<String, String> path : heard.entrySet()) {
			if (!path.getValue().equals(END) && !path.getValue().equals(NO_LINK)) {
				String asker = path.getKey().equals(name) ? "" : " (asked by " + path.getKey() + ")";
				return new Hearing(Optional.of(name + " is not off: it answers " + path.getValue() + asker
						+ ". If the others took over now, both sides could write to the same data. Repair the "
						+ "connection to it, or cut its power first."), isBlind);
			}
		}
		return new Hearing(Optional.empty(), isBlind);
	}
	private String overSsh() throws IOException {
		if (login.isEmpty()) {
			return END;
		}
		shells.add(login.get());
		try {
			shells.of(name).run("true", Duration.ofSeconds(30), _ -> { });
			return "over SSH";
		} catch (InterruptedIOException e) {
			throw e;
		} catch (NoAnswer e) {
			return END;
		} catch (IOException e) {
			return "over SSH (" + e.getMessage() + ")";
		}
	}

	/** The first line of paths.sh. */
	private String from(String asker) throws IOException {
		NodeShell.Result result = shells.query(asker, "addresses=" + ShellQuote.single(String.join(" ", addresses))
				+ "\n" + DataLines.text(NodeIsSilent.class, "paths.sh"));
		if (!result.output().endsWith(END + "\n")) {
			throw new IOException(asker + " could not try its addresses (" + result.lastWords() + ")");
		}
		return result.output().lines().findFirst().orElseThrow();
	}
}
