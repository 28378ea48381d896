package org.clusterwright.formats.services;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.ini.IniParser;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Firewall;

/** Pins the ports of mountd, statd and lockd so that the firewall can let NFSv3 clients in. */
public final class NfsConf implements ImportableFormat {
	private static final NativePath PATH = new NativePath("/etc/nfs.conf.d/cluster-ports.conf");
	/** In the order of {@link Firewall#NFS_PORTS}. */
	private static final List<String> KEYS = List.of("mountd.port", "statd.port", "lockd.port", "lockd.udp-port");

	@Override
	public String id() {
		return "nfs-ports";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		TracedWriter out = new TracedWriter();
		Set<String> sections = new HashSet<>();
		for (String key : KEYS) {
			String[] parts = key.split("\\.");
			port(cluster, key).ifPresent(p -> out.line(p.origin(), (sections.add(parts[0]) ? "[" + parts[0] + "]\n" : "") + parts[1] + "=" + p.value()));
		}
		return out.length() == 0 ? List.of() : List.of(new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, out.finish(), Optional.empty()));
	}

	private static String parameter(String key) {
		return Firewall.NFS_PORTS.get(KEYS.indexOf(key));
	}

	private static Optional<Effective<String>> port(EffectiveCluster cluster, String key) {
		boolean opened = cluster.firewall().managed().value() && cluster.servicePrograms().all().stream().anyMatch(u -> u.program().script().equals("nfs-server"));
		return cluster.daemons().value("firewall", parameter(key)).filter(p -> opened || p.isSet());
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return IniParser.entries(file.text()).stream().anyMatch(l -> KEYS.contains(l.name()));
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return IniParser.entries(text).stream().map(l -> l.fact(l.name(), l.value())).toList();
	}

	/** Whether a service needs these ports anyway is known only at the end. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		IniParser.entries(files.getFirst().text()).stream().filter(l -> KEYS.contains(l.name()) && ValueType.number(1, 65_535).accepts(l.value()))
				.filter(l -> port(draft.effective(), l.name()).filter(p -> p.value().equals(l.value())).isEmpty())
				.forEach(l -> Parameters.set(Parameters.section(draft.design(), "firewall"), parameter(l.name()), l.value()));
	}
}
