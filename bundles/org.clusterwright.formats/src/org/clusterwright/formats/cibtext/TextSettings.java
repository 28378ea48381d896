package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.corosync.CorosyncPrinter;
import org.clusterwright.formats.corosync.SbdFile;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.sbd.SbdState;

/** Gives a draft what the texts of pcs say about corosync and SBD. Those programs' own files go before the texts. */
public final class TextSettings {
	private final TextCib cib;
	private final FoundFile source;
	private final boolean takesCorosync;
	private final boolean takesSbd;

	TextSettings(TextCib cib, FoundFile source, List<FoundFile> others, boolean isWanted) {
		this.cib = cib;
		this.source = source;
		takesCorosync = isWanted && !cib.corosync().isEmpty() && find(new CorosyncConf(), others).isEmpty();
		takesSbd = isWanted && !cib.sbd().lines().isEmpty()
				&& find(new SbdFile(), others).stream().allMatch(file -> SbdState.read(file.text()).isEmpty());
		String why = isWanted ? "its own file was used instead" : "the design would have errors";
		report(cib.corosync().lines(), takesCorosync, "corosync's settings were not taken from here: " + why);
		report(cib.sbd().lines(), takesSbd, "SBD's settings were not taken from here: " + why);
	}

	private static List<FoundFile> find(ImportableFormat format, List<FoundFile> files) {
		return files.stream().filter(file -> (file.alone() || format.wants(file.path())) && format.recognises(file))
				.toList();
	}

	private void report(Set<Integer> lines, boolean isTaken, String whyNot) {
		if (!isTaken) {
			lines.forEach(line -> cib.remarks().noteOnce(line, ImportNote.Kind.LEFT_OUT, whyNot));
		}
	}

	Set<String> nodeNames() {
		return cib.corosync().nodes().keySet();
	}

	boolean comeFrom(int line) {
		return takesCorosync && cib.corosync().lines().contains(line) || takesSbd && cib.sbd().lines().contains(line);
	}

	public boolean isEmpty() {
		return !takesCorosync && !takesSbd;
	}

	/** The part of corosync.conf that the texts do not tell. */
	public Optional<Unimported> unreadCorosync() {
		return takesCorosync ? cib.corosync().unread() : Optional.of(Unimported.COROSYNC_CONF);
	}

	/** Call this once the nodes are known: networks and DRBD find their nodes by these addresses. */
	public void addLinks(DesignDraft draft) {
		if (!takesCorosync) {
			return;
		}
		List<Node> members = new ArrayList<>();
		cib.corosync().nodes().forEach((name, section) -> draft.node(name).ifPresent(node -> {
			members.add(node);
			addLink(draft, node, section.get("ring0_addr"), NetworkRole.CLUSTER);
			addLink(draft, node, section.get("ring1_addr"), NetworkRole.RING1);
		}));
		if (members.size() < cib.corosync().nodes().size()) {
			cib.corosync().markGap();
		} else if (!members.isEmpty() && !unreadCorosync().equals(Optional.of(Unimported.COROSYNC_CONF))) {
			// A node that only the CIB has gets no vote.
			draft.design().getStatements().removeIf(one -> one instanceof Node && !members.contains(one));
		}
	}

	private static void addLink(DesignDraft draft, Node node, String address, NetworkRole role) {
		if (!address.isEmpty()) {
			draft.links().put(address, role);
			draft.linkAddresses(node).add(address);
		}
	}

	/** Call this last. {@code others} may have the dumps of SBD's disks. */
	public void complete(DesignDraft draft, List<FoundFile> others) {
		List<String> nodes = draft.effective().nodes().stream().map(node -> node.uname().value()).toList();
		List<FoundFile> sbd = new ArrayList<>(cib.sbd().files(nodes).stream().map(this::file).toList());
		if (takesSbd && !sbd.isEmpty()) {
			sbd.addAll(find(new SbdFile(), others));
			new SbdFile().complete(sbd, draft);
		}
		if (takesCorosync && !nodes.isEmpty()) {
			EffectiveCluster cluster = draft.effective();
			ConfigElement tree = CorosyncConf.tree(cluster, cluster.nodes().getFirst());
			String derived = CorosyncPrinter.print(tree).text();
			cib.corosync().applyTo(tree);
			String stated = CorosyncPrinter.print(tree).text();
			if (!stated.equals(derived)) {
				new CorosyncConf().finish(List.of(file(stated)), draft);
			}
			ImportGuess.COROSYNC_CONF.addTo(draft.design());
		}
	}

	private FoundFile file(String text) {
		return new FoundFile(source.name(), source.path(), Optional.empty(), text, true);
	}
}
