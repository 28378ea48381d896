package org.clusterwright.core.runbook;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.RichText;

/**
 * A block of commands in the runbook, and where they may be sent. The nodes are read from the caption, so what the reader sees is what is enforced.
 *
 * @param nodes     the only nodes that may get the commands
 * @param onEach    whether all of those nodes run them; otherwise the reader picks one
 * @param inProgram whether the lines are input for a program such as fdisk rather than for the shell
 */
public record RunbookStep(List<String> lines, List<String> nodes, boolean onEach, boolean inProgram) {
	private static final String NAMES = "(`[^`]+`(?:(?:, | and )`[^`]+`)*)";
	private static final Pattern ALL_BUT = Pattern.compile("\\b[Oo]n all nodes but " + NAMES);
	private static final Pattern LOST = Pattern.compile("^Lost node " + NAMES);
	private static final Pattern ALL = Pattern.compile("\\b[Oo]n (both nodes|all nodes|each node)");
	private static final Pattern ANY = Pattern.compile("\\b[Oo]n any node");
	private static final Pattern EACH_OF = Pattern.compile("\\b[Oo]n " + NAMES);
	private static final Pattern ONE_OF = Pattern.compile("(?:\\(|, here )" + NAMES + "\\)?:$");
	/** Commands that only look, or start a service. A list of the dangerous ones would let the next new command through. */
	private static final Pattern HARMLESS = Pattern.compile("(watch )?(cat|tail|grep|less|ls|df|cd|uname|ping|getent|getenforce|ausearch|modinfo|sha256sum"
			+ "|clustat|pvs|vgs|lvs|ccs_config_validate|cman_tool (status|nodes)|fence_tool ls|drbdadm dump|rpm -q|ntpq -p|iptables -L|fdisk -lu"
			+ "|blockdev --get\\w+|sh verify\\.sh)( [^<>`$]*)?|ip (link|addr)|cman_tool version|corosync-objctl|/etc/init\\.d/\\w+ (start|status)"
			+ "|pcs (status( --full| nodes| corosync| resources)?|quorum( device)? status|cluster start|stonith (status|level|history)|constraint|resource failcount show)"
			+ "|crm_mon -1\\w*|corosync-quorumtool -s|corosync-cfgtool -s|corosync -t|dlm_tool ls|chronyc sources|(watch )?drbdadm status( \\w+)*"
			+ "|journalctl( -[bfk]| -[nu] \\w+| --no-pager)*|systemctl (is-active|status) [\\w -]+|dpkg-query -W [\\w .+-]+");

	public RunbookStep {
		lines = List.copyOf(lines);
		nodes = List.copyOf(nodes);
	}

	/** @param previous the step before it in the same section, which a caption such as "In fdisk:" continues */
	static RunbookStep of(Block.Commands commands, List<String> all, Optional<RunbookStep> previous) {
		String caption = commands.where().runs().stream().map(r -> r.style() == RichText.Style.CODE ? "`" + r.text() + "`" : r.text())
				.collect(Collectors.joining());
		RunbookStep anywhere = new RunbookStep(commands.lines().lines().toList(), all, false, caption.startsWith("In `"));
		if (ANY.matcher(caption).find()) {
			return anywhere;
		}
		return named(ALL_BUT, caption, all).map(left -> anywhere.without(left, true))
				.or(() -> named(LOST, caption, all).map(lost -> anywhere.without(lost, false)))
				.or(() -> Optional.of(anywhere.on(all, true)).filter(s -> ALL.matcher(caption).find()))
				.or(() -> named(EACH_OF, caption, all).map(nodes -> anywhere.on(nodes, true)))
				.or(() -> named(ONE_OF, caption, all).map(nodes -> anywhere.on(nodes, false)))
				.or(() -> previous.filter(p -> !caption.isEmpty() && !caption.contains("node")).map(p -> anywhere.on(p.nodes(), false)))
				.orElse(anywhere);
	}

	private static Optional<List<String>> named(Pattern pattern, String caption, List<String> all) {
		return pattern.matcher(caption).results().map(m -> all.stream().filter(n -> m.group(1).contains("`" + n + "`")).toList())
				.filter(nodes -> !nodes.isEmpty()).findFirst();
	}

	private RunbookStep without(List<String> some, boolean each) {
		return on(nodes.stream().filter(n -> !some.contains(n)).toList(), each);
	}

	private RunbookStep on(List<String> some, boolean each) {
		return new RunbookStep(lines, some, each, inProgram);
	}

	/** Whether a line might stop a service or destroy data. Such a line goes to one node at a time, after a confirmation. */
	public boolean needsConfirmation(int line) {
		return inProgram || !isHarmless(lines.get(line));
	}

	static boolean isHarmless(String line) {
		String unquoted = line.replaceAll("'[^']*'", "''");
		return Arrays.stream(unquoted.split("[|&;]+")).allMatch(command -> HARMLESS.matcher(command.strip()).matches());
	}

	/** The groups of nodes that a line may be sent to in one go. */
	public List<List<String>> targets(int line) {
		Stream<List<String>> together = onEach && nodes.size() > 1 && !needsConfirmation(line) ? Stream.of(nodes) : Stream.empty();
		return Stream.concat(together, nodes.stream().map(List::of)).toList();
	}
}
