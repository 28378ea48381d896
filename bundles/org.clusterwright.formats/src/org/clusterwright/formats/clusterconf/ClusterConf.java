package org.clusterwright.formats.clusterconf;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FencingByHardware;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;

/** /etc/cluster/cluster.conf, the same on every node: cman, fenced, corosync, qdiskd, dlm and rgmanager read it. It can hold passwords. */
public final class ClusterConf implements EditableFormat, ImportableFormat {
	/** How fragments of a design call the file. */
	static final String NAME = "cluster.conf";
	public static final NativePath PATH = new NativePath("/etc/cluster/cluster.conf");
	private static final Pattern FILE_NAME = Pattern.compile("/cluster\\.conf(?:\\.v?[0-9]+)?$");

	@Override
	public String id() {
		return NAME;
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return List.of(new NativeFile.Whole(PATH, 0600, NativeSyntax.XML, new ClusterConfPrinter().print(new ClusterConfWriter(cluster).write()), Optional.empty()));
	}

	@Override
	public boolean edits(NativePath path) {
		return path.equals(PATH);
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new ClusterConfEdits(cluster, file, edited).changes();
	}

	@Override
	public boolean wants(String path) {
		return FILE_NAME.matcher(path).find();
	}

	@Override
	public boolean listsNodes() {
		return true;
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return ClusterConfImport.facts(text);
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		return ClusterConfImport.version(used) > ClusterConfImport.version(other) ? "its config_version is higher" : "it was read first and has the same config_version";
	}

	@Override
	public boolean recognises(FoundFile file) {
		return ClusterConfImport.recognises(file.text());
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		ClusterConfImport.read(files, draft);
	}

	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		ClusterConfImport.reviewStorage(files, draft);
		new GuestLocations(draft).find();
		noteNodesWithoutSource(files.getFirst(), draft);
		new FencingByHardware(draft, () -> generate(draft.effective()).getFirst().content().text()).find();
		new ServiceFolding(draft).fold();
	}

	private static void noteNodesWithoutSource(FoundFile file, DesignDraft draft) {
		List<Node> nodes = Statements.all(draft.design(), Node.class);
		List<String> unknown = nodes.stream().filter(n -> Statements.first(n, Nic.class).isEmpty()).map(Node::getName).toList();
		if (!unknown.isEmpty() && unknown.size() < nodes.size()) {
			draft.note(file, 0, 0, ImportNote.Kind.MISSING,
					"no source shows the network interfaces of " + String.join(", ", unknown) + "; import every node, or add the missing nic lines to the design");
		}
	}
}
