package org.clusterwright.core.imports;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.WholeFiles;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.lines.PlacedLines;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;

/** The facts in the files that a design generates in one format, each with its origin. */
public final class GeneratedFacts {
	/** {@code value} has the real passwords where the fact has placeholders. */
	public record Generated(NativeFact fact, String value, NativeFile file) {
		/** Prefers what is written in the design to what is derived, and that to defaults. */
		Origin origin() {
			Origin best = file.content().spans().getFirst().origin();
			int rank = 0;
			for (int at = fact.offset(); at < fact.offset() + Math.max(1, fact.length()); at++) {
				Origin origin = file.content().originAt(at).orElse(best);
				int own = origin instanceof Origin.Set ? 3 : origin instanceof Origin.Derived ? 2 : 1;
				if (own >= rank) {
					best = origin;
					rank = own;
				}
			}
			return best;
		}

		boolean agreesWith(NativeFact other) {
			return value.equals(other.value()) || fact.value().equals(other.value()) || isSecret() && DesignDraft.isMasked(other.value());
		}

		boolean isSecret() {
			return fact.value().contains(Secrets.MARK);
		}
	}

	private final ImportableFormat format;
	private final EffectiveCluster cluster;
	private final Map<String, String> secrets;
	private final List<NativeFile> files;
	private final Map<NativeFile, List<Generated>> byFile = new IdentityHashMap<>();
	private final Map<Optional<String>, Map<String, List<Generated>>> byNode = new HashMap<>();

	public GeneratedFacts(ImportableFormat format, EffectiveCluster cluster, Map<String, String> secrets) {
		this.format = format;
		this.cluster = cluster;
		this.secrets = secrets;
		this.files = PlacedLines.into(format.compared(cluster), cluster);
	}

	/** What a node's files say under a key; what any node's files say if the node is not known. */
	public List<Generated> of(Optional<String> node, String key) {
		return byNode.computeIfAbsent(node, n -> filesOf(n).flatMap(f -> in(f).stream()).collect(Collectors.groupingBy(g -> g.fact().key()))).getOrDefault(key, List.of());
	}

	public List<Generated> in(NativeFile file) {
		return byFile.computeIfAbsent(file, f -> format.facts(f.path().text(), f.content().text()).stream().map(fact -> new Generated(fact, filled(fact.value()), f)).toList());
	}

	public Stream<NativeFile> filesOf(Optional<String> name) {
		List<EffectiveNode> named = cluster.nodes().stream().filter(n -> name.filter(g -> g.equals(n.name().value()) || g.equals(n.hostName().value())).isPresent()).toList();
		List<EffectiveNode> nodes = named.isEmpty() ? cluster.nodes() : named;
		List<NativeFile> whole = nodes.isEmpty() ? WholeFiles.of(cluster, Optional.empty()) : nodes.stream().flatMap(n -> WholeFiles.of(cluster, Optional.of(n)).stream()).toList();
		Set<NativePath> replaced = whole.stream().map(NativeFile::path).collect(Collectors.toSet());
		return Stream.concat(whole.stream().filter(f -> format.wants(f.path().text())),
				files.stream().filter(f -> !replaced.contains(f.path()) && f.node().map(nodes::contains).orElse(true)));
	}

	private String filled(String value) {
		return value.contains(Secrets.MARK) ? Secrets.PLACEHOLDER.matcher(value).replaceAll(m -> Matcher.quoteReplacement(secrets.getOrDefault(m.group(1), m.group()))) : value;
	}
}
