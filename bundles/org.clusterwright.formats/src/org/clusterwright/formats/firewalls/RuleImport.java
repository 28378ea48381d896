package org.clusterwright.formats.firewalls;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.RawLines;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;

/** Imports what firewall files of our own shape allow beyond the rules that the draft generates anyway. */
record RuleImport(ImportableFormat format, DesignDraft draft) {
	/** Replacing a firewall that was set up some other way could close ports that the design knows nothing about. */
	void leaveUnmanaged() {
		Section section = Parameters.section(draft.design(), "firewall");
		Parameters.set(section, "manage", "no");
		draft.comment(section, List.of("The nodes keep the firewall configuration that they have."));
	}

	/** Nor may nodes that have no firewall get one from an import. */
	void addNone() {
		EffectiveCluster cluster = draft.effective();
		if (!format.generate(cluster).isEmpty() || cluster.networks().usesIpv6() || cluster.services().all().stream().anyMatch(s -> cluster.firewall().closed(s).isPresent())) {
			leaveUnmanaged();
		}
	}

	/** {@code files} are the nodes' versions of one path. */
	void read(NativePath path, List<FoundFile> files, Function<String, Optional<ListedPorts>> listed) {
		new ClientsImport(format, draft, path, files.getFirst()).read();
		Map<FoundFile, List<String>> extra = extraRules(path, files);
		// Only leading ones: a rule after a drop must stay there.
		extra.get(files.getFirst()).stream().takeWhile(r -> !r.contains("drop") && !r.contains("reject")).filter(r -> extra.values().stream().allMatch(e -> e.contains(r)))
				.flatMap(r -> listed.apply(r.strip()).stream()).forEach(p -> p.addTo(draft.design()));
		RawLines raw = new RawLines(draft, path, files);
		extraRules(path, files).forEach((file, rules) -> rules.forEach(rule -> raw.add(file, rule)));
		raw.keep();
	}

	/** The draft is evaluated once for all of them, which is what takes the time. */
	private Map<FoundFile, List<String>> extraRules(NativePath path, List<FoundFile> files) {
		EffectiveCluster cluster = draft.effective();
		Map<FoundFile, List<String>> extra = new LinkedHashMap<>();
		files.forEach(file -> extra.put(file, extraRules(cluster, path, file)));
		return extra;
	}

	private List<String> extraRules(EffectiveCluster cluster, NativePath path, FoundFile file) {
		String node = draft.nodeOf(file).getName();
		Set<String> generated = format.file(cluster, node, path).stream().flatMap(f -> format.facts(path.text(), f.content().text()).stream())
				.map(NativeFact::key).collect(Collectors.toSet());
		return format.facts(path.text(), file.text()).stream().filter(f -> !generated.contains(f.key())).map(f -> indented(file.text(), f)).toList();
	}

	private static String indented(String text, NativeFact fact) {
		int line = text.lastIndexOf('\n', fact.offset() - 1) + 1;
		return text.substring(text.substring(line, fact.offset()).isBlank() ? line : fact.offset(), fact.offset() + fact.length());
	}
}
