package org.clusterwright.formats.cib;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import org.clusterwright.formats.config.FoundCluster;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.text.WordList;

/** Gives the nodes that corosync.conf knows only by address the names that they have in the CIB. */
final class NodePairing {
	/** What corosync's clear_node_high_bit leaves of an ID. */
	private static final long LOW_BITS = 0x7fffffffL;

	private final DesignDraft draft;
	private final List<Node> nameless;
	private final List<ConfigElement> members;

	NodePairing(DesignDraft draft, List<ConfigElement> members) {
		this.draft = draft;
		nameless = new ArrayList<>(Statements.all(draft.design(), Node.class));
		nameless.removeIf(node -> !node.getName().matches("[0-9]{1,3}(?:\\.[0-9]{1,3}){3}")
				|| members.stream().anyMatch(member -> name(member).equals(node.getName())));
		Set<String> seen = new HashSet<>();
		this.members = new ArrayList<>(members);
		this.members.removeIf(member -> name(member).isBlank() || !seen.add(name(member))
				|| draft.node(name(member)).isPresent());
	}

	/** The hosts file counts most, because the IDs of a CIB that was read from commands are made up. */
	void pair(FoundFile cib) {
		pairIf((node, member) -> isInHosts(node.getName(), name(member)));
		pairIf((node, member) -> member.id().equals(String.valueOf(node.getNodeId())));
		pairIf((node, member) -> FoundCluster.number(member, "id")
				.filter(id -> (id & LOW_BITS) == (automaticId(node.getName()) & LOW_BITS)).isPresent());
		// Lists of different lengths are left to the error nodes-unpaired.
		if (nameless.isEmpty() || nameless.size() != members.size()) {
			return;
		}
		ImportGuess.NODE_NAMES.addTo(draft.design());
		List<String> guesses = new ArrayList<>();
		for (Node node : nameless) {
			String name = name(members.removeFirst());
			guesses.add(name + " is " + node.getName());
			draft.comment(node, List.of("Taken to be " + node.getName() + " by its place in the list. Check that."));
			node.setName(name);
		}
		draft.note(cib, 0, 0, ImportNote.Kind.MISSING, "corosync.conf has neither the names nor the IDs of these nodes,"
				+ " so they were paired in order: " + WordList.of(guesses) + "; to be sure, import /etc/hosts too");
	}

	private void pairIf(BiPredicate<Node, ConfigElement> same) {
		for (Node node : List.copyOf(nameless)) {
			members.stream().filter(member -> same.test(node, member)).findFirst().ifPresent(member -> {
				node.setName(name(member));
				nameless.remove(node);
				members.remove(member);
			});
		}
	}

	private boolean isInHosts(String address, String name) {
		return draft.hostsFiles().stream().flatMap(file -> file.text().lines()).filter(line -> line.contains(address))
				.map(line -> List.of(line.replaceFirst("#.*", "").strip().split("\\s+")))
				.anyMatch(words -> words.getFirst().equals(address)
						&& words.stream().anyMatch(word -> word.equals(name) || word.startsWith(name + ".")));
	}

	/** Without a nodeid, corosync takes the IPv4 address as a number. */
	private static long automaticId(String address) {
		return Stream.of(address.split("\\.")).mapToLong(Long::parseLong)
				.reduce(0, (high, low) -> high << Byte.SIZE | low);
	}

	private static String name(ConfigElement member) {
		return member.value("uname").orElse("");
	}
}
