package org.clusterwright.formats.systemd;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.edit.Parameters;

/** Whether the nodes start the cluster at boot, from {@code systemctl list-unit-files}. A sosreport has it too. */
public final class EnabledUnits implements ImportableFormat {
	private static final String PATH = "/sos_commands/systemd/systemctl_list-unit-files";
	private static final Pattern UNIT = Pattern.compile("(?m)^(corosync|pacemaker)\\.service\\h+(\\S+).*");

	@Override
	public String id() {
		return "enabled-units";
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.command(PATH, "systemctl list-unit-files corosync.service pacemaker.service"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return UNIT.matcher(file.text()).find();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return UNIT.matcher(text).results().map(unit -> new NativeFact(unit.group(1) + " at boot", unit.group(2),
				unit.start(), unit.group().length())).toList();
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}

	/** Where the nodes disagree, it is on: a design that comes to manage this must not keep a cluster from starting. */
	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		UNIT.matcher(files.stream().map(FoundFile::text).collect(Collectors.joining("\n"))).results()
				.filter(unit -> unit.group(2).equals("enabled")).map(unit -> unit.group(1)).distinct().sorted()
				.forEach(unit -> Parameters.set(Parameters.section(draft.design(), "boot-services"), unit, "yes"));
	}
}
