package org.clusterwright.formats.drbd;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Statements;

/** The configuration of DRBD, the same on every node: normally /etc/drbd.conf, global_common.conf and a .res file for each resource. */
public final class DrbdConf implements EditableFormat, ImportableFormat {
	private static final Pattern WANTED = Pattern.compile("(?:/drbd\\.conf|/drbd\\.d/[^/]+|\\.res|/global_common\\.conf|/drbdadm[_-]dump[^/]*)$");


	@Override
	public String id() {
		return "drbd";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Replication replication = cluster.replication();
		return replication.design().stream().flatMap(d -> new DrbdWriter(cluster.design(), replication).files(d).entrySet().stream())
				.<NativeFile>map(f -> new NativeFile.Whole(new NativePath(f.getKey()), 0644, NativeSyntax.DRBD, DrbdPrinter.print(f.getValue()), Optional.empty())).toList();
	}

	@Override
	public boolean edits(NativePath path) {
		return DrbdFiles.isAllowed(path.text());
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return cluster.replication().design().map(d -> new DrbdEdits(cluster, d, file, edited).changes()).orElse(List.of());
	}

	@Override
	public boolean wants(String path) {
		return WANTED.matcher(path).find();
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(DrbdFiles.MAIN), Probe.files(DrbdFiles.DIRECTORY + "*"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return DrbdImport.recognises(file.text());
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new DrbdImport(draft).read(files);
	}

	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		Statements.first(draft.design(), Drbd.class).ifPresent(drbd -> new DerivedValues(draft, drbd).shortenPeers());
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return DrbdMeaning.of(text);
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		return DrbdSource.hasUsualName(used) && !DrbdSource.hasUsualName(other) ? "DRBD reads that file" : ImportableFormat.super.precedence(used, other);
	}
}
