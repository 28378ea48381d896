package org.clusterwright.formats.netplan;

import java.util.List;

import org.clusterwright.formats.ifcfg.DeviceDescription;
import org.clusterwright.formats.imports.ConfiguredInterface;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;

/** Reads netplan's NICs, bonds and networks for a system without a stack, whose network files are never generated. */
public final class DescribedNetplan implements ImportableFormat {
	private final NetplanFile netplan = new NetplanFile();

	@Override
	public String id() {
		return netplan.id();
	}

	@Override
	public boolean wants(String path) {
		return netplan.wants(path);
	}

	@Override
	public boolean recognises(FoundFile file) {
		return netplan.recognises(file);
	}

	@Override
	public List<ConfiguredInterface> interfaces(FoundFile file) {
		return netplan.interfaces(file);
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new NetplanImport(files, draft).readDevices();
	}

	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		DeviceDescription.addIpv6(new NetplanImport(files, draft).descriptions(), draft);
		DeviceDescription.mergeBonds(draft);
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return netplan.facts(path, text);
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}
}
