package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.state.NftRules;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.formats.setup.PublishedPorts;

/** Changes the running firewall. That is harmless only if it adds permissions to the design's own chain. */
public record ReloadFirewall(Draft draft) {
	public static final String NFTABLES = "/etc/nftables.conf";
	/** The lines that make room for the chain. They are no rules. */
	private static final String CLEARING = "flush ruleset|(add|flush|delete) (table|chain) inet filter( input)?";
	private static final Pattern PORTS = Pattern.compile("(.* dport )(?:\\{ (.*) }|(\\S+)) accept( comment .*)?");
	private static final Pattern RANGE = Pattern.compile("(.* dport |.* port=\")([0-9]{1,5})-([0-9]{1,5})(.*)");

	/** The rules of one text that the other does not have. */
	public static List<String> lacking(Optional<String> text, Optional<String> other) {
		Set<String> known = new HashSet<>(FileChange.statements(other.orElse("")));
		return FileChange.statements(text.orElse("")).stream()
				.filter(line -> !known.contains(line) && !line.matches(CLEARING)).toList();
	}

	/** Whether the new file may allow something that the old one does not. */
	public static boolean opens(FileChange file) {
		return !permissions(lacking(file.before(), file.after()))
				.containsAll(permissions(lacking(file.after(), file.before())));
	}

	/** @param rules each accepts something */
	public void addRules(StepBuilder step, String node, List<String> rules) {
		step.reload(Risk.CONNECTIONS, List.of(node), rules.stream()
				.map(rule -> "nft " + quote("add rule inet filter input " + rule)).toArray(String[]::new));
	}

	/** Installs the files, and loads them. */
	public void add(StepBuilder step, List<FileChange> files) {
		List<FileChange> rulesets = files.stream().filter(file -> file.path().equals(NFTABLES)).toList();
		step.run(Risk.NONE, FileChange.nodes(rulesets), "nft -c -f files" + NFTABLES).install(files);
		addLoad(step, FileChange.nodes(rulesets));
		rulesets.forEach(file -> step.risks(riskOf(file.before(), file.after())));
		if (!draft.isSimulated()) {
			List<String> commands = new ArrayList<>(List.of("firewall-cmd --reload"));
			commands.addAll(new PublishedPorts(draft.cluster()).afterReload());
			step.reload(Risk.CONNECTIONS.unchecked("dropping firewalld's runtime settings and closed ports"),
					FileChange.nodes(files.stream().filter(file -> file.path().contains("firewalld")).toList()),
					commands.toArray(String[]::new));
		}
		step.activated(files);
	}

	/** Loads the file that the nodes have by then. */
	public void addLoad(StepBuilder step, List<String> nodes) {
		step.reload(Risk.CONNECTIONS, nodes, "nft -f " + NFTABLES);
		for (String node : nodes) {
			Optional<String> written = draft.node(node).answer("firewall-file").ifKnown();
			step.risks(riskOf(ownRules(node, "firewall"), ownRules(node, "firewall-file")));
			if (FileChange.statements(draft.design().text(node, NFTABLES)).contains("flush ruleset")) {
				step.risks(Risk.CONNECTIONS.unchecked("flushing the rules of other programs"));
			} else if (written.map(NftRules::new).filter(NftRules::hasOtherChains).isPresent()) {
				step.note("Other chains of the old file stay in force until the next boot.");
			}
		}
	}

	/** What a listing has in the chains of the node's file. Empty unless both listings are known. */
	public Optional<String> ownRules(String node, String heading) {
		NodeState state = draft.node(node);
		return state.answer("firewall").ifKnown().flatMap(_ -> state.answer("firewall-file").ifKnown())
				.map(file -> new NftRules(state.section(heading)).partOf(new NftRules(file)));
	}

	/** Nothing tells who uses a port. */
	private static Risk riskOf(Optional<String> before, Optional<String> after) {
		List<String> added = lacking(after, before);
		boolean onlyOpens = added.stream().allMatch(PORTS.asMatchPredicate())
				&& permissions(added).containsAll(permissions(lacking(before, after)));
		return onlyOpens ? Risk.CONNECTIONS : Risk.CONNECTIONS.unchecked("closing ports");
	}

	/** Ports for the same addresses share a rule, which is rewritten when one is added. */
	private static Set<String> permissions(List<String> rules) {
		return rules.stream().flatMap(rule -> {
			Matcher parts = PORTS.matcher(rule);
			return !parts.matches() ? Stream.of(rule)
					: Stream.of(parts.group(parts.group(2) == null ? 3 : 2).split(", ")).map(parts.group(1)::concat);
		}).flatMap(ReloadFirewall::eachPort).collect(Collectors.toSet());
	}

	private static Stream<String> eachPort(String rule) {
		Matcher range = RANGE.matcher(rule);
		return !range.matches() ? Stream.of(rule)
				: IntStream.rangeClosed(Integer.parseInt(range.group(2)), Integer.parseInt(range.group(3)))
						.mapToObj(port -> range.group(1) + port + range.group(4));
	}
}
