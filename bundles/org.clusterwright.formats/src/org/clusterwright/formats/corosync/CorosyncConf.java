package org.clusterwright.formats.corosync;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.config.ConfigEdits;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;

/** /etc/corosync/corosync.conf, the same on every node. */
public final class CorosyncConf implements EditableFormat, ImportableFormat {
	public static final NativePath PATH = new NativePath("/etc/corosync/corosync.conf");
	private static final Pattern SECTION = Pattern.compile("(?m)^[ \\t]*+(?:totem|nodelist|quorum|logging)[ \\t]*+\\{");

	@Override
	public String id() {
		return "corosync.conf";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return List.of(new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, CorosyncPrinter.print(CorosyncTree.of(cluster)), Optional.empty()));
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new ConfigEdits(this, CorosyncParser::parse, CorosyncTree::derived, Map.of("totem", "totem", "quorum", "votequorum", "logging", "logging"))
				.changes(cluster, node, file, edited);
	}

	@Override
	public boolean wants(String path) {
		return path.endsWith("/corosync.conf");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return SECTION.matcher(file.text()).find();
	}

	@Override
	public boolean listsNodes() {
		return true;
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new CorosyncImport(files, draft).nodes();
	}

	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		new CorosyncImport(files, draft).settings();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return CorosyncParser.parse(text).facts();
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		return CorosyncImport.version(used) > CorosyncImport.version(other) ? "its config_version is higher" : ImportableFormat.super.precedence(used, other);
	}
}
