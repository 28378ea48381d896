package org.clusterwright.formats.netboot;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.ifcfg.Ifcfg;
import org.clusterwright.formats.ifcfg.IfcfgTree.Assignment;
import org.clusterwright.formats.ifcfg.ShellVariables;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.RawLines;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.IpVersion;

/** /etc/sysconfig/network: switches networking on and sets the host name. */
public final class NetworkHost implements EditableFormat, ImportableFormat {
	private static final NativePath PATH = new NativePath("/etc/sysconfig/network");
	private static final Pattern VARIABLE = Pattern.compile("(?m)^[ \\t]*+(?:NETWORKING|HOSTNAME)=");

	@Override
	public String id() {
		return "network";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		boolean undescribed = new RawFragments(cluster).leavesToTheNodes(PATH);
		return undescribed ? List.of() : compared(cluster);
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			Origin fixed = new Origin.Default(node.design(), "EL6 initscripts, sysconfig.txt");
			TracedWriter out = new TracedWriter();
			out.line(fixed, "NETWORKING=yes");
			cluster.networks().all().stream().flatMap(n -> n.subnet(IpVersion.V6).stream()).findFirst().ifPresent(s -> out.line(s.origin(), "NETWORKING_IPV6=yes"));
			out.put(fixed, "HOSTNAME=").put(node.uname().origin(), ShellWords.quote(node.uname().value())).put(fixed, "\n");
			raw.append(out, PATH, Optional.of(node));
			files.add(new NativeFile.Whole(PATH, 0644, NativeSyntax.IFCFG, out.finish(), Optional.of(node)));
		}
		return files;
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).changes(d -> TracedEdits.keepRaw(d, node.design(), PATH));
	}

	@Override
	public boolean wants(String path) {
		return path.equals(PATH.text()) || path.equals("/etc/network");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return VARIABLE.matcher(file.text()).find() && !new Ifcfg().recognises(file);
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return ShellVariables.of(text).facts("network");
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		if (Statements.all(draft.design(), Node.class).isEmpty()) {
			domain(files, draft.design());
		}
		RawLines shared = new RawLines(draft, PATH, files);
		for (FoundFile file : files) {
			ShellVariables variables = ShellVariables.of(file.text());
			Node node = draft.nodeOf(file.withNode(file.node().or(() -> hostName(file).map(h -> h.split("\\.")[0]))));
			if (variables.isScript() || !variables.assignments().keySet().containsAll(List.of("NETWORKING", "HOSTNAME"))) {
				draft.whole(node, PATH.text(), file);
				continue;
			}
			draft.comment(node, variables.comments());
			variables.assignments().forEach((name, assignment) -> {
				if (name.equals("HOSTNAME")) {
					keepOtherName(assignment, file, node, draft);
				} else if (!name.equals("NETWORKING") || !assignment.value().equals("yes")) {
					shared.add(file, name + "=" + assignment.raw());
				}
			});
		}
		shared.keep();
	}

	private static Optional<String> hostName(FoundFile file) {
		return ShellVariables.of(file.text()).literal("HOSTNAME").filter(h -> h.matches("(?!localhost)[A-Za-z0-9][A-Za-z0-9_.-]{0,63}"));
	}

	/** Without a cluster.conf, only these files tell the domain. */
	private static void domain(List<FoundFile> files, Cluster design) {
		List<String> domains = files.stream().flatMap(f -> hostName(f).stream()).map(h -> h.replaceFirst("[^.]*\\.?", "")).distinct().toList();
		if (domains.size() == 1 && !domains.getFirst().isEmpty()) {
			Parameters.set(design, "domain", domains.getFirst());
		}
	}

	private static void keepOtherName(Assignment hostName, FoundFile file, Node node, DesignDraft draft) {
		String expected = draft.effective().node(node).orElseThrow().uname().value();
		if (hostName.value().equals(expected)) {
			return;
		}
		if (hostName(file).isPresent()) {
			Parameters.set(node, "uname", hostName.value());
		} else {
			draft.raw(node, PATH.text(), Optional.empty(), "\nHOSTNAME=" + hostName.raw() + "\n");
			draft.note(file, hostName.offset(), hostName.raw().length(), ImportNote.Kind.CONTRADICTED, "the host name is " + hostName.value() + " but the node is called "
					+ expected + "; the file keeps its value, but generated scripts and DRBD resources expect the node's name");
		}
	}
}
