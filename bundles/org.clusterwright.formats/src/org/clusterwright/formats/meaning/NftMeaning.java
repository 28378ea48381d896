package org.clusterwright.formats.meaning;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeLine;

/** The rules of nftables.conf. Their order counts, except among neighbors that all accept. */
public final class NftMeaning {
	private static final Pattern PORTS = Pattern.compile("(.*(?:dport|saddr)) ?\\{([^}]*)} ?(.*)");

	private NftMeaning() {
	}

	public static Map<String, String> facts(String text) {
		Map<String, String> facts = new HashMap<>();
		int barriers = 0;
		for (NativeLine line : NativeLine.split(TidyText.withoutHashComments(text))) {
			String rule = line.key().replaceAll("\\s+", " ").replaceFirst("( comment \".*\")?;?$", "");
			if (!rule.isEmpty()) {
				barriers += rule.endsWith(" accept") ? 0 : 1;
				Matcher list = PORTS.matcher(rule);
				for (String single : !list.matches() ? List.of(rule) : Stream.of(list.group(2).split(","))
						.map(port -> list.group(1) + " " + port.strip() + " " + list.group(3)).toList()) {
					facts.put(barriers + " " + single, "");
				}
			}
		}
		return facts;
	}
}
