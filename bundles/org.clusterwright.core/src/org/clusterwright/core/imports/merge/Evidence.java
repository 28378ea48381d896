package org.clusterwright.core.imports.merge;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.imports.GeneratedFacts;
import org.clusterwright.core.imports.GeneratedFacts.Generated;
import org.clusterwright.core.imports.ImportedFile;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Secrets;

/** What the source files prove. A file proves its own values, and the absence of settings that would be in that file. A missing file proves nothing. */
final class Evidence {

	/** Identifies a mismatch across the states of a design. {@code node} is the existing design's name for the file's owner. */
	record Subject(ImportableFormat format, Optional<String> node, String key) {
	}

	private record Source(ImportableFormat format, Optional<String> node, FoundFile file, List<NativeFact> facts) {
		Subject subject(NativeFact fact) {
			return new Subject(format, node, fact.key());
		}
	}

	private final DesignFacts imported;
	private final List<Source> sources = new ArrayList<>();
	private final Set<Subject> stated = new HashSet<>();
	private final List<FoundFile> unassigned = new ArrayList<>();

	Evidence(List<ImportedFile> files, DesignFacts imported, DesignFacts design) {
		this.imported = imported;
		// If the sources describe a single node and name it, the import has given it all of their files.
		Optional<String> onlyNode = files.stream().flatMap(f -> f.file().node().stream()).findFirst().filter(n -> imported.cluster().nodes().size() == 1);
		for (ImportableFormat format : NativeFormats.importable(design.cluster().stack())) {
			boolean perNode = design.differsByNode(format);
			Set<List<Object>> seen = new HashSet<>();
			files.stream().filter(f -> f.format().equals(format.id())).map(ImportedFile::inFormat).forEach(file -> {
				Optional<String> node = file.node().or(() -> onlyNode).flatMap(name -> nodeCalled(name, design.cluster()));
				if (node.isEmpty() && perNode) {
					unassigned.add(file);
				} else if (seen.add(List.of(node, file.path(), file.text()))) {
					sources.add(new Source(format, node, file, format.facts(file.path(), file.text()).stream().filter(fact -> !format.isState(fact)).toList()));
				}
			});
		}
		sources.forEach(source -> source.facts().forEach(fact -> stated.add(source.subject(fact))));
	}

	private static Optional<String> nodeCalled(String name, EffectiveCluster cluster) {
		List<String> names = cluster.nodes().stream().map(n -> n.name().value()).toList();
		return names.contains(name) ? Optional.of(name) : names.stream().filter(n -> name.startsWith(n + ".") || n.startsWith(name + ".")).findFirst();
	}

	/** Files that differ from node to node and belong to none of the design's nodes. */
	List<FoundFile> unassigned() {
		return unassigned;
	}

	Map<Subject, Mismatch> against(DesignFacts design, Predicate<ImportableFormat> formats) {
		Map<Subject, Mismatch> found = new LinkedHashMap<>();
		for (Source source : sources) {
			if (formats.test(source.format())) {
				GeneratedFacts generated = design.in(source.format());
				source.facts().forEach(fact -> compare(source, fact, generated).ifPresent(m -> found.putIfAbsent(source.subject(fact), m)));
				covered(source, generated).flatMap(file -> generated.in(file).stream()).map(Generated::fact).filter(fact -> isAbsent(source, fact)).forEach(
						fact -> found.putIfAbsent(source.subject(fact), new Mismatch(source.file(), fact.key(), Optional.of(fact.value()), Optional.empty())));
			}
		}
		return found;
	}

	private Optional<Mismatch> compare(Source source, NativeFact fact, GeneratedFacts generated) {
		List<Generated> own = generated.of(source.node(), fact.key());
		if (own.stream().anyMatch(g -> agree(g.value(), fact.value())) || own.isEmpty() && source.format().leftAlone(fact)) {
			return Optional.empty();
		}
		return Optional.of(new Mismatch(source.file(), fact.key(), own.stream().findFirst().map(Generated::value), Optional.of(fact.value())));
	}

	/** The design does not know the values of its secrets, and a sosreport masks passwords. */
	private static boolean agree(String generated, String found) {
		return generated.equals(found) || DesignDraft.isMasked(found) && found.length() > 1 || generated.contains(Secrets.MARK)
				&& found.matches(Stream.of(Secrets.PLACEHOLDER.split(generated, -1)).map(Pattern::quote).collect(Collectors.joining(".*", "(?s)", "")));
	}

	/** Listings of storage are often partial. And what the imported design generates too is implied by the sources without being spelled out. */
	private boolean isAbsent(Source source, NativeFact fact) {
		return source.format().isAddition(fact) && !stated.contains(source.subject(fact))
				&& imported.in(source.format()).of(source.file().node(), fact.key()).stream().noneMatch(g -> agree(g.value(), fact.value()));
	}

	/** The generated files that a source stands for, whatever it is called. */
	private static Stream<NativeFile> covered(Source source, GeneratedFacts generated) {
		Set<String> paths = new HashSet<>(Set.of(source.file().path()));
		source.facts().forEach(fact -> generated.of(source.node(), fact.key()).forEach(g -> paths.add(g.file().path().text())));
		return generated.filesOf(source.node()).filter(file -> paths.contains(file.path().text()));
	}

	/** Tells whether a generated value is in a file that was among the sources. */
	Predicate<DesignFacts.Entry> coverage(DesignFacts design) {
		Set<String> covered = new HashSet<>();
		sources.forEach(s -> covered(s, design.in(s.format())).forEach(f -> covered.add(f.node().flatMap(n -> s.node()).orElse("") + f.path().text())));
		return entry -> covered.contains(entry.path()) || covered.contains(entry.node() + entry.path());
	}
}
