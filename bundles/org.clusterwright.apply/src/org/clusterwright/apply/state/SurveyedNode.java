package org.clusterwright.apply.state;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.formats.osrelease.OsRelease;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.status.readers.DrbdState;
import org.clusterwright.status.readers.FeatureSet;
import org.clusterwright.status.readers.NodeMask;

/**
 * What one node answered, read once. It may hold passwords. What depends on a program or a daemon is a {@link Fact}.
 * The rest is plain, because {@link Survey} accepts no answer without it.
 */
public final class SurveyedNode {
	private static final String FILE = "file ";
	private static final Pattern CMAP_LINE = Pattern.compile("(?m)^(\\S+) \\(\\w+\\) = (.*)$");
	private static final Pattern STAT_LINE = Pattern.compile("(?m)^([0-7]{1,4}) (\\S+) (.*)$");

	private record Stat(int mode, String modified) {
	}

	private final String name;
	private final Map<String, Fact<String>> answers;
	private final Map<String, Stat> stats = new HashMap<>();
	private final Fact<Map<String, String>> facts;
	private final Fact<Map<String, String>> packages;
	private final Fact<Map<String, String>> units;
	private final Fact<Map<String, String>> cmap;
	private final Fact<CibElement> cib;
	private final Fact<CibElement> storedCib;
	private final Fact<ClusterMonitor> monitor;
	private final Fact<DrbdState> drbd;

	/** For answers of which none has failed. What they leave out is absent. */
	public SurveyedNode(String name, Map<String, String> sections) {
		this(known(sections), name);
	}

	private SurveyedNode(Map<String, Fact<String>> answers, String name) {
		this.name = name;
		this.answers = new LinkedHashMap<>(answers);
		STAT_LINE.matcher(answer("modes").ifKnown().orElse("")).results()
				.forEach(line -> stats.put(line.group(3), new Stat(Integer.parseInt(line.group(1), 8), line.group(2))));
		facts = answer("facts").map(SurveyedNode::readPairs);
		packages = answer("packages").map(SurveyedNode::readPairs);
		units = read("units", SurveyedNode::readUnits);
		cmap = read("cmap", SurveyedNode::readCmap);
		cib = read("cib", SurveyedNode::readCib);
		storedCib = read("stored-cib", SurveyedNode::readCib);
		monitor = read("monitor", ClusterMonitor::parse);
		// On cman, the answer is /proc/drbd.
		drbd = answer("drbd").ifKnown().flatMap(DrbdState::read).<Fact<DrbdState>>map(Fact.Known::new)
				.orElseGet(() -> read("drbd-state", DrbdState::read));
	}

	/** @param answers by the headings in survey.sh */
	public static SurveyedNode of(String name, Map<String, Fact<String>> answers) {
		return new SurveyedNode(answers, name);
	}

	private static Map<String, Fact<String>> known(Map<String, String> sections) {
		Map<String, Fact<String>> answers = new TreeMap<>();
		sections.forEach((heading, text) -> answers.put(heading, new Fact.Known<>(text)));
		return answers;
	}

	/** An answer that its reader does not understand becomes unknown. */
	private <T> Fact<T> read(String heading, Function<String, Optional<T>> reader) {
		Fact<T> fact = answer(heading).flatMap(text -> reader.apply(text).<Fact<T>>map(Fact.Known::new)
				.orElseGet(() -> Sections.unknown(name, heading, "the answer cannot be read")));
		fact.whyUnknown().ifPresent(reason -> answers.put(heading, new Fact.Unknown<>(reason)));
		return fact;
	}

	private static Map<String, String> readPairs(String text) {
		Map<String, String> pairs = new LinkedHashMap<>();
		text.lines().filter(line -> !line.isBlank()).map(line -> line.split(" ", 2))
				.forEach(words -> pairs.put(words[0], words.length > 1 ? words[1].strip() : ""));
		return Collections.unmodifiableMap(pairs);
	}

	private static Optional<Map<String, String>> readUnits(String text) {
		Map<String, String> states = new HashMap<>();
		for (String block : text.strip().split("\n\n")) {
			Map<String, String> properties = readPairs(block.replace('=', ' '));
			if (!properties.containsKey("Names")) {
				return Optional.empty();
			}
			Stream.of(properties.get("Names").split(" "))
					.forEach(unit -> states.putIfAbsent(unit, properties.getOrDefault("UnitFileState", "")));
		}
		return Optional.of(states);
	}

	private static Optional<Map<String, String>> readCmap(String text) {
		Map<String, String> values = new TreeMap<>();
		CMAP_LINE.matcher(text).results().forEach(line -> values.put(line.group(1), line.group(2).strip()));
		return values.isEmpty() ? Optional.empty() : Optional.of(Collections.unmodifiableMap(values));
	}

	private static Optional<CibElement> readCib(String text) {
		return CibElement.parse(text).filter(root -> root.children("configuration").findAny().isPresent());
	}

	/** As the design calls the node. */
	public String name() {
		return name;
	}

	/** Absent also for a question that was not asked. */
	public Fact<String> answer(String heading) {
		return answers.getOrDefault(heading, new Fact.Absent<>());
	}

	/** Why each question without an answer has none, by its heading. */
	public Map<String, String> unknowns() {
		Map<String, String> reasons = new LinkedHashMap<>();
		answers.forEach((heading, fact) -> fact.whyUnknown().ifPresent(reason -> reasons.put(heading, reason)));
		return reasons;
	}

	/** The answers that are known. */
	public Map<String, String> sections() {
		Map<String, String> known = new LinkedHashMap<>();
		answers.forEach((heading, fact) -> fact.ifKnown().ifPresent(text -> known.put(heading, text)));
		return known;
	}

	/** Empty if it is absent. It must not be unknown. */
	public String section(String heading) {
		return answer(heading).value().orElse("");
	}

	public List<String> lines(String heading) {
		return section(heading).lines().filter(line -> !line.isBlank()).toList();
	}

	/** A section with lines of a name and a value. */
	public Map<String, String> pairs(String heading) {
		return readPairs(section(heading));
	}

	public String fact(String fact) {
		return facts.value().orElse(Map.of()).getOrDefault(fact, "");
	}

	public Fact<String> osRelease() {
		return answer("os-release");
	}

	public Fact<String> redhatRelease() {
		return answer("redhat-release");
	}

	/** The stack that a practice cluster was started for. Only a command for a practice cluster asks for it. */
	public Optional<String> practiceStack() {
		return answer("practice").value().map(String::strip);
	}

	public boolean isSimulated() {
		return practiceStack().isPresent();
	}

	/** Debian's packages start a cluster of this one node, which has quorum and a CIB like any other. */
	public boolean runsSampleCluster() {
		return cmap.ifKnown().filter(values -> "debian".equals(values.get("totem.cluster_name"))
				&& "127.0.0.1".equals(values.get("nodelist.node.0.ring0_addr"))).isPresent();
	}

	public boolean runs(String process) {
		return lines("processes").contains(process);
	}

	/** The versions of those of the design's packages that are installed, by name. */
	public Fact<Map<String, String>> packages() {
		return packages;
	}

	/** Whether the file, its pending copy and its patched form were each read, or found missing. */
	public boolean hasSeen(String path) {
		return Stream.of(FILE, "patched ", "before active", "before absent")
				.noneMatch(kind -> answer(kind + path).isUnknown());
	}

	/** Symbolic links are followed. Empty means that it is missing only if {@link #hasSeen} holds. */
	public Optional<String> file(String path) {
		return answer(FILE + path).ifKnown();
	}

	/** The symbolic link that the path is, or that leads to it. */
	public Optional<String> link(String path) {
		return Optional.ofNullable(pairs("links").get(path));
	}

	/** Whether the path is a symbolic link that belongs to root, as a package's does, and lies below no other. */
	public boolean isRootsLink(String path) {
		return "0".equals(pairs("links").get("owner:" + path));
	}

	public List<String> paths() {
		return sections().keySet().stream().filter(heading -> heading.startsWith(FILE))
				.map(heading -> heading.substring(FILE.length())).sorted().toList();
	}

	/** Whether an interrupted apply may have replaced the file without putting it into effect. */
	public boolean isPending(String path) {
		return Stream.of("before active", "before absent").anyMatch(kind -> answer(kind + path).ifKnown().isPresent());
	}

	/** The files that are {@linkplain #isPending pending}. */
	public List<String> pendingPaths() {
		return sections().keySet().stream().filter(heading -> heading.startsWith("before "))
				.map(heading -> heading.substring(heading.indexOf('/'))).distinct().toList();
	}

	/** The version of a file that is in effect, as far as apply knows. */
	public Optional<String> activeFile(String path) {
		return isPending(path) ? answer("before active" + path).ifKnown() : file(path);
	}

	public Optional<Integer> mode(String path) {
		return Optional.ofNullable(stats.get(path)).map(Stat::mode);
	}

	/** False if that is not known. */
	public boolean isOwnedBy(String path, String userAndGroup) {
		return owner(path).filter(userAndGroup::equals).isPresent();
	}

	/** As USER:GROUP. */
	public Optional<String> owner(String path) {
		return answer("modes").ifKnown().orElse("").lines().map(line -> line.split(" ", 2))
				.filter(words -> words.length == 2 && words[1].equals(path)).map(words -> words[0]).findFirst();
	}

	/** In seconds since 1970. */
	public Optional<String> modified(String path) {
		return Optional.ofNullable(stats.get(path)).map(Stat::modified);
	}

	/** When the file was written, in the form of the journal's times, which sorts as text. */
	public Optional<String> written(String path) {
		return modified(path).filter(time -> time.matches("\\d{1,12}"))
				.map(time -> Instant.ofEpochSecond(Long.parseLong(time)).toString());
	}

	/** Whether that entry is an apply to all nodes, and nobody has written the file since it looked at it. */
	public boolean isUnchangedSince(JournalEntry entry, String path) {
		return entry.job().isEmpty() && entry.without().isEmpty()
				&& written(path).filter(time -> time.compareTo(entry.started()) < 0).isPresent();
	}

	/** Whether the file is still as some bundle installed it. */
	public boolean isFromBundle(String path) {
		return file(path).map(text -> Sha256.of(text.getBytes(StandardCharsets.UTF_8)) + " " + path)
				.filter(lines("installed")::contains).isPresent();
	}

	/** Marks stand for work that an apply has begun on the node, and not finished. */
	public boolean hasMark(String mark) {
		return lines("marks").contains(mark) && !staleMarks().contains(mark);
	}

	/** See {@link StaleMarks}. */
	public List<String> staleMarks() {
		return lines("stale-marks");
	}

	/** Without passwords in what messages quote: the complaints of programs and of agents. */
	SurveyedNode masked(NodeMask mask) {
		Map<String, Fact<String>> all = new LinkedHashMap<>(answers);
		unknowns().forEach((heading, why) -> all.put(heading, new Fact.Unknown<>(mask.hide(why))));
		// A heading with a path is that of a file, which is compared byte for byte.
		all.replaceAll((heading, fact) -> heading.contains("/") ? fact : fact.map(mask::hideInExitReasons));
		return all.equals(answers) ? this : of(name, all);
	}

	SurveyedNode withStaleMarks(List<String> marks) {
		Map<String, Fact<String>> all = new LinkedHashMap<>(answers);
		all.put("stale-marks", new Fact.Known<>(String.join("\n", marks)));
		return marks.isEmpty() ? this : of(name, all);
	}

	/** As the kernel has it. Absent on a practice node, which has no kernel of its own. */
	public Fact<DrbdState> drbd() {
		return drbd;
	}

	/** Empty where sbd is not installed, or has not answered. */
	public Optional<SbdState> sbd() {
		return answer("sbd").ifKnown().flatMap(SbdState::read);
	}

	/** Of the Pacemaker that is installed. */
	public Optional<FeatureSet> featureSet() {
		return answer("features").ifKnown().flatMap(FeatureSet::read);
	}

	/** The checksum of a key file. */
	public Optional<String> key(String path) {
		return lines("keys").stream().filter(line -> line.endsWith("  " + path)).map(l -> l.split(" ")[0]).findFirst();
	}

	/** systemd's UnitFileState, which is "" for a unit that does not exist. Empty if systemd has not told. */
	public Optional<String> unitState(String unit) {
		return units.ifKnown().map(states -> states.get(unit.contains(".") ? unit : unit + ".service"));
	}

	/** Whether a unit starts at boot; empty if it is missing, or cannot be switched. */
	public Optional<Boolean> startsAtBoot(String unit) {
		return unitState(unit).filter(state -> state.matches("enabled|disabled")).map("enabled"::equals);
	}

	/** corosync's settings and state; empty unless it answers. */
	public Map<String, String> cmap() {
		return cmap.ifKnown().orElse(Map.of());
	}

	/** What corosync-quorumtool prints after a label such as "Flags". Empty unless corosync answers. */
	public Optional<String> quorum(String label) {
		return answer("quorum").ifKnown().stream().flatMap(String::lines).filter(line -> line.startsWith(label + ":"))
				.map(line -> line.substring(label.length() + 1).strip()).findFirst();
	}

	/** A copy of the live CIB. Absent if Pacemaker does not run. */
	public Fact<CibElement> cib() {
		return cib.map(CibElement::copy);
	}

	/** A copy of the CIB on the disk, which is read only if there is no live one. */
	public Fact<CibElement> storedCib() {
		return storedCib.map(CibElement::copy);
	}

	/** Empty unless Pacemaker answers. */
	public Optional<ClusterMonitor> monitor() {
		return monitor.ifKnown();
	}

	@Override
	public String toString() {
		return name;
	}

	/** The stack that is made for its system, if that is known. */
	public Optional<String> stack() {
		return osRelease().ifKnown().flatMap(text -> OsRelease.read(text).stack("")).map(Object::toString);
	}
}
