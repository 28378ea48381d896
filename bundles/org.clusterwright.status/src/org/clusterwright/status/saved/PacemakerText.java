package org.clusterwright.status.saved;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.CrmMon.FailCount;
import org.clusterwright.status.readers.CrmMon.Fencing;
import org.clusterwright.status.readers.CrmMon.Instance;
import org.clusterwright.status.readers.CrmMon.Kind;
import org.clusterwright.status.readers.CrmMon.Node;
import org.clusterwright.status.readers.CrmMon.Resource;

/** Reads one output of crm_mon, which "pcs status" and "crm status" pass on. Unknown lines are counted. */
final class PacemakerText {
	private static final int MOST_NODES = 64;
	private static final String NODES = "(?:Remote)?(Online|OFFLINE): \\[([^\\]]*)\\]?";
	private static final String NODE = "(?:Remote)?Node (\\S+)(?: \\(\\S+\\))?: "
			+ "((?:UNCLEAN|OFFLINE|online|standby|maintenance|pending)(?: \\([^)]*\\))?)(?:[,: ].*)?";
	private static final String ROLE = "(?:Started|Stopped|Master|Slave|Promoted|Unpromoted|FAILED|Starting|Stopping"
			+ "|Promoting|Demoting|Migrating|Monitoring)";
	private static final String PRIMITIVE = "([\\w.:-]++)(?: \\([\\da-f.:]+\\))? ?\\(([a-z]+:[^)]+)\\):? ?"
			+ "((?:ORPHANED |\\(\\S+\\) )?" + ROLE + "\\b.*)";
	private static final String PARENT = "(Resource Group|Clone Set|Master/Slave Set|Container bundle|\\w+ container)"
			+ "(?: set)?: (\\S+?):?(?: \\[(\\S+)\\]:?)?( .*|)";
	private static final String FENCING = "(?:reboot|off|turning off|fencing) of (\\S+) (?:by \\S+ )?(?:for \\S+ )?"
			+ "(?:last )?(failed|pending|success)(?:ful)?(?: \\((?!a later)(.*?)\\))?(?:: \\w+=.*| at .*|)";
	private static final String INSTANCES = "(" + ROLE + ")s?( \\(.*\\)|): \\[([^\\]]*).*";
	private static final String BRIEF = "(\\d{1,6})(?:/(\\d{1,6}))? \\(([a-z]+:[^)]+)\\): ?Active(?: \\S+)?";
	private static final String OWNER = "Node:? ([^ :]+)(?: \\(\\S+\\))?:";
	private static final String COUNT = "(\\S+): migration-threshold=(\\d{1,9}) fail-count=(\\d{1,9}|INFINITY)\\b.*";
	private static final String ATTRIBUTE = "(?:\\+ )?(\\S+) : ?(.*?)( : Connectivity is .*)?";
	static final String BAN = "(\\S+) prevents (\\S+) from running (as \\w+ )?on (\\S+).*";
	static final Pattern ONCE = Pattern.compile("Last updated:|Current DC:|Online: \\[|(?i)Full list of resources");
	static final Pattern SIGN = Pattern.compile(String.join("|", "Current DC: \\w", NODES, NODE + "$", PRIMITIVE,
			"(?:Clone|Master/Slave) Set: \\S+ \\[", "Failed Fencing Actions:$", FailedAction.SIGN.pattern()));

	private final List<Line> lines = new ArrayList<>();
	private final Map<String, Node> nodes = new LinkedHashMap<>();
	/** A clone is listed under the name of what it clones, since its instances may also stand elsewhere. */
	private final Map<String, Resource> tops = new LinkedHashMap<>();
	private final List<FailCount> counts = new ArrayList<>();
	private final List<Fencing> fencings = new ArrayList<>();
	private final Map<Object, String> quotes = new IdentityHashMap<>();
	private final Listing listing = new Listing();
	private final List<FailedAction> probes = new ArrayList<>();
	private String countedNode = "";
	private Resource parent;
	private String parentFlags = "";
	private int parentIndent;
	/** With --group-by-node, resources stand below their node. */
	private String nodeAbove = "";

	PacemakerText(List<Line> pasted) {
		pasted.forEach(this::join);
		for (Line line : lines) {
			line.match(NODES).ifPresent(match -> words(match.group(2))
					.forEach(name -> node(name, match.group(1), line)));
			line.match(NODE).ifPresent(match -> node(match.group(1), match.group(2), line));
			line.match("\\w*Node ([^ :@]+).*|.* (?i:resources):")
					.ifPresent(match -> nodeAbove = Objects.toString(match.group(1), ""));
			line.match(PARENT).ifPresent(match -> parent(line, match));
			line.match(PRIMITIVE).ifPresent(match -> primitive(line, match));
			line.match(INSTANCES).filter(_ -> parent != null).ifPresent(match -> instances(line, match));
			line.match(BRIEF).ifPresent(match -> listing.count(parent == null ? "" : parent.id(), match));
			line.match(ATTRIBUTE).ifPresent(match -> attribute(line, match));
			line.match(FENCING).ifPresent(match -> fencings.add(quoted(new Fencing(match.group(1), "",
					match.group(2), line.find("(a human)"),
					line.find("(\\d{4}-[\\d-]{5} [\\d:.]+(?:Z| [+-][\\d:]+))"), Objects.toString(match.group(3), "")),
					line)));
			line.match(OWNER).ifPresent(match -> countedNode = match.group(1));
			line.match(COUNT).ifPresent(match -> counts.add(new FailCount(CrmMon.withoutNumber(match.group(1)),
					countedNode, match.group(3).equals("INFINITY") ? CrmMon.INFINITY : Long.parseLong(match.group(3)),
					Long.parseLong(match.group(2)))));
		}
		listing.configured = Listing.number(Line.value(lines,
				"(?i)(?:\\d+ nodes? and )?(\\d{1,6}) resource(?: instance)?s? configured.*"));
		listing.disabled = Listing.number(Line.value(lines, "\\d.* configured\\W+(\\d{1,6}) (?:\\w+ )?DISABLED.*"));
		listing.unread = UnreadLines.in(lines, line -> line.starts(FailedAction.SIGN) || Stream.of(NODES, NODE, PARENT,
				PRIMITIVE, INSTANCES, BRIEF, FENCING, OWNER, COUNT, ATTRIBUTE, BAN)
				.anyMatch(form -> line.match(form).isPresent()));
	}

	private void instances(Line line, MatchResult match) {
		String probe = line.find("^Stopped \\(((?i)not installed|invalid parameter)\\)");
		for (String node : words(match.group(3))) {
			instance(parent, parent.id(), "", match.group(1) + " " + node + match.group(2), line);
			if (!probe.isEmpty()) {
				probes.add(new FailedAction(parent.id(), "monitor", node, true, probe, "", line.text()));
			}
		}
	}

	private void attribute(Line line, MatchResult match) {
		if (nodes.containsKey(countedNode)) {
			nodes.get(countedNode).attributes().put(match.group(1), match.group(2));
		}
		if (match.group(3) != null) {
			int expected = Math.max(1, Listing.number(line.find("Expected=(\\d{1,9})")));
			listing.pings.merge(match.group(1), expected, Math::max);
		}
	}

	PacemakerStatus status() {
		tops.values().forEach(this::spreadOverMembers);
		List<FailedAction> failures = Stream.concat(lines.stream().flatMap(line -> FailedAction.read(line).stream()),
				probes.stream()).toList();
		boolean hasCounts = !counts.isEmpty();
		Set<Object> running = tops.values().stream().flatMap(top -> top.instances().stream())
				.filter(one -> !one.isFailed()).map(one -> List.of(one.id(), one.nodes())).collect(Collectors.toSet());
		// One failed start bars a node, unless start-failure-is-fatal is off, which only the fail counts would show.
		failures.stream().filter(one -> !hasCounts && one.task().equals("start")
				&& !running.contains(List.of(one.resource(), List.of(one.node()))))
				.forEach(one -> counts.add(new FailCount(one.resource(), one.node(), 1, 1)));
		String controller = Line.value(lines, "(Current DC: .*)");
		return new PacemakerStatus(new CrmMon(!controller.endsWith(" NONE"), !controller.contains("WITHOUT"),
				Map.of("maintenance-mode", "" + says("The cluster will not attempt to start, stop or recover services"),
						"stop-all-resources", "" + says("The cluster will keep all resources stopped"),
						"stonith-enabled", "" + !says("stonith-enabled=false")),
				List.copyOf(nodes.values()), List.copyOf(tops.values()), failures.stream()
						.map(one -> new CrmMon.Failure("", one.resource(), one.task(), one.node(), "", Map.of()))
						.toList(),
				counts, Line.all(lines, BAN).map(ban -> new CrmMon.Ban(ban.group(1), ban.group(2), ban.group(4),
						-CrmMon.INFINITY, ban.group(3) != null)).toList(), fencings), failures, lines, quotes, listing);
	}

	/** Older versions break long entries, and so do mail programs. */
	private void join(Line line) {
		Line last = lines.isEmpty() ? new Line("", 0) : lines.getLast();
		boolean continues = last.text().length() < 500 && (last.starts(FailedAction.SIGN)
				? !line.find("(^\\): |(?:call|status|exitreason|last-rc-change|queued|exec)=|after \\S+s$)").isEmpty()
						|| last.match(".*exitreason='[^']*").isPresent()
				: last.text().endsWith("):") && line.match(ROLE + "\\b[^:]*").isPresent()
						|| last.match("Current DC: (?!NONE|.*quorum).*").isPresent() && line.text().endsWith("quorum")
						|| line.match("(?:last-failed|last-successful|completed)=.*").isPresent());
		if (continues && !lines.isEmpty() && !line.starts(SIGN)) {
			lines.set(lines.size() - 1, new Line(last.text() + " " + line.text(), last.indent()));
		} else {
			lines.add(line);
		}
	}

	private void node(String name, String state, Line line) {
		Set<String> flags = new HashSet<>(words(state.toLowerCase(Locale.ROOT).replace("on-fail", "standby_onfail")));
		if (!flags.contains("offline") && !flags.contains("pending")) {
			flags.add("online");
		}
		nodes.put(name, quoted(new Node(name, "", flags, false, Optional.empty(), new HashMap<>()), line));
	}

	private void parent(Line line, MatchResult match) {
		Kind kind = match.group(1).endsWith("Group") ? Kind.GROUP
				: match.group(1).endsWith("Set") ? Kind.CLONE : Kind.BUNDLE;
		if (kind == Kind.GROUP && match.group(2).contains(":")) {
			// It is an instance of the clone above.
			return;
		}
		Resource known = top(match.group(kind == Kind.CLONE && match.group(3) != null ? 3 : 2));
		parentFlags = match.group(4);
		parentIndent = line.indent();
		parent = new Resource(known.id(), kind, match.group(1).startsWith("Master")
				|| parentFlags.contains("promotable"), false, known.ids(), known.instances());
		parent.ids().add(match.group(2));
		tops.put(parent.id(), parent);
	}

	private void primitive(Line line, MatchResult match) {
		String id = CrmMon.withoutNumber(match.group(1));
		boolean isInside = parent != null && (line.indent() > parentIndent || id.equals(parent.id())
				|| parent.kind() == Kind.CLONE && !id.equals(match.group(1))
				|| parent.kind() == Kind.BUNDLE && id.startsWith(parent.id() + "-"));
		parentIndent = isInside ? parentIndent : Integer.MAX_VALUE;
		instance(isInside ? parent : top(id), id, match.group(2).replace("::", ":"), match.group(3), line);
	}

	private void instance(Resource top, String id, String agent, String text, Line line) {
		Line state = new Line(text.replace("target-role:Stopped", "disabled"), 0);
		Set<String> flags = new HashSet<>(words((state.text() + (top == parent ? parentFlags : ""))
				.replace("FAILED", "failed").replace("ORPHANED", "orphaned").replace(" ignored", "_ignored")));
		String named = state.find(text.contains("[") ? "\\[([^\\]]*)" : ROLE + " (?!" + ROLE + "\\b)([^ (]+)");
		List<String> at = flags.contains("Stopped") ? List.of() : words(named.isBlank() ? nodeAbove : named);
		if (!at.isEmpty() || !flags.contains("Stopped") && !flags.contains("failed")) {
			flags.add("active");
		}
		top.ids().add(id);
		top.instances().add(quoted(new Instance(id, top.id(), "", agent,
				state.find("(?<!:)(?!FAILED)(" + ROLE + ")"), at,
				state.find("target-role:(\\w+)"), "", flags.contains("disabled"),
				!flags.contains("unmanaged") && !flags.contains("maintenance"), flags), line));
	}

	/** Of a cloned group, only the troubled instances name their members. The others have the same ones. */
	private void spreadOverMembers(Resource top) {
		List<Instance> whole = top.instances().stream().filter(one -> one.agent().isEmpty()).limit(MOST_NODES).toList();
		List<String> members = top.instances().stream().map(Instance::id).distinct()
				.filter(id -> !id.equals(top.id())).toList();
		top.instances().removeIf(one -> !members.isEmpty() && one.agent().isEmpty());
		members.forEach(id -> whole.forEach(one -> top.instances().add(quoted(new Instance(id, one.top(), "", "",
				one.role(), one.nodes(), one.targetRole(), "", one.isDisabled(), one.isManaged(), one.flags()),
				new Line(quotes.get(one), 0)))));
	}

	private Resource top(String id) {
		return tops.computeIfAbsent(id,
				_ -> new Resource(id, Kind.PRIMITIVE, false, false, new HashSet<>(), new ArrayList<>()));
	}

	private <T> T quoted(T part, Line line) {
		quotes.put(part, line.text());
		return part;
	}

	private static List<String> words(String text) {
		return Stream.of(text.split("[ (),:]+")).filter(word -> !word.isEmpty()).toList();
	}

	private boolean says(String text) {
		return lines.stream().anyMatch(line -> line.text().equals(text));
	}
}
