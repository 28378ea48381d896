package org.clusterwright.formats.systemd;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;

/** /etc/hostname. */
public final class HostnameFile implements ImportableFormat {
	private static final NativePath PATH = new NativePath("/etc/hostname");

	@Override
	public String id() {
		return "hostname";
	}

	/** A design without networks, such as one imported from a single file, leaves the host names alone. */
	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return cluster.networks().all().isEmpty() ? List.of() : compared(cluster);
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return cluster.nodes().stream().<NativeFile>map(node -> new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN,
				new TracedWriter().line(node.systemName().origin(), ShellWords.comment(node.systemName().value())).finish(), Optional.of(node))).toList();
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.fileName().equals("hostname") && name(file).matches("(?!localhost)[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return NativeLine.split(text).stream().filter(l -> !l.key().isEmpty()).map(l -> new NativeFact("host name", l.key(), l.offset(), l.length())).toList();
	}

	private String name(FoundFile file) {
		return facts(file.path(), file.text()).stream().findFirst().map(NativeFact::value).orElse("");
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		List<String> domains = files.stream().map(f -> name(f).replaceFirst("[^.]*\\.?", "")).distinct().toList();
		if (Statements.all(draft.design(), Node.class).isEmpty() && domains.size() == 1 && !domains.getFirst().isEmpty()) {
			Parameters.set(draft.design(), "domain", domains.getFirst());
		}
		// Corosync or Pacemaker has named these. A node that is listed by its address is called like its machine.
		List<Node> named = Statements.all(draft.design(), Node.class).stream()
				.filter(node -> !node.getName().matches("[0-9.]+|.*:.*")).toList();
		for (FoundFile file : files) {
			Node node = draft.nodeOf(file.withNode(file.node().or(() -> Optional.of(name(file).split("\\.")[0]))));
			if (!draft.effective().node(node).orElseThrow().systemName().value().equals(name(file))) {
				Parameters.set(node, named.contains(node) ? "system-name" : "uname", name(file));
			}
		}
	}
}
