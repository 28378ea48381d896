package org.clusterwright.formats.guests;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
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
import org.clusterwright.formats.imports.NativePasswords;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.Statements;

/** Reads back from generated provision scripts what a libvirt definition does not say: how the guest is installed. */
public final class InstallSources implements ImportableFormat {
	private static final Pattern ARGUMENT = Pattern.compile("\\s--(?:(cdrom|location|extra-args|os-variant) ('[^'\\n]*+'|\"[^\"\\\\\\n]*+\"|[^\\s'\"]++)|pxe)(?=\\s)");
	private static final Map<String, String> PARAMETERS = Map.of("cdrom", "install", "location", "install", "extra-args", "install-args", "os-variant", "os-variant");

	@Override
	public String id() {
		return "virt-install";
	}

	/** Only the arguments: a comparison never contains anything to run. */
	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveGuest guest : cluster.guests().all()) {
			Effective<String> variant = guest.settingOrDefault("os-variant");
			if (variant.isSet() || guest.settingOrDefault("install").isSet()) {
				TracedWriter out = new TracedWriter().line(variant.origin(), "\t--os-variant " + ShellWords.quote(variant.value()));
				ProvisionScripts.source(out, guest);
				NativePath path = NativePath.of(cluster.guests().provision().value(), guest.name().value() + ".args");
				files.add(new NativeFile.Whole(path, 0644, NativeSyntax.SHELL, out.finish(), Optional.empty()));
			}
		}
		return files;
	}

	@Override
	public boolean wants(String path) {
		return path.matches(".*/provision/[^/]+\\.(?:sh|args)");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files("/shared/provision/*.sh"), Probe.files("/var/lib/libvirt/cluster/provision/*.sh"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.text().contains(ProvisionScripts.COMMAND) || file.text().startsWith("\t--os-variant ");
	}

	/** The keys are a guest's name and one of its parameters. The default variant says nothing. */
	@Override
	public List<NativeFact> facts(String path, String text) {
		String guest = path.substring(path.lastIndexOf('/') + 1).replaceFirst("\\.\\w+$", "");
		return ARGUMENT.matcher(text).results().filter(m -> !m.group().matches("\\s--os-variant (rhel6|linux2022)")).map(m -> {
			boolean pxe = m.group(1) == null;
			return new NativeFact(guest + " " + (pxe ? "install" : PARAMETERS.get(m.group(1))), pxe ? "pxe" : m.group(2).replaceAll("^['\"]|['\"]$", ""),
					m.start() + 1, m.group().length() - 1);
		}).toList();
	}

	/** The guests are created when their definitions are finished. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		Map<String, String> found = new HashMap<>();
		files.forEach(f -> facts(f.path(), f.text()).forEach(fact -> found.putIfAbsent(fact.key(), fact.value())));
		for (Guest guest : Statements.all(draft.design(), Guest.class)) {
			for (String key : new TreeSet<>(PARAMETERS.values())) {
				// Kernel arguments and URLs can hold a password, which makes the whole value a secret.
				Optional.ofNullable(found.get(guest.getName() + " " + key))
						.ifPresent(v -> Parameters.set(guest, key, draft.value(hasPassword(v) ? "password" : key, v, guest.getName() + "_" + key)));
			}
		}
	}

	private static boolean hasPassword(String value) {
		return !NativePasswords.masked(value).equals(value);
	}
}
