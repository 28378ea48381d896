package org.clusterwright.formats.edits;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.WholeFiles;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.edit.AddressUses;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.findings.Place;

/** Chooses how a generated file is edited in place. Every file can be: by its format's own rules if it has any, otherwise by its trace. */
public final class FileEditors {
	private record Traced(NativeFormat format) implements EditableFormat {
		@Override
		public List<NativeFile> generate(EffectiveCluster cluster) {
			return format.generate(cluster);
		}

		@Override
		public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
			return new TracedEdits(format, cluster, node, file, edited).changes();
		}
	}

	/** Files that the design holds as {@code raw PATH at file}. */
	private record Verbatim() implements EditableFormat {
		@Override
		public List<NativeFile> generate(EffectiveCluster cluster) {
			return cluster.nodes().stream().flatMap(n -> WholeFiles.of(cluster, Optional.of(n)).stream()).toList();
		}

		@Override
		public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
			Raw raw = WholeTexts.of(cluster, Optional.of(node.design())).get(file.path().text());
			DesignChange way = new DesignChange(Reach.HERE, "change the raw text for " + file.path(), () -> raw.setText("\n" + AddressUses.withPlaceholders(raw, edited)));
			return List.of(NativeChange.of(Place.START, List.of(way), "A raw block cannot hold this text.", Optional.of(raw)));
		}
	}

	private FileEditors() {
	}

	/** The editor for a file that {@code formats} or a raw block generate for the node. */
	public static EditableFormat of(List<NativeFormat> formats, EffectiveCluster cluster, String node, NativePath path) {
		NativeFormat format = Stream.concat(Stream.of(new Verbatim()), formats.stream()).filter(f -> f.file(cluster, node, path).isPresent()).findFirst().orElseThrow();
		return format instanceof EditableFormat own && own.edits(path) ? own : new Traced(format);
	}
}
