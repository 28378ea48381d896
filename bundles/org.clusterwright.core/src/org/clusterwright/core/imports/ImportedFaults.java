package org.clusterwright.core.imports;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.imports.SavedConfiguration.Fault;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.FindingTexts;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.text.WordList;

/**
 * Picks the problems of an imported design that its sources prove. A design fills the gaps between its sources with
 * defaults, and has a node for every machine, so each problem needs a whole file that shows it.
 */
final class ImportedFaults {
	private static final Pattern KEEPS_QUORUM = Pattern.compile("(?m)^[^#\\n]*?(?:(?:two_node|auto_tie_breaker"
			+ "|expected_votes)\\W++1\\b|\\bdevice\\s*+\\{|<quorumd)");

	private final ImportedDesign imported;
	private final EffectiveCluster cluster;
	private final Optional<FoundFile> cman;
	private final Optional<FoundFile> cib;
	private final Optional<FoundFile> membership;
	private final List<EffectiveNode> listed;

	ImportedFaults(ImportedDesign imported, EffectiveCluster cluster) {
		this.imported = imported;
		this.cluster = cluster;
		cman = whole("cluster.conf");
		cib = whole("cib.xml");
		membership = cman.or(() -> whole("corosync.conf"));
		listed = cluster.nodes().stream().filter(node -> files("cluster.conf", "corosync.conf", "cib.xml")
				.anyMatch(file -> mentions(file, node.name().value()))).toList();
	}

	Stream<Fault> faults() {
		Optional<Fault> off = cib.flatMap(file -> fencingSwitch().map(key -> new Fault("fencing-off", "Fencing is off ("
				+ key + "=false), so a lost node is not fenced, and its resources may run twice.", file.name())));
		return Stream.of(imported.findings().stream().filter(finding -> finding.severity() != Severity.INFO)
				.flatMap(finding -> proven(finding).stream()), strangersToCman(), off.or(this::unfenced).stream())
				.flatMap(faults -> faults);
	}

	static Fault fault(Code code, FoundFile file, String... args) {
		return new Fault(code.id(), FindingTexts.message(code, List.of(args)) + ".", file.name());
	}

	private Optional<Fault> proven(Finding finding) {
		boolean allListed = listed.size() == cluster.nodes().size();
		Optional<FoundFile> source = switch (finding.code()) {
			case RING_ON_LOOPBACK, RING_NAME_DIFFERS, RING_ON_NO_NIC, HOST_IS_NO_NODE -> ringSource(finding);
			case NODE_ID_MISSING, DUPLICATE_NODE_ID, TWO_NODE_COUNT -> cman.filter(_ -> allListed);
			case TWO_NODE_LOST -> membership.filter(file -> allListed && losesQuorum(file));
			case ORDER_CYCLE, CONSTRAINTS_CONFLICT, RESOURCE_NOWHERE, NOTIFY_MISSING -> cib;
			default -> Optional.empty();
		};
		return source.map(file -> new Fault(finding.code().id(), switch (finding.code()) {
			case TWO_NODE_LOST -> "The cluster has two nodes, but neither two_node nor a third vote, so one node alone "
					+ "has no quorum. Set two_node" + (cman.isPresent() ? " and expected_votes" : "") + " to 1.";
			case TWO_NODE_COUNT -> "two_node is set, but the number of nodes is " + listed.size() + ".";
			default -> finding.message() + ".";
		}, file.name()));
	}

	private Optional<FoundFile> ringSource(Finding finding) {
		String node = finding.values("node").getFirst();
		if (membership.isEmpty() || !finding.values("fatal").contains("true")) {
			return Optional.empty();
		} else if (finding.code() == Code.HOST_IS_NO_NODE) {
			return filesOf(node, "corosync.conf").findFirst().filter(_ -> hasAllNetworkFiles(node));
		}
		String name = finding.values("name").getFirst();
		String address = finding.named().get("address");
		// The copies of corosync.conf may differ, as they do on purpose in bindnetaddr.
		Optional<FoundFile> own = filesOf(node, "corosync.conf").findFirst().filter(_ -> cman.isEmpty())
				.or(() -> membership).filter(file -> mentions(file, name));
		if (own.isEmpty() || finding.code() == Code.RING_ON_NO_NIC && !hasAllNetworkFiles(node)) {
			return Optional.empty();
		}
		return AddressOwners.address(name).isPresent() ? own : files("hosts").filter(file -> file.text().lines()
				.anyMatch(line -> mentions(line, address) && mentions(line, name))).findFirst();
	}

	/** An import makes a node of a machine that it cannot match by name or address. Only DNS could still match it. */
	private Stream<Fault> strangersToCman() {
		return cluster.nodes().stream().filter(node -> cman.isPresent() && !listed.contains(node))
				.map(node -> node.name().value()).filter(this::hasAllNetworkFiles)
				.filter(name -> filesOf(name, "ifcfg").noneMatch(file -> mentions(file, "dhcp")))
				.filter(name -> filesOf(name, "hosts")
						.anyMatch(file -> listed.stream().allMatch(node -> mentions(file, node.hostName().value()))))
				.flatMap(name -> filesOf(name, "cluster.conf").map(file -> fault(Code.HOST_IS_NO_NODE, file, name)));
	}

	/** A loose file may be one of several, and the import may have left some out. */
	private boolean hasAllNetworkFiles(String node) {
		return filesOf(node, "ifcfg", "interfaces", "keyfiles", "netplan").anyMatch(file -> !file.alone())
				&& imported.notes().stream().noneMatch(note -> note.kind() == ImportNote.Kind.LEFT_OUT
						&& note.place().equals(Place.START) && note.file().matches("(?i).*/net(?:work|plan).*/.*"));
	}

	private boolean losesQuorum(FoundFile file) {
		return (cman.isPresent() || mentions(file, "corosync_votequorum")) && !KEEPS_QUORUM.matcher(file.text()).find()
				&& listed.stream().allMatch(node -> node.votes().value() == 1)
				&& !property("no-quorum-policy").equals("ignore");
	}

	private Optional<String> fencingSwitch() {
		return Stream.of("fencing-enabled", "stonith-enabled").filter(key -> !property(key).isEmpty()).findFirst()
				.filter(key -> CibValues.isFalse(property(key)) && listed.size() != 1);
	}

	private Optional<Fault> unfenced() {
		// Whether the watchdog is enough depends on the votes, which these files may not show.
		if (cman.isEmpty() && cib.isPresent() && cluster.nodes().stream()
				.allMatch(node -> CibTree.graph(cluster).fencing().waitsForWatchdog(node.uname().value()))) {
			return Optional.empty();
		}
		return cman.or(() -> cib).flatMap(file -> {
			List<String> nodes = imported.findings().stream().filter(finding -> finding.code() == Code.NOT_FENCED)
					.map(finding -> finding.args().getFirst())
					.filter(node -> mentions(file, node)).toList();
			return nodes.isEmpty() ? Optional.empty() : Optional.of(new Fault(Code.NOT_FENCED.id(),
					"No fence device is set up to fence " + WordList.of(nodes)
							+ ". When such a node is lost, recovery waits for an administrator.", file.name()));
		});
	}

	private String property(String key) {
		return cib.map(_ -> CibTree.view(cluster).settings("crm_config").get(key)).map(Effective::value).orElse("");
	}

	private Optional<FoundFile> whole(String format) {
		Set<String> cut = imported.notes().stream().filter(note -> note.kind() == ImportNote.Kind.TRUNCATED)
				.map(ImportNote::file).collect(Collectors.toSet());
		return files(format).findFirst().filter(_ -> files(format).map(FoundFile::name).noneMatch(cut::contains));
	}

	private Stream<FoundFile> filesOf(String node, String... formats) {
		return files(formats).filter(file -> file.node().equals(Optional.of(node)));
	}

	private Stream<FoundFile> files(String... formats) {
		return imported.files().stream().filter(file -> List.of(formats).contains(file.format()))
				.map(ImportedFile::file);
	}

	private static boolean mentions(FoundFile file, String word) {
		return mentions(file.text(), word);
	}

	private static boolean mentions(String text, String word) {
		return Pattern.compile("(?i)(?<![\\w-])" + Pattern.quote(word) + "(?![\\w-])").matcher(text).find();
	}
}
