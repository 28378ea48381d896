package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.text.XmlEscape;

/** The CIB that one or more texts of pcs or crmsh describe, and the way back from its lines to theirs. */
public final class CibText {
	/** A line of one of the texts, counted from 1. */
	public record Source(FoundFile file, int line) {
	}

	/** What became of a line before the CIB was imported. */
	public enum Reading {
		/** It went into the CIB, or changed it. */
		READ,
		/** It does not configure anything. */
		LEFT_ALONE,
		/** It was not understood. */
		LEFT_OUT
	}

	/** {@code why} is empty for a line that was read for the CIB. */
	public record Line(Place place, Reading reading, String why) {
	}

	private static final Pattern PATH = Pattern.compile("(?i)/etc/[^/]*\\.(?:txt|crm|pcs)|/etc/(?:pcs|crm)[^/]*+"
			+ "|/sos_commands/pacemaker/(?:pcs_config|crm_configure_show)");
	private static final Pattern OF_COROSYNC = Pattern.compile("corosync\\.conf|(?<![\\w-])(?:quorum |totem |addr="
			+ "|sbd enable|cluster (?:setup|config|link|node (?:add|remove|delete) ))");
	private static final Pattern QUORUM_LISTING = Pattern
			.compile("\\s*+Options:\\s*+(?:(?:Device|wait_for_all|auto_tie_breaker|last_man_standing\\w*+):|\\z)");
	/** The status of Pacemaker and that of cman each share a line with the listings, but go on differently. */
	private static final Pattern IN_STATUS = Pattern
			.compile("(?m)^(?:Node Attributes:\\r?\\n\\h*+\\* |Cluster Name: \\S++\\r?\\nCluster Id:)");

	private final NavigableMap<Integer, FoundFile> byFirstLine = new TreeMap<>();
	private final Map<FoundFile, Lines> places = new IdentityHashMap<>();
	private final Remarks remarks = new Remarks();
	private final Set<String> clusterNames = new TreeSet<>();
	private final StringBuilder xml = new StringBuilder();
	private final List<Integer> origins = new ArrayList<>();
	private final ClusterNodes nodes;
	private final TextSettings settings;

	/**
	 * Reads the texts in order, as if they were one.
	 *
	 * @param others the other files of the import; a corosync.conf among them gives the nodes their IDs
	 */
	public CibText(List<FoundFile> texts, List<FoundFile> others) {
		this(texts, others, true);
	}

	/** @param takesSettings false to leave out what the texts say about corosync and SBD */
	public CibText(List<FoundFile> texts, List<FoundFile> others, boolean takesSettings) {
		TextCib cib = new TextCib(remarks, takesSettings);
		nodes = new ClusterNodes(cib, others);
		CommandText script = new CommandText(cib, nodes);
		int firstLine = 0;
		for (FoundFile file : texts) {
			byFirstLine.put(firstLine, file);
			places.put(file, new Lines(file.text()));
			String text = file.text().replace("\r", "");
			script.read(text, firstLine);
			noteCrmListing(text, firstLine);
			markGaps(cib, text.split("\n"), firstLine);
			cib.section("crm_config").all().stream().filter(pair -> pair.get("name").equals("cluster-name"))
					.forEach(pair -> clusterNames.add(pair.get("value")));
			firstLine += text.split("\n", -1).length;
		}
		script.finish();
		noteUndefined(cib);
		print(cib.root());
		settings = new TextSettings(cib, texts.getFirst(), others, takesSettings);
	}

	private void markGaps(TextCib cib, String[] lines, int firstLine) {
		for (int i = 0; i < lines.length; i++) {
			Optional<String> why = remarks.whyLeftOut(firstLine + i);
			if (why.isPresent() && CommandText.mayConfigure(lines[i], why.get())) {
				remarks.markGap();
				if (OF_COROSYNC.matcher(lines[i]).find()) {
					cib.corosync().markGap();
				}
			} else if (why.isPresent() && CommandText.isOtherCommand(lines[i], why.get())) {
				remarks.miss(Unimported.OTHER_COMMANDS);
			}
		}
	}

	/** What the texts say apart from the CIB. */
	public TextSettings settings() {
		return settings;
	}

	/** Whether a CIB has the names that the texts give their cluster and corosync's nodes. */
	public boolean mayDescribe(String otherCib) {
		return Stream.concat(clusterNames.stream(), settings.nodeNames().stream())
				.allMatch(name -> otherCib.contains("=\"" + name + "\""));
	}

	/** Whether something that may configure the cluster was not understood. */
	public boolean hasGaps() {
		return remarks.hasGaps();
	}

	/** What reading the texts has guessed. */
	public Set<ImportGuess> guesses() {
		return Set.copyOf(remarks.guesses());
	}

	/** What the texts have or may have, and the CIB has not, apart from {@link #hasGaps}. */
	public Set<Unimported> unread() {
		return Set.copyOf(remarks.unread());
	}

	/** Whether the nodes are only those that the texts happen to mention. */
	public boolean guessesNodes() {
		return nodes.areGuessed();
	}

	/** The names of the nodes whose IDs are made up, because neither the texts nor the other files give them. */
	public Set<String> numberedNodes() {
		return Set.copyOf(nodes.numbered());
	}

	/** Whether a file in a folder or archive is worth a look, judging by its path. */
	public static boolean wants(String path) {
		return PATH.matcher(path).matches();
	}

	/**
	 * How many lines of a file are clearly pcs or crm commands, crmsh's statements, or from a listing of pcs.
	 *
	 * @param evenInComments whether {@code # pcs ...} counts, which in a file of another kind is a comment
	 */
	public static long typicalLines(String text, boolean evenInComments) {
		if (QUORUM_LISTING.matcher(text).lookingAt()) {
			return 1;
		}
		return text.stripLeading().startsWith("<") || text.contains("</cib>") ? 0
				: text.lines().filter(line -> LineKinds.isTypical(line, evenInComments)).count()
						- IN_STATUS.matcher(text).results().count();
	}

	/** crmsh prints the nodes first, and every running cluster has properties, which come near the end. */
	private void noteCrmListing(String text, int firstLine) {
		if (!text.stripLeading().matches("(?s)node (?:[0-9]++:|\\$id=).*+")) {
			return;
		}
		List<String> lines = text.stripTrailing().lines().toList();
		if (lines.stream().noneMatch(line -> line.strip().matches("(?:property|commit|xml <cluster_property_set).*+"))
				&& remarks.notes().stream().noneMatch(note -> note.kind() == Kind.TRUNCATED)) {
			remarks.note(firstLine + lines.size() - 1, Kind.TRUNCATED, "the text seems truncated: the output of crm"
					+ " configure show goes on to the cluster's properties");
		}
		if (text.contains("dc-version=")) {
			remarks.noteOnce(firstLine, Kind.MISSING, "crmsh does not print everything, such as the IDs of operations"
					+ " and"
					+ " the order of the resources; for an exact copy, import the output of cibadmin --query");
		}
	}

	private void noteUndefined(TextCib cib) {
		for (Element element : cib.section("constraints").all()) {
			TextCib.references(element).stream().filter(id -> cib.find(id).isEmpty()).forEach(id -> remarks.noteOnce(
					element.line(), Kind.MISSING, "a constraint names the resource " + id
					+ ", which the text does not define"));
		}
	}

	/** Each attribute gets a line of its own if it came from another line than its element. */
	private void print(Element element) {
		if (element.line() == Element.NO_LINE && element.children().isEmpty()
				&& element.is("fencing-topology", "rsc_defaults", "op_defaults", "tags", "alerts", "acls")) {
			return;
		}
		startLine(element.is("nvpair") && element.has("value") ? element.attributes().get("value").line()
				: element.line());
		xml.append('<').append(element.tag());
		element.attributes().forEach((name, value) -> {
			if (value.line() != origins.getLast() && !element.is("nvpair")) {
				startLine(value.line());
			}
			xml.append(' ').append(name).append("=\"").append(XmlEscape.ATTRIBUTE.escape(value.text())).append('"');
		});
		xml.append(element.children().isEmpty() ? "/>" : ">");
		if (!element.children().isEmpty()) {
			element.children().forEach(this::print);
			xml.append("</").append(element.tag()).append('>');
		}
	}

	private void startLine(int origin) {
		xml.append(origins.isEmpty() ? "" : "\n");
		origins.add(origin);
	}

	/** The names that the texts give their cluster. More than one means that they do not belong together. */
	public List<String> clusterNames() {
		return List.copyOf(clusterNames);
	}

	/** Whether the texts configure nothing. */
	public boolean isEmpty() {
		return origins.stream().allMatch(line -> line == Element.NO_LINE);
	}

	/** The CIB. */
	public String xml() {
		return xml + "\n";
	}

	/** Where a line of {@link #xml}, counted from 1, came from. Empty for what every CIB has. */
	public Optional<Source> source(int xmlLine) {
		return xmlLine > origins.size() || origins.get(xmlLine - 1) == Element.NO_LINE ? Optional.empty()
				: Optional.of(at(origins.get(xmlLine - 1)));
	}

	private Source at(int line) {
		Map.Entry<Integer, FoundFile> file = byFirstLine.floorEntry(Math.max(0, line));
		return new Source(file.getValue(), Math.max(0, line) - file.getKey() + 1);
	}

	/** The whole line, without its line break. */
	public Place place(Source source) {
		return places.get(source.file()).line(source.line());
	}

	/** What the user should know about the texts, apart from the lines that were left out. */
	public List<ImportNote> notes() {
		return remarks.notes().stream().distinct().map(note -> new ImportNote(at(note.line()).file().name(),
				place(at(note.line())), note.kind(), note.text())).toList();
	}

	/** The lines of one of the texts, without blank lines and comments. */
	public List<Line> lines(FoundFile file) {
		int first = byFirstLine.entrySet().stream().filter(e -> e.getValue() == file).findFirst().orElseThrow()
				.getKey();
		List<String> text = List.of(file.text().split("\n"));
		List<Line> lines = new ArrayList<>();
		for (int i = 0; i < text.size(); i++) {
			int line = first + i;
			Place place = places.get(file).line(i + 1);
			if (!text.get(i).isBlank()) {
				String use = settings.comeFrom(line) ? "it sets up corosync or SBD" : "";
				remarks.whyLeftOut(line).map(why -> new Line(place, Reading.LEFT_OUT, why))
						.or(() -> Optional.of(new Line(place, Reading.READ, use)).filter(_ -> remarks.wasRead(line)))
						.or(() -> remarks.whyLeftAlone(line).map(why -> new Line(place, Reading.LEFT_ALONE, why)))
						.ifPresent(lines::add);
			}
		}
		return lines;
	}
}
