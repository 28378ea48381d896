package org.clusterwright.core.imports.merge;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.imports.GeneratedFacts;
import org.clusterwright.core.imports.merge.Evidence.Subject;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativePath;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.Stacks;

/**
 * Suggests edits as if the user had pasted the imported version over a generated file. This finds the right place where the two designs are structured
 * differently, for example one fence device per node against several single ones.
 */
final class FormatEdits {

	/** {@code text} is generated from the imported design, so it has our layout and no passwords. */
	private record Paste(EditableFormat format, Optional<String> node, NativePath path, String text) {

		/** Keyed by place and description, which stay the same while other edits change the design. */
		Map<String, DesignChange> ways(EffectiveCluster cluster) {
			Map<String, DesignChange> ways = new LinkedHashMap<>();
			cluster.nodes().stream().filter(n -> node.map(n.name().value()::equals).orElse(true)).limit(1).flatMap(owner -> changes(cluster, owner))
					.forEach(change -> change.ways().forEach(way -> ways.putIfAbsent(change.place().offset() + way.description(), way)));
			return ways;
		}

		private Stream<NativeChange> changes(EffectiveCluster cluster, EffectiveNode owner) {
			return format.generate(cluster).stream().filter(f -> f.path().equals(path) && f.node().map(owner::equals).orElse(true))
					.flatMap(file -> format.changes(cluster, owner, file, text).stream());
		}

		Edit edit(String id) {
			return new Edit(Optional.empty(),
					copy -> Optional.ofNullable(ways(Stacks.effective(copy.cluster())).get(id)).ifPresent(way -> way.change().run()));
		}
	}

	private FormatEdits() {
	}

	static List<Edit> of(Map<Subject, Mismatch> mismatches, DesignFacts design, DesignFacts imported) {
		Set<Paste> pastes = new LinkedHashSet<>();
		mismatches.forEach((subject, mismatch) -> {
			if (subject.format() instanceof EditableFormat format) {
				GeneratedFacts theirs = imported.in(subject.format());
				Optional<String> owner = mismatch.file().node();
				Set<NativePath> paths = Stream.of(theirs.of(owner, subject.key()), design.in(subject.format()).of(subject.node(), subject.key()))
						.flatMap(List::stream).map(g -> g.file().path()).filter(format::edits).collect(Collectors.toSet());
				theirs.filesOf(owner).filter(f -> paths.contains(f.path()))
						.forEach(f -> pastes.add(new Paste(format, f.node().flatMap(n -> subject.node()), f.path(), f.content().text())));
			}
		});
		// Raw text would satisfy the comparison but hide a node or service from every check.
		return pastes.stream().flatMap(paste -> paste.ways(design.cluster()).entrySet().stream()
				.filter(way -> way.getValue().reach() != NativeChange.Reach.RAW).map(way -> paste.edit(way.getKey()))).toList();
	}
}
