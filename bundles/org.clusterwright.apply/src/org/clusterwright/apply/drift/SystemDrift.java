package org.clusterwright.apply.drift;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.NftRules;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.WordList;

/**
 * Asks the nodes what a plan need not know: the running firewall beside its file, and on rhcs3 what starts at boot.
 * A firewall prints its rules in its own words, so it is the node that turns the file into the same words.
 */
final class SystemDrift {
	private static final Pattern FIREWALLD = Pattern.compile("/etc/firewalld/(zones|policies)/([\\w-]+)\\.xml");

	private final Draft draft;
	private final List<SurveyedNode> nodes;
	private final DriftFindings findings;

	SystemDrift(DriftComparison comparison) {
		draft = comparison.draft();
		nodes = comparison.members();
		findings = comparison.findings();
	}

	void find(Shells shells) throws IOException {
		Sections sections = new Sections();
		// The design's values are for one thread, so the scripts are written first.
		Map<String, String> scripts = new LinkedHashMap<>();
		nodes.forEach(node -> scripts.put(node.name(), script(node)));
		scripts.values().removeIf(String::isEmpty);
		List<SurveyedNode> answers = List.copyOf(Shells.inParallel(scripts.keySet(), node -> {
			try {
				return new SurveyedNode(node, sections.read(shells.query(node, sections.function()
						+ DataLines.text(SystemDrift.class, "system.sh") + scripts.get(node)).output()));
			} catch (InterruptedIOException e) {
				throw e;
			} catch (IOException e) {
				// What it has not answered is listed as unchecked.
				return new SurveyedNode(node, Map.of());
			}
		}).values());
		compareFirewalls(answers);
		if (!draft.design().software().hasUnits()) {
			new CmanDrift(draft, answers, findings).compareBoot();
		}
	}

	/** Practice nodes have no firewalld. A file that is missing is reported as such. */
	private List<String> firewallFiles(String node) {
		return draft.design().files(node).stream().map(NativeFile::pathOnNode).distinct()
				.filter(path -> path.matches("/etc/nftables\\.conf|/etc/sysconfig/ip6?tables")
						|| FIREWALLD.matcher(path).matches() && !draft.isSimulated())
				.filter(path -> draft.node(node).file(path).isPresent()).toList();
	}

	private String script(SurveyedNode node) {
		StringBuilder script = new StringBuilder();
		for (String path : firewallFiles(node.name())) {
			String function = path.contains("firewalld") ? "firewalld" : path.contains("nft") ? "nftables" : "iptables";
			script.append("ask_" + function + " " + quote(path) + "\n");
		}
		if (!draft.design().software().hasUnits()) {
			script.append(CmanDrift.bootQuestion(draft, node.name()));
		}
		return script.toString();
	}

	private void compareFirewalls(List<SurveyedNode> answers) {
		Map<String, List<String>> diffs = new LinkedHashMap<>();
		for (SurveyedNode node : answers) {
			StringBuilder diff = new StringBuilder();
			for (String path : firewallFiles(node.name())) {
				String running = node.sections().get("running " + path);
				String written = node.sections().get("written " + path);
				if (node.sections().containsKey("stopped " + path)) {
					diff.append("+" + path + ", but firewalld does not run\n");
				} else if (running == null || written == null) {
					findings.unchecked("The running firewall of " + node.name() + " could not be compared with "
							+ path + ".");
				} else {
					diff.append(diff(path, running, written));
				}
			}
			if (!diff.isEmpty()) {
				diffs.computeIfAbsent(diff.toString(), _ -> new ArrayList<>()).add(node.name());
			}
		}
		if (!diffs.isEmpty()) {
			List<String> names = diffs.values().stream().flatMap(List::stream).sorted().toList();
			String reload = firewallFiles(names.getFirst()).stream().map(SystemDrift::reload).distinct()
					.collect(Collectors.joining("; "));
			findings.add(new Item(Kind.RUNNING, "firewall", "The running firewall is not as its file says on "
					+ WordList.of(names), RunningDrift.hunks(diffs), false, Cause.CLUSTER,
					(reload.startsWith("nft ") ? "Apply puts it back." : "Apply reloads it only when the file changes.")
							+ " To load the file now, run there: " + reload));
		}
	}

	private static String reload(String path) {
		if (path.contains("firewalld")) {
			return "systemctl reload-or-restart firewalld";
		}
		return path.contains("nft") ? "nft -f " + path : "service " + path.replaceFirst(".*/", "") + " restart";
	}

	private static String diff(String path, String running, String written) {
		Set<String> tables = FileChange.statements(written).stream().filter(SystemDrift::beginsTable)
				.collect(Collectors.toSet());
		UnaryOperator<String> rules = path.contains("firewalld") ? SystemDrift::firewalldRules
				: path.contains("nft") ? listing -> new NftRules(listing).partOf(new NftRules(written))
				: listing -> rulesIn(tables, listing);
		return TextLines.compare(rules.apply(running), rules.apply(written)).stream()
				.filter(line -> line.kind() != TextLines.Kind.SAME)
				.map(line -> (line.kind() == TextLines.Kind.ADDED ? "+" : "-") + line.text().strip() + "\n")
				.collect(Collectors.joining());
	}

	private static boolean beginsTable(String line) {
		return line.startsWith("*");
	}

	/** Other programs have tables of their own, and libvirt adds rules for its bridges to those of iptables. */
	private static String rulesIn(Set<String> tables, String listing) {
		StringBuilder rules = new StringBuilder();
		boolean isOurs = false;
		for (String line : FileChange.statements(listing)) {
			isOurs = beginsTable(line) ? tables.contains(line) : isOurs;
			if (isOurs && !line.matches("-A .* -[io] virbr\\d.*")) {
				rules.append(line.replaceFirst(" \\[\\d+:\\d+]$", "")).append('\n');
			}
		}
		return rules.toString();
	}

	/** The first line says whether the zone is active, and NetworkManager puts interfaces in it as it runs. */
	private static String firewalldRules(String listing) {
		return FileChange.statements(listing).stream().skip(1).filter(line -> !line.startsWith("interfaces:"))
				.flatMap(line -> line.startsWith("rule ") || !line.contains(": ") ? Stream.of(line)
						: Stream.of(line.split(": ", 2)[1].split(" ")).map(word -> line.split(":")[0] + ": " + word))
				.filter(line -> !line.endsWith(":")).sorted().map(line -> line + "\n").collect(Collectors.joining());
	}
}
