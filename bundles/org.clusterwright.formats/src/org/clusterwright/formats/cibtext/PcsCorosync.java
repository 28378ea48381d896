package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The commands of pcs that write corosync.conf. The rules are those of lib/corosync/config_facade.py in pcs 0.11. */
final class PcsCorosync {
	private static final List<String> LINKS = List.of("0", "1", "2", "3", "4", "5", "6", "7");
	/** What the options of each group start with in the totem section. */
	static final Map<String, String> PREFIXES = Map.of("totem", "", "transport", "", "crypto", "crypto_",
			"compression", "knet_compression_");

	private final TextCorosync file;
	private final ClusterNodes nodes;
	/** From pcs host auth. A node without an address of its own gets this one. */
	private final Map<String, Pair> knownHosts = new HashMap<>();

	PcsCorosync(TextCorosync file, ClusterNodes nodes) {
		this.file = file;
		this.nodes = nodes;
	}

	void auth(CommandWords words) {
		String host = "";
		for (Word word : words.rest()) {
			if (!word.isPair()) {
				nodes.mention(word);
				host = word.text();
			} else if (word.pair().name().equals("addr")) {
				String address = word.pair().value().replaceFirst("^(?:\\[(.*)\\]|([^:]*+))(?::[0-9]++)?$", "$1$2");
				knownHosts.put(host, new Pair("addr", address, word.line()));
			}
		}
	}

	/** Reads what follows the name of the cluster. */
	void setup(PcsOptions options) {
		CommandWords words = options.words();
		file.startFile();
		Element totem = file.section("totem").set("crypto_cipher", "").set("crypto_hash", "");
		addNodes(words, LINKS);
		if (options.has("--name")) {
			new OldPcsSetup(file, options).read();
			return;
		}
		totem.set("transport", "knet");
		List<List<Pair>> links = new ArrayList<>();
		boolean hasCrypto = false;
		while (words.hasMore()) {
			hasCrypto |= words.at("crypto");
			if (words.take("link")) {
				links.add(words.pairs());
			} else if (words.take("quorum")) {
				file.setAll(file.section("quorum"), "", words.pairs());
			} else if (words.take("transport")) {
				file.set(totem, "transport", new Pair("transport", words.id("a transport"), words.line()));
				file.setAll(totem, "", words.pairs());
			} else {
				totemGroup(words);
			}
		}
		if (!hasCrypto && totem.get("transport").equals("knet")) {
			totem.set("crypto_cipher", "aes256").set("crypto_hash", "sha256");
		}
		List<String> free = new ArrayList<>(LINKS);
		links.forEach(link -> number(link).ifPresent(free::remove));
		Map<String, List<Pair>> sorted = new TreeMap<>();
		links.forEach(link -> sorted.put(number(link).orElseGet(() -> takeFirst(free)), link));
		sorted.forEach((number, link) -> link.forEach(option -> file.setOnLink(number, option)));
	}

	private static Optional<String> number(List<Pair> link) {
		return link.stream().filter(option -> option.name().equals("linknumber")).map(Pair::value).findFirst();
	}

	private static String takeFirst(List<String> links) {
		if (links.isEmpty()) {
			throw new NotUnderstood("the cluster does not have that many links");
		}
		return links.removeFirst();
	}

	private List<String> usedLinks() {
		List<String> used = new ArrayList<>();
		for (Element node : file.nodes().values()) {
			for (String link : LINKS) {
				String key = "ring" + link + "_addr";
				if (node.has(key) ? !node.get(key).isEmpty() : link.equals("0")) {
					used.add(link);
				}
			}
		}
		return used.stream().distinct().toList();
	}

	void addNode(CommandWords words) {
		addNodes(words, Stream.concat(usedLinks().stream(), LINKS.stream()).distinct().toList());
	}

	private void addNodes(CommandWords words, List<String> links) {
		while (words.hasMore() && !words.at("transport", "totem", "quorum")) {
			if (words.atPair()) {
				words.pair();
				file.markGap();
				continue;
			}
			int line = words.line();
			// pcs 0.9 has the second ring's address after a comma.
			String[] rings = words.next("").split(",", 2);
			String name = rings[0];
			nodes.declare(new Word(name, line));
			file.node(name);
			if (knownHosts.containsKey(name)) {
				file.setAddress(name, links.getFirst(), knownHosts.get(name));
			}
			if (rings.length > 1) {
				file.setAddress(name, "1", new Pair("addr", rings[1], line));
			}
			List<String> free = new ArrayList<>(links);
			for (Pair pair : words.pairs()) {
				if (pair.name().equals("addr")) {
					file.setAddress(name, takeFirst(free), pair);
				} else if (!pair.name().matches("watchdog|device")) {
					file.markGap();
				}
			}
		}
	}

	/** pcs cluster config update. */
	void update(CommandWords words) {
		while (words.hasMore()) {
			totemGroup(words);
		}
	}

	private void totemGroup(CommandWords words) {
		if (!PREFIXES.containsKey(words.peek())) {
			throw words.expected("totem, transport, crypto or compression");
		}
		file.setAll(file.section("totem"), PREFIXES.get(words.next("")), words.pairs());
	}

	/** pcs cluster link. */
	void link(CommandWords words) {
		if (words.take("remove", "delete")) {
			for (String number : words.names()) {
				file.link(number).detach();
				file.nodes().values().forEach(node -> node.set("ring" + number + "_addr", ""));
			}
			return;
		}
		Optional<String> updated = Optional.empty();
		if (!words.take("add")) {
			words.expect("update");
			updated = Optional.of(words.next("the number of a link"));
		}
		List<Pair> addresses = words.pairs();
		words.take("options");
		List<Pair> options = words.lastPairs();
		addresses.forEach(address -> file.node(address.name()));
		List<String> free = new ArrayList<>(LINKS);
		free.removeAll(usedLinks());
		String number = updated.or(() -> number(options)).orElseGet(() -> takeFirst(free));
		addresses.forEach(address -> file.setAddress(address.name(), number, address));
		options.forEach(option -> file.setOnLink(number, option));
	}

	/** pcs quorum. */
	void quorum(CommandWords words) {
		if (words.take("update")) {
			file.setAll(file.section("quorum"), "", words.lastPairs());
			return;
		}
		words.expect("device");
		if (words.take("add")) {
			if (file.device().isPresent()) {
				throw new NotUnderstood("the quorum device exists already");
			}
			device(words);
			List.of("auto_tie_breaker", "last_man_standing", "last_man_standing_window", "allow_downscale")
					.forEach(name -> file.section("quorum").set(name, ""));
		} else if (words.take("remove", "delete")) {
			file.device().ifPresent(Element::detach);
		} else if (file.device().isEmpty()) {
			throw new NotUnderstood("the quorum device is not defined above this line");
		} else if (words.take("heuristics") && words.take("remove", "delete")) {
			file.section("quorum", "device", "heuristics").detach();
		} else {
			words.expect("update");
			device(words);
		}
	}

	private void device(CommandWords words) {
		Element device = file.section("quorum", "device").set("model", "net");
		Element net = file.section("quorum", "device", "net");
		file.setAll(device, "", words.pairs());
		while (words.hasMore()) {
			if (words.take("heuristics")) {
				file.setAll(file.section("quorum", "device", "heuristics"), "", words.pairs());
			} else {
				words.expect("model");
				words.take("net");
				file.setAll(net, "", words.pairs());
			}
		}
		device.set("votes", net.get("algorithm").equals("ffsplit") ? "1" : "");
		if (net.get("host").isEmpty() || net.get("algorithm").isEmpty()) {
			throw new NotUnderstood("the text does not give the quorum device's host and algorithm");
		}
	}
}
