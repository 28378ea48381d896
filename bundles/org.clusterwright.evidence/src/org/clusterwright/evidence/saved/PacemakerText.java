package org.clusterwright.evidence.saved;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.core.readers.CrmMon;

/** Reads one output of crm_mon, which "pcs status" and "crm status" pass on. Unknown lines are skipped. */
final class PacemakerText {
	static final String MAINTENANCE = "The cluster will not attempt to start, stop or recover services";
	static final String ALL_STOPPED = "The cluster will keep all resources stopped";
	static final String FENCING_OFF = "stonith-enabled=false";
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
	static final Pattern ONCE = Pattern.compile("Last updated:|Current DC:|Online: \\[|(?i)Full list of resources");
	static final Pattern SIGN = Pattern.compile(String.join("|", "Current DC: \\w", NODES, NODE + "$", PRIMITIVE,
			"(?:Clone|Master/Slave) Set: \\S+ \\[", "Failed Fencing Actions:$", FailedAction.SIGN.pattern()));

	/** A primitive with all of its instances, or a clone or bundle whose members are not listed. */
	static final class Resource {
		String id;
		/** The outermost group, clone or bundle around it, or else itself. */
		Resource top = this;
		/** Where it runs and has not failed. The name is empty if the output lacks it. */
		final Set<String> nodes = new LinkedHashSet<>();
		/** Pacemaker's own words, and group, clone, bundle, parent, stonith and twice. */
		final Set<String> flags = new HashSet<>();
		final List<String> lines = new ArrayList<>();

		boolean is(String flag) {
			return flags.contains(flag) || top.flags.contains(flag);
		}

		boolean lacksPromotion() {
			return is("promotable") && !is("Promoted") && !is("target-role") && !is("disabled");
		}
	}

	record Node(String name, String state, String line) {
	}

	record Fencing(String status, String reason, String line) {
	}

	final List<Line> lines = new ArrayList<>();
	final Map<String, Node> nodes = new LinkedHashMap<>();
	final Map<String, Resource> resources = new LinkedHashMap<>();
	final Map<String, List<FailedAction>> failures = new LinkedHashMap<>();
	final Map<String, List<Fencing>> fencings = new LinkedHashMap<>();
	/** By resource, the nodes on which its fail count has reached the threshold. */
	private final Map<String, Set<String>> exhausted = new HashMap<>();
	private String countedNode = "";
	private Resource parent;
	private int parentIndent;
	/** With --group-by-node, resources stand below their node. */
	private String nodeAbove = "";

	PacemakerText(List<Line> pasted) {
		pasted.forEach(this::join);
		for (Line line : lines) {
			line.match(NODES).ifPresent(match -> words(match.group(2)).forEach(name -> nodes.put(name,
					new Node(name, match.group(1).replace("Online", "online"), line.text()))));
			line.match(NODE).ifPresent(match -> nodes.put(match.group(1),
					new Node(match.group(1), match.group(2), line.text())));
			line.match("\\w*Node ([^ :@]+).*|.* (?i:resources):")
					.ifPresent(match -> nodeAbove = Objects.toString(match.group(1), ""));
			line.match(PARENT).ifPresent(match -> parent(line, match));
			line.match(PRIMITIVE).ifPresent(match -> primitive(line, match));
			line.match(ROLE + "s?(?: \\(.*\\))?: \\[.*").filter(match -> parent != null)
					.ifPresent(match -> state(parent, line, line.text()));
			line.match(FENCING).ifPresent(match -> fencings.computeIfAbsent(match.group(1), key -> new ArrayList<>())
					.add(new Fencing(match.group(2), Objects.toString(match.group(3), ""), line.text())));
			line.match("Node:? ([^ :]+)(?: \\(\\S+\\))?:").ifPresent(match -> countedNode = match.group(1));
			line.match("(\\S+): migration-threshold=([1-9]\\d{0,8}) fail-count=(\\d{1,9})\\b.*")
					.filter(match -> Integer.parseInt(match.group(3)) >= Integer.parseInt(match.group(2)))
					.ifPresent(match -> exhausted.computeIfAbsent(CrmMon.withoutNumber(match.group(1)),
							key -> new LinkedHashSet<>()).add(countedNode));
			FailedAction.read(line).ifPresent(failure -> failures
					.computeIfAbsent(owner(failure), key -> new ArrayList<>()).add(failure));
		}
		// XML lists the replicas of a bundle among the nodes.
		nodes.keySet().removeIf(name -> bundle(name).isPresent());
		resources.values().removeIf(one -> one.flags.contains("parent") || one.lines.isEmpty());
		resources.values().forEach(one -> one.nodes.addAll(one.top.nodes.stream().limit(MOST_NODES).toList()));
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

	private void parent(Line line, MatchResult match) {
		String kind = match.group(1).endsWith("Group") ? "group" : match.group(1).endsWith("Set") ? "clone" : "bundle";
		if (kind.equals("group") && match.group(2).contains(":")) {
			// It is an instance of the clone above.
			return;
		}
		parent = resource(match.group(kind.equals("clone") && match.group(3) != null ? 3 : 2));
		parentIndent = line.indent();
		parent.flags.add(kind);
		parent.flags.addAll(words(match.group(4) + (match.group(1).startsWith("Master") ? " promotable" : "")));
	}

	private void primitive(Line line, MatchResult match) {
		String id = CrmMon.withoutNumber(match.group(1));
		boolean isInside = parent != null && (line.indent() > parentIndent || id.equals(parent.id)
				|| parent.is("clone") && !id.equals(match.group(1)));
		Optional<Resource> bundle = isInside && parent.is("bundle") ? Optional.of(parent) : bundle(id);
		if (bundle.isPresent() && match.group(2).matches(".*:(IPaddr2|remote)") && !line.text().contains("FAILED")) {
			return;
		}
		Resource resource = bundle.orElseGet(() -> resource(id));
		if (isInside && resource != parent) {
			resource.top = parent;
			parent.flags.add("parent");
		} else if (!isInside && parent != null) {
			parentIndent = Integer.MAX_VALUE;
		}
		if (match.group(2).startsWith("stonith:")) {
			resource.flags.add("stonith");
		}
		if (words(new Line(match.group(3), 0).find("\\[ (.*) \\]$")).size() > 1) {
			resource.flags.add("twice");
		}
		state(resource, line, match.group(3));
	}

	private void state(Resource resource, Line line, String text) {
		Line state = new Line(text.replace("target-role:Stopped", "disabled"), 0);
		List<String> words = words(state.text());
		boolean isFailed = words.contains("FAILED") && !text.contains("failure ignored");
		resource.lines.add(line.text());
		Stream.of("disabled", "blocked", "unmanaged", "maintenance", "target-role", "ORPHANED")
				.filter(words::contains).forEach(resource.flags::add);
		if (isFailed) {
			resource.flags.add("FAILED");
		} else if (!words.contains("Stopped") && !(text.startsWith("FAILED (") && nodeAbove.isEmpty())) {
			String named = state.find(text.contains("[") ? "\\[([^\\]]*)" : ROLE + " (?!" + ROLE + "\\b)([^ (]+)");
			List<String> at = (named.isBlank() ? List.of(nodeAbove) : words(named)).stream().filter(name -> !nodes
					.containsKey(name) || !nodes.get(name).state().equals("UNCLEAN (offline)")).toList();
			resource.nodes.addAll(at);
			if (!at.isEmpty() && !state.find("\\b(Masters?|Promoted|Promoting)\\b").isEmpty()) {
				resource.top.flags.add("Promoted");
			} else if (!state.find("^(Slave|Unpromoted)").isEmpty()) {
				resource.flags.add("promotable");
			}
		}
	}

	private String owner(FailedAction failure) {
		return bundle(failure.resource()).or(() -> bundle(failure.node())).map(bundle -> bundle.id)
				.orElse(failure.resource());
	}

	private Optional<Resource> bundle(String part) {
		return Optional.ofNullable(resources.get(part.replaceFirst("(-docker|-podman|-ip)?-[\\d.]+$", "")))
				.filter(resource -> resource.is("bundle"));
	}

	private Resource resource(String id) {
		Resource resource = resources.computeIfAbsent(id, key -> new Resource());
		resource.id = id;
		return resource;
	}

	private static List<String> words(String text) {
		return Stream.of(text.split("[ (),:]+")).filter(word -> !word.isEmpty()).toList();
	}

	/** One failed start bars a node, unless start-failure-is-fatal is off, which only the fail counts would show. */
	List<String> barred(Resource one) {
		Stream<String> unstarted = failures.getOrDefault(one.id, List.of()).stream()
				.filter(failure -> countedNode.isEmpty() && failure.task().equals("start")).map(FailedAction::node);
		return Stream.concat(exhausted.getOrDefault(one.id, Set.of()).stream(), unstarted)
				.filter(node -> !one.nodes.contains(node)).distinct().toList();
	}

	Condition condition(Resource one) {
		if (one.nodes.isEmpty() && !one.is("FAILED") && (one.is("ORPHANED") || one.is("disabled"))) {
			return one.is("ORPHANED") ? Condition.DELETED : Condition.DISABLED;
		}
		return one.nodes.isEmpty() || one.lacksPromotion() ? Condition.DOWN
				: one.is("FAILED") || !barred(one).isEmpty() ? Condition.BARRED : Condition.RUNNING;
	}

	boolean listsStopped() {
		return !Line.quote(lines, "(?i)(full list of|inactive) resources:").isEmpty();
	}

	/** The nodes whose state begins like this. */
	List<String> nodesIn(String state) {
		Pattern pattern = Pattern.compile(state);
		return nodes.values().stream().filter(node -> pattern.matcher(node.state).lookingAt()).map(Node::name).toList();
	}

	List<String> nodeLines(List<String> names) {
		return names.stream().map(name -> nodes.get(name).line).toList();
	}

	List<String> ids(Predicate<Resource> test) {
		return resources.values().stream().filter(test).map(resource -> resource.id).toList();
	}

	boolean says(String text) {
		return lines.stream().anyMatch(line -> line.text().equals(text));
	}
}
