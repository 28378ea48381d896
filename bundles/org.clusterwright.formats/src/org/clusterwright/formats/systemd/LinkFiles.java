package org.clusterwright.formats.systemd;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.ifcfg.NetworkStatements;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.ini.IniLine;
import org.clusterwright.formats.ini.IniParser;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NicNames;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.Mac;

/** The .link files that name NICs by their permanent MAC address; the current one changes when a NIC joins a bond. */
public final class LinkFiles implements EditableFormat, ImportableFormat {
	private static final String DIRECTORY = "/etc/systemd/network";
	private static final String MAC = "Match.PermanentMACAddress";
	private static final String NAME = "Link.Name";

	@Override
	public String id() {
		return "link-files";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			cluster.hardware().nics(node).stream().filter(n -> cluster.nicNames().isPinned(n.design())).forEach(nic -> {
				Origin fixed = new Origin.Default(nic.design(), "systemd.link(5)");
				Effective<String> name = cluster.nicNames().device(nic.design());
				TracedWriter out = new TracedWriter().put(fixed, "[Match]\nPermanentMACAddress=").put(nic.mac().orElseThrow().map(Mac::lowerCase));
				out.put(fixed, "\n\n[Link]\nName=").put(name).line(fixed, "");
				raw.append(out, path(name.value()), Optional.of(node));
				files.add(new NativeFile.Whole(path(name.value()), 0644, NativeSyntax.PLAIN, out.finish(), Optional.of(node)));
			});
		}
		return files;
	}

	private static NativePath path(String device) {
		return NativePath.of(DIRECTORY, "10-" + device + ".link");
	}

	@Override
	public boolean wants(String path) {
		return path.startsWith(DIRECTORY + "/") && path.endsWith(".link");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(DIRECTORY + "/*.link"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.text().contains("[Link]") && NetworkStatements.isDeviceName(value(file.text(), NAME));
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		String name = value(text, NAME);
		return IniParser.entries(text).stream().map(l -> l.fact(name + " " + key(l), key(l).equals(MAC) ? l.value().toLowerCase(Locale.ROOT) : l.value())).toList();
	}

	private static String key(IniLine line) {
		return line.name().equals("Match.MACAddress") ? MAC : line.name();
	}

	private static String value(String text, String key) {
		return IniParser.entries(text).stream().filter(l -> key(l).equals(key)).map(IniLine::value).reduce((a, b) -> b).orElse("");
	}

	/** Files that match by something else than the MAC address stay in effect. */
	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		files.forEach(file -> NativeValues.parsed(value(file.text(), MAC).toUpperCase(Locale.ROOT), Mac::parse).ifPresent(mac -> read(file, mac, draft)));
	}

	private static void read(FoundFile file, Mac mac, DesignDraft draft) {
		Nic nic = NetworkStatements.nic(draft.nodeOf(file), value(file.text(), NAME));
		nic.setMac(Objects.requireNonNullElse(nic.getMac(), mac));
		Parameters.unset(nic, "as-written");
		// A generated file must not shadow one of another name, nor rename the NIC.
		if (!file.alone() && !file.path().equals(path(nic.getName()).text()) || NicNames.hasKernelName(nic) || !draft.effective().nicNames().isPinned(nic)) {
			Parameters.set(nic, "as-written", "yes");
			return;
		}
		IniParser.entries(file.text()).stream().filter(l -> !List.of(MAC, NAME).contains(key(l))).map(l -> "[" + l.section() + "]\n" + l.line().key() + "\n")
				.reduce(String::concat).ifPresent(text -> draft.raw(nic, path(nic.getName()).text(), Optional.empty(), "\n" + text));
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).changes(d -> TracedEdits.keepRaw(d, node.design(), file.path()));
	}
}
