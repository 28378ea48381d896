package org.clusterwright.apply.act;

import static org.clusterwright.apply.state.FirewallRules.KEPT_POLICY;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.state.FirewallRules;
import org.clusterwright.apply.state.NftRules;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepTransition;
import org.clusterwright.formats.setup.PublishedPorts;
import org.clusterwright.model.text.ShellQuote;

/** Changes the running firewall. That is harmless only if it adds permissions to the design's own chain. */
public record ReloadFirewall(Draft draft) {
	public static final String NFTABLES = "/etc/nftables.conf";
	private static final String CHECK = "nft -c -f files" + NFTABLES;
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

	/** Installs the files, and loads them. */
	public void add(StepBuilder step, List<FileChange> files) {
		List<FileChange> rulesets = rulesets(files);
		step.run(Risk.NONE, FileChange.nodes(rulesets), CHECK).install(files);
		addLoad(step, FileChange.nodes(rulesets));
		rulesets.forEach(file -> step.risks(riskOf(file.before(), file.after())));
		addReload(step, FileChange.nodes(zones(files)));
		step.activated(files);
	}

	/**
	 * The same, but old rules stay in force until {@link #addRelease}. They are in a file, since a node may reboot.
	 *
	 * @param kept by the node's name, as {@link FirewallRules#permissions} has them
	 */
	public void addKeeping(StepBuilder step, List<FileChange> files, Map<String, List<String>> kept) {
		List<FileChange> rulesets = rulesets(files);
		List<String> zoned = FileChange.nodes(zones(files));
		zoned.stream().filter(kept::containsKey).forEach(node -> writePolicy(step, node, kept.get(node)));
		step.run(Risk.NONE, FileChange.nodes(rulesets), CHECK).install(files);
		rulesets.stream().filter(file -> kept.containsKey(file.node()))
				.forEach(file -> step.keep(file, insertions(file, kept.get(file.node()))));
		addLoad(step, FileChange.nodes(rulesets));
		for (FileChange file : rulesets) {
			String rest = String.join("\n", kept.getOrDefault(file.node(), List.of()));
			step.risks(riskOf(file.before(), file.after().map(text -> text + "\n" + rest)));
		}
		addReload(step, zoned);
		step.activated(zones(files));
	}

	/** Each line puts its rule first. Guests must not reach a kept port, so the rules against them come last. */
	private static List<String> insertions(FileChange file, List<String> kept) {
		List<String> rules = new ArrayList<>(kept);
		List<String> againstGuests = FileChange.statements(file.after().orElse("")).stream()
				.filter(line -> line.endsWith(" drop comment \"guests only\"")).toList();
		if (!againstGuests.isEmpty()) {
			rules.addAll(againstGuests);
			rules.add("ct state established,related accept");
		}
		return rules.stream().map(FirewallRules.INSERT_RULE::concat).toList();
	}

	private static void writePolicy(StepBuilder step, String node, List<String> rules) {
		List<String> lines = new ArrayList<>(List.of("<ingress-zone name=\"ANY\"/><egress-zone name=\"HOST\"/>"));
		lines.addAll(rules);
		lines.add("</policy>");
		String head = "<policy target=\"CONTINUE\">";
		// firewalld reads only names that end in .xml, and would not start with half of a file.
		String draftFile = KEPT_POLICY + ".new";
		step.run(Risk.NONE, List.of(node), "mkdir -p /etc/firewalld/policies",
				"echo " + ShellQuote.single(head) + " > " + draftFile,
				lines.stream().map(line -> "echo " + ShellQuote.single(line) + " >> " + draftFile)
						.collect(Collectors.joining("\n")), "mv " + draftFile + " " + KEPT_POLICY)
				.leadsTo(new StepTransition.Written(node, KEPT_POLICY,
						Optional.of(head + "\n" + String.join("\n", lines) + "\n")));
	}

	/**
	 * Ends the rules that {@link #addKeeping} has kept.
	 *
	 * @param rulesets the files that it has added them to
	 * @param zoned    the nodes that may have them in firewalld's policy
	 */
	public void addRelease(StepBuilder step, List<FileChange> rulesets, List<String> zoned) {
		step.installAgain(rulesets);
		addLoad(step, FileChange.nodes(rulesets));
		rulesets.forEach(file -> step.risks(riskOf(file.before(), file.after())));
		step.activated(rulesets);
		addRemoval(step, zoned);
		addReload(step, zoned);
	}

	/** Removes firewalld's policy with the kept rules. The next reload ends them. */
	public void addRemoval(StepBuilder step, List<String> nodes) {
		step.run(Risk.NONE, nodes, "rm -f " + KEPT_POLICY);
		nodes.forEach(node -> step.leadsTo(new StepTransition.Written(node, KEPT_POLICY, Optional.empty())));
	}

	public static List<FileChange> rulesets(List<FileChange> files) {
		return files.stream().filter(file -> file.path().equals(NFTABLES)).toList();
	}

	public static List<FileChange> zones(List<FileChange> files) {
		return files.stream().filter(file -> file.path().contains("firewalld")).toList();
	}

	private void addReload(StepBuilder step, List<String> nodes) {
		if (!draft.isSimulated()) {
			List<String> commands = new ArrayList<>(List.of("firewall-cmd --reload"));
			commands.addAll(new PublishedPorts(draft.cluster()).afterReload());
			step.reload(Risk.CONNECTIONS.unchecked("dropping firewalld's runtime settings and closed ports"), nodes,
					commands.toArray(String[]::new));
		}
		nodes.forEach(node -> step.leadsTo(new StepTransition.InEffect(node, FileKind.FIREWALL)));
	}

	/** Loads the file that the nodes have by then. */
	public void addLoad(StepBuilder step, List<String> nodes) {
		step.reload(Risk.CONNECTIONS, nodes, "nft -f " + NFTABLES);
		for (String node : nodes) {
			step.leadsTo(new StepTransition.InEffect(node, FileKind.FIREWALL));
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
		SurveyedNode state = draft.node(node);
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
