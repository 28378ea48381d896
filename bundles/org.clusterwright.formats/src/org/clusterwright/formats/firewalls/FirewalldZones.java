package org.clusterwright.formats.firewalls;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Place;

/** firewalld zones for the cluster's networks and a policy for its services. The node's own zones are left alone. */
public final class FirewalldZones implements EditableFormat, ImportableFormat {
	private static final Pattern LISTED = Pattern.compile("<port port=\"(?<range>[0-9-]+)\" protocol=\"(?<protocol>tcp|udp)\"/>");
	private static final Pattern CLIENT = Pattern.compile("<rule [^>]*><source address=\"(?<client>[^\"]+)\"/><destination address=\"(?<address>[^\"]+)\"/><port [^>]*><accept/></rule>");
	/** Elements that open nothing, or that every generated policy has. */
	private static final Pattern FRAME = Pattern.compile("(?:short|description)\\b.*|ingress-zone name=ANY|egress-zone name=HOST");

	@Override
	public String id() {
		return "firewalld";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (!cluster.firewall().managed().value()) {
			return List.of();
		}
		RawFragments raw = new RawFragments(cluster);
		return cluster.nodes().stream().flatMap(n -> new ZonePrinter(cluster, n, raw).files().stream()).toList();
	}

	@Override
	public boolean wants(String path) {
		return path.startsWith(ZonePrinter.ZONES + "/") && path.endsWith(".xml") || path.equals(ZonePrinter.POLICY.text());
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(ZonePrinter.ZONES + "/*.xml"), Probe.files(ZonePrinter.POLICY.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return (file.text().contains("<zone") || file.text().contains("<policy")) && root(file.text()).isPresent();
	}

	private static Optional<Element> root(String text) {
		return new XmlParser().read(text).tree().stream().filter(t -> t instanceof Element e && e.name().matches("zone|policy")).map(Element.class::cast).findFirst();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		String name = path.substring(path.lastIndexOf('/') + 1);
		return root(text).stream().flatMap(r -> r.elements().stream()).filter(e -> !FRAME.matcher(meaning(e)).matches())
				.map(e -> new NativeFact(name + " " + meaning(e), "", e.offset(), e.source().length())).toList();
	}

	private static String meaning(Element element) {
		return Stream.of(Stream.of(element.name()), element.attributes().stream().map(a -> a.name() + "=" + a.value()).sorted(),
				element.elements().stream().map(FirewalldZones::meaning)).flatMap(s -> s).collect(Collectors.joining(" "));
	}

	/** The node's own zones. */
	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}

	@Override
	public void missing(DesignDraft draft) {
		new RuleImport(this, draft).addNone();
	}

	/** Which ports the design opens anyway is known only after all other formats have finished. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		RuleImport rules = new RuleImport(this, draft);
		Map<String, List<FoundFile>> byPath = files.stream().collect(Collectors.groupingBy(FoundFile::path));
		List<FoundFile> main = byPath.getOrDefault(ZonePrinter.ZONES + "/cluster.xml", List.of());
		if (main.isEmpty() || main.stream().anyMatch(f -> !root(f.text()).orElseThrow().attributes().isEmpty())) {
			rules.leaveUnmanaged();
			return;
		}
		Stream.concat(generate(draft.effective()).stream().map(NativeFile::path), Stream.of(ZonePrinter.POLICY)).distinct().filter(p -> byPath.containsKey(p.text()))
				.forEach(path -> rules.read(path, byPath.get(path.text()), rule -> listed(path, rule)));
	}

	private static boolean admitsSsh(String zone) {
		return root(zone).stream().flatMap(r -> r.elements().stream()).anyMatch(e -> meaning(e).equals("service name=ssh"));
	}

	/** A port in a zone is only open to that zone's sources. */
	private static Optional<ListedPorts> listed(NativePath path, String rule) {
		return ListedPorts.in(rule, LISTED).filter(p -> path.equals(ZonePrinter.POLICY));
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		List<ReadError> errors = new XmlParser().read(edited).errors();
		if (!errors.isEmpty()) {
			return List.of(NativeChange.of(errors.getFirst().place(), List.of(), "The XML is not well-formed: " + errors.getFirst().message(), Optional.empty()));
		}
		if (admitsSsh(file.content().text()) && !admitsSsh(edited)) {
			List<Effective<String>> now = cluster.firewall().sshClients();
			List<String> rest = (now.isEmpty() ? cluster.networks().all().stream().flatMap(n -> cluster.subnets().all(n).stream()).map(s -> s.value().toString())
					: now.stream().map(Effective::value)).filter(subnet -> !file.content().text().contains("<source address=\"" + subnet + "\"")).toList();
			return List.of(NativeChange.of(Place.START, NewClient.ofSsh(cluster, rest), "Say who may use SSH with firewall { ssh-clients SUBNET }.", Optional.empty()));
		}
		return new TracedEdits(this, cluster, node, file, edited).changes(d -> d.newLine().filter(l -> d instanceof NativeDiff.Added)
				.flatMap(l -> listed(file.path(), l.key())).map(p -> p.addition(cluster.design())).or(() -> NewClient.in(d, CLIENT, cluster))
				.orElseGet(() -> TracedEdits.keepRaw(d, node.design(), file.path())));
	}
}
