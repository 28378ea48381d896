package org.clusterwright.formats.gfs2;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.TableLine;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.Locking;

/** /etc/dlm/dlm.conf, if the design needs anything but the defaults. */
public final class DlmConf implements ImportableFormat {
	private static final NativePath PATH = new NativePath("/etc/dlm/dlm.conf");
	private static final String SECTION = "dlm";
	private static final Pattern SETTING = Pattern.compile("^([a-z_]+) ?= ?(\\S+)$");

	@Override
	public String id() {
		return "dlm.conf";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Map<String, Effective<String>> values = new LinkedHashMap<>();
		cluster.daemons().written(SECTION).forEach(p -> values.put(Parameter.nativeName(p.key()), p.value().map(v -> p.type().map(t -> t.nativeText(v, "1", "0")).orElse(v))));
		// dlm_controld looks for rrp_mode, which corosync 3 no longer has, and picks TCP. The kernel then refuses a node with two addresses.
		cluster.networks().withRole(NetworkRole.RING1).filter(n -> Locking.isNeeded(cluster))
				.ifPresent(n -> values.putIfAbsent("protocol", Effective.derived("sctp", n.design(), "dlm needs SCTP with a second corosync link")));
		TracedWriter out = new TracedWriter();
		values.forEach((key, value) -> out.line(value.origin(), ShellWords.comment(key + "=" + value.value())));
		return values.isEmpty() ? List.of() : List.of(new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, out.finish(), Optional.empty()));
	}

	@Override
	public boolean wants(String path) {
		return path.endsWith("/dlm.conf");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return wants(file.path()) && !facts(file.path(), file.text()).isEmpty();
	}

	/** Lines about lockspaces and fence devices are facts too, so that the import reports them as left out. */
	@Override
	public List<NativeFact> facts(String path, String text) {
		return TableLine.records(text).filter(l -> !l.text().startsWith("#"))
				.map(l -> l.find(SETTING).map(m -> l.fact(m.group(1), m.group(2))).orElseGet(() -> l.fact(l.text(), ""))).toList();
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		facts(PATH.text(), files.getFirst().text()).stream().filter(f -> !f.value().isEmpty()).limit(100).forEach(fact -> {
			Section section = Parameters.section(draft.design(), SECTION);
			String key = fact.key().replace('_', '-');
			Stacks.catalog(section).spec(SECTION, key).flatMap(s -> Optional.of(s.type().designText(fact.value())).filter(s.type()::accepts))
					.ifPresentOrElse(value -> Parameters.set(section, key, value), () -> Parameters.option(section, fact.key(), List.of(fact.value())));
		});
	}
}
