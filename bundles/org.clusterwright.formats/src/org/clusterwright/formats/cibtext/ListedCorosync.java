package org.clusterwright.formats.cibtext;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What {@code pcs cluster config} and {@code pcs quorum config} print. The latter also ends {@code pcs config}. */
final class ListedCorosync {
	private static final Pattern ADDRESS = Pattern.compile("Link ([0-7]) address");
	private static final Pattern OF_QUORUM = Pattern
			.compile("wait_for_all|auto_tie_breaker|last_man_standing(?:_window)?");

	private final TextCib cib;
	private final TextCorosync file;
	private final ClusterNodes nodes;
	private Consumer<Pair> section = this::quorumOption;
	private String node = "";

	ListedCorosync(TextCib cib, ClusterNodes nodes) {
		this.cib = cib;
		this.nodes = nodes;
		file = cib.corosync();
		file.startQuorum();
	}

	void read(ListedLine line) {
		String[] parts = line.text().split(":(?: ++|$)", 2);
		if (parts.length < 2) {
			throw new NotUnderstood("expected NAME: VALUE");
		}
		try {
			read(new Pair(parts[0], parts[1], line.first()));
		} catch (NotUnderstood e) {
			file.markGap();
			throw e;
		}
	}

	private void read(Pair pair) {
		switch (pair.name()) {
			case "Transport" -> {
				file.startFile();
				file.set(file.section("totem").set("crypto_cipher", "").set("crypto_hash", ""), "transport", pair);
			}
			case "Nodes" -> section = this::node;
			case "Links", "Quorum Options" -> section = this::quorumOption;
			case "Link 0", "Link 1", "Link 2", "Link 3", "Link 4", "Link 5", "Link 6", "Link 7" ->
				section = option -> file.setOnLink(pair.name().substring("Link ".length()), option);
			case "Transport Options", "Compression Options", "Crypto Options", "Totem Options" ->
				enter(PcsCorosync.PREFIXES.get(pair.name().split(" ")[0].toLowerCase(Locale.ROOT)), "totem");
			case "Options" -> file.device().ifPresent(_ -> enter("", "quorum", "device"));
			case "Device" -> enter("", "quorum", "device");
			case "Model", "Quorum Device" -> {
				file.set(file.section("quorum", "device"), "model", pair);
				enter("", "quorum", "device", "net");
			}
			case "Model Options" -> enter("", "quorum", "device", "net");
			case "Heuristics" -> enter("", "quorum", "device", "heuristics");
			default -> section.accept(pair);
		}
	}

	private void enter(String prefix, String... path) {
		Element entered = file.section(path);
		section = option -> {
			if (OF_QUORUM.matcher(option.name()).matches()
					|| !prefix.isEmpty() && !option.name().matches("cipher|hash|model|level|threshold")) {
				throw misplaced();
			}
			file.set(entered, prefix + option.name(), option);
		};
	}

	private void quorumOption(Pair option) {
		if (!OF_QUORUM.matcher(option.name()).matches()) {
			throw misplaced();
		}
		file.set(file.section("quorum"), option.name(), option);
	}

	private void node(Pair pair) {
		Matcher address = ADDRESS.matcher(pair.name());
		if (pair.value().isEmpty() && pair.name().matches("[\\w.-]++")) {
			node = pair.name();
			nodes.declare(new Word(node, pair.line()));
			file.node(node);
		} else if (!node.isEmpty() && address.matches()) {
			file.setAddress(node, address.group(1), pair);
		} else if (!node.isEmpty() && pair.name().equals("nodeid")) {
			cib.node(node, pair.line()).set(new Pair("id", pair.value(), pair.line()));
			node = "";
		} else {
			throw misplaced();
		}
	}

	private static NotUnderstood misplaced() {
		return new NotUnderstood("pcs does not print this under the heading above");
	}
}
