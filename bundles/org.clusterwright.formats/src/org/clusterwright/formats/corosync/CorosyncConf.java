package org.clusterwright.formats.corosync;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.config.ConfigEdits;
import org.clusterwright.formats.config.ParsedConfig;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.NodeCopies;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;

/** /etc/corosync/corosync.conf, the same on every node but for its {@link NodeCopies local settings}. */
public final class CorosyncConf implements EditableFormat, ImportableFormat {
	public static final NativePath PATH = new NativePath("/etc/corosync/corosync.conf");
	private static final Pattern SECTION = Pattern.compile("(?m)^[ \\t]*+(?:totem|nodelist|quorum|logging)[ \\t]*+\\{");

	@Override
	public String id() {
		return "corosync.conf";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (!NodeCopies.blocks(cluster.design()).isEmpty()) {
			return cluster.nodes().stream().<NativeFile>map(node -> new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN,
					CorosyncPrinter.print(CorosyncTree.of(cluster, node)), Optional.of(node))).toList();
		}
		return List.of(new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, CorosyncPrinter.print(CorosyncTree.of(cluster)), Optional.empty()));
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		ParsedConfig wanted = CorosyncParser.parse(edited);
		OwnSettings own = new OwnSettings(cluster, node);
		if (file.node().isEmpty() || !wanted.errors().isEmpty() || !own.differFrom(wanted.root())) {
			return commonChanges(cluster, node, file, edited);
		}
		String generated = file.content().text();
		String common = CorosyncPrinter.print(NodeCopies.takeLocal(CorosyncParser.parse(edited).root(),
				CorosyncParser.parse(generated).root())).text();
		DesignChange local = new DesignChange(Reach.HERE, "configure corosync: on " + node.uname().value(),
				() -> own.take(wanted.root()));
		Place place = Place.in(edited, Math.max(0, Arrays.mismatch(generated.toCharArray(), edited.toCharArray())), 0);
		return Stream.concat(commonChanges(cluster, node, file, CorosyncLayout.edit(generated, common)).stream(),
				Stream.of(NativeChange.of(place, List.of(local), "The design cannot express this.", Optional.empty())))
				.toList();
	}

	/** A fresh tree of what a node's file says, with the origin of each value. */
	public static ConfigElement tree(EffectiveCluster cluster, EffectiveNode node) {
		return CorosyncTree.of(cluster, node);
	}

	private List<NativeChange> commonChanges(EffectiveCluster cluster, EffectiveNode node, NativeFile file,
			String edited) {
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
		return CorosyncParser.parse(text).facts(Set.of());
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		return CorosyncImport.version(used) > CorosyncImport.version(other) ? "its config_version is higher" : ImportableFormat.super.precedence(used, other);
	}
}
