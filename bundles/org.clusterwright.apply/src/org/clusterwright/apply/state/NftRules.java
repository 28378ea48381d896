package org.clusterwright.apply.state;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** A listing of "nft list ruleset". */
public record NftRules(String listing) {
	/** The lines of each chain or set, by a name such as "chain input of table inet filter". */
	private Map<String, String> blocks() {
		Map<String, String> blocks = new LinkedHashMap<>();
		String table = "";
		String block = "";
		for (String line : listing.lines().toList()) {
			if (line.startsWith("table ")) {
				table = line.replaceFirst(" \\{.*", "");
				block = table;
			} else if (line.startsWith("\t")) {
				block = line.matches("\t\\w.* \\{") ? line.strip().replace(" {", " of " + table) : block;
				blocks.merge(block, line + "\n", String::concat);
			}
		}
		return blocks;
	}

	/** The lines of the chains and sets that a file has too. The others belong to other programs. */
	public String partOf(NftRules file) {
		Map<String, String> own = blocks();
		return file.blocks().keySet().stream().map(name -> own.getOrDefault(name, "")).collect(Collectors.joining());
	}

	/** Whether it has more than the one chain of a generated file. */
	public boolean hasOtherChains() {
		return blocks().keySet().stream().anyMatch(name -> !name.equals("chain input of table inet filter"));
	}
}
