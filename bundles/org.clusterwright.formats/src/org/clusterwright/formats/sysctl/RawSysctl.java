package org.clusterwright.formats.sysctl;

import java.util.List;

import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.patches.SettingsPatch;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;

/** The design's raw lines for /etc/sysctl.conf. Current kernels need nothing more: bridged packets bypass the firewall unless br_netfilter is loaded. */
public final class RawSysctl extends SettingsPatch {
	public RawSysctl() {
		super(new NativePath("/etc/sysctl.conf"), "Patches /etc/sysctl.conf.");
	}

	@Override
	public String id() {
		return "sysctl";
	}

	@Override
	protected List<Effective<String>> settings(EffectiveCluster cluster) {
		return List.of();
	}

	@Override
	public boolean recognises(FoundFile file) {
		return new SysctlPatch().recognises(file);
	}
}
