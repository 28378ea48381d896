package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The options of one pcs command, which may stand anywhere among its words. */
final class PcsOptions {
	private static final Set<String> WITH_VALUE = Set.of("-f", "-u", "-p", "--group", "--before", "--after", "--name",
			"--corosync_conf", "--request-timeout", "--token", "--transport", "--output-format", "--node", "--watchdog",
			"--device", "--rrpmode", "--addr0", "--addr1", "--mcast0", "--mcast1", "--mcastport0", "--mcastport1",
			"--ttl0", "--ttl1", "--wait_for_all", "--auto_tie_breaker", "--last_man_standing", "--netmtu", "--join",
			"--last_man_standing_window", "--token_coefficient", "--consensus", "--miss_count_const",
			"--fail_recv_const", "--encryption");
	/** pcs 0.9 has these as options; later versions have them as words. */
	private static final Set<String> AS_WORDS = Set.of("--clone", "--master", "--promotable");

	private final Map<String, List<String>> values = new HashMap<>();
	private final CommandWords words;

	PcsOptions(CommandWords all) {
		List<Word> plain = new ArrayList<>();
		boolean ended = false;
		while (all.hasMore()) {
			Word word = new Word(all.peek(), all.line());
			String text = all.next("");
			if (ended || !text.startsWith("-") || text.matches("(?i)-(?:[0-9]++|inf(?:inity)?)")) {
				plain.add(word);
			} else if (text.equals("--")) {
				ended = true;
			} else if (AS_WORDS.contains(text) && plain.size() > 1 && plain.get(1).text().equals("create")) {
				plain.add(new Word(text.substring(2), word.line()));
			} else if (word.isPair()) {
				add(word.pair().name(), word.pair().value());
			} else {
				add(text, WITH_VALUE.contains(text) ? all.next("the value of " + text) : "");
			}
		}
		words = new CommandWords(plain, all.line());
	}

	private void add(String option, String value) {
		values.computeIfAbsent(option, _ -> new ArrayList<>()).add(value);
	}

	CommandWords words() {
		return words;
	}

	boolean has(String option) {
		return values.containsKey(option);
	}

	List<String> all(String option) {
		return values.getOrDefault(option, List.of());
	}

	Optional<String> value(String option) {
		return Optional.ofNullable(values.get(option)).map(List::getLast);
	}
}
