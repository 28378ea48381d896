package org.clusterwright.formats.hosts;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.HostNames;
import org.clusterwright.model.effective.Origin;

/** /etc/hosts, the same on every node: the cluster does not depend on DNS. In the tutorial's layout: tabs for nodes, columns for devices. */
public final class Hosts implements EditableFormat, ImportableFormat {
	static final NativePath PATH = new NativePath("/etc/hosts");
	/** In characters. A longer file is a block list, and is kept whole. */
	private static final int LONGEST = 500_000;
	private static final int NAME_COLUMN = 16;

	@Override
	public String id() {
		return "hosts";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		boolean undescribed = new RawFragments(cluster).leavesToTheNodes(PATH) && cluster.hostNames().isEmpty();
		return undescribed ? List.of() : compared(cluster);
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return new RawFragments(cluster).files(PATH, NativeSyntax.HOSTS, out -> print(cluster, out));
	}

	@Override
	public boolean edits(NativePath path) {
		return path.equals(PATH);
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new HostsEdits(cluster, file, edited).changes();
	}

	private static void print(EffectiveCluster cluster, TracedWriter out) {
		Loopback.ALL.forEach(l -> l.print(cluster.design(), out));
		for (HostNames.Group group : cluster.hostNames().groups()) {
			out.put(group.title().origin(), "\n# " + ShellWords.comment(group.title().value()) + "\n");
			group.lines().stream().filter(l -> !l.names().isEmpty()).forEach(l -> line(l, group.node().isPresent(), out));
		}
	}

	/** The names are safe (see the rules): no blank or line break can be in one. */
	private static void line(HostNames.Line line, boolean ofNode, TracedWriter out) {
		String address = line.address().value().toString();
		Origin origin = line.address().origin();
		out.put(origin, address + (ofNode ? "\t" : " ".repeat(Math.max(1, NAME_COLUMN - address.length()))));
		String separator = "";
		for (Effective<String> name : line.names()) {
			out.put(name.origin(), separator + name.value());
			separator = " ";
		}
		out.put(origin, "\n");
	}

	@Override
	public boolean wants(String path) {
		return path.endsWith("/hosts") && !path.matches(".*/(?:avahi|ansible|networking|sos_commands)/.*");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		ReadResult<HostsTree> read = new HostsParser().read(file.text().substring(0, Math.min(LONGEST, file.text().length())));
		// A host route also starts with an address.
		long entries = read.tree().stream().filter(t -> t instanceof HostsTree.Entry e && !e.names().getFirst().text().equals("via")).count();
		return entries > read.errors().size() || file.fileName().equals("hosts") && (entries > 0 || read.errors().isEmpty());
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		List<NativeFact> facts = new ArrayList<>();
		for (HostsTree line : new HostsParser().read(text).tree()) {
			if (line instanceof HostsTree.Entry entry) {
				entry.names().forEach(n -> facts.add(new NativeFact(entry.address().text() + " " + n.text(), "", n.offset(), n.text().length())));
			} else if (line instanceof HostsTree.Verbatim other && other.isMalformed()) {
				facts.add(new NativeFact(other.source().strip(), "", other.offset(), other.source().stripTrailing().length()));
			}
		}
		return facts;
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		files.stream().map(FoundFile::text).filter(t -> t.length() <= LONGEST).distinct().forEach(text -> FoundHosts.of(text).names().forEach(draft.hostNames()::putIfAbsent));
	}

	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		if (files.stream().allMatch(f -> f.text().length() <= LONGEST)) {
			new HostsImport(draft, files).read();
		} else if (files.stream().map(FoundFile::text).distinct().count() == 1) {
			draft.whole(draft.design(), PATH.text(), files.getFirst());
		} else {
			files.forEach(f -> draft.whole(draft.nodeOf(f), PATH.text(), f));
		}
	}
}
